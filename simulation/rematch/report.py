"""Describes a rematch's goal and result, and records the second attempt for the page."""

from collections.abc import Callable, Iterator

from simulation.chaos.apps import is_live, pods_of
from simulation.chaos.fixes import list_fixes
from simulation.chaos.report import DRAIN, NODE, ROLLOUT, TRAFFIC, App, Plan
from simulation.kernel.reasons import Reason
from simulation.kernel.records import Json
from simulation.kube.rules.envoy_gateway import NAMESPACE
from simulation.kube.world import World
from simulation.rematch.match import BETTER, STUCK, WON, Match, Verdict
from simulation.rematch.playback import TrialPlayback, describe_losses
from simulation.rematch.trial import Trial
from simulation.why.sentences import render_sentence
from simulation.why.steps import sentence

Translate = Callable[[str], str]


def describe_match(match: Match, translate: Translate) -> Json:
    """Return the rematch's goal and a hint, including the diagram elements to highlight."""
    goal = sentence(f"goal-{match.repeat.kind}", app=match.weak_apps[0].name)
    return {"goal": render_sentence(goal, translate), "hint": _hint(match.first, translate)}


def describe_verdict(match: Match, verdict: Verdict, translate: Translate) -> Json:
    """Return how an attempt compares with the first one, and its recording."""
    outcome, trial, _, start = verdict
    app = match.weak_apps[-1].name
    survivors = find_survivors(start.thaw().world, trial, match.weak_apps[-1])
    headline = sentence(outcome, app=trial.worst_affected[0].name, count=trial.lost)
    if outcome == WON:
        headline = sentence("survived" if trial.lost_to_cluster else "no-loss", app=app)
    elif trial.data_loss and outcome != STUCK:
        headline = sentence("data-gone", app=trial.data_loss.name)
    details = [*_explain(match, verdict, len(survivors)), *_describe_cost(match, verdict)]
    return {
        "outcome": outcome,
        "headline": render_sentence(headline, translate),
        "detail": " ".join(render_sentence(each, translate) for each in details),
        "hint": None if outcome == WON else _hint(trial, translate),
        "light": [f"pod/{each}" for each in survivors] if outcome == WON else [f"service/{app}"],
        "tries": [describe_losses(each) for each in (match.first, trial)],
    } | TrialPlayback(start, trial).describe()


def _hint(trial: Trial, translate: Translate) -> Json:
    """Return the cause of the worst-affected app's failure, and the first fix for it, which may change another app."""
    victim, cell = trial.worst_affected
    plan = Plan(trial.apps, [trial.failure], kinds=(trial.failure.kind,))
    fixes = (
        (fix.findings[0].owner, fix.change)
        for fixes in list_fixes(plan, [(trial.failure, trial.result)]).values()
        for fix in fixes
        if fix.change and any(each.victim == victim for each in fix.findings)
    )
    app, change = next(fixes, (victim, None))
    advice = change.reason if change else None
    # The diagram has scale buttons for every workload except system workloads.
    if change and change.field == "spec.replicas":
        advice = sentence("scale-to", app=app.name, count=int(change.value))
        if app.key.startswith(f"{NAMESPACE}/"):
            command = (
                f"kubectl scale -n {NAMESPACE} deployment/{app.name} --replicas={change.value}"
            )
            advice = sentence("scale-with", command=command)
    elif change and "topologySpread" in change.field and trial.failure.kind == NODE:
        advice = sentence("make-room", app=app.name)
    cause = next((e for e in cell.causes if e.params.get("app") == app.name), cell.causes[0])
    return {
        "cause": render_sentence(cause, translate),
        "advice": render_sentence(advice, translate) if advice else "",
        "light": [f"{kind}/{app.name}" for kind in ("deployment", "statefulset")],
    }


def find_survivors(world: World, trial: Trial, app: App) -> list[str]:
    """Return the app's pods that the failure didn't affect. Rollouts and full drains affect every pod."""
    target = trial.failure.id.rpartition("/")[2]
    if trial.failure.kind == ROLLOUT or trial.failure.id == DRAIN:
        return []
    return [
        pod.metadata.name
        for pod in pods_of(world, app.key)
        if is_live(world, pod)
        and target not in (pod.spec.node_name, world.machines[pod.spec.node_name].zone)
    ]


def explain_win(trial: Trial, app: str, survivors: int) -> Iterator[Reason]:
    """Yield messages that explain how an app survived a trial."""
    if trial.failure.kind == TRAFFIC:
        yield sentence("kept-up", app=app)
    elif survivors:
        yield sentence("took-over" if survivors == 1 else "others-took-over", app=app)
    elif trial.failure.kind in (DRAIN, ROLLOUT):
        yield sentence("drain-waited", app=app)
    if trial.lost_to_cluster:
        yield sentence("cluster-loss", count=trial.lost_to_cluster)


def _explain(match: Match, verdict: Verdict, survivors: int) -> Iterator[Reason]:
    trial, app = verdict.trial, match.weak_apps[-1].name
    before, after = (each.worst_affected[1].recovery_ms for each in (match.first, trial))
    if verdict.outcome == WON:
        yield from explain_win(trial, app, survivors)
        return
    if verdict.outcome == BETTER and before and after and after < before:
        yield sentence("sooner", time=before - after)
    yield from trial.worst_affected[1].causes[:1]
    if trial.lost and after is None and before is not None:
        yield sentence("never-back")


def _describe_cost(match: Match, verdict: Verdict) -> Iterator[Reason]:
    before, after = match.cost, verdict.cost
    if verdict.outcome not in (WON, BETTER):
        return
    pods, cores = after.pods - before.pods, (after.millicores - before.millicores) / 1000
    if pods > 0 and cores >= 0:
        yield sentence("costs-pod" if pods == 1 else "costs-pods", count=pods, cores=f"{cores:g}")
    elif pods > 0 or cores > 0:
        yield sentence("costs", pods=f"{pods:+}", cores=f"{cores:+g}")
    else:
        yield sentence("costs-nothing")
