"""The rules of assignments: their form, the limit on attempts, and withheld solutions."""

import shutil
from datetime import timedelta

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from clusterlab.content.lessons import registry
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.tasks.registry import school_problems
from clusterlab.courses import dates, limits
from clusterlab.courses.assignments.forms import AssignmentForm
from clusterlab.courses.assignments.rules import ALL_RULES, DEFAULT_RULES
from clusterlab.courses.models import EXAM, LESSONS, TASKS, Adjustment, Assignment
from clusterlab.disclosure import withheld_from
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs.progress import current_position
from clusterlab.lessons.runs.task_outcomes import CHALLENGE, REVEALED
from clusterlab.practice import limits as practice_limits
from clusterlab.practice.models import FAILED
from tests.support.server import learner as lessons
from tests.support.server.assignments import (
    DAY_S,
    OTHER,
    Learner,
    Planner,
    Term,
    form_for,
    saved_rules,
    sees_solution,
    staff_pages,
)
from tests.support.server.candidate import TASK, Candidate, run_jobs
from tests.support.server.courses import assign, new_course, staff_client
from tests.support.server.lesson_copies import edit

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def challenge_solution(browser=None, lesson=lessons.LESSON):
    learner = lessons.Learner(lesson)
    learner.client = browser or learner.client
    learner.begin(challenge="1")
    learner.look()
    learner.act("solution")
    return learner.state["challenge"]["solution"]


@pytest.mark.parametrize("kind", DEFAULT_RULES)
def test_the_form_has_the_defaults_and_a_request_without_rules_changes_none(kind):
    blank = AssignmentForm(course=new_course())
    form = form_for(
        kind, opens_day="2030-01-01", **{name: blank[name].value() for name in ALL_RULES}
    )
    expected = {name: value for name, value in DEFAULT_RULES[kind].items() if value}

    assert saved_rules(form) == expected
    assert saved_rules(form_for(kind, form.instance)) == expected
    cleared = dict.fromkeys(("attempts_max", "checks_max", "closes_lessons"), "")
    assert saved_rules(form_for(kind, form.instance, **cleared)) == {}
    assert saved_rules(form_for(kind)) == {}


@pytest.mark.parametrize("kind", DEFAULT_RULES)
def test_editing_an_older_assignment_adds_no_rules(kind):
    old = assign(new_course(), kind)
    shown = AssignmentForm(course=old.course, instance=old)
    assert (
        saved_rules(form_for(kind, old, **{name: shown[name].value() or "" for name in ALL_RULES}))
        == {}
    )


def test_only_the_rules_of_the_chosen_kind_are_checked():
    wrong = {"room_code": "--", "attempts_max": limits.ATTEMPTS_MAX + 1}
    assert set(form_for(EXAM, **wrong).errors) == {"room_code", "opens_day"}
    assert set(form_for(TASKS, **wrong).errors) == {"attempts_max"}


def test_attempts_run_out_until_the_instructor_allows_another():
    learner = Learner(items=(TASK, OTHER), attempts_max=1).start()
    assert learner.id == learner.start().id
    assert learner.act("submit")["attempts_note"] == "Attempts left: 0."
    assert learner.press_start().status_code == 403
    assert "Try another variant" not in learner.read(f"{learner.url}/results")
    assert "Try again" not in learner.read(learner.page)
    learner.start(OTHER)

    course = learner.student.course
    staff_client(course).post(
        f"{course.url}/grades/{learner.student.pk}/{learner.assignment.pk}/attempt"
    )

    learner.start().act("submit")
    assert learner.press_start().status_code == 403


def test_an_attempt_whose_lab_never_started_is_free():
    learner = Learner(attempts_max=1).start()
    learner.attempt.tasks.update(status=FAILED)
    learner.act("submit")
    assert learner.press_start().status_code == 302


def test_homework_withholds_its_solution_everywhere_until_the_students_due_date(clock):
    learner = Learner(hides_solutions=True).start()
    practice = Candidate(client=learner.client)
    assert "hidden until “Homework” is due" in learner.state()["withheld"]
    assert sees_solution(Candidate()) and sees_solution(
        Candidate(client=learner.client, task=OTHER)
    )
    extension = {"due_at": dates.now() + timedelta(3)}
    Adjustment.objects.create(student=learner.student, assignment=learner.assignment, **extension)

    for _ in range(2):
        assert not sees_solution(learner) and not sees_solution(practice)
        assert learner.row.solution_seen_at is None
        clock.advance(2 * DAY_S)

    assert sees_solution(learner) and sees_solution(practice)


def test_the_results_of_a_longer_exam_need_no_more_queries(settings):
    def count_queries(tasks):
        settings.EXAM_TASKS = tasks
        exam = Candidate("exam")
        exam.act("submit")
        with CaptureQueriesContext(connection) as queries:
            exam.client.get(f"{exam.url}/results")
        assert exam.attempt.tasks.exclude(solution_seen_at=None).count() == tasks
        return len(queries)

    assert count_queries(8) == count_queries(1)


def test_a_private_window_gets_no_solution_during_an_exam():
    learner, stranger = Learner(kind=EXAM, minutes=30, hides_solutions=True).start(), Candidate()
    assert not sees_solution(stranger)
    assert not sees_solution(learner) and learner.row.solution_seen_at is None
    assert not sees_solution(stranger)
    Assignment.objects.update(is_released=True)
    assert sees_solution(stranger)


def test_a_private_window_gets_no_hints_during_an_exam():
    stranger, unrelated = Candidate(), Candidate(task=OTHER)
    stranger.act("hint")
    learner = Learner(kind=EXAM, minutes=30, hides_solutions=True).start()

    assert stranger.state()["hints"] == [] and stranger.state()["hints_withheld"]
    assert "aren’t available" in stranger.act("hint", 403)["error"]
    assert unrelated.act("hint")["hints"]
    learner.act("submit")
    assert len(stranger.act("hint")["hints"]) == 2


def test_the_grade_says_when_every_hint_was_opened():
    learner = Learner().start()
    for _ in learner.row.task.texts["en"].hints.items:
        assert "every hint" not in staff_pages(learner.student, learner.assignment)[1]
        learner.act("hint")
    assert "every hint for “Fix a Service”" in staff_pages(learner.student, learner.assignment)[1]


def test_the_grade_marks_what_was_done_with_a_button():
    learner = Learner().start().open()
    learner.act("command", line="kubectl get pods")
    learner.act("command", line="kubectl delete pod web", is_button=True)
    grade = staff_pages(learner.student, learner.assignment)[1]
    assert grade.count("with a button") == 1 and "kubectl delete pod web" in grade


@pytest.mark.parametrize("looks_first", [True, False])
def test_the_grade_shows_hints_and_flags_points_that_follow_a_solution(clock, looks_first):
    learner = Learner().start()
    if looks_first:
        assert sees_solution(Candidate(client=learner.client))
    clock.advance(60)
    learner.act("hint")
    learner.solve()
    assert sees_solution(learner)
    run_jobs("tasks")

    gradebook, grade = staff_pages(learner.student, learner.assignment)

    assert "Hints opened: 1" in grade and "None while signed in" not in grade
    assert ("saw solution" in gradebook) == ("after seeing a solution" in grade) == looks_first


def test_rereading_old_results_is_flagged_even_after_the_week_is_shifted(clock, monkeypatch):
    monkeypatch.setattr(practice_limits, "REREADS_MAX", 1)
    learner = Learner(opens_at=dates.now() + timedelta(hours=1))
    practice = Candidate(client=learner.client)
    for wait_s in (0, practice_limits.REREAD_AFTER_S, 7_200):
        clock.advance(wait_s)
        assert sees_solution(practice)
    assert len(practice.row.solution_rereads) == 1
    clock.advance(60)
    learner.start().solve()
    learner.act("submit")
    run_jobs("tasks")
    assert "saw solution" in staff_pages(learner.student, learner.assignment)[0]

    plan = Planner(learner.student.course)
    plan.save({"shift": "", "since": "2020-01-01", "amount": 1, "unit": 7})

    assert plan.course.assignments.get().opens_at > dates.now()
    assert "saw solution" in staff_pages(learner.student, learner.assignment)[0]
    assert "changed the opening date" in plan.client.get(f"{plan.course.url}/log").text


def test_an_exam_withholds_its_own_solutions_and_all_others_while_it_is_open(clock):
    opens_at = dates.now() + timedelta(hours=1)
    learner = Learner(kind=EXAM, minutes=30, hides_solutions=True, opens_at=opens_at)
    included, other = (Candidate(client=learner.client, task=name) for name in (TASK, OTHER))
    assert not sees_solution(included) and sees_solution(other)
    clock.advance(7_200)
    assert not sees_solution(included) and not sees_solution(other)
    clock.advance(30 * DAY_S)
    assert not sees_solution(included) and sees_solution(other)

    learner.start().act("submit")
    run_jobs("tasks")

    assert sees_solution(included)


def test_a_course_exam_says_how_to_switch_devices():
    page = Learner(kind=EXAM, minutes=30).start().client.get("/tasks").text
    assert "sign in to your course on the other device" in page and "get a code" not in page


def test_deciding_about_a_solution_takes_one_query(django_assert_num_queries):
    learner = Learner(hides_solutions=True).start()
    task = learner.row.task
    with django_assert_num_queries(1):
        assert withheld_from(learner.student.person_id, task).solution


def test_a_lessons_grade_shows_its_hints_and_its_solution(clock):
    term = Term()
    term.work({REVEALED: "solution"}, challenge={"hints": 2})
    clock.advance(60)
    term.work({CHALLENGE: "solved"}, challenge={})

    gradebook, grade = staff_pages(term.student, term.new)

    assert "saw solution" in gradebook and "Hints opened</dt><dd>2" in grade
    assert "· 2 hints" in gradebook


def test_an_assigned_lesson_withholds_its_solution_until_it_is_passed():
    learner = Learner(kind=LESSONS, items=[lessons.LESSON], hides_solutions=True)
    assert challenge_solution(learner.client) is None
    assert learner.student.lesson_records.get().solution_seen_at is None
    learner.student.lesson_records.update(passed_at=dates.now())
    action = {"do": "solution", "at": current_position(learner.student.person.runs.get())}
    state = learner.client.post(f"/lesson/{lessons.LESSON}/act", action, "application/json").json()
    assert state["challenge"]["solution"]


def check_graded_homework_protects_the_challenge(visitor: Client) -> None:
    def ask_for_everything():
        at = current_position(Run.objects.latest("pk"))
        for name in ("hint", "hint", "hint", "solution", "pieces", "build"):
            action = {"do": name, "n": 9, "at": at}
            state = visitor.post("/lesson/our-lesson/act", action, "application/json").json()
        shown = state["challenge"]
        return len(shown["hints"]), [shown["solution"], shown["about"], state["pieces"]]

    hints, answers = ask_for_everything()
    assert hints == 2 and all(answers)
    assign(new_course(), items=["our-task"], purpose="graded", opens_at=dates.now())
    assert ask_for_everything() == (1, [None, [], []])


def test_a_task_that_is_also_a_challenge_is_public_but_withheld_from_students(
    settings, tmp_path, monkeypatch
):
    monkeypatch.setattr(registry, "LOOK_PERIOD_S", float("-inf"))
    monkeypatch.setattr(registry, "_known", registry.ScanResult())
    lesson = shutil.copytree(all_lessons()[lessons.LESSON].folder, tmp_path / "our-lesson")
    task = (lesson / "challenge").rename(tmp_path / "our-task") / "task.yaml"
    task.write_text(f"{task.read_text()}listed: false\n")
    edit(lesson / "lesson.yaml", "    challenge:\n", "    challenge:\n      task: our-task\n")
    settings.LESSONS_DIR = tmp_path
    assert school_problems() == []
    learner = Learner(items=["our-task"], hides_solutions=True)

    assert "our-task" in [each.name for each in form_for(TASKS).public_tasks()]
    assert challenge_solution(lesson="our-lesson")
    assert challenge_solution(learner.client, "our-lesson") is None

    visitor = Client()
    challenge_solution(visitor, "our-lesson")
    check_graded_homework_protects_the_challenge(visitor)
    Learner(kind=EXAM, items=["our-task"], minutes=30, hides_solutions=True).start()
    run = Run.objects.latest("pk")
    action = {"do": "hint", "n": 1, "at": current_position(run)}
    state = visitor.post("/lesson/our-lesson/act", action, "application/json").json()
    (hint,) = state["challenge"]["hints"]
    assert "aren’t available" in str(hint)


def test_the_form_warns_about_public_solutions_unless_the_site_hides_them(settings):
    course = new_course()
    staff, offer = staff_client(course), f"/teach/tasks?copy={TASK}"
    assert offer in staff.get(f"{course.url}/assignments/new").text

    settings.HIDE_SOLUTIONS = True

    assert offer not in staff.get(f"{course.url}/assignments/new").text
    assert not sees_solution(Candidate())
    assert challenge_solution() is None
