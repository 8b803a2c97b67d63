"""A program that reads a workbook from standard input, and prints its sheets as lines of JSON.

The first line has the plain values, which calamine reads from every kind of workbook. The second has the cells as
Excel displays them. It's missing if the styles can't be read, as in an .ods or .xlsb file.

calamine allocates every cell between a sheet's corners, and aborts its process if it can't. A tiny file with
values in A1 and Z1048576 takes almost a gigabyte, so this never runs inside the server.
"""

import csv
import io
import json
import sys
from contextlib import suppress
from typing import Any

from python_calamine import CalamineError, CalamineWorkbook, SheetTypeEnum, SheetVisibleEnum

from clusterlab.courses.roster.number_formats import format_number, format_text

TOO_LARGE = 3


def _text(cell: object, code: str = "") -> str:
    if isinstance(cell, str):
        cell = format_text(cell, code) if cell and "@" in code else cell
    elif isinstance(cell, int | float) and not isinstance(cell, bool) and float(cell).is_integer():
        if abs(cell) >= 1e15:
            # Excel keeps 15 digits. A longer ID is written as Excel shows it, which the import reports.
            return f"{cell:E}"
        cell = format_number(int(cell), code) if cell > 0 and code else int(cell)
    return " ".join(str(cell).split())


def _print(sheets: dict[str, list[list[Any]]], styles: dict[str, Any], characters: int) -> None:
    """Print each sheet as the fields of a csv_file.Sheet."""
    found = {}
    for name, rows in sheets.items():
        formats, errors, hidden_rows = styles.get(name, ({}, {}, []))
        out = io.StringIO()
        writer = csv.writer(out, lineterminator="\n")
        for number, row in enumerate(rows, 1):
            characters -= writer.writerow(
                errors.get((number, column)) or _text(cell, formats.get((number, column), ""))
                for column, cell in enumerate(row, 1)
            )
            if characters < 0:
                sys.exit(TOO_LARGE)
        found[name[:100]] = f"sep=,\n{out.getvalue()}", hidden_rows, name not in styles
    sys.stdout.write(f"{json.dumps(found)}\n")
    sys.stdout.flush()


def main(memory_bytes: int, characters: int, sheets: int) -> None:
    """Convert the visible sheets within these limits."""
    # The web process imports this file too. Windows has no resource module, and the libraries load slowly.
    import resource

    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    # macOS refuses this limit, which leaves the caller's timeout.
    with suppress(ValueError, OSError):
        resource.setrlimit(resource.RLIMIT_DATA, (memory_bytes, memory_bytes))
    content = sys.stdin.buffer.read()
    book = CalamineWorkbook.from_filelike(io.BytesIO(content))
    wanted = SheetTypeEnum.WorkSheet, SheetVisibleEnum.Visible
    names = [each.name for each in book.sheets_metadata if (each.typ, each.visible) == wanted]
    values = {
        name: rows
        for name in names[:sheets]
        if (rows := book.get_sheet_by_name(name).to_python(skip_empty_area=False))
    }
    _print(values, {}, characters)

    from clusterlab.courses.roster.workbook_styles import read_styles

    sizes = {name: (len(rows), len(rows[0])) for name, rows in values.items()}
    _print(values, read_styles(content, sizes), characters)


if __name__ == "__main__":
    try:
        main(*map(int, sys.argv[1:]))
    except MemoryError:
        sys.exit(TOO_LARGE)
    except CalamineError as error:
        sys.exit(TOO_LARGE if "limit exceeded" in str(error) else str(error))
