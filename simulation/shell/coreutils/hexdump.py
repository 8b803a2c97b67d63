"""xxd, od and hexdump, which print 16 bytes per row."""

import re
from collections.abc import Callable

from simulation.kernel.budget import charge, charge_each
from simulation.shell.binary import bytes_to_text, text_to_bytes
from simulation.shell.coreutils.textutils import getopt
from simulation.shell.errors import CommandError, not_simulated_error
from simulation.shell.integers import is_unsigned_int

ROW, PLAIN_ROW = 16, 30
"""Bytes of a row, and of one that has nothing but them."""
ESCAPED = {0: r"\0", 7: r"\a", 8: r"\b", 9: r"\t", 10: r"\n", 11: r"\v", 12: r"\f", 13: r"\r"}
"""How `od -c` writes signs that have no shape."""
FORMS: dict[str, tuple[int, Callable[[int], str]]] = {
    "c": (1, lambda each: f"{_sign(each):>4}"),
    "d1": (1, lambda each: f"{each - 256 if each > 127 else each:>5}"),
    "o1": (1, lambda each: f" {each:03o}"),
    "o2": (2, lambda each: f" {each:06o}"),
    "u1": (1, lambda each: f"{each:>4}"),
    "x1": (1, lambda each: f" {each:02x}"),
    "x2": (2, lambda each: f" {each:04x}"),
    "x4": (4, lambda each: f" {each:08x}"),
}
"""Formats of `od -t`: bytes of a unit, and how one is written."""
SHORT = {"b": "o1", "c": "c", "o": "o2", "x": "x2"}


def _sign(each: int) -> str:
    return ESCAPED.get(each) or (chr(each) if 32 <= each < 127 else f"{each:03o}")


def _seen(row: bytes) -> str:
    """Return a row as text, a dot for what has no shape."""
    return "".join(chr(each) if 32 <= each < 127 else "." for each in row)


def _number(program: str, options: dict[str, str], letter: str, usual: int) -> int:
    text = options.get(letter, str(usual))
    if not is_unsigned_int(text):
        raise CommandError(f"{program}: invalid number ‘{text}’")
    return int(text)


def _part(program: str, options: dict[str, str], text: str, skip: str, most: str) -> bytes:
    """Return the bytes that a line asks for."""
    data = text_to_bytes(text)
    first = min(_number(program, options, skip, 0), len(data))
    return data[first : first + _number(program, options, most, len(data))]


def xxd(words: list[str], text: str) -> tuple[str, int]:
    """Run xxd, which can also convert hex back to bytes."""
    options, _ = getopt("xxd", words, "pru", "lsc", {"-ps": "p"})
    if "r" in options:
        digits = text if "p" in options else "".join(map(_digits_of, text.splitlines()))
        digits = re.sub(r"[^0-9a-fA-F]", "", digits)
        return bytes_to_text(bytes.fromhex(digits[: len(digits) // 2 * 2])), 0
    data = _part("xxd", options, text, "s", "l")
    width = _number("xxd", options, "c", PLAIN_ROW if "p" in options else ROW) or ROW
    charge(len(data) // 4 + (len(data) // width + 1) * (4 + width // 2))
    rows = [data[at : at + width] for at in range(0, len(data), width)]
    if "p" in options:
        lines = [row.hex() for row in rows]
    else:
        room = width * 2 + (width + 1) // 2 - 1
        lines = [
            f"{number * width:08x}: {row.hex(' ', -2):<{room}}  {_seen(row)}"
            for number, row in enumerate(rows)
        ]
    if "u" in options:
        lines = [_in_capitals(line, "p" in options) for line in lines]
    return "".join(f"{line}\n" for line in lines), 0


def _digits_of(line: str) -> str:
    """Return the digits of a row: between its place and its text."""
    return line.partition(": ")[2].partition("  ")[0]


def _in_capitals(line: str, is_plain: bool) -> str:
    digits, gap, seen = (line, "", "") if is_plain else line.partition("  ")
    return digits.upper() + gap + seen


def od(words: list[str], text: str) -> tuple[str, int]:
    """Run od."""
    options, _ = getopt("od", words, "bcovx", "AjNt", {"--format": "t"})
    asked = options.get("t") or next((SHORT[each] for each in SHORT if each in options), "o2")
    form, seen, _ = asked.partition("z")
    form = {"x": "x4", "o": "o4", "d": "d4", "u": "u4"}.get(form, form)
    if form not in FORMS:
        raise not_simulated_error(f"od -t {asked}", "od -t x1")
    place = {"x": "{:06x}", "d": "{:07d}", "n": ""}.get(options.get("A", "o"), "{:07o}")
    return _dumped(_part("od", options, text, "j", "N"), form, place, seen=bool(seen)), 0


def _dumped(data: bytes, form: str, place: str, seen: bool = False) -> str:
    """Return rows of units; a star stands for rows that are as the one before."""
    size, written = FORMS[form]
    room = ROW // size * len(written(0))
    lines: list[str] = []
    before = b""
    for at in charge_each(range(0, len(data), ROW), 12):
        row = data[at : at + ROW]
        if row == before and len(row) == ROW:
            lines += ["*"] if lines[-1] != "*" else []
            continue
        before = row
        units = (int.from_bytes(row[n : n + size], "little") for n in range(0, len(row), size))
        cells = "".join(map(written, units))
        lines.append(place.format(at) + (f"{cells:<{room}}  >{_seen(row)}<" if seen else cells))
    lines += [place.format(len(data))] if place else []
    return "".join(f"{line}\n" for line in lines)


def hexdump(words: list[str], text: str) -> tuple[str, int]:
    """Run hexdump."""
    options, _ = getopt("hexdump", words, "Cvx", "ns")
    data = _part("hexdump", options, text, "s", "n")
    if "C" not in options:
        return _dumped(data, "x2", "{:07x}"), 0
    lines = []
    for at in charge_each(range(0, len(data), ROW), 12):
        row = data[at : at + ROW]
        halves = f"{row[:8].hex(' '):<23}  {row[8:].hex(' '):<23}"
        lines.append(f"{at:08x}  {halves}  |{_seen(row)}|\n")
    return "".join([*lines, f"{len(data):08x}\n" if data else ""]), 0
