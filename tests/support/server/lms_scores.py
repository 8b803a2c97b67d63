"""Submissions whose scores go to an LMS."""

from clusterlab.courses import dates
from clusterlab.courses.models import Student, Submission
from tests.support.server.courses import assign
from tests.support.server.fake_lms import LEARNER


def linked_submission(lms, *roles, **more):
    lms.launch("Student 01", LEARNER, *roles, **more)
    student = Student.objects.latest("id")
    assignment = assign(student.course)
    lms.launch("Student 01", LEARNER, *roles, key=lms.pick(assignment, **more), **more)
    return Submission.objects.create(student=student, assignment=assignment)


def earn(submission, share):
    submission.scores = {"fix-a-service": [[share, dates.now().timestamp()]]}
    submission.save()
