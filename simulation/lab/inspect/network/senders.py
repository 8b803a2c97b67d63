"""The pods that a request can be sent from."""

from collections import Counter

from simulation.kernel.budget import charge_each
from simulation.kernel.records import Json
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.store.indexes import owner_key
from simulation.kube.world import World
from simulation.lab.lab import Lab
from simulation.lab.limits import SENDERS_MAX


def can_send(world: World, pod: Pod) -> bool:
    """Return whether a pod is running on a node that is up."""
    return pod.status.phase == "Running" and world.is_up(pod.spec.node_name)


def find_senders(lab: Lab, question: Json) -> Json:
    """Return the running pods whose "namespace/name" contains the search text.

    Every workload gets its first pod listed before any gets a second, so a large one can't hide the others.
    """
    search = str(question.get("search", "")).strip().lower()
    seen: Counter[str] = Counter()
    ranked = []
    for pod in charge_each(lab.world.store.list(Pod), 3):
        key = key_of(pod)
        if search in key and can_send(lab.world, pod):
            owner = owner_key(pod) if pod.metadata.owner_references else key
            seen[owner] += 1
            ranked.append((pod.metadata.namespace in SYSTEM_NAMESPACES, seen[owner], key))
    return {"pods": [key for *_, key in sorted(ranked)[:SENDERS_MAX]], "count": len(ranked)}
