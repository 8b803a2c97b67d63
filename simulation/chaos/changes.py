"""Chooses the changes to an app's manifests that remove one cause of failure.

Each change comes with the other changes that it requires, so that applying it doesn't make the next
test give the opposite advice.
"""

from collections.abc import Collection, Iterator
from typing import NamedTuple

from simulation.chaos.placement_rules import HOST, ZONE
from simulation.chaos.report import DRAIN, App, Traits, reason
from simulation.kernel.reasons import Reason

POD = "spec.template.spec"
CONTAINER = f"{POD}.containers[]"
GRACE = f"{POD}.terminationGracePeriodSeconds"
PRE_STOP_SECONDS = 10
ONE_POD = ("only-pod", "drain-only-pod", "rollout-only-pod")
IN_ONE_ZONE = ("one-zone-app", "quorum-zone")
ON_ONE_NODE = ("one-node", "quorum-node")
NEEDS_SPREADING = (*ON_ONE_NODE, *IN_ONE_ZONE, "no-budget", "stuck-rollout", "waiting-budget")
LOSES_DATA = ("data-lost", "data-left-behind")
NEEDS_CAPACITY = ("no-autoscaler", "max-replicas", "slow-autoscaler")


class Change(NamedTuple):
    """A suggested manifest change: the field, its new value, and the key of the message that describes it."""

    field: str
    value: str
    sentence: str = "set"
    claim: str = ""
    app: str = ""
    store: str = ""
    """The data store that `app` can't work without."""

    @property
    def reason(self) -> Reason:
        """Return the message that describes the change."""
        names = {"claim": self.claim, "app": self.app, "store": self.store}
        return reason(f"fix-{self.sentence}", field=self.field, value=self.value, **names)


RECREATE = Change("spec.strategy.type", "Recreate", "recreate")
STATEFUL_SET = Change("kind", "StatefulSet", "kind")
BUDGET = Change("spec.maxUnavailable", "1", "budget")
NEW_BUDGET = BUDGET._replace(sentence="new-budget")
DRAIN_FIXES = {
    "strict-budget": BUDGET,
    "two-budgets": BUDGET._replace(sentence="one-budget"),
    "drain-slow": Change(GRACE, "60"),
}


def is_single_store(app: App, traits: Traits) -> bool:
    """Return whether an app has one pod, whose data a second replica couldn't share."""
    can_form_cluster = app.quorum and not traits.local_claims
    return traits.keeps_data and app.wanted == 1 and not can_form_cluster


def suggest_changes(
    app: App, traits: Traits, cause: Reason, kinds: Collection[str]
) -> Iterator[Change]:
    """Yield the changes that would fix a cause of failure. `kinds` lists the failure types being tested."""
    key = cause.key.removeprefix("chaos-")
    if key in LOSES_DATA:
        yield from _keep_data(app, traits, str(cause.params["path"]))
    elif key in ("starting", "lacks-probe"):
        yield Change(f"{CONTAINER}.readinessProbe", f"tcpSocket: {{port: {traits.port}}}", "probe")
    elif key in ("stopping", "lacks-pre-stop"):
        sentence = "replace-hook" if traits.has_pre_stop else "stop"
        yield Change(
            f"{CONTAINER}.lifecycle.preStop.sleep.seconds", str(PRE_STOP_SECONDS), sentence
        )
        if traits.grace_seconds <= PRE_STOP_SECONDS:
            yield Change(GRACE, "30")
    elif is_single_store(app, traits):
        yield from _fix_store(traits, key)
    else:
        unpin_changes = list(_unpin(app, traits, key))
        yield from unpin_changes
        # Once nothing pins the pods, the scheduler spreads them and finds room for them.
        if not unpin_changes or key not in (*ON_ONE_NODE, "stuck-rollout", "waiting-budget"):
            yield from _fix_replicas(app, traits, cause, kinds)


def _keep_data(app: App, traits: Traits, path: str) -> Iterator[Change]:
    if not traits.keeps_data:
        yield Change("mountPath", path, "shared-claim")
    elif app.wanted > 1 or traits.kind == "StatefulSet":
        if traits.kind != "StatefulSet":
            yield STATEFUL_SET
        yield Change("mountPath", path, "claim-template")
    else:
        yield Change("mountPath", path, "claim")
    yield Change("storageClassName", "nfs-csi", "class")
    if traits.keeps_data and app.wanted == 1 and app.surges:
        yield RECREATE


def _fix_store(traits: Traits, key: str) -> Iterator[Change]:
    if key == "bare-pod":
        yield STATEFUL_SET
    elif key in ("two-writers", "stuck-rollout") and traits.kind == "Deployment":
        yield RECREATE
    elif key in NEEDS_CAPACITY:
        yield Change(f"{CONTAINER}.resources", "", "raise")
    elif key in DRAIN_FIXES:
        yield DRAIN_FIXES[key]


def _unpin(app: App, traits: Traits, key: str) -> Iterator[Change]:
    """Yield the changes that remove whatever pins an app's pods to one node or zone."""
    needs_room = key in (*NEEDS_SPREADING, *ONE_POD, "bare-pod")
    if needs_room or key == "recreate":
        for claim in traits.local_claims:
            if app.wanted > 1:
                yield Change("volumeClaimTemplates", claim, "own-claim")
            else:
                yield Change("spec.accessModes", "[ReadWriteMany]", "share-claim", claim)
    if not needs_room:
        return
    for pin in traits.pins:
        if pin not in (HOST, ZONE):
            yield Change(f"{POD}.{pin}", "", "remove")
        elif pin == HOST or key in IN_ONE_ZONE:
            yield Change(f"{POD}.nodeSelector", pin, "unpin")


def _fix_replicas(
    app: App, traits: Traits, cause: Reason, kinds: Collection[str]
) -> Iterator[Change]:
    key, total = cause.key.removeprefix("chaos-"), int(cause.params.get("total", app.ready))
    strategy = "strategy" if traits.kind == "Deployment" else "updateStrategy"
    rolling_update_path = f"spec.{strategy}.rollingUpdate"
    one_at_a_time = [Change(f"{rolling_update_path}.maxUnavailable", "1")]
    budget = [BUDGET if traits.has_budget else NEW_BUDGET]
    add_spare = _scale(traits, 3 if app.quorum else 2)
    if add_spare and DRAIN in kinds and not traits.has_budget:
        add_spare += budget
    add_capacity = _scale(traits, 2 * total - int(cause.params.get("live", 0)))
    is_single_replica = app.wanted == 1
    surge_only = [Change(f"{rolling_update_path}.maxUnavailable", "0")]
    changes = {
        **{each: [change] for each, change in DRAIN_FIXES.items()},
        **dict.fromkeys((*ONE_POD, "quorum-small"), add_spare),
        **dict.fromkeys(ON_ONE_NODE, _spread(HOST)),
        **dict.fromkeys(IN_ONE_ZONE, _spread(ZONE)),
        **dict.fromkeys(("no-budget", "loose-budget", "quorum-drain"), budget),
        "bare-pod": [Change("kind", "Deployment", "kind"), *add_spare],
        "strict-budget": [*add_spare, BUDGET] if is_single_replica else [BUDGET],
        "waiting-budget": [Change(f"{POD}.affinity", "", "room")],
        "recreate": [Change("spec.strategy.type", "RollingUpdate")],
        "two-writers": [RECREATE],
        "max-unavailable": add_spare if is_single_replica else one_at_a_time,
        "stuck-rollout": [*one_at_a_time, *add_spare] if is_single_replica else one_at_a_time,
        "quorum-rollout": one_at_a_time,
        "overloaded": add_capacity,
        "overloaded-drain": add_capacity if traits.has_budget else budget,
        "overloaded-rollout": surge_only if app.surges else add_capacity,
        "no-autoscaler": [Change("spec.maxReplicas", str(4 * total), "new-autoscaler")],
        "max-replicas": [Change("spec.maxReplicas", str(2 * total), "autoscaler")],
        "slow-autoscaler": [Change("averageUtilization", "50", "autoscaler")],
        "no-room": [Change(f"{CONTAINER}.resources.requests.cpu", "", "lower")],
    }
    yield from changes.get(key, ())


def _spread(label: str) -> list[Change]:
    rule = f"maxSkew: 1, topologyKey: {label}, whenUnsatisfiable: DoNotSchedule"
    return [Change(f"{POD}.topologySpreadConstraints", rule, "add")]


def _scale(traits: Traits, count: int) -> list[Change]:
    if not traits.max_replicas:
        return [] if traits.kind == "DaemonSet" else [Change("spec.replicas", str(count))]
    fields = ["minReplicas", "maxReplicas"] if traits.max_replicas < count else ["minReplicas"]
    return [Change(f"spec.{each}", str(count), "autoscaler") for each in fields]
