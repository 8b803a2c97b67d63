"""Replays that are refused: of graded work, over a limit, or during an exam."""

from importlib import import_module

import pytest
from django.apps import apps
from django.utils import timezone

from clusterlab.practice.models import EXAM, Attempt
from clusterlab.replays import limits
from clusterlab.replays.models import StoredReplay
from clusterlab.runtime.labs import forks, lifecycle
from clusterlab.runtime.models import Lab, Link
from simulation.replay import limits as replay_limits
from simulation.replay.recorder import ReplayRecorder
from tests.support.server.assignments import new_attempt
from tests.support.server.candidate import Candidate, run_jobs
from tests.support.server.classroom import DEMO, an_instructor
from tests.support.server.courses import enroll, new_course
from tests.support.server.replays import request_replay

pytestmark = pytest.mark.django_db(transaction=True)


def test_guests_graded_work_and_its_copies_are_refused(client):
    link, person = lifecycle.open_lab(), enroll(new_course())[0].person
    assert request_replay(client, link.lab.links.get(role="operator")).status_code == 403
    new_attempt(person, "ls").tasks.update(lab=link.lab)
    lesson = person.runs.create(lesson="a-node-dies", link=lifecycle.open_lab()).link
    for each in (link, forks.copy_lab(link.lab), lesson):
        assert "may be graded" in request_replay(client, each).text
    user, teacher = an_instructor()
    room = user.classes.create(sheet=DEMO, link=forks.copy_lab(link.lab))
    assert "may be graded" in teacher.post(f"/class/{room.id}/replay").text
    assert not StoredReplay.objects.exists()


@pytest.mark.parametrize("is_from_earlier_release", [False, True])
def test_a_reopened_task_and_its_copies_are_refused(client, is_from_earlier_release):
    learner, free = Candidate().open(), lifecycle.open_lab()
    learner.run("kubectl create ns mine")
    learner.act("submit")
    run_jobs("tasks")
    url = learner.client.post(f"{learner.url}/1/reopen").url
    if is_from_earlier_release:
        Lab.objects.update(is_from_task=False)
        migration = import_module("clusterlab.replays.migrations.0002_mark_task_labs")
        migration.mark_task_labs(apps, None)
    link = Link.objects.get(secret=url.partition("k=")[2].partition("&")[0])
    assert request_replay(client, link).status_code == 403

    copy, (user, teacher) = forks.copy_lab(link.lab), an_instructor()
    room = user.classes.create(sheet=DEMO, link=forks.copy_lab(link.lab))
    link.lab.delete()

    assert request_replay(client, copy).status_code == 403
    assert teacher.post(f"/class/{room.id}/replay").status_code == 403
    assert request_replay(client, free).status_code == 302


@pytest.mark.parametrize(
    ("limit", "text"),
    [
        ("CHAPTERS", "0 actions"),
        ("HOURS", "0 hours"),
        ("BYTES", "0 MB"),
        ("WORK", "about 0 minutes"),
    ],
)
def test_a_refusal_names_the_limit(demo, monkeypatch, limit, text):
    monkeypatch.setattr(replay_limits, f"REPLAY_{limit}_MAX", 0)
    if limit in ("CHAPTERS", "HOURS"):
        monkeypatch.delattr(ReplayRecorder, "take_frame")
    demo.do("add-worker")
    assert demo.record() is None
    assert f"the limit of {text}" in demo.manage(title="Long").text


def test_actions_are_counted_before_recording_without_typos_or_repeats(demo, monkeypatch):
    monkeypatch.setattr(replay_limits, "REPLAY_CHAPTERS_MAX", 3)
    demo.do("power-off", 0, node="worker-1")
    demo.do("power-off", node="worker-2")
    demo.do("save-file", name="notes", text="")
    demo.read("kubectl gte nodes")
    demo.read("pwd")
    assert len(demo.record()["chapters"]) == 3

    demo.read("ls")
    monkeypatch.delattr(ReplayRecorder, "take_frame")
    assert demo.record() is None and "3 actions" in demo.manage().text


def test_an_owner_has_a_limited_number_of_replays(client, monkeypatch):
    monkeypatch.setattr(limits, "REPLAYS_MAX", 1)
    link = lifecycle.open_lab()
    assert [request_replay(client, link).status_code for _ in range(2)] == [302, 409]


def test_an_exam_closes_recording_editing_and_drafts_but_not_published_replays(demo):
    client, (user, _) = demo.client, an_instructor()
    room = user.classes.create(sheet=DEMO, link=lifecycle.open_lab())
    demo.record()
    replay = StoredReplay.objects.get()
    Attempt.objects.create(person=replay.person, mode=EXAM, limit_s=7200)
    client.force_login(user)
    pages = [demo.url, f"{demo.url}/file", f"{demo.url}/share", f"{demo.url}/try", "/replays"]

    responses = [
        *map(client.get, pages),
        demo.manage(title="My notes", save=""),
        request_replay(client, demo.link),
        client.post(f"/class/{room.id}/replay"),
    ]

    assert [each.status_code for each in responses] == [409] * 8
    assert StoredReplay.objects.get().title == replay.title
    StoredReplay.objects.update(status=StoredReplay.PUBLISHED)
    assert [client.get(url).status_code for url in pages] == [200, 200, 409, 409, 409]
    StoredReplay.objects.update(status=StoredReplay.DRAFT)
    Attempt.objects.update(finished_at=timezone.now())
    assert [client.get(url).status_code for url in pages] == [200] * 5
