"""Present's Undo and Invite, through their views and a real host."""

import pytest

from clusterlab.classroom import limits
from clusterlab.classroom.models import Classroom
from clusterlab.lessons.models import Run
from clusterlab.runtime.host import persistence
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs import lifecycle
from clusterlab.runtime.messaging import mailbox
from clusterlab.runtime.models import Lab, Link
from tests.support.server.candidate import Candidate
from tests.support.server.classroom import Hall, a_browser, an_instructor, ids
from tests.support.server.learner import Learner

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]


def post(link, path, browser=None):
    return (browser or a_browser()).post(f"/lab/{link.lab_id}/{path}?k={link.secret}")


class Presenter:
    def __init__(self, paused=True):
        self.link, self.host = lifecycle.open_lab(paused=paused), Host("presenter")

    def serve(self):
        self.link.refresh_from_db()
        if self.link.lab_id not in self.host.labs:
            self.host._take(self.link.lab_id)
        hosted = self.host.labs[self.link.lab_id]
        self.host._serve([hosted])
        return hosted

    def send(self, do, **fields):
        message = mailbox.Message("command", f"c{next(ids)}", "me", "", {"do": do, **fields})
        mailbox.post(self.link.lab_id, message)
        return self.serve()


@pytest.mark.parametrize("gap_ms", [0, 20_000])
def test_each_undo_restores_the_state_before_one_action(gap_ms):
    presenter, digests = Presenter(), {}
    for node in ("worker-1", "worker-2", "worker-3"):
        universe = presenter.serve().universe
        universe.advance(universe.now + gap_ms)
        digests[node] = universe.digest()
        hosted = presenter.send("power-off", node=node)
        if node == "worker-2":
            persistence.write_checkpoint(presenter.host.storage, hosted)
    presenter.send("cancel", session="none")

    for node, digest in reversed(digests.items()):
        assert post(presenter.link, "undo").json()["undone"] == f"power-off {node}"
        assert presenter.serve().universe.digest() == digest
    assert post(presenter.link, "undo").json() == {"error": "There’s no action to undo."}


@pytest.mark.parametrize("paused", [True, False])
def test_an_undo_happens_once_and_keeps_the_links_and_the_pace(paused):
    presenter = Presenter(paused)
    for node in ("worker-1", "worker-2"):
        presenter.send("power-off", node=node)
    secrets = {each.secret for each in Link.objects.all()}

    first, repeated = (post(presenter.link, "undo").json()["lab"] for _ in range(2))

    assert first == repeated != presenter.link.lab_id
    assert {each.secret for each in Link.objects.filter(lab=first)} == secrets
    assert presenter.serve().pace.paused == paused
    assert "Copied lab" not in a_browser().get(f"/lab/{first}?k={presenter.link.secret}").text


def test_only_the_owner_of_a_free_lab_can_undo():
    hall, learner = Hall(), Learner()
    student = hall.join("Mina")
    hall.do("copy", task="Try it")
    hall.serve()
    student.post(f"/class/{hall.id}/own")
    learner.client.post(f"{learner.lesson}/start")
    shared = lifecycle.open_lab().lab.links.exclude(role=Link.OWNER)
    links = [*shared, hall.room.link, hall.room.members.get().link, Run.objects.get().link]
    links.append(Candidate().open().row.link)

    assert [post(each, "undo").status_code for each in links] == [403] * 6
    assert post(Link(lab=links[0].lab), "undo").status_code == 404


def test_an_undo_counts_as_opening_a_lab(settings):
    presenter = Presenter()
    for node in ("worker-1", "worker-2"):
        presenter.send("power-off", node=node)
    settings.LABS_PER_HOUR = 1

    assert post(presenter.link, "undo").status_code == 200
    presenter.serve()
    assert post(presenter.link, "undo").status_code == 429


def test_invite_starts_a_class_on_a_copy_of_the_lab():
    presenter, (user, browser) = Presenter(), an_instructor()
    original = presenter.send("power-off", node="worker-3")

    url = post(presenter.link, "invite", browser).json()["url"]

    room = Classroom.objects.get(owner=user)
    assert url == f"/class/{room.id}/console" and room.started_at and room.poster
    presenter.link = room.link
    shared = presenter.serve()
    assert shared.id != original.id and shared.pace.paused
    assert shared.universe.digest() == original.universe.digest()


def test_invite_needs_an_account_control_of_the_lab_and_room_for_a_class(monkeypatch):
    link, (_, browser) = lifecycle.open_lab(), an_instructor()

    assert post(link, "invite").url.startswith("/teach/enter")
    assert post(link.lab.links.get(role=Link.VIEWER), "invite", browser).status_code == 403
    monkeypatch.setattr(limits, "CLASSES_MAX", 0)
    assert "limit for saved classes" in post(link, "invite", browser).json()["error"]
    assert (Classroom.objects.count(), Lab.objects.count()) == (0, 1)
