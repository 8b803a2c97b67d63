"""Compares students' names, ignoring case and accents."""

import re
import unicodedata

ACCENTS = re.compile("[\u0300-\u036f]")
PLAIN_LETTERS = str.maketrans("øłđı", "oldi")
"""Unicode doesn't split these into a letter and an accent."""


def matches(search: str, *details: str) -> bool:
    """Return whether a student's details contain the search text."""
    return _fold(search) in _fold(" ".join(details))


def name_key(name: str) -> str:
    """Return a key that also ignores punctuation, word order, and spaces in a Korean name."""
    joined = re.sub("(?<=[가-힣]) (?=[가-힣])", "", _fold(name))
    return " ".join(sorted(re.sub("[,.-]", " ", joined).split()))


def is_reordering(name: str, other: str) -> bool:
    """Return whether two names are spelled the same, such as "Kim, Ana" and "Ana Kim"."""
    return sorted(name.replace(",", " ").split()) == sorted(other.replace(",", " ").split())


def _fold(text: str) -> str:
    plain = ACCENTS.sub("", unicodedata.normalize("NFKD", text).casefold())
    return unicodedata.normalize("NFC", plain).translate(PLAIN_LETTERS)
