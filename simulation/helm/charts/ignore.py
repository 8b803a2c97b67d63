"""Applies a chart's .helmignore file."""

from collections.abc import Mapping

from simulation.helm.errors import HelmError
from simulation.kernel.budget import charge, charge_each
from simulation.kernel.globs import fnmatchcase

ALWAYS_IGNORED = "templates/.?*"


def without_ignored(files: Mapping[str, str]) -> dict[str, str]:
    """Return the files that are part of the chart."""
    charge(
        len(files.get(".helmignore", "")) // 4
        + sum(len(name) * name.count("/") for name in files) // 8
    )
    lines = [line.strip() for line in files.get(".helmignore", "").split("\n")]
    rules = [line for line in lines if line and not line.startswith("#")]
    if any("**" in rule for rule in rules):
        raise HelmError("double-star (**) syntax is not supported")
    rules.append(ALWAYS_IGNORED)
    folders = {name[:end] for name in files for end, each in enumerate(name) if each == "/"}
    ignored = tuple(f"{each}/" for each in sorted(folders) if _is_ignored(rules, each, True))
    return {
        name: text.removeprefix("\ufeff")
        for name, text in files.items()
        if not name.startswith(ignored) and not _is_ignored(rules, name, False)
    }


def _is_ignored(rules: list[str], path: str, is_folder: bool) -> bool:
    for rule in charge_each(rules, 2):
        pattern = rule.removeprefix("!")
        matches = (is_folder or not pattern.endswith("/")) and _matches(pattern.rstrip("/"), path)
        # Unlike in Git, a rule with ! ignores everything that it doesn't match.
        if matches != rule.startswith("!"):
            return True
    return False


def _matches(pattern: str, path: str) -> bool:
    subject = path if "/" in pattern else path.rpartition("/")[2]
    return matches_path(pattern.removeprefix("/"), subject)


def matches_path(pattern: str, path: str) -> bool:
    """Return whether a path matches a pattern in which no wildcard matches a slash."""
    patterns, names = pattern.replace("[^", "[!").split("/"), path.split("/")
    return len(patterns) == len(names) and all(map(fnmatchcase, names, patterns, strict=False))
