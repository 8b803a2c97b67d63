"""What a learner can do in a task's workspace."""

import secrets
from contextlib import nullcontext
from functools import partial
from typing import Any, Literal

import msgspec
from django.conf import settings
from django.db import transaction
from django.http import HttpRequest
from django.utils.translation import gettext

from clusterlab import clock
from clusterlab.accounts.models import Person
from clusterlab.accounts.rate_limits import TOO_MANY, try_consume, try_consume_as
from clusterlab.labs.limits import ID_LENGTH_MAX
from clusterlab.labs.threads import serialize_writes
from clusterlab.practice import (
    attempts,
    check_limit,
    coursework,
    grading,
    limits,
    snapshots,
    task_labs,
)
from clusterlab.practice.models import PRACTICE, Attempt, AttemptTask
from clusterlab.runtime import admission
from clusterlab.runtime.failover.ownership import has_capacity
from clusterlab.runtime.messaging import mailbox
from clusterlab.transactions import restartable


class Refusal(Exception):
    """A request that can't be carried out. Its message is a translated sentence."""

    def __init__(self, message: str, status: int = 409) -> None:
        super().__init__(message)
        self.status = status


class Action(msgspec.Struct):
    """A request from the workspace."""

    do: Literal["flag", "hint", "check", "reset", "fast-forward", "command", "submit"]
    on: bool = True
    line: str = ""
    file: str | None = None
    id: str = ""
    """Identifies a command, because the page sends it again if it gets no response."""
    is_button: bool = False
    """A button or a form ran the command."""
    is_automatic: bool = False
    """The page sent this check on its own, which it can do until it learns of a new limit."""


def require_no_exam(person: Person | None) -> None:
    """Refuse anything that would help a person with the exam that they're taking."""
    if attempts.running_exam(person):
        raise Refusal(gettext("This isn't available during an exam. Finish your exam first."), 403)


def require_released(attempt: Attempt) -> None:
    """Refuse anything that would reveal an exam's tasks before the instructor releases its results."""
    if (assigned := coursework.hooks.find(attempt)) and assigned.hides_results:
        raise Refusal(gettext("Your instructor hasn’t released this exam’s results yet."), 403)


def require_unprotected(row: AttemptTask) -> None:
    """Refuse to open a protected task in a free lab, which explains what's wrong as a last hint would."""
    # An alert's cause is its solution.
    if reason := row.withheld.solution if row.is_alert else row.withheld.cause:
        raise Refusal(f"{reason} {gettext('You can open this cluster after that.')}", 403)


def require_room(request: HttpRequest) -> None:
    """Count a new lab, and refuse it if the visitor or the server has too many."""
    require_capacity()
    if not try_consume(request, "lab", settings.LABS_PER_HOUR):
        message = gettext(
            "Your network has opened too many labs in the past hour. Try again later."
        )
        raise Refusal(message, TOO_MANY)


def require_capacity() -> None:
    """Refuse a new lab if no host has room for it."""
    if not has_capacity() or admission.why_refused():
        message = gettext(
            "This server has no room for another lab right now. Try again in a few minutes."
        )
        raise Refusal(message, TOO_MANY)


def apply_action(request: HttpRequest, attempt: Attempt, number: int, action: Action) -> None:
    """Carry out an action on one of an attempt's tasks, or raise Refusal."""
    if action.do in ("hint", "check"):
        require_no_exam(attempt.person)
        if attempt.mode != PRACTICE:
            raise Refusal(gettext("Hints and checks are only available in practice."), 403)
    _apply(request, attempt, number, action)


@restartable
def _apply(request: HttpRequest, attempt: Attempt, number: int, action: Action) -> None:
    if action.do in ("check", "submit"):
        attempts.preload_labs(attempt)
    if action.do == "check":
        # Counting it now saves the transaction a restart.
        _admit_check(attempt)
    # A whole class may submit together.
    turn = serialize_writes(limits.SUBMIT_PAUSE_S) if action.do == "submit" else nullcontext()
    with turn, transaction.atomic():
        attempts.lock(attempt)
        row = attempts.find_row(attempt, number)
        if row.is_alert and action.do not in ("flag", "submit"):
            raise Refusal(gettext("This isn’t available in an assigned alert."), 403)
        if action.do in ("check", "reset", "submit"):
            protect_on_time_work(row, only_grades=action.do != "reset")
        if action.do == "submit":
            attempts.finish(attempt)
        elif attempt.finished_at:
            raise Refusal(gettext("This attempt has ended."))
        elif action.do == "flag":
            row.is_flagged = action.on
            row.save(update_fields=("is_flagged",))
        elif action.do == "hint":
            _open_hint(row)
        else:
            _act_on_lab(request, row, action)


def _open_hint(row: AttemptTask) -> None:
    withheld = row.withheld
    if withheld.hints:
        raise Refusal(withheld.hints, 403)
    protected = withheld.cause
    hints = check_limit.list_hints(row, coursework.hooks.find(row.attempt), bool(protected))
    # A hint that was opened before the protection began stays on record.
    if not protected or row.hints < len(hints):
        row.hints = min(row.hints + 1, len(hints))
        row.save(update_fields=("hints",))


def protect_on_time_work(row: AttemptTask, only_grades: bool = False) -> None:
    """After the due date, refuse to replace on-time work that hasn't been graded yet.

    An action that `only_grades` replaces nothing, unless the lab has had a late command.
    """
    assigned = coursework.hooks.find(row.attempt) if row.attempt.mode == PRACTICE else None
    if assigned is None or row.link is None or row.attempt.finished_at:
        return
    deadline = assigned.deadline()
    if only_grades:
        is_late = snapshots.last_sent_at(snapshots.take_cutoff(row.link.lab_id)) > deadline
    else:
        is_late = clock.time() > deadline
    if not is_late:
        return
    if row.is_held or row.grade_at is None:
        # A refusal rolls this request back, and the periodic job then makes it.
        grading.grade_on_time_work(row, deadline)
    if row.grade_at is not None and (row.requested_at or 0) <= deadline:
        message = gettext(
            "The work that you did before the due date is still being checked. Try again in a moment."
        )
        raise Refusal(message)


def _act_on_lab(request: HttpRequest, row: AttemptTask, action: Action) -> None:
    if row.link is None:
        raise Refusal(gettext("This task's lab isn't ready yet. Try again in a moment."))
    if action.do == "command":
        record_command(row, action)
    elif action.do == "check":
        _check(row, action.is_automatic)
    elif action.do == "reset":
        require_room(request)
        task_labs.start_lab(row)
        if row.grade_at is not None:
            # The reset canceled a grade that the course was waiting for.
            coursework.attempt_changed.send(AttemptTask, attempt=row.attempt)
    else:
        transaction.on_commit(partial(fast_forward, row.link.lab_id, row.link.actor))


def _admit_check(attempt: Attempt) -> bool:
    return try_consume_as(f"person-{attempt.person_id}", "check", limits.CHECKS_PER_HOUR)


def _check(row: AttemptTask, is_automatic: bool) -> None:
    left = check_limit.checks_left(row, coursework.hooks.find(row.attempt))
    if is_automatic and left is not None:
        return
    if left == 0:
        message = gettext(
            "You’ve used all of this attempt’s checks. You can keep working, and your cluster is graded when you end the attempt."
        )
        raise Refusal(message, 403)
    if not _admit_check(row.attempt):
        message = gettext("You've run too many checks this hour. Try again later.")
        raise Refusal(message, TOO_MANY)
    if grading.request_grade(row, even_if_unchanged=True) and left is not None:
        row.checks_used += 1
        row.save(update_fields=("checks_used",))


def record_command(row: AttemptTask, action: Action) -> None:
    """Add a command to those that a task's results list."""
    # PostgreSQL can't store NUL.
    id = action.id.replace("\0", "")[:ID_LENGTH_MAX]
    if any(each.get("id") == id for each in row.commands):
        return
    line = action.line.replace("\0", "")[: limits.RECORDED_LINE_CHARACTERS_MAX]
    file = (action.file or "").replace("\0", "")[: limits.RECORDED_FILE_CHARACTERS_MAX]
    at = int(clock.time() - (row.opened_at or clock.time()))
    entry: dict[str, Any] = {"at": at, "line": line, "file": file} | (
        {"is_button": True} if action.is_button else {}
    )
    if id:
        entry["id"] = id
    kept = [*row.commands, entry][-limits.RECORDED_COMMANDS_MAX :]
    while sum(len(each["line"] + each["file"]) for each in kept) > limits.RECORDED_CHARACTERS_MAX:
        del kept[0]
    row.commands = kept
    row.save(update_fields=("commands",))


def fast_forward(lab: str, actor: str) -> None:
    """Have a lab run one minute as fast as it can, or raise Refusal."""
    try:
        mailbox.post(lab, mailbox.Message("pace", secrets.token_hex(8), actor, "", {"skip": True}))
    except mailbox.InboxFull:
        raise Refusal(
            gettext("This task's lab is busy. Try again in a moment."), TOO_MANY
        ) from None
