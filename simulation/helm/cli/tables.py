"""Helm's tables."""

from collections.abc import Sequence

from simulation.kernel.budget import charge_characters

ELLIPSIS = "..."


def format_table(rows: Sequence[Sequence[str]], width_max: int = 0) -> str:
    """Return padded columns with tabs between them. Cells are cut at `width_max`, if there is one."""
    if width_max > len(ELLIPSIS):
        kept = width_max - len(ELLIPSIS)
        rows = [
            [cell[:kept] + ELLIPSIS if len(cell) > width_max else cell for cell in row]
            for row in rows
        ]
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    charge_characters(len(rows) * sum(widths))
    return "".join("\t".join(map(str.ljust, row, widths, strict=False)) + "\n" for row in rows)
