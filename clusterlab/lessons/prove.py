"""`python -m clusterlab.lessons.prove [FOLDER ...]`: does each lesson and incident say and do what it should?

Reads them, holds their words to the rules, and plays them on the engine. Without folders it takes
all of them. What is proved is told a line each; what is wrong, with its file and line.
"""

import os
import sys
from argparse import ArgumentParser
from collections.abc import Callable
from pathlib import Path
from tempfile import TemporaryDirectory

import django
import msgspec

from clusterlab.lessons.problems import Mistakes, Problem

Say = Callable[[str], None]


def prove(folder: Path, say: Say) -> list[Problem]:
    """Prove one lesson; say what is proved, and return what is wrong."""
    from clusterlab.lessons import content, playing, rules

    try:
        lesson = content.read(folder)
    except Mistakes as mistakes:
        say(f"\n{folder.name}")
        return mistakes.problems
    titles = " · ".join(lesson.words[language].title for language in lesson.languages)
    say(f"\n{lesson.number or folder.name} {titles}")
    problems = list(rules.problems_of(lesson))
    if not problems:
        alike = "" if lesson.only_in else "both languages match, "
        say(f"  text         {alike}within the length limits")
    for seed in playing.SEEDS:
        played = playing.Playing(lesson, seed)
        played.play()
        problems += played.problems
        if seed == playing.SEEDS[0]:
            for step, told in played.told.items():
                say(f"  {step:<12} " + ", ".join(told))
    if not problems:
        say(f"  passed       with seeds {' and '.join(map(str, playing.SEEDS))}")
    return problems


def prove_incident(folder: Path, say: Say, seeds: int = 100) -> list[Problem]:
    """Prove what the first seeds make of an incident: each case once, in two labs."""
    from clusterlab.lessons import incidents, playing, rules

    problems: list[Problem] = []
    cases: set[bytes] = set()
    say(f"\n{folder.name}")
    for seed in range(1, seeds + 1):
        try:
            lesson = incidents.made(folder, seed)
        except Mistakes as mistakes:
            return mistakes.problems
        case = msgspec.json.encode((lesson.structure, lesson.words))
        if case in cases:
            continue
        cases.add(case)
        problems += rules.problems_of(lesson)
        for number in playing.SEEDS:
            played = playing.Playing(lesson, number)
            played.play()
            problems += played.problems
    if not problems:
        say(f"  {seeds} seeds, {len(cases)} cases: each one stays broken until a solution fixes it")
    return sorted(set(problems))


def folders_of(path: Path) -> list[Path]:
    """Return the lessons or incidents that a folder is or has; raise Mistakes if there are none."""
    from clusterlab.lessons import content, incidents

    if (path / incidents.FILE).is_file():
        return [path]
    found = sorted(each.parent for each in path.glob(f"*/{incidents.FILE}"))
    found = found or content.folders_in(path)
    if not found:
        raise Mistakes(
            [Problem(str(path), 0, 'The folder is empty. Create a lesson with "lesson new".')]
        )
    return found


def report(arguments: list[str], say: Say = print) -> bool:
    """Prove the lessons and incidents of some folders, or all; say whether anything is wrong, and return it."""
    from clusterlab.lessons import content, incidents

    try:
        folders = [each for name in arguments for each in folders_of(Path(name).resolve())]
    except Mistakes as mistakes:
        say(str(mistakes))
        return True
    found: dict[Path, list[Problem]] = {}
    for folder in folders or [*content.folders(), *incidents.folders()]:
        proves = prove_incident if (folder / incidents.FILE).is_file() else prove
        found[folder] = proves(folder, say)
    wrong = [problem for problems in found.values() for problem in problems]
    if not wrong:
        say(f"\nAll {len(found)} passed." if len(found) > 1 else "\nAll checks passed.")
        return False
    say("")
    for folder, problems in found.items():
        for problem in problems:
            say(os.path.normpath(os.path.join(os.path.relpath(folder.parent), str(problem))))
    count = "1 problem" if len(wrong) == 1 else f"{len(wrong)} problems"
    say(f"\nFound {count}.")
    return True


def main(arguments: list[str]) -> int:
    """Prove what the folders of a command line hold; return 1 if anything is wrong."""
    parser = ArgumentParser(prog="make lessons ARGS=…", description="Test lessons and incidents.")
    parser.add_argument("folder", nargs="*", help="what to test (default: everything bundled)")
    folders = parser.parse_args(arguments).folder
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clusterlab.settings")
    with TemporaryDirectory() as state:
        # Settings want a place for a secret; a proof leaves none behind.
        os.environ["CLUSTERLAB_STATE"] = state
        django.setup()
        return int(report(folders))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
