"""Lesson file input, which tolerates the encodings and line endings that editors produce."""

from collections.abc import Iterator
from pathlib import Path

from clusterlab.content import limits
from simulation.scenarios import encodings


class UnreadableFile(Exception):
    """A file can't be read as text. The error has the line number and advice for the author."""

    def __init__(self, text: str, line: int = 1) -> None:
        super().__init__(text)
        self.text, self.line = text, line


def read_text_file(path: Path) -> str:
    """Return a file's text with Unix line endings, or raise UnreadableFile."""
    try:
        if path.stat().st_size > limits.FILE_BYTES_MAX:
            raise UnreadableFile(
                f"The file is too large. Keep it under {limits.FILE_BYTES_MAX // 1000} KB."
            )
        text = encodings.decode_text(path.read_bytes())
    except FileNotFoundError:
        raise UnreadableFile("The file is missing. Create it, or check its name.") from None
    except OSError as problem:
        raise UnreadableFile(f"Cannot read the file: {problem.strerror}.") from None
    except encodings.UnsupportedEncoding as problem:
        raise UnreadableFile(str(problem), problem.line) from None
    if "\0" in text:
        line = text[: text.index("\0")].count("\n") + 1
        raise UnreadableFile("The file is not UTF-8 text. Save it as UTF-8.", line)
    return text.replace("\r\n", "\n").replace("\r", "\n")


def find_manifests(folder: Path) -> Iterator[Path]:
    """Yield a lesson's YAML files, which its labs and its editor may use.

    Symlinks that point outside the folder are skipped, because lessons are shared and learners can read these
    files.
    """
    home = folder.resolve()
    for path in sorted(folder.glob("*.yaml")):
        if path.resolve().parent == home and not path.name.startswith("."):
            yield path
