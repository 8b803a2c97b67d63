"""Rewriting a lesson changes nothing for the runs, challenges and cue sheets that started with it."""

import shutil
from pathlib import Path

import pytest
from django.db import connection
from django.db.migrations.executor import MigrationExecutor

from clusterlab.accounts.models import Person
from clusterlab.content.files import read_from
from clusterlab.content.lessons import archive, registry
from clusterlab.content.problems import InvalidContent
from clusterlab.content.prove import folders_of
from clusterlab.content.sheets import generator, loader
from clusterlab.lessons.models import Run
from tests.support.server.learner import Learner
from tests.support.server.lesson_copies import MODEL, change

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
NAME = "ours"


class School:
    """A school whose lesson is a copy of another one."""

    def __init__(self, root, clock):
        self.root, self.clock, self.folder = root, clock, root / NAME

    @property
    def lesson(self):
        self.clock.advance(2 * registry.LOOK_PERIOD_S)
        return registry.all_lessons()[NAME]

    def copy(self, source=registry.COURSE_DIR / "07-a-node-dies"):
        shutil.copytree(source, self.folder, ignore=shutil.ignore_patterns("speaker-notes.txt"))

    def rewrite(self, old_step, new_step):
        """Archive the lesson, rename one of its steps, and give its challenge another title."""
        shutil.copytree(self.folder, self.root / "archive" / f"{NAME}-v{self.lesson.edition}")
        change(self.folder / "lesson.yaml", f"- id: {old_step}\n", f"- id: {new_step}\n")
        for text in ("en.md", "ko.md"):
            change(self.folder / text, f"\n## {old_step}\n", f"\n## {new_step}\n")
        title = self.folder / "challenge" / "en.md"
        title.write_text(f"# After {new_step}\n" + title.read_text().partition("\n")[2])
        assert self.lesson.structure.step(new_step)


@pytest.fixture
def school(tmp_path, settings, monkeypatch, clock):
    settings.LESSONS_DIR = tmp_path
    monkeypatch.setattr(registry, "_known", registry.ScanResult())
    return School(tmp_path, clock)


def test_no_built_in_lesson_has_retired_steps():
    for folder in (*registry.course_folders(), *archive.folders(registry.COURSE_DIR)):
        text = read_from(folder, "lesson.yaml")
        assert "retired" not in text and "former:" not in text, folder.name


def test_each_run_keeps_its_steps_and_its_challenge_through_any_number_of_rewrites(school):
    school.copy()
    learners = {}
    for old, new in (("weak-spot", "second"), ("second", "third")):
        learners[old] = Learner(school.lesson.name)
        learners[old].begin()
        school.rewrite(old, new)
    archive.pack(school.root / "archive" / f"{NAME}-v2")
    assert school.lesson.edition == 3, "an archive can hold both folders and packs"

    challenges = []
    for step, learner in learners.items():
        learner.look()
        assert learner.state["at"] == f"{step}/do"
        learner.begin(challenge="1")
        challenges.append(str(learner.state["challenge"]))

    assert ["After" in each for each in challenges] == [False, True]
    assert "After second" in challenges[1]
    assert sorted(Run.objects.values_list("edition", flat=True)) == [1, 2]
    learner.begin()
    assert learner.state["at"] == "third/do", "starting over leads to the current edition"


def test_each_cue_sheet_keeps_its_edition(school):
    school.copy()
    sheets = [generator.generate_for_lesson(school.lesson)]
    school.rewrite("weak-spot", "second")
    sheets.append(generator.generate_for_lesson(school.lesson))
    school.rewrite("second", "third")
    head = f"# lesson: {NAME}\n"
    sheets += [
        f"{head}# edition: current\ncue\nask plug",
        f"{head}# edition: v2\ncue\nask plug",
        f"{head}cue\nown third",
    ]

    assert [loader.parse_sheet(text).edition.edition for text in sheets] == [1, 2, 1, 2, 3]


def test_a_broken_archive_is_reported_and_its_learners_get_the_next_edition(school):
    school.copy()
    learner = Learner(school.lesson.name)
    learner.begin()
    school.rewrite("weak-spot", "second")
    archived = school.root / "archive" / f"{NAME}-v1"
    assert folders_of(school.root) == [school.folder, archived]

    change(archived / "lesson.yaml", "minutes: ", "minutes: about ")
    assert school.lesson.edition == 2
    learner.look()

    assert learner.state["at"] == "second/do"
    assert [each.file for each in registry.school_problems()] == [f"{NAME}-v1/lesson.yaml"]


def test_a_scan_does_not_load_archived_editions(school, caplog):
    school.copy(MODEL)
    (school.root / "archive" / f"{NAME}-v1").mkdir(parents=True)

    assert school.lesson.edition == 2
    assert "Skipping" not in caplog.text
    assert registry.school_problems() and f"Skipping {NAME}-v1" in caplog.text


def retire(folder: Path, former: str = "friday, plug, ask, heartbeat, wait, told") -> None:
    """Cut a step and a phase from the sample lesson, in the format that holds both editions in one file."""
    file = folder / "lesson.yaml"
    change(file, "\nsteps:\n", f"\nformer: [{former}]\nsteps:\n")
    change(file, "- id: friday\n", "- id: friday\n    retired: true\n")
    change(file, "- id: ask\n", "- id: ask\n    retired_phases: [see]\n")


def test_a_file_with_retired_steps_loads_as_two_editions(school):
    school.copy(MODEL)
    earlier = Learner(school.lesson.name)
    earlier.begin()

    retire(school.folder)

    former, current = (registry.find_edition(school.lesson, number) for number in (0, 1))
    assert set(former.positions()) - set(current.positions()) == {
        "friday/say",
        "friday/recall",
        "ask/see",
    }
    earlier.look()
    assert (earlier.state["at"], earlier.state["of"]) == ("friday/say", 6)


def test_a_draft_with_the_name_of_a_served_lesson_has_its_own_former_edition(tmp_path):
    folder = shutil.copytree(MODEL, tmp_path / "a-node-dies")
    (folder / "speaker-notes.txt").unlink(missing_ok=True)
    retire(folder)

    draft = registry.load_folder(folder, try_labs=False)

    assert registry.find_edition(draft, archive.FORMER_EDITION).folder == folder


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("former: [friday, ", "former: [", 'Nothing would play what "friday" retires'),
        ("retired_phases: [see]", "retired_phases: [do]", "retired_phases"),
    ],
)
def test_a_mistake_in_what_is_retired_names_its_line(school, old, new, message):
    school.copy(MODEL)
    retire(school.folder)
    change(school.folder / "lesson.yaml", old, new)

    with pytest.raises(InvalidContent, match=rf"ours/lesson.yaml:\d+: .*{message}"):
        registry.load_folder(school.folder, try_labs=False)


def test_stored_runs_keep_their_edition():
    person = Person.objects.create()
    before = [("lessons", "0007_challenges")]
    executor = MigrationExecutor(connection)
    latest = executor.loader.graph.leaf_nodes()
    stored = executor.migrate(before).apps.get_model("lessons", "Run")
    for name, is_former in (("former", True), ("current", False)):
        stored.objects.create(person_id=person.pk, lesson=name, is_former=is_former)

    MigrationExecutor(connection).migrate(latest)

    assert dict(Run.objects.values_list("lesson", "edition")) == {"former": 0, "current": 1}
