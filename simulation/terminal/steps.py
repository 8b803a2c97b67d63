"""Folds an action's effects into a few steps. Where many pods do the same thing, the steps follow one."""

from typing import NamedTuple

from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.store.ledger import Entry
from simulation.terminal.effects import CONTROLLERS, REQUESTS, YOU, Effects

ROUTINE_ENDINGS = ("counted", "-noted", "-looked", "-reports", "-revision", "-lets-go", "-charged")
ROUTINE = (
    "late-write-lost",
    "node-found-silent",
    "node-reports-volumes",
    "node-tainted",
    "pod-marked",
)
SETBACKS = {"pod-unschedulable": "pod-scheduled", "quota-refused": "replicaset-creates"}
"""The usual outcome for each setback. If only some pods are stuck, the trace's ending explains them."""
Group = tuple[str, str, str]


class Step(NamedTuple):
    """One entry, and the other entries of its kind."""

    entry: Entry
    lane: str
    repeats: tuple[Entry, ...] = ()
    """Entries that say exactly the same."""
    similar: tuple[Entry, ...] = ()
    """Entries that differ in a name or a number, so the step's sentence isn't true of them."""

    @property
    def times(self) -> int:
        """How many entries the step's sentence describes."""
        return 1 + len(self.repeats)

    @property
    def component(self) -> str:
        """Who acted, such as "replicaset-controller"."""
        by = self.entry.by
        is_controller = (
            self.lane == CONTROLLERS and by and not by.endswith(("controller", "scaler"))
        )
        return f"{by}-controller" if is_controller else by or self.lane


def is_routine(entry: Entry) -> bool:
    """Return whether an entry is bookkeeping, such as a status update."""
    key = entry.reason.key
    return key in REQUESTS or key in ROUTINE or key.endswith(ROUTINE_ENDINGS)


def fold(effects: Effects) -> list[Step]:
    """Return the steps in order. Each comes after the steps that stand for its causes."""
    groups = _group(effects)
    group_of = {entry.id: group for group, entries in groups.items() for entry in entries}
    causes = _list_causes(effects)
    shown: dict[Group, Entry] = {}
    for group, entries in groups.items():
        subjects, ids = {e.subject for e in shown.values()}, {e.id for e in shown.values()}
        shown[group] = min(
            entries,
            key=lambda e: (e.subject not in subjects, _is_system(e), ids.isdisjoint(e.causes)),
        )
    # If a step's cause is earlier than the entry that stands for it, show the cause instead.
    unchecked = list(shown.values())
    while unchecked:
        effect = unchecked.pop()
        for number in sorted(_find_ancestors(effect, causes) & group_of.keys()):
            if shown[group_of[number]].id > effect.id:
                shown[group_of[number]] = effects.entries[number]
                unchecked.append(effects.entries[number])
    steps = [_merge(entry, group[0], groups[group]) for group, entry in shown.items()]
    if not any(each.lane == YOU for each in steps):
        steps.append(Step(effects.action, YOU))
    return sorted(steps, key=lambda each: (max(each.entry.at, effects.action.at), each.entry.id))


def _group(effects: Effects) -> dict[Group, list[Entry]]:
    entries = [each for each in effects.entries.values() if not is_routine(each)]
    keys = {each.reason.key for each in entries}
    outcomes = {(each.reason.key, each.subject) for each in entries}
    groups: dict[Group, list[Entry]] = {}
    for entry in entries:
        key, lane = entry.reason.key, effects.lane(entry)
        usual = SETBACKS.get(key)
        if usual not in keys or (usual, entry.subject) in outcomes:
            kind = entry.subject.partition("/")[0] if lane == YOU else ""
            groups.setdefault((lane, key, kind), []).append(entry)
    return groups


def _list_causes(effects: Effects) -> dict[int, tuple[int, ...]]:
    """Add each pod's previous entry. The ledger doesn't record that a pod starts before it's ready."""
    causes, latest = dict[int, tuple[int, ...]](), dict[str, int]()
    for entry in effects.entries.values():
        causes[entry.id] = (*entry.causes, latest.get(entry.subject, 0))
        if entry.subject.startswith("Pod/"):
            latest[entry.subject] = entry.id
    return causes


def _find_ancestors(entry: Entry, causes: dict[int, tuple[int, ...]]) -> set[int]:
    found, waiting = set[int](), [entry.id]
    while waiting:
        number = waiting.pop()
        new = {each for each in causes.get(number, ()) if each < number} - found
        found |= new
        waiting += sorted(new)
    return found


def _merge(entry: Entry, lane: str, group: list[Entry]) -> Step:
    others = [each for each in group if each is not entry]
    repeats = tuple(each for each in others if each.reason == entry.reason)
    return Step(entry, lane, repeats, tuple(e for e in others if e.reason != entry.reason))


def _is_system(entry: Entry) -> bool:
    return entry.subject.partition("/")[2].partition("/")[0] in SYSTEM_NAMESPACES
