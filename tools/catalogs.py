"""Compiler for the translation catalogs (.po to .mo). It doesn't import anything from ClusterLab."""

import re
from pathlib import Path

from babel.messages import Message, mofile, pofile

LOCALE_DIR = Path(__file__).resolve().parents[1] / "locale"
WORD_JOINER = "\u2060"
BESIDE_BRACKETS = re.compile(r"(?<=[\uac00-\ud7a3])(?=\()|(?<=\))(?=[\uac00-\ud7a3])")


def prevent_line_breaks(text: str) -> str:
    """Keep a word, the parenthesized term after it and its particle on one line.

    `word-break: keep-all` keeps Korean words whole, but still allows a break next to a parenthesis.
    """
    return BESIDE_BRACKETS.sub(WORD_JOINER, text)


def _join_words(message: Message) -> None:
    if message.pluralizable:
        message.string = tuple(map(prevent_line_breaks, message.string or ()))
    elif message.id:
        message.string = prevent_line_breaks(str(message.string))


def compile_catalogs() -> None:
    """Write the .mo files that Django reads, all into one domain."""
    for folder in sorted(LOCALE_DIR.glob("*/LC_MESSAGES")):
        merged = None
        for path in sorted(folder.glob("*.po")):
            with path.open("rb") as stream:
                catalogue = pofile.read_po(stream)
            if merged is None:
                merged = catalogue
            else:
                for message in catalogue:
                    if message.id and message.string:
                        merged.add(message.id, message.string, context=message.context)
        if merged is not None:
            if folder.parent.name == "ko":
                for message in merged:
                    _join_words(message)
            with (folder / "django.mo").open("wb") as target:
                mofile.write_mo(target, merged)
