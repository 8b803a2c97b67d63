"""The jobs that replay a lab's history. Each leaves its result in Redis, as gzipped JSON."""

import gzip
from collections.abc import Callable

import msgspec
from django.utils.translation import gettext, override

from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import INTERACTIVE
from clusterlab.outages import limits
from clusterlab.outages.tickets import Ticket, read_ticket, sign_ticket
from clusterlab.runtime import keys
from clusterlab.runtime.labs.history import load_history
from clusterlab.runtime.models import Lab
from clusterlab.trace.limits import TRACE_COMMANDS_MAX
from simulation.kernel.reasons import Reason, Refused
from simulation.kernel.records import Json
from simulation.kernel.units import Instant
from simulation.kube.faults.repeats import list_repeats
from simulation.lab.lab import Lab as Universe
from simulation.rematch.match import judge, set_up
from simulation.rematch.report import describe_match, describe_verdict
from simulation.scenarios.runner import Snapshot, TooMuchWork
from simulation.trace.history import Playback
from simulation.why.sentences import put_into_words
from simulation.why.story import describe_story, tell_story

STORY, MATCH, VERDICT = "story", "match", "verdict"


def result_key(name: str) -> str:
    """Return the Redis key of a result."""
    return keys.recording(f"outage:{name}")


@job("outages.work", INTERACTIVE)
def work(name: str, task: str, lab: str, at: Instant, argument: str, language: str) -> None:
    """Do a task for a lab as it was at an instant."""
    with override(language):
        try:
            result = TASKS[task](Lab.objects.get(id=lab), at, argument)
        except TooMuchWork:
            result = {"error": put_into_words(Reason("chaos-too-much-work"), gettext)}
        except Refused as refused:
            result = {"error": put_into_words(refused.reason, gettext)}
    content = gzip.compress(msgspec.json.encode(result), compresslevel=3)
    keys.connection().set(result_key(name), content, ex=limits.OUTAGE_RESULT_KEPT_S)


def _tell_story(lab: Lab, at: Instant, about: str) -> Json:
    steps = tell_story(lambda since: load_history(lab, since, at, TRACE_COMMANDS_MAX), about, at)
    return {"steps": describe_story(steps, gettext)}


def _set_up_match(lab: Lab, at: Instant, actor: str) -> Json:
    world = _lab_at(lab, at).world
    outages = world.outages.outages if world.outages else []
    repeats = list_repeats(outages[-1], world.machines) if outages else []
    if not repeats:
        raise Refused("why-no-rematch")
    start = min(each.action.at for each in repeats)
    match = set_up(Snapshot.temporary(_lab_at(lab, start, before_commands=True)), repeats)
    ticket = sign_ticket(Ticket(actor, lab.id, start, match))
    return describe_match(match, gettext) | {"ticket": ticket, "at": start}


def _judge_try(lab: Lab, at: Instant, ticket: str) -> Json:
    match = read_ticket(ticket).match
    return describe_verdict(match, judge(match, Snapshot.temporary(_lab_at(lab, at))), gettext)


def _lab_at(lab: Lab, at: Instant, *, before_commands: bool = False) -> Universe:
    history = load_history(lab, at, at, TRACE_COMMANDS_MAX)
    if history is None:
        raise Refused("why-no-rematch")
    return Playback(history).play_to(at, before_commands=before_commands)


TASKS: dict[str, Callable[[Lab, Instant, str], Json]] = {
    STORY: _tell_story,
    MATCH: _set_up_match,
    VERDICT: _judge_try,
}
