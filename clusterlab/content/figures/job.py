"""`job NAME [cron] [DEPLOYMENT]`: a Job's attempts along a time axis, the pauses between them, and the retries left.

DEPLOYMENT is an app that the Job needs, and the figure shows whether it's up.
With `cron`, NAME is a CronJob, and the figure shows its schedule and its Jobs. While the step still has a question,
retries and the concurrency policy appear only once they have had an effect. `light` can also name `attempts`,
`retries` and `schedule`.
"""

from collections.abc import Sequence

from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables


def _shows(tables: Tables, words: Sequence[str]) -> list[str]:
    name = words[0]
    if "cron" in words[1:]:
        return [f"cronjob/{name}", "attempts", "schedule"]
    return [
        f"job/{name}",
        f"pod/{name}",
        "attempts",
        "retries",
        *(f"deployment/{each}" for each in words[1:]),
    ]


FIGURE = Figure(_shows, required=("NAME",), options=("cron",), takes_names=True)
