"""What a lab's page says to browsers, and what never reaches the database."""

import json

import pytest
from django.http import HttpResponse
from django.test import Client, override_settings

from clusterlab.runtime import keys
from clusterlab.runtime.failover import ownership
from clusterlab.runtime.labs.lifecycle import open_lab
from clusterlab.runtime.messaging import publisher
from clusterlab.runtime.models import Lab, Link
from tests.support.server.running import PATIENCE_S

pytestmark = pytest.mark.django_db(transaction=True)


def test_a_lab_page_is_not_cached_and_connects_only_to_its_own_host() -> None:
    link = open_lab()

    page = Client().get(f"/lab/{link.lab_id}?k={link.secret}", headers={"host": "localhost"})

    policy = page["Content-Security-Policy"]
    assert page.status_code == 200
    assert page["Cache-Control"] == "no-store"
    assert "connect-src 'self' ws://localhost wss://localhost;" in policy
    assert "form-action 'self'" in policy


@pytest.mark.parametrize(("age_s", "word"), [(0, "Starting"), (3600, "Waking up")])
def test_a_new_lab_is_started_and_an_old_one_woken(age_s: int, word: str) -> None:
    link = open_lab()
    Lab.objects.filter(id=link.lab_id).update(born_at=link.lab.born_at - age_s)

    page = Client().get(f"/lab/{link.lab_id}?k={link.secret}", headers={"host": "localhost"})

    assert f"{word} the lab" in page.content.decode()


@pytest.mark.parametrize(("lab", "secret"), [("a%00b", "k"), ("a", "k%00"), ("a", "x" * 50)])
def test_a_malformed_lab_address_is_not_looked_up(
    monkeypatch: pytest.MonkeyPatch, lab: str, secret: str
) -> None:
    def look(**_: object) -> None:
        raise ValueError("A string literal cannot contain NUL (0x00) characters.")

    monkeypatch.setattr(Link.objects, "filter", look)
    monkeypatch.setattr(Link.objects, "select_related", look)

    page = Client().get(f"/lab/{lab}?k={secret}", headers={"host": "localhost"})

    assert page.status_code == 404


def start_over(link: Link, lab: str) -> HttpResponse:
    return Client().post(f"/lab/{lab}/start-over?k={link.secret}", headers={"host": "localhost"})


def test_starting_a_lab_over_moves_every_viewer_and_keeps_the_links() -> None:
    owner = open_lab()
    old = owner.lab_id
    viewer = Link.objects.get(lab=old, role=Link.VIEWER)
    ears = keys.connection().pubsub(ignore_subscribe_messages=True)
    ears.subscribe(keys.group_channel(old))
    ears.get_message(timeout=PATIENCE_S)

    answer = start_over(owner, old)

    owner.refresh_from_db()
    viewer.refresh_from_db()
    assert owner.lab_id == viewer.lab_id != old
    assert answer.url == f"/lab/{owner.lab_id}?k={owner.secret}"
    received = publisher._layer().deserialize(ears.get_message(timeout=PATIENCE_S)["data"])
    assert json.loads(received["text"]) == {"t": "moved", "to": owner.lab_id}
    assert keys.connection().zscore(keys.WANTED_LABS, old) is None, "nobody wants the old one"
    started = Lab.objects.get(id=owner.lab_id)
    assert (started.head, started.content) == (0, Lab.objects.get(id=old).content)
    late = Client().get(f"/lab/{old}?k={viewer.secret}&view=stage", headers={"host": "localhost"})
    assert late.url == f"/lab/{owner.lab_id}?k={viewer.secret}&view=stage"


def test_a_lab_asked_twice_to_start_over_does_so_once() -> None:
    owner = open_lab()
    old = owner.lab_id

    first, second = start_over(owner, old), start_over(owner, old)

    assert first.url == second.url
    assert Lab.objects.count() == 2


@pytest.mark.parametrize("role", [Link.VIEWER, Link.OPERATOR])
def test_only_its_owner_starts_a_lab_over(role: str) -> None:
    lab = open_lab().lab_id

    answer = start_over(Link.objects.get(lab=lab, role=role), lab)

    assert answer.status_code == 404
    assert Lab.objects.count() == 1


def test_starting_over_has_the_same_rate_limit_as_opening_a_lab() -> None:
    owner = open_lab()

    with override_settings(LABS_PER_HOUR=0):
        answer = start_over(owner, owner.lab_id)

    assert answer.status_code == 429
    assert Lab.objects.count() == 1


def test_head_is_answered_like_get() -> None:
    link = open_lab()

    for address in ("/", f"/lab/{link.lab_id}?k={link.secret}", "/lesson/a-node-dies", "/join"):
        assert Client().head(address).status_code == 200


def test_no_lab_is_opened_when_every_host_is_busy(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ownership, "has_capacity", lambda: False)

    answer = Client().post("/")

    assert answer.status_code == 503
    assert "no room for another lab" in answer.content.decode()
    assert Lab.objects.count() == 0


def test_a_bug_gets_an_error_page_in_the_visitors_language(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ownership, "has_capacity", lambda: 1 / 0)

    answer = Client(raise_request_exception=False, headers={"Accept-Language": "ko"}).post("/")

    assert answer.status_code == 500
    assert "서버 오류" in answer.text
