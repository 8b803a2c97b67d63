"""Records who solved each of a lesson's tasks: the learner, the lesson itself, or an instructor."""

from collections.abc import Mapping, Sequence
from typing import Any

from django.dispatch import Signal

from clusterlab import clock
from clusterlab.content.lessons.schema import Step
from clusterlab.lessons.models import Run

SOLVED, SOLUTION, HELPED = "solved", "solution", "helped"
UNAIDED = "unaided"
SIGNED_OUT = "signed-out"
"""Solved before its learner signed in to a course. It's progress, but earns no credit: anyone could have done it."""
CHALLENGE, UNAIDED_CHALLENGE = "/challenge", "/unaided"
"""The keys of `Run.task_outcomes` for a passed challenge, and for one that was passed without a hint."""
REVEALED = "/revealed"
"""The key for having opened the solution. Variants are alike, so no later pass is unaided."""

check_for_help = Signal()
"""Sent with the arguments "run" and "step". A receiver returns True if an instructor solved the current task."""


def record(run: Run, step: Step, used_solution: bool) -> None:
    """Record the outcome of a task whose goal was just reached."""
    merge(run, {step.id: [_outcome(run, step, used_solution), clock.time()]})


def record_challenge(
    run: Run, step: Step, used_solution: bool, used_hints: bool, worked_at: float | None = None
) -> str:
    """Record that a challenge was passed, and return how. `worked_at` is the Unix time of its last command."""
    outcome = _outcome(run, step, used_solution)
    if outcome == SOLVED and run.challenge.get("began_signed_out"):
        outcome = SIGNED_OUT
    is_unaided = outcome == SOLVED and not used_hints and REVEALED not in run.task_outcomes
    keys = [CHALLENGE, UNAIDED_CHALLENGE] if is_unaided else [CHALLENGE]
    merge(run, dict.fromkeys(keys, (outcome, worked_at or clock.time())))
    return UNAIDED if is_unaided else outcome


def record_reveal(run: Run) -> None:
    """Record that the learner has opened a challenge's solution."""
    merge(run, {REVEALED: (SOLUTION, clock.time())})


def challenge_result(run: Run) -> str:
    """Return the best way in which a run's challenge was passed: UNAIDED, SOLVED, SOLUTION or HELPED. It's "" until then."""
    return UNAIDED if UNAIDED_CHALLENGE in run.task_outcomes else challenge_outcome(run)


def challenge_outcome(run: Run) -> str:
    """Like `challenge_result`, without regard to hints."""
    outcome = str(run.task_outcomes.get(CHALLENGE, [""])[0])
    return SOLVED if outcome == SIGNED_OUT else outcome


def passed_at(run: Run) -> float | None:
    """Return the Unix time at which the learner first passed the challenge themselves, if they have."""
    outcome, at = run.task_outcomes.get(CHALLENGE, ("", 0))
    return float(at) if outcome == SOLVED else None


def _outcome(run: Run, step: Step, used_solution: bool) -> str:
    outcome = SOLUTION if used_solution else SOLVED
    if run.had_instructor and any(
        reply for _, reply in check_for_help.send(Run, run=run, step=step)
    ):
        outcome = HELPED
    return outcome


def merge(run: Run, outcomes: Mapping[str, Sequence[Any]]) -> None:
    """Add outcomes to a run. For each task, the first time that the learner solved it alone is kept."""
    merged = dict(run.task_outcomes)
    for step, new in outcomes.items():
        merged[step] = min(
            merged.get(step, new), new, key=lambda each: (each[0] != SOLVED, each[1])
        )
    run.task_outcomes = merged
