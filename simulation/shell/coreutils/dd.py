"""`dd` and `fallocate`: large files that are stored as a size, without content."""

import re
from collections.abc import Mapping
from itertools import pairwise

import msgspec

from simulation.kernel.records import Record
from simulation.kernel.units import GIB, MIB, Bytes

SIZE_MARKER = "\0zeros:"
STORED_SIZE = re.compile(f"{SIZE_MARKER}([0-9]{{1,16}})")
KIB: Bytes = 1024
UNITS = {
    "": 1, "c": 1, "w": 2, "b": 512, "k": KIB, "K": KIB, "M": MIB, "G": GIB,
    "kB": 1000, "KB": 1000, "MB": 1000**2, "GB": 1000**3, "KiB": KIB, "MiB": MIB, "GiB": GIB,
}  # fmt: skip
AMOUNT = re.compile(r"(\d{1,12})([a-zA-Z]*)")
BLOCK: Bytes = 512
"""The default block size of dd."""
SPEED: Bytes = 1000**3
"""The throughput that dd reports, per second."""
ENDLESS_SIZE: Bytes = 1 << 50
"""The size of an unbounded read from /dev/zero, which exceeds any disk."""
ENDLESS_DEVICES = ("/dev/zero", "/dev/urandom", "/dev/random")


class Zeros(str):
    """The content of a file that has only a size. As a string, it's empty."""

    size: Bytes

    def __new__(cls, size: Bytes) -> Zeros:
        zeros = super().__new__(cls)
        zeros.size = size
        return zeros


class FileFill(Record):
    """A write that fills a file with filler bytes."""

    path: str
    size: Bytes
    block_size: Bytes = msgspec.field(name="block", default=0)
    """The block size of dd, or 0 for other programs, which print nothing."""


def size_of(text: str) -> Bytes:
    """Return a file's size, given its content in either the expanded or the stored form."""
    if isinstance(text, Zeros):
        return text.size
    match = STORED_SIZE.fullmatch(text)
    return int(match[1]) if match else len(text.encode())


def to_stored_form(text: str) -> str:
    """Return the stored form of a file's content, which is a short marker for `Zeros`."""
    return f"{SIZE_MARKER}{text.size}" if isinstance(text, Zeros) else text


def expand_sparse_files(files: Mapping[str, str]) -> dict[str, str]:
    """Convert stored files to the form that programs see, turning size markers into `Zeros`."""
    return {
        path: Zeros(size_of(text)) if STORED_SIZE.fullmatch(text) else text
        for path, text in files.items()
    }


def parse_file_fill(words: list[str]) -> FileFill | None:
    """Return the file that a command such as dd or fallocate fills, or None for any other command."""
    program, arguments = (words[0].rpartition("/")[2], words[1:]) if words else ("", [])
    if program == "dd":
        return _dd_fill(dict(word.partition("=")[::2] for word in arguments))
    if program == "fallocate":
        option_values = dict(pairwise(arguments))
        size = option_values.get("-l") or option_values.get("--length") or ""
        size = next((word[2:] for word in arguments if re.match(r"-l\d", word)), size)
        path = arguments[-1] if arguments and arguments[-1] != size else ""
        return FileFill(path, parse_size(size)) if path and parse_size(size) else None
    if program in ("cat", "head", "yes") and ">" in words[:-1]:
        # Except for head, these write until the disk is full.
        source = set(ENDLESS_DEVICES) & set(words)
        count = next((word for word in words if parse_size(word.removeprefix("-c"))), "")
        output_size = parse_size(count.removeprefix("-c")) if program == "head" else ENDLESS_SIZE
        is_endless = program == "yes" or bool(source)
        path = words[words.index(">") + 1]
        return FileFill(path, output_size) if is_endless and output_size else None
    return None


def _dd_fill(operands: dict[str, str]) -> FileFill | None:
    if operands.get("if") not in ENDLESS_DEVICES or not operands.get("of"):
        return None
    block = parse_size(operands.get("bs") or operands.get("obs") or "") or BLOCK
    count = parse_size(operands["count"]) if "count" in operands else ENDLESS_SIZE // block
    size = min(block * count, ENDLESS_SIZE)
    return FileFill(operands["of"], size, block)


def parse_size(text: str) -> Bytes:
    """Return the bytes in a size such as 500M, or 0 if it isn't one."""
    match = AMOUNT.fullmatch(text)
    return int(match[1]) * UNITS[match[2]] if match is not None and match[2] in UNITS else 0


def format_dd_summary(fill: FileFill, room: Bytes | None, is_busybox: bool) -> str:
    """Return dd's summary, with an error if the file didn't fit in the free space (`room`)."""
    size = fill.size if room is None else min(fill.size, room)
    full_blocks, remainder = divmod(size, fill.block_size)
    is_full = size < fill.size
    error = f"dd: error writing '{fill.path}': No space left on device\n" if is_full else ""
    records = (
        f"{full_blocks + is_full}+0 records in\n{full_blocks}+{int(remainder > 0)} records out\n"
    )
    seconds = f"{size / SPEED:.6g}"
    if is_busybox:
        speed, amount = _human_size(SPEED, KIB, ""), _human_size(size, KIB, "")
        return f"{error}{records}{size} bytes ({amount}B) copied, {seconds} seconds, {speed}B/s\n"
    amounts = f"{_human_size(size, 1000, ' ')}B, {_human_size(size, KIB, ' ')}iB"
    amounts = f" ({amounts})" if size >= KIB else ""
    return f"{error}{records}{size} bytes{amounts} copied, {seconds} s, 1.0 GB/s\n"


def _human_size(size: Bytes, step: int, separator: str) -> str:
    amount, unit = float(size), ""
    for each in ("k" if step == 1000 else "K", "M", "G", "T"):
        if amount < step:
            break
        amount, unit = amount / step, each
    digits = 1 if separator == "" or amount < 10 else 0
    return f"{amount:.{digits}f}{separator}{unit}"
