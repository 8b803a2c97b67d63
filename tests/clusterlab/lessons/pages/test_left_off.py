"""The home page's next step follows a learner's real work, in lessons, tasks, jobs and alerts."""

import pytest
from django.test import Client
from django.utils import timezone
from django.utils.html import strip_tags

from clusterlab.content.lessons.parts import SHOP_JOB_NAMES
from clusterlab.lessons.models import Run
from clusterlab.on_call.models import Investigation
from clusterlab.practice.models import Attempt
from clusterlab.runtime.labs.lifecycle import open_lab
from tests.support.server.candidate import Candidate
from tests.support.server.learner import Learner

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SURVIVAL = "survive-any-node"
EARLIER, LATER = "you-only-say-how-many", "the-way-in-from-outside"
TYPED = [{"at": 0, "line": "kubectl get pods", "file": ""}]
WIN = {"points": 1, "checks": {}}


def next_step(client: Client) -> str:
    """Return the address or the task of the home page's only main button."""
    step = client.get("/").context["step"]
    return str(step.fields.get("task") or step.start or step.href)


def take_alert(client: Client) -> str:
    url = client.post("/on-call").url
    Investigation.objects.update(link=open_lab())
    return str(url)


def work_on(client: Client, lesson: str, is_done: bool = False) -> None:
    client.post(f"/lesson/{lesson}/start", {"resume": "1"})
    run = Run.objects.get(lesson=lesson)
    run.commands = ["kubectl get pods"]
    if is_done:
        run.step, run.done_at = "", timezone.now()
    run.save()


def test_the_next_step_is_what_the_learner_worked_on_last(client: Client) -> None:
    work_on(client, EARLIER)
    assert next_step(client) == f"/lesson/{EARLIER}"
    assert 'id="home-cluster"' in client.get("/").text

    task = Candidate(client=client, task=SURVIVAL)
    task.attempt.tasks.update(commands=TYPED)
    assert next_step(client) == task.url

    alert = take_alert(client)
    Investigation.objects.update(hints=1)
    assert next_step(client) == alert
    assert f'href="{alert}">Continue: ' in client.get("/on-call").text

    exam = Candidate("exam", client)
    assert next_step(client) == f"/lesson/{EARLIER}"
    assert 'id="home-cluster"' not in client.get("/").text
    exam.act("submit")

    Investigation.objects.update(link=None)
    assert next_step(client) == task.url

    task.attempt.tasks.update(best_win=WIN)
    assert next_step(client) == f"/lesson/{EARLIER}"
    assert "Tasks 1 / " in strip_tags(client.get("/learned").text)


def test_looking_at_something_does_not_replace_an_unfinished_lesson(client: Client) -> None:
    work_on(client, EARLIER)

    Candidate(client=client, task=SURVIVAL)
    Candidate(client=client, task=SHOP_JOB_NAMES[0])
    Candidate(client=client, day="saturday")
    take_alert(client)
    client.post("/lesson/apply-a-manifest/start")

    assert next_step(client) == f"/lesson/{EARLIER}"
    assert not client.get("/").context["courses"][0]["is_folded"]


def test_without_any_work_the_next_step_is_what_was_opened_last() -> None:
    learner = Learner()
    learner.begin()

    assert next_step(learner.client) == learner.lesson


def test_finishing_an_older_lesson_leads_back_to_the_one_that_it_interrupted(
    client: Client,
) -> None:
    work_on(client, LATER)
    work_on(client, EARLIER)
    work_on(client, LATER, is_done=True)

    assert next_step(client) == f"/lesson/{EARLIER}"


def test_a_job_leads_to_the_next_one_past_a_lesson_that_was_only_opened(client: Client) -> None:
    client.post("/lesson/apply-a-manifest/start")
    Candidate(client=client, task=SHOP_JOB_NAMES[0]).attempt.tasks.update(won_shop="# Mine")
    Attempt.objects.update(finished_at=timezone.now())
    client.post("/night", {"after": SHOP_JOB_NAMES[0]})
    Investigation.objects.update(answer={}, ended_at=timezone.now())

    assert next_step(client) == SHOP_JOB_NAMES[1]
