"""Cue sheets as people type them."""

import pytest

from clusterlab.classroom.models import Classroom
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.content.sheets import headers, loader
from clusterlab.content.sheets.cues import Sheet
from simulation.scenarios.script import ScriptError
from tests.support.server.classroom import an_instructor

CUES = "cue 0\nnote hi\n"
CAPITALIZED = f"# Title: Mine\n# Minutes: 20\n# Lesson: a-node-dies\n# Scenario: servers\n{CUES}"


def read_new(text: str) -> Sheet:
    return loader.parse_sheet(headers.normalize(text))


@pytest.mark.django_db(transaction=True)
def test_capitalized_headers_apply_to_a_new_class() -> None:
    _, browser = an_instructor()

    browser.post("/teach", {"what": "file", "text": CAPITALIZED})
    sheet = load_sheet(Classroom.objects.get())

    assert (sheet.title["en"], sheet.minutes) == ("Mine", 20)
    assert (sheet.lesson, sheet.scenario) == ("a-node-dies", "servers")


def test_a_stored_sheet_keeps_ignoring_its_capitalized_headers() -> None:
    sheet = load_sheet(Classroom(sheet=CAPITALIZED))

    assert (sheet.title, sheet.minutes, sheet.lesson, sheet.scenario) == ({}, 0, "", "default")


@pytest.mark.parametrize(
    "header",
    [
        "#LESSON:a-node-dies",
        "# Lesson : A-Node-Dies",
        "# lesson\uff1aa-node-dies",
        "\uff03\u3000lesson: a-node-dies",
        "#\u00a0Lesson:\u00a0a-node-dies",
        "#\u200blesson: a-node-dies",
        "\ufeff# lesson: a-node-dies",
        "  # lesson: a-node-dies",
        "  # an indented comment\n# lesson: a-node-dies",
    ],
)
def test_a_header_can_have_any_case_spacing_and_width(header: str) -> None:
    assert read_new(f"{header}\ncue 0\nask wait\n").lesson == "a-node-dies"


@pytest.mark.parametrize(
    "comment",
    ["# Lesson: week 3", "# Minutes: about 20", "# Scenario: a bad day", " # lesson: week 3"],
)
def test_a_comment_that_resembles_a_header_does_not_reject_the_sheet(comment: str) -> None:
    sheet = read_new(f"{comment}\n# Title.KO: 제목: 파드\n{CUES}")

    assert (sheet.title, sheet.lesson, sheet.minutes) == ({"ko": "제목: 파드"}, "", 0)


def test_an_exact_header_wins_over_another_spelling() -> None:
    assert read_new(f"# minutes: 5\n# Minutes: 20\n{CUES}").minutes == 5


def test_a_misspelled_lesson_is_reported_on_its_line_when_the_cues_need_it() -> None:
    with pytest.raises(ScriptError, match=r'line 2: Unknown lesson .* Did you mean "a-node-dies"'):
        read_new("# Title: Mine\n# Lesson: a-node-dise\ncue 0\ndo plug\n")


@pytest.mark.parametrize("space", ["\t", "\u00a0", "\u3000"])
def test_any_space_separates_a_command_from_its_arguments(space: str) -> None:
    text = "cue 3\nask Who?\nanswer a Me\nanswer b You\nwait 5m at 4\nown\n"

    assert loader.parse_sheet(text.replace(" ", space)) == loader.parse_sheet(text)
