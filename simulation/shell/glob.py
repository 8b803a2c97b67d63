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
    components = pattern.split("/")
    first = next(
        number for number, component in enumerate(components) if WILDCARD.search(component)
    )
    prefix = "".join(f"{component}/" for component in components[:first])
    patterns = components[first:]
    base = f"{resolve_path(folder, prefix or '.').rstrip('/')}/"
    matches = []
    for name in names:
        relative = name.removeprefix(base) if name.startswith(base) else ""
        # A trailing slash matches only directories.
        parts = relative.split("/") if patterns[-1] == "" else relative.rstrip("/").split("/")
        if (
            relative
            and len(parts) == len(patterns)
            and all(map(_matches, parts, patterns, strict=False))
        ):
            matches.append(prefix + "/".join(parts))
    return sorted(matches)


def _matches(name: str, pattern: str) -> bool:
    """Return whether a name matches a pattern. A leading dot must be matched explicitly."""
    return fnmatchcase(name, pattern) and (name[:1] != "." or pattern[:1] == ".")
