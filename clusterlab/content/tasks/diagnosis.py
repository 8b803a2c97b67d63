"""Diagnosis: finds the mistakes that can fail a check in any task, such as using the wrong namespace.

A diagnosis only explains a failure. It never changes the points.
"""

import re
from collections.abc import Iterator
from functools import cached_property, lru_cache
from itertools import chain

from clusterlab.content.tasks.app_states import Trouble, list_listed_workloads, read_apps
from clusterlab.content.tasks.check_run import NOT_READY
from clusterlab.content.tasks.damage.recreation import find_refused_apps
from clusterlab.content.tasks.damage.survey import Change, Survey
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.tasks.schema import (
    BUNDLED,
    FOUND,
    MISPLACED,
    MISSING,
    STUCK_ROLLOUT,
    Check,
    Task,
)
from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record
from simulation.kube.objects.kinds import KINDS, AnyObject
from simulation.kube.world import World
from simulation.lab.conditions.expressions import ExpressionError
from simulation.lab.conditions.facts import key_of
from simulation.projection.deltas import Row
from simulation.projection.dirty_set import DirtySet
from simulation.projection.problems.table import ProblemTable
from simulation.scenarios.runner import Runner, Snapshot, TooMuchWork
from simulation.scenarios.script import ScriptError

Ref = tuple[str, str, str]
"""An object's kind, namespace and name."""

KIND_BY_FUNCTION = {
    "autoscaler": "HorizontalPodAutoscaler",
    "deployment": "Deployment",
    "ingress": "Ingress",
    "service": "Service",
}
LOOKUP = re.compile(
    rf'(?<![!\w])(?:({"|".join(KIND_BY_FUNCTION)})\(|object\("(\w+)", *)"([\w./-]+)"\)'
)
INSIDE_POD = re.compile(r"\b(?:env|log)\(|\bfile\([^()]*,| exec ")
OBSERVATION = re.compile(r"\b(?:env|file|log|request)\(")
RUNNING = re.compile(r"\b(?:answers|deployment|env|file|log|pods?|request)\(")
NAMED = re.compile(r'\b(?:deployment|pods|request|service)\("([^"]+)"')
FROM_OUTSIDE = re.compile(r'\brequest\("[^"]+"\)')
ANY_NAME_WORKS = (
    "LimitRange",
    "NetworkPolicy",
    "PodDisruptionBudget",
    "ResourceQuota",
    "Role",
    "RoleBinding",
)
"""Kinds whose names a task usually leaves to the learner."""
GENERATED = ("Endpoints", "Event", "Lease")
"""Kinds that controllers create without an owner."""


class Mistake(Record):
    """Why a check failed."""

    key: str
    values: dict[str, str]
    is_certain: bool = True
    """Whether it replaces the check's own explanation. If not, both are shown."""


class Diagnosis:
    """Compares a learner's lab with the task's start, and with the result of its solution."""

    def __init__(self, task: Task, start: Snapshot, final: Runner) -> None:
        self._task, self._start, self._final = task, start, final
        self._objects = list_objects(final)

    def explain(self, check: Check, found: str, after: Runner) -> Mistake | None:
        """Return why a check failed, or None if its own text says it best. `after` is the check's copy of the lab."""
        absent = [each for each in self._find_absent(check, after) if each not in self._objects]
        for ref in absent:
            if ref in self._misplaced:
                return Mistake(MISPLACED, self._misplaced[ref])
        if absent and found == FOUND:
            return Mistake(MISSING, _describe(absent[0]))
        if check.points and self._misplaced and not absent:
            return Mistake(MISPLACED, next(iter(self._misplaced.values())), is_certain=False)
        if found == FOUND or OBSERVATION.search(check.near[found]):
            return self._find_stuck_rollout(check)
        return None

    def saw_mistake(
        self, check: Check, found: str, mistake: Mistake | None, obstacle: Reason
    ) -> bool:
        """Return whether a failure's explanation holds, even though something got in the check's way."""
        if found in check.untested or (mistake and mistake.is_certain):
            return True
        if self._task.source != BUNDLED:
            # Other authors' texts may describe these failures.
            return True
        return (
            obstacle.key == NOT_READY
            and found != FOUND
            and not OBSERVATION.search(check.near[found])
        )

    def find_problem(self, check: Check) -> Reason | None:
        """Return the lab's first problem with an object that a check names, or on the way of its request."""
        words = set(re.findall(r"[\w-]+", " ".join(NAMED.findall(f"{check.given} {check.expect}"))))
        for row in self._problems if words else ():
            keys = row["object"]["key"], row["app"], row["service"]
            is_named = any(key.rpartition("/")[2] in words for key in keys)
            if is_named or (
                row["at"] in ("source", "service") and FROM_OUTSIDE.search(check.expect)
            ):
                # PostgreSQL can't store NUL, and a problem may quote a container's log.
                params = {
                    name: value.replace("\0", "") if isinstance(value, str) else value
                    for name, value in row["reason"]["params"].items()
                }
                return Reason(row["reason"]["key"], params)
        return None

    def find_trouble(self, check: Check) -> Trouble | None:
        """Return what the learner's work has broken in a listed app, if a check needs that app to run."""
        return (
            self._trouble if check.do or RUNNING.search(f"{check.given} {check.expect}") else None
        )

    @cached_property
    def _trouble(self) -> Trouble | None:
        """Trouble that the task opened with doesn't count, because finding it is the task."""
        apps, world = self._task.definition.healthy, self._final.lab.world
        if not (apps and self._task.notes_opening):
            return None
        opened = self._start.thaw().world
        known = list(_list_troubles(opened, apps))
        found = [each for each in _list_troubles(world, apps) if each not in known]
        refused = find_refused_apps(Change(Survey(opened), Survey(world)))
        return next(chain(found, (Trouble(e.key, e.params["app"]) for e in refused)), None)

    @cached_property
    def _problems(self) -> list[Row]:
        rows = ProblemTable().read(self._final.lab.world, DirtySet(is_all=True))
        return list(rows.values())

    def _find_absent(self, check: Check, after: Runner) -> list[Ref]:
        """Return the objects that the task names and the check needs, but that don't exist."""
        store, absent = after.lab.world.store, []
        for function, given, key in LOOKUP.findall(f"{check.given} {check.expect}"):
            kind = given or KIND_BY_FUNCTION[function]
            namespace, _, name = key_of(key).partition("/")
            is_named = name in str(self._task.texts["en"].task)
            if (
                is_named
                and kind in KINDS
                and KINDS[kind].namespaced
                and not store.get(kind, key_of(key))
            ):
                absent.append((kind, namespace, name))
        return absent

    @cached_property
    def _misplaced(self) -> dict[Ref, dict[str, str]]:
        """The objects that the learner created in the wrong namespace, by where they belong."""
        before = list_objects(open_sandbox(self._start, {}))
        created = [ref for ref in self._objects if ref not in before]
        if not created:
            return {}
        files, solution = tuple(self._task.files.items()), tuple(self._task.definition.solution)
        wanted = _changed_by_solution(self._start, files, solution)
        done = changed_objects(before, self._objects)
        return {
            target: _describe(stray) | {"wanted": target[1]}
            for target in wanted
            if not any(ref[1] == target[1] and _is_like(ref, target) for ref in done)
            for stray in created
            if _is_like(stray, target) and stray not in wanted
        }

    def _find_stuck_rollout(self, check: Check) -> Mistake | None:
        """Return a mistake if the check looked inside a Deployment's old pod, because no new pod is ready."""
        source = " ".join((check.given, check.expect, *check.do))
        if not INSIDE_POD.search(source):
            return None
        for ref in self._objects:
            kind, namespace, name = ref
            is_inspected = kind == "Deployment" and re.search(rf'[/"]{re.escape(name)}[ "]', source)
            if is_inspected and (status := self._stuck_status(f"{namespace}/{name}")):
                return Mistake(STUCK_ROLLOUT, _describe(ref) | {"status": status})
        return None

    def _stuck_status(self, key: str) -> str:
        try:
            updated = self._final.value(f'deployment("{key}").updated')
            pods = self._final.value(f'pods("{key}").map(p, p.ready ? "" : p.status)')
        except ExpressionError:
            return ""
        # The list has the oldest pods first, and a ready pod is empty.
        is_stuck = updated and all(pods[-updated:]) and not all(pods)
        return str(pods[-1]) if is_stuck else ""


def _list_troubles(world: World, apps: list[str]) -> Iterator[Trouble]:
    """A paused app can look healthy, and so can a container between two restarts."""
    for each in list_listed_workloads(world, apps):
        if getattr(each.obj.spec, "paused", False):
            yield Trouble("suspended", each.name)
    for _, state in read_apps(world, apps):
        if state.trouble:
            yield state.trouble
        elif any(each.restarts for each in state.ready.values()):
            yield Trouble("restarts", state.name)


# A proof grades the same variant about ten times in a row.
@lru_cache(maxsize=2)
def _changed_by_solution(
    start: Snapshot, files: tuple[tuple[str, str], ...], solution: tuple[str, ...]
) -> tuple[Ref, ...]:
    sandbox = open_sandbox(start, dict(files))
    before = list_objects(sandbox)
    try:
        sandbox.run(list(solution))
    except ScriptError, TooMuchWork:
        return ()
    return tuple(changed_objects(before, list_objects(sandbox)))


def list_objects(sandbox: Runner) -> dict[Ref, AnyObject]:
    """Return the namespaced objects that don't belong to a controller."""
    store = sandbox.lab.world.store
    return {
        (kind, each.metadata.namespace, each.metadata.name): each
        for kind in sorted(store.state.objects.keys() - GENERATED)
        for each in store.list(kind)
        if each.metadata.namespace and not each.metadata.owner_references
    }


def changed_objects(before: dict[Ref, AnyObject], after: dict[Ref, AnyObject]) -> list[Ref]:
    """Return the objects that were created or edited."""

    def version(obj: AnyObject) -> tuple[str, int]:
        return obj.metadata.uid, obj.metadata.generation or obj.metadata.resource_version

    return [
        ref for ref in after if ref not in before or version(before[ref]) != version(after[ref])
    ]


def _is_like(one: Ref, other: Ref) -> bool:
    return one[0] == other[0] and (one[2] == other[2] or one[0] in ANY_NAME_WORKS)


def _describe(ref: Ref) -> dict[str, str]:
    return dict(zip(("kind", "namespace", "name"), ref, strict=True))
