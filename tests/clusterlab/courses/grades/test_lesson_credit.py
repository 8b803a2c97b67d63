"""Without its challenge, a lesson counts when the student has reached its end and solved its graded steps."""

import pytest
from django.db import connection, transaction
from django.test.utils import CaptureQueriesContext

from clusterlab.classroom.live import lab_control
from clusterlab.content.lessons import registry, scenes
from clusterlab.courses.grades import lesson_rules
from clusterlab.courses.models import LESSONS, LessonRecord, Student
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import class_control, run_labs
from clusterlab.runtime.messaging.mailbox import Message, post
from tests.support.server.courses import assign, enroll, new_course
from tests.support.server.migrations import migrate_again
from tests.support.server.random_walk import RandomWalk

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
LESSON, TASK, TASK_NUMBER = "container-or-virtual-machine", "full", 5


class Walker(RandomWalk):
    """Takes a lesson. `way` says how its tasks get solved: "alone", "hint", "skip" or "instructor"."""

    def __init__(self, lesson=LESSON, course=None):
        super().__init__(lesson, seed=1, detours=0)
        self.found, self.way = registry.all_lessons()[lesson], "alone"
        if course is not None:
            self.student, browser = enroll(course)
            self.client.cookies = browser.cookies

    def finish(self, way="alone"):
        self.way = way
        for _ in range(600):
            if self.state["done"]:
                return
            self.state["solved"] = False
            self._move_on()
        raise AssertionError(self.trail[-20:])

    def _task(self):
        if not self.step.do.goal:
            return super()._task()
        if self.way in ("hint", "skip"):
            self.press(self.way, n=3)
        else:
            self._type_solution()
        return self._watch()

    def _type_solution(self):
        run = Run.objects.get(lesson=self.found.name)
        link = run.link
        if self.way == "instructor":
            class_control.take_over(run.person_id, link)
            link = lab_control.instructor_link(link)
        body = run_labs.build_lines_payload(self.found, scenes.solution_lines(self.step.do))
        body["pace"] = scenes.solution_pace(self.step.do)
        post(link.lab_id, Message("scene", f"typed-{len(self.trail)}", link.actor, "", body))
        self.trail.append("typed the solution")
        class_control.end_takeover([run.person_id])

    def notice(self):
        (notice,) = self.client.get(f"{self.lesson}/credit").json()["notices"]
        return notice

    def redo(self, label):
        """Press the button that the lesson's ending and the assignment's page both offer."""
        notice = self.notice()
        button = notice["redo"]
        assert button["label"] == label and label in self.client.get(notice["href"]).text
        self.client.post(button["url"], {"redo": button["step"]})
        self.look()


def remaining():
    student = Student.objects.get()
    return list(
        lesson_rules.load_standing(student, student.course.assignments.get(), LESSON).remaining
    )


@pytest.mark.parametrize("way", ["hint", "skip", "instructor"])
def test_help_earns_nothing_until_the_student_goes_back_and_solves_the_task(way, clock):
    course = new_course()
    assign(course, LESSONS, [LESSON], due_in_days=1)
    walker = Walker(course=course)
    walker.begin()
    assert f'data-steps="{TASK}"' in walker.client.get(walker.lesson).text
    walker.finish(way)
    record = LessonRecord.objects.get()
    assert (record.is_finished, record.completed_at, remaining()) == (True, None, [TASK_NUMBER])
    assert f"solve step {TASK_NUMBER} yourself" in walker.notice()["text"]

    clock.advance(2 * 24 * 3600)
    walker.redo(f"Redo step {TASK_NUMBER}")
    assert walker.state["at"] == f"{TASK}/do"
    walker.finish()

    assert walker.notice()["counts"] and "marked late" in walker.notice()["text"]
    course.assignments.update(accepts_late=False)
    assert not walker.notice()["counts"]


def test_starting_over_keeps_credit_and_first_wrong_answers(clock):
    walker = Walker(course=new_course())
    walker.begin()
    walker.finish()
    first = LessonRecord.objects.get()
    assert first.completed_at and first.wrong_answers

    walker.begin()
    walker.finish("hint")

    again = LessonRecord.objects.get()
    assert (again.completed_at, again.tasks) == (first.completed_at, first.tasks)
    assert first.wrong_answers.items() <= again.wrong_answers.items()


def test_tasks_that_a_class_jumped_over_earn_nothing(clock):
    course = new_course()
    assign(course, LESSONS, [LESSON])
    walker = Walker(course=course)
    walker.begin()
    run = Run.objects.get()
    last = class_control.ClassPosition("told", run.link.lab, run.step)
    with transaction.atomic():
        class_control.join_lesson(run.person, walker.found, last, "")
    walker.look()

    walker.finish()

    assert LessonRecord.objects.get().is_finished and remaining() == [TASK_NUMBER]
    walker.redo(f"Start over to redo step {TASK_NUMBER}")
    assert walker.state["number"] == 1 and walker.notice()["redo"] is None


@pytest.mark.parametrize("is_older_run", [False, True])
def test_steps_that_were_solved_while_signed_out_count_once_they_are_redone(is_older_run):
    walker = Walker()
    walker.begin()
    walker.finish()
    if is_older_run:
        Run.objects.update(task_outcomes={})
        migrate_again("lessons", "0018_fill_task_outcomes")
    student = Student.objects.create(course=new_course(), name="Student 01")

    walker.client.post(f"/signin/{student.secret}", {"keep_progress": "on"})

    record = LessonRecord.objects.get()
    assert record.is_finished and record.completed_at is None
    walker.begin(again="1")
    walker.finish()
    assert LessonRecord.objects.get().completed_at is not None


@pytest.mark.parametrize("way", ["alone", "hint", "instructor"])
def test_a_stored_run_without_outcomes_gets_those_that_it_would_have_recorded(way):
    walker = Walker()
    walker.begin()
    walker.finish(way)
    recorded = Run.objects.get().task_outcomes
    Run.objects.update(task_outcomes={})

    migrate_again("lessons", "0018_fill_task_outcomes")

    assert Run.objects.get().task_outcomes == {id: [each[0], 0] for id, each in recorded.items()}


def test_a_learner_without_a_course_costs_one_query_and_sees_no_notices():
    walker = Walker()
    walker.begin()

    with CaptureQueriesContext(connection) as queries:
        walker.act("next", serve=False)

    assert sum("courses_" in each["sql"] for each in queries) == 1
    assert 'id="assigned"' not in walker.client.get(walker.lesson).text
    assert walker.client.get(f"{walker.lesson}/credit").status_code == 404


def test_merging_two_browsers_gives_both_courses_the_lessons():
    laptop, first = Walker(), Student.objects.create(course=new_course(), name="Student 01")
    laptop.client.post(f"/signin/{first.secret}")
    laptop.begin()
    second, phone = enroll(new_course("Another course"))

    phone.post(f"/signin/{first.secret}", {"keep_progress": "on"})

    assert second.lesson_records.get().lesson == first.lesson_records.get().lesson
