"""Storage for a class's mirror: what its instructor is doing in the shared lab, for every screen to show.

Web processes and hosts both write to it. It lives only in Redis, so losing it just leaves the screens to the
current cue. Secret values are masked before they're stored.
"""

import secrets
from collections.abc import Callable
from typing import Any, Literal

import msgspec
from msgspec.structs import replace

from clusterlab.runtime import keys, limits
from clusterlab.runtime.mirror.secret_masking import (
    mask_api_keys,
    mask_command,
    mask_error,
    mask_manifest,
)

View = Literal["", "nodes", "apps"]
Panel = Literal["", "terminal", "editor", "browser"]
Overlay = dict[str, str | int | float | bool]
"""A view that covers the picture, such as the chaos test: its `name`, and what it currently shows."""
OMITTED = "… (some lines are not shown) …"


class Target(msgspec.Struct):
    """An object in the lab's picture."""

    kind: str
    key: str


class TerminalCommand(msgspec.Struct):
    """A command and its output so far."""

    id: str
    line: str
    output: str = ""
    failed: bool = False
    running: bool = False
    prompt: str = ""
    """The prompt of a shell in a container or on a node. It's empty for the usual prompt."""


class Editor(msgspec.Struct):
    """The file in the editor."""

    name: str
    text: str
    line: int = 1
    """The cursor's line, counted from 1."""
    status: str = ""
    """The result of applying the file."""
    failed: bool = False


class Browser(msgspec.Struct):
    """The page in the Open app panel."""

    url: str
    n: int = 0
    """Changes whenever the instructor loads a page, even the same one."""


class Mirror(msgspec.Struct):
    """What the class sees. The current cue supplies the fields that are empty."""

    view: View = ""
    overlay: Overlay | None = None
    selection: Target | None = None
    highlight: Target | None = None
    close_up: Target | None = None
    why: str = ""
    """What the instructor asked "Why?" about: "selection", or the ID of a story entry."""
    details: bool = False
    hides_forecasts: bool = False
    panel: Panel = ""
    terminal: list[TerminalCommand] = []
    typing: str = ""
    prompt: str = ""
    editor: Editor | None = None
    browser: Browser | None = None
    past: int | None = None
    """The earlier lab time that the instructor is viewing, in milliseconds."""
    past_by: str = ""
    """The console that last set `past`, so that it can tell its own reports from a cue's."""
    generation: str = ""
    """Changes with every reset, so that a host can tell that its cue is over."""

    def find_command(self, id: str) -> TerminalCommand | None:
        """Return a command that is in the terminal."""
        return next((each for each in self.terminal if each.id == id), None)

    def show_command(self, command: TerminalCommand) -> None:
        """Add a command to the terminal, or update it. The oldest commands make room."""
        known = self.find_command(command.id)
        if known is None:
            self.terminal.append(command)
        else:
            self.terminal[self.terminal.index(known)] = command
        while len(self.terminal) > limits.MIRROR_COMMANDS_MAX or (
            len(self.terminal) > 1
            and sum(len(each.line) + len(each.output) for each in self.terminal)
            > limits.MIRROR_TERMINAL_CHARACTERS_MAX
        ):
            del self.terminal[0]


def load(room_id: str) -> Mirror:
    """Return a class's mirror."""
    return _decode(keys.connection().get(keys.class_mirror(room_id)))


def change[Result](room_id: str, edit: Callable[[Mirror], Result]) -> Result:
    """Edit a class's mirror atomically. `edit` runs again if another process got there first."""
    key = keys.class_mirror(room_id)

    def attempt(pipe: Any) -> Result:
        mirror = _decode(pipe.get(key))
        result = edit(mirror)
        pipe.multi()
        pipe.set(key, msgspec.json.encode(mirror), ex=limits.MIRROR_KEPT_S)
        return result

    result: Result = keys.connection().transaction(attempt, key, value_from_callable=True)
    return result


def reset(room_id: str, keeps_view: bool = False) -> None:
    """Empty a class's mirror, and ignore further output from the scenes that hosts already have."""
    last = load(room_id)
    fresh = Mirror(view=last.view if keeps_view else "", generation=secrets.token_hex(4))
    # These are the instructor's switches, which no cue sets.
    fresh.details, fresh.hides_forecasts = last.details, last.hides_forecasts
    empty = msgspec.json.encode(fresh)
    keys.connection().set(keys.class_mirror(room_id), empty, ex=limits.MIRROR_KEPT_S)


def _decode(stored: bytes | None) -> Mirror:
    return msgspec.json.decode(stored, type=Mirror) if stored else Mirror()


# --- masking and shortening


def prepare_command(command: TerminalCommand) -> TerminalCommand:
    """Return a command with its Secret values masked and its text shortened."""
    line, output = mask_command(command.line), mask_api_keys(command.output.removesuffix("\n"))
    if command.failed or command.running:
        output = mask_error(output, command.line, line)
    prompt = shorten_label(command.prompt)
    return replace(command, line=shorten(line), output=shorten(output), prompt=prompt)


def prepare_editor(editor: Editor) -> Editor:
    """Return the editor with its Secret values masked. A long file is cut around the cursor."""
    text = mask_manifest(editor.text)
    status = shorten_label(mask_error(editor.status, editor.text, text))
    lines = text.split("\n")
    cursor = min(max(editor.line, 1), len(lines)) - 1
    room = limits.MIRROR_EDITOR_CHARACTERS_MAX
    if len(text) > room:
        above = _lines_within(lines[:cursor][::-1], room // 2)[::-1]
        rest = [shorten_label(lines[cursor]), *lines[cursor + 1 :]]
        below = _lines_within(rest, room // 2)
        above = [OMITTED, *above] if len(above) < cursor else above
        below = [*below, OMITTED] if len(below) < len(rest) else below
        text, cursor = "\n".join(above + below), len(above)
    return Editor(shorten_label(editor.name), text, cursor + 1, status, editor.failed)


def _lines_within(lines: list[str], characters: int) -> list[str]:
    for count, line in enumerate(lines):
        characters -= len(line) + 1
        if characters < 0:
            return lines[:count]
    return lines


def shorten(text: str) -> str:
    """Replace the middle of a long text with a note. A table keeps its headings, and a log its latest lines."""
    if len(text) <= limits.MIRROR_TEXT_CHARACTERS_MAX:
        return text
    half = (limits.MIRROR_TEXT_CHARACTERS_MAX - len(OMITTED)) // 2 - 1
    head, tail = text[:half], text[-half:]
    return "\n".join((head.rpartition("\n")[0] or head, OMITTED, tail.partition("\n")[2] or tail))


def shorten_label(text: str) -> str:
    """Cut off the end of a long name or message."""
    most = limits.MIRROR_LABEL_CHARACTERS_MAX
    return text if len(text) <= most else f"{text[: most - 1]}…"
