"""`make lessons` proves lessons and archived editions, and finds the mistakes in them."""

from pathlib import Path

import pytest

from clusterlab.content.challenges.loader import SAMPLE_SEED, load_challenge
from clusterlab.content.lessons import archive, proof, registry
from clusterlab.content.prove import prove
from tests.support.cases import sample_every
from tests.support.server.lesson_copies import copied, edit

pytestmark = pytest.mark.slow

SHORTEST = "01-container-or-virtual-machine"
LESSONS = [
    pytest.param(folder, id=folder.name, marks=() if folder.name == SHORTEST else pytest.mark.soak)
    for folder in registry.course_folders()
]
"""lessons/test_course.py runs the same checks on every lesson, with the seed that learners' labs have."""
EDITIONS = sorted(archive.folders(registry.COURSE_DIR))


@pytest.mark.parametrize("folder", LESSONS)
def test_a_lesson_is_proved_with_both_seeds(folder: Path) -> None:
    assert prove(folder, lambda line: None) == []


@pytest.mark.parametrize("folder", EDITIONS, ids=lambda each: each.name)
def test_every_archived_edition_loads(folder: Path) -> None:
    lesson = registry.load_folder(folder, try_labs=False)

    if lesson.structure.challenge_step:
        assert load_challenge(lesson, SAMPLE_SEED).definition.solution


# Most lessons have two editions, so an odd stride samples both.
@pytest.mark.parametrize("folder", sample_every(21, EDITIONS), ids=lambda each: each.name)
def test_an_archived_edition_plays_to_its_end(folder: Path) -> None:
    assert prove(folder, lambda line: None) == []


class Found(BaseException):
    """Ends a proof at the expected problem, because playing the rest of the lesson takes seconds."""


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        (
            "right: b\n      decided",
            "right: a\n      decided",
            "Only answer a should come true, but b did",
        ),
        (
            "[power-off worker-2]",
            "[power-off worker-3]",
            "reaches the goal, but it should not",
        ),
        (
            "[cut worker-3]",
            "[cut worker-2]",
            'do not cause near miss "cables"',
        ),
        (
            "[shut-down worker-3, wait 60s]",
            "[cut worker-3]",
            "does not reach the goal",
        ),
        (
            "solution: [power-off worker-3]",
            "solution: [power-on worker-3]",
            "The solution does not reach the goal",
        ),
        (
            "'!machine(\"worker-3\").on'\n      near",
            "'true'\n      near",
            "already true",
        ),
        (
            'status == "NotReady"',
            'status == "Lost"',
            'never reaches the stop "not-ready"',
        ),
        ("limit: 10m", "limit: 5m", "still false at the time limit"),
    ],
)
def test_a_lesson_that_does_not_do_what_it_says_is_found(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, old: str, new: str, expected: str
) -> None:
    def stop_if_expected(_: proof.Playthrough, text: str, *path: str | int) -> None:
        if expected in text:
            raise Found

    monkeypatch.setattr(proof.Playthrough, "_wrong", stop_if_expected)
    folder = copied(tmp_path)
    edit(folder / "lesson.yaml", old, new)

    with pytest.raises(Found):
        prove(folder, lambda line: None)


@pytest.mark.parametrize(
    ("file", "old", "new", "expected"),
    [
        ("lesson.yaml", ".cut'", ".cutt'", "Invalid expression at 'cutt'"),
        ("en.md", "### rule\n", "### rule\n" + "word " * 56, "Shorten it to 55"),
        (
            "en.md",
            "\n- b. Four",
            "\n- b. Four of the five, namely those that belong to a Deployment. Four",
            "by far the longest",
        ),
    ],
    ids=["an invalid expression", "too many words", "the right answer is the longest"],
)
def test_a_mistake_in_the_text_is_found_without_playing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, file: str, old: str, new: str, expected: str
) -> None:
    monkeypatch.setattr(proof, "SEEDS", ())
    folder = copied(tmp_path)
    edit(folder / file, old, new)

    problems = [str(problem) for problem in prove(folder, lambda line: None)]

    assert any(expected in problem for problem in problems), problems
