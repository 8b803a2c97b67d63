"""Practice and graded homework, and what graded homework hides from whom."""

import json
import re
import zlib
from collections.abc import Iterator
from datetime import timedelta
from typing import Any

import pytest
from asgiref.sync import async_to_sync
from django.test import Client
from django.urls import URLResolver, get_resolver

from clusterlab.authoring.models import AuthoredTask
from clusterlab.content.tasks.hints import order_hints
from clusterlab.content.tasks.registry import all_tasks
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.courses import dates
from clusterlab.courses.assignments.forms import AssignmentForm
from clusterlab.courses.lifecycle.creation import copy_course
from clusterlab.courses.models import EXAM, FOR_GRADE, FOR_PRACTICE, TASKS, Assignment, Course
from clusterlab.disclosure import withheld_from
from clusterlab.labs.protocol import without_diagnosis
from clusterlab.practice import attempts, task_labs
from clusterlab.runtime.limits import PICTURE_TEXT_BYTES_MAX
from clusterlab.runtime.messaging import publisher
from clusterlab.runtime.models import Link
from simulation.kernel.reasons import Refused
from simulation.lab import commands, queries
from simulation.lab.commands.terminal import Kubectl
from tests.support.server.assignments import (
    DAY_S,
    OTHER,
    Learner,
    form_for,
    saved_rules,
    sees_solution,
    staff_pages,
)
from tests.support.server.candidate import PORT, SELECTOR, TASK, Candidate, run_jobs
from tests.support.server.courses import enroll, new_course, staff_client
from tests.support.server.fake_clock import FakeClock
from tests.support.server.lab_sockets import connect, first_answer
from tests.support.server.sockets import Socket

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
ANSWERS = re.compile(
    b"set selector service|Fix the endpoints first|remove their label|out of the selector"
)
"""Parts of the task's solution, its explanation and each check's last hint."""
PARAMETER = re.compile(r"<(?:\w+:)?(\w+)>")
ALERT = "alert:cant-pay"
RULES = {"attempts_max": 3, "checks_max": 5, "hides_solutions": True}


def graded(**fields: Any) -> Learner:
    return Learner(purpose=FOR_GRADE, graded_since=dates.now(), **fields)


def earlier_practice(browser: Client | None = None, task: str = TASK) -> Candidate:
    """Return a practice attempt that began before any homework was graded."""
    ids = list(Assignment.objects.filter(purpose=FOR_GRADE).values_list("pk", flat=True))
    Assignment.objects.filter(pk__in=ids).update(purpose="")
    practice = Candidate(client=browser, task=task)
    Assignment.objects.filter(pk__in=ids).update(purpose=FOR_GRADE)
    return practice


def is_protected(browser: Client | None = None, task: str = TASK) -> bool:
    practice = earlier_practice(browser, task)
    hints = practice.state()["hints_left"]
    written = len(practice.row.task.texts["en"].hints.items)
    assert (hints, sees_solution(practice)) in ((2, False), (written, True))
    return bool(hints == 2)


def list_routes(resolver: URLResolver, prefix: str = "/") -> Iterator[str]:
    for each in resolver.url_patterns:
        route = f"{prefix}{each.pattern}"
        yield from list_routes(each, route) if isinstance(each, URLResolver) else [route]


def find_leaks(browser: Client, values: dict[str, object], ids: list[str]) -> set[str]:
    """Open every route of the site, once for each attempt, and return the URLs that show an answer."""
    urls = {
        PARAMETER.sub(r"{\1}", route).format_map(
            dict.fromkeys(PARAMETER.findall(route), 1) | values | {"id": id, "attempt_id": id}
        )
        for route in list_routes(get_resolver())
        for id in (ids if "attempts" in route else ids[:1])
    }
    query, leaks = {"k": values["k"], "task": TASK, "copy": TASK}, set()
    for url in sorted(urls):
        response = browser.get(url, query)
        if response.status_code == 405 and url.endswith("/act"):
            response = browser.post(url, {"do": "hint"}, "application/json")
        if ANSWERS.search(response.getvalue()):
            leaks.add(url)
    return leaks


@pytest.mark.parametrize("is_student", [True, False], ids=["student", "visitor"])
def test_no_route_gives_away_a_protected_task(is_student: bool) -> None:
    learner = Learner()
    current = (learner.start() if is_student else Candidate()).open()
    for _ in range(3):
        current.act("hint")
    finished = []
    for mode in ("practice", "exam"):
        attempt = attempts.start_attempt(current.attempt.person, mode, [all_tasks()[TASK]])
        attempts.finish(attempt)
        finished.append(attempt.id)
    link = current.row.link
    assert link is not None
    values = {
        "course_id": learner.student.course_id,
        "assignment_id": learner.assignment.pk,
        "student_id": learner.student.pk,
        "lab_id": link.lab_id,
        "k": link.secret,
        "name": TASK,
        "language": "en",
    }
    assert find_leaks(current.client, values, [current.id, *finished]) == {
        *(f"{current.url}/1{part}" for part in ("", "/state", "/act")),
        *(f"/tasks/attempts/{id}/results" for id in finished),
    }

    opened = current.row.hints
    Assignment.objects.update(purpose=FOR_GRADE, graded_since=dates.now())

    assert find_leaks(current.client, values, [current.id, *finished]) == set()
    assert current.row.hints == opened > 2 and not sees_solution(current)


def test_a_protected_cluster_does_not_open_as_a_free_lab(clock: FakeClock) -> None:
    graded()
    visitor = Candidate().open()
    browser, (lab, key) = (
        visitor.client,
        visitor.state()["lab"]["ws"].removeprefix("/ws").split("?"),
    )
    assert browser.get(f"{lab}?{key}").status_code == 403
    assert browser.post(f"{lab}/what-if?{key}", {"at": 0}).status_code == 403
    visitor.act("submit")
    run_jobs("tasks")
    assert "Open my cluster" not in browser.get(f"{visitor.url}/results").text
    assert browser.post(f"{visitor.url}/1/reopen").status_code == 403

    clock.advance(2 * DAY_S)

    assert "Open my cluster" in browser.get(f"{visitor.url}/results").text
    assert browser.post(f"{visitor.url}/1/reopen").status_code == 302
    assert browser.get(f"{lab}?{key}").status_code == 200


def test_protection_covers_visitors_and_its_own_students_only(settings: Any) -> None:
    learner, (_, outsider) = graded(title="Week 4"), enroll(new_course())
    assert is_protected(learner.client) and is_protected()
    assert not is_protected(outsider) and not is_protected(task=OTHER)
    assert not re.search("Week 4|Cloud Computing", str(Candidate().state()))

    settings.OPEN_PRACTICE = True

    assert is_protected(learner.client) and not is_protected()


def list_protected_days(clock: FakeClock, person: int | None, name: str = TASK) -> list[int]:
    """Return the days, counting from 1, at whose noon a task's cause is withheld. The clock ends where it began."""
    days = []
    for day in range(1, 61):
        clock.advance((day - 0.5) * DAY_S)
        days += [day] * bool(withheld_from(person, name).cause)
        clock.advance((0.5 - day) * DAY_S)
    return days


def between(first: int, last: int) -> list[int]:
    return list(range(first, last + 1))


@pytest.mark.parametrize("rules", [{"purpose": FOR_GRADE}, {"kind": EXAM, "hides_solutions": True}])
def test_students_are_protected_from_saving_and_visitors_in_the_last_two_weeks(
    clock: FakeClock, rules: dict[str, Any]
) -> None:
    student = Learner(items=[TASK, ALERT], **rules).student.person_id
    Assignment.objects.update(
        opens_at=dates.now() + timedelta(20), due_at=dates.now() + timedelta(21)
    )

    assert list_protected_days(clock, student) == between(1, 21)
    assert list_protected_days(clock, None) == between(8, 21)
    assert list_protected_days(clock, student, ALERT) == between(14, 21)
    assert list_protected_days(clock, None, ALERT) == between(14, 21)


def test_one_students_extension_protects_the_task_from_everyone(clock: FakeClock) -> None:
    learner = graded(hides_solutions=True)
    late, _ = enroll(learner.student.course)
    extension = learner.assignment.adjustments.create(
        student=late, due_at=dates.now() + timedelta(30)
    )

    assert list_protected_days(clock, learner.student.person_id) == between(1, 30)
    assert list_protected_days(clock, None) == [1, *between(17, 30)]

    extension.is_excused = True
    extension.save()
    assert list_protected_days(clock, learner.student.person_id) == [1]


def test_homework_without_a_due_date_leaves_visitors_alone_after_two_weeks(
    clock: FakeClock,
) -> None:
    student = graded().student.person_id
    Assignment.objects.update(due_at=None)

    assert list_protected_days(clock, student) == between(1, 60)
    assert list_protected_days(clock, None) == between(1, 14)


def test_a_reason_has_a_date_unless_it_would_point_at_an_exam() -> None:
    soon = {"opens_at": dates.now() + timedelta(hours=1), "items": [TASK, ALERT]}
    homework = graded(**soon).student.person_id
    exam = Learner(kind=EXAM, hides_solutions=True, **soon).student.person_id

    assert "closed until at least" in withheld_from(homework, ALERT).solution
    assert withheld_from(exam, TASK) == withheld_from(homework, TASK)
    assert not re.search(r"\d", str(withheld_from(exam, TASK)) + str(withheld_from(exam, ALERT)))

    Assignment.objects.update(is_released=True)
    assert not withheld_from(exam, TASK).solution


@pytest.mark.parametrize("model", [Assignment, Course])
def test_nothing_in_the_trash_protects(model: type[Assignment | Course]) -> None:
    graded()
    model.objects.update(deleted_at=dates.now())
    assert not is_protected()


def test_protection_covers_a_copys_relatives_but_not_its_authors_preview() -> None:
    copy, sibling, other = (
        AuthoredTask.objects.create(copied_from=e).name for e in (TASK, TASK, "")
    )
    student, author = graded(items=[copy]).student.person_id, Candidate().attempt.person_id
    assert is_protected() and withheld_from(student, sibling).cause
    assert not withheld_from(student, other).cause and not withheld_from(author, copy).cause


def test_a_fix_in_the_third_of_four_hints_is_withheld_too() -> None:
    task = all_tasks()["survive-any-node"]
    assert "kubectl scale" in str(task.texts["en"].hints.items[:-1])
    assert "kubectl scale" not in str(order_hints(task, "en", None, is_protected=True))


def test_a_students_two_hints_move_on_to_the_check_that_still_fails() -> None:
    learner = graded(**RULES).start().open()
    learner.act("hint")
    before = learner.act("hint")["hints"]
    assert "selector" in str(before) and "targetPort" not in str(before)

    learner.run(SELECTOR)
    learner.act("check")
    run_jobs("tasks")

    after = learner.state()["hints"]
    assert "targetPort" in str(after) and "selector" not in str(after)
    assert len(after) == learner.row.hints == 2


def test_the_gradebook_counts_the_hints_that_were_shown() -> None:
    learner = graded(**RULES).start()
    assert " hint" not in staff_pages(learner.student, learner.assignment)[0]
    for _ in range(2):
        learner.start()
        assert [len(learner.act("hint")["hints"]) for _ in range(4)] == [1, 2, 2, 2]
        assert learner.act("submit")["last_hint_withheld"]
    assert "· 4 hints" in staff_pages(learner.student, learner.assignment)[0]


def test_practice_has_no_rules_and_offers_the_defaults_for_grading() -> None:
    form = form_for(TASKS, purpose=FOR_PRACTICE, **RULES | {"checks_max": -1})
    assert saved_rules(form) == {} and not is_protected(enroll(form.course)[1])
    shown = AssignmentForm(course=form.course, instance=form.instance)
    assert {name: shown[name].value() for name in RULES} == RULES
    assert saved_rules(form_for(TASKS, form.instance, **RULES)) == RULES
    assert form.instance.purpose == ""


def test_only_homework_that_asks_for_it_is_protected() -> None:
    saved_rules(form_for(TASKS, **RULES))
    saved_rules(form_for(EXAM, purpose=FOR_GRADE))
    assert not is_protected()
    assert form_for(TASKS, purpose="fun").errors == {"purpose": ["Choose practice or graded."]}


def test_an_edit_keeps_the_protections_start_and_a_copy_restarts_it(clock: FakeClock) -> None:
    course = new_course()
    staff, fields = staff_client(course), {"kind": TASKS, "tasks": [TASK], "purpose": FOR_GRADE}
    for _ in range(2):
        staff.post(f"{course.url}/assignments/new", fields)
        clock.advance(7 * DAY_S - 600)
    url = f"{course.url}/assignments/{course.assignments.get().pk}"
    for edit in (fields, {"kind": TASKS, "tasks": [TASK]}):
        assert staff.post(url, edit).status_code == 302 and is_protected()
    clock.advance(DAY_S)
    assert not is_protected()
    copy_course(course.staff.get().user, course, "Next term", 0)
    assert is_protected()

    staff.post(url, fields | {"purpose": FOR_PRACTICE})
    assert "“Fix a Service” to Practice" in staff.get(f"{course.url}/log").text


@pytest.mark.parametrize("is_student", [True, False], ids=["student", "visitor"])
def test_a_protected_lab_refuses_to_diagnose(is_student: bool) -> None:
    learner = graded()
    current = (learner.start() if is_student else Candidate()).open()
    link = current.row.link
    assert link is not None
    watcher = Link.objects.create(lab=link.lab, role=Link.VIEWER)
    for each, question in (
        *((link, {"ask": name}) for name in ("request", "why", "download", "senders")),
        (watcher, {"ask": "why"}),
    ):
        answer = async_to_sync(first_answer)(each, question | {"id": "q1"})
        assert answer["reason"]["key"] == "homework-no-diagnosis"
    for route in ("chaos", "trace/1/0", "why", "rematch"):
        assert current.client.get(f"/lab/{link.lab_id}/{route}?k={link.secret}").status_code == 403
    lab = open_sandbox(current.row.work.start_snapshot, {}).lab
    lab.submit(Kubectl(("bash", "-c", "sleep 1; request web; trace")), "c1", "me")
    lab.advance(lab.now + 3_000)
    output = str(lab.sessions.output_since("c1", 0))
    assert "request: not available" in output and "trace: not available" in output

    Assignment.objects.update(purpose="")
    assert not task_labs.load_protection(link).is_on


def test_the_inspector_gets_no_diagnosis_from_a_protected_lab() -> None:
    row = Candidate().open().row
    lab = row.work.start_snapshot.thaw()
    key = "{ns}/{app}".format(**row.task.variables)
    question = {"ask": "object", "kind": "Service", "key": key}
    assert "other-labels" in str(queries.answer(lab, question))

    answer = queries.answer(lab, without_diagnosis(question | {"plain": False}))

    assert "other-labels" not in str(answer) and answer["network"]["ready"]["count"] == 0


@pytest.mark.parametrize("verb", ["request", "trace"])
def test_a_lab_that_opened_before_its_protection_refuses_diagnoses_in_any_line(verb: str) -> None:
    lab = Candidate().open().row.work.start_snapshot.thaw()
    refusal = f"{verb}: not available"
    lines = ("X", "true; X", "X | cat", "(X)", "echo $(X)", "eval X", "bash -c 'X'", "sleep 2; X")
    for number, each in enumerate((*lines, "echo X > ask.sh; sleep 2; bash ask.sh")):
        line, id = each.replace("X", f"{verb} web"), f"c{number}"
        answer = queries.answer(lab, without_diagnosis({"ask": "line", "line": line}))
        assert answer["waits"] or refusal in str(answer), line

        sent = without_diagnosis({"do": "kubectl", "argv": ["bash", "-c", line], "plain": False})
        journaled = json.dumps(commands.to_json(commands.parse(sent)))
        lab.submit(commands.parse(json.loads(journaled)), id, "me")
        lab.advance(lab.now + 3_000)
        assert refusal in str(lab.sessions.output_since(id, 0)), line

    assert refusal not in str(queries.answer(lab, {"ask": "line", "line": f"{verb} web"}))


def test_a_loop_that_started_before_the_protection_is_no_longer_shown() -> None:
    lab = Candidate().open().row.work.start_snapshot.thaw()
    loop = {"do": "kubectl", "argv": ["bash", "-c", "while true; do trace web; sleep 1; done"]}
    lab.submit(commands.parse(loop), "before", "me")
    lab.submit(commands.parse(without_diagnosis(loop)), "after", "me")
    lab.advance(lab.now + 3_000)

    with pytest.raises(Refused, match="homework-no-diagnosis"):
        queries.answer(lab, without_diagnosis({"ask": "session", "session": "before"}))
    answer = queries.answer(lab, without_diagnosis({"ask": "session", "session": "after"}))
    assert "trace: not available" in str(answer)


def test_a_protected_survival_challenge_keeps_its_chaos_test() -> None:
    learner = graded(items=["survive-any-node"]).start("survive-any-node").open()
    link = learner.row.link
    assert link is not None
    assert learner.client.get(f"/lab/{link.lab_id}/chaos?k={link.secret}").status_code == 200


def test_practice_leads_a_student_to_their_open_homework(clock: FakeClock) -> None:
    def is_led(learner: Learner, task: str = TASK) -> bool:
        response = learner.client.post("/tasks/start", {"mode": "practice", "task": task})
        return bool(response["Location"] == f"{learner.page}?from=practice")

    learner, finished = graded(), graded(attempts_max=1).start().open()
    assert is_led(learner) and "so start it here" in learner.read(f"{learner.page}?from=practice")
    assert not is_led(learner, OTHER) and not is_led(Learner())
    assert not is_led(graded(opens_at=dates.now() + timedelta(hours=1)))
    assert is_led(finished)
    finished.act("submit")
    assert not is_led(finished)
    clock.advance(2 * DAY_S)
    assert not is_led(learner)


def test_the_grade_page_shows_practice_on_a_graded_task() -> None:
    learner = graded().start().open()
    assert "Practice on these" not in staff_pages(learner.student, learner.assignment)[1]
    practice = earlier_practice(learner.client).open()
    assert f'"{learner.page}"' in learner.read(f"{practice.url}/1")
    practice.run(SELECTOR, PORT)
    for action in ("hint", "hint", "submit"):
        practice.act(action)
    run_jobs("tasks")

    page = staff_pages(learner.student, learner.assignment)[1]

    assert "Attempts: 1 · Hints: 2" in page and "Solved in practice first" in page


async def read_next(socket: Socket, kind: str) -> dict[str, Any]:
    while (message := await socket.receive_json_from())["t"] != kind:
        pass
    return message


async def join(link: Link) -> Socket:
    socket = await connect(link)
    await socket.send_json_to({"id": "joined"})
    await read_next(socket, "refused")
    return socket


@pytest.mark.parametrize("padding", [0, PICTURE_TEXT_BYTES_MAX], ids=["text", "compressed"])
def test_a_lab_that_began_before_the_protection_sends_no_causes(padding: int) -> None:
    graded()
    link = earlier_practice().open().row.link
    tables = {"harm": {"node": {}}, "pod": {"web": {"name": "x" * padding}}}
    changes = [[name, "new", None, {}] for name in tables]
    tables["call"] = {"web": {"cause": "policy"}}
    changes.append(["call", "web", None, {"cause": "policy"}])

    async def relay():
        socket, received = await join(link), []
        for frame in (
            {"t": "snapshot", "epoch": 1, "seq": 1, "state": tables},
            {"t": "delta", "epoch": 1, "base": 1, "seq": 2, "d": changes},
        ):
            publisher.publish([publisher.encode_message(link.lab_id, frame)])
            while not received or received[-1]["t"] != frame["t"]:
                raw = await socket.receive_from()
                received.append(json.loads(raw if isinstance(raw, str) else zlib.decompress(raw)))
        await socket.disconnect()
        return {each["t"]: each for each in received}

    frames = async_to_sync(relay)()

    assert frames["snapshot"]["state"] == {"pod": tables["pod"], "call": {"web": {"cause": ""}}}
    assert frames["delta"]["d"] == [changes[1], ["call", "web", None, {"cause": ""}]]
