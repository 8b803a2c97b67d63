"""Names, titles and enrollments follow the LMS. The values are the ones that Moodle 4.3 sends."""

import pytest

from clusterlab.courses.models import Course, Student
from clusterlab.lti import jobs, limits
from clusterlab.lti.claims import LTI
from tests.support.server.courses import staff_client
from tests.support.server.fake_lms import INSTRUCTOR, LEARNER


def learner(sub, **details):
    return {"user_id": sub, "roles": ["Learner"], **details}


def test_a_rosters_names_are_unescaped(lms):
    lms.roster = [learner("1", name="Sam O'Brien &amp; Sus"), learner("2", name="Tom&copy")]
    lms.launch("Teacher", INSTRUCTOR)

    jobs.work()

    assert [each.name for each in Student.objects.all()] == ["Sam O'Brien & Sus", "Tom&copy"]


@pytest.mark.parametrize(("launched_as", "name"), [("김 민지", "김 민지"), (None, "민지 김")])
def test_the_name_in_a_launch_outranks_the_rosters(lms, launched_as, name):
    lms.roster = [learner("1", name="민지 김", given_name="민지", family_name="김")]
    lms.launch("1", LEARNER, name=launched_as)

    jobs.work()

    assert Student.objects.get().name == name


def test_a_suspended_student_is_signed_out_within_a_day_and_marked_on_people(lms, clock):
    lms.roster = [learner("Student 01"), learner("Student 02")]
    browser = lms.sign_in("Student 01", LEARNER)
    jobs.work()
    course, student = Course.objects.get(), Student.objects.get(name="Student 01")
    instructor = staff_client(course)
    del lms.roster[0]

    clock.advance(limits.ROSTER_AGE_S_MAX + 1)
    jobs.work()

    assert browser.get(f"/courses/{course.pk}").status_code == 404
    for page in ("people", f"people/{student.pk}"):
        text = instructor.get(f"{course.url}/{page}").text
        assert text.count("Not an active student in the LMS") == 1 and "Has signed in" not in text


def test_a_course_that_nobody_uses_does_not_sync(lms, clock):
    lms.roster = [learner("Student 01")]
    lms.launch("Student 01", LEARNER)
    jobs.work()
    lms.roster = []

    clock.advance(limits.COURSE_IN_USE_DAYS * 86_400 + 1)
    jobs.work()

    assert Student.objects.get().lti_member.is_active


def test_a_courses_title_follows_the_lms_until_an_instructor_changes_it(lms):
    def launch_in(title):
        lms.launch("Teacher", INSTRUCTOR, **{f"{LTI}/claim/context": {"id": "c1", "title": title}})
        return Course.objects.get().title

    launch_in("Cloud copy 1")
    assert launch_in(None) == "Cloud copy 1"
    assert launch_in("Cloud, spring") == "Cloud, spring"
    Course.objects.update(title="Our own title")
    assert launch_in("Cloud, fall") == "Our own title"
