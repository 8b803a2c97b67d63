"""Reads what calamine leaves out of an .xlsx or .xls file: number formats, error values and hidden rows."""

import io
from typing import NamedTuple

import openpyxl
import xlrd

Position = tuple[int, int]
"""A cell's row and column, counted from 1."""


class Styles(NamedTuple):
    """How one sheet is displayed."""

    formats: dict[Position, str]
    errors: dict[Position, str]
    hidden_rows: list[int]


def read_styles(content: bytes, sizes: dict[str, Position]) -> dict[str, Styles]:
    """Return the styles of some sheets, given the last cell of each. Other file formats raise an exception."""
    return _read_xlsx(content, sizes) if content.startswith(b"PK") else _read_xls(content, sizes)


def _read_xlsx(content: bytes, sizes: dict[str, Position]) -> dict[str, Styles]:
    # Read-only mode is faster, but doesn't report hidden rows.
    book = openpyxl.load_workbook(io.BytesIO(content), data_only=True, keep_links=False)
    found = {}
    for name, (height, width) in sizes.items():
        sheet = book[name]
        rows = sheet.row_dimensions.items()
        hidden = [number for number, row in rows if row.hidden and number <= height]
        styles = found[name] = Styles({}, {}, hidden)
        for row in sheet.iter_rows(max_row=height, max_col=width):
            for cell in row:
                if cell.data_type == "e":
                    styles.errors[cell.row, cell.column] = cell.value
                elif cell.value is not None:
                    styles.formats[cell.row, cell.column] = cell.number_format
    return found


def _read_xls(content: bytes, sizes: dict[str, Position]) -> dict[str, Styles]:
    book = xlrd.open_workbook(file_contents=content, formatting_info=True, logfile=io.StringIO())
    found = {}
    for name, (height, _) in sizes.items():
        sheet = book.sheet_by_name(name)
        rows = sheet.rowinfo_map.items()
        hidden = [index + 1 for index, row in rows if row.hidden and index < height]
        styles = found[name] = Styles({}, {}, hidden)
        for row in range(min(height, sheet.nrows)):
            for column, cell in enumerate(sheet.row(row), 1):
                if cell.ctype == xlrd.XL_CELL_ERROR:
                    styles.errors[row + 1, column] = xlrd.error_text_from_code[cell.value]
                elif known := book.format_map.get(book.xf_list[cell.xf_index].format_key):
                    styles.formats[row + 1, column] = known.format_str or ""
    return found
