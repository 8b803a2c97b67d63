"""Formats a chaos test for a terminal: the suggested changes, the table, and then warnings and assumptions."""

from collections.abc import Iterator
from itertools import groupby
from operator import itemgetter

from simulation.chaos.report import FAILED, NOT_TESTED, SURVIVED
from simulation.kernel.records import Json

TABLE_WIDTH = 120
TITLES_SHOWN = 3


def format_report(table: Json) -> Iterator[str]:
    """Yield the lines of a report."""
    rows = table["failures"]
    yield from _section("What to change", list(_list_changes(table)))
    untested_rows = [f"{e['title']}: {e['why_not_tested']}" for e in rows if e["why_not_tested"]]
    yield from _section("Not tested", [*table["not_tested"], *untested_rows])
    if rows:
        yield from _format_grid(table)
    warnings: list[tuple[Json, str, Json]] = []
    accepted: list[tuple[Json, str, Json]] = []
    for row in rows:
        for app, cell in row["cells"].items():
            if cell["status"] == SURVIVED and cell["cause"]:
                (accepted if cell["accepted"] else warnings).append((row, app, cell["cause"]))
    warnings.sort(key=lambda each: each[0]["cells"][each[1]]["ready"])
    sections = {
        "Warnings": table["warnings"] + _group(warnings),
        "Accepted outages": _group(accepted, by="text"),
        "Requests that the cluster lost, which no change to your apps would save": _group(
            [(row, "", each) for row in rows for each in row["cluster_weaknesses"]]
        ),
        "What the lab assumed": table["assumptions"],
        "Notes": table["notes"],
    }
    for heading, lines in sections.items():
        yield from _section(heading, lines)
    yield from _format_summary(table)


def _section(heading: str, lines: list[str]) -> list[str]:
    return [f"{heading}:", *(f"  - {each}" for each in lines), ""] if lines else []


def _list_changes(table: Json) -> Iterator[str]:
    """Yield one entry for each app."""
    titles = {row["id"]: row["title"] for row in table["failures"]}
    for app in (each for each in table["apps"] if each["broken"]):
        yield f"{app['name']} is broken before any failure.\n      {app['broken']}"
    for fix in table["fixes"]:
        lines = [fix["name"]]
        for causes, changes in groupby(fix["changes"], key=itemgetter("causes")):
            texts = [each["text"] for each in changes if each["text"]]
            lines += texts
            for cause in causes:
                failure_titles = _format_failure_titles(
                    [titles[each] for each in cause["failures"]]
                )
                lines.append(f"{'  ' if texts else ''}{cause['text']} {failure_titles}".rstrip())
        yield "\n      ".join(lines)


def _format_failure_titles(titles: list[str]) -> str:
    more = f"; {len(titles) - TITLES_SHOWN} more" if len(titles) > TITLES_SHOWN else ""
    return f"(When: {'; '.join(titles[:TITLES_SHOWN])}{more})" if titles else ""


def _group(causes: list[tuple[Json, str, Json]], by: str = "key") -> list[str]:
    """Return each app's first cause of each kind, with the failures that showed it."""
    groups: dict[tuple[str, str], tuple[str, list[str]]] = {}
    for row, app, cause in causes:
        _, titles = groups.setdefault((app, cause[by]), (cause["text"], []))
        titles.append(row["title"])
    return [
        f"{text} {_format_failure_titles(failure_titles)}"
        for text, failure_titles in groups.values()
    ]


def _format_summary(table: Json) -> Iterator[str]:
    rows = table["failures"]
    survived, accepted = table["counts"]["survived"], table["counts"]["accepted"]
    if broken := ", ".join(app["name"] for app in table["apps"] if app["broken"]):
        yield f"Already broken, and not tested: {broken}."
    if table["not_tested"]:
        yield 'Some workloads weren’t tested. See "Not tested" above.'
    if table["warnings"]:
        yield 'The test can’t show every weakness. See "Warnings" above.'
    subject = "The other apps" if broken or table["not_tested"] else "Your apps"
    tested = sum(row["status"] != NOT_TESTED for row in rows)
    summary = f"{subject} survived {survived} of {tested} failures."
    if accepted:
        cells = (cell for row in rows if row["accepted"] for cell in row["cells"].values())
        accepted_harm = (
            "outages or data loss" if any(each["data_lost"] for each in cells) else "outages"
        )
        determiner = "the other" if survived + accepted == tested else "another"
        summary += f" You accepted {accepted_harm} in {determiner} {accepted}."
    if outages := table["counts"]["cluster_outages"]:
        summary += f" The cluster itself had an outage in {outages}."
    yield summary if tested else "Nothing was tested."
    if 0 < tested < len(rows):
        yield f"Another {len(rows) - tested} couldn't be tested."


def _status_label(cell: Json) -> str:
    if cell["status"] == SURVIVED and cell["cluster_outage"] and not cell["accepted"]:
        return "DOWN"
    if cell["status"] == SURVIVED:
        return "ok" if cell["accepted"] or not cell["cause"] else "WARN"
    return "FAIL" if cell["status"] == FAILED else "-"


def _format_grid(table: Json) -> Iterator[str]:
    """Yield the table, split into several parts if it's too wide.

    Each part omits rollouts of other apps that didn't affect the apps in that part.
    """
    rows = table["failures"]
    width = max(len(row["title"]) for row in rows) + 2
    parts: list[dict[str, list[str]]] = [{}]
    for app in table["apps"]:
        cells = [row["cells"][app["key"]] for row in rows]
        column = _pad(
            [app["name"], *(f"{_status_label(e)} {', '.join(e['summary'])}" for e in cells)]
        )
        if (
            parts[-1]
            and width + sum(len(e[0]) for e in (*parts[-1].values(), column)) > TABLE_WIDTH
        ):
            parts.append({})
        parts[-1][app["key"]] = column
    for part in parts:
        header, *lines = map("".join, zip(*part.values(), strict=True))
        yield ("WHAT IF".ljust(width) + header).rstrip()
        for row, line in zip(rows, lines, strict=True):
            is_unrelated_rollout = (
                row["kind"] == "rollout" and row["id"].partition("/")[2] not in part
            )
            if not is_unrelated_rollout or any(row["cells"][key]["cause"] for key in part):
                yield (row["title"].ljust(width) + line).rstrip()
        yield ""


def _pad(column: list[str]) -> list[str]:
    width = max(map(len, column)) + 2
    return [each.ljust(width) for each in column]
