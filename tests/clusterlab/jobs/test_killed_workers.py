"""Each kind of job finishes once, although its worker is killed. tests/clusterlab/lti has the job that calls an LMS."""

import gzip
import json
import os
import signal

import pytest
from django.db import connection, connections

from clusterlab.chaos import jobs as chaos_jobs
from clusterlab.chaos import storage
from clusterlab.classroom.library import check_jobs
from clusterlab.jobs import lease, limits, worker
from clusterlab.jobs.models import Job
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import challenge
from clusterlab.practice import attempts
from clusterlab.practice.models import GRADED
from clusterlab.runtime import keys
from clusterlab.runtime.models import Lab
from tests.support.server.author import FILES, Author
from tests.support.server.candidate import Candidate, run_jobs
from tests.support.server.chaos import NODES, Owner
from tests.support.server.classroom import Hall
from tests.support.server.hand_outs import GOAL, work
from tests.support.server.learner import Learner
from tests.support.server.traces import scale_pay

pytestmark = [
    pytest.mark.slow,
    pytest.mark.django_db(transaction=True),
    pytest.mark.filterwarnings("ignore:This process .* is multi-threaded"),
]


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


def kill_a_worker(statement: str) -> None:
    """Run the next job in a child process, which is killed just before it sends a kind of SQL statement."""
    queue = Job.objects.filter(ended_at=None).get().queue
    connections.close_all()
    if (pid := os.fork()) == 0:

        def kill(execute, sql, *rest):
            if sql.startswith(("UPDATE", "INSERT", "DELETE")) and statement in sql:
                os.kill(os.getpid(), signal.SIGKILL)
            return execute(sql, *rest)

        try:
            held = lease.claim(queue)
            held.renew = lambda: None
            with connection.execute_wrapper(kill):
                worker.run(held)
        finally:
            os._exit(0)
    assert os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) == -signal.SIGKILL


@pytest.mark.parametrize("statement", ["", '"jobs_job"."lease" ='], ids=["unsaved", "saved"])
@pytest.mark.parametrize(
    "start",
    [
        grade,
        task_lab,
        challenge_test,
        chaos_test,
        chaos_recording,
        trace,
        authors_check,
        list_of_checks,
        cue_sheet_check,
        class_goal,
    ],
    ids=lambda start: start.__name__,
)
def test_a_job_finishes_once_after_its_worker_was_killed(start, statement, clock):
    is_done_once = start()

    kill_a_worker(statement)
    keys.connection().delete("tasks", *keys.connection().keys(keys.queue_woken("*")))
    clock.advance(limits.LEASE_S + 1)
    run_jobs("tasks")

    assert not Job.objects.filter(ended_at=None)
    assert is_done_once()
