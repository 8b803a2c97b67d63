"""Regular expression paths and rewrite targets."""

import re

from simulation.formats.regex import (
    InvalidPattern,
    Program,
    UnsupportedPattern,
    compile_pattern,
    search,
)

PLACEHOLDER = re.compile(r"\$(?:\{(\w+)\}|([0-9])|([a-z_]+))")


def compile_path(path: str) -> Program:
    """Compile a path as an nginx location pattern. Raise InvalidPattern or UnsupportedPattern on failure."""
    return compile_pattern(f"^{path}", ignore_case=True)


def matches_path(path: str, request: str) -> bool:
    """Return whether a request path matches a regular expression. An invalid expression matches nothing."""
    try:
        return search(f"^{path}", request, ignore_case=True).groups is not None
    except InvalidPattern, UnsupportedPattern:
        return False


def rewrite_path(path: str, target: str, request: str, variables: dict[str, str]) -> str:
    """Return the path that is sent to the endpoint, like nginx's `rewrite "(?i)PATH" TARGET break`."""
    try:
        groups = search(path, request, ignore_case=True).groups
    except InvalidPattern, UnsupportedPattern:
        return request
    if groups is None:
        return request

    def expand(match: re.Match[str]) -> str:
        name = match[1] or match[2] or match[3]
        if name.isdigit():
            return groups[int(name)] if int(name) < len(groups) else ""
        return variables.get(name, "")

    return PLACEHOLDER.sub(expand, target)
