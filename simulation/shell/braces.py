"""Brace expansion: {a,b} and {1..3}."""

import re
from collections.abc import Sequence
from itertools import pairwise

from simulation.kernel.budget import charge
from simulation.shell.ast import Word, WordPart
from simulation.shell.errors import CommandError
from simulation.shell.lexer import nesting_error
from simulation.shell.limits import SHELL_DEPTH_MAX, SHELL_WORDS_MAX

RANGE = re.compile(r"(-?[0-9]{1,9}|[A-Za-z])\.\.(-?[0-9]{1,9}|[A-Za-z])(?:\.\.(-?[0-9]{1,9}))?")
Letter = str | WordPart
"""A letter that may mean something here, or a piece of a word that does not."""


def expand_braces(word: Word) -> list[Word]:
    """Return the words that a word expands to, or the word itself if it has no such braces."""
    if not any(part.sort == "text" and not part.quoted and "{" in part.text for part in word):
        return [word]
    letters: list[Letter] = []
    for part in word:
        letters += part.text if part.sort == "text" and not part.quoted else [part]
    return [_joined(each) for each in _expanded(letters, 0)]


def _expanded(letters: Sequence[Letter], depth: int) -> list[Sequence[Letter]]:
    """Fill in the first braces that mean something, and then what is within and behind them."""
    if depth > SHELL_DEPTH_MAX:
        raise nesting_error()
    charge(2 + len(letters) // 4)
    for begin, (end, commas) in _pairs(letters).items():
        charge(2 + (end - begin) // 2)
        if commas:
            cuts = [begin, *commas, end]
            inner = [letters[a + 1 : b] for a, b in pairwise(cuts)]
            choices = [each for piece in inner for each in _expanded(piece, depth + 1)]
        else:
            choices = [*_range("".join(map(str, letters[begin + 1 : end])))]
        if not choices:
            continue
        behind = _expanded(letters[end + 1 :], depth + 1)
        if len(choices) * len(behind) > SHELL_WORDS_MAX:
            raise _too_many()
        charge(len(choices) * len(behind) * (2 + len(letters)))
        return [[*letters[:begin], *choice, *rest] for choice in choices for rest in behind]
    return [letters]


def _pairs(letters: Sequence[Letter]) -> dict[int, tuple[int, list[int]]]:
    """Return where braces begin, where each ends, and the commas between that are its own."""
    found: dict[int, tuple[int, list[int]]] = {}
    begun: list[tuple[int, list[int]]] = []
    for place, letter in enumerate(letters):
        if letter == "{":
            begun.append((place, []))
        elif letter == "," and begun:
            begun[-1][1].append(place)
        elif letter == "}" and begun:
            begin, commas = begun.pop()
            found[begin] = (place, commas)
    return dict(sorted(found.items()))


def _joined(letters: Sequence[Letter]) -> Word:
    parts: list[WordPart] = []
    text = ""
    charge(len(letters) // 4)
    for each in letters:
        if isinstance(each, str):
            text += each
            continue
        parts += [WordPart("text", text)] if text else []
        parts.append(each)
        text = ""
    return tuple(parts + ([WordPart("text", text)] if text else []))


def _range(text: str) -> list[str]:
    """Return what {1..3} or {a..c} counts, nothing if it is no such thing."""
    ranged = RANGE.fullmatch(text)
    if ranged is None:
        return []
    first, last, step = ranged.groups()
    if first.isalpha() != last.isalpha():
        return []
    begin, end = (ord(first), ord(last)) if first.isalpha() else (int(first), int(last))
    stride = abs(int(step or 1)) or 1
    if abs(end - begin) // stride > SHELL_WORDS_MAX:
        raise _too_many()
    numbers = range(begin, end + 1, stride) if begin <= end else range(begin, end - 1, -stride)
    if first.isalpha():
        return [chr(each) for each in numbers]
    width = len(first) if first.startswith("0") and len(first) > 1 else 0
    return [str(each).zfill(width) for each in numbers]


def _too_many() -> CommandError:
    return CommandError("bash: Argument list too long", 126)
