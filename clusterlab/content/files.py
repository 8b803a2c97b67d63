"""Finds, reads and caches content files. Reading tolerates the encodings and line endings that editors produce."""

import logging
import os
from collections.abc import Callable, Hashable
from contextlib import suppress
from fnmatch import fnmatchcase
from functools import lru_cache
from pathlib import Path
from typing import NamedTuple

from clusterlab.content import limits, packs
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.transactions import unlocked
from simulation.scenarios import encodings

log = logging.getLogger(__name__)
LESSON_FILE, TASK_FILE = "lesson.yaml", "task.yaml"
ALERT_FILE, CAUSE_FILE = "alert.yaml", "cause.yaml"
CHALLENGE_FOLDER = "challenge"
IGNORED_PREFIXES = (".", "_")
MISSING_FILE = "The file is missing. Create it, or check its name."


class MemoryFolder(NamedTuple):
    """A folder that isn't on disk. Its file names are only keys, so none can refer to a file on the server."""

    name: str
    files: tuple[tuple[str, str], ...]


Folder = Path | MemoryFolder


def has_file(folder: Folder, name: str) -> bool:
    """Return whether a folder has a file with this name."""
    if not isinstance(folder, Path):
        return name in dict(folder.files)
    packed = packs.packed_files(folder)
    return (folder / name).exists() if packed is None else name in packed


def read_from(folder: Folder, name: str) -> str:
    """Return the text of one of a folder's files, or raise InvalidContent."""
    if isinstance(folder, Path):
        return read_text_file(folder / name)
    if not has_file(folder, name):
        raise InvalidContent([Problem(f"{folder.name}/{name}", 1, MISSING_FILE)])
    return dict(folder.files)[name]


def find_folders(root: Path, *names: str) -> list[Path]:
    """Return `root` if it has a file with one of these names, and otherwise the folders in it that do."""
    if any((root / name).is_file() for name in names):
        return [root]
    found = {path.parent for name in names for path in root.glob(f"*/{name}")}
    return sorted(each for each in found if not each.name.startswith(IGNORED_PREFIXES))


def find_files(folder: Path, pattern: str) -> list[Path]:
    """Return a folder's matching files. Learners can read them, so links that lead out of it are skipped."""
    if (packed := packs.packed_files(folder)) is not None:
        names = (name for name in packed if "/" not in name and not name.startswith("."))
        return sorted(folder / name for name in names if fnmatchcase(name, pattern))
    inside = (each for each in folder.glob(pattern) if each.resolve().parent == folder.resolve())
    return sorted(each for each in inside if each.is_file() and not each.name.startswith("."))


def read_text_file(path: Path) -> str:
    """Return a file's text with Unix line endings, or raise InvalidContent."""

    def unreadable(text: str, line: int = 1) -> InvalidContent:
        return InvalidContent([Problem(f"{path.parent.name}/{path.name}", line, text)])

    packed = packs.packed_files(path.parent)
    if packed is not None and path.name not in packed:
        raise unreadable(MISSING_FILE)
    try:
        size = len(packed[path.name]) if packed else path.stat().st_size
        if size > limits.FILE_BYTES_MAX:
            raise unreadable(
                f"The file is too large. Keep it under {limits.FILE_BYTES_MAX // 1000} KB."
            )
        text = encodings.decode_text(packed[path.name] if packed else path.read_bytes())
    except FileNotFoundError:
        raise unreadable(MISSING_FILE) from None
    except OSError as problem:
        raise unreadable(f"Cannot read the file: {problem.strerror}.") from None
    except encodings.UnsupportedEncoding as problem:
        raise unreadable(str(problem), problem.line) from None
    if "\0" in text:
        line = text[: text.index("\0")].count("\n") + 1
        raise unreadable("The file is not UTF-8 text. Save it as UTF-8.", line)
    return text.replace("\r\n", "\n").replace("\r", "\n")


def read_files(paths: list[Path], problems: list[Problem]) -> dict[str, str]:
    """Return each file's text by name. An unreadable file is empty, and is added to `problems`."""
    texts = {path.name: "" for path in paths}
    for path in paths:
        try:
            texts[path.name] = read_text_file(path)
        except InvalidContent as invalid:
            problems += invalid.problems
    return texts


def read_manifests(definition: Path, problems: list[Problem]) -> dict[str, str]:
    """Return the YAML files next to a lesson.yaml, by name."""
    paths = find_files(definition.parent, "*.yaml")
    return read_files([each for each in paths if each != definition], problems)


def folder_version(folder: Path) -> Hashable:
    """Return a value that changes whenever one of a folder's files does."""
    with suppress(OSError):
        if pack := packs.find_pack(folder):
            return packs.pack_version(pack)
    found = set()
    # This runs every second for every lesson, and pathlib would take several times as long.
    with suppress(OSError), os.scandir(folder) as entries:
        for entry in entries:
            # An editor's temporary file may already be gone.
            with suppress(OSError):
                stat = entry.stat()
                found.add((entry.name, stat.st_mtime_ns, stat.st_size))
    return frozenset(found)


def cached_loader[Content](load: Callable[..., Content]) -> Callable[..., Content | list[Problem]]:
    """Cache `load(folder, ...)` until the folder's files change.

    Problems are logged and returned instead of raised, because nothing in a folder may break the site.
    """

    @lru_cache(maxsize=2 * limits.SCHOOL_LESSONS_MAX)
    @unlocked
    def load_version(version: Hashable, folder: Path, *args: Hashable) -> Content | list[Problem]:
        try:
            return load(folder, *args)
        except InvalidContent as invalid:
            log.error("Skipping %s:\n%s", folder.name, invalid)
            return invalid.problems
        except Exception as problem:
            log.exception("Skipping %s", folder.name)
            return [Problem(folder.name, 0, f"Cannot read the folder: {problem!r}")]

    return lambda folder, *args: load_version(folder_version(folder), folder, *args)
