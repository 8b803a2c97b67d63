"""Upgrade of a lab from an earlier release, so that it keeps working under the current rules."""

from msgspec.structs import replace

from simulation.containers.docker_upgrade import upgrade_containers
from simulation.containers.images.catalog import ImageCatalog
from simulation.containers.images.profiles import UNKNOWN, parse_reference
from simulation.kernel.reasons import Reason
from simulation.kube.api.registry.dispatch import commit
from simulation.kube.controllers.garbage_collector import ALL, GarbageCollector
from simulation.kube.controllers.volume.ephemeral import EphemeralVolumeController
from simulation.kube.objects.config import PersistentVolumeClaim, Unsimulated
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.objects.pod import Pod
from simulation.kube.rules import volumes
from simulation.kube.rules.gateways import GATEWAY_CONTROLLER, GROUP
from simulation.kube.store.writes import Write
from simulation.kube.world import World
from simulation.lab.setup.bootstrap import storage_classes
from simulation.lab.shop_limits import limit_running_shop

UPGRADE_REASON = Reason("lab-born")
"""Upgrade writes use the same reason as a new lab's objects, so the story only mentions the update once."""


def upgrade_world(world: World, engine: int) -> None:
    """Apply the steps that came after the lab's engine. Repeating a step could undo the learner's work."""
    for since, step in (
        (8, _add_storage_classes),
        (9, upgrade_containers),
        (10, _queue_missed_work),
        (11, _describe_running_images),
        (13, _remember_pulled_images),
        (16, _store_gateway_class),
        (16, lambda world: limit_running_shop(world, UPGRADE_REASON)),
    ):
        if engine < since:
            step(world)


def _store_gateway_class(world: World) -> None:
    """Store the GatewayClass `nginx`, which a lab's Gateways and its unfinished lesson may rely on."""
    if world.control_plane() and world.store.get("GatewayClass", "nginx") is None:
        spec = {"spec": {"controllerName": GATEWAY_CONTROLLER}}
        nginx = Unsimulated(ObjectMeta(name="nginx"), f"{GROUP}/v1", spec, "GatewayClass")
        commit(world, Write("create", nginx, UPGRADE_REASON), "lab", ())


def _remember_pulled_images(world: World) -> None:
    """Record the images that machines already have, so that their names aren't treated as typos."""
    workstation = [world.outside.workstation] if world.outside.workstation else []
    for machine in (*world.machines.values(), *workstation):
        names = (*machine.images, *(machine.docker.tags if machine.docker else ()))
        for reference in filter(None, map(parse_reference, names)):
            world.images.remember_pull(reference)


def _describe_running_images(world: World) -> None:
    """Keep unknown images on their declared ports. A lesson in progress may depend on a wrong port failing."""
    ports: dict[str, set[int]] = {}
    for pod in (each for each in world.store.list(Pod) if each.status.phase == "Running"):
        for container in pod.spec.containers:
            reference = parse_reference(container.image)
            if (
                reference
                and container.ports
                and world.images.profile(container.image).entry is UNKNOWN
            ):
                declared_ports = (each.container_port for each in container.ports)
                ports.setdefault(reference.repository, set()).update(declared_ports)
    if ports:
        entries = [{"name": e, "assumed": True, "ports": sorted(ports[e])} for e in sorted(ports)]
        world.outside.images = [*(world.outside.images or ()), *entries]
        world.images = ImageCatalog(world.dice, world.outside)


def _queue_missed_work(world: World) -> None:
    """Queue syncs that find orphaned dependents and missing ephemeral volume claims."""
    world.manager.queue(world, GarbageCollector.name, ALL)
    for pod in world.store.list(Pod):
        if not pod.spec.node_name:
            world.manager.queue(world, EphemeralVolumeController.name, key_of(pod))


def _add_storage_classes(world: World) -> None:
    """Add the StorageClasses, and pin the claims of already scheduled pods to those pods' nodes."""
    if not world.control_plane() or world.store.list("StorageClass"):
        return
    for each in storage_classes():
        commit(world, Write("create", each, UPGRADE_REASON), "lab", ())
    for pod in world.store.list(Pod):
        for name in volumes.claim_names(pod) if pod.spec.node_name else ():
            claim = world.store.get(PersistentVolumeClaim, f"{pod.metadata.namespace}/{name}")
            if claim is None or volumes.SELECTED_NODE in claim.metadata.annotations:
                continue
            annotations = {**claim.metadata.annotations, volumes.SELECTED_NODE: pod.spec.node_name}
            pinned_claim = replace(claim, metadata=replace(claim.metadata, annotations=annotations))
            commit(
                world,
                Write("patch", pinned_claim, UPGRADE_REASON, ("metadata.annotations",)),
                "lab",
                (),
            )
