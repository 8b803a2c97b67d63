"""Entry nodes: tainted machines that only run the ingress controller and CoreDNS.

They keep customers' requests off the control plane without taking any of the workers' room. They belong to no
zone or pool, so a failure that's aimed at workers never reaches them.
"""

from collections.abc import Iterator

from simulation.kernel.records import Json
from simulation.kube.rules.ingress_class import CONTROLLER_SERVICE
from simulation.machines.machine import Machine

ROLE = "entry"
LABEL = "node-role.kubernetes.io/entry"
"""The key of both the label and the taint."""
NAMES = ("entry-1", "entry-2")
PLACEMENT = {"kube-system/coredns": NAMES, CONTROLLER_SERVICE: NAMES}
"""The Deployments that run on the entry nodes, and where their first pods start."""


def make_machines() -> Iterator[Machine]:
    """Yield the entry nodes. Their addresses come before the control plane's."""
    for number, name in enumerate(NAMES, 1):
        yield Machine(
            name=name,
            role=ROLE,
            address=f"10.0.0.{5 + number}",
            pod_cidr=f"10.244.{8 + number}.0/24",
            labels={LABEL: ""},
            taints=((LABEL, "NoSchedule", ""),),
        )


def pin(manifest: Json) -> Json:
    """Return a manifest whose pods run on the entry nodes, if it's one of their Deployments."""
    meta = manifest["metadata"]
    key = f"{meta.get('namespace')}/{meta.get('name')}"
    if manifest["kind"] != "Deployment" or key not in PLACEMENT:
        return manifest
    template = manifest["spec"]["template"]
    pod = template["spec"]
    pinned = pod | {
        "nodeSelector": pod.get("nodeSelector", {}) | {LABEL: ""},
        "tolerations": [*pod.get("tolerations", ()), {"key": LABEL, "effect": "NoSchedule"}],
    }
    return manifest | {"spec": manifest["spec"] | {"template": template | {"spec": pinned}}}
