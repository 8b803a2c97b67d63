"""Storage for an instructor's library of cue sheets and manifests."""

import hashlib
import itertools
import re
import unicodedata
from typing import Any

from django.db import IntegrityError, transaction
from django.utils import timezone
from django.utils.translation import gettext

from clusterlab.classroom import limits
from clusterlab.classroom.models import LibraryFile
from simulation.scenarios.encodings import UnsupportedEncoding, decode_text

MANIFEST_EXTENSION = re.compile(r"\.(ya?ml|json)$", re.IGNORECASE)
SHEET_EXTENSION = re.compile(r"\.txt$", re.IGNORECASE)
CUE_LINE = re.compile(r"^[^\S\n]*cue([^\S\n]+\d+)?[^\S\n]*$", re.MULTILINE)
API_VERSION = re.compile(r"""^[^\w\n]*apiVersion["']?:""", re.MULTILINE)


class LibraryError(Exception):
    """The library can't do what was asked. The message is for the instructor, in their language."""


class ChangedElsewhere(LibraryError):
    """The file has been saved since the editor loaded it."""


def add_file(owner: Any, kind: str, name: str, text: str) -> LibraryFile:
    """Store a new file, and number its name if that's taken. Raise LibraryError if it doesn't fit."""
    text, files = _clean_text(text), LibraryFile.objects.filter(owner=owner)
    name = _clean_name(name) or gettext("Untitled")
    while files.count() < limits.LIBRARY_FILES_MAX:
        free = _free_name(name, kind, set(files.filter(kind=kind).values_list("name", flat=True)))
        try:
            with transaction.atomic():
                return LibraryFile.objects.create(owner=owner, kind=kind, name=free, text=text)
        except IntegrityError:
            # Try again only if another request has just taken the name.
            if not files.filter(kind=kind, name=free).exists():
                raise
    raise LibraryError(
        gettext("Your library is full (%(n)s files). Delete a file that you no longer need.")
        % {"n": limits.LIBRARY_FILES_MAX}
    )


def add_upload(owner: Any, name: str, content: bytes) -> LibraryFile:
    """Store an uploaded file as a cue sheet or a manifest. Raise LibraryError if it isn't usable text."""
    try:
        text = decode_text(content)
    except UnsupportedEncoding:
        raise _not_text() from None
    if not text.strip():
        raise LibraryError(gettext("The file is empty."))
    # A cue sheet can contain manifests, so its cues are looked for first.
    if MANIFEST_EXTENSION.search(name) or (not CUE_LINE.search(text) and API_VERSION.search(text)):
        return add_file(owner, LibraryFile.MANIFEST, name, text)
    return add_file(owner, LibraryFile.SHEET, SHEET_EXTENSION.sub("", name), text)


def version_of(file: LibraryFile) -> str:
    """Return a fingerprint of a file's text. The editor sends it back when it saves."""
    return hashlib.sha256(file.text.encode()).hexdigest()[:16]


def save_text(file: LibraryFile, text: str, version: str) -> None:
    """Replace a file's text. Raise ChangedElsewhere if the file is no longer at that version."""
    text = _clean_text(text)
    if text == file.text:
        return
    unchanged = LibraryFile.objects.filter(pk=file.pk, text=file.text)
    if version != version_of(file) or not unchanged.update(text=text, changed_at=timezone.now()):
        raise ChangedElsewhere(gettext("This file was changed in another tab or window."))
    file.text = text


def rename_file(file: LibraryFile, name: str) -> None:
    """Rename a file. Raise LibraryError if the name is empty, too long or taken."""
    if len(name) > limits.FILE_NAME_LETTERS_MAX or not (name := _clean_name(name)):
        raise LibraryError(
            gettext("Enter a name of up to %(n)s characters.") % {"n": limits.FILE_NAME_LETTERS_MAX}
        )
    try:
        with transaction.atomic():
            LibraryFile.objects.filter(pk=file.pk).update(name=name)
    except IntegrityError:
        raise LibraryError(
            gettext("You already have a file named “%(name)s.” Choose another name.")
            % {"name": name}
        ) from None
    file.name = name


def download_name(file: LibraryFile) -> str:
    """Return a file's name with the extension that makes an upload recognize it again."""
    if file.kind == LibraryFile.MANIFEST:
        return file.name if MANIFEST_EXTENSION.search(file.name) else f"{file.name}.yaml"
    return file.name if SHEET_EXTENSION.search(file.name) else f"{file.name}.txt"


def read_manifests(owner: Any) -> dict[str, str]:
    """Return the text of an instructor's manifests, by name."""
    manifests = LibraryFile.objects.filter(owner=owner, kind=LibraryFile.MANIFEST)
    return dict(manifests.values_list("name", "text"))


def _clean_text(text: str) -> str:
    if "\0" in text:
        raise _not_text()
    text = re.sub(r"\r\n?", "\n", text)
    if len(text) > limits.LIBRARY_FILE_LETTERS_MAX:
        raise LibraryError(
            gettext("The file is too long. Use at most %(n)s characters.")
            % {"n": f"{limits.LIBRARY_FILE_LETTERS_MAX:,}"}
        )
    return text


def _not_text() -> LibraryError:
    return LibraryError(gettext("This isn’t a plain text file. Save it as UTF-8 and try again."))


def _clean_name(name: str) -> str:
    # macOS sends Korean file names as separate jamo, which wouldn't match a name typed in a cue sheet.
    name = re.sub(r"[/\\]", "-", " ".join(unicodedata.normalize("NFC", name).split()))
    return "".join(filter(str.isprintable, name))[: limits.FILE_NAME_LETTERS_MAX].strip()


def _free_name(name: str, kind: str, taken: set[str]) -> str:
    """Return the name itself, or the first free one of "Week 1 (2)", or of "web-2.yaml" for manifests."""
    found = MANIFEST_EXTENSION.search(name)
    stem, extension = (name[: found.start()], found[0]) if found else (name, "")
    numbers = itertools.count(2)
    while name in taken:
        number = next(numbers)
        end = (f"-{number}" if kind == LibraryFile.MANIFEST else f" ({number})") + extension
        name = stem[: limits.FILE_NAME_LETTERS_MAX - len(end)] + end
    return name
