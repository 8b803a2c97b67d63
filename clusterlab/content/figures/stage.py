"""`stage LAYER… [NAME…]`: the map of the cluster, with the layers that a step needs.

Things keep their places from step to step, so add layers one at a time. A machine's name keeps a place for it if
it doesn't exist yet. Any other name is an app: the pods of other apps are muted, and their Deployments and Services
are left out. The first app is the subject of layers such as `template` and `placement`.

`LAYERS` says what each layer draws. These figures are presets of the stage, and a step's presets are merged into one
picture: `workers`, `capacity`, `traffic`, `heartbeats`, `control-plane`, `node-pool` and `servers`.

The layers `placement`, `drain` and `disks` stand for the figures `placement`, `drain` and `zones`. The layers
`controller`, `replicasets` and `rollout` stand for the figure `deployment`.
"""

from collections.abc import Iterator, Sequence

from clusterlab.content.figures.figure import Figure, app_names, machine_names, service_names
from simulation.projection.deltas import Tables

LAYERS: dict[str, tuple[str, ...]] = {
    # Each worker with its pods. While a pod fits nowhere, every pod is as wide as its request.
    "workers": ("queue", "new-pods", "system"),
    "only": (),  # Only the workers that are named.
    "alone": (),  # Only the pods of the apps that are named.
    "widths": (),  # Each pod is as wide as its request, without any numbers.
    "hosts": (),  # The control plane nodes among the workers too.
    "memory": (),  # Widths measure memory, unless CPU is what keeps a pod waiting.
    "caption": (),  # What happened, while explanations are shown.
    "recovery": (),  # A dead node's countdowns, and what comes next in the caption.
    "usage": (),  # Each worker's gauge of reservations, and sweat on busy pods.
    "shutters": (),  # Which pods aren't listening or get the wrong port, while explanations are shown.
    "protections": (),  # A shape for each probe, preStop hook, spread rule, budget, autoscaler and priority.
    "details": (),  # What the Details switch adds: usage, rates, endpoints, terms and logs.
    # The line below a pod's name.
    "requests": (),  # Also has `widths`, and what each worker has left.
    "suffixes": (),
    "versions": (),
    "addresses": (),
    "labels": (),
    "containers": (),
    # Traffic, on the left.
    "customers": ("users",),
    "ingress": ("ingress",),
    "services": (),
    "plain": (),  # Leaves out the words Service and endpoint.
    # The control plane, on the right. The layers from `members` to `sizes` need it.
    "control-plane": ("control-plane",),
    "basics": (),  # Calls it Kubernetes, and leaves out the word Deployment.
    "members": (),  # Its nodes.
    "leaders": (),  # Which node leads etcd, and which run the scheduler and the controllers.
    "api": ("api-server",),  # The API server, and any command that fails for lack of a quorum.
    "count": (),  # How many nodes can vote, against the quorum.
    "votes": (),  # The latest kubectl command, and which nodes voted for it.
    "election": (),  # Each candidate's votes.
    "etcd": (),  # Each node's log, term and components.
    "buildings": (),  # The nodes in two buildings, with the cable between them.
    "sites": (),  # Three buildings, for the nodes with the label `pool=a`, `b` or `c`. They hold a `drag` control.
    "sizes": (),  # A table of how many nodes a control plane can lose.
    "deployments": (),
    "autoscalers": (),
    "replicas": (),  # Only the subject's Deployment, with how many pods it wants and has.
    "template": ("template",),  # The same, with its image.
    "controller": ("controller",),  # Its latest decision, while explanations are shown.
    "speech": (),  # One line from whichever controller's decision matters now, while explanations are shown.
    "replicasets": ("replicasets",),
    "rollout": ("rollout",),  # The pods that the latest rollout created and deleted, in order.
    "scheduler": ("scheduler",),
    "queue": (),  # Keeps the place of the waiting pods, even on a small screen.
    # Node failures.
    "heartbeats": (),  # They travel from the workers to the control plane.
    "timers": (
        "heartbeats",
        "timers",
    ),  # Each heartbeat as a spike, and a named worker's two timers.
    "known": (),  # Shows the second timer before it starts.
    "follow": (),  # The timers follow the subject's pod, and use its toleration.
    "kubelets": ("kubelet",),  # Each worker's kubelet, while explanations are shown.
    "symptoms": (),  # Hides where a disk is attached, and a running worker's faults until explanations are shown.
    # Where pods may go.
    "taints": ("taint",),
    "placement": ("taint", "label", "rules"),  # Taints and labels, and the subject's rules.
    "drain": ("drain", "budget"),  # The latest drain, and the subject's PodDisruptionBudget.
    "zones": (),
    "disks": (
        "volumes",
    ),  # With `zones`: each disk in its zone, with what it holds and where it's attached.
    "cost": ("cost",),  # What the workers cost, and how many requests have failed.
}
"""Each layer, with the names that it adds for `light`. static/js/views/stage/view.ts has the same list."""


def _shows(tables: Tables, words: Sequence[str]) -> Iterator[str]:
    names = [word for word in words if word not in LAYERS]
    machines = [
        name for name in names if name in tables["machine"] or name.startswith(("worker-", "cp-"))
    ]
    apps = [name for name in names if name not in machines]
    yield from machines
    yield from (name for word in words for name in LAYERS.get(word, ()))
    if "workers" in words:
        yield from () if "only" in words or "tile" in tables else machine_names(tables, "worker")
        others = () if apps and "alone" in words else app_names(tables)
        yield from (f"pod/{name}" for name in (*apps, *others))
    if "members" in words or "hosts" in words:
        yield from machine_names(tables, "control-plane")
    if "services" in words:
        yield from (f"service/{name}" for name in apps or service_names(tables))
    if "deployments" in words:
        yield from (f"deployment/{name}" for name in apps or app_names(tables))


FIGURE = Figure(_shows, required=("LAYER",), options=tuple(LAYERS), takes_names=True)
