"""Joins a header that takes two rows, such as a merged Name cell above Last and First."""

from itertools import zip_longest

from clusterlab.courses import limits
from clusterlab.courses.roster.columns import from_header, simplify
from clusterlab.courses.roster.csv_file import Row

MAIN_PARTS = ("한글", "국문", "korean", "campus", "school", "university", "학교")
"""Subheadings for the version of a name or an address that a roster should have."""
OTHER_PARTS = ("영문", "영어", "한자", "한문", "english", "middle", "mi", "personal", "개인")
NAME_PARTS = {"given": "Given name", "family": "Family name"}


def join_header(rows: list[Row], header: Row) -> list[Row]:
    """Return the rows, with one row in place of a two-row header. Printed lists repeat it, so copies are dropped."""
    at = rows.index(header)
    for start in (at, at - 1):
        if 0 <= start < len(rows) - 1 and _is_pair(rows[start], rows[start + 1]):
            upper, lower = rows[start : start + 2]
            rest = [row for row in rows[start + 2 :] if row.cells not in (upper.cells, lower.cells)]
            return [*rows[:start], Row(upper.number, _join(upper, lower)), *rest]
    return rows


def _columns(upper: Row, lower: Row) -> list[tuple[str, str]]:
    return list(zip_longest(upper.cells, lower.cells, fillvalue=""))


def _is_heading(cell: str) -> bool:
    return bool(from_header([cell]))


def _is_subheading(cell: str) -> bool:
    return _is_heading(cell) or simplify(cell) in (*MAIN_PARTS, *OTHER_PARTS, *NAME_PARTS)


def _is_pair(upper: Row, lower: Row) -> bool:
    """Return whether the lower row continues the header, rather than being the first student."""
    columns = _columns(upper, lower)[: limits.ROSTER_COLUMNS_MAX]
    under_headings = [below for above, below in columns if _is_heading(above)]
    if lower.number != upper.number + 1 or not under_headings:
        return False
    known = sum(_is_subheading(below) for _, below in columns)
    if any(under_headings):
        return known > 1 and all(map(_is_subheading, filter(None, under_headings)))
    # A merged cell's text is in its first column, so the next subheading has nothing above it.
    return known > 0 or any(below and not above for above, below in columns)


def _join(upper: Row, lower: Row) -> list[str]:
    cells, group = [], ""
    for above, below in _columns(upper, lower):
        group, part = above or group, simplify(below)
        if not below:
            cells.append(above)
        elif part in MAIN_PARTS:
            cells.append(f"{group} ({below})")
        elif _is_subheading(below) and part not in OTHER_PARTS:
            is_known = _is_heading(f"{group} {below}")
            cells.append(f"{group} {below}" if is_known else NAME_PARTS.get(part, below))
        else:
            cells.append(f"{group} {below}".strip())
    return cells
