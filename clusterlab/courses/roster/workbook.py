"""Reads the sheets of a workbook, within limits on size, memory and time."""

import io
import json
import subprocess
import sys
import zipfile
from pathlib import Path

from django.core.exceptions import ValidationError
from django.utils.translation import gettext

import clusterlab
from clusterlab.courses import limits
from clusterlab.courses.roster import workbook_reader
from clusterlab.courses.roster.csv_file import Sheet

XLSX, XLS = b"PK\x03\x04", b"\xd0\xcf\x11\xe0"
"""The first bytes of each format."""


def is_workbook(content: bytes) -> bool:
    """Return whether a file looks like a workbook, whatever its name is."""
    return content.startswith((XLSX, XLS))


def read_sheets(content: bytes) -> dict[str, Sheet]:
    """Return each visible sheet that has cells, by name. Raise ValidationError if that fails."""
    if content.startswith(XLSX) and _unpacked_bytes(content) > limits.WORKBOOK_UNPACKED_BYTES_MAX:
        raise _too_large()
    budget = (
        limits.WORKBOOK_MEMORY_BYTES_MAX,
        limits.WORKBOOK_CHARACTERS_MAX,
        limits.WORKBOOK_SHEETS_MAX,
    )
    command = [sys.executable, "-m", workbook_reader.__name__, *map(str, budget)]
    try:
        result = subprocess.run(
            command,
            input=content,
            capture_output=True,
            timeout=limits.WORKBOOK_READ_S,
            cwd=Path(clusterlab.__file__).parent.parent,
            check=False,
        )
        output, status = result.stdout, result.returncode
    except subprocess.TimeoutExpired as timeout:
        output, status = timeout.stdout or b"", workbook_reader.TOO_LARGE
    # The plain values come first, so they're usable even if the reader failed on the styles.
    if lines := output.split(b"\n")[:-1]:
        return {name: Sheet(*fields) for name, fields in json.loads(lines[-1]).items()}
    raise _too_large() if status < 0 or status == workbook_reader.TOO_LARGE else _unreadable()


def _unpacked_bytes(content: bytes) -> int:
    """An archive can understate this. The reader's own limits stop one that does."""
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            return sum(each.file_size for each in archive.infolist())
    except zipfile.BadZipFile, ValueError, NotImplementedError:
        raise _unreadable() from None


def _too_large() -> ValidationError:
    return ValidationError(
        gettext(
            "This workbook is too large, or has cells far outside the list. Copy just the students’ cells, and paste them below."
        )
    )


def _unreadable() -> ValidationError:
    return ValidationError(
        gettext(
            "ClusterLab can’t read this workbook. It may be damaged or have a password. In Excel, choose File > Save As > CSV UTF-8, or copy the cells and paste them below."
        )
    )
