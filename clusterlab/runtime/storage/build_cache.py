"""Disk cache for values that depend only on the code and on a folder's files, such as a parsed lesson.

An entry is only used if its inputs are byte for byte the same. Entries are pickles, so they are kept with Python's
bytecode: anyone who can write there can already run code. If that folder is read-only, nothing is cached.
"""

import contextlib
import hashlib
import os
import pickle
import secrets
import sys
from collections.abc import Callable
from importlib.metadata import version
from importlib.util import cache_from_source
from pathlib import Path
from typing import cast

from django.conf import settings

import clusterlab
import simulation

FOLDER = Path(cache_from_source(__file__)).parent / "built"
PARSERS = ("common-expression-language", "markdown-it-py", "msgspec", "PyYAML")
NOT_SOURCES = {"__pycache__", "packed"}


def _hash_folders(*folders: Path) -> bytes:
    digest = hashlib.sha256()
    for folder in folders:
        # A packed folder is a single file.
        tree = [(str(folder.parent), [], [folder.name])] if folder.is_file() else os.walk(folder)
        for parent, subfolders, names in tree:
            subfolders[:] = sorted({*subfolders} - NOT_SOURCES)
            for name in sorted(names):
                path = os.path.join(parent, name)
                # An editor's temporary file may already be gone.
                with contextlib.suppress(OSError), open(path, "rb") as file:
                    content = file.read()
                    digest.update(os.fsencode(f"{path}\0{len(content)}\0") + content)
    return digest.digest()


# Hashed on import, because the files may change while this process runs. Lessons refer to the drawings.
_CODE = repr((sys.version, *map(version, PARSERS))).encode() + _hash_folders(
    Path(clusterlab.__file__).parent,
    Path(simulation.__file__).parent,
    settings.BASE_DIR / "templates" / "drawings",
)


def load_or_build[Value](name: str, build: Callable[[], Value], *folders: Path) -> Value:
    """Return the result of `build`, which may read the folders. Each name has one entry, so old ones don't pile up."""
    path, inputs = FOLDER / name, _CODE + _hash_folders(*folders)
    with contextlib.suppress(OSError):
        signature, _, content = path.read_bytes().partition(b"\n")
        if signature == _sign(inputs, content):
            return cast(Value, pickle.loads(content))
    value = build()
    if inputs == _CODE + _hash_folders(*folders):
        content = pickle.dumps(value)
        _write(path, _sign(inputs, content) + b"\n" + content)
    return value


def _sign(inputs: bytes, content: bytes) -> bytes:
    """Return a checksum that only matches an entry that is both current and undamaged."""
    return hashlib.sha256(inputs + content).hexdigest().encode()


def _write(path: Path, entry: bytes) -> None:
    # Another process may be writing the same entry.
    partial = path.with_name(f"{path.name}.{secrets.token_hex(4)}")
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        partial.write_bytes(entry)
        partial.replace(path)
    except OSError:
        with contextlib.suppress(OSError):
            partial.unlink()
