"""`usage cpu|memory [OPTION] [NAME…]`: what pods use, against their requests and limits, and how full their workers are.

A name is a workload or a worker, and stands for its pods. Without names, the figure only shows the workers.
`light` can also name `request`, `limit` and `quota`.

- `history` charts the newest pod's memory over the last two minutes. It names an OOM kill when explanations are shown.
- `qos` labels each pod with its QoS class, when explanations are shown.
- `quota` draws the default namespace's pods against its quota instead, with the named Deployments' missing pods.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure, app_names, machine_names
from simulation.projection.deltas import Tables

OPTIONS = ("history", "qos", "quota")


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    names = [word for word in words[1:] if word not in OPTIONS]
    if "quota" in words:
        pods = [f"pod/{name}" for name in app_names(tables)]
        return ["quota", *pods, *(f"deployment/{name}" for name in names)]
    if not names:
        return machine_names(tables, "worker")
    rows = [row for row in tables["pod"].values() if row["app"] in names or row["node"] in names]
    pods = [f"pod/{row['app']}" for row in rows if not row["system"]]
    return ["request", "limit", *pods, *(row["node"] for row in rows)]


FIGURE = Figure(_shows, required=("RESOURCE",), options=OPTIONS, takes_names=True)
