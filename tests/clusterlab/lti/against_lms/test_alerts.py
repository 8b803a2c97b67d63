"""An assigned alert, from the LMS's picker to its gradebook."""

import pytest
from django.test import Client

from clusterlab.courses.grades import scoring
from clusterlab.courses.models import Assignment, Student
from clusterlab.lti import jobs
from clusterlab.practice.models import PENDING, AttemptTask
from tests.clusterlab.lti.against_lms.visitor import Visitor
from tests.lms.tls import TOOL_HOST
from tests.support.server.assigned_alerts import ALERT, LOOK, REPAIR, RIGHT, Assignee, deal_cause
from tests.support.server.candidate import run_jobs

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def launch(lms, user):
    visitor, client = Visitor(lms, user), Client(headers={"Host": TOOL_HOST})
    page = visitor.open()
    client.cookies = visitor.window.cookies
    return Assignee(client, page)


def test_a_diagnosis_earns_full_points_and_the_blind_script_earns_under_half(lms, monkeypatch):
    deal_cause(monkeypatch)
    instructor = Visitor(lms, "instructor-01")
    instructor.pick(ALERT)
    instructor.open()
    jobs.work()

    launch(lms, "student-01").enter(LOOK, REPAIR).hand_in(*RIGHT)
    # Even a right answer doesn't get the script to half.
    launch(lms, "student-02").enter(LOOK).run_blind_script().answer(*RIGHT)
    # The grade doesn't wait for the review, which replays every change.
    run_jobs("tasks", until=lambda: not AttemptTask.objects.filter(status=PENDING).exists())
    jobs.work()

    students = Student.objects.filter(name__in=("Student 01", "Student 02"))
    points = [scoring.load_grade(each, Assignment.objects.get()).points for each in students]
    assert points == [10, 4]
    assert lms.grades() == {"student-01": ["100%"], "student-02": ["40%"]}
