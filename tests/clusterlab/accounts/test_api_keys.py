"""Kubeconfigs: who gets one, what its key opens, where it follows its holder, and when it ends."""

import sqlite3
from contextlib import closing
from datetime import timedelta
from threading import Timer
from typing import Any

import msgspec
import pytest
import yaml
from django.db import connection
from django.test import Client
from django.utils import timezone

from clusterlab import clock
from clusterlab.accounts.models import ApiKey, Person
from clusterlab.accounts.retention import delete_stale_persons
from clusterlab.classroom import retention
from clusterlab.classroom.live import mirror
from clusterlab.classroom.members.transfer import transfer_member
from clusterlab.classroom.models import Classroom
from clusterlab.classroom.permissions import INSTRUCTOR, Visitor
from clusterlab.kubeapi.access import Access, allows_plain_http, current_labs, find_access
from clusterlab.labs import limits
from clusterlab.runtime import keys
from clusterlab.runtime.labs import lifecycle
from clusterlab.runtime.messaging import mailbox
from clusterlab.runtime.messaging.api_protocol import Envelope, Reply, request_message
from clusterlab.runtime.models import Lab, Link
from simulation.kube.api.rest.messages import ApiRequest
from simulation.lab.setup.initial_world import OPENS_AT
from tests.support.server.classroom import Hall, a_browser
from tests.support.server.learner import Learner

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def url_of(link: Link) -> str:
    return f"/lab/{link.lab_id}?k={link.secret}"


def endpoint(lab_url: str, name: str) -> str:
    return lab_url.removeprefix("/ws").replace("?", f"/{name}?")


def connect(browser: Client, lab_url: str) -> str:
    """Get a kubeconfig, and return its token."""
    response = browser.post(endpoint(lab_url, "kubeconfig"))
    assert response.status_code == 200, response.content
    return str(yaml.safe_load(response.content)["users"][0]["user"]["token"])


def name_of(token: str) -> str:
    return token.partition(".")[0]


def access(token: str) -> Access:
    found = find_access(token)
    assert found is not None
    return found


def listed(browser: Client, lab_url: str) -> list[dict[str, Any]]:
    return browser.get(endpoint(lab_url, "kubeconfigs")).json()["keys"]


def revoke(browser: Client, lab_url: str, token: str) -> int:
    return browser.post(endpoint(lab_url, f"kubeconfigs/{name_of(token)}/revoke")).status_code


def lab_in(url: str) -> str:
    return url.partition("?")[0].rpartition("/")[2]


def viewer_url(owner: Link) -> str:
    return url_of(Link.objects.get(lab=owner.lab_id, role=Link.VIEWER))


def test_a_script_gets_a_kubeconfig_with_the_labs_url_and_a_csrf_cookie() -> None:
    link = lifecycle.open_lab()
    script = Client(enforce_csrf_checks=True, headers={"host": "localhost:8000"})
    url = endpoint(url_of(link), "kubeconfig")
    assert script.post(url).status_code == 403
    script.get(url_of(link))
    form = {"csrfmiddlewaretoken": script.cookies["csrftoken"].value}

    response = script.post(url, form)

    server = yaml.safe_load(response.content)["clusters"][0]["cluster"]["server"]
    site, _, token = server.partition("/k/")
    assert site == "http://localhost:8000"
    assert response["Content-Disposition"].startswith("attachment")
    assert "no-store" in response["Cache-Control"]
    assert access(token) == Access(name_of(token), link.lab_id, link.actor, True, False)
    assert token.partition(".")[2] not in str(ApiKey.objects.values().get())
    for wrong in (token[:-1], name_of(token), f"{name_of(token)}.{link.secret}", f"\0{token}", ""):
        assert find_access(wrong) is None
    assert script.post(f"{url}x", form).status_code == 404


def test_other_machines_need_https_or_the_setting(settings: Any) -> None:
    settings.ALLOWED_HOSTS = ["lab.example"]
    browser = Client(headers={"host": "lab.example"})
    url = endpoint(url_of(lifecycle.open_lab()), "kubeconfig")

    refused = browser.post(url)
    assert refused.status_code == 403 and b"KUBECTL_OVER_HTTP=1" in refused.content
    assert not ApiKey.objects.exists()

    config = yaml.safe_load(browser.post(url, secure=True).content)
    name = name_of(config["users"][0]["user"]["token"])
    assert config["clusters"][0]["cluster"]["server"] == f"https://lab.example/k/{name}"

    assert all(map(allows_plain_http, ["localhost", "127.0.0.1:8000", "[::1]:8000"]))
    assert not any(
        map(allows_plain_http, ["localhost.example", "127.0.0.1.example", "10.0.0.5", ""])
    )
    settings.KUBECTL_OVER_HTTP = True
    assert browser.post(url).status_code == 200


def test_people_manage_their_own_keys_and_the_owner_manages_all() -> None:
    link = lifecycle.open_lab()
    shared, ann, bo, owner = viewer_url(link), a_browser(), a_browser(), a_browser()
    anns, bos = connect(ann, shared), connect(bo, shared)
    elsewhere = connect(ann, url_of(lifecycle.open_lab()))

    assert not access(anns).can_write
    assert [key["name"] for key in listed(ann, shared)] == [name_of(anns)]
    assert listed(a_browser(), shared) == []
    assert len(listed(owner, url_of(link))) == 2
    assert revoke(ann, shared, bos) == revoke(owner, url_of(link), elsewhere) == 404
    assert revoke(ann, shared, anns) == revoke(owner, url_of(link), bos) == 204
    assert find_access(anns) is None
    assert list(current_labs([*map(name_of, (anns, bos, elsewhere))])) == [name_of(elsewhere)]


def test_viewers_cannot_use_up_the_owners_keys(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(limits, "HOLDER_KEYS_MAX", 1)
    monkeypatch.setattr(limits, "LINK_KEYS_MAX", 2)
    link = lifecycle.open_lab()
    ann, url = a_browser(), endpoint(viewer_url(link), "kubeconfig")

    statuses = [each.post(url).status_code for each in (ann, ann, a_browser(), a_browser())]

    assert statuses == [200, 409, 200, 409]
    assert access(connect(ann, url_of(link))).can_write


def test_using_a_key_is_a_visit_and_rarely_writes(django_assert_num_queries: Any) -> None:
    token = connect(a_browser(), viewer_url(lifecycle.open_lab()))
    Lab.objects.update(visited_on=timezone.localdate() - timedelta(days=100))

    access(token)

    assert Lab.objects.get().visited_on == timezone.localdate()
    assert ApiKey.objects.get().used_at is not None
    # One finds the key, and one looks for an exam that closes its lab.
    with django_assert_num_queries(2):
        access(token)
    assert delete_stale_persons(timezone.now() + timedelta(days=2)) == 0


@pytest.mark.skipif(connection.vendor != "sqlite", reason="only SQLite has a single writer")
def test_a_keys_first_use_is_recorded_while_someone_else_writes(request) -> None:
    token = connect(a_browser(), url_of(lifecycle.open_lab()))
    connection.cursor().execute("PRAGMA busy_timeout = 120000")
    request.addfinalizer(connection.close)

    with closing(sqlite3.connect(connection.settings_dict["NAME"], check_same_thread=False)) as db:
        db.execute("BEGIN IMMEDIATE")
        finish = Timer(0.2, db.rollback)
        finish.start()
        access(token)
        finish.join()

    assert ApiKey.objects.get().used_at is not None


def test_a_key_survives_starting_over_and_ends_with_its_holder_or_lab() -> None:
    link, ann = lifecycle.open_lab(), a_browser()
    anns, bos = connect(ann, url_of(link)), connect(a_browser(), url_of(link))

    fresh = lab_in(ann.post(endpoint(url_of(link), "start-over")).url)
    assert access(anns).lab == fresh != link.lab_id

    ann.post("/course/forget")
    assert find_access(anns) is None and find_access(bos) is not None
    Lab.objects.filter(id=fresh).delete()
    assert find_access(bos) is None


def test_a_new_labs_date_is_not_in_the_future() -> None:
    assert lifecycle.open_lab().lab.born_at + OPENS_AT / 1000 <= clock.time()


def test_a_key_follows_a_learner_through_the_course(monkeypatch: pytest.MonkeyPatch) -> None:
    learner = Learner()
    learner.begin()
    browser, first = learner.client, learner.state["lab"]
    own, scripted = connect(browser, first["ws"]), connect(a_browser(), first["ws"])
    free_url = browser.post("/").url
    free = connect(browser, free_url)

    learner.act("back", step=learner.state["step"])
    assert access(own).lab == access(scripted).lab == learner.state["lab"]["id"] != first["id"]

    learner.begin()
    lesson_lab = learner.state["lab"]["id"]
    assert access(own).lab == access(scripted).lab == lesson_lab

    monkeypatch.setattr(clock, "sleep", lambda _: learner.serve())
    fork = learner.act("free").json()["to"]
    a_browser().get(fork)
    assert access(own).lab == lesson_lab
    browser.get(fork)
    assert access(own).lab == lab_in(fork)

    browser.post("/lesson/why-three-not-four/start")
    assert access(own).lab not in (lesson_lab, lab_in(fork))
    assert access(scripted).lab == lesson_lab
    learner.look()
    assert access(own).lab == lesson_lab
    assert access(free).lab == lab_in(free_url)


def write_status(hall: Hall, token: str) -> int:
    """Send a write with a key to its lab's host, and return the response's status code."""
    key, name = access(token), f"test-{clock.monotonic()}"
    body = '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"generateName": "test-"}}'
    request = ApiRequest("POST", "/api/v1/namespaces/default/configmaps", body=body)
    if key.lab not in hall.host.labs:
        hall.host._take(key.lab)
    hall.host._serve([hall.host.labs[key.lab]])
    with keys.connection().pubsub(ignore_subscribe_messages=True) as replies:
        replies.subscribe(keys.api_channel(name))
        envelope = Envelope(request, key.key, clock.time() + 30)
        mailbox.post(key.lab, request_message(name, key.actor, name, envelope))
        for _ in range(100):
            clock.sleep(0.1)
            hall.host._serve([hall.host.labs[key.lab]])
            if message := replies.get_message(timeout=0.02):
                return msgspec.msgpack.decode(message["data"], type=Reply).response.code
    raise AssertionError("no response")


def test_a_students_key_follows_the_class_until_they_are_removed() -> None:
    hall = Hall()
    student, shared = hall.join("tern"), url_of(hall.room.view)
    token, instructors = connect(student, shared), connect(hall.browser, url_of(hall.room.link))
    assert [key["holder"] for key in listed(hall.browser, url_of(hall.room.link))] == ["", "tern"]

    before = hall.room.link.lab_id
    assert hall.do("go", cue=0) == ""
    assert access(token).lab == access(instructors).lab == hall.room.link.lab_id != before

    hall.do("lead", member=hall.member("tern"))
    assert access(token).can_write and write_status(hall, token) == 201
    hall.do("lead")
    assert not access(token).can_write

    for _ in range(2):
        hall.do("copy", task="")
        copy = student.post(f"/class/{hall.id}/own").url
        student.get(f"/class/{hall.id}")
        assert access(token).lab == lab_in(copy) and access(token).can_write
    assert access(instructors).lab == hall.room.link.lab_id

    hall.do("freeze", on=True)
    assert write_status(hall, token) == write_status(hall, instructors) == 403
    hall.do("freeze", on=False)
    assert write_status(hall, token) == 201

    hall.do("mode", mode="together")
    student.get(f"/class/{hall.id}")
    assert access(token).lab == hall.room.link.lab_id and not access(token).can_write

    hall.do("remove", member=hall.member("tern"))
    assert find_access(token) is None
    assert student.post(endpoint(shared, "kubeconfig")).status_code == 404
    assert student.post(endpoint(url_of(hall.room.view), "kubeconfig")).status_code == 403
    assert access(connect(student, copy)).can_write


def test_an_instructors_key_lasts_as_long_as_the_visit() -> None:
    hall = Hall()
    student, member = hall.join("tern"), hall.member("tern")
    hall.do("copy", task="")
    students = connect(student, student.post(f"/class/{hall.id}/own").url)
    look = f"/class/{hall.id}/look/{member}"
    visit = hall.browser.post(look).url
    token = connect(hall.browser, visit)
    assert not access(token).can_write

    hall.do("take", member=member)
    assert access(token).can_write
    assert (write_status(hall, token), write_status(hall, students)) == (201, 403)

    hall.do("give-back", member=member)
    assert find_access(token) is None
    assert hall.browser.post(endpoint(visit, "kubeconfig")).status_code == 403
    assert write_status(hall, students) == 201


@pytest.mark.parametrize("ending", ["ended", "abandoned", "deleted"])
def test_an_instructors_key_from_a_visit_ends_with_the_class(ending: str) -> None:
    hall = Hall()
    student = hall.join("tern")
    hall.do("copy", task="")
    students = connect(student, student.post(f"/class/{hall.id}/own").url)
    visit = hall.browser.post(f"/class/{hall.id}/look/{hall.member('tern')}", {"take": "1"}).url
    token = connect(hall.browser, visit)

    if ending == "ended":
        hall.do("end")
    elif ending == "abandoned":
        Classroom.objects.update(begun_at=timezone.now() - timedelta(days=7))
        retention.forget_classes()
    else:
        retention.delete_class(hall.room)

    assert find_access(token) is None and find_access(students) is not None
    status = hall.browser.post(endpoint(visit, "kubeconfig")).status_code
    assert status == (404 if ending == "deleted" else 403)


def test_a_student_who_changes_browsers_keeps_their_key() -> None:
    hall = Hall()
    token = connect(hall.join("tern"), url_of(hall.room.view))
    person, _ = Person.new()

    member = transfer_member(hall.room, "", hall.room.members.get(), person)

    assert ApiKey.objects.get().holder == person
    hall.do("remove", member=member.pk)
    assert find_access(token) is None


def test_a_pasted_kubeconfig_never_reaches_the_projector() -> None:
    hall = Hall()
    text = hall.browser.post(endpoint(url_of(hall.room.link), "kubeconfig")).content.decode()
    secret = yaml.safe_load(text)["users"][0]["user"]["token"].partition(".")[2]
    cookies = {name: each.value for name, each in hall.browser.cookies.items()}
    command = {"id": "a", "line": f"echo '{text}'", "output": text, "is_new": True}
    report = {
        "typing": text[:-5],
        "editor": {"name": "config", "text": text},
        "commands": [command],
    }

    mirror.update(hall.id, Visitor.of(cookies, ""), INSTRUCTOR, report)

    shown = str(mirror.read(hall.id))
    assert shown.count("current-context") == 4 and secret[:8] not in shown
