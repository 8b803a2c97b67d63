"""The table of rights: who may use each route of a course."""

import re
from datetime import timedelta

import pytest
from django.db import connection, transaction
from django.test import Client

from clusterlab.accounts import urls as account_urls
from clusterlab.accounts import visitors
from clusterlab.authoring import urls as authoring_urls
from clusterlab.authoring.models import AuthoredTask
from clusterlab.classroom.library import check_jobs
from clusterlab.classroom.models import Classroom
from clusterlab.courses import dates
from clusterlab.courses import urls as course_urls
from clusterlab.courses.assignments import assigned_work
from clusterlab.courses.models import ASSISTANT, EXAM, Invitation, Meeting
from clusterlab.lti import urls as lti_urls
from clusterlab.lti.models import Context, Platform
from clusterlab.practice import urls as practice_urls
from clusterlab.runtime.labs.lifecycle import open_lab
from tests.support.server.courses import assign, enroll, new_course, staff_client

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

INSTRUCTORS = {"instructor"}
STAFF = {"instructor", "assistant"}
ADMINISTRATORS = {"administrator"}
ACCOUNTS = {*STAFF, "other instructor", "administrator"}
THE_STUDENT = {"student"}
STUDENTS = {"student", "classmate"}
# "Same person" is a browser that has the student's lessons, but used another course's sign-in link.
EVERYONE = {*ACCOUNTS, *STUDENTS, "other student", "same person", "visitor"}

C, S = "teach/courses/<course_id>", "courses/<course_id>"
GRADE, ATTEMPT = f"{C}/grades/<student_id>/<assignment_id>", "tasks/attempts/<id>"
TASK, THE_AUTHOR = "teach/tasks/<task_id>", {"instructor"}
RIGHTS = {
    "GET teach/tasks": ACCOUNTS,
    "POST teach/tasks/new": ACCOUNTS,
    "POST teach/tasks/copy": ACCOUNTS,
    "POST teach/tasks/import": ACCOUNTS,
    f"GET {TASK}": THE_AUTHOR,
    f"GET {TASK}/result": THE_AUTHOR,
    f"GET {TASK}/export": THE_AUTHOR,
    f"GET {TASK}/lab": THE_AUTHOR,
    f"GET {TASK}/lab/steps": THE_AUTHOR,
    f"POST {TASK}/save": THE_AUTHOR,
    f"POST {TASK}/try": THE_AUTHOR,
    f"POST {TASK}/delete": THE_AUTHOR,
    f"POST {TASK}/restore": THE_AUTHOR,
    f"POST {TASK}/lab/start": THE_AUTHOR,
    f"POST {TASK}/lab/options": THE_AUTHOR,
    f"POST {TASK}/lab/save": THE_AUTHOR,
    "POST class/<class_id>/goals": INSTRUCTORS,
    "GET teach/options/<job>": THE_AUTHOR,
    "GET POST teach/courses": ACCOUNTS,
    f"GET {C}": STAFF,
    f"GET {C}/week": STAFF,
    f"GET {C}/insights": STAFF,
    f"GET {C}/assignments/<assignment_id>/results": STAFF,
    f"POST {C}/assignments/<assignment_id>/results/example": STAFF,
    f"GET {C}/log": STAFF,
    f"GET {C}/grades.csv": STAFF,
    f"GET {GRADE}": STAFF,
    f"POST {GRADE}/cluster": STAFF,
    f"POST {GRADE}/override": INSTRUCTORS,
    f"POST {GRADE}/excuse": INSTRUCTORS,
    f"POST {GRADE}/extension": INSTRUCTORS,
    f"POST {GRADE}/retake": INSTRUCTORS,
    f"POST {GRADE}/end": INSTRUCTORS,
    f"POST {GRADE}/attempt": INSTRUCTORS,
    f"GET {C}/assignments": STAFF,
    f"GET {C}/assignments/preview/<name>": INSTRUCTORS,
    f"GET POST {C}/assignments/new": INSTRUCTORS,
    f"GET POST {C}/assignments/<assignment_id>": INSTRUCTORS,
    f"POST {C}/assignments/<assignment_id>/delete": INSTRUCTORS,
    f"POST {C}/assignments/<assignment_id>/regrade": INSTRUCTORS,
    f"POST {C}/assignments/<exam_id>/release": INSTRUCTORS,
    f"GET {C}/assignments/<exam_id>/live": STAFF,
    f"POST {C}/assignments/<exam_id>/time": INSTRUCTORS,
    f"POST {C}/assignments/<exam_id>/admit": INSTRUCTORS,
    f"POST {C}/assignments/<exam_id>/room-code": INSTRUCTORS,
    f"POST {C}/assignments/<exam_id>/reopen": INSTRUCTORS,
    f"POST {C}/classes/code": INSTRUCTORS,
    f"GET {C}/classes": STAFF,
    f"GET {C}/classes/<meeting_id>": STAFF,
    f"POST {C}/classes/<meeting_id>/present/<student_id>": INSTRUCTORS,
    f"POST {C}/classes/<meeting_id>/absent/<student_id>": INSTRUCTORS,
    f"POST {C}/classes/<meeting_id>/delete": INSTRUCTORS,
    f"GET {C}/people": STAFF,
    f"GET {C}/people/<student_id>": STAFF,
    f"GET {C}/people/links.csv": INSTRUCTORS,
    f"POST {C}/people/reissue": INSTRUCTORS,
    f"GET POST {C}/people/add": INSTRUCTORS,
    f"GET POST {C}/people/import": INSTRUCTORS,
    f"POST {C}/people/import/undo": INSTRUCTORS,
    f"POST {C}/people/<student_id>/edit": INSTRUCTORS,
    f"POST {C}/people/<student_id>/reissue": INSTRUCTORS,
    f"POST {C}/people/<student_id>/remove": INSTRUCTORS,
    f"POST {C}/staff/invite": INSTRUCTORS,
    f"POST {C}/staff/invitations/<invitation_id>/revoke": INSTRUCTORS,
    f"POST {C}/staff/<staff_id>/role": INSTRUCTORS,
    f"POST {C}/staff/<staff_id>/remove": INSTRUCTORS,
    f"POST {C}/staff/leave": STAFF,
    f"GET POST {C}/settings": INSTRUCTORS,
    f"POST {C}/settings/join-link": INSTRUCTORS,
    f"GET POST {C}/copy": INSTRUCTORS,
    f"POST {C}/delete": INSTRUCTORS,
    f"POST {C}/restore": INSTRUCTORS,
    f"POST {C}/erase": INSTRUCTORS,
    f"GET POST {C}/plan": INSTRUCTORS,
    f"POST {C}/plan/sample": INSTRUCTORS,
    f"POST {C}/assignments/<assignment_id>/restore": INSTRUCTORS,
    f"POST {C}/assignments/<assignment_id>/erase": INSTRUCTORS,
    f"POST {C}/people/<student_id>/drop": INSTRUCTORS,
    f"POST {C}/people/<student_id>/reinstate": INSTRUCTORS,
    f"GET POST {C}/people/<student_id>/merge": INSTRUCTORS,
    f"GET {C}/lms": STAFF,
    f"POST {C}/lms/sync": INSTRUCTORS,
    f"POST {C}/lms/resend": INSTRUCTORS,
    f"POST {C}/lms/resend-all": INSTRUCTORS,
    "GET POST teach/account": ACCOUNTS,
    "GET POST teach/accounts": ADMINISTRATORS,
    "GET POST teach/status": ADMINISTRATORS,
    "GET lti/platforms": ADMINISTRATORS,
    "GET POST lti/platforms/new": ADMINISTRATORS,
    "GET POST lti/platforms/<platform_id>": ADMINISTRATORS,
    "POST lti/platforms/<platform_id>/delete": ADMINISTRATORS,
    "POST lti/keys/rotate": ADMINISTRATORS,
    f"GET {S}": STUDENTS,
    f"GET {S}/data": STUDENTS,
    f"GET {S}/assignments/<assignment_id>": STUDENTS,
    f"POST {S}/assignments/<assignment_id>/start": STUDENTS,
    f"POST {S}/sign-out": EVERYONE,
    f"GET {ATTEMPT}": THE_STUDENT,
    f"GET {ATTEMPT}/<number>": THE_STUDENT,
    f"GET {ATTEMPT}/<number>/state": THE_STUDENT,
    f"POST {ATTEMPT}/<number>/act": THE_STUDENT,
    "GET tasks/attempts/<attempt_id>/results": THE_STUDENT,
    # This attempt has no saved cluster, so its student gets a 404 too.
    f"POST {ATTEMPT}/<number>/reopen": set(),
    # This site can't send email.
    "GET POST signin": set(),
    # These need the secret in their URL.
    f"GET {C}/grades/<student_id>/<assignment_id>/cluster/<lab_id>": set(),
    f"GET {C}/assignments/<assignment_id>/results/example/<lab_id>": set(),
    "GET POST teach/invite/<secret>": set(),
    "GET POST signin/<secret>": set(),
    "GET POST enroll/<join_secret>": EVERYONE - STAFF,
}
WITHOUT_ROLES = {
    "tasks",
    "tasks/start",
    "lesson/<name>/credit",
} | {f"lti/{name}" for name in ("login", "launch", "jwks", "open", "continue", "pick")}
"""Public pages, pages that only describe their visitor, and the steps of a signed LTI launch."""
COURSE_WRITE = re.compile(r'(INSERT INTO|UPDATE|DELETE FROM) "(authoring|courses|lti|practice)_')


def routes(patterns):
    for each in patterns:
        if hasattr(each, "url_patterns"):
            yield from routes(each.url_patterns)
        else:
            yield re.sub(r"<\w+:", "<", str(each.pattern))


def populate(course):
    """Give a course one of everything. Return its browsers and the values for its URLs."""
    browsers = {"instructor": staff_client(course), "assistant": staff_client(course, ASSISTANT)}
    student, browsers["student"] = enroll(course, "Student 01", "001")
    _, browsers["classmate"] = enroll(course, "Student 02", "002")
    browsers["same person"] = Client()
    browsers["same person"].cookies[visitors.COOKIE] = student.person.add_browser()
    assignment = assign(course)
    attempt = assigned_work.start(student, assignment, assignment.items[0])
    platform = Platform.objects.create(name="LMS", issuer="https://lms.test", client_id=course.id)
    Context.objects.create(platform=platform, context_id="1", course=course)
    invitation = Invitation.objects.create(
        course=course, role=ASSISTANT, expires_at=dates.now() + timedelta(1)
    )
    owner = course.staff.get(role="instructor").user
    room = Classroom.objects.create(owner=owner, sheet="cue", code=course.id[:6], link=open_lab())
    Meeting.objects.create(course=course, room=room, title="Demo")
    return browsers, {
        "class_id": room.id,
        "job": check_jobs.start(owner.pk, "cue", {}),
        "course_id": course.id,
        "student_id": student.pk,
        "assignment_id": assignment.pk,
        "exam_id": assign(course, EXAM).pk,
        "meeting_id": Meeting.objects.create(course=course, title="Week 1").pk,
        "invitation_id": invitation.pk,
        "staff_id": course.staff.get(role=ASSISTANT).pk,
        "platform_id": platform.pk,
        "id": attempt.id,
        "attempt_id": attempt.id,
        "number": 1,
        "name": assignment.items[0],
        "task_id": AuthoredTask.objects.create(author=owner).id,
        "lab_id": "unknown",
        "secret": student.school_id,
        "join_secret": course.join_secret,
    }


def requests(values):
    """Yield the method, route, URL and allowed roles of every entry in the table."""
    for entry, allowed in RIGHTS.items():
        *methods, route = entry.split()
        url = "/" + re.sub(r"<(\w+)>", lambda found: str(values[found[1]]), route)
        for method in methods:
            yield method, route, url, allowed


def send(browser, method, url):
    """Send a request and undo its effects. Return whether it was refused, and whether it changed a course."""
    copy = Client()
    copy.handler = browser.handler
    copy.cookies.load({name: cookie.value for name, cookie in browser.cookies.items()})
    writes = []

    def watch(execute, sql, *more):
        result = execute(sql, *more)
        if COURSE_WRITE.match(sql) and more[-1]["cursor"].rowcount:
            writes.append(sql)
        return result

    with transaction.atomic(), connection.execute_wrapper(watch):
        response = copy.generic(method, url)
        transaction.set_rollback(True)
    assert response.status_code != 405, (method, url)
    to_sign_in = response.get("Location", "").startswith("/teach/enter")
    return to_sign_in or response.status_code in (403, 404), bool(writes)


def is_admitted(browser, method, url):
    is_refused, has_written = send(browser, method, url)
    return has_written or not is_refused


def test_the_table_lists_every_route():
    patterns = [*course_urls.urlpatterns, *lti_urls.urlpatterns, *practice_urls.urlpatterns]
    patterns += authoring_urls.urlpatterns
    patterns += [each for each in account_urls.urlpatterns if "account" in str(each.pattern)]
    # classroom/test_permissions.py has the other pages of a class.
    expected = {*routes(patterns), "class/<class_id>/goals", "teach/options/<job>", "teach/status"}
    assert {entry.split()[-1] for entry in RIGHTS} | WITHOUT_ROLES == expected


def test_each_route_admits_exactly_the_roles_in_the_table(admin_client):
    browsers, values = populate(new_course())
    others, _ = populate(new_course("Another course"))
    browsers |= {"other instructor": others["instructor"], "other student": others["student"]}
    browsers |= {"administrator": admin_client, "visitor": Client()}
    assert set(browsers) == EVERYONE

    wrong = {}
    for method, route, url, allowed in requests(values):
        admitted = {role for role, each in browsers.items() if is_admitted(each, method, url)}
        if admitted != allowed:
            wrong[method, route] = admitted ^ allowed
    assert wrong == {}


@pytest.mark.parametrize(
    ("removal", "role", "left"),
    [
        ("delete", "instructor", {f"{C}/restore", f"{C}/erase"}),
        ("delete", "assistant", set()),
        ("delete", "student", {f"{S}/data"}),
        ("people/{student_id}/drop", "student", {f"{S}/data"}),
    ],
)
def test_a_deleted_course_or_a_drop_closes_every_other_route(removal, role, left):
    course = new_course()
    browsers, values = populate(course)
    browsers["instructor"].post(
        f"{course.url}/{removal.format(**values)}", {"confirmation": course.title}
    )
    assert left == {
        route
        for method, route, url, allowed in requests(values)
        if role in allowed
        and "administrator" not in allowed
        # Tasks and jobs belong to their author, not to a course.
        and not route.startswith(("teach/tasks", "teach/options"))
        and is_admitted(browsers[role], method, url)
    }


def test_a_course_url_never_reaches_the_rows_of_another_course():
    browsers, own = populate(new_course())
    _, foreign = populate(new_course("Another course"))

    for name in (
        "student_id",
        "assignment_id",
        "exam_id",
        "meeting_id",
        "invitation_id",
        "staff_id",
    ):
        for method, route, url, allowed in requests(own | {name: foreign[name]}):
            if f"<{name}>" in route:
                browser = browsers["instructor" if "instructor" in allowed else "student"]
                is_refused, has_written = send(browser, method, url)
                # Deleting something that isn't there may redirect, as it does after a double click.
                assert (is_refused or method == "POST") and not has_written, (name, method, route)
    own_removal = "/teach/courses/{course_id}/people/{student_id}/remove".format(**own)
    assert send(browsers["instructor"], "POST", own_removal) == (False, True)


def test_assistants_and_classmates_never_see_a_secret_link():
    course = new_course()
    browsers, values = populate(course)
    secrets = {
        course.students.get(pk=values["student_id"]).secret,
        course.invitations.get().secret,
        course.join_secret,
    }

    def seen_by(role):
        pages = "".join(
            browsers[role].get(url).content.decode()
            for method, route, url, allowed in requests(values)
            if method == "GET" and role in allowed and "secret" not in route
        )
        return {each for each in secrets if each in pages}

    assert seen_by("instructor") == secrets
    assert seen_by("assistant") == seen_by("classmate") == set()
