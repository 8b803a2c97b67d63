"""`service NAME [SOURCE] [options]`: a Service, and the pods that are and aren't its endpoints.

Customers are drawn beside it, unless there's a source. `from=WORKLOAD` draws a call from that workload, and a URL
draws one customer, who is highlighted as `browser`, and the ways in from outside. `outside` draws only those.

`labels` shows all of the pods' labels, `ports` their ports and the Service's, and `addresses` their IP addresses.
`nodes` keeps the workers' names on a phone. `replies` shows which pods served the latest command's
requests. `deployment` adds the Deployment with the same name.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure, machine_names
from simulation.projection.deltas import Tables


def caller_names(words: Sequence[str]) -> list[str]:
    """Return the names that a URL or a `from=` word adds to a figure."""
    callers = [f"pod/{word.removeprefix('from=')}" for word in words if word.startswith("from=")]
    return callers + ["browser" for word in words if "://" in word]


def _shows(tables: Tables, arguments: Sequence[str]) -> list[str]:
    name, *words = arguments
    callers = caller_names(words)
    is_outside = "browser" in callers or "outside" in words
    names = [f"service/{name}", f"pod/{name}", *callers]
    if is_outside or "nodes" in words:
        names += machine_names(tables, "worker")
    if is_outside and tables["service"].get(f"default/{name}", {}).get("type") == "LoadBalancer":
        names.append("balancer")
    if not is_outside and not callers:
        names.append("users")
    if "deployment" in words:
        names.append(f"deployment/{name}")
    return names


FIGURE = Figure(_shows, required=("NAME",), takes_names=True)
