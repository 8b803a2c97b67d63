"""`ingress [URL] [SERVICE…] [options]`: the ingress controller, its rules, and their Services and pods.

A URL adds a customer, and marks the rule that matches the customer's address. To highlight the customer, use the
name `browser`. `later` works as it does for the figure `browser`. Naming Services leaves out the others.

`plain` hides each rule's traffic, and the controller while it's running. `ports` adds the ports of the rules and
the Services. `nginx` shows the equivalent nginx configuration instead of the Services. `from=WORKLOAD` adds a call
from that workload to the first Service. `tls=NAME` shows the files NAME.crt and NAME.key and the host's Secret
instead of the Services.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure
from clusterlab.content.figures.service import caller_names
from simulation.projection.deltas import Tables


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    names = ["ingress", *caller_names(words), *([] if "plain" in words else ["controller"])]
    if "nginx" in words:
        return [*names, "nginx"]
    if any(word.startswith("tls=") for word in words):
        return [*names, "files", "secret"]
    options = ("plain", "ports", "later", "tested")
    named = [word for word in words if word not in options and not caller_names([word])]
    routed = (
        rule["service"] for row in tables.get("ingress", {}).values() for rule in row["rules"]
    )
    return names + [
        f"{kind}/{name}" for name in named or set(routed) for kind in ("service", "pod")
    ]


FIGURE = Figure(_shows, takes_names=True)
