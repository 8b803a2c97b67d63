"""Moves task folders in and out of the database: copies of public tasks, uploads and ZIP archives.

Nothing is ever unpacked to disk.
"""

import io
import re
import stat
import zipfile
import zlib
from pathlib import Path, PurePosixPath

from django.core.files.uploadedfile import UploadedFile
from django.utils.translation import get_language, gettext

from clusterlab.authoring import limits
from clusterlab.authoring.storage import AuthoringError, not_text, require_size
from clusterlab.content.files import TASK_FILE, find_files, read_files
from clusterlab.content.languages import TEXT_FILES
from simulation.scenarios import encodings

CLUTTER = re.compile(r"(^|/)(\.[^./]|__MACOSX/|thumbs\.db$|desktop\.ini$)", re.IGNORECASE)


def copy_folder(folder: Path) -> dict[str, str]:
    """Return an installed task's files. Only one language is kept, because edits would outdate the other."""
    files, own = read_files(find_files(folder, "*"), []), f"{get_language()}.md"
    definition = re.sub(r"(?m)^listed:.*\n?", "", files[TASK_FILE])
    files[TASK_FILE] = f"{definition.rstrip()}\nlisted: false\n"
    dropped = set(TEXT_FILES) - {own} if own in files else ()
    return {name: text for name, text in files.items() if name not in dropped}


def write_archive(folder: str, files: dict[str, str]) -> bytes:
    """Return a ZIP archive with one task folder."""
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, text in sorted(files.items()):
            archive.writestr(f"{folder}/{name}", text)
    return buffer.getvalue()


def read_uploads(uploads: list[UploadedFile]) -> dict[str, str]:
    """Return a task's files from one ZIP archive, or from the files themselves. Raise AuthoringError."""
    if len(uploads) == 1 and uploads[0].name.lower().endswith(".zip"):
        try:
            found = _unpack(uploads[0].read())
        except zipfile.BadZipFile, zlib.error, RuntimeError, EOFError, ValueError, OverflowError:
            message = gettext(
                "This archive can’t be read. Use a standard ZIP file with no password."
            )
            raise AuthoringError(message) from None
    else:
        found = {each.name: each.read() for each in uploads}
    roots = [
        name.removesuffix(TASK_FILE) for name in found if PurePosixPath(name).name == TASK_FILE
    ]
    if len(roots) != 1:
        raise AuthoringError(gettext("Import one task at a time, with exactly one task.yaml."))
    return {
        name.removeprefix(roots[0]): _decode(name, content)
        for name, content in found.items()
        if name.startswith(roots[0])
    }


def _unpack(content: bytes) -> dict[str, bytes]:
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        if len(archive.infolist()) > limits.ARCHIVE_ENTRIES_MAX:
            raise AuthoringError(
                gettext("This archive has too many files. Include only the task’s folder.")
            )
        named = {each.filename.replace("\\", "/"): each for each in archive.infolist()}
        entries = {
            n: each for n, each in named.items() if not (n.endswith("/") or CLUTTER.search(n))
        }
        require_size(sum(each.file_size for each in entries.values()))
        for name, each in entries.items():
            if stat.S_ISLNK(each.external_attr >> 16):
                raise not_text(name)
            # zipfile only limits its output for these two methods, and only when `read` gets a size.
            if each.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
                raise zipfile.BadZipFile
        return {name: archive.open(each).read(each.file_size) for name, each in entries.items()}


def _decode(name: str, content: bytes) -> str:
    try:
        return re.sub(r"\r\n?", "\n", encodings.decode_text(content))
    except encodings.UnsupportedEncoding:
        raise not_text(name) from None
