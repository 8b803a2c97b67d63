"""Lessons of a school: a folder that a setting names, in which people write while others learn."""

import re
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clusterlab.classroom.models import Classroom
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.content import limits
from clusterlab.content.lessons import registry
from clusterlab.content.sheets import loader
from clusterlab.lessons.management.commands.lesson import STARTER
from clusterlab.lessons.models import Run
from tests.support.server.learner import Learner
from tests.support.server.lesson_copies import MODEL, change

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

PAGES = ("notes", "projector", "results", "results.csv")
"""Of a class, for its instructor."""
Write = Callable[..., Path]


@pytest.fixture
def school(tmp_path: Path, settings: Any, monkeypatch: pytest.MonkeyPatch) -> Write:
    """A school's folder, as the setting names it. What it is called with puts a lesson into it."""
    settings.LESSONS_DIR = tmp_path / "school"
    settings.LESSONS_DIR.mkdir()
    monkeypatch.setattr(registry, "LOOK_PERIOD_S", 0)
    monkeypatch.setattr(registry, "_known", registry.ScanResult())

    def write(name: str, without: str = "") -> Path:
        folder = Path(shutil.copytree(MODEL, settings.LESSONS_DIR / name))
        if without:
            (folder / without).unlink()
        return folder

    return write


def page(address: str = "/", language: str = "en") -> str:
    client = Client(headers={"host": "localhost", "accept-language": language})
    return client.get(address).content.decode()


def teacher() -> Client:
    client = Client(headers={"host": "localhost"})
    client.force_login(User.objects.create_user("ada"))
    return client


def reported_problems() -> list[str]:
    return [str(problem) for problem in registry.school_problems()]


def test_a_custom_lesson_appears_on_home_and_plays_like_the_others(school: Write) -> None:
    school("01-our-shop")

    home = page()
    learner = Learner("our-shop")
    learner.begin()

    assert (
        home.index("Kubernetes basics")
        < home.index("From your school")
        < home.index("/lesson/our-shop")
    )
    assert learner.state["at"] == "friday/say"
    assert Run.objects.get().lesson == "our-shop"


def test_custom_lessons_are_not_mentioned_if_there_are_none(school: Write) -> None:
    assert "From your school" not in page()
    assert reported_problems() == []


def test_an_invalid_lesson_is_reported_to_instructors_and_the_others_still_work(
    school: Write,
) -> None:
    school("01-our-shop")
    change(school("02-broken") / "lesson.yaml", "minutes: 11", "minutes: some")

    home, teach = page(), teacher().get("/teach").content.decode()

    assert "/lesson/our-shop" in home
    assert "/lesson/a-node-dies" in home
    assert "/lesson/broken" not in home
    assert "02-broken/lesson.yaml:3: Expected a whole number" in teach
    assert 'value="lesson:our-shop"' in teach


def test_a_learner_can_continue_a_lesson_while_it_is_being_edited(school: Write) -> None:
    folder = school("our-shop")
    learner = Learner("our-shop")
    learner.begin()

    change(folder / "en.md", "### say\nIt's Friday", "### sya\nIt's Friday")
    learner.act("next")

    assert learner.state["at"] == "plug/predict"
    assert reported_problems() == [
        'our-shop/en.md:4: The phase "say" has no text. Add it under "### say".',
        'our-shop/en.md:7: lesson.yaml has no phase "sya" here. Did you mean "say"?',
    ]


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("a-node-dies", "The course already uses the lesson name"),
        ("Our shop", "only lowercase letters"),
        ("우리-가게", "only lowercase letters"),
        ("a" * 90, f"at most {limits.NAME_LETTERS_MAX} characters"),
    ],
)
def test_a_name_that_cannot_be_an_address_is_refused(
    school: Write, name: str, expected: str
) -> None:
    school(name)

    assert registry.school_lessons() == {}
    (problem,) = reported_problems()
    assert problem.startswith(f"{name}: ")
    assert expected in problem


def test_two_folders_of_one_name_are_told_apart(school: Write) -> None:
    school("1-our-shop")
    school("2-our-shop")

    assert [each.folder.name for each in registry.school_lessons().values()] == ["1-our-shop"]
    assert reported_problems() == [
        '2-our-shop: The folder 1-our-shop already uses the lesson name "our-shop". Rename this folder.'
    ]


def test_a_missing_folder_is_reported(school: Write, settings: Any) -> None:
    settings.LESSONS_DIR = settings.LESSONS_DIR / "gone"

    assert "/lesson/a-node-dies" in page()
    assert reported_problems() == [
        f"{settings.LESSONS_DIR}: The folder does not exist. Check the path."
    ]


@pytest.mark.parametrize(
    ("without", "reader", "says"),
    [("ko.md", "ko", "영어만 제공"), ("en.md", "en", "Korean only")],
)
def test_a_lesson_in_one_language_is_shown_in_that_one_and_says_so(
    school: Write, without: str, reader: str, says: str
) -> None:
    school("our-shop", without=without)
    other = {"ko": "en", "en": "ko"}[reader]
    title = registry.school_lessons()["our-shop"].words[other].title

    for address in ("/", "/lesson/our-shop"):
        assert f'lang="{other}">{title}' in page(address, reader)
        assert says in page(address, reader)
        assert says not in page(address, other)
    learner = Learner("our-shop", reader)
    learner.begin()
    assert learner.state["at"] == "friday/say"


def test_a_lesson_without_a_rule_leaves_nothing_to_look_up(school: Write) -> None:
    folder = school("our-shop")
    change(folder / "lesson.yaml", "    rule: {about: told/rule}\n", "")
    for language in ("en", "ko"):
        text = (folder / f"{language}.md").read_text(encoding="utf-8")
        without = re.sub(r"### rule\n.*?(?=\n## )", "", text, flags=re.DOTALL)
        (folder / f"{language}.md").write_text(without, encoding="utf-8")
    learner = Learner("our-shop")
    learner.begin()
    Run.objects.update(step="", phase="", done_at="2026-03-01T00:00Z")

    assert reported_problems() == []
    assert learner.client.get("/learned").status_code == 200


# --- files as people save them


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
@pytest.mark.parametrize("ends", ["\n", "\r\n"])
def test_a_lesson_is_read_however_an_editor_saved_it(
    school: Write, encoding: str, ends: str
) -> None:
    school("plain")
    saved = school("saved")
    for path in saved.iterdir():
        text = path.read_text(encoding="utf-8").replace("\n", ends)
        path.write_bytes(text.encode(encoding))

    found = registry.school_lessons()

    assert reported_problems() == []
    assert found["saved"].words == found["plain"].words
    assert found["saved"].structure == found["plain"].structure


def test_the_korean_windows_ansi_encoding_is_read_and_an_unknown_one_is_reported(
    school: Write,
) -> None:
    folder = school("our-shop")
    korean = (folder / "ko.md").read_text(encoding="utf-8")
    (folder / "ko.md").write_bytes(korean.encode("cp949"))
    assert registry.school_lessons()["our-shop"].words["ko"].title in korean

    (folder / "en.md").write_bytes(b"# A caf\x81\n")
    assert reported_problems() == [
        "our-shop/en.md:1: the file's encoding is not UTF-8, and can't be identified. Save it as UTF-8 and try again."
    ]


def test_a_link_that_leaves_the_folder_is_not_served_to_learners(
    school: Write, tmp_path: Path
) -> None:
    (tmp_path / "secret").write_text("kind: Secret")
    folder = school("our-shop")
    (folder / "own.yaml").symlink_to(tmp_path / "secret")
    change(folder / "lesson.yaml", "control: any", "control: editor own.yaml")

    assert any('Cannot find "own.yaml"' in problem for problem in reported_problems())


def test_html_in_a_lesson_is_refused_and_what_looks_like_it_stays_text(school: Write) -> None:
    folder = school("our-shop")
    _, rest = (folder / "en.md").read_text(encoding="utf-8").split("\n", 1)
    (folder / "en.md").write_text(f"# A node <i>dies</i> & more\n{rest}", encoding="utf-8")
    assert "&lt;i&gt;dies&lt;/i&gt; &amp; more" in page()

    change(folder / "en.md", "### say\n", "### say\n<script>alert(1)</script>\n")
    assert any(": HTML is not supported" in problem for problem in reported_problems())


# --- in a class


def test_a_cue_sheet_can_name_a_lesson_of_the_school(school: Write) -> None:
    school("our-shop")

    sheet = loader.parse_sheet("# lesson: our-shop\n\ncue 0\nask plug\n")

    assert sheet.lesson == "our-shop"
    assert sheet.cues[0].question is not None
    assert sheet.cues[0].question.right == "b"


def test_a_class_can_be_opened_with_a_lesson_of_the_school(school: Write) -> None:
    school("our-shop", without="en.md")

    answer = teacher().post("/teach", {"what": "lesson:our-shop", "names": "made-up"})

    assert answer.status_code == 302


SHEET = """# lesson: our-shop
# title: An evening

cue 0
note Good evening.
cue 5
ask plug
cue 9
do plug
run wait
cue 20
note That was it.
"""


@pytest.mark.parametrize("becomes", ["gone", "another"])
def test_a_class_outlives_its_lesson(school: Write, becomes: str) -> None:
    folder, instructor = school("our-shop"), teacher()
    opened = instructor.post("/teach", {"what": "file", "text": SHEET, "names": "made-up"})
    room = Classroom.objects.get()

    shutil.rmtree(folder)
    if becomes == "another":
        shutil.copytree(STARTER, folder)

    for address in ("/teach", opened["Location"], *(f"/class/{room.id}/{each}" for each in PAGES)):
        assert instructor.get(address).status_code == 200, address
    assert "An evening" in instructor.get("/teach").content.decode()
    left = load_sheet(room)
    assert [cue.minute for cue in left.cues] == [0, 5, 9, 20]
    assert left.cues[3].after == {"en": [[["text", "That was it."]]]}


def test_a_school_s_lesson_whose_lab_cannot_start_is_reported_and_not_offered(
    school: Write,
) -> None:
    folder = school("our-shop")
    (folder / "more.yaml").write_text("manifests: 'kind: Pod'")
    change(folder / "lesson.yaml", "{scenario: default}", "{scenario: default, adds: ./more.yaml}")

    (problem,) = reported_problems()

    assert problem.startswith("our-shop/more.yaml:1: Cannot start a lab")
    assert registry.school_lessons() == {}
