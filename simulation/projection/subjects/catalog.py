"""Registry of the tables for lesson figures. Clients subscribe to a table by its name.

Each table is rebuilt whenever the lab changes, and once per simulated second. That's only cheap in a
small lab, so the tables are empty in large labs.
"""

from collections.abc import Callable, Collection

from simulation.kube.world import World
from simulation.projection.deltas import Rows, Tables
from simulation.projection.limits import SUBJECT_OBJECTS_MAX
from simulation.projection.subjects import (
    config,
    cost,
    counters,
    desired,
    drain,
    forwarding,
    gateway,
    heartbeats,
    inside,
    job,
    manifest,
    migration,
    permissions,
    placement,
    policies,
    probes,
    pulled,
    release,
    routing,
    secret,
    security,
    shutdown,
    startup,
    statefulset,
    usage,
    volumes,
    workstation,
)

SUBJECTS: dict[str, Callable[[World], Rows]] = {
    "config": config.read,
    "cost": cost.read,
    "counters": counters.read,
    "desired": desired.read,
    "drain": drain.read,
    "forwarding": forwarding.read,
    "gateway": gateway.read,
    "heartbeats": heartbeats.read,
    "inside": inside.read,
    "job": job.read,
    "manifest": manifest.read,
    "migration": migration.read,
    "permissions": permissions.read,
    "placement": placement.read,
    "policies": policies.read,
    "probes": probes.read,
    "pulled": pulled.read,
    "release": release.read,
    "routing": routing.read,
    "secret": secret.read,
    "security": security.read,
    "shutdown": shutdown.read,
    "startup": startup.read,
    "statefulset": statefulset.read,
    "usage": usage.read,
    "volumes": volumes.read,
    "workstation": workstation.read,
}


def read_subjects(world: World, topics: Collection[str]) -> Tables:
    """Return the figure tables for the given topics."""
    if sum(map(len, world.store.state.objects.values())) > SUBJECT_OBJECTS_MAX:
        return {}
    return {name: read(world) for name, read in SUBJECTS.items() if name in topics}
