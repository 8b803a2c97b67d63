"""The administrators' status page. courses/test_rights.py checks who can open it."""

import re

import pytest
from django.utils.html import strip_tags

from clusterlab.chaos import jobs, storage
from clusterlab.classroom.library import check_jobs
from clusterlab.courses.models import EXAM, AssignedAttempt, Submission
from clusterlab.jobs import lease, queues, worker
from clusterlab.jobs.models import CANCELED, GRADING, HEAVY
from clusterlab.labs import traffic
from clusterlab.practice.models import Attempt
from clusterlab.runtime.failover import ownership
from clusterlab.runtime.labs.lifecycle import open_lab
from tests.support.server.courses import assign, enroll, new_course

pytestmark = pytest.mark.django_db(transaction=True)
URL = "/teach/status"


def text_of(response):
    return " ".join(strip_tags(response.content.decode().replace("<", " <")).split())


def cancel_forms(client):
    pattern = r'name="lab" value="(.*?)">.*?name="job" value="(.*?)"'
    found = re.findall(pattern, client.get(URL).content.decode())
    return [{"lab": lab, "job": job} for lab, job in found]


def test_an_idle_site_without_workers_shows_what_is_missing(admin_client):
    text = text_of(admin_client.get(URL))
    for expected in ("The tasks queue is stalled", "No host is running", "Nobody is taking an"):
        assert expected in text


@pytest.mark.parametrize(("seconds", "shown"), [(0.03, "≤ 50 ms"), (2, "≤ 2.5 s"), (11, "> 10 s")])
def test_latency_ignores_the_slowest_click_in_twenty(admin_client, clock, seconds, shown):
    process = traffic.Traffic()
    for each in [seconds] * 19 + [20]:
        process.start_click("lab", "")
        clock.advance(each)
        process.finish_click("lab", "{}")
    process.report()

    assert admin_client.get(URL).context["latency"] == shown


def test_exams_are_grouped_by_assignment(admin_client, clock):
    course = new_course("Cloud Computing")
    exam = assign(course, EXAM, title="Midterm")
    for minutes in (30, 45):
        student, _ = enroll(course, f"Student {minutes}")
        attempt = Attempt.objects.create(person=student.person, mode="exam", limit_s=60 * minutes)
        submission = Submission.objects.create(student=student, assignment=exam)
        AssignedAttempt.objects.create(attempt=attempt, submission=submission)
    Attempt.objects.create(person=student.person, mode="exam", limit_s=1200)
    clock.advance(600)

    assert "Midterm Cloud Computing 2 35 min Practice exam 1 10 min" in text_of(
        admin_client.get(URL)
    )


def test_only_heavy_jobs_can_be_canceled(admin_client, admin_user, clock):
    ownership.renew_leases([], "host")
    worker.pulse({GRADING, HEAVY})
    check = check_jobs.start(admin_user.pk, "cue", {})
    grade = queues.enqueue("practice.grade", queue=GRADING)
    lease.claim(HEAVY)
    clock.advance(3)

    text = text_of(admin_client.get(URL))
    assert "classroom.check_sheet Running now · 3 s · heavy · admin" in text
    assert "practice.grade Waiting for a worker · 3 s · tasks" in text
    assert "stalled" not in text
    (form,) = cancel_forms(admin_client)
    assert "was canceled" in text_of(admin_client.post(URL, form, follow=True))
    assert "already ended" in text_of(admin_client.post(URL, form, follow=True))
    admin_client.post(URL, {"job": grade.id})
    assert (queues.find(check).error, queues.find(grade.id).error) == (CANCELED, "")


def test_a_chaos_test_is_canceled_even_if_it_has_moved_on_to_its_next_step(admin_client):
    lab = open_lab().lab_id
    jobs.start_test(lab)
    (form,) = cancel_forms(admin_client)
    worker.run_next(HEAVY)
    assert queues.find(form["job"]) is None and storage.load(lab).current.is_running

    admin_client.post(URL, form)

    assert storage.load(lab).current.is_canceled
    assert not queues.due()
