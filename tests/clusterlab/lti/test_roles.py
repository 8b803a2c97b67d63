"""What a launch or a roster lets a person do."""

import re

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clusterlab.authoring.models import AuthoredTask
from clusterlab.courses.lifecycle import removal
from clusterlab.courses.models import EXAM, Assignment, Course, SignIn, Staff, Student
from clusterlab.lti import jobs, limits
from clusterlab.lti.claims import LTI, MEMBERSHIP
from clusterlab.lti.models import Context, Link, Member, Score
from tests.support.server.courses import assign, new_course
from tests.support.server.fake_lms import ASSISTANT, INSTRUCTOR, LEARNER, hidden

pytestmark = pytest.mark.slow
FACULTY = "http://purl.imsglobal.org/vocab/lis/v2/institution/person#Instructor"


@pytest.mark.parametrize(
    ("roles", "staff", "students"),
    [
        ([INSTRUCTOR], ["instructor"], 0),
        ([INSTRUCTOR, ASSISTANT], ["assistant"], 0),
        ([ASSISTANT], ["assistant"], 0),
        ([LEARNER, ASSISTANT], [], 1),
        ([LEARNER, FACULTY], [], 1),
        ([FACULTY], [], 0),
        ([f"{MEMBERSHIP}#Mentor"], [], 0),
    ],
)
def test_only_roles_in_the_course_count(lms, roles, staff, students):
    response = lms.launch("Person 01", *roles)

    assert response.status_code == (200 if staff or students else 403)
    assert [each.role for each in Staff.objects.all()] == staff
    assert Student.objects.count() == students
    assert not any(user.has_usable_password() or user.email for user in User.objects.all())


def test_a_disabled_account_cannot_launch(lms):
    lms.launch("Instructor 01", INSTRUCTOR)
    User.objects.update(is_active=False)

    assert "account is disabled" in lms.launch("Instructor 01", INSTRUCTOR).text


def test_a_launch_does_not_bypass_an_exams_rules(lms):
    first, second = (lms.sign_in("Student 01", LEARNER) for _ in range(2))
    rules = {"room_code": "oak", "is_roster_only": True, "is_single_device": True}
    exam = assign(Course.objects.get(), EXAM, minutes=30, **rules)
    page = f"/courses/{exam.course_id}/assignments/{exam.pk}"

    assert "isn’t the room code" in first.post(f"{page}/start").text
    assert second.get(first.post(f"{page}/start", {"room_code": "oak"}).url).url == page


def test_a_learner_launch_ends_the_instructors_session(lms):
    browser = lms.sign_in("Instructor 01", INSTRUCTOR)
    course = Course.objects.get()
    assert browser.get(f"{course.url}/lms").status_code == 200

    lms.sign_in("Test Student", LEARNER, browser=browser)

    assert browser.get(f"{course.url}/lms").status_code == 302
    assert course.staff.exists()
    assert SignIn.objects.get().student.name == "Test Student"


def test_people_are_told_apart_by_registration_and_sub(lms):
    for platform in (lms.platform, lms.register("other school"), lms.platform):
        for sub in ("Instructor 01", "Instructor 02"):
            lms.launch(sub, INSTRUCTOR, platform=platform)

    assert (User.objects.count(), Course.objects.count()) == (4, 2)


def test_a_ticket_works_once_and_signs_nobody_in_before_they_agree(lms, clock):
    first, second = (hidden(lms.launch("Student 01", LEARNER), "ticket") for _ in range(2))

    assert Client().post("/lti/continue", {"ticket": first}).status_code == 400
    assert Client().post("/lti/open", {"ticket": first}, follow=True).status_code == 200
    assert Client().post("/lti/open", {"ticket": first}).status_code == 400
    clock.advance(limits.TICKET_S + 1)
    assert Client().post("/lti/open", {"ticket": second}).status_code == 400
    assert not SignIn.objects.exists()


def click_open(browser, launch):
    fields = {name: hidden(launch, name) for name in ("ticket", "to")}
    return browser.post("/lti/open", fields, follow=True)


@pytest.mark.parametrize("role", [LEARNER, INSTRUCTOR])
def test_a_used_launch_only_works_in_a_browser_that_is_signed_in_as_its_person(lms, clock, role):
    browser, launch = Client(), lms.launch("Person 01", role)
    click_open(browser, launch)
    question = click_open(browser, launch)
    address, answer = question.redirect_chain[-1][0], {"ticket": hidden(question, "ticket")}
    path = browser.post(address, answer).url

    for other in (Client(), lms.sign_in("Person 02", role)):
        for page in (click_open(other, launch), other.post(address, answer)):
            assert "Reload the activity in your LMS" in page.text
    clock.advance(limits.TICKET_S + 1)
    assert click_open(browser, launch).redirect_chain[-1][0] == path
    assert browser.get(address).url == browser.post(address, answer).url == path
    assert browser.get(address + "x").status_code == 400


def test_a_later_launch_skips_the_question_and_uses_up_its_ticket(lms):
    browser = lms.sign_in("Student 01", LEARNER)

    (address, _), (path, _) = click_open(browser, lms.launch("Student 01", LEARNER)).redirect_chain

    assert path == f"/courses/{Course.objects.get().pk}"
    browser.post(f"{path}/sign-out")
    assert browser.get(address).status_code == 400


def test_a_signed_in_student_is_still_asked_if_the_browser_has_a_staff_session(lms):
    browser = lms.sign_in("Student 01", LEARNER)
    browser.force_login(User.objects.create_user("instructor"))

    page = click_open(browser, lms.launch("Student 01", LEARNER)).text

    assert re.search('<p id="ends-session"[^>]*>Continuing signs this browser out', page)
    assert 'autofocus aria-describedby="ends-session"' in page


def test_an_instructor_is_warned_before_a_launch_signs_out_another_account(lms):
    browser = Client()
    assert (
        "signs this browser out"
        not in click_open(browser, lms.launch("Instructor 01", INSTRUCTOR)).text
    )

    browser.force_login(User.objects.create_superuser("administrator"))

    assert (
        "signs this browser out"
        in click_open(browser, lms.launch("Instructor 01", INSTRUCTOR)).text
    )


def test_a_launch_needs_its_cookie_wherever_cookies_work(lms):
    window, frame = Client(headers={"Sec-Fetch-Dest": "document"}), Client()
    frame.cookies["__Host-lti-another"] = "launch"

    for browser in (window, frame):
        assert "another browser" in lms.launch("Student 01", LEARNER, browser=browser).text


def test_only_instructors_pick_and_only_from_their_own_course(lms):
    foreign, ticket = assign(new_course()), hidden(lms.open_picker(), "ticket")
    own = assign(Context.objects.get().course)

    assert lms.open_picker("Assistant 01", INSTRUCTOR, ASSISTANT).status_code == 403
    assert Client().post("/lti/pick", {"ticket": ticket, "existing": foreign.pk}).status_code == 400
    Staff.objects.filter(course=own.course).delete()
    assert Client().post("/lti/pick", {"ticket": ticket, "existing": own.pk}).status_code == 403
    assert not Link.objects.exists()


def test_the_picker_survives_a_mistake_and_a_double_click(lms):
    data = {"ticket": hidden(lms.open_picker(), "ticket"), "kind": "tasks", "title": "Week 1"}

    mistake = Client().post("/lti/pick", data)
    answers = [Client().post("/lti/pick", data | {"tasks": "fix-a-service"}) for _ in range(2)]

    assert "Select at least one task" in mistake.text and "Week 1" in mistake.text
    assert [each.status_code for each in answers] == [200, 200]
    assert Link.objects.get().assignment == Assignment.objects.get()


def test_a_copied_course_gets_its_own_assignment_without_last_terms_dates(lms):
    lms.open_picker()
    original = assign(Course.objects.get(), due_in_days=-100, is_released=True)
    key = lms.pick(original)

    for activity in ("a2", "a2", "a3"):
        lms.launch("Student 01", LEARNER, key=key, course="c2", activity=activity)

    copy = Assignment.objects.exclude(course=original.course).get()
    assert (copy.items, copy.due_at, copy.is_released) == (original.items, None, False)
    copy.delete()
    for more in ({"course": "c2"}, {"platform": lms.register("other school")}):
        assert "no longer exists" in lms.launch("Student 01", LEARNER, key=key, **more).text


def test_a_copied_exam_comes_from_the_latest_term_and_stays_closed(lms):
    lms.open_picker()
    key = lms.pick(assign(Course.objects.get(), EXAM, due_in_days=-400, minutes=30))
    lms.launch("Instructor 01", INSTRUCTOR, key=key, course="c2")
    Assignment.objects.filter(due_at=None).update(minutes=45, opens_at=None)

    browser = lms.sign_in("Student 01", LEARNER, key=key, course="c3")

    copy = Assignment.objects.latest("id")
    assert (Assignment.objects.count(), copy.minutes) == (3, 45)
    page = f"/courses/{copy.course_id}/assignments/{copy.pk}"
    assert browser.post(f"{page}/start").status_code == 404
    assert browser.get(page).url == f"/courses/{copy.course_id}"


def test_a_copied_exam_takes_private_tasks_only_to_their_author_and_gets_a_new_room_code(lms):
    lms.open_picker()
    course = Course.objects.get()
    task = AuthoredTask.objects.create(author=course.staff.get().user)
    key = lms.pick(assign(course, EXAM, minutes=30, room_code="tiger"))
    Assignment.objects.update(items=[task.name])

    lms.launch("Instructor 02", INSTRUCTOR, key=key, course="c2")
    assert Assignment.objects.count() == 1
    lms.launch("Instructor 01", INSTRUCTOR, key=key, course="c3")
    assert Assignment.objects.exclude(course=course).get().room_code.isdigit()


def test_a_service_url_must_be_https(lms):
    endpoint = {f"{LTI}-ags/claim/endpoint": {"lineitems": lms.url.replace("https", "http")}}

    assert "valid https URL" in lms.launch("Student 01", LEARNER, **endpoint).text
    assert not Course.objects.exists()


def test_a_sync_reads_every_page_before_it_makes_anyone_inactive(lms, clock):
    lms.roster = [{"user_id": f"Student 0{n}", "roles": ["Learner"]} for n in (1, 2, 3)]
    lms.roster[0]["status"] = "Inactive"
    lms.launch("Student 01", LEARNER)
    lms.launch("Former instructor", INSTRUCTOR)
    lms.statuses = {"/roster?2": 503}

    jobs.work()
    assert Member.objects.get().is_active and Staff.objects.exists()
    lms.statuses = {}
    clock.advance(limits.PICKER_S + 1)
    lms.launch("Visiting manager", INSTRUCTOR)
    jobs.work()

    assert [each.lti_member.is_active for each in Student.objects.all()] == [False, True, True]
    assert Staff.objects.get().name == "Visiting manager"


def test_removing_a_student_or_a_course_removes_the_lti_rows(lms):
    for sub in ("Student 01", "Student 02"):
        lms.launch(sub, LEARNER)
    course = Course.objects.get()
    lms.pick(assign(course))

    removal.remove_student(course.students.first())
    assert Score.objects.get().member == Member.objects.get()
    removal.delete_course(course)
    assert not any(model.objects.exists() for model in (Context, Member, Link, Score))


@pytest.mark.parametrize("new_role", [ASSISTANT, LEARNER])
def test_a_former_instructor_cannot_return_through_an_invitation(lms, new_role):
    lms.roster = [{"user_id": "Instructor 01", "roles": [new_role]}]
    browser = lms.sign_in("Instructor 01", INSTRUCTOR)
    course = Course.objects.get()
    browser.post(f"{course.url}/staff/invite", {"role": "instructor"})
    lms.launch("Instructor 01", INSTRUCTOR)
    assert course.invitations.count() == 1

    lms.launch("Instructor 01", new_role)
    jobs.work()

    assert course.invitations.count() == 0
    assert course.staff.count() == (new_role == ASSISTANT)


def sync_as(lms, role):
    lms.roster = [{"user_id": "Person 01", "roles": [role]}]
    Context.objects.update(sync_at=0)
    jobs.work()
    return roles_here()


def roles_here():
    staff = Staff.objects.filter(user__lti_account__sub="Person 01")
    return [each.role for each in staff] + ["student"] * Student.objects.count()


@pytest.mark.parametrize("is_listed_first", [False, True])
def test_moodles_non_editing_teacher_is_an_assistant(lms, clock, is_listed_first):
    lms.roster = [{"user_id": "Instructor 01", "roles": ["Instructor"]}]
    teacher = {"user_id": "Person 01", "roles": ["Learner"]}
    lms.roster += [teacher] * is_listed_first
    lms.launch("Instructor 01", INSTRUCTOR)
    jobs.work()
    lms.roster[1:] = [teacher]

    browser = lms.sign_in("Person 01", INSTRUCTOR)
    assert ("assistant" in roles_here()) == is_listed_first
    jobs.work()

    assert roles_here() == ["assistant"]
    assert lms.open_picker("Person 01").status_code == 403
    clock.advance(limits.PICKER_S + 1)
    assert roles_here() == sync_as(lms, "Learner") == ["assistant"]
    assert browser.get(Course.objects.get().url).status_code == 200
    assert sync_as(lms, "Instructor") == ["instructor"]


def test_an_instructor_who_becomes_a_student_is_not_mistaken_for_an_assistant(lms):
    sync_as(lms, "Instructor")
    lms.launch("Person 01", INSTRUCTOR)
    jobs.work()

    assert sync_as(lms, "Learner") == ["student"]


def test_a_student_who_was_dropped_is_told_why_and_can_come_back(lms):
    sync_as(lms, "Learner")
    browser = lms.sign_in("Person 01", LEARNER)
    student = Student.objects.get()
    page = f"/courses/{student.course_id}"

    sync_as(lms, "Mentor")

    assert "no longer lists you as a student" in browser.get(page).text
    assert lms.sign_in("Person 01", LEARNER, browser=browser).get(page).status_code == 200
    assert Student.objects.get().person == student.person
