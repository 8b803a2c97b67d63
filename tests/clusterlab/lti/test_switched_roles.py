"""One launch takes nothing away from a course's staff. Moodle's "Switch role to…" sends a plain Learner role."""

import pytest

from clusterlab.courses.models import Course, Staff, Student
from clusterlab.lti import jobs, limits
from clusterlab.lti.claims import MEMBERSHIP
from tests.support.server.courses import staff_client
from tests.support.server.fake_lms import ASSISTANT, INSTRUCTOR, LEARNER

pytestmark = pytest.mark.slow
ROSTER = [
    {"user_id": "Teacher", "roles": ["Instructor"]},
    {"user_id": "Student 01", "roles": ["Learner"]},
]


def start_course(lms):
    """Return a course with a student and an open invitation, and its teacher's browser."""
    browser = lms.sign_in("Teacher", INSTRUCTOR)
    lms.launch("Student 01", LEARNER)
    jobs.work()
    course = Course.objects.get()
    browser.post(f"{course.url}/staff/invite", {"role": "instructor"})
    return course, browser


def was_revoked(course):
    return not course.invitations.exists()


@pytest.mark.parametrize("roster", [ROSTER, []], ids=["roster", "no roster"])
@pytest.mark.parametrize("role", [LEARNER, ASSISTANT, f"{MEMBERSHIP}#Mentor"])
def test_a_launch_with_a_lower_role_changes_nothing(lms, roster, role):
    lms.roster = roster
    course, browser = start_course(lms)

    lms.launch("Teacher", role)

    assert lms.open_picker("Teacher").status_code == 200
    jobs.work()
    assert browser.get(f"{course.url}/settings").status_code == 200
    assert [each.name for each in Student.objects.all()] == ["Student 01"]
    assert not was_revoked(course)


def test_a_learner_launch_signs_nobody_on_the_staff_in_until_a_colleague_removes_them(lms):
    course, _ = start_course(lms)

    page = lms.launch("Teacher", LEARNER)

    assert page.status_code == 200 and "switch back" in page.text and "ticket" not in page.text
    teacher = course.staff.get()
    staff_client(course).post(f"{course.url}/staff/{teacher.pk}/remove")
    assert lms.sign_in("Teacher", LEARNER).get(f"/courses/{course.pk}").status_code == 200


def test_a_learner_launch_asks_even_a_fresh_roster_which_can_confirm_it(lms):
    lms.roster = ROSTER
    course, browser = start_course(lms)
    lms.roster = [each | {"roles": ["Learner"]} for each in ROSTER]

    lms.launch("Teacher", LEARNER)
    assert course.staff.exists()
    jobs.work()

    assert browser.get(course.url).status_code == 404
    assert was_revoked(course) and course.students.count() == 2


def test_a_launch_does_not_undo_a_colleagues_promotion(lms):
    lms.roster = ROSTER
    course, browser = start_course(lms)
    lms.launch("Student 01", INSTRUCTOR)
    staff = course.staff.get(role="assistant")
    browser.post(f"{course.url}/staff/{staff.pk}/role", {"role": "instructor"})

    lms.launch("Student 01", INSTRUCTOR)

    assert Staff.objects.get(pk=staff.pk).is_instructor


@pytest.mark.parametrize("signs_in", [False, True])
def test_a_teacher_whose_first_launch_is_switched_does_not_stay_a_student(lms, signs_in):
    lms.roster = [*ROSTER, {"user_id": "Colleague", "roles": ["Instructor"]}]
    course, _ = start_course(lms)
    (lms.sign_in if signs_in else lms.launch)("Colleague", LEARNER)

    assert lms.open_picker("Colleague").status_code == 200
    jobs.work()

    assert [each.name for each in course.students.all()] == ["Student 01"]
    assert course.all_students.count() == 1 + signs_in


def test_a_student_who_joins_the_staff_keeps_their_grades(lms):
    lms.roster = ROSTER
    course, browser = start_course(lms)
    lms.sign_in("Student 01", LEARNER)
    lms.roster = [each | {"roles": ["Instructor"]} for each in ROSTER]

    browser.post(f"{course.url}/lms/sync")
    jobs.work()

    assert course.students.count() == 1


@pytest.mark.parametrize("signs_in", [False, True])
@pytest.mark.parametrize("listed_as", [[], ["Learner"]], ids=["manager", "non-editing teacher"])
def test_a_visitor_who_never_signed_in_leaves_without_a_revocation(lms, clock, listed_as, signs_in):
    lms.roster = ROSTER
    course, _ = start_course(lms)
    lms.roster = ROSTER + [{"user_id": "Visitor", "roles": [role]} for role in listed_as]

    (lms.sign_in if signs_in else lms.launch)("Visitor", INSTRUCTOR)
    jobs.work()
    clock.advance(limits.PICKER_S + 1)
    lms.launch("Student 01", LEARNER)
    jobs.work()

    assert course.staff.filter(role="instructor").count() == 1
    assert was_revoked(course) == signs_in
