"""A survival level's stage: plays the disaster, previews a shop, judges a try, and tells its story, all on copies."""

import hashlib
from collections.abc import Iterator
from functools import cache
from typing import Annotated, Literal

import msgspec
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.utils.translation import get_language, gettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST

from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.level import Disaster, LevelTry, cost_of
from clusterlab.content.tasks.memo import NO_MEMO
from clusterlab.content.tasks.schema import WEEK
from clusterlab.content.week.shop_lab import reopen
from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import AHEAD, TRIES, Job
from clusterlab.labs import results
from clusterlab.labs.client_json import decode_json
from clusterlab.practice import actions, attempts, limits, snapshots
from clusterlab.practice.kinds import kind_of
from clusterlab.practice.models import AttemptTask, SavedWork
from clusterlab.practice.snapshots import Cutoff
from clusterlab.practice.survival.report import (
    describe_opening,
    describe_preview,
    describe_progress,
    describe_try,
)
from clusterlab.practice.survival.shared_memo import SHARED_MEMO
from simulation.kernel.reasons import Refused
from simulation.kernel.records import Json
from simulation.lab.genesis import ENGINE
from simulation.lab.lab import Lab
from simulation.lab.limits import FILES_BYTES_MAX
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import Snapshot
from simulation.why.story import describe_story

Count = Annotated[int, msgspec.Meta(ge=0)]


class Move(msgspec.Struct):
    """A request from the stage. The page repeats it, with the same ID, until the result is ready."""

    id: str
    do: Literal["opening", "preview", "try", "why"]
    disaster: Disaster = Disaster()
    """What the opening returned. It chooses a preview's trial, and which of a try's wins is played."""
    moment: tuple[Count, Count] | None = None
    """For Why?, the journal position and the lab time that a try returned. The opening has none."""
    failure: str = ""
    """For Why?, the ID of the trial that was played. For an opening, the one to play instead of the worst."""
    part: Count | None = None
    """Asks for a try in parts: a trial to play, each stamp as it's earned, and then the verdict."""
    shop: str = ""
    """The manifests to preview, or whose preview Why? is about."""
    is_ahead: bool = False
    """Says that the learner hasn't chosen this preview's shop yet."""


@never_cache
@require_POST
def play(request: HttpRequest, id: str, number: int) -> HttpResponse:
    """Return the result of a move, or 202 while a worker computes it."""
    attempt = attempts.find_attempt(request, id)
    row = attempts.find_row(attempt, number)
    try:
        move = decode_json(request.body, Move)
        _require_open(row, move)
    except msgspec.DecodeError as problem:
        return results.refuse(str(problem), 400)
    except actions.Refusal as refusal:
        return results.refuse(str(refusal), refusal.status)
    owner, lab = f"person-{attempt.person_id}", row.link.lab_id
    # All parts come from one job.
    part, whole = move.part or 0, msgspec.structs.replace(move, part=move.part and 0)
    text = msgspec.json.encode(whole).decode()
    # A whole class polls for its tries, and only the first request for one has to ask.
    is_protected = cache(lambda: bool(row.withheld.cause))

    def enqueue(name: str) -> Job:
        cutoff = msgspec.msgpack.encode(_find_cutoff(lab, move)).hex()
        arguments = name, row.pk, text, cutoff, is_protected(), get_language()
        priority = AHEAD if move.is_ahead else 0
        return work.enqueue(*arguments, id=name, owner=owner, priority=priority)

    if move.do == "opening":
        return results.respond(owner, _identify_opening(row, is_protected(), move.failure), enqueue)
    if move.do == "preview":
        return results.respond(
            owner,
            # Everyone with the same shop shares it, whatever they opened the day with.
            (work.name, ENGINE, row.variant | {"seed": 0, "files": {}}, move.disaster, move.shop),
            enqueue,
            waits=not move.is_ahead,
            allowance=("previews", limits.PREVIEWS_PER_HOUR),
            is_ahead=move.is_ahead,
        )
    return results.respond(owner, (work.name, lab, text), enqueue, part)


def _identify_opening(
    row: AttemptTask, is_protected: bool, failure: str = ""
) -> tuple[object, ...]:
    """Return a request that everyone who starts from the same lab shares, whatever their seed and start date."""
    genesis, checkpoint = row.work.start_snapshot
    variant, undated = row.variant | {"seed": 0}, msgspec.structs.replace(genesis, born_at=0)
    digest = hashlib.sha256(checkpoint).hexdigest()
    return work.name, ENGINE, variant, undated, digest, is_protected, failure


def _require_open(row: AttemptTask, move: Move) -> None:
    actions.require_no_exam(row.attempt.person)
    if not attempts.is_on_stage(row):
        raise actions.Refusal(gettext("This task has no failure to play."), 403)
    if row.attempt.finished_at:
        raise actions.Refusal(gettext("This attempt has ended."))
    if row.link is None:
        raise actions.Refusal(gettext("This task's lab isn't ready yet. Try again in a moment."))
    if move.do in ("preview", "why") and (reason := row.withheld.cause):
        raise actions.Refusal(reason, 403)
    takes_shop = move.do in ("preview", "why") and row.task.source == WEEK
    bytes_max = limits.LEVEL_MOVE_BYTES_MAX + (FILES_BYTES_MAX if takes_shop else 0)
    is_well_formed = takes_shop if move.shop else move.do != "preview"
    if not is_well_formed or len(msgspec.json.encode(move)) > bytes_max:
        raise actions.Refusal(
            gettext("ClusterLab couldn't read that request. Reload the page and try again."), 400
        )


def _find_cutoff(lab: str, move: Move) -> Cutoff | None:
    """Return where the work to play ends, or None for the lab as the level opened."""
    if move.do == "try":
        return snapshots.take_cutoff(lab)
    if move.do != "why" or move.moment is None:
        return None
    now, (seq, at) = snapshots.take_cutoff(lab), move.moment
    return Cutoff(lab, min(seq, now.seq), min(at, now.at), [])


@job("practice.try", TRIES)
def work(name: str, pk: int, move: str, cutoff: str, is_protected: bool, language: str) -> None:
    """Play a move, and save a win."""
    parsed = msgspec.json.decode(move, type=Move)
    end = msgspec.msgpack.decode(bytes.fromhex(cutoff), type=Cutoff | None)
    saved = SavedWork.objects.filter(task=pk).select_related("task__attempt").first()
    # Others may be waiting for a deleted attempt's opening or preview. Their next request queues it again.
    if saved is None and parsed.do in ("opening", "preview"):
        return
    results.publish_parts(name, language, lambda: _play(saved, parsed, end, is_protected))
    if parsed.do == "opening":
        results.keep_opening(name)


def _play(
    saved: SavedWork | None, move: Move, cutoff: Cutoff | None, is_protected: bool
) -> Iterator[Json]:
    if saved is None or (cutoff and cutoff.lab != saved.task.link.lab_id):
        raise Refused("why-level-reset")
    row, start = saved.task, saved.start_snapshot
    lab = snapshots.rebuild(cutoff, saved)[0] if cutoff else None
    # Only a day's lab is ever the same as another one.
    memo = SHARED_MEMO if row.task.source == WEEK else NO_MEMO
    if lab:
        final: Snapshot | None = kind_of(row).prepare_try(row, lab)
    else:
        final = (
            reopen(row.task, start.genesis, move.shop, memo) if move.shop else _as_opening(start)
        )
    if final is None:
        yield {"trials": [], "steps": []}
        return
    level = LevelTry(row.task, start, final, memo)
    if move.do == "why":
        trial = level.find_trial(move.failure)
        steps = level.replay(trial).explain_outage() if trial else []
        yield {"steps": describe_story(steps, gettext)}
    elif cutoff and lab:
        moment = {"moment": (cutoff.seq + len(cutoff.waiting), cutoff.at)}
        yield from _judge(row, lab, level, move, is_protected, moment)
    elif move.shop:
        yield describe_preview(level, move.disaster)
    else:
        yield describe_opening(level, move.failure, is_protected)


def _judge(
    row: AttemptTask, lab: Lab, level: LevelTry, move: Move, is_protected: bool, moment: Json
) -> Iterator[Json]:
    first = None if move.part is None else level.run_first_trial(move.disaster)
    if first:
        yield from describe_progress(level, first, is_protected)
    report = describe_try(level, move.disaster, is_protected, shown=first)
    if level.grade.has_passed:
        _save_win(row, level.grade)
        report |= kind_of(row).keep_win(row, lab, level, move.disaster)
    yield report | moment


@transaction.atomic
def _save_win(row: AttemptTask, grade: Grade) -> None:
    """Keep a passing try's grade, unless an earlier try in the same attempt cost less."""
    this, definition = AttemptTask.objects.filter(pk=row.pk), row.task.definition
    stored = this.select_for_update().values_list("best_win", flat=True).first()
    wins = [msgspec.convert(stored, Grade), grade] if stored else [grade]
    best = min(wins, key=lambda each: cost_of(definition, each) or 0)
    this.update(best_win=msgspec.to_builtins(best))


def _as_opening(start: Snapshot) -> Snapshot:
    """Return the opening lab as the grader gets it. The report leaves out whatever is protected."""
    # Learners share an opening, and a restarted pod's name and timing depend on the date.
    lab = Snapshot(msgspec.structs.replace(start.genesis, born_at=CREATED_AT), start.content).thaw()
    lab.sessions.state.is_protected = msgspec.UNSET
    return Snapshot.take_uncompressed(lab)
