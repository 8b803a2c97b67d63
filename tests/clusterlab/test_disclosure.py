"""Every kind of exercise, from every entrance, under every protection: no answer leaks, and every next step opens."""

import html
import json
import re
from datetime import timedelta

import pytest
from django.test import Client
from msgspec.structs import replace

from clusterlab.accounts.models import Person
from clusterlab.content.tasks.registry import all_tasks
from clusterlab.content.tasks.schema import Task
from clusterlab.courses import dates
from clusterlab.courses.models import EXAM, FOR_GRADE, Course, Student
from clusterlab.courses.views.student_data import _collect
from clusterlab.disclosure import disclose
from clusterlab.labs.protocol import without_diagnosis
from clusterlab.practice import attempts, task_labs
from clusterlab.practice.kinds import KINDS
from clusterlab.practice.models import PRACTICE, Attempt
from simulation.lab import queries
from tests.support.server.assigned_alerts import ALERT, finish_jobs
from tests.support.server.assignments import OTHER, form_for
from tests.support.server.candidate import TASK, Candidate, run_jobs
from tests.support.server.courses import assign, enroll, new_course
from tests.support.server.html_forms import read_forms
from tests.support.server.migrations import migrate_again

pytestmark = [pytest.mark.slow, pytest.mark.spread, pytest.mark.django_db(transaction=True)]

FIRST_JOB, SECOND_JOB, SURVIVAL = "ship-the-shop", "expose-the-shop", "survive-any-node"
EXERCISES = {
    "task": (TASK, TASK),
    "survival": (SURVIVAL, SURVIVAL),
    "job": (SECOND_JOB, FIRST_JOB),
    "alert": (ALERT, ALERT),
    "day": ("saturday", TASK),
}
"""By kind, the exercise that is started, and the one that a course withholds. No course can assign a day."""
ENTRANCES = {
    "task": ("practice", "missed", "practice exam", "homework", "exam"),
    "survival": ("practice", "missed", "homework", "exam"),
    "job": ("practice", "known shop", "missed", "homework", "exam"),
    "alert": ("on call", "shared link", "homework", "exam"),
    "day": ("week",),
}
PROTECTIONS = ("none", "homework", "extension", "coming exam", "running exam", "visitor")
ASSIGNED = ("homework", "exam")


def protect(course: Course, name: str, how: str) -> None:
    graded = {"items": [name], "purpose": FOR_GRADE, "hides_solutions": True}
    exam = {"kind": EXAM, "items": [name], "hides_solutions": True, "minutes": 30}
    if how in ("homework", "visitor"):
        assign(course, **graded)
    elif how == "extension":
        late, due_at = enroll(course)[0], dates.now() + timedelta(1)
        assign(course, due_in_days=-1, **graded).adjustments.create(student=late, due_at=due_at)
    elif how == "coming exam":
        assign(course, opens_at=dates.now() + timedelta(6), **exam)
    elif how == "running exam":
        # In another course, so that only its being taken withholds anything.
        other = new_course()
        page = f"/courses/{other.id}/assignments/{assign(other, **exam).pk}"
        assert enroll(other)[1].post(f"{page}/start").status_code == 302


def person_of(browser: Client) -> Person:
    return Candidate(client=browser, task=OTHER).attempt.person


def enter(browser: Client, student: Student, name: str, entrance: str):
    """Return the response to starting an exercise."""
    if entrance in ASSIGNED:
        fields = {"kind": EXAM, "minutes": 30, "is_released": True} if entrance == "exam" else {}
        work = assign(student.course, items=[name], **fields)
        return browser.post(
            f"/courses/{work.course_id}/assignments/{work.pk}/start", {"task": name}
        )
    if entrance == "missed":
        earlier = attempts.start_attempt(person_of(browser), PRACTICE, [all_tasks()[name]])
        attempts.finish(earlier)
        return browser.post("/tasks/start", {"mode": EXAM, "from": earlier.id})
    if entrance == "practice exam":
        attempt = attempts.start_attempt(person_of(browser), EXAM, [all_tasks()[name]], 600)
        return browser.get(f"/tasks/attempts/{attempt.id}")
    url, form = {
        "practice": ("/tasks/start", {"mode": "practice", "task": name}),
        "known shop": ("/tasks/start", {"mode": "practice", "task": name, "known": "1"}),
        "on call": ("/on-call", {"alert": "cant-pay"}),
        "shared link": ("/on-call/cant-pay/7", {}),
        "week": ("/week/start", {"day": name}),
    }[entrance]
    response = browser.post(url, form)
    # Practice leads a student to their open homework.
    page, is_led, _ = response.get("Location", "").partition("?from=practice")
    return browser.post(f"{page}/start", {"task": name}) if is_led else response


def letters(text: str) -> str:
    """Return a text's letters and digits, without the markup and the escapes that a response adds."""
    return re.sub(r"\\u[0-9A-Fa-f]{4}|\\n|<[^>]*>|\W", "", html.unescape(text))


def answer_of(task: Task) -> str:
    """Return something that only appears in an exercise's answer."""
    if task.shop_job:
        return letters(all_tasks()[FIRST_JOB].files["solution.yaml"])
    return letters(max((piece[1] for piece in task.texts["en"].solution.text[0]), key=len))


def work_through(browser: Client, attempt: Attempt) -> list[str]:
    """Open an attempt's task, ask for all the help there is, and submit. Return everything that the learner got."""
    url = f"/tasks/attempts/{attempt.id}/1"
    seen = [browser.get(url).text]
    run_jobs("tasks")
    row = attempt.tasks.get()
    lab = row.work.start_snapshot.thaw()
    seen += [*lab.world.outside.files.values(), browser.get(url).text]
    for do in ("hint",) * 5 + ("submit",):
        seen.append(browser.post(f"{url}/act", {"do": do}, "application/json").text)
    if row.name == TASK and row.withheld.cause and attempt.mode != EXAM:
        assert task_labs.load_protection(row.link).is_on
        service = {
            "ask": "object",
            "kind": "Service",
            "key": "{ns}/{app}".format(**row.task.variables),
        }
        assert "other-labels" not in str(queries.answer(lab, without_diagnosis(service)))
    finish_jobs()
    seen.append(browser.get(f"/tasks/attempts/{attempt.id}/results").text)
    if row.is_alert:
        seen.append(browser.get(f"/on-call/{row.investigation.pk}", follow=True).text)
    return seen


def follow_next_steps(browser: Client, attempt: Attempt) -> None:
    url = f"/tasks/attempts/{attempt.id}/results"
    main = browser.get(url).text.partition("<main")[2].partition("</main>")[0]
    for link in set(re.findall(r'href="(/[^"#]*)', main)):
        assert browser.get(html.unescape(link), follow=True).status_code == 200, link
    # A timed attempt would close the others, so it comes last.
    for action, form in sorted(read_forms(main, url), key=lambda each: "from" in each[1]):
        assert browser.post(action, form, follow=True).status_code == 200, (action, form)


def test_the_table_has_every_kind() -> None:
    assert set(EXERCISES) == set(ENTRANCES) == set(KINDS)


@pytest.mark.parametrize(
    ("kind", "entrance", "protection"),
    [
        # A kind's entrances take turns with the protections, and the soak tries the other pairs.
        pytest.param(kind, entrance, protection, marks=pytest.mark.soak if turn % 3 else ())
        for kind, entrances in ENTRANCES.items()
        for first, entrance in enumerate(entrances)
        for turn, protection in enumerate(PROTECTIONS[: 2 if kind == "day" else None], first)
        if not (protection == "visitor" and entrance in ASSIGNED)
    ],
)
def test_no_withheld_answer_leaks_and_every_next_step_opens(
    kind: str, entrance: str, protection: str
) -> None:
    name, withheld = EXERCISES[kind]
    student, browser = enroll(new_course())
    protect(student.course, withheld, protection)
    browser = Client() if protection == "visitor" else browser
    is_protected = protection != "none" and kind != "day"

    response = enter(browser, student, name, entrance)

    if kind == "alert" and entrance not in ASSIGNED:
        assert response.status_code == (403 if is_protected else 302)
        return
    if entrance == "missed" and not KINDS[kind].fits_exam:
        assert response.status_code == 404
        return
    attempt = Attempt.objects.get(pk=response["Location"].split("/")[3])
    seen = work_through(browser, attempt)
    seen.append(json.dumps(_collect(student), default=str))
    row = attempt.tasks.get()
    assert row.kind == kind
    shown = letters(" ".join(seen))
    assert (answer_of(row.task) in shown) != is_protected
    # An alert offers its repair among many wrong ones.
    if is_protected and not row.is_alert:
        assert letters(max(row.task.definition.solution, key=len)) not in shown
    follow_next_steps(browser, attempt)


def test_an_exam_refuses_a_job_that_starts_from_another_jobs_solution() -> None:
    opens = {"opens_day": "2090-01-01"}
    assert form_for(EXAM, tasks=[FIRST_JOB], **opens).is_valid()
    assert "can’t be on an exam" in str(
        form_for(EXAM, tasks=[FIRST_JOB, SECOND_JOB], **opens).errors
    )


def test_a_stored_exam_with_two_jobs_does_not_hand_out_the_first_answer() -> None:
    student, browser = enroll(new_course())
    exam = assign(student.course, EXAM, [FIRST_JOB, SECOND_JOB], minutes=30)

    browser.post(f"/courses/{exam.course_id}/assignments/{exam.pk}/start")

    assert Attempt.objects.get().tasks.get(number=2).task.files["shop.yaml"] == ""


def test_a_site_that_hides_solutions_hides_the_one_that_a_job_starts_from(settings) -> None:
    settings.HIDE_SOLUTIONS = True

    assert Candidate(task=SECOND_JOB).row.task.files["shop.yaml"] == ""


def test_a_task_that_only_has_a_jobs_name_gives_no_job_away() -> None:
    student, _ = enroll(new_course())
    protect(student.course, FIRST_JOB, "homework")
    job, namesake = all_tasks()[SECOND_JOB], replace(all_tasks()[TASK], name=SECOND_JOB)

    withheld = disclose(student.person_id, [job, namesake])

    assert [bool(each.solution) for each in withheld] == [True, False]


def test_an_edit_to_an_alert_does_not_change_an_attempt_at_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    student, browser = enroll(new_course())
    browser.get(enter(browser, student, ALERT, "homework")["Location"])
    investigation = Attempt.objects.get().tasks.get().investigation
    case = investigation.case

    monkeypatch.setattr("clusterlab.on_call.models.load_case", lambda *_: 1 / 0)

    assert investigation.case == case and case.cause == investigation.cause


def test_stored_attempts_get_their_kinds() -> None:
    student, browser = enroll(new_course())
    stored = {"task", "survival", "job", "alert", "day"}
    for kind in sorted(stored):
        entrance = "homework" if kind == "alert" else ENTRANCES[kind][0]
        enter(browser, student, EXERCISES[kind][0], entrance)

    migrate_again("practice", "0011_kind")

    kinds = dict(Attempt.objects.values_list("tasks__kind", "tasks__name"))
    assert kinds.keys() == stored and kinds["job"] == SECOND_JOB
