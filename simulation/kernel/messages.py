"""Terminal messages.

ClusterLab prints its own messages in English and reports their keys next to the output, so that the
page can translate exactly those texts. `message` returns the English and records it for the current
query or session step. `phrase` records nothing: use it for parameters, constants and cached values,
because what is recorded must not depend on a cache.
"""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

import msgspec

from simulation.kernel.limits import MESSAGE_CHARACTERS_MAX
from simulation.kernel.message_catalog import CATALOG
from simulation.kernel.records import Record


class Message(Record):
    """A catalog entry with its parameters filled in."""

    key: str
    params: dict[str, str | Message]
    text: str

    def __str__(self) -> str:
        return self.text


Text = str | Message
"""A message, or a literal such as a name or a command, which is the same in every language."""

_recorded: ContextVar[list[Message] | None] = ContextVar("messages", default=None)


def phrase(key: str, /, **params: object) -> Message:
    """Return a catalog entry without recording it."""
    values = {name: v if isinstance(v, Message) else str(v) for name, v in params.items()}
    return Message(key, values, CATALOG[key].format_map(values))


def message(key: str, /, **params: object) -> str:
    """Return the English text of a catalog entry that is about to be printed, and record it."""
    return record(phrase(key, **params))


def not_simulated(what: Text, instead: Text = "") -> str:
    """Return the message about a feature of a real tool that ClusterLab lacks."""
    if instead:
        return message("not-simulated-try", what=what, instead=instead)
    return message("not-simulated", what=what)


def record(printed: Message) -> str:
    """Record a message and return its English text. The oldest messages are evicted if necessary."""
    recorded = _recorded.get()
    if recorded is not None and len(printed.text) <= MESSAGE_CHARACTERS_MAX:
        recorded[:] = [*(each for each in recorded if each.text != printed.text), printed]
        size = sum(len(each.text) for each in recorded)
        while size > MESSAGE_CHARACTERS_MAX:
            size -= len(recorded.pop(0).text)
    return printed.text


@contextmanager
def collect_messages(recorded: list[Message]) -> Iterator[list[Message]]:
    """Append the messages that are recorded inside this block to a list."""
    token = _recorded.set(recorded)
    try:
        yield recorded
    finally:
        _recorded.reset(token)


def messages_in_output(recorded: Iterable[Message], output: str) -> list[Any]:
    """Return the messages that appear in some output, as JSON. A filter may have removed others."""
    return [msgspec.to_builtins(each) for each in recorded if each.text in output]
