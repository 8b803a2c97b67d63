"""The owner of a hosted lab, who runs chaos tests in it."""

from django.test import Client

from clusterlab.chaos import jobs
from clusterlab.runtime.labs import lifecycle
from clusterlab.runtime.messaging import mailbox
from simulation.chaos.report import Rules
from tests.support.server.candidate import run_jobs

PAY, NODES = "default/Deployment/pay", Rules(("node",))
SECOND_REPLICA = {"do": "kubectl", "argv": ["kubectl", "scale", "deploy/pay", "--replicas=2"]}


class Owner:
    def __init__(self):
        self.link, self.client = lifecycle.open_lab(), Client()
        self.id = self.link.lab_id

    def url(self, path="chaos", role="owner"):
        return f"/lab/{self.id}/{path}?k={self.link.lab.links.get(role=role).secret}"

    def state(self, **headers):
        return self.client.get(self.url(), headers=headers).json()

    def test_nodes(self):
        jobs.start_test(self.id, NODES)
        run_jobs("tasks")

    def send(self, id, body):
        mailbox.post(self.id, mailbox.Message("command", id, "me", "", body))
