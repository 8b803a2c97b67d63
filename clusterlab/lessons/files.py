"""The files of a lesson: texts, as people save them."""

from collections.abc import Iterator
from pathlib import Path

from clusterlab.lessons import limits
from simulation.scenarios import encodings


class Unreadable(Exception):
    """A file is no text; where, and what its author can do."""

    def __init__(self, text: str, line: int = 1) -> None:
        super().__init__(text)
        self.text, self.line = text, line


def text_of(path: Path) -> str:
    """Return what a file says, with \\n at the end of its lines; raise Unreadable."""
    try:
        if path.stat().st_size > limits.FILE_BYTES_MAX:
            raise Unreadable(
                f"The file is too large. Keep it under {limits.FILE_BYTES_MAX // 1000} KB."
            )
        text = encodings.decode_text(path.read_bytes())
    except FileNotFoundError:
        raise Unreadable("The file is missing. Create it, or check its name.") from None
    except OSError as problem:
        raise Unreadable(f"Cannot read the file: {problem.strerror}.") from None
    except encodings.UnsupportedEncoding as problem:
        raise Unreadable(str(problem), problem.line) from None
    if "\0" in text:
        line = text[: text.index("\0")].count("\n") + 1
        raise Unreadable("The file is not UTF-8 text. Save it as UTF-8.", line)
    return text.replace("\r\n", "\n").replace("\r", "\n")


def manifests_in(folder: Path) -> Iterator[Path]:
    """Return the YAML files of a lesson, which its labs and its editor may be given.

    A link that leads out of the folder is none: lessons are passed on, and read by learners.
    """
    home = folder.resolve()
    for path in sorted(folder.glob("*.yaml")):
        if path.resolve().parent == home and not path.name.startswith("."):
            yield path
