"""ImageLocality plugin: prefers nodes that already have the pod's images."""

from simulation.kernel.units import MIB, Bytes
from simulation.kube.scheduler.framework import NodeInfo, PodInfo, Snapshot

SMALLEST = 23 * MIB
LARGEST_PER_CONTAINER = 1000 * MIB


class ImageLocality:
    """The plugin: big images count more, and images that few nodes have count less."""

    name = "ImageLocality"

    def scores(
        self, pod: PodInfo, candidates: list[NodeInfo], snapshot: Snapshot
    ) -> list[int] | None:
        """Score the bytes that need not be pulled."""
        if not pod.images:
            return [0 for _ in candidates]
        wanted = [normalize_image_name(image) for image in pod.images]
        spread = {
            image: sum(image in node.images for node in snapshot.nodes) for image in sorted(wanted)
        }
        return [self._score(node, wanted, spread, len(snapshot.nodes)) for node in candidates]

    def _score(self, node: NodeInfo, wanted: list[str], spread: dict[str, int], nodes: int) -> int:
        present = [(node.images[image], spread[image]) for image in wanted if image in node.images]
        return calculate_image_score(present, len(wanted), nodes)


def calculate_image_score(present: list[tuple[Bytes, int]], images: int, nodes: int) -> int:
    """Score a node from 0 to 100, given (size, number of nodes that have it) for each image it has."""
    if not images:
        return 0
    spared = sum(int(float(size) * (holders / nodes)) for size, holders in present)
    largest = LARGEST_PER_CONTAINER * images
    spared = min(max(spared, SMALLEST), largest)
    return 100 * (spared - SMALLEST) // (largest - SMALLEST)


def normalize_image_name(image: str) -> str:
    """Return the image's name with its tag, `latest` when it has none."""
    return image if image.rfind(":") > image.rfind("/") else image + ":latest"
