"""What a command's output says about the objects that it showed. On call draws its picture from these facts alone.

A fact is an object's value in the API that the output has printed, in whatever format. Formats differ in their
punctuation and case, so only the words are compared.
"""

import re
from collections.abc import Callable, Collection, Iterable, Sequence
from itertools import pairwise
from typing import Any

import msgspec

from simulation.kube.api.printing.pods import pod_status
from simulation.kube.objects.kinds import kind_of
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Container, Pod
from simulation.kube.objects.service import EndpointSlice, Ingress, Service
from simulation.kube.objects.workload import Deployment, StatefulSet
from simulation.kube.rules.pods import get_condition
from simulation.kube.store.indexes import SLICES_BY_SERVICE
from simulation.kube.store.owners import workload_of
from simulation.kube.world import World
from simulation.kubectl.describe.services import ENDPOINTS_SHOWN
from simulation.machines.machine import Machine

WORD = re.compile(r"[\w/-]+(?:\.[\w/-]+)*")
UNITS = {"kubelet": "kubelet", "container-runtime": "containerd"}
"""The systemd unit of each process that a worker needs."""


class Facts(msgspec.Struct, omit_defaults=True):
    """None means that the output didn't say. Each kind has only some of the fields."""

    status: str | None = None
    """The STATUS column of a pod or a node."""
    workload: str | None = None
    """The `Kind/name` of what a pod is named after."""
    node: str | None = None
    ip: str | None = None
    ready: int | None = None
    wanted: int | None = None
    """These two count a pod's containers, or a workload's pods."""
    restarts: int | None = None
    labels: dict[str, str] | None = None
    """A pod's labels, or those that a Service selects."""
    containers: list[tuple[str, str]] | None = None
    """Each one's name and image."""
    ports: list[int | str] | None = None
    """The ports that a pod declares, or that a Service sends to."""
    endpoints: int | None = None
    addresses: list[str] | None = None
    """The endpoints that were printed."""
    rules: list[tuple[str, str, str]] | None = None
    """Each one's host, path and Service."""
    is_cordoned: bool | None = None
    is_disk_full: bool | None = None
    is_reachable: bool | None = None
    stopped: list[str] | None = None


class Printout:
    """The words of some output."""

    def __init__(self, text: str) -> None:
        self.text, words = text, WORD.findall(text.lower())
        # A name can follow its kind, and a port can have a protocol.
        self._words = {*words, *(part for each in words if "/" in each for part in each.split("/"))}
        self._pairs = set(pairwise(words))

    def has(self, *parts: object) -> bool:
        """Return whether some values were printed, one after another."""
        words = WORD.findall(" ".join(map(str, parts)).lower())
        return (
            words[0] in self._words
            if len(words) == 1
            else self._pairs >= {*pairwise(words)} > set()
        )

    def keep[Value](self, value: Value, *spellings: object) -> Value | None:
        """Return a value if it was printed, as itself or else in one of some spellings."""
        return value if any(map(self.has, spellings or [value])) else None


def facts_field(world: World, shown: Collection[str], output: Iterable[str]) -> dict[str, Any]:
    """Return a response's `facts`, by the ID of their object. One object among several has to be named in the output."""
    if not (shown and (text := "\n".join(output).strip())):
        return {}
    printout, found = Printout(text), {}
    for id in shown:
        kind, _, key = id.partition("/")
        if kind not in _READERS:
            continue
        subject = world.machines.get(key) if kind == "Machine" else world.store.get(kind, key)
        # An EndpointSlice is named after its Service, with a suffix.
        is_about = len(shown) == 1 or kind == "Service" or printout.has(key.rpartition("/")[2])
        if subject is not None and is_about:
            found[id] = msgspec.to_builtins(_READERS[kind](world, subject, printout))
    return {"facts": {id: facts for id, facts in found.items() if facts}}


def _read_containers(containers: Sequence[Container], printout: Printout) -> Facts:
    ports = [each.container_port for container in containers for each in container.ports]
    has_ports = ports and all(printout.keep(e, f"{e}/TCP", f"containerPort {e}") for e in ports)
    has_images = all(printout.has(each.image) and printout.has(each.name) for each in containers)
    return Facts(
        containers=[(each.name, each.image) for each in containers] if has_images else None,
        ports=[*ports] if has_ports else None,
    )


def _read_labels(labels: dict[str, str], heading: str, printout: Printout) -> dict[str, str] | None:
    is_printed = printout.has(heading) and all(printout.has(*each) for each in labels.items())
    return labels if is_printed else None


def _read_pod(world: World, pod: Pod, printout: Printout) -> Facts:
    facts, status = _read_containers(pod.spec.containers, printout), pod_status(pod)
    statuses, owner = pod.status.container_statuses, workload_of(world.store, pod)
    ready, wanted = sum(each.ready for each in statuses), len(pod.spec.containers)
    restarts = sum(each.restart_count for each in statuses)
    if printout.keep(True, f"{ready}/{wanted}", f"ready {ready == wanted}"):
        facts.ready, facts.wanted = ready, wanted
    if owner and pod.metadata.name.startswith(f"{owner.name}-"):
        facts.workload = f"{owner.kind}/{owner.name}"
    # A log can have the word "running" too.
    facts.status = printout.keep(status) if status in printout.text else None
    facts.restarts = printout.keep(
        restarts, f"{status} {restarts}", f"Count {restarts}", f"restartCount {restarts}"
    )
    facts.node, facts.ip = printout.keep(pod.spec.node_name), printout.keep(pod.status.pod_ip)
    facts.labels = _read_labels(pod.metadata.labels, "labels", printout)
    return facts


def _read_workload(_: World, workload: Deployment | StatefulSet, printout: Printout) -> Facts:
    facts = _read_containers(workload.spec.template.spec.containers, printout)
    ready, wanted = workload.status.ready_replicas, workload.spec.replicas
    column = f"{workload.metadata.name} {ready}/{wanted}"
    spellings = (column, f"{kind_of(workload)}.apps/{column}")
    facts.wanted = printout.keep(wanted, *spellings, f"{wanted} desired", f"replicas {wanted}")
    facts.ready = printout.keep(ready, *spellings, f"{ready} available", f"readyReplicas {ready}")
    return facts


def _read_service(world: World, service: Service, printout: Printout) -> Facts:
    meta, spec = service.metadata, service.spec
    targets = [each.target_port or each.port for each in spec.ports]
    facts = Facts(
        # A headless Service's address is "None", which is also what an empty field prints.
        ip=printout.keep(
            spec.cluster_ip, f"IP {spec.cluster_ip}", f"{spec.type} {spec.cluster_ip}"
        ),
        labels=_read_labels(spec.selector, "selector", printout) if spec.selector else None,
    )
    if targets and all(printout.keep(e, f"targetPort {e}", f"targetPort {e}/TCP") for e in targets):
        facts.ports = targets
    addresses = {
        address: each.conditions.ready is not False
        for _, found in world.store.by(SLICES_BY_SERVICE, f"{meta.namespace}/{meta.name}")
        if isinstance(found, EndpointSlice)
        for each in found.endpoints
        for address in each.addresses
    }
    printed = [each for each in addresses if printout.has(each)]
    count = sum(addresses.values())
    # A slice's table has every address, and doesn't say which are ready.
    is_list = printout.keep(True, "endpoints", "subsets") and all(addresses[e] for e in printed)
    if is_list and (len(printed) == count or printout.has(count - ENDPOINTS_SHOWN, "more")):
        facts.endpoints, facts.addresses = count, printed
    return facts


def _read_ingress(_: World, ingress: Ingress, printout: Printout) -> Facts:
    rules = [
        (rule.host, each.path, each.backend.service.name)
        for rule in ingress.spec.rules
        for each in (rule.http.paths if rule.http else ())
        if each.backend.service
    ]
    has_backends = printout.keep(True, "backend", "backends")
    is_printed = has_backends and all(printout.has(word) for each in rules for word in each if word)
    return Facts(rules=rules if is_printed else None)


def _read_node(_: World, node: Node, printout: Printout) -> Facts:
    ready, disk = (get_condition(node, each) for each in ("Ready", "DiskPressure"))
    condition, name = ready.status if ready else "Unknown", node.metadata.name
    status = "Ready" if condition == "True" else "NotReady"
    spellings = (f"{name} {status}", f"node/{name} {status}", f"Ready {condition}")
    is_cordoned, is_disk_full = node.spec.unschedulable, bool(disk and disk.status == "True")
    column = [f"{status} SchedulingDisabled"] if is_cordoned else spellings[:2]
    return Facts(
        status=printout.keep(status, *spellings, f"{condition} type Ready"),
        is_cordoned=printout.keep(is_cordoned, *column, f"unschedulable {is_cordoned}"),
        is_disk_full=printout.keep(is_disk_full, f"DiskPressure {is_disk_full}"),
    )


def _read_machine(_: World, machine: Machine, printout: Printout) -> Facts:
    """A failed login doesn't say whether a machine is off or unplugged."""
    if printout.has("ssh: connect to host", machine.name):
        return Facts(is_reachable=False)
    units = [name for name, unit in UNITS.items() if printout.has(f"{unit}.service")]
    if not (units and printout.has("Active")):
        return Facts()
    return Facts(is_reachable=True, stopped=[each for each in units if each in machine.stopped])


_READERS: dict[str, Callable[[World, Any, Printout], Facts]] = {
    "Deployment": _read_workload,
    "Ingress": _read_ingress,
    "Machine": _read_machine,
    "Node": _read_node,
    "Pod": _read_pod,
    "Service": _read_service,
    "StatefulSet": _read_workload,
}
