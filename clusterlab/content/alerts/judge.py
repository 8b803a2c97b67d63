"""Judges a repair on a copy of the learner's lab: is service restored, and is anything left broken?"""

from contextlib import suppress
from functools import lru_cache

from msgspec.structs import replace

from clusterlab.content import limits
from clusterlab.content.alerts.damage import Baseline, Damage
from clusterlab.content.alerts.schema import Case
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.variants import fill
from simulation.formats.regex import find_span
from simulation.kernel.budget import Budget, BudgetExceeded, use_budget
from simulation.kernel.records import Record
from simulation.kernel.units import MINUTE, SECOND, Duration
from simulation.kube.limits import REQUEUE_BACKOFF_MAX
from simulation.kube.objects.workload import ReplicaSet
from simulation.kube.rules.pods import REPLICA_FAILURE
from simulation.kube.world import World
from simulation.lab.genesis import Genesis
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import Runner, Snapshot, first_snapshot

RECOVERS_WITHIN: Duration = 6 * MINUTE
"""It outlasts the longest back-off of a pod that was just fixed."""
LOOK_EVERY: Duration = 30 * SECOND


class Outcome(Record):
    """How a lab ends up if nobody touches it again."""

    is_restored: bool
    is_fixed: bool
    """Whether the fault itself is gone. Service can be restored without that, and the other way around."""
    damage: list[Damage]


def judge(case: Case, opening: Snapshot, final: Snapshot) -> Outcome:
    """Let a copy of the final lab run on, and compare it with the healthy cluster that the opening began as."""
    baseline = _read_baseline(replace(opening.genesis, born_at=CREATED_AT))
    sandbox = open_sandbox(final, {})
    lab = sandbox.lab
    sandbox.settle()
    within = RECOVERS_WITHIN + (REQUEUE_BACKOFF_MAX if _awaits_retry(lab.world) else 0)
    end = lab.now + within + case.holds
    has_held = sandbox.wait_for(case.restored, within, case.holds)
    while (damage := _find_damage(case, baseline, sandbox)) and lab.now < end:
        lab.advance(lab.now + LOOK_EVERY)
    is_restored = has_held and sandbox.value(case.restored) is True
    return Outcome(is_restored, sandbox.value(case.fixed) is True, damage)


def _awaits_retry(world: World) -> bool:
    """Return whether a pod was refused, say by a quota. Fixing the quota doesn't wake the pod's controller."""
    conditions = (e for each in world.store.list(ReplicaSet) for e in each.status.conditions)
    return any(each.type == REPLICA_FAILURE for each in conditions)


@lru_cache(maxsize=limits.CACHED_BASELINES_MAX)
def _read_baseline(genesis: Genesis) -> Baseline:
    return Baseline(first_snapshot(genesis).thaw().world)


def _find_damage(case: Case, baseline: Baseline, sandbox: Runner) -> list[Damage]:
    found = baseline.find_damage(sandbox.lab.world, case.holds)
    own = [Damage(key) for key, holds in case.intact.items() if sandbox.value(holds) is False]
    # The alert's own routes count for Restored.
    return [each for each in found if each.params.get("route") not in case.routes] + own


def describe_damage(case: Case, damage: Damage, language: str) -> str:
    """Return one sentence that says what's left broken."""
    return fill(case.texts[language].damage[damage.key], damage.params)


def find_clues(case: Case, output: str) -> dict[str, tuple[int, int]]:
    """Return where each clue first appears in a command's output. One that takes too much work isn't found."""
    found = {}
    for name, clue in case.clues.items():
        with suppress(BudgetExceeded), use_budget(Budget(limits.CLUE_WORK_MAX)):
            if span := find_span(clue, output):
                found[name] = span
    return found
