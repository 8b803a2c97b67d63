"""Pod slots: a pod keeps its position on its node for life, so other changes never move it in a diagram."""

from simulation.kernel.units import Instant
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.names import SYSTEM_NAMESPACES

OF_THE_SYSTEM = 100
"""The first place of pods that run the cluster itself: they stand apart from the others."""


class SlotAllocator:
    """Assigns each new pod the first free slot on its node."""

    def __init__(self) -> None:
        self._places: dict[str, tuple[str, int]] = {}
        """Pod uid to (node, place)."""
        self._taken: dict[str, dict[int, str]] = {}
        """Node to its places and who has them."""

    def of(self, uid: str) -> int:
        """Return the place of a pod; those without a node have none."""
        return self._places.get(uid, ("", 0))[1]

    def leave(self, uid: str) -> None:
        """A pod is gone: its place is free."""
        node, place = self._places.pop(uid, ("", 0))
        if node:
            del self._taken[node][place]
            if not self._taken[node]:
                del self._taken[node]

    def take(self, pods: list[Pod]) -> None:
        """Give places to those that have none yet, in the order in which the pods were created."""
        for pod in sorted(pods, key=_arrival):
            uid, node = pod.metadata.uid, pod.spec.node_name
            if not node or self._places.get(uid, ("",))[0] == node:
                continue
            self.leave(uid)
            taken = self._taken.setdefault(node, {})
            place = OF_THE_SYSTEM if pod.metadata.namespace in SYSTEM_NAMESPACES else 0
            while place in taken:
                place += 1
            taken[place] = uid
            self._places[uid] = (node, place)


def _arrival(pod: Pod) -> tuple[Instant, str]:
    return pod.metadata.creation_timestamp or 0, pod.metadata.name
