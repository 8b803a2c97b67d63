"""`gateway ADDRESS DEPLOYMENT…`: how the customers of an address are split between versions.

It shows what the customers get, the Ingress or the Gateway and HTTPRoute, the Services with their weights, and a
column for each Deployment. Write the address as in a scenario's `load`, such as `shop.local/`.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    address, *apps = words
    names = ["users", *(f"{kind}/{app}" for app in apps for kind in ("deployment", "pod"))]
    row = tables.get("gateway", {}).get(address)
    if row is None:
        return names
    pods = {key for key, pod in tables["pod"].items() if pod["app"] in apps}
    services = {each["service"] for each in row["backends"]}
    services |= {key for key, each in tables["service"].items() if pods & set(each["endpoints"])}
    names += ["gateway", "httproute"] if row["gateway"] else ["ingress"]
    return names + [f"service/{key.partition('/')[2]}" for key in services]


FIGURE = Figure(_shows, required=("ADDRESS", "DEPLOYMENT"), takes_names=True, topics=("gateway",))
