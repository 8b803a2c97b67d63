"""A learner who works on tasks over HTTP, and workers that run the queued Celery jobs on request."""

import base64
import json
import secrets
import shlex
from collections.abc import Callable
from typing import Any

from django.test import Client

from clusterlab.celery import app
from clusterlab.jobs import queues, worker
from clusterlab.jobs.models import GRADING, INTERACTIVE
from clusterlab.practice import attempts, limits, task_labs, upkeep
from clusterlab.practice.models import Attempt, AttemptTask
from clusterlab.runtime import keys
from clusterlab.runtime.failover import availability, ownership
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.messaging import mailbox
from simulation.lab.commands.files import file_version
from tests.support.server.fake_clock import FakeClock

TASK = "fix-a-service"
SELECTOR = "kubectl -n {ns} set selector service {app} app={app}"
DELETE = "kubectl -n {ns} delete service {app}"
PORT = """kubectl -n {ns} patch service {app} -p '{{"spec":{{"ports":[{{"port":{port},"targetPort":80}}]}}}}'"""
"""`SELECTOR` and `PORT` each fix one fault of the task fix-a-service."""


def run_jobs(queue: str, until: Callable[[], object] = lambda: False) -> int:
    """Run the jobs in one of the broker's queues until it's empty, and return how many there were."""
    count = 0
    # With no other worker, every job goes to this queue, whose workers also look for the jobs that are due.
    if queue == GRADING:
        worker.pulse({GRADING})
    while not until() and (raw := keys.connection().rpop(queue)):
        message = json.loads(raw)
        app.tasks[message["headers"]["task"]](*json.loads(base64.b64decode(message["body"]))[0])
        count += 1
    return count


def host_all_labs() -> None:
    """Leave the traces in Redis of a healthy host that has every lab."""
    ownership.renew_leases([], "host")
    availability.report_working("host")
    keys.connection().delete(keys.WANTED_LABS)


def stay_up(clock: FakeClock, seconds: int, hosts: Callable[[], object] = host_all_labs) -> None:
    """Let time pass while the sweep keeps running. `hosts` is what the hosts do before each sweep."""
    for started in range(0, seconds, limits.OUTAGE_S - 1):
        clock.advance(min(limits.OUTAGE_S - 1, seconds - started))
        hosts()
        upkeep.sweep()


class Candidate:
    """One browser with one attempt."""

    def __init__(self, mode: str = "practice", client: Client | None = None, **form: str) -> None:
        self.client = client or Client()
        url = "/week/start" if "day" in form else "/tasks/start"
        response = self.client.post(url, {"mode": mode, "task": TASK, **form})
        assert response.status_code == 302, response.content
        self.id, self.number = response["Location"].split("/")[3], 1
        self.url = f"/tasks/attempts/{self.id}"

    @property
    def attempt(self) -> Attempt:
        return Attempt.objects.get(id=self.id)

    @property
    def row(self) -> AttemptTask:
        return self.attempt.tasks.get(number=self.number)

    def open(self, number: int = 1) -> Candidate:
        """Open a task, and let a worker prepare its lab."""
        self.number = number
        attempts.open_task(self.attempt, number)
        while queues.due().filter(task=task_labs.prepare.name):
            worker.run_next(INTERACTIVE)
        return self

    def state(self) -> dict[str, Any]:
        return self.client.get(f"{self.url}/{self.number}/state").json()

    def act(self, do: str, status: int = 200, **more: Any) -> dict[str, Any]:
        url = f"{self.url}/{self.number}/act"
        response = self.client.post(url, {"do": do, **more}, "application/json")
        assert response.status_code == status, response.content
        return response.json()

    def send(self, line: str) -> None:
        """Put a kubectl command in the lab's inbox."""
        row = self.row
        body = {"do": "kubectl", "argv": shlex.split(line.format(**row.task.variables))}
        mailbox.post(row.lab_id, mailbox.Message("command", secrets.token_hex(4), "me", "", body))

    def save(self, name: str, text: str) -> None:
        """Have a host save a file, as the editor does."""
        lab = self.row.lab_id
        body = {
            "do": "save-file",
            "name": name,
            "text": text,
            "base": file_version(self.row.task.files[name]),
        }
        mailbox.post(lab, mailbox.Message("command", secrets.token_hex(4), "me", "", body))
        self.run("kubectl version")

    def run(self, *lines: str) -> None:
        """Have a host run commands. The host then dies without saving a checkpoint."""
        host, lab = Host("host"), self.row.lab_id
        host._take(lab)
        for line in lines:
            self.send(line)
            host._serve([host.labs[lab]])
            host.labs[lab].universe.advance(host.labs[lab].universe.now + 2_000)
        keys.connection().delete(keys.lease(lab))
