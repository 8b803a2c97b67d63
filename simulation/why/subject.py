"""Finds the action behind whatever a caption reports."""

from collections.abc import Iterator
from typing import NamedTuple

from simulation.kube.faults.declaration import BAD
from simulation.kube.faults.outage_log import Outage
from simulation.kube.network.traffic.failures import LOADS
from simulation.kube.objects.kinds import KINDS
from simulation.kube.objects.pod import Pod
from simulation.kube.store.ledger import Entry
from simulation.kube.world import World
from simulation.lab.inspect.causes import explaining_entry
from simulation.lab.lab import Lab
from simulation.lab.notable_events import severity_of
from simulation.lab.setup.initial_world import OPENS_AT
from simulation.projection.frame import FrameFolder
from simulation.projection.rows import owner_of

OUTAGE, CONTROL_PLANE = "outage", "control-plane"
NO_QUORUM = ("quorum-lost", "quorum-apart")
AUTOSCALES = ("autoscaler-scales", "autoscaler-grows", "autoscaler-shrinks")
"""The starts of the keys with which an autoscaler changes a count."""


class Subject(NamedTuple):
    """What a story is about."""

    actions: list[Entry]
    """The actions that may have started it, oldest first."""
    outage: Outage | None = None
    service: str = ""
    app: str = ""
    """Written as "namespace/Kind/name"."""


def find_subject(lab: Lab, about: str, first_entry: int = 0) -> Subject | None:
    """`about` is OUTAGE, CONTROL_PLANE or an object, such as "Pod/default/web"."""
    if about == OUTAGE:
        subject = _latest_outage(lab)
    elif about == CONTROL_PLANE:
        subject = _latest_control_plane_fault(lab.world)
    else:
        subject = _latest_change(lab.world, about)
    recent = (e for e in subject.actions if e.at >= OPENS_AT and e.id >= first_entry)
    actions = sorted(recent, key=lambda e: e.id)
    return subject._replace(actions=actions) if actions else None


def list_subjects(lab: Lab, first_entry: int) -> Iterator[tuple[str, Subject]]:
    """Yield what Why? could be asked about the actions from a ledger entry on, the most serious first."""
    changed = dict.fromkeys(each.subject for each in lab.world.ledger.since(first_entry - 1))
    apps = (each for each in changed if each.startswith(("Deployment/", "StatefulSet/")))
    for about in (OUTAGE, CONTROL_PLANE, *apps):
        if subject := find_subject(lab, about, first_entry):
            yield about, subject


def _latest_outage(lab: Lab) -> Subject:
    log, routes = lab.world.outages, lab.world.traffic.state.routes
    if log is None or not log.outages:
        return Subject([])
    outage, harms = log.outages[-1], FrameFolder(lab).snapshot().get("harm", {})
    if harms:
        worst = max(harms.values(), key=lambda each: sum(each["failed"].values()))
        on_nodes = [e for e in outage.actions if e.reason.params.get("node") in worst["nodes"]]
        commands = [e for e in outage.actions if "node" not in e.reason.params]
        return Subject(on_nodes or commands, outage, worst["service"])
    # While no request fails, the caption is about the workers that are still missing.
    if awaited := [e for e in outage.actions if e.reason.params.get("node") in log.missing]:
        return Subject(awaited, outage)
    hurt = [name for name in outage.failed if name in routes and outage.is_preventable]
    route = max(hurt, key=outage.failed.__getitem__, default=None)
    return Subject(outage.actions, outage, routes[route].service if route else "")


def _latest_control_plane_fault(world: World) -> Subject:
    has_quorum, members = world.has_quorum(), [f"Machine/{e}" for e in world.control_plane()]
    for entry in reversed(world.ledger.entries.values()):
        key = entry.reason.key
        is_fault = not entry.causes and entry.subject in members and severity_of(key) == BAD
        if is_fault if has_quorum else key in NO_QUORUM:
            return Subject(world.ledger.chain(entry.id)[-1:])
    return Subject([])


def _latest_change(world: World, about: str) -> Subject:
    kind, _, key = about.partition("/")
    obj = world.store.get(kind, key) if kind in KINDS.own else None
    entry = explaining_entry(world, obj)[0] if obj is not None else None
    if entry is None:
        return Subject([])
    chain = world.ledger.chain(entry.id)
    root = chain[-1]
    # The ledger traces a new count to the autoscaler's creation, but the traffic is what changed.
    if scaled := next((e for e in chain if e.reason.key.startswith(AUTOSCALES)), None):
        earlier = (e for e in reversed(world.ledger.entries.values()) if e.id < scaled.id)
        root = next((e for e in earlier if e.reason.key in LOADS and e.id > root.id), root)
    if kind == "Service":
        return Subject([root], service=key)
    app = key.replace("/", f"/{kind}/")
    return Subject([root], app=(owner_of(world, obj) or app) if isinstance(obj, Pod) else app)
