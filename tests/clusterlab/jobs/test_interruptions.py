"""Each kind of job is done exactly once, although its worker is killed and its database fails."""

import gzip
import inspect
import json
import os
import signal
from contextlib import suppress

import pytest
from django.db import OperationalError, connection, connections
from django.test import Client

from clusterlab.celery import app
from clusterlab.chaos import jobs as chaos_jobs
from clusterlab.chaos import storage
from clusterlab.classroom.library import check_jobs
from clusterlab.classroom.live import last_tests
from clusterlab.courses import change_log
from clusterlab.courses.models import Change
from clusterlab.jobs import lease, limits, worker
from clusterlab.jobs.kinds import KINDS
from clusterlab.jobs.models import Job
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import challenge, job_queue
from clusterlab.lti import jobs as lti_jobs
from clusterlab.practice import attempts
from clusterlab.practice.models import GRADED
from clusterlab.replays import jobs as replay_jobs
from clusterlab.replays.models import StoredReplay
from clusterlab.runtime import keys
from clusterlab.runtime.labs import recordings
from clusterlab.runtime.models import Lab
from tests.support.server import assignments
from tests.support.server.author import DEFINITION, FILES, Author
from tests.support.server.candidate import Candidate, run_jobs
from tests.support.server.chaos import NODES, Owner
from tests.support.server.classroom import Hall
from tests.support.server.courses import staff_client
from tests.support.server.fake_lms import small_lms  # noqa: F401
from tests.support.server.hand_outs import GOAL, work
from tests.support.server.learner import Learner
from tests.support.server.lms_scores import earn, linked_submission
from tests.support.server.on_call import Responder, link_to
from tests.support.server.replays import Demo, request_replay
from tests.support.server.traces import scale_pay
from tests.support.server.week import win_day

WRITES = ("UPDATE", "INSERT", "DELETE")


def grade():
    learner = Candidate().open()
    learner.act("submit")
    return lambda: (learner.row.status, learner.row.points) == (GRADED, 0)


def challenge_test():
    learner = Learner()
    learner.begin(challenge="1")
    Job.objects.all().delete()
    learner.has_worker = False
    learner.act("test")
    return lambda: challenge.get_attempt(Run.objects.get()).tests == 1


def chaos_test():
    lab = Owner().id
    chaos_jobs.start_test(lab, NODES)
    worker.run_next("heavy")
    return lambda: len({each.id for each in storage.load(lab).current.results}) == 4


def chaos_recording():
    owner = Owner()
    owner.test_nodes()
    url = owner.url(f"chaos/{owner.state()['current']['id']}/0")
    owner.client.get(url)
    return lambda: owner.client.get(url).status_code == 200


def task_lab():
    learner = Candidate()
    attempts.open_task(learner.attempt, 1)
    return lambda: learner.state()["lab"]["id"] == Lab.objects.get().id


def list_of_checks():
    author = Author().record([], ["kubectl run hello --image=nginx:1.27"])
    url = author.post("lab/options")["url"]
    return lambda: "hello" in author.client.get(url).content.decode()


def trace():
    owner, path = scale_pay()
    owner.client.get(owner.url(path))
    return lambda: json.loads(gzip.decompress(owner.client.get(owner.url(path)).content))["steps"]


def authors_check():
    author = Author()
    author.upload()
    author.post("save", {"files": FILES | {"note.txt": "second"}, "base": 1})
    return lambda: (author.result()["published"], author.task.revisions.count()) == (2, 2)


def cue_sheet_check():
    job = check_jobs.start(1, "cue\npower-off worker-9", {})
    return lambda: [each.line for each in check_jobs.problems_of(check_jobs.find(1, job))] == [2]


def class_goal():
    hall = Hall("cue\n")
    mina = hall.join("Mina")
    hall.do("copy", task="", goal=GOAL)
    work(hall, mina, "kubectl run hello --image=nginx:1.27")
    hall.picture()
    return lambda: hall.room.members.get(name="Mina").goals_met == 1


def last_test_recording():
    learner = Learner()
    learner.begin(challenge="1")
    learner.act("test")
    run = Run.objects.get()
    check = next(each["id"] for each in last_tests.describe(run)["checks"] if each["is_played"])
    name = challenge.recording_name(challenge.get_attempt(run).tested, check)
    assert keys.connection().delete(keys.recording(name))
    Job.objects.all().delete()
    last_tests.record.enqueue(run.pk, check, name)
    return lambda: recordings.load(name)


def regrade():
    author = Author()
    author.upload()
    learner = assignments.Learner(items=[author.task.name]).start(author.task.name).open()
    learner.run("kubectl create configmap coffee")
    learner.act("submit")
    run_jobs("tasks")
    author.edit({"task.yaml": DEFINITION.replace("tea", "coffee")})
    course = learner.student.course
    staff_client(course).post(f"{course.url}/assignments/{learner.assignment.pk}/regrade")
    logged = Change.objects.filter(action=change_log.REGRADED)
    return lambda: (learner.grade.points, logged.count()) == (10, 1)


def lms_score(lms):
    earn(linked_submission(lms), 1)
    lti_jobs.work.enqueue()

    def is_done():
        # Celery beat keeps queuing it.
        lti_jobs.work()
        return set(lms.points()) == {10}

    return is_done


def replay():
    demo = Demo()
    demo.do("power-off", node="worker-3")
    request_replay(demo.client, demo.link)
    return lambda: StoredReplay.objects.get().status == StoredReplay.DRAFT


def ready_made_replay():
    replay_jobs.record_ready_made.enqueue("scene-orchestration")
    return lambda: StoredReplay.objects.get().status == StoredReplay.PUBLISHED


def ask(client, url, **body):
    """Ask for a result that a worker computes, and return a function that fetches it."""

    def post():
        return client.post(url, {"id": "1"} | body, "application/json")

    assert post().status_code == 202
    return lambda: json.loads(gzip.decompress(post().content))


def story():
    demo = Demo()
    demo.do("power-off", 420, node="worker-3")
    fetch = ask(demo.client, f"/lab/{demo.link.lab_id}/why?k={demo.link.secret}", about="outage")
    return lambda: "worker-3" in fetch()["steps"][0]["sentences"][0]


def survival_try():
    learner = Candidate(task="survive-any-node").open()
    learner.run(*(f"kubectl scale deployment {each} --replicas=2" for each in ("web", "pay")))
    fetch = ask(learner.client, f"{learner.url}/1/play", do="try")
    return lambda: fetch()["outcome"] == "won" and learner.row.best_win


def shop_frame():
    client = Client()
    win_day(client, "saturday")
    Job.objects.all().delete()
    fetch = ask(client, "/week/frame")
    return lambda: "worker-4" in fetch()["tables"]["node"]


def alert_lab():
    client = Client()
    url = client.post(link_to("cant-pay", "selector-typo")).url
    return lambda: client.get(url).context["page"]["state"]["lab"]["id"] == Lab.objects.get().id


def alert_repair():
    learner = Responder(link_to("cant-pay", "selector-typo"))
    learner.enter("kubectl describe service pay", "kubectl set selector service pay app=pay")
    learner.answer("Service/pay", "Selector:")

    def is_done():
        review = learner.act("poll")["review"]
        return all(review["verdicts"].values()) and review["lines"][1]["marks"] == ["repair"]

    return is_done


def alert_graph():
    learner = Responder(link_to("cant-pay", "selector-typo"))
    fetch = ask(learner.client, f"{learner.url}/graph")
    return lambda: fetch()["routes"]["shop.local/pay"][-1][1] == 100


def alert_rematch():
    learner = Responder(link_to("unhealthy-node", "no-power"))
    learner.review()
    fetch = ask(learner.client, f"{learner.url}/replay", which="rematch")
    return lambda: Lab.objects.get(is_from_task=False).id in fetch()["url"]


STARTS = {
    "authoring.check": authors_check,
    "chaos.record": chaos_recording,
    "chaos.work": chaos_test,
    "classroom.check_sheet": cue_sheet_check,
    "classroom.find_options": list_of_checks,
    "classroom.grade_next_copy": class_goal,
    "classroom.record_test": last_test_recording,
    "courses.regrade": regrade,
    job_queue.TASK_NAME: challenge_test,
    "series.draw_shop": shop_frame,
    "practice.try": survival_try,
    "lti.work": lms_score,
    "on_call.check": alert_repair,
    "on_call.graph": alert_graph,
    "on_call.prepare": alert_lab,
    "on_call.replay": alert_rematch,
    "practice.grade": grade,
    "practice.prepare": task_lab,
    "replays.record": replay,
    "replays.record_ready_made": ready_made_replay,
    "trace.trace": trace,
    "why.replay": story,
}
"""For each kind, a function that queues a job, and returns a check that it was done, and done only once."""


def run_next(queue, interrupt):
    """Run a job, and call `interrupt` before each of its SQL statements."""

    def wrapper(execute, sql, *rest):
        interrupt(sql)
        return execute(sql, *rest)

    held = lease.claim(queue)
    held.renew = lambda: None
    with connection.execute_wrapper(wrapper):
        worker.run(held)


def kill_a_worker(queue):
    """Run the next job in a child process, which is killed just before its first write."""
    connections.close_all()
    if (pid := os.fork()) == 0:
        try:
            run_next(
                queue, lambda sql: sql.startswith(WRITES) and os.kill(os.getpid(), signal.SIGKILL)
            )
        finally:
            os._exit(0)
    assert os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) == -signal.SIGKILL


def fail_a_new_write(queue, failed):
    """Run the next job, and fail one write that hasn't failed before. The last one records that the job has ended."""
    count = len(failed)

    def fail(sql):
        if sql.startswith(WRITES) and sql not in failed and len(failed) == count:
            failed.add(sql)
            raise OperationalError("database is locked")

    with suppress(OperationalError):
        run_next(queue, fail)


# Celery runs Django's system checks as it imports the jobs, and some of those ask the database.
@pytest.mark.django_db
def test_every_kind_of_job_is_interrupted_here():
    app.loader.import_default_modules()

    assert set(STARTS) == set(KINDS)


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
@pytest.mark.filterwarnings("ignore:This process .* is multi-threaded")
@pytest.mark.parametrize("kind", STARTS)
def test_a_job_has_the_same_result_after_a_killed_worker_and_an_error_at_each_write(
    kind, clock, request
):
    start = STARTS[kind]
    is_done_once = start(*map(request.getfixturevalue, inspect.signature(start).parameters))
    first, failed = Job.objects.filter(ended_at=None).first(), set()
    assert first.task == kind

    kill_a_worker(first.queue)
    while Job.objects.filter(id=first.id, ended_at=None).update(tries=1):
        clock.advance(limits.LEASE_S + 1)
        fail_a_new_write(first.queue, failed)
    keys.connection().delete("tasks", *keys.connection().keys(keys.queue_woken("*")))
    clock.advance(limits.LEASE_S + 1)
    run_jobs("tasks")

    assert failed and not Job.objects.filter(ended_at=None)
    assert is_done_once()
