"""An open socket follows a protection from the moment that it starts or ends."""

import asyncio
import threading
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager, contextmanager
from datetime import timedelta
from typing import Any

import pytest
from asgiref.sync import sync_to_async
from django.contrib.auth.models import User
from django.db import OperationalError, transaction

from clusterlab.authoring.models import AuthoredTask
from clusterlab.courses import change_log, dates
from clusterlab.courses.grades.adjustments import adjust
from clusterlab.courses.lifecycle import trash
from clusterlab.courses.limits import VISITOR_PROTECTION_DAYS
from clusterlab.courses.models import EXAM, FOR_GRADE, Assignment, Staff
from clusterlab.labs import limits
from clusterlab.labs.close_codes import BACKEND_UNAVAILABLE
from clusterlab.labs.restrictions import find_protection
from clusterlab.practice import attempts
from clusterlab.practice.models import Attempt
from clusterlab.runtime import keys
from clusterlab.runtime.messaging import publisher
from clusterlab.runtime.models import Link
from simulation.projection.frame import CAUSE_TABLES
from tests.support.server.assignments import DAY_S, OTHER, Examinee, Learner
from tests.support.server.candidate import TASK, Candidate
from tests.support.server.courses import assign, enroll, new_course, staff_client
from tests.support.server.fake_clock import FakeClock
from tests.support.server.lab_sockets import connect
from tests.support.server.running import PATIENCE_S
from tests.support.server.sockets import Socket

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
TABLES = ("pod", *CAUSE_TABLES)
FAR_DAYS = 2 * VISITOR_PROTECTION_DAYS
"""Homework that is due this late protects its tasks from its own students only."""


@pytest.fixture(autouse=True)
def patient_hub(monkeypatch: pytest.MonkeyPatch) -> None:
    """A jump of the clock must not look like a page that has stopped acknowledging."""
    monkeypatch.setattr(limits, "SILENCE_MAX_S", DAY_S)


class Page:
    """A page on a lab whose every frame has causes. The test publishes the frames, in the host's place."""

    def __init__(self, link: Link, socket: Socket) -> None:
        self.link, self.socket, self.seq = link, socket, 0
        self.restrictions: dict[str, Any] = {}

    def publish(self, **frame: Any) -> None:
        self.seq += 1
        frame |= {"epoch": 1, "seq": self.seq, "messages": []}
        publisher.publish([publisher.encode_message(self.link.lab_id, frame)])

    def publish_snapshot(self) -> None:
        self.publish(t="snapshot", state={name: {"web": {}} for name in TABLES})

    def publish_delta(self) -> None:
        self.publish(t="delta", base=self.seq, d=[[name, "web", None, {}] for name in TABLES])

    async def read(self, is_wanted: Callable[[dict[str, Any]], bool]) -> dict[str, Any]:
        while True:
            message: dict[str, Any] = await self.socket.receive_json_from()
            if message["t"] == "restrictions":
                self.restrictions = message
            if is_wanted(message):
                return message

    async def read_tables(self) -> set[str]:
        """Return the tables in the frame that was published last."""
        frame = await self.read(
            lambda each: each["t"] != "heartbeat" and each.get("seq") == self.seq
        )
        await self.socket.send_json_to({"ack": self.seq})
        return set(frame["state"] if "state" in frame else (each[0] for each in frame["d"]))

    async def is_next_frame_protected(self) -> bool:
        self.publish_delta()
        tables = await self.read_tables()
        assert tables in ({"pod"}, set(TABLES))
        assert self.restrictions["is_protected"] == (tables == {"pod"})
        return tables == {"pod"}

    async def wait_for(self, **restrictions: bool) -> None:
        """Wait for the page to be told, although the lab sends nothing."""
        async with asyncio.timeout(PATIENCE_S):
            await self.read(lambda each: restrictions.items() <= each.items())

    async def follows(self, change: Callable[[], object], is_protected: bool) -> None:
        await sync_to_async(change)()
        if not is_protected:
            await self.wait_for(is_protected=False)
        assert await self.is_next_frame_protected() == is_protected


@asynccontextmanager
async def open_page(candidate: Candidate) -> AsyncIterator[Page]:
    link = await sync_to_async(lambda: candidate.open().row.link)()
    page = Page(link, await connect(link))
    await page.read(lambda each: each["t"] == "restrictions")
    page.publish_snapshot()
    await page.read_tables()
    yield page
    await page.socket.disconnect()


@contextmanager
def on_each_check(action: Callable[[], object]) -> Iterator[None]:
    """Run an action whenever a socket has just read its protection from the database."""
    ((_, reference, *_),) = find_protection.receivers
    load = reference()

    def load_and_act(**arguments: Any) -> Any:
        protection = load(**arguments)
        action()
        return protection

    find_protection.disconnect(load)
    find_protection.connect(load_and_act)
    try:
        yield
    finally:
        find_protection.disconnect(load_and_act)
        find_protection.connect(load)


class School:
    """A student who practices a task that is also their homework, and a visitor who practices it too."""

    def __init__(self, **fields: Any) -> None:
        self.course = new_course()
        self.student, client = enroll(self.course)
        self.practice, self.visitor = Candidate(client=client), Candidate()
        self.homework = assign(self.course, **fields)
        self.staff_client = staff_client(self.course)
        self.staff = Staff.objects.get(course=self.course)

    def edit(self, **fields: Any) -> None:
        vars(self.homework).update(fields)
        self.homework.save()

    def extend(self, days: float | None) -> None:
        due_at = days and dates.now() + timedelta(days)
        adjust(self.staff, self.student, self.homework, change_log.EXTENSION, due_at)

    def assign_a_copy(self) -> None:
        copy = AuthoredTask.objects.create(author=User.objects.get(), copied_from=TASK)
        assign(self.course, items=[copy.name], purpose=FOR_GRADE)

    def copy_in_bulk(self) -> None:
        self.homework.pk, self.homework.purpose = None, FOR_GRADE
        Assignment.objects.bulk_create([self.homework])


Step = Callable[[School], object]
GRADED = {"purpose": FOR_GRADE}
OVERDUE = GRADED | {"due_in_days": -1}
CHANGES: dict[str, tuple[dict[str, Any], list[tuple[Step, bool]]]] = {
    "purpose": ({}, [(lambda s: s.edit(**GRADED), True), (lambda s: s.edit(purpose=""), False)]),
    "tasks": (
        GRADED,
        [(lambda s: s.edit(items=[OTHER]), False), (lambda s: s.edit(items=[TASK]), True)],
    ),
    "release": (
        {"kind": EXAM},
        [
            (lambda s: s.edit(hides_solutions=True), True),
            (lambda s: Assignment.objects.update(is_released=True), False),
        ],
    ),
    "copy": ({}, [(School.assign_a_copy, True)]),
    "plan": ({}, [(School.copy_in_bulk, True), (lambda s: s.homework.delete(), False)]),
    "extension": (
        OVERDUE,
        [
            (lambda s: s.extend(1), True),
            (lambda s: s.extend(None), False),
            (lambda s: s.extend(1), True),
            (lambda s: s.homework.adjustments.all().delete(), False),
        ],
    ),
    "trash": (
        GRADED,
        [
            (lambda s: trash.delete(s.staff, s.homework), False),
            (lambda s: trash.restore(s.staff, s.homework), True),
            (lambda s: trash.delete(s.staff, s.course), False),
            (lambda s: trash.restore(s.staff, s.course), True),
        ],
    ),
    "roster": (
        GRADED | {"due_in_days": FAR_DAYS},
        [
            (lambda s: trash.drop_student(s.staff, s.student), False),
            (lambda s: trash.reinstate_student(s.staff, s.student), True),
            (lambda s: s.student.delete(), False),
        ],
    ),
}


@pytest.mark.parametrize("name", CHANGES)
async def test_the_first_frame_after_a_change_follows_it(name: str) -> None:
    fields, steps = CHANGES[name]
    school = await sync_to_async(School)(**fields)
    async with open_page(school.practice) as page:
        assert await page.is_next_frame_protected() != steps[0][1]
        for step, is_protected in steps:
            await page.follows(lambda step=step: step(school), is_protected)


@pytest.mark.parametrize("has_signed_in", [False, True], ids=["first sign-in", "second browser"])
async def test_joining_a_course_protects_the_lab_that_a_visitor_has_open(
    has_signed_in: bool,
) -> None:
    school = await sync_to_async(School)(**GRADED, due_in_days=FAR_DAYS)
    student = school.student if has_signed_in else await school.course.students.acreate(name="New")
    async with open_page(school.visitor) as page:
        assert not await page.is_next_frame_protected()
        url, form = f"/signin/{student.secret}", {"keep_progress": "on"}
        await page.follows(lambda: school.visitor.client.post(url, form), True)


async def test_an_exam_protects_its_tasks_from_everyone_while_someone_takes_it() -> None:
    def prepare() -> tuple[Candidate, Examinee]:
        return Candidate(client=enroll(new_course())[1]), Examinee()

    outsider, examinee = await sync_to_async(prepare)()
    async with open_page(outsider) as page:
        assert not await page.is_next_frame_protected()
        await page.follows(examinee.enter, True)
        exam = await Attempt.objects.aget(assigned__isnull=False)
        await page.follows(lambda: attempts.finish(exam), False)
        await page.follows(transaction.atomic(lambda: attempts.resume_exam(exam, 600)), True)


SOON = timedelta(seconds=limits.RESTRICTIONS_KEPT_S / 2)
SPAN = timedelta(VISITOR_PROTECTION_DAYS)


@pytest.mark.parametrize(
    ("field", "after", "starts"),
    [
        ("due_at", SOON + SPAN, True),
        ("due_at", SOON, False),
        ("extension", SOON + SPAN, True),
        ("extension", SOON, False),
        ("opens_at", SOON, True),
        ("opens_at", SOON - SPAN, False),
        ("graded_since", SOON - SPAN, False),
    ],
    ids=str,
)
async def test_a_date_takes_effect_as_it_passes(
    clock: FakeClock, field: str, after: timedelta, starts: bool
) -> None:
    school = await sync_to_async(School)(**OVERDUE)
    if field == "extension":
        await sync_to_async(school.extend)(after.total_seconds() / DAY_S)
    else:
        await sync_to_async(school.edit)(**{"due_at": None, field: dates.now() + after})
    async with open_page(school.visitor) as page:
        clock.advance(SOON.total_seconds() - 1)
        assert await page.is_next_frame_protected() != starts
        await page.follows(lambda: clock.advance(2), starts)


async def test_the_first_question_after_a_date_is_refused(clock: FakeClock) -> None:
    school = await sync_to_async(School)(**GRADED, due_at=dates.now() + SOON + SPAN)
    async with open_page(school.visitor) as page:
        clock.advance(SOON.total_seconds() + 1)
        await page.socket.send_json_to({"ask": "why", "id": "q1"})
        refusal = await page.read(lambda each: each.get("id") == "q1")
        assert refusal["reason"]["key"] == "homework-no-diagnosis"


async def test_a_page_learns_of_a_limit_on_checks() -> None:
    learner = await sync_to_async(lambda: Learner().start())()
    async with open_page(learner) as page:
        learner.assignment.checks_max = 3
        await learner.assignment.asave()
        await page.wait_for(is_terminal_only=True)


async def test_a_change_that_commits_during_a_check_is_not_missed() -> None:
    school = await sync_to_async(School)()
    has_read, may_return = threading.Event(), threading.Event()

    def stall() -> None:
        has_read.set()
        may_return.wait(PATIENCE_S)

    async with open_page(school.practice) as page:
        with on_each_check(stall):
            await sync_to_async(school.edit)(title="Renamed")
            await asyncio.to_thread(has_read.wait, PATIENCE_S)
            await sync_to_async(school.edit)(**GRADED)
            page.publish_delta()
            # The hub handles messages in order, so it has then seen the announcement and the delta.
            publisher.publish([publisher.encode_trouble(page.link.lab_id, "")])
            first = await page.read(lambda each: each["t"] != "heartbeat")
            may_return.set()
            assert (first["t"], await page.read_tables()) == ("trouble", {"pod"})


async def test_a_socket_makes_no_check_for_what_cannot_affect_it(clock: FakeClock) -> None:
    school, checks = await sync_to_async(School)(), []
    async with open_page(school.practice) as page:
        with on_each_check(lambda: checks.append(1)):
            await sync_to_async(enroll)(school.course, "Another")
            await sync_to_async(assign)(school.course, items=[OTHER], **GRADED)
            clock.advance(limits.RESTRICTIONS_KEPT_S - 1)
            assert not await page.is_next_frame_protected()
    assert not checks


@pytest.mark.parametrize("has_lost_frames", [False, True])
async def test_a_lost_announcement_is_made_up_for(
    clock: FakeClock, monkeypatch: pytest.MonkeyPatch, has_lost_frames: bool
) -> None:
    school = await sync_to_async(School)()
    async with open_page(school.practice) as page:
        monkeypatch.setattr(keys, "EVERY_LAB", "nobody-listens")
        await sync_to_async(school.edit)(**GRADED)
        if has_lost_frames:
            page.publish_snapshot()
        else:
            clock.advance(limits.RESTRICTIONS_KEPT_S)
            page.publish_delta()
        assert await page.read_tables() == {"pod"}


def fail() -> None:
    raise OperationalError("The database is away")


async def test_a_database_outage_keeps_the_last_answer_and_admits_no_socket(
    clock: FakeClock,
) -> None:
    school = await sync_to_async(School)()
    async with open_page(school.practice) as page:
        with on_each_check(fail):
            await sync_to_async(school.edit)(**GRADED)
            assert not await page.is_next_frame_protected()
            newcomer = await connect(page.link)
            assert (await newcomer.receive_json_from())["t"] == "hello"
            assert (await newcomer.receive_output())["code"] == BACKEND_UNAVAILABLE
            await newcomer.disconnect()
        await page.follows(lambda: clock.advance(limits.HEARTBEAT_S), True)


async def test_a_page_that_was_offline_when_the_protection_started_drops_its_causes() -> None:
    school = await sync_to_async(School)()
    async with open_page(school.practice) as page:
        pass
    await sync_to_async(school.edit)(**GRADED)

    page.socket = await connect(page.link, "&epoch=1&seq=1")

    assert await page.read_tables() == {"pod"} and page.restrictions["is_protected"]
    await page.socket.disconnect()
