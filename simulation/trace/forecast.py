"""Marks the steps of a trace that haven't happened in the lab yet."""

from simulation.kernel.records import Json
from simulation.kernel.units import Instant


def mark_forecast(trace: Json, present: Instant) -> None:
    """Mark everything after `present`. `forecast_at` is when the first mark is due to go."""
    elapsed, is_forecast = max(present - trace["at"], 0), False
    times: list[int] = []
    for step in trace["steps"]:
        # The ending has no timestamp, so it follows the last step.
        is_forecast = step["ms"] > elapsed if "ms" in step else is_forecast
        step["is_forecast"] = is_forecast
        step["is_partly_forecast"] = not is_forecast and step.get("last_ms", 0) > elapsed
        times += (step.get("ms", 0), step.get("last_ms", 0))
        for other in step.get("others", ()):
            other["is_forecast"] = other["ms"] > elapsed
            times.append(other["ms"])
    trace["forecast_at"] = min((trace["at"] + ms for ms in times if ms > elapsed), default=None)
