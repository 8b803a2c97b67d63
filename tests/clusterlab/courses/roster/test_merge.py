"""Merging two roster entries keeps all work, and gives no extra attempts."""

from datetime import timedelta

import pytest
from django.test import Client

from clusterlab.courses import dates
from clusterlab.courses.assignments import assigned_work
from clusterlab.courses.grades import scoring
from clusterlab.courses.models import EXAM, LESSONS, Meeting, Student
from clusterlab.practice import attempts
from clusterlab.practice.actions import Refusal
from tests.support.server.courses import assign, enroll, new_course, staff_client

pytestmark = pytest.mark.django_db
TASK, OTHER = "fix-a-service", "deploy-an-app"


class Pair:
    def __init__(self):
        self.course = new_course()
        self.instructor = staff_client(self.course)
        self.kept, self.browser = enroll(self.course, "Student 01")
        self.duplicate, self.other_browser = enroll(self.course, "Nickname", "001")

    def send(self, method="post"):
        url = f"{self.course.url}/people/{self.kept.pk}/merge"
        response = getattr(self.instructor, method)(url, {"duplicate": self.duplicate.pk})
        self.kept.refresh_from_db()
        return response


@pytest.fixture
def pair():
    return Pair()


def test_a_merge_accounts_for_every_table_that_refers_to_a_student():
    assert {each.name for each in Student._meta.related_objects} == {
        *("adjustments", "attendance", "changes", "lesson_records", "submissions"),
        *("sign_ins", "ended_sign_ins", "lti_member", "imported_rows"),
    }


def test_the_preview_changes_nothing_and_the_merge_keeps_the_work_of_both(pair):
    work, now = assign(pair.course, items=[TASK, OTHER]), dates.now()
    both, one = (Meeting.objects.create(course=pair.course) for _ in range(2))
    for student, task, passed_at in ((pair.kept, TASK, None), (pair.duplicate, OTHER, now)):
        attempt = assigned_work.start(student, work, task)
        student.submissions.update(scores={task: [[0.5, 1]]})
        student.attendance.create(meeting=both)
        student.lesson_records.create(lesson="a-node-dies", passed_at=passed_at)
        student.adjustments.create(assignment=work, due_at=passed_at and now + timedelta(20))
    pair.duplicate.attendance.create(meeting=one)

    (outcome,) = pair.send("get").context["outcomes"]
    assert [each.points for each in outcome.grades] == [2.5, 2.5, 5]
    assert scoring.load_grade(pair.kept, work).points == 2.5
    assert [pair.send().status_code for _ in range(2)] == [302, 302]

    kept = Student.objects.get()
    assert scoring.load_grade(kept, work) == outcome.grades[-1]
    assert (kept.name, kept.school_id, kept.attendance.count()) == ("Student 01", "001", 2)
    assert kept.lesson_records.get().passed_at == now
    assert kept.adjustments.get().due_at == now + timedelta(20)
    state = f"/tasks/attempts/{attempt.id}/1/state"
    assert pair.browser.get(state).json()["is_finished"] is False
    assert pair.other_browser.get(state).status_code == 404
    assert Client().get(f"/signin/{pair.duplicate.secret}").status_code == 404
    assert "“Nickname, 001” into Student 01" in pair.instructor.get(f"{pair.course.url}/log").text


def test_an_unused_roster_entry_takes_over_the_work_but_not_other_courses(pair):
    pair.kept = pair.course.students.create(name="From the roster")
    attempt = assigned_work.start(pair.duplicate, assign(pair.course), TASK)
    elsewhere = new_course().students.create(name="Nickname", person=pair.duplicate.person)
    pair.send()
    elsewhere.refresh_from_db()
    assert pair.kept.person.attempts.get() == attempt
    assert elsewhere.person not in (None, pair.kept.person)


@pytest.mark.parametrize(("times", "points"), [((1, 2), 9), ((2, 1), 3)])
def test_the_first_sitting_of_an_exam_counts(pair, times, points):
    exam = assign(pair.course, EXAM, minutes=30)
    for student, share, at in zip((pair.kept, pair.duplicate), (0.9, 0.3), times, strict=True):
        student.submissions.create(assignment=exam, scores={TASK: [[share, at]]}, is_finished=True)
    pair.send()
    assert scoring.load_grade(pair.kept, exam).points == points
    with pytest.raises(Refusal, match="already taken"):
        assigned_work.start(pair.kept, exam)


def test_an_open_attempt_beyond_the_limit_is_finished(pair):
    work = assign(pair.course, attempts_max=1)
    attempts.finish(assigned_work.start(pair.kept, work, TASK))
    assigned_work.start(pair.duplicate, work, TASK)
    assert "more attempts than the limit" in pair.send("get").text
    pair.send()
    assert assigned_work.attempts_at(pair.kept, work).exclude(finished_at=None).count() == 2
    with pytest.raises(Refusal, match="attempt"):
        assigned_work.start(pair.kept, work, TASK)


def test_a_merge_waits_for_a_running_exam(pair):
    assigned_work.start(pair.duplicate, assign(pair.course, EXAM, minutes=30))
    assert "once it has a grade" in pair.send().text
    assert Student.objects.count() == 2


def test_the_duplicate_must_be_another_student_in_the_course(pair):
    for student in (pair.kept, enroll(new_course())[0]):
        pair.duplicate = student
        pair.send()
    assert Student.objects.count() == 3


@pytest.mark.parametrize("is_kept", [True, False])
def test_someone_who_joined_by_link_gains_no_access_to_a_roster_entry(pair, is_kept):
    joined, browser = (pair.kept, pair.browser) if is_kept else (pair.duplicate, pair.other_browser)
    Student.objects.filter(pk=joined.pk).update(is_self_enrolled=True, email="typed@example.edu")
    link = f"/signin/{joined.secret}"
    pair.send()
    assert (pair.kept.email, pair.kept.is_self_enrolled) == ("", False)
    assert {browser.get(each).status_code for each in (link, f"/courses/{pair.course.id}")} == {404}


def test_the_preview_warns_of_a_drop_an_override_and_a_lost_retake(pair):
    exam = assign(pair.course, EXAM)
    pair.kept.submissions.create(assignment=exam, scores={TASK: [[1, 1]]})
    pair.duplicate.submissions.create(assignment=exam, scores={TASK: [[1, 2]]}, is_finished=True)
    pair.duplicate.adjustments.create(assignment=exam, points=0)
    Student.objects.filter(pk=pair.kept.pk).update(dropped_at=dates.now())
    page = pair.send("get").text
    assert all(each in page for each in ("stays dropped", "has an override", "unused retake"))
    pair.send()
    assert Student.objects.get().dropped_at


def test_a_merge_keeps_the_earlier_time_of_each_project_milestone(pair):
    rules = {"weights": {"project": 4}, "points": 4, "accepts_late": False}
    project = assign(pair.course, LESSONS, ["project"], -1, **rules)
    due = project.due_at.timestamp()
    early, late = due - 60, due + 60
    pair.kept.lesson_records.create(lesson="project", milestones={"1": early, "2": late})
    pair.duplicate.lesson_records.create(
        lesson="project", milestones={"1": late, "2": early, "3": early}
    )
    assert scoring.load_grade(pair.kept, project).points == 1

    pair.send()

    assert pair.kept.lesson_records.get().milestones == dict.fromkeys("123", early)
    assert scoring.load_grade(pair.kept, project).points == 3


@pytest.mark.parametrize(("school_id", "is_warned"), [("002", True), ("1", False), ("", False)])
def test_the_preview_warns_of_different_ids(pair, school_id, is_warned):
    Student.objects.filter(pk=pair.kept.pk).update(school_id=school_id)
    assert ("different student IDs" in pair.send("get").text) == is_warned
