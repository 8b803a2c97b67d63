"""`diff` and `comm`."""

import difflib
import re
from collections import deque
from collections.abc import Iterable

from simulation.kernel.budget import charge
from simulation.kernel.messages import message
from simulation.shell.errors import CommandError
from simulation.shell.interpreter import Interpreter
from simulation.shell.limits import DIFF_LINES_MAX
from simulation.shell.streams import Streams

CONTEXT = 3
"""Lines that stand around a change, unless -U or -C says otherwise."""
WIDTH, WIDTH_MAX, TAB, GUTTER = 130, 500, 8, 3
"""Of two files side by side, as in GNU's diff."""
BESIDE = {"y", "--side-by-side"}
NUMBERED = re.compile(r"-([UCW])([0-9]*)|--(unified|context|width)=([0-9]+)")
SHORT = {"unified": "U", "context": "C", "width": "W"}


def _options(words: list[str]) -> tuple[set[str], dict[str, int], list[str]]:
    """Return the options of a line, those that have a number, and the names of its files."""
    plain: set[str] = set()
    numbers: dict[str, int] = {}
    names: list[str] = []
    rest = list(words)
    while rest:
        word = rest.pop(0)
        found = NUMBERED.fullmatch(word)
        if found is not None:
            letter = found[1] or SHORT[found[3]]
            given = found[2] or found[4] or (rest.pop(0) if rest else "")
            if not re.fullmatch(r"[0-9]{1,6}", given):
                raise CommandError(f"diff: invalid context length '{given}'", 2)
            numbers[letter] = int(given)
        elif word.startswith("--"):
            plain.add(word)
        elif word.startswith("-") and word != "-":
            plain.update(word[1:])
        else:
            names.append(word)
    return plain, numbers, names


def diff(shell: Interpreter, words: list[str], streams: Streams) -> int:
    """Print the differences between two files, returning 0 if there are none."""
    plain, numbers, names = _options(words)
    texts = [streams.stdin.rest() if name == "-" else shell.read(name) for name in names]
    if plain & {"N", "--new-file"}:
        texts = [text or "" for text in texts]
    if len(names) != 2 or None in texts:
        gone = next((name for name, text in zip(names, texts, strict=True) if text is None), "")
        streams.err.write(
            f"diff: {gone}: No such file or directory\n" if gone else "diff: missing operand\n"
        )
        return 2
    is_same = texts[0] == texts[1]
    if is_same and not plain & BESIDE:
        same = f"Files {names[0]} and {names[1]} are identical\n"
        streams.out.write(same if "s" in plain else "")
        return 0
    if plain & {"q", "--brief"}:
        streams.out.write(f"Files {names[0]} and {names[1]} differ\n")
        return 1
    is_beside = bool(plain & BESIDE)
    one, other = (_lines(text or "", is_beside) for text in texts)
    if len(one) * len(other) > DIFF_LINES_MAX**2:
        raise CommandError(message("input-too-large", program="diff"), 2)
    charge((len(one) + len(other)) * 10 + len(one) * len(other) // 4)
    told = _told(plain, numbers, (names[0], names[1]), one, other)
    streams.out.write("".join(f"{line}\n" for line in told))
    return int(not is_same)


def _lines(text: str, is_beside: bool) -> list[str]:
    """Return the lines of a text; the last one says so if nothing ends it."""
    lines = text.splitlines()
    if lines and not is_beside and not text.endswith("\n"):
        lines[-1] += "\n\\ No newline at end of file"
    return lines


def _told(
    plain: set[str],
    numbers: dict[str, int],
    names: tuple[str, str],
    one: list[str],
    other: list[str],
) -> Iterable[str]:
    """Return the lines about a difference in the form that the options ask for."""
    if plain & BESIDE:
        hides = "--suppress-common-lines" in plain
        return _beside(one, other, min(numbers.get("W", WIDTH), WIDTH_MAX), hides)
    if plain & {"u", "--unified"} or "U" in numbers:
        around = numbers.get("U", CONTEXT)
        return difflib.unified_diff(one, other, names[0], names[1], n=around, lineterm="")
    if plain & {"c", "--context"} or "C" in numbers:
        around = numbers.get("C", CONTEXT)
        return difflib.context_diff(one, other, names[0], names[1], n=around, lineterm="")
    return _plain(one, other)


def _plain(one: list[str], other: list[str]) -> Iterable[str]:
    for verb, a, b, c, d in _changes(one, other):
        if verb == "equal":
            continue
        left = f"{a + 1},{b}" if b - a > 1 else str(b)
        right = f"{c + 1},{d}" if d - c > 1 else str(d)
        yield f"{left}{verb[0].replace('r', 'c').replace('i', 'a')}{right}"
        yield from (f"< {each}" for each in one[a:b])
        yield from ["---"] if verb == "replace" else []
        yield from (f"> {each}" for each in other[c:d])


def _changes(one: list[str], other: list[str]) -> Iterable[tuple[str, int, int, int, int]]:
    return difflib.SequenceMatcher(None, one, other, autojunk=False).get_opcodes()


def _beside(one: list[str], other: list[str], width: int, hides: bool) -> Iterable[str]:
    """Yield the lines of two files beside each other (side.c of GNU's diffutils)."""
    right = (width + TAB + GUTTER) // (2 * TAB) * TAB
    half = max(0, min(right - GUTTER, width - right))
    sign_at = (half + right - 1) // 2
    for verb, a, b, c, d in _changes(one, other):
        if verb == "equal" and hides:
            continue
        for number in range(max(b - a, d - c)):
            left = one[a + number][:half] if a + number < b else None
            beside = other[c + number][:half] if c + number < d else None
            sign = ">" if left is None else "<" if beside is None else "|"
            line, column = left or "", len(left or "")
            if verb != "equal":
                line, column = f"{line}{_gap(column, sign_at)}{sign}", sign_at + 1
            yield f"{line}{_gap(column, right)}{beside}" if beside else line


def _gap(begin: int, end: int) -> str:
    """Return the tabs and blanks between two columns."""
    tabs = end // TAB - begin // TAB
    return "\t" * tabs + " " * (end % TAB if tabs > 0 else end - begin)


def comm(shell: Interpreter, words: list[str], streams: Streams) -> int:
    """Print the lines of two sorted files in three columns: only the first, only the second, both."""
    names = [word for word in words if word == "-" or not word.startswith("-")]
    hidden = {sign for word in words if word not in names for sign in word[1:]}
    if len(names) != 2:
        after = f" after '{names[0]}'" if names else ""
        streams.err.write(
            f"comm: missing operand{after}\nTry 'comm --help' for more information.\n"
        )
        return 1
    columns: list[deque[str]] = []
    for name in names:
        text = streams.stdin.rest() if name == "-" else shell.read(name)
        if text is None:
            streams.err.write(f"comm: {name}: No such file or directory\n")
            return 1
        charge(text.count("\n") * 2)
        columns.append(deque(text.splitlines()))
    one, other = columns
    while one or other:
        both = bool(one and other and one[0] == other[0])
        number = 3 if both else 1 if one and (not other or one[0] < other[0]) else 2
        line = one.popleft() if number != 2 else other[0]
        if number != 1:
            other.popleft()
        if str(number) not in hidden:
            before = sum(str(each) not in hidden for each in range(1, number))
            streams.out.write("\t" * before + line + "\n")
    return 0
