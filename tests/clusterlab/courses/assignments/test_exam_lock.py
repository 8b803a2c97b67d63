"""An exam that closes lessons: its setting, and the pages, sockets and kubeconfigs that it closes."""

import pytest
from asgiref.sync import sync_to_async
from channels.testing import HttpCommunicator
from django.utils import timezone

from clusterlab.accounts import api_keys
from clusterlab.accounts.models import OwnedLab
from clusterlab.asgi import application
from clusterlab.courses.lifecycle.creation import copy_course
from clusterlab.courses.models import EXAM, Assignment
from clusterlab.kubeapi import limits as api_limits
from clusterlab.kubeapi.access import find_access
from clusterlab.kubeapi.streams import Streams
from clusterlab.labs import limits
from clusterlab.labs.close_codes import NOT_FOUND
from clusterlab.lessons.models import Run
from clusterlab.practice.models import Attempt
from clusterlab.runtime import keys
from clusterlab.runtime.labs.lifecycle import open_lab
from tests.support.server import learner as lessons
from tests.support.server.assignments import Examinee, Planner
from tests.support.server.candidate import Candidate
from tests.support.server.html_forms import read_forms
from tests.support.server.lab_sockets import POWER_OFF, connect, messages_of
from tests.support.server.running import PATIENCE_S

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def begin_lesson(exam):
    learner = lessons.Learner()
    learner.client = exam.client
    learner.begin()
    return learner


def open_lesson_lab(exam):
    begin_lesson(exam)
    return Run.objects.get().link


def open_free_lab(exam):
    exam.client.post("/")
    return OwnedLab.objects.get().link


def open_on_call_lab(exam):
    link = open_lab()
    exam.student.person.investigations.create(alert="any", cause="any", seed=1, link=link)
    return link


async def read_farewell(socket):
    while (message := await socket.receive_json_from())["t"] != "gone":
        pass
    assert (await socket.receive_output())["code"] == NOT_FOUND
    await socket.disconnect()
    return message["reason"]["key"]


def test_lessons_are_closed_until_the_exam_is_submitted():
    exam = Examinee()
    learner = begin_lesson(exam)
    position = learner.state["at"]
    assert "Lessons and your other labs are closed" in exam.read(exam.page)
    exam.start()

    for page in (learner.lesson, "/lesson/apply-a-manifest", "/learned"):
        response = exam.client.get(page)
        assert response.status_code == 409
        assert "Lessons, other tasks" in response.text
    assert exam.client.post(f"{learner.lesson}/start").status_code == 409
    for action in ("next", "hint", "poll", "free"):
        assert learner.act(action).json()["refused"]["key"] == "exam-closes-lab"
    assert exam.client.get(f"{exam.url}/1").status_code == 200
    assert lessons.Learner().client.get(learner.lesson).status_code == 200

    exam.act("submit")
    learner.look()
    assert learner.state["at"] == position


@pytest.mark.parametrize("is_assigned", [True, False])
async def test_other_exams_leave_lessons_and_their_labs_open(is_assigned):
    def start():
        exam = Examinee(closes_lessons=not is_assigned)
        learner = begin_lesson(exam)
        exam.start() if is_assigned else Candidate("exam", exam.client)
        assert exam.client.get(learner.lesson).status_code == 200
        assert learner.act("poll").status_code == 200
        return Run.objects.get().link

    link = await sync_to_async(start)()

    assert "c1" in [each.id for each in await messages_of(link, POWER_OFF)]


@pytest.mark.parametrize("open_own_lab", [open_lesson_lab, open_free_lab, open_on_call_lab])
async def test_a_lab_in_another_tab_is_closed_until_the_exam_is_over(open_own_lab, monkeypatch):
    monkeypatch.setattr(limits, "LINK_CHECK_S", 0.05)
    exam = await sync_to_async(Examinee)()
    link = await sync_to_async(open_own_lab)(exam)
    socket = await connect(link)
    assert (await socket.receive_json_from())["t"] == "hello"

    await sync_to_async(exam.start)()

    assert await read_farewell(socket) == "exam-closes-lab"
    again = await connect(link)
    assert (await again.receive_json_from())["t"] == "gone"
    await again.disconnect()
    await Attempt.objects.aupdate(finished_at=timezone.now())
    assert "c1" in [each.id for each in await messages_of(link, POWER_OFF)]


async def test_a_command_cant_slip_in_before_the_next_check(monkeypatch):
    monkeypatch.setattr(limits, "LINK_CHECK_S", 3_600)
    monkeypatch.setattr(limits, "LINK_CHECK_WAIT_S", 3_600)
    exam = await sync_to_async(Examinee)()
    link, someone_elses = await sync_to_async(lambda: (open_free_lab(exam), open_lab()))()
    socket = await connect(link)
    assert (await socket.receive_json_from())["t"] == "hello"
    await sync_to_async(exam.start)()

    await socket.send_json_to(POWER_OFF)

    assert await read_farewell(socket) == "exam-closes-lab"
    assert b"power-off" not in b"".join(keys.connection().lrange(keys.inbox(link.lab_id), 0, -1))
    assert "c1" in [each.id for each in await messages_of(someone_elses, POWER_OFF)]


async def test_a_kubeconfig_and_its_open_streams_are_closed_too(monkeypatch):
    monkeypatch.setattr(api_limits, "KEY_CHECK_S", 0.05)
    exam = await sync_to_async(Examinee)()
    _, token = await sync_to_async(
        lambda: api_keys.create_key(open_free_lab(exam), exam.student.person, False)
    )()

    with Streams().open(await sync_to_async(find_access)(token)) as ended:
        await sync_to_async(exam.start)()
        path, headers = f"/k/{token}/api", [(b"host", b"localhost")]
        response = await HttpCommunicator(application, "GET", path, b"", headers).get_response(
            PATIENCE_S
        )

        assert (response["status"], b"takes an exam" in response["body"]) == (503, True)
        assert "takes an exam" in str(await ended)


def test_the_form_turns_the_rule_off_and_the_log_says_so():
    exam = Examinee()
    forms = read_forms(exam.staff.get(exam.exam_url).text, exam.exam_url)
    url, data = next((url, data) for url, data in forms if "closes_lessons" in data)
    assert data["closes_lessons"] == ["on"]

    assert exam.staff.post(url, data | {"closes_lessons": []}).status_code == 302

    assert not Assignment.objects.get().closes_lessons
    assert "allowed lessons during" in exam.staff.get(f"{exam.course.url}/log").text


def test_the_rule_survives_the_plans_grid_and_a_course_copy():
    plan = Planner().start()
    plan.save({})

    copy = copy_course(plan.course.staff.get().user, plan.course, "Next term", 180)

    assert [each.closes_lessons for each in copy.assignments.filter(kind=EXAM)] == [True] * 2
