"""Try to prevent it: plays an alert's fault in a free lab, whose own rematch takes over from there."""

from django.db import transaction

from clusterlab.accounts.visitors import record_owner
from clusterlab.content.alerts.opening import open_case
from clusterlab.content.alerts.schema import Case
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.on_call.models import Investigation
from clusterlab.runtime.labs import forks, lifecycle
from clusterlab.runtime.models import JournalEntry, Lab, Link
from simulation.kernel.reasons import Refused
from simulation.kernel.records import Json
from simulation.kernel.units import MINUTE, SECOND
from simulation.kube.faults.repeats import list_repeatable_actions
from simulation.lab import commands
from simulation.scenarios.runner import Runner, Snapshot

LEAD, OUTAGE_LENGTH = 15 * SECOND, 2 * MINUTE


def has_rematch(case: Case, healthy: Snapshot) -> bool:
    """Return whether a case's fault is one that the free lab can repeat, and that a better design survives."""
    runner = open_sandbox(healthy, case.files)
    _play_fault(case, runner)
    world = runner.lab.world
    outages = world.outages.outages if world.outages else []
    return bool(outages and list_repeatable_actions(outages[-1], world.machines))


def open_rematch(investigation: Investigation, lab_id: str) -> Json:
    """Return the address of a free lab whose history has the fault. An earlier try may have created it."""
    if not investigation.facts["has_rematch"]:
        raise Refused("why-no-rematch")
    link = Link.objects.filter(lab=lab_id, role=Link.OWNER).first() or _create_lab(
        investigation, lab_id
    )
    return {"url": f"/lab/{lab_id}?k={link.secret}#rematch"}


def _create_lab(investigation: Investigation, lab_id: str) -> Link:
    case = investigation.case
    healthy = open_case(case).healthy
    runner = open_sandbox(healthy, case.files)
    begins_at, journal = runner.lab.now, runner.record(()).journal
    _play_fault(case, runner)
    with transaction.atomic():
        lab = forks.create_from_checkpoint(*healthy, begins_at, id=lab_id, head=len(journal))
        Lab.objects.filter(id=lab.id).update(reached=runner.lab.now)
        link = lifecycle.create_links(lab)
        JournalEntry.objects.bulk_create(
            JournalEntry(
                lab=lab,
                seq=seq,
                at=at,
                command_id=id,
                actor=link.actor,
                command=commands.to_json(command),
            )
            for seq, (at, command, id, _) in enumerate(journal, 1)
        )
        record_owner(investigation.person, link)
        lifecycle.request_host(lab)
    return link


def _play_fault(case: Case, runner: Runner) -> None:
    runner.lab.advance(runner.lab.now + LEAD)
    runner.run(case.breaks)
    runner.lab.advance(runner.lab.now + OUTAGE_LENGTH)
