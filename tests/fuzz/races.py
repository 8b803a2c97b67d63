"""Race fuzzer: a user edits, deletes and recreates objects while the controllers are working on them.

The edits are milliseconds apart, so some land between a controller's read and its write. The laws are in
`ownership.py`. In the end, the workloads are applied again and must become ready.
"""

import json

from simulation.kernel.dice import Dice
from simulation.kernel.units import MINUTE, SECOND
from simulation.kube.objects.kinds import AnyObject, kind_of
from simulation.lab import commands
from simulation.lab.genesis import Genesis
from simulation.scenarios.catalogue import content_of
from simulation.scenarios.player import CREATED_AT
from tests.fuzz import custom_kinds
from tests.fuzz.ownership import USER_DOMAIN, UserWrites, assert_no_garbage
from tests.support.engine.terminals import open_lab, typed

ROUNDS = 5
EDITS = 16
CLAIM = {"spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
WORKLOADS = ("DaemonSet", "Deployment", "Job", "StatefulSet")
EDITED = (
    *WORKLOADS,
    "ControllerRevision",
    "EndpointSlice",
    "PersistentVolumeClaim",
    "Pod",
    "ReplicaSet",
    "Secret",
)
HOLD = f"{USER_DOMAIN}hold"


def manifests(kind: str) -> str:
    """Return a workload named demo with an ephemeral volume, its Service and a token Secret."""
    labels, meta = {"app": "demo"}, {"name": "demo"}
    pod = {
        "containers": [{"name": "app", "image": "nginx:1.26"}],
        "volumes": [{"name": "scratch-disk", "ephemeral": {"volumeClaimTemplate": CLAIM}}],
        "restartPolicy": "Never" if kind == "Job" else "Always",
    }
    spec: dict[str, object] = {"template": {"metadata": {"labels": labels}, "spec": pod}}
    if kind != "Job":
        spec["selector"] = {"matchLabels": labels}
    if kind == "StatefulSet":
        spec["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, **CLAIM}]
        spec["persistentVolumeClaimRetentionPolicy"] = {"whenDeleted": "Delete"}
    token = {**meta, "annotations": {"kubernetes.io/service-account.name": "default"}}
    objects = [
        {"apiVersion": "batch/v1" if kind == "Job" else "apps/v1", "kind": kind, "spec": spec},
        {"kind": "Service", "spec": {"selector": labels, "ports": [{"port": 80}]}},
        {"kind": "Secret", "metadata": token, "type": "kubernetes.io/service-account-token"},
    ]
    return "\n---\n".join(
        json.dumps({"apiVersion": "v1", "metadata": meta, **each}) for each in objects
    )


class Race:
    """One lab with one workload, and a user who doesn't wait for commands to finish."""

    def __init__(self, seed: int) -> None:
        self.dice, self.kind = Dice(seed), WORKLOADS[seed % len(WORKLOADS)]
        self.lab = open_lab(Genesis(1, "empty", content_of("empty"), CREATED_AT))
        self.apply = f"kubectl apply -f - <<END\n{manifests(self.kind)}\nEND"
        UserWrites(self.lab.world)

    def send(self, line: str) -> None:
        """Start a command, and let a few milliseconds pass."""
        now = self.lab.now
        self.lab.submit(commands.parse(custom_kinds.command(line)), str(now), "")
        self.wait(self.dice.between(1, 8, "gap", now))

    def wait(self, duration: int) -> None:
        self.lab.advance(self.lab.now + duration)

    def objects(self) -> list[AnyObject]:
        found = (obj for kind in EDITED for obj in self.lab.world.store.list(kind))
        return [obj for obj in found if "demo" in obj.metadata.name]

    def disturb(self) -> None:
        """Give the controllers something to do."""
        cascade = self.dice.pick(("background", "foreground", "orphan"), "cascade", self.lab.now)
        delete = f"kubectl delete --wait=false --cascade={cascade}"
        lines = (
            f"kubectl set image {self.kind}/demo app=nginx:1.27",
            f"{delete} {self.kind},svc,secret demo",
            f"{delete} {self.kind},pod --all",
            f"{delete} pod,{self.kind} --all --force",
            "kubectl delete pod,rs,controllerrevision --all --wait=false",
        )
        self.send(self.dice.pick(lines, "line", self.lab.now))

    def edit(self) -> None:
        """Write to one of the objects that changed last, because a controller is probably about to as well."""
        recent = sorted(self.objects(), key=lambda obj: -obj.metadata.resource_version)[:3]
        if not recent:
            return
        now = self.lab.now
        obj, name = self.dice.pick(recent, "object", now), f"{USER_DOMAIN}at-{now}"
        patches: list[dict[str, object]] = [
            {"metadata": {"annotations": {name: "yes"}, "labels": {name: "yes"}}},
            {"metadata": {"finalizers": [HOLD]}},
        ]
        if kind_of(obj) == "Pod":
            patches.append({"status": {"conditions": [{"type": name, "status": "True"}]}})
        self.patch(obj, self.dice.pick(patches, "patch", now))

    def patch(self, obj: AnyObject, body: dict[str, object]) -> None:
        flag = "--subresource=status" if "status" in body else ""
        self.send(
            f"kubectl patch {kind_of(obj)} {obj.metadata.name} {flag} -p '{json.dumps(body)}'"
        )

    def release(self) -> None:
        """Remove the user's finalizers, and the orphaned ephemeral claims that would block a new pod."""
        self.wait(SECOND)
        for obj in self.objects():
            if HOLD in obj.metadata.finalizers:
                self.patch(obj, {"metadata": {"$deleteFromPrimitiveList/finalizers": [HOLD]}})
            if obj.metadata.name.endswith("scratch-disk") and not obj.metadata.owner_references:
                self.send(f"kubectl delete pvc {obj.metadata.name} --wait=false")


def run(seed: int) -> None:
    """Race the controllers for a few rounds, then check that the cluster settles."""
    race = Race(seed)
    for number in range(ROUNDS):
        race.send(race.apply)
        race.wait(race.dice.pick((0, 20, 30 * SECOND), "wait", number))
        race.disturb()
        for _ in range(EDITS):
            race.edit()
        race.release()
    race.wait(2 * MINUTE)
    assert_no_garbage(race.lab.world)
    stuck = [obj.metadata for obj in race.objects() if obj.metadata.deletion_timestamp]
    assert not stuck, f"{stuck[0].name} still waits for {stuck[0].finalizers}"
    race.send(race.apply)
    race.wait(2 * MINUTE)
    if race.kind != "Job":
        result = typed(race.lab, f"kubectl rollout status {race.kind}/demo --timeout=1s")
        assert result.status == 0, result.text
