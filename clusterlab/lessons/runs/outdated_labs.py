"""Stored labs that can't show a step, because the step needs an overloaded pod and they have no CPU limit.

The engine gives the usual shop its limits when it opens a stored lab (simulation/lab/shop_limits.py). In these
lessons, the learner deploys the app, so such a step starts again in a new lab.
"""

from clusterlab.content.lessons.schema import Step
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import job_queue, run_labs

OVERLOADS = {
    "apply-a-manifest": ("150m", {"edit", "reapply"}),
    "helm-says-deployed": ("130m", {"install", "set", "file", "rush", "owners"}),
}
"""The limit in each lesson's scenario, and the steps of any edition whose text describes the overload."""


def is_outdated(run: Run, step: Step) -> bool:
    """Return whether a run's lab lacks the limit that its step needs."""
    limit, steps = OVERLOADS.get(run.lesson, ("", set()))
    if step.id not in steps or run.phase == "recall" or run.link is None:
        return False
    return limit not in run.link.lab.content


def replace_if_outdated(run: Run, step: Step) -> None:
    """Have a worker give a run a lab that can show its step."""
    if is_outdated(run, step) and job_queue.pending(run) != job_queue.REBUILD:
        # Passing the step would lead back to the old lab.
        run.pins = {
            name: lab for name, lab in run.pins.items() if name != run_labs.solved_pin(step)
        }
        job_queue.request(run, job_queue.REBUILD)
