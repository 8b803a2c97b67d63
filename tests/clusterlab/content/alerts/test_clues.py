"""A browser sends the text that clues are looked for in, so every clue has to cope with the longest and the worst."""

import re
from pathlib import Path

import pytest
from msgspec.structs import replace

from clusterlab.content import limits
from clusterlab.content.alerts.judge import find_clues
from clusterlab.content.alerts.loader import build_case
from clusterlab.content.alerts.proof import find_causes
from clusterlab.content.alerts.registry import ALERTS_DIR, load_case
from clusterlab.content.alerts.validation import find_mistakes
from clusterlab.on_call.limits import SENT_OUTPUT_CHARACTERS_MAX
from simulation.formats.regex import find_span
from simulation.kernel.budget import Budget, use_budget


def fill_output(text: str) -> str:
    return (text * (SENT_OUTPUT_CHARACTERS_MAX // len(text)))[:SENT_OUTPUT_CHARACTERS_MAX]


@pytest.mark.slow
@pytest.mark.parametrize("folder", find_causes(ALERTS_DIR), ids=lambda each: each.name)
def test_each_clue_searches_the_longest_output_within_its_budget(folder: Path) -> None:
    for clue in build_case(folder, 1).clues.values():
        # A clue's own words keep starting matches that go nowhere.
        words = re.sub(r"\\d\W?", "1", clue)
        words = " ".join(re.sub(r"\\[a-zA-Z]|[][\\()|^$*+?]", " ", words).split())
        for text in (f"{words} ", f"{words}\n", f"{words[:-1]} "):
            with use_budget(Budget(10**9)) as budget:
                find_span(clue, fill_output(text))

            assert 10**9 - budget.left < limits.CLUE_WORK_MAX, clue


def test_a_clue_is_found_after_lines_that_would_make_it_backtrack_for_hours() -> None:
    case = load_case("stuck-release", "overlapping-jobs", 1)
    noise = f"invoices-1 {'Running ' * 15_000}\n" * 2 + "\n"
    jobs = "invoices-1 1/1 Running 0 1m\n" * 3

    assert find_clues(case, noise + jobs) == {"jobs": (len(noise), len(noise + jobs))}


def test_a_search_that_runs_out_of_work_stops() -> None:
    case = load_case("restarting-pods", "low-default", 1)
    rare_characters = "".join(map(chr, range(0x10000, 0x10000 + SENT_OUTPUT_CHARACTERS_MAX)))

    assert find_clues(case, f"OOMKilled {rare_characters[:100]}") == {"killed": (0, 9)}
    assert find_clues(case, f"OOMKilled {rare_characters}") == {}


def test_a_clue_that_needs_backtracking_is_a_mistake() -> None:
    case = replace(load_case("cant-pay", "wrong-port", 1), clues={"port": "80(?!80)"})

    assert list(find_mistakes(case)) == [
        'The clue "port" is too complex, or uses lookaround or a backreference.'
    ]
