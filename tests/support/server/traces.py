"""A hosted lab with a command to trace."""

from clusterlab.runtime import keys
from clusterlab.runtime.host import persistence
from clusterlab.runtime.host.loop import Host
from tests.support.server.chaos import SECOND_REPLICA, Owner


def scale_pay():
    """Return the owner of a lab in which pay was scaled a minute ago, and the path of that trace."""
    owner, host = Owner(), Host("host")
    host._take(owner.id)
    hosted = host.labs[owner.id]
    owner.send("scale", SECOND_REPLICA)
    host._serve([hosted])
    lab = hosted.universe
    lab.advance(lab.now + 60_000)
    persistence.write_checkpoint(host.storage, hosted)
    keys.connection().set(keys.lab_time(owner.id), lab.now)
    [asked] = (each for each in lab.world.ledger.entries.values() if each.reason.key == "asked")
    return owner, f"trace/{asked.id}/{asked.at}"
