"""Collects the suggested fixes from a test, grouped by the app that needs to change.

Accepting an outage is only suggested if a single-pod data store causes it. The store and each app that
depends on it get one annotation value, which also covers any outages that the other suggestions would
introduce.
"""

from collections.abc import Iterator
from typing import NamedTuple

from simulation.chaos import changes
from simulation.chaos.annotations import ACCEPT
from simulation.chaos.changes import Change, is_single_store, suggest_changes
from simulation.chaos.report import (
    DRAIN,
    FAILED,
    KINDS,
    NODE,
    ROLLOUT,
    ZONE,
    App,
    Failure,
    Plan,
    Result,
    Traits,
    reason,
)
from simulation.kernel.reasons import Reason

ENDPOINT_GAPS = ("chaos-starting", "chaos-stopping")
DEPENDENCY_REASONS = ("chaos-dependency", "chaos-needs-proxy", "chaos-needs-controller")
"""Reasons that link a root cause to a dependent app."""
REPLICA_FIELDS = ("spec.replicas", "spec.minReplicas", "spec.maxReplicas")


class Finding(NamedTuple):
    """A cause of failure and its details, with the affected app and the app at fault."""

    causes: list[Reason]
    victim: App
    owner: App
    failure: Failure | None = None
    """The failure that exposed the cause, or None if the weakness is only predicted."""
    is_main: bool = True


class Fix(NamedTuple):
    """A suggested change and the findings behind it. `change` is None if the app can't fix the cause itself."""

    change: Change | None
    findings: list[Finding]


def list_fixes(plan: Plan, rows: list[tuple[Failure, Result]]) -> dict[str, list[Fix]]:
    """Return the fixes for each app that failed or made another one fail, by its key."""
    by_owner: dict[str, list[Finding]] = {}
    for finding in _list_findings(plan.apps, rows):
        by_owner.setdefault(finding.owner.key, []).append(finding)
    advice = _Advice(plan.kinds)
    for findings in by_owner.values():
        # An app's own failures explain its changes better than those of its callers.
        advice.add(findings[0].owner, sorted(findings, key=lambda e: e.victim is not e.owner))
    return {app.key: fixes for app in plan.apps if (fixes := advice.fixes_for(app))}


def group_by_cause(findings: list[Finding]) -> list[list[Finding]]:
    """Group findings by the app at fault and the root cause."""
    groups: dict[tuple[str, str], list[Finding]] = {}
    for each in findings:
        groups.setdefault((each.owner.key, each.causes[0].key), []).append(each)
    return [*groups.values()]


class _Advice:
    def __init__(self, kinds: tuple[str, ...]) -> None:
        self._kinds = kinds
        self._changes: dict[str, dict[Change, list[Finding]]] = {}
        self._outages: dict[str, list[tuple[str, Finding]]] = {}
        self._others: dict[str, list[Finding]] = {}

    def add(self, app: App, findings: list[Finding]) -> None:
        """Work out the advice for all of one app's findings."""
        traits, findings_by_change = _traits_of(app), self._changes.setdefault(app.key, {})
        is_store = is_single_store(app, traits)
        if not is_store and {DRAIN, ROLLOUT}.intersection(self._kinds):
            findings = [*findings, *_predict_endpoint_gaps(app, traits, findings)]
        suggestions = [
            (finding, list(suggest_changes(app, traits, finding.causes[0], self._kinds)))
            for finding in findings
        ]
        stopping_changes = {changes.RECREATE, changes.STATEFUL_SET}
        will_stop = any(stopping_changes.intersection(needed) for _, needed in suggestions)
        outage_kinds = {NODE, ZONE, DRAIN}
        if will_stop or not app.surges:
            outage_kinds.add(ROLLOUT)
        for finding, needed_changes in suggestions:
            kind = finding.failure.kind if finding.failure else ""
            victim = finding.victim.key
            if is_store and kind in outage_kinds:
                kinds = [kind, ROLLOUT] if will_stop and ROLLOUT in self._kinds else [kind]
                self._outages.setdefault(victim, []).extend((each, finding) for each in kinds)
                if finding.causes[0].key in ENDPOINT_GAPS:
                    continue  # No other pod could have taken those requests.
            elif finding.is_main and (not needed_changes or victim != app.key):
                self._others.setdefault(victim, []).append(finding)
            for change in needed_changes:
                findings_by_change.setdefault(change, []).append(finding)

    def fixes_for(self, app: App) -> list[Fix]:
        """Return an app's changes, then the outages that it has to accept, then the causes outside its control."""
        findings_by_change = self._changes.get(app.key, {})
        merged: dict[Change, list[Finding]] = {}
        for change, findings in findings_by_change.items():
            largest = change
            if change.field in REPLICA_FIELDS:
                alternatives = [each for each in findings_by_change if each.field == change.field]
                largest = max(alternatives, key=lambda each: int(each.value))
            merged.setdefault(largest, []).extend(findings)
        others = (Fix(None, each) for each in group_by_cause(self._others.get(app.key, [])))
        return [*(Fix(*each) for each in merged.items()), *self._accept(app), *others]

    def _accept(self, app: App) -> Iterator[Fix]:
        outages = [each for each in self._outages.get(app.key, ()) if each[0] not in app.accepts]
        if not outages:
            return
        # An annotation has one value, so the new one repeats the old one.
        accepted_values = {*_traits_of(app).accepted_words, *(kind for kind, _ in outages)}
        accepted_kinds = [kind for kind in KINDS if kind in accepted_values]
        other_values = sorted(accepted_values.difference(KINDS))
        value = ",".join(accepted_kinds + other_values)
        findings = [finding for _, finding in outages]
        sentence = "accept" if any(e.owner is app for e in findings) else "accept-dependency"
        keys = {f"chaos-{each}" for each in (*changes.ONE_POD, "recreate", "two-writers")}
        displayed_findings = [each for each in findings if each.causes[0].key in keys] or findings
        store = displayed_findings[0].owner
        name = f"{store.name}-0" if "/StatefulSet/" in store.key else store.name
        yield Fix(Change(ACCEPT, value, sentence, app=app.name, store=name), displayed_findings)


def _traits_of(app: App) -> Traits:
    """Return an app's traits, or defaults if the test was stored by a release that didn't record them."""
    return app.traits or Traits(keeps_data=app.has_data, accepted_words=app.accepts)


def _predict_endpoint_gaps(app: App, traits: Traits, findings: list[Finding]) -> Iterator[Finding]:
    """Yield findings for a missing probe or preStop hook, whose few lost requests a larger outage can hide."""
    seen = {each.causes[0].key for each in findings}
    if traits.lacks_probe and "chaos-starting" not in seen:
        yield Finding([reason("lacks-probe", app=app.name)], app, app)
    if traits.needs_pre_stop and "chaos-stopping" not in seen:
        yield Finding([reason("lacks-pre-stop", app=app.name)], app, app)


def _list_findings(apps: list[App], rows: list[tuple[Failure, Result]]) -> Iterator[Finding]:
    apps_by_name = {each.name: each for each in apps}
    for failure, result in rows:
        for app in apps:
            cell = result.cells.get(app.key)
            if not cell or cell.status != FAILED:
                continue
            main_causes = _group_with_details(cell.causes)
            for causes in (*main_causes, *cell.lesser_causes):
                name = str(causes[0].params.get("app"))
                owner = apps_by_name.get(name) or _find_closest_by_name(apps, app, name)
                yield Finding(causes, app, owner, failure, causes in main_causes)


def _find_closest_by_name(apps: list[App], victim: App, name: str) -> App:
    """Return the nearest of several workloads that have the same name."""
    namespace = victim.key.partition("/")[0]
    found = (each for each in (victim, *apps) if each.key.endswith(f"/{name}"))
    return max(found, key=lambda each: each.key.startswith(f"{namespace}/"), default=victim)


def _group_with_details(causes: list[Reason]) -> list[list[Reason]]:
    """Group each cause with the details that follow it."""
    groups: list[list[Reason]] = []
    for each in causes:
        if groups and (each.key in DEPENDENCY_REASONS or not each.key.startswith("chaos-")):
            groups[-1].append(each)
        else:
            groups.append([each])
    return groups
