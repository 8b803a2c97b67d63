"""`policies WORKLOAD [options]`: namespaces as areas, a workload's connections, and where policies stop them.

The workload is in the middle, with the ingress controller above it and the apps that it calls below. Its
NetworkPolicies are listed underneath. `dns` adds its name lookups.

`from=NAMESPACE/WORKLOAD` adds a workload in another namespace, and `to=WORKLOAD` adds a call from there. The
list then has the ingress policies of the workload that is called. With `callers=NAME`, it has those of both
workloads, and while bare pods of that name exist, their calls to both workloads replace the list.

While the step still has a question or a task, `later` hides how that call ends, and leaves out DNS.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    rows, center = tables.get("policies", {}), f"default/{words[0]}"
    visitors = [word.removeprefix("from=") for word in words if word.startswith("from=")]
    apps = [center, *rows.get(center, {}).get("calls", ()), *visitors]
    system = [key for key in ("ingress", "dns") if key in rows and key in ("ingress", *words)]
    return [
        "policies",
        *system,
        *(f"pod/{app.partition('/')[2]}" for app in apps),
        *(f"namespace/{rows[app]['ns']}" for app in (*apps, *system) if app in rows),
    ]


FIGURE = Figure(_shows, required=("WORKLOAD",), takes_names=True, topics=("policies",))
