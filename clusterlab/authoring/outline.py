"""The form beside an author's lab, and the Markdown that it becomes."""

import re
import zlib

from django.utils.translation import gettext

from clusterlab.authoring.storage import AuthoringError, require_size
from clusterlab.content import limits
from clusterlab.content.tasks.picked_checks import InvalidPick, Pick, WrittenCheck, write_check
from simulation.kernel.records import Record

PIECE = re.compile(r"(`[^`]+`|\{[^`}]*+\}+)|\{[^`}]*|[^`{]+|`")
"""Code, which is group 1, or plain text. An unclosed brace takes the text after it, so that none is searched twice."""


class Outline(Record):
    """Everything about a task that the lab doesn't record."""

    title: str
    instructions: str
    picks: list[Pick]
    hints: str = ""
    explanation: str = ""
    topic: str = "troubleshooting"
    level: str = "medium"
    minutes: int = 10
    shared_files: tuple[str, ...] = ()
    """The files from the start that students get. Any other could give away the answer."""
    end_seq: int = 0
    skipped: tuple[int, ...] = ()
    """The solution's last journal entry, and the entries that it leaves out."""


def write_checks(outline: Outline) -> dict[str, WrittenCheck]:
    """Return the checks by name, or raise AuthoringError."""
    if (
        not any(each.points for each in outline.picks)
        or len(outline.picks) > limits.PICKED_CHECKS_MAX
    ):
        message = gettext("Add 1 to {most} checks, and give at least one of them points.")
        raise AuthoringError(message.format(most=limits.PICKED_CHECKS_MAX))
    checks = {}
    for number, pick in enumerate(outline.picks, 1):
        try:
            check = write_check(pick)
            # Past results refer to a check by name, so its position and points aren't part of that.
            tested = repr((check.fields | {"points": 0}, check.survivors))
            name = f"{pick.kind}-{zlib.crc32(tested.encode()):08x}"
            if name in checks:
                raise InvalidPick(gettext("This repeats an earlier check. Change or remove it."))
            checks[name] = check
        except InvalidPick as problem:
            raise AuthoringError(f"{gettext('Check {n}').format(n=number)}: {problem}") from None
    return checks


def write_text(outline: Outline, checks: dict[str, WrittenCheck]) -> str:
    """Return the task's Markdown file in the active language, or raise AuthoringError."""
    require_size(len(outline.instructions + outline.hints + outline.explanation))
    title = " ".join(outline.title.split())
    paragraphs = _paragraphs(outline.instructions)
    if not (title and paragraphs):
        raise AuthoringError(gettext("Enter a title and instructions."))
    hints = _paragraphs(outline.hints) or [
        gettext("Start with `kubectl get all`, and compare what you see with the task.")
    ]
    # Students can see the summary before an exam starts, so it doesn't quote the instructions.
    lines = [f"# {title}", gettext("A task written for this course."), "", "## task"]
    lines += [f"{each}\n" for each in paragraphs]
    # The page itself lists the requirement that ClusterLab adds, which has no points.
    lines += [f"- {each.expected}" for each in checks.values() if "points" in each.fields]
    lines += ["", "## hints", *(f"- {each}" for each in hints), "", "## checks"]
    for name, check in checks.items():
        lines += ["", f"### {name}", check.expected, "#### found", check.found]
    return "\n".join([*lines, "", "## solution", "\n\n".join(_paragraphs(outline.explanation)), ""])


def _paragraphs(text: str) -> list[str]:
    """Return each line as a paragraph. Only `code` is formatting, and everything else appears as typed."""
    return [_escape(line.strip()) for line in text.splitlines() if line.strip()]


def _escape(line: str) -> str:
    return re.sub(r"^(\d+(?=[.)]))?([-+#>~=.)])", r"\1\\\2", PIECE.sub(_escape_piece, line))


def _escape_piece(piece: re.Match[str]) -> str:
    if piece[1] is None:
        return re.sub(r"[\\`*_\[<&]", r"\\\g<0>", piece[0])
    # Braces mark a variable, unless they're part of a longer piece of code.
    return re.sub(r"^`?(\{.*\})`?$", r"`\1 `", piece[1])
