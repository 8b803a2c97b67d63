"""Gives a stored shop the CPU limits that the bundled shops have.

Lessons, days and tasks count on a shop's pod being full at 130% of its request. Shops that were stored before
engine 16 don't say so, and would use their nodes' spare CPU instead.
"""

from contextlib import suppress

from msgspec.structs import replace

from simulation.formats import quantities
from simulation.formats.yaml_editor import edit_documents, read_documents
from simulation.formats.yaml_loader import LoadError
from simulation.kernel.reasons import Reason
from simulation.kube.api.registry.dispatch import commit
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.workload import Deployment, ReplicaSet
from simulation.kube.rules.shop_limit import limit_for, with_limit
from simulation.kube.store.writes import Write
from simulation.kube.world import World
from simulation.lab.pieces.manifests import POD, Manifests, set_value, value_at


def limit_manifests(text: str) -> str:
    """Return some manifests with a CPU limit on the shop's Deployments. Invalid YAML stays as it is."""
    with suppress(LoadError, RecursionError):
        file, is_changed = Manifests(read_documents(text)), False
        for _, app in file.locate():
            containers = value_at(app, (*POD, "containers"))
            if app.get("kind") == "Deployment" and isinstance(containers, list):
                for each in containers:
                    is_changed |= _limit_manifest(each)
        return edit_documents(text, file.documents) if is_changed else text
    return text


def _limit_manifest(container: object) -> bool:
    request = value_at(container, ("resources", "requests", "cpu"))
    limits = value_at(container, ("resources", "limits")) or {}
    if not isinstance(limits, dict) or "cpu" in limits:
        return False
    try:
        limit = limit_for(
            str(value_at(container, ("image",))), quantities.milli_value(str(request))
        )
    except ValueError:
        return False
    if limit:
        set_value(container, ("resources", "limits", "cpu"), f"{limit}m")
    return bool(limit)


def limit_running_shop(world: World, reason: Reason) -> None:
    """Add the limits to a lab's objects. Templates and pods change together, so nothing rolls out.

    The lab's files stay as they are, because a journaled save only applies to the text that it was based on.
    """
    writes = []
    for each in (*world.store.list(ReplicaSet), *world.store.list(Deployment)):
        template = each.spec.template
        if (spec := with_limit(template.spec)) != template.spec:
            new = replace(each, spec=replace(each.spec, template=replace(template, spec=spec)))
            writes.append(Write("patch", new, reason, ("spec.template",)))
    for pod in world.store.list(Pod):
        is_replica = any(each.kind == "ReplicaSet" for each in pod.metadata.owner_references)
        if is_replica and (spec := with_limit(pod.spec)) != pod.spec:
            writes.append(Write("patch", replace(pod, spec=spec), reason, ("spec.containers",)))
    for write in writes:
        commit(world, write, "lab", ())
    if world.traffic.state.routes:
        world.traffic_changed()
