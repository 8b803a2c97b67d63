"""Plays every generated mistake, and lists the ones that the feedback misses."""

import argparse
import gzip
import pickle
from collections import Counter
from pathlib import Path

from clusterlab.content.lessons.loader import Lesson
from clusterlab.content.lessons.registry import course_lessons
from tests.mistakes.judging import Verdict, judge, named_share
from tests.mistakes.playing import Outcome, play_lesson
from tests.support.coaching import Call, start_coach


def load_or_play(lesson: Lesson, call: Call, folder: Path | None, replays: bool) -> list[Outcome]:
    path = folder and folder / f"{lesson.name}.pickle.gz"
    if path and path.exists() and not replays:
        return pickle.loads(gzip.decompress(path.read_bytes()))
    outcomes = [
        player.play(each) for player in play_lesson(lesson, call) for each in player.mistakes()
    ]
    if path:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(gzip.compress(pickle.dumps(outcomes), compresslevel=1))
    return outcomes


def report(verdicts: list[Verdict], shows_all: bool) -> None:
    mistakes = [each for each in verdicts if each.is_mistake]
    for kind in sorted({each.outcome.mistake.kind for each in mistakes}):
        alike = [each for each in mistakes if each.outcome.mistake.kind == kind]
        print(f"\n{kind}: {sum(each.is_named() for each in alike)} of {len(alike)} named")
        for each in alike:
            if not each.has_passed and (shows_all or not each.is_named()):
                print(" ", "named" if each.is_named() else "MISS ", each.id)
                print(" " * 9, each.text or "(no message)")
    print("", *(each.problem for each in verdicts if each.problem), sep="\n")
    print(
        f"{len(verdicts)} variations, of which {len(verdicts) - len(mistakes)} are valid solutions"
    )
    print("Ways out:", dict(Counter(each.outcome.way_out or "none" for each in mistakes)))
    at_once = sum(each.is_named(each.message.get("symptom", "")) for each in mistakes)
    print(f"Named: {named_share(verdicts):.1%} of {len(mistakes)} mistakes")
    print(f"Named before the learner asks for the cause: {at_once / len(mistakes):.1%}")


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.mistakes", description=__doc__)
    parser.add_argument(
        "lessons", nargs="*", type=int, help="lesson numbers (0 is the project); all by default"
    )
    parser.add_argument(
        "--saved",
        type=Path,
        help="keep played mistakes in this folder, and only judge them next time",
    )
    parser.add_argument("--replay", action="store_true", help="play saved lessons again")
    parser.add_argument("--all", action="store_true", help="also list the mistakes that are named")
    options = parser.parse_args()
    lessons = [
        each
        for each in course_lessons().values()
        if each.number in (options.lessons or [each.number])
    ]
    if not lessons:
        parser.error("no built-in lesson has that number")
    with start_coach() as call:
        played = (
            each
            for lesson in lessons
            for each in load_or_play(lesson, call, options.saved, options.replay)
        )
        report([judge(each, call) for each in played], options.all)
