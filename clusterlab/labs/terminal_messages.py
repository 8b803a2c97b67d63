"""Translations of the terminal's messages.

The engine prints English and reports the key of each message that it generates
(`simulation.kernel.messages`). The page fetches these templates when its terminal opens, which keeps them out
of the first load.
"""

from typing import TypedDict

from django.utils.translation import gettext

from simulation.kernel.message_catalog import LINES, PARTS
from simulation.lab.catalogs import CATALOG


class TerminalMessages(TypedDict):
    """Message templates in the active language."""

    messages: dict[str, str]
    """By key. The page uses these."""
    lines: dict[str, str]
    parts: dict[str, str]
    """The same templates by their English text, for clients that don't use keys."""


def translate_terminal_messages() -> TerminalMessages:
    """Return the terminal's message templates in the active language."""
    return {
        "messages": {key: gettext(text) for key, text in CATALOG.items()},
        "lines": {text: gettext(text) for text in LINES.values()},
        "parts": {text: gettext(text) for text in PARTS.values()},
    }
