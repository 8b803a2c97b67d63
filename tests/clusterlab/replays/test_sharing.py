"""Publishing a replay, trying its lab, and how long it is kept."""

from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone

from clusterlab.classroom.retention import delete_class
from clusterlab.replays import jobs, ready_made
from clusterlab.replays.models import ReplayCheckpoint, StoredReplay
from clusterlab.runtime.models import Lab, Link
from tests.support.server.candidate import Candidate, run_jobs
from tests.support.server.classroom import DEMO, Hall
from tests.support.server.courses import INSTRUCTOR, enroll, new_course
from tests.support.server.replay_pages import commands, endings, unpack
from tests.support.server.replays import Demo

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_only_the_owner_publishes_and_withdraws(demo, client):
    demo.record()

    def statuses():
        return {client.get(demo.url + each).status_code for each in ("", "/file", "/try", "/share")}

    assert "<title>Week 3" in demo.manage(title="Week 3", download="").text
    assert statuses() == {404}
    assert demo.manage(title="\0").status_code == 400
    assert "<u>" not in demo.manage(title='"></title><u>', allows_copies="on").text
    assert client.post(f"{demo.url}/share", {"delete": ""}).status_code == 404
    assert statuses() == {200}
    page = client.get(demo.url)
    again = client.get(demo.url, headers={"If-None-Match": page["ETag"]})
    assert again.status_code == 304 and "</title><u>" not in page.text
    for each in (page, again):
        assert not each.cookies and "X-Frame-Options" not in each
        assert "frame-ancestors" not in each["Content-Security-Policy"]
    assert client.get(f"{demo.url}/share")["X-Frame-Options"] == "DENY"
    assert (
        demo.url in demo.client.get("/replays").text and demo.url not in client.get("/replays").text
    )
    demo.manage(withdraw="")
    assert statuses() == {404}
    demo.manage(delete="")
    assert not ReplayCheckpoint.objects.exists()


def test_a_viewer_gets_the_same_lab_after_the_original_is_gone(demo, client):
    demo.do("power-off", 70, node="worker-3")
    original = demo.hosted.universe
    demo.record()
    demo.manage(title="Outage", allows_copies="on")
    demo.link.lab.delete()

    assert client.post(f"{demo.url}/try?chapter=x").status_code == 400
    opened = client.post(f"{demo.url}/try?chapter=1&at={10**15}")

    copy = Demo(Link.objects.get(secret=opened.url.partition("k=")[2]))
    copy.read("pwd")
    assert copy.hosted.universe.digest() == original.digest()


def test_try_it_from_here_is_closed_during_an_exam(demo):
    demo.do("power-off", 1, node="worker-3")
    demo.record()
    demo.manage(title="Outage", allows_copies="on")
    examinee, labs = Candidate("exam"), Lab.objects.count()

    assert examinee.client.post(f"{demo.url}/try?chapter=1").status_code == 409
    assert Lab.objects.count() == labs

    examinee.act("submit")
    assert examinee.client.post(f"{demo.url}/try?chapter=1").status_code == 302


def test_a_ready_made_replay_is_recorded_once_and_again_when_it_changes(client):
    assert [client.get("/replay/scene-service").status_code for _ in range(2)] == [202, 202]
    assert run_jobs("tasks") == 1
    assert "<title>서비스" in client.get("/replay/scene-service?lang=ko").text
    assert run_jobs("tasks") == 0
    StoredReplay.objects.update(source="older")
    assert client.get("/replay/scene-service").status_code == 200
    assert run_jobs("tasks") == 1


def test_a_ready_made_replay_from_an_earlier_release_keeps_its_content(demo, client):
    demo.record()
    content = StoredReplay.objects.get().content
    StoredReplay.objects.create(
        id="ingress", title={"en": "Old"}, status="published", content=content, source="older"
    )
    jobs.record_ready_made.enqueue("ingress")
    run_jobs("tasks")

    assert "<title>Old" in client.get("/replay/ingress").text
    assert run_jobs("tasks") == 0


def test_ready_made_replays_are_prepared_one_at_a_time(client, monkeypatch):
    two = dict([*ready_made.load_all().items()][:2])
    monkeypatch.setattr(ready_made, "load_all", lambda: two)

    for expected in (1, 1, 0):
        jobs.prepare_ready_made()
        jobs.prepare_ready_made()
        assert run_jobs("tasks") == expected

    assert {client.get(f"/replay/{name}").status_code for name in two} == {200}


@pytest.mark.parametrize("secure", [False, True])
def test_an_embed_code_without_https_comes_with_a_warning(client, settings, secure):
    settings.ALLOWED_HOSTS = ["lab.school.example"]
    page = client.get(
        "/replay/scene-service/share", secure=secure, headers={"Host": "lab.school.example"}
    )
    assert ("doesn’t use HTTPS" in page.text) != secure


def test_old_drafts_and_unwatched_replays_are_deleted():
    for status, days in (("draft", 1), ("draft", 8), ("published", 400), ("published", 731)):
        viewed_on = timezone.localdate() - timedelta(days)
        StoredReplay.objects.create(id=days, title={}, status=status, viewed_on=viewed_on)
    jobs.forget_replays()
    assert {each.id for each in StoredReplay.objects.all()} == {"1", "400"}


def test_a_course_shows_a_classs_replay_until_its_owner_is_deleted():
    cues = ("power-off worker-3", "kubectl get nodes", "start-over", "power-off worker-1")
    hall, course = Hall(DEMO + "".join(f"cue\n{each}\n" for each in cues)), new_course()
    owner, student, absent = hall.room.owner, hall.join("Minji"), enroll(course)[1]
    course.staff.create(user=owner, role=INSTRUCTOR)
    course.meetings.create(room=hall.room, title="Week 1")
    for action in (*["next"] * len(cues), "end"):
        assert not hall.do(action)
        hall.serve(1)
    teacher, path = Client(), f"/class/{hall.id}/replay"
    teacher.force_login(owner)
    assert path in teacher.get(f"/class/{hall.id}/results").text
    assert student.post(path).status_code == 404
    share = teacher.post(path).url
    run_jobs("tasks")
    url = share.removesuffix("/share")
    assert teacher.post(path).url == share and url not in absent.get(f"/courses/{course.id}").text

    assert teacher.get(share).text.count("The cluster at the start") == 1
    assert 'name="is_in_course" checked' in teacher.get(share).text
    teacher.post(share, {"title": "Week 1", "save": ""})
    assert 'name="is_in_course">' in teacher.get(share).text
    teacher.post(share, {"title": "Week 1", "is_in_course": "on"})
    delete_class(hall.room)

    assert url in absent.get(f"/courses/{course.id}").text
    replay = unpack(absent.get(url).text)
    assert commands(replay) == [each for each in cues if each != "start-over"]
    assert endings(replay)[-1]["machine"]["worker-3"]["power"] == "on"
    assert "Minji" not in str(replay)
    owner.delete()
    assert absent.get(url).status_code == 404
