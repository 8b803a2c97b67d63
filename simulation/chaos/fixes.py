"""Turns the causes of failures into changes to an app's manifests."""

from typing import NamedTuple

from simulation.chaos.annotations import ACCEPT
from simulation.chaos.report import FAILED, App, Failure, Result, reason
from simulation.kernel.reasons import Reason

POD = "spec.template.spec"
CONTAINER = f"{POD}.containers[]"
SPREAD = f"{POD}.topologySpreadConstraints"


class Change(NamedTuple):
    """A field, its suggested value, and the sentence that presents them."""

    field: str
    value: str
    sentence: str = "set"

    @property
    def reason(self) -> Reason:
        """The sentence."""
        return reason(f"fix-{self.sentence}", field=self.field, value=self.value)


def _spread(label: str) -> Change:
    return Change(
        SPREAD, f"maxSkew: 1, topologyKey: {label}, whenUnsatisfiable: DoNotSchedule", "add"
    )


_ROLLING = Change("spec.strategy.rollingUpdate.maxUnavailable", "1")
_CHANGES = {
    "bare-pod": Change("kind", "Deployment", "deployment"),
    "one-node quorum-node": _spread("kubernetes.io/hostname"),
    "one-zone-app quorum-zone": _spread("topology.kubernetes.io/zone"),
    "no-budget overloaded-drain quorum-drain": Change("spec.maxUnavailable", "1", "new-budget"),
    "loose-budget strict-budget": Change("spec.maxUnavailable", "1", "budget"),
    "two-budgets": Change("spec.maxUnavailable", "1", "one-budget"),
    "waiting-budget": Change(f"{POD}.affinity", "", "room"),
    "two-writers": Change("spec.strategy.type", "Recreate"),
    "drain-slow": Change(f"{POD}.terminationGracePeriodSeconds", "60"),
    "recreate": Change("spec.strategy.type", "RollingUpdate"),
    "max-unavailable overloaded-rollout": _ROLLING._replace(value="0"),
    "stuck-rollout": _ROLLING,
    "quorum-rollout": Change("spec.updateStrategy.rollingUpdate.maxUnavailable", "1"),
    "quorum-small": Change("spec.replicas", "3"),
    "stopping": Change(f"{CONTAINER}.lifecycle.preStop.sleep.seconds", "10", "stop"),
    "starting": Change(f"{CONTAINER}.readinessProbe", "tcpSocket: {port: PORT}", "probe"),
    "slow-autoscaler": Change("averageUtilization", "50", "autoscaler"),
    "no-room": Change(f"{CONTAINER}.resources.requests.cpu", "", "lower"),
}
CHANGES = {key: change for keys, change in _CHANGES.items() for key in keys.split()}
ONE_POD = ("only-pod", "drain-only-pod", "rollout-only-pod", "recreate")
TOGETHER = ("no-budget", "one-node", "one-zone-app", "stuck-rollout", "waiting-budget")


def suggest(app: App, cause: Reason) -> Change | None:
    """Return the change that removes a cause, if there's a usual one."""
    key, params = cause.key.removeprefix("chaos-"), cause.params
    if key == "bare-pod" and (app.has_data or app.has_claim):
        return Change("kind", "StatefulSet")
    if key == "stuck-rollout" and app.shared_disk and app.wanted == 1:
        return CHANGES["two-writers"]
    if (app.has_data or app.has_claim) and app.wanted == 1 and key in (*ONE_POD, "max-unavailable"):
        # A second replica would have its own data, or would wait for the first one's disk.
        return Change(ACCEPT, "", "replicate")
    if app.shared_disk and key in TOGETHER:
        return Change("volumeClaimTemplates", app.shared_disk, "own-claim")
    if app.is_pinned and key in (*TOGETHER, *ONE_POD[:3]):
        return Change(f"{POD}.nodeSelector", "kubernetes.io/hostname", "unpin")
    if key in ONE_POD[:3] or (app.wanted == 1 and key in ("strict-budget", "max-unavailable")):
        return _replicas(app, 2)
    total = int(params.get("total", app.ready))
    computed = {
        "overloaded": _replicas(app, 2 * total - int(params.get("live", 0))),
        "no-autoscaler": Change("spec.maxReplicas", str(4 * total), "new-autoscaler"),
        "max-replicas": Change("spec.maxReplicas", str(2 * total), "autoscaler"),
        "data-lost": Change("mountPath", str(params.get("path")), "claim"),
        "data-left-behind": Change("mountPath", str(params.get("path")), "claim"),
    }
    return computed.get(key) or CHANGES.get(key)


def _replicas(app: App, count: int) -> Change:
    if app.is_autoscaled:
        return Change("spec.minReplicas", str(count), "autoscaler")
    return Change("spec.replicas", str(count), "spare" if app.wanted == 1 else "set")


class Fix(NamedTuple):
    """A change, the causes that first called for it, and the failures that it's for."""

    change: Change | None
    causes: list[Reason]
    failures: list[Failure]


def list_fixes(apps: list[App], rows: list[tuple[Failure, Result]]) -> dict[str, list[Fix]]:
    """Return the fixes for each app that failed, by its key. An app that another one took down has none to make."""
    found: dict[str, dict[object, Fix]] = {}
    for app in apps:
        for failure, result in rows:
            cell = result.cells.get(app.key)
            for causes in _split(cell.causes) if cell and cell.status == FAILED else ():
                is_own = causes[0].params.get("app") == app.name
                change = suggest(app, causes[0]) if is_own else None
                key = change or (causes[0].key if is_own else "", causes[0].params.get("app"))
                fix = found.setdefault(app.key, {}).setdefault(key, Fix(change, causes, []))
                fix.failures.extend([] if failure in fix.failures else [failure])
    return {
        key: sorted(map(_name_kinds, fixes.values()), key=lambda each: not each.change)
        for key, fixes in found.items()
    }


def _name_kinds(fix: Fix) -> Fix:
    """Only suggest accepting the kinds of failure that an app can't survive."""
    if not fix.change or fix.change.field != ACCEPT:
        return fix
    kinds = ",".join(dict.fromkeys(each.kind for each in fix.failures))
    return fix._replace(change=fix.change._replace(value=kinds))


def _split(causes: list[Reason]) -> list[list[Reason]]:
    """Group each cause with the details that follow it."""
    groups: list[list[Reason]] = []
    for each in causes:
        if groups and (each.key == "chaos-dependency" or not each.key.startswith("chaos-")):
            groups[-1].append(each)
        else:
            groups.append([each])
    return groups
