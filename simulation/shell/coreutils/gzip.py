"""gzip, gunzip and zcat."""

import gzip
import zlib
from collections.abc import Mapping

from simulation.kernel.budget import charge
from simulation.kernel.messages import message
from simulation.shell.binary import bytes_to_text, text_to_bytes
from simulation.shell.coreutils.textutils import getopt
from simulation.shell.errors import CommandError
from simulation.shell.limits import SHELL_OUTPUT_CHARACTERS_MAX
from simulation.shell.output import Output

NAMES = ("gunzip", "gzip", "zcat")
END = ".gz"
LONG = {"--decompress": "d", "--force": "f", "--keep": "k", "--stdout": "c"}
WITH_HEAD = 16 + zlib.MAX_WBITS
"""Tells zlib that the data begins as a file of gzip does."""


def _packed(text: str) -> str:
    charge(len(text) // 2)
    # Without a time: the same text is packed the same way, whenever that is.
    return bytes_to_text(gzip.compress(text_to_bytes(text), mtime=0))


def _unpacked(text: str, name: str) -> str:
    reader = zlib.decompressobj(WITH_HEAD)
    try:
        data = reader.decompress(text_to_bytes(text), SHELL_OUTPUT_CHARACTERS_MAX)
    except zlib.error:
        raise CommandError(f"\ngzip: {name}: not in gzip format", 1) from None
    if reader.unconsumed_tail:
        raise CommandError(message("output-too-large", program=f"gzip: {name}"), 1)
    charge(len(data) // 4)
    return bytes_to_text(data)


def run_on_stdin(name: str, words: list[str], text: str) -> tuple[str, int]:
    """Compress or decompress standard input."""
    options, _ = _asked([name, *words])
    return (_unpacked(text, "stdin") if "d" in options else _packed(text)), 0


def _asked(words: list[str]) -> tuple[dict[str, str], list[str]]:
    options, names = getopt(words[0], words[1:], "cdfkn123456789", "", LONG)
    usual = {"gunzip": "d", "zcat": "dc"}.get(words[0], "")
    return {**options, **dict.fromkeys(usual, "yes")}, names


def run_on_files(words: list[str], files: Mapping[str, str]) -> Output:
    """Compress or decompress files in place, or to stdout with -c."""
    options, names = _asked(words)
    printed, written, complaints = "", dict[str, str | None](), ""
    for name in names:
        is_packed = "d" in options
        held = files.get(name.removeprefix("./"))
        if held is None:
            complaints += f"gzip: {name}: No such file or directory\n"
            continue
        if is_packed and not name.endswith(END) and "c" not in options:
            complaints += f"gzip: {name}: unknown suffix -- ignored\n"
            continue
        text = _unpacked(held, name) if is_packed else _packed(held)
        if "c" in options:
            printed += text
            continue
        written[name.removesuffix(END) if is_packed else f"{name}{END}"] = text
        if "k" not in options:
            written[name] = None
    return Output(printed, complaints, int(bool(complaints)), written=written)
