"""The cue sheet checker, which plays sheets on the real simulator."""

from io import StringIO
from pathlib import Path
from typing import Any

import pytest
from django.core.management import CommandError, call_command
from django.utils import translation

from clusterlab.classroom.library import check_jobs
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.sheets import generator, limits, registry
from clusterlab.content.sheets.checker import check, quick_check
from clusterlab.content.sheets.loader import parse_sheet
from clusterlab.content.sheets.proof import prove_class
from clusterlab.jobs import worker
from clusterlab.jobs.models import HEAVY, Job
from simulation.kernel.reasons import Refused
from tests.support.server.classroom import QUICK_LESSONS

CONFIG_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: mine\n"
QUESTION = "ask Who?\nanswer a Me\nanswer b You"


def assert_reports(annotated: str, severity: str = "warning", checker: Any = check) -> None:
    """Check that exactly the lines with `<- ADVICE` are reported, each with that advice."""
    rows = [row.partition(" <- ") for row in annotated.splitlines()]
    expected = {number: row[2] for number, row in enumerate(rows, 1) if row[2]}

    problems = checker("\n".join(row[0] for row in rows), {})

    assert [each.line for each in problems] == list(expected), problems
    for each in problems:
        assert expected[each.line] in each.text
        assert each.severity == severity


def test_every_error_is_reported() -> None:
    assert_reports(
        """# minutes: soon <- whole number
cue 1
noet Hello <- Did you mean "note"?
until pods(“web”).size() > 0 <- curly quotes
cue two <- Expected a minute
ask Who?
answer a Me
answer b You
right e <- a letter from a to d
cue
ask Why?
answer a So
answr b Because <- Did you mean "answer"?
display my.yaml <- There is no file named "my.yaml"
file a.txt <<END <- Add a line with only "END"
not a command""",
        "error",
    )


def test_an_unknown_lesson_is_reported_only_once() -> None:
    assert_reports(
        "# lesson: a-node-dise <- a-node-dies\ncue\nask plug\ncue\ndo plug\nrecall plug", "error"
    )


def test_mistakes_that_earlier_releases_accepted_are_warnings_without_playing() -> None:
    sheet = f"""cue 10
{QUESTION}
right c <- no answer c
when d true <- no answer d
kubectl apply -f my.yaml <- There is no file named "my.yaml"
kubectl label node worker-1 team=“a” <- curly quotes
until pds("web").size() > 0 <- unknown function pds
start-over <- takes effect when its cue starts
cue 5 <- Minute 5 comes after minute 10
ask Why? <- Unless it’s an opinion poll
answer a So
answer b Because
cue
ask Well? <- Add a "wait" or "until"
answer a Yes
answer b No
when a true"""

    assert_reports(sheet, checker=quick_check)
    assert parse_sheet("\n".join(row.partition(" <- ")[0] for row in sheet.splitlines()))


def test_playing_finds_what_the_lab_contradicts() -> None:
    assert_reports(
        f"""cue
power-off worker-9 <- Choose from: cp-1, cp-2, cp-3, worker-1
kubectl scale deployment wbe --replicas=1 <- "wbe" not found
kubectl create configmap c --from-file=app.conf <- There is no file named "app.conf"
rm old.txt <- There is no file named "old.txt"
kubectl get pods
mark nobody- <- starts with "nobody-"
highlight deploy/wbe <- Did you mean "web"?
rows web crat <- Did you mean "cart"?
file a.txt <<END
text
END
display a.txt at txet <- No line of a.txt contains "txet"
cue
{QUESTION}
right a <- answer b comes true when line 22 ends
when a pods("web").size() == 0
when b pods("web").size() > 0
cue
wait 1s
cue
ask Neither? <- None of this question’s conditions
answer a One
answer b Two
when a false
until pods("web").size() > 0
cue
ask Both? <- Answers a, b are all true
answer a One
answer b Two
when a true
when b true
wait 1s
cue
kubectl wait --for=delete deployment/web --timeout=1m <- timed out
kubectl get nodes <- an earlier command is still running
wait 1s
cue
until pods("web").size() == 99 <- still false after 30 minutes"""
    )


def test_a_correct_demo_has_no_problems() -> None:
    sheet = f"""cue 0
bookmark Start
cue 1
kubectl apply -f mine.yaml
kubectl get configmaps
mark mine
highlight cm/mine
cue 2
kubectl delete -f - <<EOF
{CONFIG_MAP}EOF
kubectl create deployment extra --image=nginx --dry-run=client -o yaml > extra.yaml
kubectl apply -f extra.yaml
kubectl get pods -w
rows extra
cue 3
kubectl delete deployment web
until pods("web").size() == 0
cue 4
revisit Start
highlight deploy/web
cue 5
power-off worker-1
kubectl delete deployment web
cue 6
start-over
kubectl get deployment web
"""

    assert check(sheet, {"mine.yaml": CONFIG_MAP}) == []


def test_a_lessons_steps_are_played() -> None:
    assert_reports(
        """# lesson: a-node-dies
cue
do plug with power-off worker-1 <- doesn’t reach its goal
cue
ask wait <- Nothing decides this question"""
    )


@pytest.mark.parametrize(
    ("limit", "value", "line"),
    [
        ("PLAYED_HOURS_MAX", 0, "wait 5s"),
        ("PLAYED_COMMANDS_MAX", 0, "ls"),
        ("CHECK_WORK_MAX", 100_000, "until failed('web') > 0"),
    ],
)
def test_a_check_says_where_it_stopped(
    monkeypatch: pytest.MonkeyPatch, limit: str, value: int, line: str
) -> None:
    monkeypatch.setattr(limits, limit, value)

    assert_reports(f"cue\n{line} <- reached its limit here\ncue\npower-off worker-9")


def test_a_file_that_is_not_a_cue_sheet_gets_a_short_list() -> None:
    problems = quick_check("Dear students,\n" * 500, {})

    assert len(problems) == limits.PROBLEMS_MAX + 1
    assert "of the 500 problems" in problems[0].text


def test_manifests_count_toward_the_size_limit() -> None:
    (problem,) = quick_check("cue\nkubectl apply -f a.yaml", {"a.yaml": "#" * 600_000})

    assert (problem.line, problem.severity) == (0, "error")


@pytest.mark.django_db
def test_a_check_runs_as_a_job_in_its_owners_language() -> None:
    with translation.override("ko"):
        job = check_jobs.start(1, "cue\npower-off worker-9", {})
    assert check_jobs.find(1, job).ended_at is None

    worker.run_next(HEAVY)

    (problem,) = check_jobs.problems_of(check_jobs.find(1, job))
    (for_others,) = check_jobs.problems_of(check_jobs.find(2, job))
    assert (problem.line, '"worker-9" 머신이 없어요' in problem.text) == (2, True)
    assert "didn’t finish" in for_others.text


@pytest.mark.django_db
@pytest.mark.parametrize("limit", ["CHECKS_PER_HOUR", "CHECKS_WAITING_MAX"])
def test_each_account_has_its_own_limits(monkeypatch: pytest.MonkeyPatch, limit: str) -> None:
    monkeypatch.setattr(limits, limit, 1)
    check_jobs.start(1, "cue", {})
    check_jobs.start(2, "cue", {})

    with pytest.raises(Refused):
        check_jobs.start(1, "cue", {})
    assert Job.objects.count() == 2


def test_the_command_checks_a_file_with_the_manifests_next_to_it(tmp_path: Path) -> None:
    (tmp_path / "mine.yaml").write_text(CONFIG_MAP)
    (tmp_path / "demo.txt").write_text("cue\nkubectl apply -f mine.yaml\npower-off worker-9\n")
    output = StringIO()

    with pytest.raises(CommandError, match="Found 1 problem"):
        call_command("check_sheet", str(tmp_path / "demo.txt"), stdout=output)

    assert "demo.txt:3: warning: The lab has no machine" in output.getvalue()


@pytest.mark.slow
@pytest.mark.parametrize("name", registry.read_sources())
def test_a_bundled_sheet_has_no_problems(name: str) -> None:
    assert prove_class(name, print) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        pytest.param(name, marks=() if name in QUICK_LESSONS else pytest.mark.soak)
        for name in all_lessons()
    ],
)
def test_a_lesson_taught_as_a_class_has_no_problems(name: str) -> None:
    assert check(generator.generate_for_lesson(all_lessons()[name]), {}) == []


@pytest.mark.parametrize("name", all_lessons())
def test_a_lessons_class_only_marks_lines_that_it_displays(name: str) -> None:
    assert quick_check(generator.generate_for_lesson(all_lessons()[name]), {}) == []
