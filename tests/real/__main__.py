"""Play the same cases in a lab and on a real control plane, and print the differences."""

import argparse
import sys
from collections.abc import Callable, Iterator
from itertools import groupby

from tests.real import recordings
from tests.real.answers import compare
from tests.real.deploy import check_deploy
from tests.real.differences import accepted, problems
from tests.real.lab_player import play_in_lab
from tests.real.real_player import Played, play_for_real
from tests.real.scripts import Script, all_scripts
from tests.real.validation.comparison import check_solutions, check_validation

CHECKS: dict[str, Callable[[bool], list[str]]] = {
    "deploy": lambda record: check_deploy(),
    "solutions": lambda record: check_solutions(),
    "validation": check_validation,
}
"""The suites that aren't scripts. Each is told whether to record, and returns its problems."""


def play_and_confirm(scripts: list[Script], jobs: int) -> Iterator[Played]:
    """Play scripts for real. Load can change an answer, so replay the ones that contradict their recording."""
    doubtful = []
    for played in play_for_real(scripts, jobs):
        recorded = recordings.load(played.script)
        if recorded and any(compare(played.script, recorded, played.answers).values()):
            print(f"{played.script} differs from its recording, and will be replayed", flush=True)
            doubtful.append(played.script)
        else:
            yield played
    yield from play_for_real(doubtful, jobs=1)


def compare_suite(suite: str, scripts: list[Script], jobs: int, record: bool) -> list[str]:
    """Print a suite's differences, and return its problems."""
    print(f"Playing {suite}. Lines with - are real, and lines with + are the lab's.", flush=True)
    found: dict[str, str] = {}
    listed = accepted(suite)
    for script, version, answers in play_and_confirm(scripts, jobs):
        if record:
            recordings.save(script, version, answers)
        cases = compare(script, answers, play_in_lab(script))
        found |= cases
        verdict = "differs from" if any(cases.values()) else "matches"
        print(f"{script} {verdict} {version}", flush=True)
        for case in filter(cases.get, cases):
            print(f"{cases[case]}Reason: {listed.get(case, 'not listed')}\n")
    print(f"{suite}: {list(found.values()).count('')} of {len(found)} cases match\n")
    return problems(found, listed)


def main(arguments: list[str]) -> int:
    """Return 1 if the differences aren't exactly the accepted ones."""
    scripts = all_scripts()
    suites = sorted({each.suite for each in scripts} | CHECKS.keys())
    parser = argparse.ArgumentParser(prog="python -m tests.real", description=__doc__)
    parser.add_argument("names", nargs="*", help=f"SUITE or SUITE/SCRIPT: {', '.join(suites)}")
    parser.add_argument("--record", action="store_true", help="save the real answers for the tests")
    parser.add_argument("--jobs", type=int, default=4, help="how many scripts to play at a time")
    options = parser.parse_intermixed_args(arguments)
    names = set(options.names or suites)
    if unknown := names.difference(suites, map(str, scripts)):
        parser.error(f"no such suite or script: {', '.join(sorted(unknown))}")
    if options.jobs < 1:
        parser.error("--jobs must be at least 1")
    chosen = [each for each in scripts if names & {each.suite, str(each)}]
    failures = []
    for suite, group in groupby(chosen, lambda script: script.suite):
        failures += compare_suite(suite, list(group), options.jobs, options.record)
    for name in sorted(names & CHECKS.keys()):
        failures += CHECKS[name](options.record)
    print("\n".join(failures) or "There are no unexpected differences.")
    return int(bool(failures))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
