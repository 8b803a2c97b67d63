"""Patterns that run on a user's text. One that searched it again from each position would take minutes here."""

import re

import pytest

from clusterlab.authoring.outline import PIECE
from clusterlab.classroom.library.storage import API_VERSION, CUE_LINE
from clusterlab.content.sheets.checks.findings import MISSING_FILE
from clusterlab.courses.roster.number_formats import TOKEN


@pytest.mark.parametrize(
    ("pattern", "filler", "ending"),
    [
        (CUE_LINE, "\n", "cue 2"),
        (API_VERSION, "\n", "apiVersion:"),
        (MISSING_FILE, "a", "a.yaml: No such file or directory"),
        (MISSING_FILE, 'the path "', 'the path "a.yaml" does not exist'),
        (PIECE, "{", "`code`"),
        (TOKEN, "[", "General"),
    ],
    ids=["cue", "manifest", "file", "path", "code", "number-format"],
)
def test_a_pattern_finds_its_match_after_many_false_starts(
    pattern: re.Pattern[str], filler: str, ending: str
) -> None:
    text = f"{filler * (500_000 // len(filler))}x\n{ending}"

    assert max(each.start() for each in pattern.finditer(text)) == len(text) - len(ending)
