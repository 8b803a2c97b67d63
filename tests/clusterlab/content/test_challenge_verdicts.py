"""A challenge only passes if the learner made things better, and each goal fails for its own reason."""

import pytest
from msgspec.structs import replace

from clusterlab.content.challenges.result_proof import ResultCheck
from clusterlab.content.challenges.results import Meter
from clusterlab.content.challenges.verdict import judge
from clusterlab.content.lessons.registry import COURSE_DIR
from clusterlab.content.tasks.check_text import describe_checks
from clusterlab.content.tasks.grader import Grade, grade
from clusterlab.content.tasks.loader import load_task
from clusterlab.content.tasks.proof import find_mistakes, open_task, try_commands
from clusterlab.content.tasks.schema import NO_WORSE, Check, Result, Task
from clusterlab.content.texts import to_plain_text
from simulation.scenarios.runner import Snapshot


def challenge(number: int, **changes: object) -> Task:
    task = load_task(next(COURSE_DIR.glob(f"{number:02}-*/challenge")), 1)
    return replace(task, definition=replace(task.definition, **changes))


def verdict(task: Task, lines: list[str]) -> Grade:
    def grader(task: Task, start: Snapshot, final: Snapshot) -> Grade:
        return judge(grade(task, start, final), Meter(task, final), start)[0]

    return try_commands(task, open_task(task), lines, grader)[0]


def test_a_worse_result_fails_only_in_a_challenge_that_opted_in():
    result = Result('server("server-a").containers')
    task = challenge(1, result=result)

    row = describe_checks(task, verdict(task, task.definition.solution), "en")[-1]

    assert (row["id"], row["passed"]) == (NO_WORSE, False)
    assert "0 before your change, and 4 with it" in to_plain_text(row["found"])
    assert verdict(challenge(1, result=result, healthy=None), task.definition.solution).has_passed


def test_more_traffic_alone_is_not_a_worse_result():
    task = challenge(3, checks={"outage": Check(points=1, expect="true")})

    assert verdict(task, ["load 900/s http://shop.local/"]).has_passed


@pytest.mark.parametrize(
    ("number", "partial", "marks"),
    [(14, "one-fault", [False, False, True]), (31, "names-no-user", [False, None, True])],
)
def test_a_goal_does_not_fail_for_another_goals_reason(number, partial, marks):
    task = challenge(number)

    graded = verdict(task, task.definition.partial[partial].do)

    assert [each["passed"] for each in describe_checks(task, graded, "en")] == marks


def test_the_prover_reports_a_verdict_that_depends_on_the_moment():
    check = Check(points=1, expect='containers("").exists(c, c.age < 50)')
    task, grades = challenge(1, checks={"capacity": check}, also=[], partial={}), {}
    results = ResultCheck(task)
    assert list(find_mistakes(task, grades, grader=results.grade)) == []

    assert list(results.find_luck(list(grades), is_quick=True)) == [
        (("solution",), "Tested immediately, this passes. After 63.7 s, it fails.")
    ]


def test_a_request_that_only_just_covers_the_peak_fails():
    task = challenge(18)

    rows = describe_checks(task, verdict(task, task.definition.partial["no-headroom"].do), "en")

    assert [each["id"] for each in rows if not each["passed"]] == ["busy"]


def test_a_second_copy_of_the_tickets_counts_even_if_it_starts_slowly():
    task = load_task(next(COURSE_DIR.glob("09-*/challenge")), 4)
    assert task.variables == {"count": "2"}

    graded = verdict(task, task.definition.partial["all-together"].do)

    assert graded.checks["single"].found == "copied"


def test_a_hard_coded_link_is_told_which_request_failed():
    task = challenge(33)
    [edit] = (line for line in task.definition.solution if "Exact" in line)
    both = """sed -i 's|value: /\\(s[a-z]*\\)|&\\n    - path: {type: Exact, value: /\\1/9}|' routes.yaml"""
    lines = [both if line == edit else line for line in task.definition.solution]

    row = describe_checks(task, verdict(task, lines), "en")[0]

    assert "/48 doesn" in to_plain_text(row["found"])
