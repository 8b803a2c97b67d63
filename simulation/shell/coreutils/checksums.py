"""md5sum, sha256sum and related commands: compute checksums or verify a list of them."""

import hashlib
from collections.abc import Mapping

from simulation.shell.binary import text_to_bytes
from simulation.shell.coreutils.textutils import getopt
from simulation.shell.output import Output

NAMES = {f"{each}sum": each for each in ("md5", "sha1", "sha224", "sha256", "sha384", "sha512")}
"""Programs and what they reckon."""
LONG = {"--binary": "b", "--check": "c", "--quiet": "q", "--status": "s", "--text": "t"}


def checksum(words: list[str], text: str, files: Mapping[str, str]) -> Output:
    """Run a checksum command.

    files: content by name; text: standard input.
    """
    name = words[0]
    options, names = getopt(name, words[1:], "bctqs", "", LONG)
    held = {
        "-": text,
        **{each: files.get(each.removeprefix("./")) for each in names if each != "-"},
    }
    gone = [each for each in names if held[each] is None]
    complaints = "".join(f"{name}: {each}: No such file or directory\n" for each in gone)
    there = {each: held[each] or "" for each in names or ["-"] if each not in gone}
    if "c" in options:
        lines = [line for each in there.values() for line in each.splitlines()]
        said, status, more = _checked(name, lines, files)
        shown = said if not {"q", "s"} & set(options) else ""
        return Output(shown, complaints + more, status or int(bool(gone)))
    rows = (f"{_of(name, each)}  {place}\n" for place, each in there.items())
    return Output("".join(rows), complaints, int(bool(gone)))


def _of(name: str, text: str) -> str:
    return hashlib.new(NAMES[name], text_to_bytes(text), usedforsecurity=False).hexdigest()


def _checked(name: str, lines: list[str], files: Mapping[str, str]) -> tuple[str, int, str]:
    """Compare files with a list of fingerprints."""
    said, wrong = "", 0
    pairs = [(line[:at], line[at + 2 :]) for line in lines if (at := line.find(" ")) > 0]
    if not pairs:
        return "", 1, f"{name}: no properly formatted checksum lines found\n"
    for wanted, path in pairs:
        held = files.get(path.removeprefix("./"))
        fits = held is not None and _of(name, held) == wanted.lower()
        wrong += not fits
        said += (
            f"{path}: {'OK' if fits else 'FAILED' if held is not None else 'FAILED open or read'}\n"
        )
    verb = "checksum" if wrong == 1 else "checksums"
    return (
        said,
        int(wrong > 0),
        f"{name}: WARNING: {wrong} computed {verb} did NOT match\n" if wrong else "",
    )
