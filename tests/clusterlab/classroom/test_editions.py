"""Classes and cue sheets from before a lesson's rewrite keep their edition."""

from pathlib import Path

import pytest
from django.db import transaction

from clusterlab.accounts.models import Person
from clusterlab.content.sheets import checker, headers, loader
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import class_control
from tests.support.server.classroom import Hall, start_lesson, table, taught
from tests.support.server.learner import LESSON, Learner

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
FORMER, CURRENT = f"# lesson: {LESSON}\n", f"# lesson: {LESSON}\n# edition: current\n"


@pytest.mark.parametrize(
    ("text", "edition"),
    [
        ("cue\nask plug", 0),
        ("# edition: spring term\ncue\nask plug", 0),
        ("# Edition: Current\ncue\nask plug", 1),
        ("# Edition: V1\ncue\nask plug", 1),
        ("# edition: v0\ncue\nask plug", 0),
        ("cue\nown your-turn", 1),
    ],
)
def test_a_sheet_gets_the_edition_that_it_was_written_for(text, edition):
    assert loader.parse_sheet(headers.normalize(FORMER + text)).edition.edition == edition


def test_a_typo_is_the_only_error_in_a_sheet_for_either_edition():
    for step in ("again", "faster"):
        (problem,) = checker.quick_check(f"{FORMER}cue\ndo {step}\ndo plgu", {})
        assert "plgu" in problem.text


def test_an_unknown_edition_is_reported_with_the_known_ones():
    (problem,) = checker.quick_check(f"{FORMER}# edition: v9\ncue\nask plug", {})

    assert (problem.line, problem.text) == (
        2,
        'Unknown edition "v9". Use one of these: v0, v1, v2.',
    )


def test_a_released_sheet_plays_to_its_end():
    hall = Hall(Path(__file__).with_name("released_sheet.txt").read_text(encoding="utf-8"))

    assert taught(hall) == [] and hall.room.questions.filter(key="wait/see").exists()


@pytest.mark.parametrize(("head", "place"), [(FORMER, (2, 10)), (CURRENT, (2, 8))])
def test_a_student_from_the_other_edition_follows_the_class(head, place):
    hall, learner = Hall(f"{head}cue\nown plug until plug/do"), Learner()
    learner.client, learner.host = hall.join("Ada"), hall.host
    learner.begin()
    Run.objects.update(edition=int(head == FORMER), step="told", phase="rule")

    learner.client.post(f"/class/{hall.id}/own")
    learner.look()

    assert (learner.state["number"], learner.state["of"]) == place
    assert list(Run.objects.get().pins) == ["plug"]
    learner.begin()
    assert learner.state["of"] == place[1]


def test_results_keep_their_step_numbers_when_a_student_moves_on_to_the_challenge():
    hall = Hall(f"{FORMER}cue\nown again until again/after")
    learner = start_lesson(hall, "Ada")
    learner.act("hint", n=1)
    hall.do("end")
    before = table(hall)["Ada"]

    learner.begin(challenge="1")

    assert learner.state["phase"] == "challenge"
    assert (before["step"], before["total steps"]) == ("7", "10")
    assert table(hall)["Ada"] == before


def merge(own: dict, incoming: dict) -> Run:
    first, second = (
        Run.objects.create(person=Person.new()[0], lesson=LESSON, **fields)
        for fields in (own, incoming)
    )
    with transaction.atomic():
        class_control.transfer_run(second, first.person)
    return Run.objects.get()


@pytest.mark.parametrize(("until", "step"), [("", "again"), ("plug/do", "plug")])
def test_merged_runs_share_their_credit_but_not_the_other_editions_labs(until, step):
    passed = {"/challenge": ["solved", 1]}

    run = merge(
        {"edition": 0, "step": "again", "phase": "do", "pins": {"again": "a"}},
        {
            "step": "plug",
            "phase": "do",
            "pins": {"plug": "b"},
            "until": until,
            "task_outcomes": passed,
        },
    )

    assert (run.step, list(run.pins), run.edition) == (step, [step], int(step == "plug"))
    assert run.task_outcomes == passed


def test_a_merged_challenge_keeps_the_variant_of_its_lab():
    run = merge(
        {"pins": {"your-turn": "a"}, "challenge": {"seed": 7}}, {"step": "plug", "phase": "do"}
    )

    assert (run.pins, run.challenge) == ({"your-turn": "a"}, {"seed": 7})
