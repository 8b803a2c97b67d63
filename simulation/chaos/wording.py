"""Translates a chaos test's results into the table that both the page and the command line show."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator

import msgspec

from simulation.chaos.fixes import Finding, group_by_cause, list_fixes
from simulation.chaos.report import (
    FAILED,
    NOT_TESTED,
    SURVIVED,
    App,
    Cell,
    Failure,
    Plan,
    Result,
    overall_status,
    reason,
)
from simulation.chaos.sentences import DOUBTS, LESSONS, SENTENCES
from simulation.kernel.messages import Message
from simulation.kernel.reasons import Reason
from simulation.kernel.records import Json
from simulation.kernel.units import SECOND, Duration
from simulation.lab.catalogs import CATALOG, REASONS

PENDING, ACCEPTED, CLUSTER_OUTAGE = "pending", "accepted", "cluster-outage"
LONGEST_FAILOVER: Duration = 90 * SECOND
"""Noticing a dead node takes about a minute. A cluster that loses requests for much longer has an outage."""
BOTH = 2
CAPACITY_CAUSES = ("overloaded", "autoscaler", "max-replicas", "no-room")
"""Parts of the keys of the causes that depend on how many requests a pod can serve."""


def _list_caveats(plan: Plan, causes: Iterable[Reason]) -> list[Reason]:
    """Return the guess that some causes rest on, if there is one."""
    for cause in causes:
        if cause.key.startswith("chaos-") and any(each in cause.key for each in CAPACITY_CAUSES):
            for app in plan.apps:
                names = (app.name, *(each.partition("/")[2] for each in app.services))
                is_meant = cause.params.get("app") in names or cause is app.broken
                if is_meant and app.guessed_rps:
                    return [reason("guessed-capacity", app=app.name, rps=app.guessed_rps)]
    return []


def _has_cluster_outage(plan: Plan, cell: Cell) -> bool:
    """Return whether the cluster kept failing an app's requests. A graded test only judges the app."""
    durations = (each.end - each.start for each in cell.outages if each.is_cluster)
    is_long = max(durations, default=0) > LONGEST_FAILOVER
    return is_long and cell.lost_to_cluster > 0 and not plan.is_graded


def _outcome(plan: Plan, result: Result) -> str:
    """Return a result's status, or the kind of outage that it passed in spite of (ungraded tests only)."""
    if plan.is_graded or result.status != SURVIVED:
        return result.status
    if any(each.accepted for each in result.cells.values()):
        return ACCEPTED
    has_outage = any(_has_cluster_outage(plan, each) for each in result.cells.values())
    return CLUSTER_OUTAGE if has_outage else SURVIVED


def _list_failure_ids(findings: list[Finding]) -> list[str]:
    return [*dict.fromkeys(each.failure.id for each in findings if each.failure)]


class ReportFormatter:
    """Describes results in one language."""

    def __init__(self, translate: Callable[[str], str] = str) -> None:
        self._translate = translate

    def sentence(self, item: Reason | Message) -> str:
        """Return the translated text of a reason or a message."""
        catalog = SENTENCES if item.key in SENTENCES else REASONS
        template = (CATALOG if isinstance(item, Message) else catalog)[item.key]
        if item.params.get("total") == BOTH:
            template = SENTENCES.get(f"{item.key}-both", template)
        params = {
            name: self.sentence(value) if isinstance(value, Message) else value
            for name, value in item.params.items()
        }
        return self._translate(template).format_map(params)

    def table(self, plan: Plan, results: Iterable[Result]) -> Json:
        """Return a test as JSON. A failure that has no result yet is pending."""
        by_id = {each.id: each for each in results}
        is_complete = len(by_id) == len(plan.failures)
        counts = Counter(_outcome(plan, each) for each in by_id.values())
        return {
            "status": overall_status(plan, [*by_id.values()]) if is_complete else PENDING,
            "counts": {
                "survived": counts[SURVIVED],
                "accepted": counts[ACCEPTED],
                "cluster_outages": counts[CLUSTER_OUTAGE],
                "failed": counts[FAILED],
                "not_tested": counts[NOT_TESTED],
            },
            "apps": [
                {
                    "key": app.key,
                    "name": app.name,
                    "routes": list(app.routes),
                    "broken": app.broken
                    and self._text(app.broken, *_list_caveats(plan, [app.broken])),
                }
                for app in plan.apps
            ],
            "fixes": [] if plan.is_graded else list(self._fixes(plan, by_id)),
            "warnings": [self.sentence(each) for each in plan.warnings],
            "doubts": [self.sentence(each) for each in plan.warnings if each.key in DOUBTS],
            "not_tested": [self.sentence(each) for each in plan.untested],
            "setup": plan.setup,
            "failures": [
                self._row(plan, each, by_id.get(each.id) or Result(each.id, PENDING))
                for each in plan.failures
            ],
            "notes": [self.sentence(each) for each in (reason("simulation"), *plan.notes)],
            "assumptions": [
                *map(self.sentence, plan.setup_assumptions),
                *map(self.sentence, plan.assumptions),
            ],
        }

    def _fixes(self, plan: Plan, results: dict[str, Result]) -> Iterator[Json]:
        rows = [(each, results[each.id]) for each in plan.failures if each.id in results]
        fixes = list_fixes(plan, rows)
        for app in (each for each in plan.apps if each.key in fixes):
            changes = [
                {
                    "field": change and change.field,
                    "value": change and change.value,
                    "text": change
                    and self._text(
                        change.reason, *_list_caveats(plan, (e.causes[0] for e in findings))
                    ),
                    "cause": self._explanation(findings[0].causes),
                    "failures": _list_failure_ids(findings),
                    "causes": [
                        self._explanation(each[0].causes) | {"failures": _list_failure_ids(each)}
                        for each in group_by_cause(findings)
                    ],
                }
                for change, findings in fixes[app.key]
            ]
            yield {"app": app.key, "name": app.name, "changes": changes}

    def _row(self, plan: Plan, failure: Failure, result: Result) -> Json:
        weaknesses = [self._explanation([each]) for each in result.weaknesses]
        return {
            "id": failure.id,
            "kind": failure.kind,
            "title": self.sentence(failure.title),
            "commands": list(failure.commands),
            "status": result.status,
            "accepted": _outcome(plan, result) == ACCEPTED,
            "duration_ms": result.duration_ms,
            "why_not_tested": result.why_not_tested and self.sentence(result.why_not_tested),
            "cluster_weaknesses": weaknesses,
            "cells": {
                app.key: self._cell(plan, app, result.cells.get(app.key) or Cell(NOT_TESTED))
                for app in plan.apps
                if result.status != PENDING
            },
        }

    def _cell(self, plan: Plan, app: App, cell: Cell) -> Json:
        fields: Json = msgspec.to_builtins(cell)
        del fields["causes"], fields["lesser_causes"]
        caveats = _list_caveats(plan, cell.causes)
        labels = [self.sentence(reason("cell-guessed"))] if caveats else []
        return fields | {
            "cluster_outage": _has_cluster_outage(plan, cell),
            "summary": self.summarize(app, cell) + labels,
            "cause": self._explanation(cell.causes + caveats) if cell.causes else None,
            "cluster_cause": cell.cluster_cause and self._explanation([cell.cluster_cause]),
        }

    def _text(self, *items: Reason) -> str:
        return " ".join(map(self.sentence, items))

    def _explanation(self, causes: list[Reason]) -> Json:
        key, text = causes[0].key, self._text(*causes)
        return {"key": key.removeprefix("chaos-"), "text": text, "lesson": LESSONS[key]}

    def summarize(self, app: App, cell: Cell) -> list[str]:
        """Return the short labels for a table cell, most important first."""
        if app.broken or cell.status == NOT_TESTED:
            return [self.sentence(reason("cell-broken" if app.broken else "cell-not-tested"))]
        lost, has_survived = cell.lost - cell.lost_to_cluster, cell.status == SURVIVED
        time = self.duration(cell.recovery_ms or 0)
        warning = cell.causes[0] if has_survived and cell.causes else reason("")
        parts = (
            (cell.accepted, reason("cell-accepted")),
            (cell.stuck, reason("cell-stuck")),
            (cell.data_lost, reason("cell-data")),
            (lost, reason("cell-lost", count=f"{lost:,}")),
            (cell.recovery_ms is None, reason("cell-never")),
            (cell.recovery_ms, reason("cell-recovery" if lost else "cell-down", time=time)),
            (
                warning.key == "chaos-fewer-pods",
                reason("cell-pods", live=cell.ready, total=app.ready),
            ),
            (warning.key == "chaos-first-pod", reason("cell-first-pod", **warning.params)),
            (warning.key == "chaos-assumed-dependency", reason("cell-needs", **warning.params)),
            (
                cell.lost and has_survived and not lost,
                reason("cell-cluster", count=f"{cell.lost:,}"),
            ),
        )
        return [self.sentence(words) for applies, words in parts if applies]

    def duration(self, duration: Duration) -> str:
        """Return a time in minutes and seconds."""
        minutes, seconds = divmod(max((duration + SECOND // 2) // SECOND, 1), 60)
        key = "minutes" if minutes else "seconds"
        return self.sentence(reason(key, minutes=minutes, seconds=seconds))
