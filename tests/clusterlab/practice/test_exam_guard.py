"""What the server refuses during an exam, whatever the page sends."""

import json
from typing import Any

import pytest
from asgiref.sync import sync_to_async
from django.test import Client
from django.utils import timezone

from clusterlab.accounts import visitors
from clusterlab.accounts.models import ApiKey, Person
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.labs import examinee
from clusterlab.labs.protocol import build_host_message
from clusterlab.lessons.models import Run
from clusterlab.practice.models import EXAM, Attempt
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs.lifecycle import open_lab
from clusterlab.runtime.messaging import mailbox
from clusterlab.runtime.models import Lab, Link
from simulation.kernel.reasons import Refused
from simulation.lab import queries
from simulation.lab.commands.terminal import Kubectl
from tests.support.server.candidate import Candidate, run_jobs
from tests.support.server.lab_sockets import first_answer
from tests.support.server.learner import Learner

pytestmark = pytest.mark.django_db(transaction=True)
HOST_QUERIES = ("history", "moment", "node", "subscribe")
EXPLANATIONS = sorted({*queries._QUESTIONS, *HOST_QUERIES} - set(examinee.QUERIES))


def exam_link() -> Link:
    return Link.objects.create(lab=open_lab().lab, role=Link.EXAMINEE)


def refusal(message: dict[str, Any], role: str = Link.EXAMINEE) -> str:
    try:
        build_host_message(message | {"id": "m1"}, role, "link:me", "socket")
    except Refused as refused:
        return refused.reason.key
    return ""


def start_attempt(client: Client, mode: str = EXAM) -> Attempt:
    person = Person.of(client.cookies[visitors.COOKIE].value)
    return Attempt.objects.create(person=person, mode=mode, limit_s=7200)


def test_an_examinee_can_use_the_terminal_and_the_editor() -> None:
    messages = [
        *({"ask": each} for each in ("faults", "kinds", "replacement", "session", "yaml")),
        *({"do": each} for each in ("apply", "cancel", "kubectl", "load", "power-on")),
        {"ask": "line", "line": "kubectl logs web | grep request"},
        {"ask": "line", "line": "kubectl logs web | grep -E 'error|request failed'"},
        {"ask": "line", "line": "cat <<EOF\n  requests:\n    request: x\nEOF"},
    ]

    assert [each for each in messages if refusal(each)] == []


def test_everything_else_is_refused_only_for_an_examinee() -> None:
    messages = [
        *({"ask": each} for each in (*EXPLANATIONS, ["line"])),
        *({"do": each} for each in ("visit", "scale", {})),
        {"ask": "why", "do": "kubectl"},
        {"pace": {"paused": True}},
    ]

    assert {"why", "request", "object", "placement", "download"} <= set(EXPLANATIONS)
    assert {refusal(each) for each in messages} == {"exam-terminal-only"}
    assert {refusal(each, Link.OPERATOR) for each in messages} == {""}


def test_the_request_command_is_refused() -> None:
    assert refusal({"ask": "line", "line": " request web | head"}) == "exam-no-trace"


@pytest.mark.slow
def test_no_shell_feature_runs_request_until_the_exam_is_over() -> None:
    learner = Candidate()
    Attempt.objects.update(mode=EXAM)
    learner.open()
    lines = [
        "ls && request web",
        "alias r=request\nr web",
        "r=request; $r web",
        "f() { request web; }; f",
        "echo request web > s.sh; sh s.sh",
        "echo web | xargs request",
        "sh -c 'request web'",
        "eval 'req''uest web'",
        "echo $(request web)",
        "sleep 1; command request web",
    ]
    for line in lines:
        sandbox = open_sandbox(learner.row.work.start_snapshot, {})
        sandbox.lab.submit(Kubectl(("bash", "-c", line)), "c1", "me")
        sandbox.lab.advance(sandbox.lab.now + 3_000)
        assert "during an exam" in str(sandbox.lab.sessions.output_since("c1", 0)), line

    learner.run("bash -c 'request web > trace.txt 2>&1'")
    learner.act("submit")
    run_jobs("tasks")

    replayed = open_sandbox(learner.row.work.final_snapshot, {}).lab
    assert "during an exam" in replayed.world.outside.files["trace.txt"]
    assert queries.answer(replayed, {"ask": "line", "line": "request web"})["stdout"]


async def test_an_examinees_socket_connects_and_refuses_why() -> None:
    link = await sync_to_async(exam_link)()

    answer = await first_answer(link, {"ask": "why", "entry": 1, "id": "q1"})

    assert answer["reason"]["key"] == "exam-terminal-only"


@pytest.mark.parametrize("is_exam", [True, False])
def test_an_exams_frames_and_answers_explain_nothing(is_exam: bool) -> None:
    link, host = exam_link() if is_exam else open_lab(), Host("a")
    host._take(link.lab_id)
    hosted = host.labs[link.lab_id]
    command = {"do": "kubectl", "argv": ["kubectl", "run", "new", "--image=nginx:typo"]}
    mailbox.post(link.lab_id, mailbox.Message("command", "c1", link.actor, "", command))
    host._serve([hosted])
    hosted.universe.advance(hosted.universe.now + 1000)
    hosted.stream.follow(hosted.universe)

    state = hosted.snapshot()["state"]
    curl = {"ask": "line", "line": "curl http://shop.local/"}
    answer = hosted.answer(mailbox.Message("query", "q1", link.actor, "", curl))["body"]

    assert "default/new" in state["pod"]
    leaks = ["story" in state, "nginx:typo" in json.dumps(state), "request" in answer]
    assert leaks == [not is_exam] * 3


def test_an_examinees_link_opens_no_page() -> None:
    link, client = exam_link(), Client(headers={"host": "localhost"})
    url = f"/lab/{link.lab_id}%s?k={link.secret}"

    responses = [
        *(client.get(url % path) for path in ("", "/kubeconfigs", "/shop.zip")),
        *(client.post(url % path) for path in ("/start-over", "/kubeconfig")),
    ]

    assert [each.status_code for each in responses] == [404] * 5
    assert (Lab.objects.count(), ApiKey.objects.count()) == (1, 0)


def test_free_labs_and_kubeconfigs_wait_until_the_exam_is_over() -> None:
    client = Client(headers={"host": "localhost"})
    lab_url = client.post("/")["Location"]
    exam = start_attempt(client)
    pages = ["/", lab_url.replace("?", "/start-over?")]
    kubeconfig = lab_url.replace("?", "/kubeconfig?")

    for url in pages:
        page = client.post(url)
        assert page.status_code == 409
        assert f'href="/tasks/attempts/{exam.id}"' in page.text
    assert "during an exam" in client.post(kubeconfig).text
    assert (Lab.objects.count(), ApiKey.objects.count()) == (1, 0)
    assert client.get(lab_url).status_code == 409
    assert f'href="/tasks/attempts/{exam.id}"' in client.get("/").text
    assert Client(headers={"host": "localhost"}).post("/").status_code == 302

    Attempt.objects.update(finished_at=timezone.now())

    assert [client.post(url).status_code for url in (kubeconfig, *pages)] == [200, 302, 302]


def test_an_exam_leaves_unknown_attempts_not_found_and_finished_tasks_redirecting():
    finished, stranger = Candidate(), Candidate()
    finished.act("submit")
    client = finished.client
    start_attempt(client)

    for url in (stranger.url, "/tasks/attempts/unknown"):
        assert [client.get(f"{url}/{page}").status_code for page in ("1", "results")] == [404, 404]
    response = client.get(f"{finished.url}/1", follow=True)
    assert response.redirect_chain == [(f"{finished.url}/results", 302)]
    assert response.status_code == 409


def test_a_lesson_offers_no_free_play_or_notes_during_an_exam() -> None:
    learner = Learner()
    learner.begin()
    start_attempt(learner.client)

    free, malformed = (
        learner.client.post(f"{learner.lesson}/act", body, "application/json")
        for body in ({"do": "free"}, "[")
    )

    assert free.json()["refused"]["key"] == "exam-running"
    assert malformed.status_code == 400
    assert learner.client.get("/notes").status_code == 409


def test_an_unfinished_task_stays_closed_until_the_exam_is_over() -> None:
    practice = Candidate()
    exam = Candidate("exam", practice.client)

    assert practice.client.get(f"{practice.url}/1").status_code == 409
    assert exam.client.get(f"{exam.url}/1").status_code == 200
    exam.act("submit")
    assert practice.client.get(f"{practice.url}/1").status_code == 200


def test_no_challenge_opens_during_an_exam() -> None:
    learner = Learner()
    learner.begin()
    Run.objects.update(step="reboot", phase="after")
    start_attempt(learner.client)

    assert learner.client.post(f"{learner.lesson}/start", {"challenge": "1"}).status_code == 409
    assert learner.act("next", at="reboot/after").json()["refused"]["key"] == "exam-running"
    assert (Run.objects.get().step, Run.objects.get().awaited) == ("reboot", {})
    assert learner.client.get(learner.lesson).status_code == 200


@pytest.mark.slow
def test_an_open_challenge_waits_until_the_exam_is_over() -> None:
    learner = Learner()
    learner.begin(challenge="1")
    before = Run.objects.get().challenge
    start_attempt(learner.client)

    for action in ("test", "hint", "solution", "watch", "variant", "poll"):
        assert learner.act(action, n=1).json()["refused"]["key"] == "exam-running"
    for path in ("", "/recording/serving"):
        assert learner.client.get(learner.lesson + path).status_code == 409
    assert Run.objects.get().challenge == before

    Attempt.objects.update(finished_at=timezone.now())
    assert learner.act("hint", n=1).json()["challenge"]["hints"]
