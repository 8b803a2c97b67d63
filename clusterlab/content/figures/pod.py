"""`pod WORKLOAD… [OPTION…]`: the close-up of some workloads' pods, with their IP addresses and containers.

- `calls` adds the ports, and draws the learner's latest request in the terminal, if it came from the first workload.
- `outside` adds the learner's computer, outside the cluster, and the latest request from there.
- `images` adds each container's image. A single pod without other options always shows its images.
- `uptime` adds how long each container has been running, and how often it has restarted.
- `volumes` adds the volumes that the containers mount, and each emptyDir's mount paths and first file.
- `requests` adds each container's CPU request.
- `raffle-tickets` draws the requests that a pod has counted as tickets. The third one wins a bicycle.
- `small` draws a single pod at the size that several would have.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables

OPTIONS = ("calls", "images", "outside", "raffle-tickets", "requests", "small", "uptime", "volumes")


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    apps = [word for word in words if word not in OPTIONS]
    pods = [row for row in tables.get("pod", {}).values() if row["app"] in apps]
    workloads = [row for row in tables["workload"].values() if row["name"] in apps]
    return [
        *(f"pod/{app}" for app in apps),
        *(f"container/{name}" for row in workloads for name in row.get("containers", ())),
        *(row["node"] for row in pods),
        "address",
        "new-pods",
        *(["volumes"] if "volumes" in words else []),
    ]


FIGURE = Figure(_shows, required=("WORKLOAD",), options=OPTIONS, takes_names=True)
