"""The work budget for one write that the API server applies.

A write is applied in an event handler, long after the command that sent it was charged. So it gets a
new budget, and its result doesn't depend on who is advancing the lab.
"""

from collections.abc import Callable

from simulation.kernel.budget import Budget, BudgetExceeded, use_budget
from simulation.kube.store.writes import Refused

TOO_COSTLY = Refused(
    413,
    "RequestEntityTooLarge",
    "Request entity too large: processing this request exceeds the cost budget; "
    "use a smaller object, patch or schema",
)


def run_within_budget[T](step: Callable[[], T]) -> T | Refused:
    """Return the result of a step, or a refusal if it costs too much. It must not change the store."""
    try:
        with use_budget(Budget()):
            return step()
    except BudgetExceeded:
        return TOO_COSTLY
