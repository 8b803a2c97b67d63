"""A student who works on an assigned alert."""

from itertools import count

import pytest
from django.test import Client

from clusterlab.content.alerts.as_task import find_alert_task
from clusterlab.content.alerts.proof import list_blind_script
from clusterlab.courses.assignments import assigned_work
from clusterlab.jobs.models import GRADING
from tests.support.server.candidate import run_jobs
from tests.support.server.on_call import Responder

ALERT = "alert:cant-pay"
LOOK, REPAIR = "kubectl describe service pay", "kubectl set selector service pay app=pay"
RIGHT = "Service/pay", "Selector:"


def deal_cause(monkeypatch: pytest.MonkeyPatch, cause: str = "selector-typo") -> None:
    """Give every student the same cause."""
    seed = next(n for n in count(1) if find_alert_task(ALERT, n).cause == cause)
    monkeypatch.setattr(assigned_work, "new_seed", lambda: seed)


class Assignee(Responder):
    """Starts the alert from its assignment's page."""

    def __init__(self, client: Client, page: str, alert: str = ALERT) -> None:
        super().__init__(f"{page}/start", client, task=alert)
        self.task_url = self.url
        self.results_url = self.task_url.rpartition("/")[0] + "/results"
        self.url = client.get(self.task_url).context["page"]["url"]
        run_jobs("tasks")

    def run_blind_script(self) -> Assignee:
        for line in list_blind_script(self.investigation.opening_snapshot.thaw().world):
            self.execute(line)
        return self

    def hand_in(self, object: str = "", words: str = "") -> None:
        self.answer(object, words)
        finish_jobs()


def finish_jobs() -> None:
    while run_jobs("tasks") + run_jobs(GRADING):
        pass
