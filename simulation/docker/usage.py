"""Help pages, usage lines and flag definitions, generated from the docker command table."""

import re
import textwrap
from functools import cache

from simulation.docker.aliases import (
    ALIASES,
    COMMAND_HEADER,
    KNOWN_COMMANDS,
    aliases_of,
    list_commands,
)
from simulation.docker.command_table import COMMANDS, GROUPS
from simulation.kernel.records import Record

FLAG = re.compile(r"(?:-(?P<short>\w), )?--(?P<name>[\w-]+)(?: (?P<takes>[\w-]+))?")
BUILD = "buildx build"
"""What really builds: a plugin, and it speaks of itself by this name."""
DOES, TAKEN, MISSING = " ", "~", "!"
"""What comes of a flag: something, nothing, or a refusal."""


class Flag(Record):
    """A flag of a command."""

    name: str
    written: str
    """As errors name it: `-n, --last`."""
    takes: str = ""
    """The kind of its value, such as `int`; empty if it is a switch."""
    does: str = ""
    fate: str = DOES


class Command(Record):
    """A command, as its help describes it."""

    takes: str
    does: str
    flags: tuple[Flag, ...]


@cache
def _commands() -> dict[str, Command]:
    known = {}
    for part in COMMANDS.split("\n\n"):
        head, does, *lines = part.strip().split("\n")
        if found := COMMAND_HEADER.fullmatch(head):
            flags = tuple(flag for line in lines for flag in _flags_of(line))
            known[found["name"]] = Command(found["takes"] or "", does, flags)
    return known


def _flags_of(line: str) -> list[Flag]:
    """Return the flags of a line: one that is explained, or many that are only named."""
    fate, rest = line[0], line[2:].strip()
    written, _, does = rest.partition("  ") if fate == DOES else (rest, "", "")
    return [
        Flag(
            found["name"],
            f"-{found['short']}, --{found['name']}" if found["short"] else f"--{found['name']}",
            found["takes"] or "",
            does.strip(),
            fate,
        )
        for found in FLAG.finditer(written)
    ]


def _command(typed: str, verb: str) -> Command:
    known = _commands()
    return known[typed] if typed in known else known[verb]


def render_help(typed: str, verb: str = "") -> str:
    """Return the help for a command or command group, under the name that the user typed."""
    group = "buildx" if typed == "builder" else typed
    if group in GROUPS:
        return _page_of_group(group)
    command = _command(typed, verb)
    text = f"{usage_line(typed, verb)}\n\n{command.does}\n"
    if verb in KNOWN_COMMANDS:
        text += _listed("Aliases", [f"docker {each}" for each in (*aliases_of(verb), verb)])
    explained = [each for each in command.flags if each.fate == DOES]
    if explained:
        text += f"\nOptions:\n{_columns([(_left(each), each.does) for each in explained])}"
    for fate, title in ((TAKEN, "Accepted but ignored"), (MISSING, "Not simulated")):
        text += _listed(title, [f"--{each.name}" for each in command.flags if each.fate == fate])
    return text


def _page_of_group(group: str) -> str:
    known, names = _commands(), list_commands(group)
    full = {each: f"{group} {each}".strip() for each in names}
    told = {
        each: known.get(name) or known.get(ALIASES.get(name, "")) for each, name in full.items()
    }
    rows = [(each, command.does) for each, command in told.items() if command]
    groups = [each for each in names if each in GROUPS and not group]
    missing = [each for each in names if not told[each] and each not in groups]
    line = f"docker {group} COMMAND" if group else "docker [OPTIONS] COMMAND"
    text = f"Usage:  {line}\n\n{GROUPS[group][0]}\n"
    if rows:
        text += f"\nCommands:\n{_columns(rows)}"
    text += _listed("Management Commands", groups) + _listed("Not simulated", missing)
    see = f"docker {group}".strip()
    return f"{text}\nRun '{see} COMMAND --help' for more information on a command.\n"


def _left(flag: Flag) -> str:
    """Return a flag as a list has it: those without a letter stand under the names of the others."""
    indent = "    " if flag.written.startswith("--") else ""
    return f"{indent}{flag.written} {flag.takes}".rstrip()


def _columns(rows: list[tuple[str, str]]) -> str:
    width = max(len(left) for left, _ in rows) + 3
    return "".join(f"  {left:{width}}{right}\n" for left, right in rows)


def _listed(title: str, names: list[str]) -> str:
    if not names:
        return ""
    lines = textwrap.wrap(
        ", ".join(names), 78, initial_indent="  ", subsequent_indent="  ", break_on_hyphens=False
    )
    return f"\n{title}:\n" + "".join(f"{line}\n" for line in lines)


def usage_line(typed: str, verb: str) -> str:
    """Return a command's usage line."""
    return f"Usage:  docker {display_name(typed, verb)}{_command(typed, verb).takes}"


def display_name(typed: str, verb: str) -> str:
    """Return a command's name as it appears in its error messages."""
    return BUILD if verb == "build" else typed


HIDDEN = {
    "run": {"--net": "--network"},
    "stop": {"--time": "--timeout"},
    "restart": {"--time": "--timeout"},
}
"""Names of old that the client still takes."""


@cache
def flags_for(typed: str, verb: str) -> dict[str, Flag]:
    """Return a command's flags, keyed by each spelling, such as --last and -n."""
    known = {"--help": Flag("help", "--help")}
    for flag in _command(typed, verb).flags:
        known[f"--{flag.name}"] = flag
        if flag.written != f"--{flag.name}":
            known[flag.written[:2]] = flag
    return known | {old: known[new] for old, new in HIDDEN.get(verb, {}).items()}
