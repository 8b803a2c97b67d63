"""Tiles for large labs: one tile per node, with one character per pod.

Ten thousand pod rows would take ten megabytes, far more than a viewer can read. One character is enough for
a pod that is a few pixels wide. Failing and pending pods also get full rows, up to a limit, and a node's
details are sent when a viewer opens it.
"""

from collections import Counter
from functools import lru_cache
from heapq import nsmallest
from string import ascii_letters, digits

from simulation.kube.objects.pod import Pod
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.pods import get_condition, is_ready
from simulation.kube.world import World
from simulation.projection import rows
from simulation.projection.deltas import Row, Rows, update_rows
from simulation.projection.dirty_set import DirtySet
from simulation.projection.limits import UNWELL_PODS_TOLD_MAX
from simulation.projection.pod_state import state_of
from simulation.projection.slots import SlotAllocator

FREE_SLOT = "."
READY = "r"
FAILING = "f"
UNFIT = "u"
WAITING = "w"
LETTERS = {
    FREE_SLOT: "a place that is free",
    READY: "ready",
    "s": "starting, or running but not ready",
    "t": "terminating",
    "g": "a ghost: believed to run, on a machine that is off",
    "o": "an orphan: it runs, and its machine hears nothing",
    "c": "completed",
    FAILING: "failing",
    WAITING: "waiting for a node",
    UNFIT: "waiting, and no node fits",
}
"""What the letters of a tile mean; `static/js/views/fleet/` draws them."""

UNWELL = (FAILING, UNFIT, WAITING)
"""Pods that are told whole, the gravest first."""

LETTER_OF_STATE = {
    "ok": READY,
    "start": "s",
    "unready": "s",
    "gone": "t",
    "ghost": "g",
    "orphan": "o",
    "done": "c",
    "bad": FAILING,
}

MARKS = ascii_letters + digits


@lru_cache(maxsize=256)
def workload_mark(key: str) -> str:
    """Hash a workload's key to one character, from which `views/fleet/colors.ts` finds its color."""
    value = 0
    for character in key:
        value = (value * 31 + ord(character)) % 9973
    return MARKS[value % len(MARKS)] if key else FREE_SLOT


def letter_of(world: World, pod: Pod) -> str:
    """Return what is seen of a pod."""
    if (state := state_of(world, pod)) != "pend":
        return LETTER_OF_STATE[state]
    scheduled = get_condition(pod, "PodScheduled")
    return UNFIT if scheduled is not None and scheduled.reason == "Unschedulable" else WAITING


class TileTable:
    """The tiles of all nodes, cached between reads."""

    def __init__(self) -> None:
        self.tiles: Rows = {}
        self.unwell: Rows = {}
        """The rows of pods that fail or wait."""
        self._places = SlotAllocator()
        self._seen: dict[str, tuple[str, str, str, str]] = {}
        """Pod to its uid, its node, its letter and its workload's mark."""
        self._on: dict[str, dict[str, None]] = {}
        """Node to its pods."""
        self._ranks: dict[str, int] = {}
        """Pods that are not well, and how grave that is."""
        self._counts: dict[str, int] = {}
        self._stale: dict[str, str] = {}
        """The workload of each pod that's listed as ready, although its machine is off."""

    def read(self, world: World, news: DirtySet) -> None:
        """Take in the pods and nodes that are named in the news."""
        keys = [*self._seen, *world.store.keys(Pod)] if news.is_all else news.pods
        found = {key: world.store.get(Pod, key) for key in keys}
        for key, pod in found.items():
            uid = self._seen[key][0] if key in self._seen else ""
            if uid and (pod is None or pod.metadata.uid != uid):
                self._places.leave(uid)
        self._places.take([pod for pod in found.values() if pod is not None])
        stale = {name: None for key, pod in found.items() for name in self._see(world, key, pod)}
        fresh = {name: self._tile(name) for name in stale if name}
        self.tiles = update_rows(self.tiles, fresh)
        ranked = nsmallest(UNWELL_PODS_TOLD_MAX, ((rank, key) for key, rank in self._ranks.items()))
        told = dict.fromkeys(key for _, key in ranked)
        left: dict[str, Row | None] = {key: None for key in self.unwell if key not in told}
        told_anew = [
            key
            for key in told
            if key in found or key not in self.unwell or self._seen[key][1] in news.machines
        ]
        self.unwell = update_rows(
            self.unwell, left | {key: self.row(world, key) for key in told_anew}
        )

    def census(self) -> Rows:
        """Count the apps' pods by letter, and each workload's pods that are wrongly listed as ready."""
        pods = {letter: self._counts[letter] for letter in LETTERS if self._counts.get(letter)}
        stale = dict(Counter(sorted(self._stale.values())))
        return {"pods": pods, "stale": stale} if stale else {"pods": pods}

    def row(self, world: World, key: str) -> Row | None:
        """Return the whole row of a pod."""
        pod = world.store.get(Pod, key)
        if pod is None:
            return None
        return rows.pod_row(world, key, pod, self._places.of(pod.metadata.uid), [])

    def _see(self, world: World, key: str, pod: Pod | None) -> tuple[str, ...]:
        """Note what is seen of a pod, and return the nodes whose tiles that changes."""
        before = self._seen.pop(key, None)
        after = None
        self._stale.pop(key, None)
        if pod is not None:
            workload, letter = rows.owner_of(world, pod), letter_of(world, pod)
            after = (pod.metadata.uid, pod.spec.node_name, letter, workload_mark(workload))
            self._seen[key] = after
            if letter == "g" and workload and is_ready(pod):
                self._stale[key] = workload
        if before == after:
            return ()
        is_counted = key.partition("/")[0] not in SYSTEM_NAMESPACES
        self._ranks.pop(key, None)
        if before is not None:
            self._counts[before[2]] = self._counts.get(before[2], 0) - is_counted
            self._on.get(before[1], {}).pop(key, None)
        if after is not None:
            self._counts[after[2]] = self._counts.get(after[2], 0) + is_counted
            self._on.setdefault(after[1], {})[key] = None
            if after[2] in UNWELL:
                self._ranks[key] = UNWELL.index(after[2])
        return tuple(each[1] for each in (before, after) if each is not None)

    def _tile(self, node: str) -> Row | None:
        """Return a node's tile: its pods at their places, and behind them what fails of the system."""
        at: dict[int, tuple[str, str]] = {}
        behind = ""
        for key in sorted(self._on.get(node, ())):
            uid, _, letter, mark = self._seen[key]
            if key.partition("/")[0] not in SYSTEM_NAMESPACES:
                at[self._places.of(uid)] = (letter, mark)
            elif letter == FAILING:
                behind += letter
        if not self._on.get(node):
            self._on.pop(node, None)
            return None
        places = [at.get(place, (FREE_SLOT, FREE_SLOT)) for place in range(max(at, default=-1) + 1)]
        return {
            "pods": "".join(letter for letter, _ in places) + behind,
            "apps": "".join(mark for _, mark in places),
        }
