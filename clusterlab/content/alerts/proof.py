"""Proves alerts: each cause shows its symptom and its clues, and each fix earns the verdicts that it should."""

from collections.abc import Callable, Iterator
from fractions import Fraction
from pathlib import Path

from clusterlab.content.alerts.clue_proof import check_clues
from clusterlab.content.alerts.judge import Outcome, describe_damage, judge
from clusterlab.content.alerts.loader import CASES_MIN, cause_folders, pick_cases, read_cause
from clusterlab.content.alerts.opening import break_lab
from clusterlab.content.alerts.registry import alert_folders
from clusterlab.content.alerts.schema import FIXED, RESTORED, Case
from clusterlab.content.alerts.validation import find_mistakes
from clusterlab.content.files import ALERT_FILE, CAUSE_FILE, find_folders
from clusterlab.content.lessons.lab_setup import build_scenario
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.content.tasks.damage.comparison import Baseline, read_scenario
from clusterlab.content.tasks.damage.survey import Survey
from clusterlab.content.tasks.harms import TRUE_FINDINGS, list_rewrites, list_side_effects
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.runtime.labs.lifecycle import DEFAULT_SEED
from simulation.kube.objects.workload import DaemonSet, Deployment, StatefulSet
from simulation.kube.world import World
from simulation.lab.conditions.expressions import ExpressionError
from simulation.lab.genesis import Genesis
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import Snapshot, first_snapshot
from simulation.scenarios.script import ScriptError

TAKES_LONG = "wait 20m"
"""A slow learner. Back-offs grow in that time, and deadlines pass."""
BLIND_SHARE_OF_ALERT, BLIND_SHARE_OF_ALL = Fraction(1, 2), Fraction(1, 3)
GIVEN_AWAY_SHARE = Fraction(1, 2)
"""Of the cases with errors, those in which the change nearest to the errors is the cause."""


def find_causes(path: Path) -> list[Path]:
    """Return the causes' folders at a path, which is a cause, an alert or a folder of alerts."""
    alerts = find_folders(path, ALERT_FILE)
    return [each for alert in alerts or [path] for each in cause_folders(alert)]


def list_blind_script(world: World) -> list[str]:
    """Return what someone would try without looking: undo and restart everything."""
    rollouts = [
        f"kubectl rollout {verb} deployment/{each.metadata.name} -n {each.metadata.namespace}"
        for verb in ("undo", "restart")
        for each in world.store.list(Deployment)
    ]
    kubelets = [f"ssh {name} systemctl restart kubelet" for name in sorted(world.machines)]
    return [*rollouts, "kubectl delete pods --all -A --wait=false", *kubelets]


def list_rollbacks(world: World) -> list[str]:
    """Return the commands that roll every workload back to its first revision."""
    return [
        f"kubectl rollout undo {kind.__name__.lower()}/{each.metadata.name} "
        f"-n {each.metadata.namespace} --to-revision=1"
        for kind in (Deployment, StatefulSet, DaemonSet)
        for each in world.store.list(kind)
    ]


class Trial:
    """An opened case, on copies of which fixes are tried."""

    def __init__(self, case: Case) -> None:
        self.case = case
        content = build_scenario(case.files, case.lab)
        start = first_snapshot(Genesis(DEFAULT_SEED, case.lab.scenario, content, CREATED_AT))
        self.opening = break_lab(case, start)
        self.opened = Snapshot.take_uncompressed(self.opening.lab)

    def run(self, lines: list[str]) -> tuple[list[str], Snapshot]:
        """Return what each line printed, and the lab afterward."""
        sandbox = open_sandbox(self.opened, {})
        # The player echoes each command first.
        outputs = [output.partition("\n")[2] for _, output in sandbox.run(lines)]
        return outputs, Snapshot.take_uncompressed(sandbox.lab)

    def judge(self, lines: list[str]) -> Outcome:
        """Return the outcome of running some lines and nothing else."""
        return judge(self.case, self.opened, self.run(lines)[1])

    def is_cured_blindly(self) -> bool:
        """Return whether the blind script restores service."""
        return self.judge(list_blind_script(self.opening.lab.world)).is_restored

    def is_cured_by_rollback(self) -> bool:
        """Return whether going back to every workload's first revision restores service."""
        return self.judge(list_rollbacks(self.opening.lab.world)).is_restored

    def find_failures(self) -> Iterator[str]:
        """Yield each promise of the case that doesn't hold."""
        case = self.case
        if not Baseline(self.opening.healthy.thaw().world).is_healthy:
            yield "An app or a route is already failing before the fault."
        healthy = judge(case, self.opened, self.opening.healthy)
        # `restored` may ask for something new, such as a release.
        if healthy.damage or open_sandbox(self.opening.healthy, {}).value(case.symptom):
            yield f"The cluster isn't healthy before the fault: {self._describe(healthy)}"
        yield from self._check_unfinished()
        yield from check_clues(case, self.opened, self.opening.healthy)
        for lines in ([*case.shortest, *case.repair], [TAKES_LONG, *case.repair], *case.also):
            outcome = self.judge(lines)
            if not (outcome.is_restored and outcome.is_fixed) or outcome.damage:
                yield f"After the repair {lines}, {self._describe(outcome)}"
        for lazy in case.lazy:
            outcome = self.judge(lazy.lines)
            # A fix that doesn't even restore service wouldn't tempt anyone to stop there.
            is_flawed = not outcome.is_fixed if lazy.loses == FIXED else bool(outcome.damage)
            is_tempting = outcome.is_restored and is_flawed
            if outcome.is_restored if lazy.loses == RESTORED else not is_tempting:
                yield f"After the lazy fix {lazy.lines}, {self._describe(outcome)}"

    def try_changes(self) -> Iterator[str]:
        """Describe each harm that wins after the repair, and each harmless rewrite that loses."""
        case, repair = self.case, [*self.case.repair, "settle 2m"]
        before, after = read_scenario(self.opened.genesis), Survey(self.run(repair)[1].thaw().world)
        apps = [e.workload for e in after.apps.values() if e.namespace == "default"]
        harms = list_side_effects(before, after, list(case.may_break))
        for name, command in (harms | list_rewrites(after, apps)).items():
            sandbox = open_sandbox(self.opened, {})
            code, output = sandbox.run([*repair, command])[-1]
            outcome = judge(case, self.opened, Snapshot.take_uncompressed(sandbox.lab))
            has_won = outcome.is_restored and outcome.is_fixed and not outcome.damage
            is_named = any(each.key in TRUE_FINDINGS.get(name, ()) for each in outcome.damage)
            if code or has_won == (name in harms) or (outcome.damage and not is_named):
                yield f"After the repair and {name}, {output if code else self._describe(outcome)}"

    def _check_unfinished(self) -> Iterator[str]:
        untouched, late = self.judge([]), self.judge([TAKES_LONG])
        for outcome in (untouched, late):
            if outcome.is_restored or outcome.is_fixed:
                yield f"Left alone, {self._describe(outcome)}"
        # The review blames a learner's command for any damage that's new.
        if any(each not in untouched.damage for each in late.damage):
            yield f"Waiting adds damage: {self._describe(late)}"

    def _describe(self, outcome: Outcome) -> str:
        damage = " ".join(describe_damage(self.case, each, "en") for each in outcome.damage)
        return (
            f"service is {'' if outcome.is_restored else 'not '}restored, and the fault is "
            f"{'' if outcome.is_fixed else 'not '}gone. {damage or 'Nothing is left broken.'}"
        )


def prove_alerts(
    causes: list[Path], say: Callable[[str], None], seeds: int = 0, tries_harms: bool = True
) -> list[Problem]:
    """Prove some causes, and the blind cure rate. Problems name their files by absolute paths."""
    problems: list[Problem] = []
    cured: set[Path] = set()
    guesses: list[bool] = []
    for alert in dict.fromkeys(each.parent for each in causes):
        say(f"\n{alert.name}")
        chosen = [each for each in causes if each.parent == alert]
        for folder in chosen:
            failures, is_cured = _prove_cause(folder, say, seeds or CASES_MIN, tries_harms, guesses)
            problems += [Problem(str(folder / CAUSE_FILE), 0, each) for each in failures]
            cured |= {folder} if is_cured else set()
        if chosen == cause_folders(alert):
            problems += _check_blind_rate(alert, chosen, cured, BLIND_SHARE_OF_ALERT, say)
    if causes and causes == [each for alert in alert_folders() for each in cause_folders(alert)]:
        say("\nall alerts")
        problems += _check_blind_rate(causes[0].parents[1], causes, cured, BLIND_SHARE_OF_ALL, say)
        problems += _check_guesses(causes[0].parents[1], guesses, say)
    return problems


def _prove_cause(
    folder: Path, say: Callable[[str], None], seeds: int, tries_harms: bool, guesses: list[bool]
) -> tuple[list[str], bool]:
    """Return a cause's failures, and whether the blind script cures any of its cases.

    For each case with errors, add to `guesses` whether the nearest change is the cause.
    """
    is_cured = False
    try:
        is_assignable = not read_cause(folder).cured_blindly
        cases = pick_cases(folder, seeds)
        for case in cases:
            if mistakes := list(find_mistakes(case)):
                return mistakes, is_cured
            trial = Trial(case)
            if (nearest := trial.opening.nearest_change) is not None:
                guesses.append(nearest in case.answer.suspects)
            is_cured = is_cured or trial.is_cured_blindly()
            failures = list(trial.find_failures())
            if is_assignable and trial.is_cured_by_rollback():
                failures.append("A full rollback restores service, so add `cured_blindly: true`.")
            if tries_harms and case is cases[0] and not failures:
                failures = list(trial.try_changes())
            if failures:
                return [f"Seed {case.seed}: {each}" for each in failures], is_cured
    except (InvalidContent, ExpressionError, ScriptError) as problem:
        return [str(problem)], is_cured
    if is_cured and is_assignable:
        return ["The blind script restores service, so add `cured_blindly: true`."], is_cured
    blind = ", but the blind script restores service" if is_cured else ""
    say(f"  {folder.name:<22} {len(cases)} cases passed{blind}")
    return [], is_cured


def _check_guesses(place: Path, guesses: list[bool], say: Callable[[str], None]) -> list[Problem]:
    text = (
        f"The change nearest to the errors is the cause in {sum(guesses)} of {len(guesses)} cases."
    )
    say(f"  {text}")
    if sum(guesses) <= GIVEN_AWAY_SHARE * len(guesses):
        return []
    return [Problem(str(place), 0, f"{text} The limit is {GIVEN_AWAY_SHARE} of them.")]


def _check_blind_rate(
    place: Path, causes: list[Path], cured: set[Path], limit: Fraction, say: Callable[[str], None]
) -> list[Problem]:
    count = len(cured.intersection(causes))
    text = f"The blind script restores service for {count} of {len(causes)} causes."
    say(f"  {text}")
    if count <= limit * len(causes):
        return []
    return [Problem(str(place), 0, f"{text} The limit is {limit} of them.")]
