"""Splits a cue sheet into headers and statements. A statement with a file or a here-document spans several lines."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from clusterlab.content.languages import LANGUAGES
from simulation.lab.commands import FAULTS
from simulation.scenarios import script
from simulation.shell.limits import LINE_CHARACTERS_MAX
from simulation.shell.parser import find_incomplete

HEADERS = ("title", "lesson", "edition", "scenario", "survival-challenge", "minutes")
SCENE_KEYWORDS = ("title", "minutes", "scenario", "homework")
KEYWORDS = (
    *("cue", "note", "show", "quote", "ask", "answer", "when", "right", "recall", "do", "mark"),
    *("run", "wait", "until", "own", "together", "start-over", "view", "rows", "columns"),
    *("explanations", "file", "display", "highlight", "open", "bookmark", "revisit", "copy"),
    *("picture", "output", "reveal", "dismiss", "zoom", "owner", "scene", *SCENE_KEYWORDS),
)
TRANSLATED = ("note", "show", "ask", "answer", "copy", "owner", "title")
"""Keywords that take a language suffix."""
COMMANDS = frozenset({*FAULTS, *script.TERMINAL_COMMANDS, *script.SCRIPT_VERBS})
"""Commands that a cue may run without a prompt in front."""
PROMPT, MORE = "$", ">"
"""Any terminal input can follow the prompt. Its later lines start with MORE."""
LINE_BREAKS = "\n\r\v\f\x1c-\x1e\x85\u2028\u2029"
ROW = re.compile(f"([^{LINE_BREAKS}]*)(?:\r\n|[{LINE_BREAKS}]|$)")
"""Splits like str.splitlines, but lazily: every request reads the headers of a sheet that may have long files."""
END_MARKER = re.compile(r"""(?<!<)<<-?\s*['"\\]?(\w[\w.-]*)""")


class Line(NamedTuple):
    """A statement of a cue sheet."""

    number: int
    last: int
    """The number of its last line."""
    word: str
    language: str
    rest: str
    body: str = ""
    """The content of a file, or the later lines of a command."""
    missing_marker: str = ""
    """The marker that should have ended the body, if the sheet doesn't have it."""

    @property
    def is_command(self) -> bool:
        """Return whether the statement is meant for the lab's terminal."""
        return self.word not in KEYWORDS

    @property
    def command(self) -> str:
        """Return the terminal input that the statement runs or displays."""
        if self.word == "display":
            first = self.rest.removeprefix(PROMPT).strip()
        else:
            first = self.rest if self.word == PROMPT else f"{self.word} {self.rest}".strip()
        return f"{first}\n{self.body}".removesuffix("\n")


def exact_headers(text: str) -> dict[str, tuple[int, str]]:
    """Return each header's line number and value. Other spellings are comments (headers.py)."""
    found: dict[str, tuple[int, str]] = {}
    for number, row in enumerate(ROW.finditer(text), 1):
        line = row[1]
        name, colon, value = line.removeprefix("#").partition(":")
        if line.startswith("#") and colon and name.strip().partition(".")[0] in HEADERS:
            found[name.strip()] = (number, value.strip())
        elif line.strip() and not line.startswith("#"):
            break
    return found


def split_word(text: str) -> tuple[str, str]:
    """Split off the first word at any kind of space."""
    word, rest, *_ = *text.split(maxsplit=1), "", ""
    return word, rest.strip()


def read_lines(text: str) -> Iterator[Line]:
    """Yield a sheet's statements, without comments and blank lines."""
    rows = re.sub(r"\r\n?", "\n", text).splitlines(keepends=True)
    number = 0
    while number < len(rows):
        word, rest = split_word(rows[number])
        number += 1
        if not word or word.startswith("#"):
            continue
        name, dot, language = word.partition(".")
        if not dot or name not in TRANSLATED:
            name, language = word, LANGUAGES[0]
        line = _with_body(Line(number, number, name, language, rest), rows)
        number = line.last
        yield line


def _with_body(line: Line, rows: list[str]) -> Line:
    if line.word == "file":
        return _through_marker(line, rows)
    has_prompt = line.word == PROMPT or (
        line.word == "display" and split_word(line.rest)[0] == PROMPT
    )
    if not has_prompt and not line.is_command:
        return line
    last = line.number
    while has_prompt and last < len(rows) and rows[last].lstrip().startswith(MORE):
        last += 1
    if last > line.number:
        more = (row.lstrip()[1:].removeprefix(" ") for row in rows[line.number : last])
        return line._replace(last=last, body="".join(more))
    while last < len(rows) and rows[last - 1].endswith("\\\n") and _is_continuation(rows[last]):
        last += 1
    line = line._replace(last=last, body="".join(rows[line.number : last]))
    command = line.command
    may_have_document = "<<" in command and len(command) <= LINE_CHARACTERS_MAX
    if may_have_document and not command.endswith("\\") and find_incomplete(command):
        return _through_marker(line, rows)
    return line


def _is_continuation(row: str) -> bool:
    """Return whether a row continues a line that ends with a backslash. A row that is valid by itself doesn't."""
    word = split_word(row)[0]
    is_known = (
        word in COMMANDS or word in (*KEYWORDS, PROMPT) or word.partition(".")[0] in TRANSLATED
    )
    return bool(word) and not is_known and not word.startswith("#")


def _through_marker(line: Line, rows: list[str]) -> Line:
    """Extend a statement to its end marker. A marker that is indented further than the statement is content."""
    found = END_MARKER.search(line.command)
    if found is None:
        return line
    marker, indent = found[1], _indent(rows[line.number - 1])
    for index in range(line.last, len(rows)):
        if rows[index].strip() == marker and _indent(rows[index]) <= indent:
            body = "".join(rows[line.number : index])
            return line._replace(
                last=index + 1, body=body if line.word == "file" else body + marker
            )
    # As in a shell, the body takes the rest of the text.
    return line._replace(last=len(rows), body="".join(rows[line.number :]), missing_marker=marker)


def _indent(row: str) -> int:
    return len(row) - len(row.lstrip(" "))
