"""Watches a task's `throughout` checks during one failure.

Reading an expression costs more than most events do, so it's only read again after a change to a kind that it names.
"""

from copy import copy
from typing import Any

from clusterlab.content.tasks.readings import find_near_miss, read_unchanged, read_values
from clusterlab.content.tasks.schema import Check
from simulation.kube.objects.pod import Pod
from simulation.kube.store.store import Change
from simulation.lab.conditions.observer import Observer
from simulation.scenarios.runner import Runner


class Guard:
    """Remembers what each check found at the first instant in which it didn't hold."""

    def __init__(self, checks: dict[str, Check], unchanged: dict[str, list[Any]]) -> None:
        self._checks, self._unchanged, self._version = checks, unchanged, -1
        self._reader: Observer | None = None
        self.findings: dict[str, tuple[str, dict[str, str]]] = {}
        """The near miss and the values, by the check's name."""

    def fork(self, runner: Runner) -> Guard:
        """Return a guard that carries on in a copy of the lab."""
        fork = copy(self)
        fork.findings = dict(self.findings)
        fork._reader = self._reader and Observer(runner.lab.world, self._reader.watch)
        return fork

    def look(self, runner: Runner) -> None:
        """Read the expressions that the changes since the last look may affect."""
        # One observer reads everything, because it remembers the objects that it has encoded.
        reader = self._reader = self._reader or runner.observe(None)
        store = runner.lab.world.store
        changes = store.changes_since(self._version) if self._version >= 0 else None
        kinds = {""} if changes is None else {e.kind.lower() for e in changes if _is_edit(e)}
        self._version = store.version

        def is_affected(*sources: str) -> bool:
            return any(each and kind in each.lower() for kind in kinds for each in sources)

        for name, check in self._checks.items():
            if name not in self.findings and (
                (is_affected(check.expect) and reader.value(check.expect) is not True)
                or (
                    is_affected(*check.unchanged)
                    and read_unchanged(reader, check) != self._unchanged[name]
                )
            ):
                self.findings[name] = find_near_miss(runner, check), read_values(runner, check)


def _is_edit(change: Change) -> bool:
    """Return whether more than a status changed. A pod counts once it has a node."""
    old, new = change.old, change.new
    if change.kind == "Pod" and not (isinstance(new, Pod) and new.spec.node_name):
        return False
    return old is None or new is None or _describe(old) != _describe(new)


def _describe(obj: Any) -> tuple[Any, ...]:
    return getattr(obj, "spec", obj), obj.metadata.labels, obj.metadata.annotations
