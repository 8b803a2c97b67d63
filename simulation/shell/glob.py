"""Pathname expansion: matches a pattern such as *.yaml or ../*/base from the working directory."""

import re
from collections.abc import Iterable

from simulation.kernel.globs import fnmatchcase
from simulation.shell.coreutils.exec_context import resolve_path

WILDCARD = re.compile(r"[*?\[]")


def expand_glob(pattern: str, folder: str, names: Iterable[str]) -> list[str]:
    """Return the files and directories that match a pattern, with paths written as in the pattern.

    names: absolute paths. Directories end with a slash.
    """
    steps = pattern.split("/")
    first = next(number for number, step in enumerate(steps) if WILDCARD.search(step))
    shown, wanted = "".join(f"{step}/" for step in steps[:first]), steps[first:]
    base = f"{resolve_path(folder, shown or '.').rstrip('/')}/"
    found = []
    for name in names:
        inner = name.removeprefix(base) if name.startswith(base) else ""
        # A slash at the end of a pattern asks for folders.
        parts = inner.split("/") if wanted[-1] == "" else inner.rstrip("/").split("/")
        if inner and len(parts) == len(wanted) and all(map(_fits, parts, wanted)):
            found.append(shown + "/".join(parts))
    return sorted(found)


def _fits(name: str, pattern: str) -> bool:
    """Tell whether a name fits; one that begins with a dot has to be asked for."""
    return fnmatchcase(name, pattern) and (name[:1] != "." or pattern[:1] == ".")
