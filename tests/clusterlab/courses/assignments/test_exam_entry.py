"""Entering an exam: the roster, the room code, one device at a time, and the page that follows it."""

import pytest
from asgiref.sync import async_to_sync, sync_to_async
from django.test import Client

from clusterlab.asgi import application
from clusterlab.courses import limits
from clusterlab.courses.models import AssignedAttempt
from clusterlab.practice.models import Attempt
from tests.support.server.assignments import Examinee
from tests.support.server.candidate import stay_up
from tests.support.server.courses import enroll
from tests.support.server.sockets import Socket

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_someone_who_joins_under_a_nickname_has_to_be_admitted():
    exam, nickname, unseen = Examinee(), Client(), Client()
    nickname.post(f"/enroll/{exam.course.join_secret}", {"name": "Nick"})
    unseen.post(f"/enroll/{exam.course.join_secret}", {"name": "Unseen"})
    assert "Ask your instructor to admit you" in nickname.get(exam.page).text
    assert exam.enter(nickname).status_code == 403
    assert "can’t start yet: 2" in exam.live_page()

    exam.staff.post(
        f"{exam.exam_url}/admit", {"students": exam.course.students.get(name="Nick").pk}
    )

    assert [exam.enter(each).status_code for each in (nickname, unseen)] == [302, 403]
    assert "added Nick" in exam.staff.get(f"{exam.course.url}/log").text


def test_starting_and_moving_need_the_room_code():
    exam = Examinee(room_code="Maple 7")
    refused = exam.enter(room_code="oak")
    assert (refused.status_code, exam.enter().status_code) == (403, 403)
    assert "isn’t the room code" in refused.text and "Maple" not in refused.text
    assert not Attempt.objects.exists()

    assert exam.enter(room_code="maple7").status_code == 302
    assert exam.enter().status_code == 302
    assert exam.enter(exam.with_link()).status_code == 403
    assert AssignedAttempt.objects.get().moves == []


def test_the_monitor_page_changes_the_room_code():
    exam = Examinee(room_code="oak")
    assert "Change the code" in exam.live_page()
    exam.staff.post(f"{exam.exam_url}/room-code")
    code = exam.course.assignments.get().room_code
    assert code in exam.live_page()
    assert [exam.enter(room_code=each).status_code for each in ("oak", code)] == [403, 302]
    assert "changed the room code" in exam.staff.get(f"{exam.course.url}/log").text


def test_guessing_the_room_code_only_locks_out_the_guesser(monkeypatch, clock):
    monkeypatch.setattr(limits, "WRONG_ROOM_CODES_PER_HOUR", 1)
    exam = Examinee(room_code="1234")
    assert [exam.enter(room_code=each).status_code for each in ("1", "1234")] == [403, 429]
    assert exam.enter(enroll(exam.course, "Other")[1], room_code="1234").status_code == 302
    exam.course.assignments.update(room_code="5678")
    assert exam.enter(room_code="5678").status_code == 302


@pytest.mark.parametrize("way", ["with_link", "with_transfer_code", "after_signing_out"])
def test_a_second_device_has_to_take_the_exam_over_and_is_flagged(way, clock):
    exam = Examinee().start().start()
    second = getattr(exam, way)()
    assert second.get(f"{exam.url}/1").url == exam.page
    assert second.get(f"{exam.url}/1/state").status_code == 409
    assert "Continue here as Student 01" in second.get(exam.page).text
    assert "changed device" not in exam.staff.get(exam.course.url).text

    exam.enter(second)

    assert second.get(f"{exam.url}/1/state").status_code == 200
    assert "another device" in exam.act("submit", 409)["error"]
    assert "Device changes: 1," in exam.live_page()
    assert "changed device" in exam.staff.get(exam.course.url).text
    grade = exam.staff.get(f"{exam.course.url}/grades/{exam.student.pk}/{exam.assignment.pk}")
    assert "Device changes" in grade.text


def test_moving_closes_the_open_terminal_and_keeps_the_lab():
    exam = Examinee().start().open()
    second, old = exam.with_link(), exam.state()["lab"]
    page = old["ws"].removeprefix("/ws")
    assert Client().get(page).status_code == 404
    assert (
        Client().post(page.replace("?", "/kubeconfig?"), HTTP_HOST="localhost").status_code == 404
    )

    async def move():
        socket = Socket(application, old["ws"], headers=[(b"origin", b"http://localhost")])
        await socket.connect()
        assert (await socket.receive_json_from())["t"] != "gone"
        await sync_to_async(exam.enter)(second)
        while (await socket.receive_json_from(30))["t"] != "gone":
            pass
        await socket.disconnect()

    async_to_sync(move)()

    new = second.get(f"{exam.url}/1/state").json()["lab"]
    assert new["id"] == old["id"] and new["ws"] != old["ws"]


def test_the_record_of_moves_is_bounded(monkeypatch):
    monkeypatch.setattr(limits, "EXAM_MOVES_MAX", 1)
    exam = Examinee().start()
    exam.enter(exam.with_link())
    exam.enter()
    assert len(AssignedAttempt.objects.get().moves) == 1


def test_an_exam_without_the_rules_admits_anyone_on_any_device():
    exam = Examinee(is_single_device=False, is_roster_only=False)
    exam.course.students.update(is_self_enrolled=True)
    exam.start()
    assert exam.with_link().get(f"{exam.url}/1/state").status_code == 200


def test_an_exam_only_starts_as_the_student_that_the_page_named():
    exam = Examinee()
    assert "Start the exam as Student 01" in exam.read(exam.page)
    assert exam.enter(enroll(exam.course, "Next")[1], student=exam.student.pk).url == exam.page
    assert not Attempt.objects.exists()
    assert "Student 01" in exam.start().read(f"{exam.url}/1")


def test_added_time_reaches_one_student_or_everyone_who_is_still_working(clock):
    exam = Examinee(minutes=1).start()
    exam.enter(enroll(exam.course, "Other")[1])

    def add(**form):
        return exam.staff.post(f"{exam.exam_url}/time", form, follow=True).text

    for minutes in ("", "x", -1, limits.ADDED_MINUTES_MAX + 1):
        assert "Enter a whole number" in add(minutes=minutes)
    assert "for 2 students" in add(minutes=2)
    page = add(minutes=5, student=exam.student.pk)
    assert "8 min left" in page and "3 min left" in page
    stay_up(clock, 120)
    assert exam.state()["left_s"] == 360
    exam.act("submit")
    assert "No time was added" in add(minutes=5, student=exam.student.pk)
    assert "✓ Submitted" in exam.staff.get(f"{exam.exam_url}/live?refresh").text
    assert "gave Student 01 5 more min" in exam.staff.get(f"{exam.course.url}/log").text
