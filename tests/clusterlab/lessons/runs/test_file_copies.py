"""Whatever discards a learner's files keeps a copy of them."""

import pytest
from django.db import connection

from clusterlab.content.lessons.scenes import LATE
from clusterlab.lessons import limits
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import actions
from clusterlab.runtime.storage import archive
from tests.support.server.learner import Learner
from tests.support.server.lesson_steps import at_task

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

LESSON, STEP, FILE = "you-only-say-how-many", "number", "deployment.yaml"


def save(learner: Learner, text: str) -> None:
    learner.command("save-file", name=FILE, text=text)
    learner.act("saved", file=FILE, text=text)


@pytest.mark.parametrize("way", [{"do": "reset"}, {"do": "skip"}, {"do": "hint", "n": 3}], ids=str)
def test_files_from_the_editor_and_the_terminal_are_kept(way: dict) -> None:
    learner = at_task(LESSON, STEP)
    save(learner, "mine")
    learner.type("echo notes > notes.txt")

    learner.act(**way)

    assert learner.state["files"] == {}
    assert learner.state["file_copies"] == {FILE: "mine", "notes.txt": "notes\n"}


@pytest.mark.parametrize("way", ["skip", "undo", "start over", "redo"])
def test_the_lab_is_loaded_before_the_database_is_locked(monkeypatch, way: str) -> None:
    learner = at_task(LESSON, STEP)
    save(learner, "mine")
    restore, was_locked = archive.restore, []
    monkeypatch.setattr(
        archive,
        "restore",
        lambda lab: was_locked.append(connection.in_atomic_block) or restore(lab),
    )
    if way == "undo":
        Run.objects.update(stop=LATE)
        learner.state["at"] += f"/{LATE}"
        monkeypatch.setattr(actions, "_may_have_started_broken", lambda *_: False)

    if way in ("skip", "undo"):
        learner.act(way, serve=False)
    else:
        learner.client.post(f"{learner.lesson}/start", {"redo": STEP} if way == "redo" else {})

    assert was_locked == [False]
    run = Run.objects.get()
    assert "mine" in [*run.files.values(), *(each["text"] for each in run.file_copies)]


def test_a_newer_copy_hides_an_older_one_without_replacing_it() -> None:
    learner = at_task(LESSON, STEP)
    save(learner, "saved")
    learner.has_worker = False
    learner.act("reset")
    learner.act("keep", step=STEP, files={FILE: "draft"})
    learner.work()
    assert learner.state["file_copies"] == {FILE: "draft"}

    learner.act("drop-copy", file=FILE)

    assert learner.state["file_copies"] == {FILE: "saved"}


@pytest.mark.parametrize("way", ["reset", "variant"])
def test_a_challenge_keeps_only_the_files_that_changed(way: str) -> None:
    learner = Learner(LESSON)
    learner.client.post(f"{learner.lesson}/start", {"challenge": "1"})
    learner.look()
    learner.type("echo notes > notes.txt")

    learner.act(way)

    assert learner.state["file_copies"] == {"notes.txt": "notes\n"}


def test_starting_over_keeps_the_files_up_to_a_limit(monkeypatch) -> None:
    monkeypatch.setattr(limits, "FILE_COPIES_LETTERS_MAX", 25)
    learner = Learner(LESSON)
    learner.begin()
    learner.act("keep", step=STEP, files={"old.txt": "oldest"})
    learner.act("saved", file=FILE, text="mine")

    learner.begin()

    assert Run.objects.get().file_copies == [{"step": "", "name": FILE, "text": "mine"}]
