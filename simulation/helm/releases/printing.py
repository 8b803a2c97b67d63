"""Formats releases as Helm prints them."""

import re
from typing import Any

from simulation.helm.charts.chart import chart_from_json
from simulation.helm.charts.documents import format_yaml
from simulation.helm.charts.manifests import join_manifests
from simulation.helm.charts.values import coalesce_values
from simulation.helm.releases.record import Release
from simulation.helm.releases.storage import go_json, release_json
from simulation.kernel.calendar import Calendar
from simulation.kernel.records import Json

DRY_RUN = "Dry run complete"
FRACTION = re.compile(r"\.[0-9]+")


def format_records(content: Any, output: str) -> str:
    """Return JSON or YAML."""
    return f"{go_json(content)}\n" if output == "json" else format_yaml(content)


def format_time(calendar: Calendar, stored: str, layout: str = "%a %b %e %H:%M:%S %Y") -> str:
    """Return a stored time in UTC, or "-" if it's missing. In the layout, %f is its fraction of a second."""
    fraction = FRACTION.search(stored)
    try:
        date = calendar.date_of(calendar.instant_of(FRACTION.sub("", stored)))
    except ValueError, OverflowError:
        return "-"
    return date.strftime(layout.replace("%f", fraction[0][:10] if fraction else ""))


def computed_values(release: Release) -> Json:
    """Return a revision's values over its chart's defaults."""
    return coalesce_values(chart_from_json(release.chart), release.config)


def format_hooks(release: Release) -> str:
    """Return the manifests of a revision's hooks."""
    return join_manifests((each.path, each.manifest) for each in release.hooks)


def format_notes(release: Release) -> str:
    """Return a revision's notes, if it has any."""
    return f"NOTES:\n{release.info.notes.strip()}\n" if release.info.notes else ""


def format_release(
    release: Release, calendar: Calendar, output: str, hides_notes: bool, is_debug: bool
) -> str:
    """Return what install and upgrade print."""
    if output in ("json", "yaml"):
        return format_records(release_json(release), output)
    status = format_status(release, calendar, is_debug=is_debug)
    return status + ("" if hides_notes else format_notes(release))


def format_status(
    release: Release,
    calendar: Calendar,
    resources: str = "",
    shows_chart: bool = False,
    is_debug: bool = False,
) -> str:
    """Return a revision's status, without its notes. `is_debug` adds its values and manifests."""
    rows = {
        "NAME": release.name,
        "LAST DEPLOYED": format_time(calendar, release.info.last_deployed),
        "NAMESPACE": release.namespace,
        "STATUS": release.status,
        "REVISION": str(release.revision),
    }
    if shows_chart:
        fields = {"CHART": "name", "VERSION": "version", "APP_VERSION": "appVersion"}
        rows |= {label: release.chart_field(name) for label, name in fields.items()}
    text = format_fields(rows | {"DESCRIPTION": release.info.description})
    text += (f"RESOURCES:\n{resources}\n" if resources else "") + _format_tests(release, calendar)
    if is_debug:
        text += f"USER-SUPPLIED VALUES:\n{format_yaml(release.config or None)}\n"
        text += f"COMPUTED VALUES:\n{format_yaml(computed_values(release))}\n"
    if is_debug or release.info.description == DRY_RUN:
        text += f"HOOKS:\n{format_hooks(release)}MANIFEST:\n{release.manifest}\n"
    return text


def format_fields(rows: dict[str, str]) -> str:
    """Return a line for each label and value."""
    return "".join(f"{label}: {value}\n" for label, value in rows.items())


def _format_tests(release: Release, calendar: Calendar) -> str:
    tests = [each for each in release.hooks if "test" in each.events]
    if not tests:
        return "TEST SUITE: None\n"
    return "".join(
        f"TEST SUITE:     {each.name}\n"
        f"Last Started:   {format_time(calendar, each.last_run.started_at)}\n"
        f"Last Completed: {format_time(calendar, each.last_run.completed_at)}\n"
        f"Phase:          {each.last_run.phase}\n"
        for each in tests
        if each.last_run and each.last_run.started_at
    )
