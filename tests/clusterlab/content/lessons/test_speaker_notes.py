"""Speaker notes, and the classes that are generated from lessons."""

import re
import shutil
from itertools import pairwise
from math import inf
from pathlib import Path
from typing import Any

import msgspec
import pytest
from django.urls import reverse

from clusterlab.classroom.screens.cue_views import describe_view
from clusterlab.classroom.views.sheet_notes import build_notes
from clusterlab.content.lessons import registry, speaker_notes
from clusterlab.content.lessons.registry import Lesson, all_lessons, course_lessons
from clusterlab.content.problems import InvalidContent
from clusterlab.content.prove import prove
from clusterlab.content.sheets import generator, loader
from clusterlab.content.sheets.cues import Cue, Sheet
from clusterlab.content.sheets.values import fill_values
from clusterlab.content.texts import to_plain_text
from clusterlab.lessons.management.commands.lesson import STARTER
from clusterlab.lessons.models import Run
from tests.support.server.classroom import Hall, an_instructor
from tests.support.server.lesson_copies import edit

DEPLOYMENTS, INGRESS = "you-only-say-how-many", "the-way-in-from-outside"
QUORUM = "why-three-not-four"
NOTES = {
    DEPLOYMENTS: "[template/do]\nedit cart:1.4 => cart:1.5\nnote It works like a thermostat.",
    INGRESS: "[own/do]\nown\n[rule/after]\nshow The longest path wins.",
    QUORUM: "[tie/predict]\npicture odd/say\n[island/verdict]\nnote {c}\nnote.ko {c}",
}


@pytest.fixture
def sample_notes(monkeypatch: pytest.MonkeyPatch) -> None:
    """Serve three lessons with these notes, in their archived editions, whose steps never change."""
    lessons = {}
    for name, text in NOTES.items():
        lesson = registry.find_edition(all_lessons()[name], 0)
        notes = speaker_notes.NotesParser("", lesson.structure, lesson.files).read(text, False)
        lessons[name] = msgspec.structs.replace(lesson, notes=notes)
    monkeypatch.setattr(registry, "_known", registry.ScanResult(looked_at=inf, lessons=lessons))


def class_of(name: str) -> Sheet:
    return loader.parse_sheet(generator.generate_for_lesson(all_lessons()[name]))


def cues_of(name: str, step: str) -> list[Cue]:
    return [cue for cue in class_of(name).cues if cue.step == step]


def marked(cue: Cue) -> list[str]:
    assert cue.display is not None
    return [cue.display.text.splitlines()[number - 1].strip() for number in cue.display.lines]


@pytest.fixture
def school(tmp_path: Path, settings: Any, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A school's lesson, which has no notes yet."""
    settings.LESSONS_DIR = Path(shutil.copytree(STARTER, tmp_path / "our-shop"))
    monkeypatch.setattr(registry, "LOOK_PERIOD_S", 0)
    monkeypatch.setattr(registry, "_known", registry.ScanResult())
    return Path(settings.LESSONS_DIR)


@pytest.mark.parametrize("lesson", course_lessons().values(), ids=lambda lesson: lesson.name)
def test_every_lesson_is_a_class_with_notes_and_timing(lesson: Lesson) -> None:
    sheet = class_of(lesson.name)
    minutes = [cue.minute for cue in sheet.cues]
    with_notes = [cue for cue in sheet.cues if {*cue.note, *cue.after} == {"en", "ko"}]
    asked = {cue.question.key for cue in sheet.cues if cue.question}
    predictions = {step.id for step in lesson.structure.main_steps if step.predict}

    assert minutes == sorted(set(minutes)) and minutes[-1] < sheet.minutes <= 90
    assert len(with_notes) > len(sheet.cues) / 2
    assert predictions <= asked
    assert "**" not in str([(cue.show, cue.note, cue.after) for cue in sheet.cues])
    assert predictions == {cue.recall for cue in sheet.cues if cue.recall}
    assert not re.search(r"\{[a-d]\}", generator.generate_for_lesson(lesson))
    assert all(f"{id}/verdict" in lesson.notes for id in predictions)
    assert all(after.together or after.own for cue, after in pairwise(sheet.cues) if cue.own)
    if challenge := lesson.structure.challenge_step:
        assert sheet.cues[-2].own and sheet.cues[-2].step == challenge.id


@pytest.mark.usefixtures("sample_notes")
def test_a_task_shows_its_yaml_before_the_lab_changes_and_then_the_changed_line() -> None:
    before, after = [cue for cue in cues_of(DEPLOYMENTS, "template") if cue.display]

    assert marked(before) == ["- image: shop.local/cart:1.4"] and not before.parts
    assert marked(after) == ["- image: shop.local/cart:1.5"]
    assert after.parts[0].scene.lines == ["kubectl apply -f cart.yaml"]
    assert "cart:1.5" in after.parts[0].files["cart.yaml"]


@pytest.mark.usefixtures("sample_notes")
def test_a_command_is_shown_first_and_its_output_stays_for_the_question() -> None:
    task, run, question, explanation = cues_of(INGRESS, "warned")

    assert task.display is not None and not task.parts
    assert run.parts[0].scene.lines == [task.display.text] == ["curl https://raffle.local/"]
    assert question.output == explanation.output == "keep"


@pytest.mark.usefixtures("sample_notes")
def test_self_paced_work_is_followed_by_the_solution() -> None:
    task, solution, _ = cues_of(INGRESS, "own")

    assert task.own is not None and task.own.until == "own/after"
    assert marked(task) == []
    assert solution.together and marked(solution) == ["- path: /", "port: {number: 80}"]


@pytest.mark.usefixtures("sample_notes")
def test_a_step_that_rewinds_the_lab_keeps_what_came_before() -> None:
    name = cues_of(DEPLOYMENTS, "night")[0].bookmark

    assert name and cues_of(DEPLOYMENTS, "record")[0].revisit == name


@pytest.mark.usefixtures("sample_notes")
def test_the_closing_cue_returns_to_the_picture_that_the_rule_is_about() -> None:
    *earlier, closing = class_of(QUORUM).cues
    step = next(step for step in all_lessons()[QUORUM].structure.steps if step.rule)
    about = tuple((step.rule.about or f"{step.id}/rule").split("/"))
    pictured = next(cue for cue in earlier if (cue.step, cue.phase) == about and cue.show)

    assert (closing.step, closing.phase) == about
    assert pictured.bookmark and closing.revisit == pictured.bookmark


@pytest.mark.usefixtures("sample_notes")
def test_a_result_gets_its_own_cue_with_a_note_that_quotes_the_wrong_answers() -> None:
    _, run, result, _ = cues_of(QUORUM, "island")

    assert run.dismiss and result.recall == "island"
    assert "“Both sides, each with its own leader” (C)" in to_plain_text(result.after["en"][0])
    assert "C(“각자 리더를 뽑아서 양쪽 모두”)" in to_plain_text(result.after["ko"][0])


@pytest.mark.usefixtures("sample_notes")
def test_notes_can_replace_a_picture_that_contradicts_the_question() -> None:
    sheet = class_of(QUORUM)
    asks = next(n for n, cue in enumerate(sheet.cues) if cue.question and cue.question.key == "tie")

    structure = all_lessons()[QUORUM].structure

    for cue, step in ((asks, "odd"), (asks + 1, "tie")):
        figures = structure.view_of(structure.step(step)).figures
        assert describe_view(sheet, cue, True)["figures"] == list(figures)


@pytest.mark.usefixtures("sample_notes")
def test_class_wording_replaces_text_about_the_learners_own_screen() -> None:
    cue = cues_of(INGRESS, "rule")[-1]

    assert cue.phase == "after"
    assert to_plain_text(cue.show["en"][0]) == "The longest path wins."


def test_only_known_values_are_filled_into_a_command() -> None:
    values = {"status": {"pod": "web-1"}, "here": {"ip": "10.0.0.1"}}

    assert fill_values("{status.pod} {ip} '{name}'", values, "here") == "web-1 10.0.0.1 '{name}'"


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_students_do_the_final_project_on_their_own() -> None:
    hall = Hall(generator.generate_for_lesson(all_lessons()["project"]))
    student = hall.join("gold tern")

    while hall.room.mode != "own":
        assert hall.state()["next"]["do"] == "go"
        hall.do("next")
    student.post(f"/class/{hall.id}/own")
    run = Run.objects.get(lesson="project")
    assert run.step == hall.state()["cue"]["step"] and hall.room.until == ""
    assert student.get("/lesson/project").status_code == 200
    for _ in range(2):
        hall.do("next")
    assert (hall.room.mode, hall.state()["next"]["do"]) == ("together", "end")


def test_a_lesson_without_notes_gets_general_ones(school: Path) -> None:
    sheet = class_of("our-shop")

    assert all(cue.minute is not None and cue.after["en"] != cue.after["ko"] for cue in sheet.cues)


@pytest.mark.parametrize(
    ("notes", "line", "message"),
    [
        ("note Hello", 1, "Add a heading"),
        ("[delte/do]\nnote Hello", 1, 'no step "delte". Did you mean "delete"?'),
        ("[delete/recall]", 1, 'has no phase "recall"'),
        ("[end]\n[end]", 2, "appears twice"),
        ("\n[delete/do]\nnote Hello", 2, 'only one language. Add a "note.ko" line'),
        ("[delete/do]\nnote.de Hallo", 2, 'Unknown language "de"'),
        ("[delete/do]\nnoet Hello", 2, 'Did you mean "note"?'),
        ("[delete/predict]\nskip", 2, "only works in these phases"),
        ("[delete/do]\nminutes soon", 2, "from 1 to 99"),
        ("[delete/do]\nedit a => b", 2, "doesn't open one of the lesson's manifests"),
        ("[delete/do]\ndisplay cart.yaml", 2, 'no file "cart.yaml"'),
        ("[delete/do]\npicture delte/do", 2, 'Did you mean "delete/do"?'),
        ("[delete/do]\nwith kubctl get pods", 2, "Cannot run"),
    ],
)
def test_a_mistake_in_the_notes_is_reported_with_its_line(
    school: Path, notes: str, line: int, message: str
) -> None:
    (school / speaker_notes.FILE).write_text(notes, encoding="utf-8")

    with pytest.raises(InvalidContent) as raised:
        registry.load_folder(school, try_labs=False)

    (problem,) = raised.value.problems
    assert (problem.file, problem.line) == ("our-shop/speaker-notes.txt", line)
    assert message in problem.text


def test_a_lesson_in_one_language_needs_notes_in_only_one(school: Path) -> None:
    (school / "en.md").unlink()
    (school / speaker_notes.FILE).write_text("[delete/do]\nnote 천천히\nminutes 30", "utf-8")

    sheet = class_of("our-shop")

    assert sheet.minutes > 30
    assert ["천천히"] in [cue["after"] for cue in build_notes(sheet, "ko")["cues"]]


@pytest.mark.django_db
@pytest.mark.usefixtures("sample_notes")
def test_the_notes_page_shows_a_lessons_notes_and_files() -> None:
    _, browser = an_instructor()

    page = browser.get(reverse("teach-lesson-notes", args=[DEPLOYMENTS])).content.decode()

    assert "It works like a thermostat" in page
    assert "<mark>        - image: shop.local/cart:1.5</mark>" in page
    assert "The lab rewinds to how it was at minute" in page
    assert "kubectl logs &lt;pod&gt;" in page and ".pod}" not in page


def test_the_notes_page_escapes_a_sheets_text() -> None:
    sheet = loader.parse_sheet("cue\nshow <b>Bold</b> and `<i>`")

    (cue,) = build_notes(sheet, "en")["cues"]

    assert cue["shown"] == ["&lt;b&gt;Bold&lt;/b&gt; and <code>&lt;i&gt;</code>"]


def test_a_schools_task_needs_neither_also_nor_half(school: Path) -> None:
    path = school / "lesson.yaml"
    text = path.read_text(encoding="utf-8")
    edit(path, text[text.index("      also:") : text.index("    run:")], "")

    assert prove(school, lambda line: None) == []


def test_every_task_in_the_course_tests_an_alternative_and_its_near_misses() -> None:
    for lesson in course_lessons().values():
        for step in lesson.structure.steps:
            if (task := step.do) and task.goal:
                assert task.also and task.half, (lesson.name, step.id)
                assert {*task.near, *task.slips} <= task.half.keys(), (lesson.name, step.id)
