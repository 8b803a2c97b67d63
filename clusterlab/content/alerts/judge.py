"""Judges a repair on a copy of the learner's lab: is service restored, and is anything left broken?"""

from functools import lru_cache

from django.utils.translation import override
from msgspec.structs import replace

from clusterlab.content import limits
from clusterlab.content.alerts.schema import Case
from clusterlab.content.tasks.damage.comparison import Comparison, read_scenario, run_scheduled
from clusterlab.content.tasks.damage.findings import WRONG_APP, Damage, write_sentence
from clusterlab.content.tasks.damage.recreation import list_stale_pods, replace_pods
from clusterlab.content.tasks.damage.scheduled import list_scheduled
from clusterlab.content.tasks.damage.survey import Survey
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.variants import fill
from simulation.kernel.records import Record
from simulation.kernel.units import MINUTE, SECOND, Duration
from simulation.kube.limits import REQUEUE_BACKOFF_MAX
from simulation.kube.objects.workload import ReplicaSet
from simulation.kube.rules.pods import REPLICA_FAILURE
from simulation.kube.world import World
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import Runner, Snapshot, first_snapshot

RECOVERS_WITHIN: Duration = 6 * MINUTE
"""It outlasts the longest back-off of a pod that was just fixed."""
RELAPSE_LASTS: Duration = 5 * SECOND
"""A shorter blip, as a pod is replaced, isn't a relapse."""


class Outcome(Record):
    """How a lab ends up if nobody touches it again."""

    is_restored: bool
    is_fixed: bool
    """Whether the alert is over once the pods have picked up the current settings, and stays over. That can differ from `is_restored`."""
    damage: list[Damage]
    is_workaround: bool = False
    """Whether it's fixed although the fault itself is still in place."""

    @property
    def is_cause_gone(self) -> bool:
        """Whether the fault has been removed, and not just outweighed."""
        return self.is_fixed and not self.is_workaround

    @property
    def is_misdirected(self) -> bool:
        """Whether the alert goes on while another app takes a Service's requests, which only hides their errors."""
        return not self.is_restored and any(WRONG_APP in each.params for each in self.damage)


def judge(case: Case, opening: Snapshot, final: Snapshot) -> Outcome:
    """Let a copy of the final lab run on, and compare it with the healthy cluster that the opening began as."""
    sandbox = open_sandbox(final, {})
    lab = sandbox.lab
    # The alert's own routes count for Restored.
    exempt = [*case.routes, *case.may_break, *_allow_stopping(opening)]
    baseline = read_scenario(opening.genesis)
    comparison = Comparison(baseline, sandbox, exempt, case.holds)
    sandbox.settle()
    within = RECOVERS_WITHIN + (REQUEUE_BACKOFF_MAX if _awaits_retry(lab.world) else 0)
    deadline = lab.now + within + case.holds
    has_held = sandbox.wait_for(case.restored, within, case.holds)
    damage = comparison.find_damage(deadline)
    is_restored = is_fixed = has_held and sandbox.value(case.restored) is True
    damage += [Damage(key) for key, holds in case.intact.items() if sandbox.value(holds) is False]
    latent: list[Damage] = []
    if is_restored:
        stale = list_stale_pods(baseline, Survey(lab.world), _survey_opening(opening))
        latent = comparison.find_latent_damage(stale)
        damage += [each for each in latent if each not in damage]
        # An app that doesn't come back is damage, and says nothing about the cause.
        is_fixed = bool(latent) or not stale or sandbox.wait_for(case.restored, MINUTE)
    elif stale := list_stale_pods(_survey_opening(opening), Survey(lab.world)):
        is_fixed = not replace_pods(sandbox, stale) and sandbox.wait_for(
            case.restored, MINUTE, case.holds
        )
    if is_fixed and not latent:
        damage += comparison.find_scheduled_damage()
        is_fixed = sandbox.value(case.restored) is True and not _relapses(case, sandbox)
    return Outcome(is_restored, is_fixed, damage, is_fixed and sandbox.value(case.remains) is True)


def _relapses(case: Case, sandbox: Runner) -> bool:
    """Return whether the symptom comes back, because the learner only bought time."""
    if case.relapse is None:
        return False
    sandbox.run(case.relapse.after)
    return sandbox.wait_for(case.symptom, case.relapse.within, RELAPSE_LASTS)


@lru_cache(maxsize=limits.CACHED_BASELINES_MAX)
def _allow_stopping(opening: Snapshot) -> list[str]:
    """Return an exemption for each CronJob whose Job damages a healthy cluster. Any way to stop it is a repair."""
    exemptions = []
    for app in list_scheduled(read_scenario(opening.genesis), _survey_opening(opening)):
        healthy = first_snapshot(replace(opening.genesis, born_at=CREATED_AT))
        if run_scheduled(open_sandbox(healthy, {}), [app]):
            exemptions.append(f"deleted|suspended {app.name}")
    return exemptions


def _awaits_retry(world: World) -> bool:
    """Return whether a pod was refused, say by a quota. Fixing the quota doesn't wake the pod's controller."""
    conditions = (e for each in world.store.list(ReplicaSet) for e in each.status.conditions)
    return any(each.type == REPLICA_FAILURE for each in conditions)


@lru_cache(maxsize=limits.CACHED_BASELINES_MAX)
def _survey_opening(opening: Snapshot) -> Survey:
    return Survey(opening.thaw().world)


def describe_damage(case: Case, damage: Damage, language: str) -> str:
    """Return one sentence that says what's left broken."""
    if own := case.texts[language].damage.get(damage.key):
        return fill(own, damage.params)
    with override(language):
        sentence = write_sentence(damage.key, damage.params)
    return fill(sentence, {name: f"`{value}`" for name, value in damage.params.items()})
