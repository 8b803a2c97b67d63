"""What learners did in incidents survives, although the incidents are gone."""

import json
import re
from typing import Any

import pytest
from django.test import Client
from django.utils import timezone

from clusterlab.accounts.models import OwnedLab
from clusterlab.lessons.models import Run
from clusterlab.runtime.models import Lab
from tests.support.server.learner import Learner
from tests.support.server.migrations import migrate_again

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
NAME = "incident-1-7"
WORK = {
    "commands": ["kubectl get pods", "kubectl describe service pay"],
    "files": {"fix.yaml": "kind: Service"},
    "notes": [
        {"step": "repair", "text": "kubectl get pods"},
        {"step": "repair", "text": "kind: Pod", "file": "probe.yaml"},
    ],
}


def store_incident(**fields: Any) -> Client:
    """Turn a new run into an incident's, migrate it, and return its learner's browser."""
    learner = Learner()
    learner.begin()
    OwnedLab.objects.update(lesson=NAME)
    Run.objects.update(lesson=NAME, **WORK, **fields)
    Lab.objects.update(watch={"id": "repair/do"}, pace={"frozen": True, "holders": ["teacher"]})
    migrate_again("lessons", "0017_close_incidents")
    return learner.client


def read_recap(client: Client, language: str = "en") -> Any:
    page = client.get("/learned", HTTP_ACCEPT_LANGUAGE=language).text
    (recap,) = json.loads(re.findall(r'<script id="recaps".*?>(.*?)</script>', page)[0])
    assert recap["commands"] == WORK["commands"]
    assert {each["name"]: each["text"] for each in recap["files"]} == {
        "fix.yaml": "kind: Service",
        "probe.yaml": "kind: Pod",
    }
    return recap


def test_a_finished_incident_keeps_its_result_commands_and_files() -> None:
    client = store_incident(step="", phase="", link=None, done_at=timezone.now())

    recap = read_recap(client)
    assert recap["title"] == "A typo in a Service selector"
    assert ["code", "app=pya"] in recap["also"][0]
    assert read_recap(client, "ko")["title"] == "서비스 셀렉터의 오타"
    assert client.get(f"/lesson/{NAME}").url == "/learned"
    assert Client().get(f"/lesson/{NAME}").status_code == 404


def test_an_unfinished_incident_opens_as_a_free_lab_that_no_class_holds() -> None:
    client = store_incident(step="repair", phase="do", frozen=True, taken=True)

    url, lab = client.get(f"/lesson/{NAME}").url, Lab.objects.get()
    assert url == client.get("/lab").url == read_recap(client)["url"]
    assert client.get(url).status_code == 200
    assert (lab.watch, lab.pace["frozen"], lab.pace["holders"]) == ({}, False, [])
    assert "selector" not in client.get("/learned").text
    client.post("/lesson/a-node-dies/start")
    assert Run.objects.filter(lesson="a-node-dies").exists()
