"""Opening a lab: its row, its links, and a host that is woken for it."""

from django.db import transaction

from clusterlab import clock
from clusterlab.runtime import keys, limits, mailbox, ownership, pacer, publishing
from clusterlab.runtime.models import Lab, Link, new_lab_id
from simulation.kernel.reasons import Refused
from simulation.lab.genesis import ENGINE, STATE
from simulation.scenarios import catalogue

SEED_OF_THE_FIRST_LAB = 7
"""The default seed: etcd and the two elected processes have their leaders on three nodes, and the
first kill of a worker has three kinds of outcome."""


def open_lab(
    scenario: str = catalogue.DEFAULT,
    seed: int = SEED_OF_THE_FIRST_LAB,
    id: str = "",
    content: str = "",
    paused: bool = False,
) -> Link:
    """Make a lab, wake a host for it, and return its owner's link.

    content: the scenario's text, if it is not as the catalogue has it.
    """
    with transaction.atomic():
        lab = _new_lab(scenario, content or catalogue.content_of(scenario), seed, id)
        if paused:
            Lab.objects.filter(id=lab.id).update(pace={"paused": True})
        owner = link_up(lab)
    wake(lab)
    return owner


def link_up(lab: Lab) -> Link:
    """Make the links of a new lab, and return its owner's."""
    Link.objects.bulk_create([Link(lab=lab, role=Link.OPERATOR), Link(lab=lab, role=Link.VIEWER)])
    return Link.objects.create(lab=lab, role=Link.OWNER)


def start_over(lab_id: str) -> None:
    """Begin a lab anew: its links open the new one from now on.

    Viewers are sent its address. Asked twice for the same lab, it begins anew once. Who holds it still
    does.
    """
    with transaction.atomic():
        links = list(Link.objects.select_for_update().filter(lab_id=lab_id))
        if not links:
            return
        old = Lab.objects.get(id=lab_id)
        lab = _new_lab(old.scenario, old.content, old.seed)
        Lab.objects.filter(id=lab.id).update(pace=pacer.held(pacer.read(old.pace)))
        Link.objects.filter(secret__in=[link.secret for link in links]).update(lab=lab)
    keys.connection().zrem(keys.WANTED, lab_id)
    wake(lab)
    publishing.publish([publishing.moved(lab_id, lab.id)])


def _new_lab(scenario: str, content: str, seed: int, id: str = "") -> Lab:
    return Lab.objects.create(
        id=id or new_lab_id(),
        seed=seed,
        scenario=scenario,
        content=content,
        born_at=int(clock.time()),
        engine=ENGINE,
        state=STATE,
    )


def wake(lab: Lab) -> None:
    """Have a host take a lab, which is looked at soon, once the host can see it in the database."""

    def call() -> None:
        mailbox.watch(lab.id, 30)
        mailbox.wake("")

    transaction.on_commit(call)


HOUR_S = 3_600


def restart(lab: str) -> None:
    """Let a lab that stands still go on from its last checkpoint; raise Refused if it did so too often.

    One crash stays on record: if the next host crashes with the lab, it stands still again.
    """
    reason = ownership.standstill(Lab.objects.get(id=lab))
    if reason is not None and reason.key == "needs-newer-release":
        raise Refused(reason.key, **reason.params)
    pipe = keys.connection().pipeline(transaction=True)
    pipe.set(keys.restarts(lab), 0, ex=HOUR_S, nx=True)
    pipe.incr(keys.restarts(lab))
    if pipe.execute()[1] > limits.RESTARTS_PER_HOUR:
        raise Refused("too-frequent")
    Lab.objects.filter(id=lab).exclude(trouble="").update(trouble="", falls=[clock.time()])
    mailbox.watch(lab, 30)
    mailbox.wake("")
    publishing.publish([publishing.trouble(lab, "")])
