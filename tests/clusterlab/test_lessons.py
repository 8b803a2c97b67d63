"""Every lesson is proved, as `make lessons` does it; and the proof finds what it is there for."""

from pathlib import Path

import pytest

from clusterlab.lessons import content, playing
from clusterlab.lessons.prove import prove
from tests.clusterlab.lesson_copies import copied

LESSONS = list(content.folders())


@pytest.mark.parametrize("folder", LESSONS, ids=lambda folder: folder.name)
def test_every_lesson_is_proved(folder: Path) -> None:
    assert prove(folder, lambda line: None) == []


@pytest.mark.parametrize(
    ("file", "old", "new", "said"),
    [
        (
            "lesson.yaml",
            "right: b\n      decided",
            "right: a\n      decided",
            "Only answer a should come true, but b did",
        ),
        (
            "lesson.yaml",
            "[power-off worker-2]",
            "[power-off worker-3]",
            "reaches the goal, but it should not",
        ),
        (
            "lesson.yaml",
            "[cut worker-3]",
            "[cut worker-2]",
            'do not cause near miss "cables"',
        ),
        (
            "lesson.yaml",
            "[shut-down worker-3, wait 60s]",
            "[cut worker-3]",
            "does not reach the goal",
        ),
        (
            "lesson.yaml",
            "solution: [power-off worker-3]",
            "solution: [power-on worker-3]",
            "solution",
        ),
        (
            "lesson.yaml",
            "'!machine(\"worker-3\").on'\n      near",
            "'true'\n      near",
            "already true",
        ),
        (
            "lesson.yaml",
            'status == "NotReady"',
            'status == "Lost"',
            'never reaches the stop "not-ready"',
        ),
        ("lesson.yaml", ".cut'", ".cutt'", "Invalid expression at 'cutt'"),
        ("lesson.yaml", "limit: 10m", "limit: 5m", "still false at the time limit"),
        ("en.md", "### say\n", "### say\n" + "word " * 56, "Shorten it to 55"),
        (
            "en.md",
            "\n- b. Four",
            "\n- b. Four of the five, namely those that belong to a Deployment. Four",
            "by far the longest",
        ),
    ],
)
def test_a_lesson_that_does_not_do_what_it_says_is_found(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, file: str, old: str, new: str, said: str
) -> None:
    monkeypatch.setattr(playing, "SEEDS", (7,))
    folder = copied(tmp_path)
    text = (folder / file).read_text(encoding="utf-8")
    assert text.count(old) == 1
    (folder / file).write_text(text.replace(old, new), encoding="utf-8")

    problems = [str(problem) for problem in prove(folder, lambda line: None)]

    assert any(said in problem for problem in problems), problems
