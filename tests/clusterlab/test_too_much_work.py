"""Work that is too large gets a verdict, and its job isn't tried again."""

import gzip
import json

import pytest

from clusterlab.content.week.shop_job_proof import build_other_shop
from clusterlab.jobs.models import Job
from clusterlab.practice.models import NOT_GRADED
from tests.support.server.candidate import Candidate, run_jobs

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
APP = """
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec: {containers: [{name: app, image: nginx}]}
"""


def test_a_try_with_sixty_replicas_gets_a_verdict():
    learner = Candidate(day="saturday").open()
    learner.run("kubectl scale deployment pay --replicas=60")

    def post():
        move = {"id": "1", "do": "try"}
        return learner.client.post(f"{learner.url}/1/play", move, "application/json")

    post()
    run_jobs("tasks")

    assert "Try again with fewer pods" in json.loads(gzip.decompress(post().content))["error"]
    assert not Job.objects.exists()


def test_a_job_with_200_deployments_is_checked_once():
    learner = Candidate(task="ship-the-shop").open()
    apps = "".join(APP.replace("NAME", f"app-{number}") for number in range(200))
    learner.save("shop.yaml", build_other_shop(1) + apps)

    learner.act("check")
    run_jobs("tasks")

    assert learner.row.status == NOT_GRADED
    assert "too busy to check" in learner.state()["check_error"]
    assert not Job.objects.exists()
