"""Puts a rematch's goal and its result into words, and records the second try for the page."""

from collections.abc import Callable, Iterator

from simulation.chaos.apps import is_live, pods_of
from simulation.chaos.fixes import list_fixes
from simulation.chaos.report import DRAIN, NODE, TRAFFIC, ZONE, Plan
from simulation.chaos.trial import record_failure
from simulation.kernel.reasons import Reason
from simulation.kernel.records import Json
from simulation.kernel.units import MINUTE, SECOND
from simulation.rematch.attempt import Attempt
from simulation.rematch.match import BETTER, WON, Match, Verdict
from simulation.why.sentences import put_into_words
from simulation.why.steps import say

Translate = Callable[[str], str]
DECIDED = {NODE: 70 * SECOND, ZONE: 70 * SECOND, DRAIN: 5 * SECOND, TRAFFIC: 5 * MINUTE}
"""When a win is plain to see: the failure is at its worst, and no replacement hides which pods are serving."""


def describe_match(match: Match, translate: Translate) -> Json:
    """Return the goal, the hint, and the parts of the picture that the hint is about."""
    goal = say(f"goal-{match.repeat.kind}", app=match.weak_apps[0].name)
    return {"goal": put_into_words(goal, translate), "hint": _hint(match.first, translate)}


def describe_verdict(match: Match, verdict: Verdict, translate: Translate) -> Json:
    """Return how a try compares with the first one, and its recording."""
    outcome, attempt, _, start = verdict
    app, survivors = match.weak_apps[-1].name, _find_survivors(match, verdict)
    headline = say(outcome, app=attempt.worst[0].name, count=attempt.lost)
    if outcome == WON:
        headline = say("survived" if attempt.lost_to_cluster else "no-loss", app=app)
    failing = _describe_attempt(attempt)["failing"]
    details = [*_explain(match, verdict, len(survivors)), *_describe_cost(match, verdict)]
    return {
        "outcome": outcome,
        "headline": put_into_words(headline, translate),
        "detail": " ".join(put_into_words(each, translate) for each in details),
        "hint": None if outcome == WON else _hint(attempt, translate),
        "light": [f"pod/{each}" for each in survivors] if outcome == WON else [f"service/{app}"],
        "decisive_ms": sum(failing[0]) // 2 if failing else DECIDED[match.repeat.kind],
        "tries": [_describe_attempt(each) for each in (match.first, attempt)],
        "recording": record_failure(start, attempt.failure, attempt.result, ["problems"]),
    }


def _hint(attempt: Attempt, translate: Translate) -> Json:
    victim, cell = attempt.worst
    plan = Plan(attempt.apps, [attempt.failure], kinds=(attempt.failure.kind,))
    fixes = (
        (fix.findings[0].owner, fix.change)
        for fixes in list_fixes(plan, [(attempt.failure, attempt.result)]).values()
        for fix in fixes
        if fix.change and any(each.victim == victim for each in fix.findings)
    )
    app, change = next(fixes, (victim, None))
    advice = change.reason if change else None
    # The picture has buttons for these.
    if change and change.field == "spec.replicas":
        advice = say("scale-to", app=app.name, count=int(change.value))
    elif change and "topologySpread" in change.field and attempt.failure.kind == NODE:
        advice = say("make-room", app=app.name)
    cause = next((e for e in cell.causes if e.params.get("app") == app.name), cell.causes[0])
    return {
        "cause": put_into_words(cause, translate),
        "advice": put_into_words(advice, translate) if advice else "",
        "light": [f"{kind}/{app.name}" for kind in ("deployment", "statefulset")],
    }


def _find_survivors(match: Match, verdict: Verdict) -> list[str]:
    """Return the weak app's pods that the failure didn't touch."""
    world, target = verdict.start.thaw().world, verdict.attempt.failure.id
    return [
        pod.metadata.name
        for pod in pods_of(world, match.weak_apps[-1].key)
        if is_live(world, pod)
        and target not in (pod.spec.node_name, world.machines[pod.spec.node_name].zone)
    ]


def _explain(match: Match, verdict: Verdict, survivors: int) -> Iterator[Reason]:
    attempt, app = verdict.attempt, match.weak_apps[-1].name
    before, after = (each.worst[1].recovery_ms for each in (match.first, attempt))
    if verdict.outcome != WON:
        if verdict.outcome == BETTER and before and after and after < before:
            yield say("sooner", time=before - after)
        yield from attempt.worst[1].causes[:1]
        if after is None and before is not None:
            yield say("never-back")
    elif match.repeat.kind == TRAFFIC:
        yield say("kept-up", app=app)
    elif survivors:
        yield say("took-over" if survivors == 1 else "others-took-over", app=app)
    elif match.repeat.kind == DRAIN:
        yield say("drain-waited", app=app)
    if verdict.outcome == WON and attempt.lost_to_cluster:
        yield say("cluster-loss", count=attempt.lost_to_cluster)


def _describe_cost(match: Match, verdict: Verdict) -> Iterator[Reason]:
    before, after = match.cost, verdict.cost
    if verdict.outcome not in (WON, BETTER):
        return
    pods, cores = after.pods - before.pods, (after.millicores - before.millicores) / 1000
    if pods > 0 and cores >= 0:
        yield say("costs-pod" if pods == 1 else "costs-pods", count=pods, cores=f"{cores:g}")
    elif pods > 0 or cores > 0:
        yield say("costs", pods=f"{pods:+}", cores=f"{cores:+g}")
    else:
        yield say("costs-nothing")


def _describe_attempt(attempt: Attempt) -> Json:
    cells = (each for each in attempt.result.cells.values() if each.lost > each.lost_to_cluster)
    spans = {(e.start, e.end) for cell in cells for e in cell.outages if not e.is_cluster}
    return {"lost": attempt.lost, "failing": sorted(spans)}
