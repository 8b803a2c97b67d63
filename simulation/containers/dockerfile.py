"""Dockerfile parser."""

import re
import shlex

import msgspec

from simulation.containers.substitution import substitute
from simulation.kernel.records import Record

INSTRUCTIONS = (
    "ADD", "ARG", "CMD", "COPY", "ENTRYPOINT", "ENV", "EXPOSE", "FROM", "HEALTHCHECK", "LABEL", "MAINTAINER",
    "ONBUILD", "RUN", "SHELL", "STOPSIGNAL", "USER", "VOLUME", "WORKDIR",
)  # fmt: skip
STEPS = ("ADD", "COPY", "FROM", "RUN", "WORKDIR")
"""Those that a build shows as steps; the others only change settings."""
VARIABLE = re.compile(r"\$(?:\{(\w+)(?::-([^}]*))?\}|(\w+))")


class DockerfileError(Exception):
    """The Dockerfile is invalid. Carries the builder's error message."""


class Instruction(Record):
    """One instruction."""

    line: int
    """Where it begins, from 1."""
    last: int
    """Where it ends."""
    name: str
    rest: str
    """As it is written, on one line."""

    @property
    def text(self) -> str:
        """Return the instruction as progress shows it."""
        return f"{self.name} {self.rest}"


def parse_dockerfile(text: str) -> list[Instruction]:
    """Return a Dockerfile's instructions with their line numbers. Raise DockerfileError if it is invalid."""
    found: list[Instruction] = []
    begun, words = 0, ""
    for number, line in enumerate([*text.splitlines(), ""], 1):
        stripped = line.strip()
        if stripped.startswith("#") or (not stripped and not words):
            continue
        begun = begun or number
        words = f"{words} {stripped.removesuffix(chr(92)).strip()}".strip()
        if stripped.endswith(chr(92)):
            continue
        found.append(_instruction(begun, number, words))
        begun, words = 0, ""
    if not found:
        raise DockerfileError("the Dockerfile cannot be empty")
    first = next((each for each in found if each.name != "ARG"), found[-1])
    if first.name != "FROM":
        where = first.line
        raise DockerfileError(
            f"dockerfile parse error on line {where}: no build stage in current context"
        )
    return found


def _instruction(begun: int, last: int, words: str) -> Instruction:
    name, _, rest = words.partition(" ")
    if name.upper() not in INSTRUCTIONS:
        near = next((each for each in INSTRUCTIONS if _is_near(name.upper(), each)), "")
        hint = f" (did you mean {near}?)" if near else ""
        raise DockerfileError(
            f"dockerfile parse error on line {begun}: unknown instruction: {name}{hint}"
        )
    if not rest.strip():
        raise DockerfileError(
            f"dockerfile parse error on line {begun}: {name.upper()} requires at least one argument"
        )
    return Instruction(begun, last, name.upper(), rest.strip())


def _is_near(given: str, known: str) -> bool:
    """Tell whether two words differ by one letter, or by two that changed places."""
    if abs(len(given) - len(known)) > 1:
        return False
    if len(given) == len(known):
        return (
            sum(a != b for a, b in zip(given, known, strict=True)) <= 2
            and sorted(given)[1:-1] != []
        )
    longer, shorter = (given, known) if len(given) > len(known) else (known, given)
    return any(longer[:n] + longer[n + 1 :] == shorter for n in range(len(longer)))


def parse_command(rest: str) -> tuple[str, ...]:
    """Parse the argument of CMD or ENTRYPOINT, in exec (JSON) form or shell form."""
    if rest.startswith("["):
        try:
            return msgspec.json.decode(rest.encode(), type=tuple[str, ...])
        except msgspec.DecodeError:
            # As the real one does: what is no list is a line for the shell.
            pass
    return ("/bin/sh", "-c", rest)


def parse_key_values(rest: str) -> dict[str, str]:
    """Parse the argument of ENV, LABEL or ARG: `A=1 B="2 3"`, or `A 1`."""
    try:
        words = shlex.split(rest)
    except ValueError:
        words = rest.split()
    if words and "=" not in words[0]:
        return {words[0]: " ".join(words[1:])}
    return {name: value for name, _, value in (word.partition("=") for word in words)}


def expand_variables(text: str, known: dict[str, str]) -> str:
    """Expand the variables in a string."""
    return substitute(VARIABLE, lambda found: known.get(found[1] or found[3], found[2] or ""), text)
