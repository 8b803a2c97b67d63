"""Opening a lab paused, and running it to an exact instant with `{"pace": {"until": ms}}`."""

import pytest

from clusterlab.runtime import pacer
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs.lifecycle import open_lab
from clusterlab.runtime.messaging.mailbox import Message, post
from simulation.kernel.units import SECOND

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def host():
    """A host with one paused lab."""
    host = Host("a")
    host._take(open_lab(paused=True).lab_id)
    return host


def send(host, message):
    """Send a message to the host's lab, and serve the lab until it has finished stepping."""
    (lab,) = host.labs.values()
    post(lab.id, message)
    host._serve([lab])
    while lab.pace.stepping:
        host._serve([lab])


def test_until_runs_past_notable_events_and_pauses_exactly_there(host):
    (lab,) = host.labs.values()
    until = lab.universe.now + 100 * SECOND + 1
    send(host, Message("command", "off", "owner", "", {"do": "power-off", "node": "worker-3"}))

    for id in ("first", "again"):
        send(host, Message("pace", id, body={"until": until}))

        assert (lab.universe.now, lab.pace.paused) == (until, True)


def test_a_step_after_until_stops_at_the_next_notable_event(host):
    (lab,) = host.labs.values()
    send(host, Message("command", "off", "owner", "", {"do": "power-off", "node": "worker-3"}))
    send(host, Message("pace", "until", body={"until": lab.universe.now + SECOND}))

    send(host, Message("pace", "step", body={"step": True}))

    assert lab.universe.now < lab.pace.step_end


def test_viewers_of_a_paused_lab_get_its_time_even_if_nothing_happened(host):
    (lab,) = host.labs.values()
    lab.frames()
    lab.universe.advance(lab.universe.now + 1)

    assert [frame["at"] for frame in lab.frames()] == [lab.universe.now]


@pytest.mark.parametrize("until", [-1, 1.5, True, "soon", 1_000 * pacer.STEP_LONGEST])
def test_an_invalid_or_distant_until_is_refused(host, until):
    (lab,) = host.labs.values()

    reply = lab.change_pace(Message("pace", "a", body={"until": until}))

    assert reply["reason"] == {"key": "pace-malformed", "params": {"field": "until"}}
    assert not lab.pace.stepping
