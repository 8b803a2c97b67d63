"""Checks an instructor's own cue sheet when it opens as a class, and hands the warnings to the console."""

from contextlib import suppress
from typing import Any

from django.http import HttpRequest
from django.urls import reverse
from django.utils.translation import gettext

from clusterlab.classroom.library import check_jobs
from clusterlab.classroom.library.sheet_choices import Choice
from clusterlab.classroom.models import Classroom
from clusterlab.content.problems import Problem
from clusterlab.content.sheets import checker
from simulation.kernel.reasons import Refused
from simulation.scenarios.script import ScriptError

KEY = "sheet_warnings"


class InvalidSheet(Exception):
    """A cue sheet has errors. The message lists them, one per line."""


def describe(mistake: ScriptError | InvalidSheet) -> str:
    """Return an error with its line number, in the reader's language."""
    if isinstance(mistake, InvalidSheet):
        return str(mistake)
    return gettext("line {line}: {text}").format(line=mistake.line, text=mistake.text)


def find_warnings(text: str, manifests: dict[str, str]) -> list[Problem]:
    """Return the warnings that need no lab. Raise InvalidSheet if there are errors."""
    problems = checker.quick_check(text, manifests)
    if errors := [each for each in problems if each.severity == "error"]:
        lines = (describe(ScriptError(max(each.line, 1), each.text)) for each in errors)
        raise InvalidSheet("\n".join(lines))
    return problems


def leave_for_console(
    request: HttpRequest,
    room: Classroom,
    choice: Choice,
    manifests: dict[str, str],
    warnings: list[Problem],
) -> None:
    """Keep the warnings in the session, and start playing the sheet to find the rest."""
    report: dict[str, Any] = {"room": room.id, "problems": [each.to_json() for each in warnings]}
    if choice.file is not None:
        report["editor"] = reverse("library-file", args=[choice.file.id]) + "#check"
    # A busy checker must never keep a class from opening.
    with suppress(Refused):
        job = check_jobs.start(request.user.pk, choice.text, manifests)
        report["url"] = reverse("library-check-result", args=[job])
    request.session[KEY] = report


def take_warnings(request: HttpRequest, room: Classroom) -> dict[str, Any] | None:
    """Return the report that was left for this class's console. It's only returned once."""
    is_waiting = request.session.get(KEY, {}).get("room") == room.id
    return request.session.pop(KEY) if is_waiting else None
