"""Every kind of credential, crossed with every way to lose it."""

import asyncio
import contextlib
import copy

import pytest
import yaml
from asgiref.sync import sync_to_async
from django.contrib.auth.models import User

from clusterlab.accounts import administration
from clusterlab.asgi import application
from clusterlab.classroom import limits as class_limits
from clusterlab.courses.lifecycle import trash
from clusterlab.courses.models import ASSISTANT, EXAM, Meeting
from clusterlab.kubeapi import limits as api_limits
from clusterlab.kubeapi.access import find_access
from clusterlab.kubeapi.streams import Streams
from clusterlab.labs import limits as lab_limits
from clusterlab.lti import jobs
from clusterlab.practice.models import Attempt
from clusterlab.runtime import pacer
from clusterlab.runtime.labs import lifecycle
from clusterlab.runtime.models import Link
from tests.support.server.classroom import Hall, a_browser
from tests.support.server.courses import assign, enroll, new_course, staff_client
from tests.support.server.fake_lms import small_lms  # noqa: F401
from tests.support.server.running import PATIENCE_S
from tests.support.server.sockets import Socket

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def address(link):
    return f"/lab/{link.lab_id}?k={link.secret}"


class Holder:
    """Someone's browser, and everything that they've saved from it."""

    def __init__(self, browser, role):
        self.browser, self.role = browser, role
        self.pages, self.sockets, self.keys = {}, {}, {}

    def save_lab(self, name, url):
        self.pages[name], self.sockets[name] = url, f"/ws{url}"
        config = self.browser.post(url.replace("?", "/kubeconfig?"), HTTP_HOST="localhost")
        assert config.status_code == 200, config.text
        self.keys[name] = yaml.safe_load(config.content)["users"][0]["user"]["token"]

    def opens(self, name):
        """Links have to work without cookies."""
        browser = a_browser()
        if name in ("course", "class"):
            browser.cookies = copy.deepcopy(self.cookies)
        return browser.get(self.pages[name]).status_code == 200

    async def connect(self, name):
        cookies = "; ".join(f"{key}={each.value}" for key, each in self.cookies.items())
        headers = [(b"origin", b"http://localhost")]
        headers += [(b"cookie", cookies.encode())] if name == "class" else []
        socket = Socket(application, self.sockets[name], headers=headers)
        await socket.connect()
        assert (await socket.receive_json_from())["t"] != "gone"
        return socket


class School:
    """A course in the middle of a live class, in which the student has control of the shared lab."""

    def __init__(self, lms):
        self.lms, self.hall, self.course = lms, Hall(), new_course()
        hall, course = self.hall, self.course
        Meeting.objects.create(course=course, room=hall.room)
        self.student, browser = enroll(course, "Student 01")
        self.people = {
            "instructor": Holder(staff_client(course), "instructor"),
            "assistant": Holder(staff_client(course, ASSISTANT), "assistant"),
            "colleague": Holder(hall.browser, "instructor"),
            "student": Holder(browser, "learner"),
            "guest": Holder(hall.join("Guest"), "learner"),
        }
        self.instructor, self.assistant = course.staff.order_by("pk")
        course.staff.create(user=hall.user)
        browser.get(f"/join/{hall.room.code}")
        self.member = self.student.person.classes.get().pk
        hall.do("lead", member=self.member)
        self._save_student_credentials(self.people["student"])
        for each in self.people.values():
            self._save_class_credentials(each)
        exam = self._start(assign(course, EXAM, minutes=60), Link.EXAMINEE)
        self.people["student"].sockets["exam"] = f"/ws{address(exam)}"

    def _save_student_credentials(self, student):
        student.pages["course"] = f"/courses/{self.course.id}"
        student.pages["sign-in link"] = f"/signin/{self.student.secret}"
        student.save_lab("control", address(self.hall.room.lead_link))
        student.save_lab("own lab", student.browser.post("/").url)
        own = self.student.person.labs.get().link
        self.student.person.classes.update(link=own)
        student.save_lab("share link", address(own.lab.links.get(role=Link.OPERATOR)))
        student.save_lab("homework", address(self._start(assign(self.course), Link.OWNER)))

    def _start(self, assignment, role):
        url = f"/courses/{self.course.id}/assignments/{assignment.pk}/start"
        self.people["student"].browser.post(url, {"task": "fix-a-service"})
        link = Link.objects.create(lab=lifecycle.open_lab().lab, role=role)
        attempt = Attempt.objects.get(assigned__submission__assignment=assignment)
        attempt.tasks.update(link=link, lab=link.lab)
        return link

    def _save_class_credentials(self, holder):
        state, url = self.hall.state(holder.role), f"/class/{self.hall.id}"
        holder.save_lab("shared lab", state["lab"]["page"])
        holder.sockets["class"] = f"/ws{url}?as={holder.role}"
        holder.pages["class"] = url
        if holder.role != "learner":
            is_instructor = holder.role == "instructor"
            holder.pages["class"] += "/lab" if is_instructor else "/console"
            holder.pages["course"] = self.course.url + ("/settings" if is_instructor else "")
            holder.save_lab(
                "visit", holder.browser.post(f"{url}/look/{self.member}", {"take": 1}).url
            )
        if holder.role == "instructor":
            holder.pages["projector"] = state["projector"]
            holder.sockets["projector"] = f"/ws{url}?as=projector&k={self.hall.room.secret}"
        holder.cookies = copy.deepcopy(holder.browser.cookies)

    def post(self, path, who="colleague", **form):
        url = path if path.startswith("/") else f"{self.course.url}/{path}"
        assert self.people[who].browser.post(url, form).status_code == 302

    def link_lms(self):
        platform = self.lms.platform
        context = platform.contexts.create(
            context_id="c1", course=self.course, roster_url=f"{self.lms.url}/roster", sync_at=0
        )
        platform.accounts.create(sub="instructor", user=self.instructor.user)
        context.members.create(sub="student", student=self.student)
        return self.lms

    def sync(self, **roles):
        self.link_lms().roster = [{"user_id": sub, "roles": [role]} for sub, role in roles.items()]
        jobs.work()

    def reset_password(self):
        user, browser = self.instructor.user, a_browser()
        User.objects.filter(pk=user.pk).update(password="forgotten")
        user.refresh_from_db()
        form = browser.get(administration.reset_path(user)).url
        passwords = dict.fromkeys(("new_password1", "new_password2"), "the new passphrase")
        assert browser.post(form, passwords).status_code == 302


OWN = {"own lab", "share link"}
COURSEWORK = {"course", "sign-in link", "homework", "exam"}
# Who loses access, what they keep, and how it happens.
LOSSES = {
    "instructor removed": ("instructor", (), lambda s: s.post(f"staff/{s.instructor.pk}/remove")),
    "instructor demoted": (
        "instructor",
        (),
        lambda s: s.post(f"staff/{s.instructor.pk}/role", role=ASSISTANT),
    ),
    "instructor leaves": ("instructor", (), lambda s: s.post("staff/leave", "instructor")),
    "account disabled": ("instructor", (), lambda s: administration.disable(s.instructor.user)),
    "password reset": ("instructor", (), School.reset_password),
    "account deleted": ("instructor", (), lambda s: s.instructor.user.delete()),
    "instructor dropped by the LMS": ("instructor", (), lambda s: s.sync(student="Learner")),
    "instructor demoted by the LMS": (
        "instructor",
        (),
        lambda s: s.sync(student="Learner", instructor="TeachingAssistant"),
    ),
    "instructor made a student by the LMS": (
        "instructor",
        (),
        lambda s: s.sync(student="Learner", instructor="Learner"),
    ),
    "assistant removed": ("assistant", (), lambda s: s.post(f"staff/{s.assistant.pk}/remove")),
    "new link": ("student", (), lambda s: s.post(f"people/{s.student.pk}/reissue")),
    "new links for everyone": ("student", (), lambda s: s.post("people/reissue")),
    "removed from the roster": ("student", OWN, lambda s: s.post(f"people/{s.student.pk}/remove")),
    "marked as dropped": ("student", OWN, lambda s: s.post(f"people/{s.student.pk}/drop")),
    "student dropped by the LMS": ("student", OWN, lambda s: s.sync(instructor="Instructor")),
    "removed from the class": (
        "student",
        OWN | COURSEWORK,
        lambda s: s.hall.do("remove", member=s.member),
    ),
    "data deleted": ("guest", (), lambda s: s.post("/course/forget", "guest")),
}


@pytest.fixture
def school(transactional_db, lms, monkeypatch):
    # With shorter periods, the checks of a dozen sockets would take a whole core.
    monkeypatch.setattr(lab_limits, "LINK_CHECK_S", 0.5)
    monkeypatch.setattr(api_limits, "KEY_CHECK_S", 0.5)
    monkeypatch.setattr(class_limits, "STATE_PERIOD_S", 0.1)
    return School(lms)


def test_deleting_a_course_ends_its_class_and_revokes_its_labs(school):
    course = school.student.course
    trash.delete(school.instructor, course)
    assert course.meetings.get().room.ended_at
    assert not school.people["instructor"].opens("class")
    student = school.people["student"]
    assert not any(student.opens(name) for name in COURSEWORK & student.pages.keys())


async def read_until(socket, text=None):
    """Return what a socket receives until a text arrives or, without one, until it closes."""
    received = ""
    async with asyncio.timeout(PATIENCE_S):
        while text is None or text not in received:
            message = await socket.receive_output()
            if message["type"] == "websocket.close":
                assert text is None, "the socket was closed"
                break
            received += message.get("text") or ""
    return received


def check_saved_credentials(school, holder, kept):
    """Return the shared lab's current addresses, by role."""
    assert {name for name in holder.pages if holder.opens(name)} == holder.pages.keys() & kept
    assert {
        name for name, key in holder.keys.items() if find_access(key)
    } == holder.keys.keys() & kept
    school.hall.serve()
    pace = pacer.load_pace(school.hall.room.link.lab.pace)
    assert not pacer.may_act(pace, "link:another")
    for other in set(school.people.values()) - {holder}:
        assert other.opens("class")
        access = find_access(other.keys["shared lab"])
        assert access is not None
        assert other.role != "instructor" or pacer.may_act(pace, access.actor)
    return {role: state["lab"]["page"] for role, state in school.hall.picture().states.items()}


@pytest.mark.parametrize("loss", LOSSES)
async def test_access_ends_for_one_person_and_continues_for_the_others(school, loss):
    who, kept, take_away = LOSSES[loss]
    holder, streams = school.people[who], Streams()
    assert all([await sync_to_async(holder.opens)(name) for name in holder.pages])
    async with contextlib.AsyncExitStack() as stack:
        sockets = {name: await holder.connect(name) for name in holder.sockets}
        screens = {
            each: await each.connect("class") for each in school.people.values() if each != holder
        }
        for socket in (*sockets.values(), *screens.values()):
            stack.push_async_callback(socket.disconnect)
        watches = {
            name: stack.enter_context(streams.open(await sync_to_async(find_access)(key)))
            for name, key in holder.keys.items()
        }

        await sync_to_async(take_away)(school)

        new = await sync_to_async(check_saved_credentials)(school, holder, kept)
        for name in watches.keys() - kept:
            assert (await asyncio.wait_for(watches[name], PATIENCE_S)).refused.code == 401
        for name in sockets.keys() - kept:
            assert new[holder.role] not in await read_until(sockets[name])
        for name in sockets.keys() & kept:
            await sockets[name].send_json_to({"id": "still open"})
            await read_until(sockets[name], "still open")
        for other, screen in screens.items():
            await screen.send_json_to({"do": "state"})
            await read_until(screen, new[other.role])


async def test_a_command_is_refused_before_the_next_periodic_check(school, monkeypatch):
    monkeypatch.setattr(lab_limits, "LINK_CHECK_S", 3_600)
    monkeypatch.setattr(lab_limits, "LINK_CHECK_WAIT_S", PATIENCE_S)
    homework = await school.people["student"].connect("homework")
    visit = await school.people["colleague"].connect("visit")
    command = {"do": "power-off", "node": "worker-1", "id": "c1"}

    await sync_to_async(school.hall.do)("end")
    await visit.send_json_to(command)
    await read_until(visit, "only-looking")
    await sync_to_async(school.post)("people/reissue")
    await homework.send_json_to(command)

    assert '"gone"' in await read_until(homework)
    for socket in (homework, visit):
        await socket.disconnect()


def test_a_new_link_leads_to_the_same_labs(school):
    person = school.student.person

    def labs():
        tasks = person.attempts.values_list("tasks__link__lab", "tasks__link__role")
        return {*tasks}, person.labs.get().link.lab, person.classes.get().link.lab

    before = labs()
    school.post("people/reissue")

    assert labs() == before


def test_another_courses_new_link_leaves_this_courses_work_open(school):
    other, student = new_course(), school.people["student"]
    other.students.create(name="Student 01", person=school.student.person)

    staff_client(other).post(f"{other.url}/people/reissue")

    assert all(student.opens(name) for name in ("course", "class", "homework"))
    assert find_access(student.keys["homework"])
    exam = Attempt.objects.get(mode=EXAM)
    assert student.browser.get(f"/tasks/attempts/{exam.id}/1/state").status_code == 200


def test_deleting_a_class_ends_the_visits_to_its_students(school):
    school.post(f"/class/{school.hall.id}/delete")

    assert not school.people["instructor"].opens("visit")
    assert school.people["student"].opens("own lab")


@pytest.mark.parametrize("loss", [each for each in LOSSES if LOSSES[each][0] == "instructor"])
def test_an_instructor_who_leaves_takes_only_the_links_that_they_saw(school, loss):
    course, student = school.course, school.people["student"]
    unseen = course.students.create(name="Student 02")
    school.people["colleague"].browser.get(f"{course.url}/people/links.csv")
    school.people["instructor"].browser.get(f"{course.url}/people/{school.student.pk}")

    LOSSES[loss][2](school)

    assert student.opens("sign-in link") == (loss == "password reset")
    assert student.opens("course") and student.opens("homework")
    assert course.all_students.get(pk=unseen.pk).secret == unseen.secret


def test_a_student_sees_their_replaced_link_until_they_use_it(school):
    browser, page = school.people["student"].browser, f"/courses/{school.course.id}"
    school.people["instructor"].browser.get(f"{school.course.url}/people/links.csv")

    school.post(f"staff/{school.instructor.pk}/remove")

    link = f"/signin/{school.course.students.get().secret}"
    assert "links that they had seen" in school.hall.browser.get(school.course.url).text
    assert link != school.people["student"].pages["sign-in link"]
    assert link in browser.get(page).text
    assert "Your link has changed" not in browser.get(link, follow=True).text


def test_a_link_that_was_issued_after_an_instructor_looked_is_kept(school):
    school.people["instructor"].browser.get(f"{school.course.url}/people/links.csv")
    school.post("people/reissue")
    secret = school.course.students.get().secret

    school.post("staff/leave", "instructor")

    assert school.course.students.get().secret == secret
    assert "every student a new" in school.hall.browser.get(f"{school.course.url}/log").text
