"""Measures what each of a learner's changes did, by fast-forwarding the lab with and without it.

The status and the verdicts come from the journal's head, which includes commands that no line has, such as Ctrl+C.
"""

import logging
import secrets
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache

import msgspec
from django.db import transaction

from clusterlab.content.alerts.judge import RECOVERS_WITHIN, Outcome, judge
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.jobs.kinds import AGAIN, job
from clusterlab.jobs.models import INTERACTIVE, TRIES, Job
from clusterlab.jobs.worker import OUTAGES
from clusterlab.on_call import limits
from clusterlab.on_call.journal import list_entries, position_of
from clusterlab.on_call.models import Effect, Head, Investigation, Line
from clusterlab.on_call.reversals import find_altered
from clusterlab.runtime.labs.history import load_history
from clusterlab.runtime.models import Lab
from simulation.kernel.meter import TooMuchWork
from simulation.kernel.reasons import Refused
from simulation.kernel.units import MINUTE, SECOND, Instant
from simulation.lab.conditions.totals import REQUEST_SCALE, create_mark
from simulation.lab.lab import Lab as Universe
from simulation.scenarios.runner import Snapshot
from simulation.terminal.effects import is_action
from simulation.trace.history import History, Playback

log = logging.getLogger(__name__)
FAILURES_WITHIN = 3 * MINUTE
WRITES_WITHIN = 10 * SECOND
"""A line that changes something has asked the cluster for it by then."""


def read_history(lab: Lab | None, since: Instant, until: Instant) -> History:
    """Return a part of a lab's history, or raise Refused if it's gone."""
    history = lab and load_history(lab, since, until, limits.REPLAYED_COMMANDS_MAX)
    if history is None:
        raise Refused("why-history-gone")
    return history


def is_better(outcome: Outcome, other: Outcome) -> bool:
    """Return whether an outcome restores, fixes or repairs something that another doesn't."""
    # Deleting a broken object only trades one kind of damage for another.
    has_less_damage = len(outcome.damage) < len(other.damage) and all(
        each in other.damage for each in outcome.damage
    )
    return (
        outcome.is_restored > other.is_restored
        or outcome.is_fixed > other.is_fixed
        or has_less_damage
    )


def request_check(investigation: Investigation) -> None:
    """Move a locked investigation's head to the end of its journal, and have a worker check whatever is pending."""
    lab = Lab.objects.only("head").get(pk=investigation.link.lab_id)
    old, head = investigation.head, Head(lab.pk, investigation.inherited(lab.pk) + lab.head)
    if (old.lab, old.position) != (head.lab, head.position) or old.outcome is None:
        head.is_pending = not _reuse_outcome(investigation, head)
        investigation.judged = msgspec.to_builtins(head)
        investigation.save(update_fields=["judged"])
    if _has_pending(investigation):
        _enqueue(investigation)


def resume_check(investigation: Investigation) -> None:
    """Queue a job again for pending work that has lost its own, for example because it was canceled."""
    if not Job.objects.filter(owner=_owner(investigation), ended_at=None).exists():
        _enqueue(investigation)


def _enqueue(investigation: Investigation) -> None:
    # An assigned alert only shows these results in its review, so they mustn't keep an exam's labs from opening.
    queue = TRIES if investigation.task_id else INTERACTIVE
    # A job that's about to end would swallow another one with its ID.
    id = secrets.token_hex(16)
    check.enqueue(investigation.pk, id=id, owner=_owner(investigation), queue=queue)


def _owner(investigation: Investigation) -> str:
    return f"on-call-{investigation.pk}"


def _has_pending(investigation: Investigation) -> bool:
    return investigation.head.is_pending or investigation.lines.filter(is_pending=True).exists()


@job("on_call.check", INTERACTIVE, is_persistent=True, is_serial=True)
def check(id: str) -> object:
    """Check an investigation's first pending line, or else its head. What can't be checked has no outcome."""
    investigation = Investigation.objects.filter(pk=id, opening__isnull=False).first()
    if investigation is None:
        return None
    if line := investigation.lines.filter(is_pending=True).order_by("position").first():
        with _final_failures(investigation):
            _check_line(investigation, line)
        Line.objects.filter(pk=line.pk).update(is_pending=False)
    elif (head := investigation.head).is_pending:
        with _final_failures(investigation):
            _check_head(investigation, head)
        _save_head(investigation, head)
    latest = Investigation.objects.filter(pk=id).defer("opening").first()
    return AGAIN if latest and _has_pending(latest) else None


@contextmanager
def _final_failures(investigation: Investigation) -> Iterator[None]:
    """Stop the errors that another try would only repeat. After any other interruption, the work stays pending."""
    try:
        yield
    except TooMuchWork, Refused:
        pass
    except OUTAGES:
        raise
    except Exception:
        log.exception("Could not check a change in %s", investigation.cause)


def _reuse_outcome(investigation: Investigation, head: Head) -> bool:
    """Fill in a head's outcome if a line that ends there already has one, and return whether it does."""
    if head.position == 0:
        head.outcome = investigation.untouched_outcome
    elif effect := _find_effect_at(investigation, head.position):
        head.outcome, head.recovers_at = effect.after, effect.recovers_at
    return head.outcome is not None


def _find_effect_at(investigation: Investigation, position: int) -> Effect | None:
    lines = investigation.lines.filter(position=position, is_undone=False)
    return msgspec.convert(lines.values_list("measured", flat=True).first(), Effect | None)


def _check_head(investigation: Investigation, head: Head) -> None:
    lab = Lab.objects.filter(pk=head.lab).first()
    if _reuse_outcome(investigation, head) or lab is None:
        return
    last = lab.journal.filter(seq=head.position - investigation.inherited(lab.pk)).first()
    at = last.at if last else lab.begins_at
    start, journal = read_history(lab, at, at)
    later = lab.journal.filter(at=at, seq__gt=last.seq if last else 0)
    skipped = set(later.values_list("command_id", flat=True))
    kept = [each for each in journal if each.id not in skipped]
    final = Snapshot.take_uncompressed(Playback(History(start, kept)).play_to(at))
    head.outcome = _judge(investigation, final)
    head.recovers_at = _find_recovery(investigation, final) if head.outcome.is_restored else 0


@transaction.atomic
def _save_head(investigation: Investigation, head: Head) -> None:
    """Save a head's result, unless the learner has moved on."""
    row = Investigation.objects.filter(pk=investigation.pk)
    latest = row.select_for_update().defer("opening").first()
    if latest and (latest.head.lab, latest.head.position) == (head.lab, head.position):
        row.update(judged=msgspec.to_builtins(msgspec.structs.replace(head, is_pending=False)))


def _check_line(investigation: Investigation, line: Line) -> None:
    with_line, without_line = _play(line), cache(lambda: _play(line, without=line))
    after = _judge(investigation, with_line)
    previous = Head("", position_of(investigation, list_entries(line)[0]) - 1)
    if not line.is_undone:
        _reuse_outcome(investigation, previous)
    # Time changes the outcome too, so a difference only counts if it's missing without the line.
    before = after if after == previous.outcome else _judge(investigation, without_line())
    recovers_at = _find_recovery(investigation, with_line) if after.is_restored else 0
    is_change = before != after or _has_acted(with_line, line)
    failures, altered = (0, 0), {}
    if is_change:
        failed = _count_upcoming_failures(with_line)
        otherwise = _count_upcoming_failures(without_line())
        if is_better(after, before) and failed > otherwise:
            otherwise = max(otherwise, _count_unavoidable_failures(investigation))
        failures, altered = (otherwise, failed), _find_altered(without_line(), with_line)
    _save(line, Effect(before, after, is_change, recovers_at, failures, altered=altered))
    # The page is waiting for the status, and only the review needs the rest.
    if (head := investigation.head).is_pending and _reuse_outcome(investigation, head):
        _save_head(investigation, head)
    _check_helpers(investigation, line)


def _check_helpers(investigation: Investigation, line: Line) -> None:
    """Test each pair of a repair and a change shortly before it, once the second of the two has been measured."""
    rows = (
        investigation.lines.filter(measured__isnull=False)
        .defer("output", "shown", "facts")
        .order_by("position")
    )
    changes = [each for each in rows if each.is_standing_change]
    for number, repair in enumerate(changes):
        effect = repair.effect
        if effect and is_better(effect.after, effect.before):
            for other in changes[:number][-limits.HELPING_CHANGES_MAX :]:
                if line in (other, repair):
                    _check_help(investigation, other, repair, effect.after)


def _find_recovery(investigation: Investigation, start: Snapshot) -> Instant:
    """Return when a lab lost its symptom for good. `judge` can't tell, because it lets the lab settle first."""
    case, sandbox = investigation.case, open_sandbox(start, {})
    sandbox.wait_for(case.restored, RECOVERS_WITHIN, case.holds)
    return sandbox.lab.now - case.holds


def count_failures(lab: Universe) -> int:
    """Return how many requests have failed in a lab so far."""
    return (
        sum(each.failed for each in create_mark(lab.world, lab.now).counts.values())
        // REQUEST_SCALE
    )


def _count_upcoming_failures(start: Snapshot) -> int:
    lab = start.thaw()
    earlier = count_failures(lab)
    lab.advance(lab.now + FAILURES_WITHIN)
    return count_failures(lab) - earlier


def _count_unavoidable_failures(investigation: Investigation) -> int:
    """Return how many requests fail with the cause's own repair."""
    sandbox = open_sandbox(investigation.opening_snapshot, {})
    earlier, end = count_failures(sandbox.lab), sandbox.lab.now + FAILURES_WITHIN
    sandbox.run(investigation.case.repair)
    sandbox.lab.advance(max(end, sandbox.lab.now))
    return count_failures(sandbox.lab) - earlier


def _find_altered(without_line: Snapshot, with_line: Snapshot) -> dict[str, tuple[int, int]]:
    labs = without_line.thaw(), with_line.thaw()
    for lab in labs:
        lab.advance(lab.now + WRITES_WITHIN)
    return find_altered(*labs)


def _has_acted(start: Snapshot, line: Line) -> bool:
    """Return whether the line that a lab has just received tries to change something."""
    entries = list_entries(line)
    # Editing a file on a node leaves nothing in the ledger.
    if any("ssh" in each.command.get("argv", ())[:1] for each in entries):
        return True
    lab = start.thaw()
    lab.advance(lab.now + WRITES_WITHIN)
    recent = (each for each in lab.world.ledger.entries.values() if each.at >= entries[0].at)
    return any(is_action(lab.world, each) for each in recent)


def _check_help(investigation: Investigation, line: Line, repair: Line, outcome: Outcome) -> None:
    """Find out whether a repair needed an earlier change that made no difference by itself."""
    effect = line.effect
    assert effect is not None
    if effect.before != effect.after or effect.is_needed:
        return
    if is_better(outcome, _judge(investigation, _play(repair, without=line))):
        _save(line, msgspec.structs.replace(effect, is_needed=True))


def _play(line: Line, without: Line | None = None) -> Snapshot:
    """Return the lab just after a line's last command, as if another line had never been entered."""
    own, omitted = list_entries(line), list_entries(without) if without else []
    if not own:
        raise Refused("why-history-gone")
    start, journal = read_history(line.lab, min(each.at for each in own + omitted), own[-1].at)
    # A later line can share an instant with this one.
    end = next((n + 1 for n, e in enumerate(journal) if e.id == own[-1].command_id), len(journal))
    skipped = {each.command_id for each in omitted}
    kept = [each for each in journal[:end] if each.id not in skipped]
    return Snapshot.take_uncompressed(Playback(History(start, kept)).play_to(own[-1].at))


def _judge(investigation: Investigation, start: Snapshot) -> Outcome:
    return judge(investigation.case, investigation.opening_snapshot, start)


def _save(line: Line, effect: Effect) -> None:
    line.measured = msgspec.to_builtins(effect)
    Line.objects.filter(pk=line.pk).update(measured=line.measured)
