"""What an LMS gets for dropped and merged students, and for what is in the trash."""

import pytest

from clusterlab.courses.models import Student
from clusterlab.lti import jobs
from tests.support.server.courses import REMOVALS, staff_client
from tests.support.server.fake_lms import LEARNER
from tests.support.server.lms_scores import earn, linked_submission


@pytest.mark.parametrize("name", REMOVALS)
def test_launches_are_refused_and_scores_wait_for_a_restore(lms, name):
    submission = linked_submission(lms)
    course, work = submission.student.course, submission.assignment
    instructor = staff_client(course)
    remove, undo = (
        each.format(student=submission.student_id, work=work.pk) for each in REMOVALS[name]
    )
    earn(submission, 1)
    instructor.post(f"{course.url}/{remove}", {"confirmation": course.title})
    page = lms.launch("Student 01", LEARNER, key=work.lti_links.get().key)
    assert ("no longer enrolled" if name == "student" else "was deleted") in page.text
    jobs.work()
    assert (lms.points(), Student.objects.count()) == ([], 1)
    instructor.post(f"{course.url}/{undo}")
    jobs.work()
    assert lms.points() == [10]


def test_a_merge_keeps_the_lms_identity_and_refuses_two(lms):
    submission = linked_submission(lms)
    course = submission.student.course
    kept, instructor = course.students.create(name="Imported"), staff_client(course)
    kept.adjustments.create(assignment=submission.assignment, points=4)
    jobs.work()
    url = f"{course.url}/people/{kept.pk}/merge"
    instructor.post(url, {"duplicate": submission.student_id})
    jobs.work()
    assert lms.points() == [4]
    lms.launch("Student 02", LEARNER)
    assert (
        "two different students"
        in instructor.post(url, {"duplicate": Student.objects.latest("id").pk}).text
    )
