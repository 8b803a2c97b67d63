"""Column alignment that matches Go's text/tabwriter, and formatters that the describers share."""

from typing import Any

from simulation.kernel.records import Json
from simulation.kube.api.printing.common import format_label_selector
from simulation.kube.controllers.deployment.revisions import LAST_APPLIED
from simulation.kube.objects.meta import LabelSelector, SelectorExpression

PADDING = 2
ANNOTATION_WIDTH = 140
"""A longer annotation moves to separate lines, which are truncated to this width."""
NONE, UNSET = "<none>", "<unset>"

Lines = list[str]


def align_columns(lines: Lines) -> str:
    """Align the tab-terminated cells of the lines, column by column.

    A column spans only adjacent lines: a line without that cell ends the column.
    """
    rows = [line.split("\t") for line in lines]
    widths = _measured(rows)
    printed = (
        "".join(
            cell.ljust(width[place]) if place < len(row) - 1 else cell
            for place, cell in enumerate(row)
        )
        for row, width in zip(rows, widths, strict=True)
    )
    return "".join(f"{line}\n" for line in printed)


def _measured(rows: list[Lines]) -> list[list[int]]:
    """Return the width of each cell. A user's text may hold thousands of tabs: no recursion."""
    widths: list[list[int]] = [[] for _ in rows]
    blocks = [(0, len(rows), 0)]
    while blocks:
        at, end, column = blocks.pop()
        while at < end:
            if column >= len(rows[at]) - 1:
                at += 1
                continue
            first = at
            while at < end and column < len(rows[at]) - 1:
                at += 1
            width = max(len(rows[number][column]) for number in range(first, at)) + PADDING
            for number in range(first, at):
                widths[number].append(width)
            blocks.append((first, at, column + 1))
    return widths


def format_labels(title: str, values: dict[str, str] | None, before: str = "") -> Lines:
    """Return one label per line, or <none> if there are no labels."""
    texts = [f"{key}={value}" for key, value in sorted((values or {}).items())] or [NONE]
    return _several(f"{before}{title}:", texts, before)


def format_annotations(title: str, values: dict[str, str] | None, before: str = "") -> Lines:
    """Return one annotation per line, omitting the last-applied annotation."""
    texts: Lines = []
    for key, value in sorted((values or {}).items()):
        if key == LAST_APPLIED:
            continue
        if len(value) < ANNOTATION_WIDTH and "\n" not in value:
            texts.append(f"{key}: {value}")
            continue
        texts.append(f"{key}:")
        texts += [f"  {_shortened(line)}" for line in value.removesuffix("\n").split("\n")]
    return _several(f"{before}{title}:", texts or [NONE], before)


def _shortened(line: str) -> str:
    most = ANNOTATION_WIDTH - 2
    return line if len(line) <= most else f"{line[:most]}..."


def _several(head: str, texts: Lines, before: str) -> Lines:
    # As in kubectl, continuation lines start with an empty cell instead of the indent.
    return [f"{head}\t{texts[0]}", *(f"\t{text}" for text in texts[1:])]


def format_selector(given: Json | None) -> str:
    """Return a label selector on one line."""
    if given is None:
        return NONE
    expressions = tuple(
        SelectorExpression(
            each.get("key", ""), each.get("operator", ""), tuple(each.get("values") or ())
        )
        for each in given.get("matchExpressions") or ()
    )
    return format_label_selector(LabelSelector(given.get("matchLabels") or {}, expressions))


def format_bool(value: Any) -> str:
    """Return a boolean as Go prints it."""
    return "true" if value else "false"
