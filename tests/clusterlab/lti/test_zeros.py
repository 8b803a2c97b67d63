"""The LMS gets the zero that the gradebook shows for work that is past due."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps

from clusterlab.courses import dates
from clusterlab.courses.models import Adjustment, Course
from clusterlab.lti import jobs
from clusterlab.lti.models import Score
from tests.support.server.fake_lms import INSTRUCTOR, LEARNER
from tests.support.server.lms_scores import earn, linked_submission

pytestmark = pytest.mark.slow
MINUTE = timedelta(minutes=1)


@pytest.fixture
def submission(lms, clock):
    """Work that has been started, and is due in a minute."""
    submission = linked_submission(lms)
    submission.assignment.due_at = dates.now() + MINUTE
    submission.assignment.save()
    jobs.work()
    assert lms.scores == []
    return submission


def wait_for_due_date(clock):
    clock.advance(61)
    jobs.work()


def adjust(submission, **changes):
    cell = {"student": submission.student, "assignment": submission.assignment}
    Adjustment.objects.update_or_create(**cell, defaults=changes)
    jobs.work()


def update_site():
    import_module("clusterlab.lti.migrations.0007_zeros_and_time_zones").fill(apps, None)


@pytest.mark.parametrize("progress", ["Initialized", "InProgress"])
def test_a_zero_is_sent_once_when_the_due_date_passes(lms, submission, clock, progress):
    if progress == "Initialized":
        submission.delete()
        jobs.work()

    wait_for_due_date(clock)
    revision = Score.objects.get().revision
    wait_for_due_date(clock)

    (zero,) = lms.scores
    assert (zero["scoreGiven"], zero["activityProgress"]) == (0, progress)
    assert zero["https://canvas.instructure.com/lti/submission"] == {"new_submission": False}
    assert Score.objects.get().revision == revision


def test_an_extension_clears_the_zero_until_it_has_passed_too(lms, submission, clock):
    wait_for_due_date(clock)
    adjust(submission, due_at=dates.now() + MINUTE)
    assert lms.points() == [0, None]

    wait_for_due_date(clock)

    assert lms.points() == [0, None, 0]


def test_an_excusal_clears_the_zero(lms, submission, clock):
    wait_for_due_date(clock)

    adjust(submission, is_excused=True)

    assert lms.points() == [0, None]


def test_late_work_replaces_the_zero(lms, submission, clock):
    wait_for_due_date(clock)

    earn(submission, 1)
    jobs.work()

    assert lms.points() == [0, 10]


def test_a_student_who_joins_after_the_due_date_gets_a_zero(lms, submission, clock):
    wait_for_due_date(clock)

    lms.launch("Student 02", LEARNER)
    jobs.work()

    assert [each["userId"] for each in lms.scores] == ["Student 01", "Student 02"]


def test_zeros_from_before_the_update_only_go_with_send_all(lms, submission, clock):
    clock.advance(61)
    update_site()
    submission.assignment.save()
    jobs.work()
    assert lms.scores == []

    instructor = lms.sign_in("Instructor 01", INSTRUCTOR)
    instructor.post(f"{Course.objects.get().url}/lms/resend-all")
    jobs.work()

    assert lms.points() == [0]


def test_an_existing_course_gets_the_zeros_of_due_dates_after_the_update(lms, submission, clock):
    update_site()

    wait_for_due_date(clock)

    assert lms.points() == [0]
