"""Reads the rows of a CSV file, however a spreadsheet or an LMS saved it."""

import csv
import io
import re
import unicodedata
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from django.core.exceptions import ValidationError
from django.utils.translation import gettext

from clusterlab.courses import limits
from clusterlab.courses.roster import columns
from simulation.scenarios.encodings import UnsupportedEncoding, decode_text

MARKUP = re.compile(r"\s*<(\?xml|!doctype|html|head|meta|style|table)\b", re.IGNORECASE)
"""Some school systems save a web page with an .xls name."""
NOT_A_TABLE = re.compile(rb'\s*(%PDF|%!PS|\{\\rtf|\x89PNG|GIF8[79]a|\xff\xd8\xff|\[?\s*\{\s*")')
"""The first bytes of documents, images and JSON, which could otherwise pass as a list of names."""
CONTROL_CHARACTER = re.compile(r"[\x01-\x08\x0e-\x1f]")
SEPARATOR_LINE = re.compile(r'"?sep=([^\w"\r\n])"?[,;\t]*\s*', re.IGNORECASE)


class Sheet(NamedTuple):
    """A CSV file, pasted cells, or one sheet of a workbook."""

    text: str
    hidden_rows: Sequence[int] = ()
    lacks_styles: bool = False
    """It's from a workbook whose number formats, errors and hidden rows couldn't be read."""


class Row(NamedTuple):
    """A row that isn't blank. It has no cells if its quotation marks don't match."""

    number: int
    """As a spreadsheet shows it."""
    cells: list[str]


def decode(content: bytes) -> str:
    """Return a file's text. Raise ValidationError if it isn't text."""
    if NOT_A_TABLE.match(content[:100]):
        raise ValidationError(
            gettext(
                "ClusterLab can’t read this file, because it’s a PDF, an image or something else that isn’t a table. Choose an Excel or CSV file, or paste the list below."
            )
        )
    try:
        text = decode_text(content)
    except UnsupportedEncoding:
        raise ValidationError(
            gettext(
                "ClusterLab can’t tell which text encoding this file uses. Save it as CSV UTF-8 and try again."
            )
        ) from None
    if len(CONTROL_CHARACTER.findall(text)) * 20 > len(text):
        raise ValidationError(
            gettext("ClusterLab can’t read this file. Save it as CSV UTF-8 and try again.")
        )
    return text


def read_rows(text: str) -> list[Row]:
    """Split text into rows. Raise ValidationError if there are too many."""
    text = unicodedata.normalize("NFC", text.lstrip("\ufeff"))
    if MARKUP.match(text):
        raise ValidationError(
            gettext(
                "This file contains HTML or XML. Open it in Excel and save it as .xlsx, or copy the cells and paste them below."
            )
        )
    lines = list(io.StringIO(text, newline=None))
    if lines and (declared := SEPARATOR_LINE.fullmatch(lines[0])):
        # Excel hides this line, so it doesn't get a row number.
        separator, lines = declared[1], lines[1:]
    else:
        separator = max("\t;,", key=lambda each: _fit(lines, each))
    most = limits.STUDENTS_MAX + limits.ROSTER_TITLE_ROWS_MAX
    rows = list(islice(_split(lines, separator), most + 1))
    if len(rows) > most:
        raise ValidationError(
            gettext("This list is too long. A course can have up to %(n)s students.")
            % {"n": f"{limits.STUDENTS_MAX:,}"}
        )
    return rows


def _fit(lines: list[str], separator: str) -> tuple[int, int]:
    """Rate a separator by the headings that it reveals, and then by the rows that it splits."""
    rows = [row.cells for row in islice(_split(lines, separator), limits.ROSTER_TITLE_ROWS_MAX)]
    headings = max((len(columns.from_header(cells)) for cells in rows), default=0)
    return headings, sum(len(cells) > 1 for cells in rows)


def _split(lines: list[str], separator: str) -> Iterator[Row]:
    start = number = 0
    while start < len(lines):
        number += 1
        if not lines[start].strip(f"{separator} \n") or lines[start].startswith("```"):
            start += 1
            continue
        window = lines[start : start + limits.ROSTER_ROW_LINES_MAX]
        reader = csv.reader(window, delimiter=separator, skipinitialspace=True, strict=True)
        try:
            cells = [_unwrap(cell) for cell in next(reader)]
        except csv.Error:
            # Continue on the next line, so that one stray quote doesn't swallow other students.
            start += 1
            yield Row(number, [])
            continue
        start += reader.line_num
        if any(cells):
            yield Row(number, cells)


def _unwrap(cell: str) -> str:
    """Remove the ="…" or the apostrophe that makes a spreadsheet treat a cell as text."""
    cell = cell.replace("\u200b", "").strip()
    if cell.startswith('="') and cell.endswith('"'):
        return cell[2:-1].strip()
    return re.sub(r"^'(?=[\d=+@-])", "", cell)
