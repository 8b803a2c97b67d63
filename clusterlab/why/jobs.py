"""The jobs behind Why? and the rematch, which replay a lab's history."""

from collections.abc import Callable

from django.http import HttpResponse
from django.utils.translation import get_language, gettext

from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import HEAVY, INTERACTIVE, Job
from clusterlab.labs import results
from clusterlab.runtime.labs.forks import present_time
from clusterlab.runtime.labs.history import load_history
from clusterlab.runtime.models import Lab, Link
from clusterlab.trace.limits import TRACE_COMMANDS_MAX
from clusterlab.why.tickets import Ticket, read_ticket, sign_ticket
from simulation.kernel.reasons import Refused
from simulation.kernel.records import Json
from simulation.kernel.units import Instant
from simulation.kube.faults.repeats import list_repeatable_actions
from simulation.lab.lab import Lab as Universe
from simulation.rematch.match import judge_attempt, set_up_match
from simulation.rematch.report import describe_match, describe_verdict
from simulation.scenarios.catalogue import LARGE
from simulation.scenarios.runner import Snapshot
from simulation.trace.history import Playback
from simulation.why.story import build_story, describe_story

STORY, MATCH, VERDICT = "story", "match", "verdict"


def respond(
    link: Link,
    request_id: str,
    task: str,
    argument: str,
    at: Instant | None = None,
    waits: bool = False,
) -> HttpResponse:
    """Have a task done for a moment of a lab, which by default is the present of the first request."""
    lab = link.lab

    def enqueue(name: str) -> Job:
        latest = lab.journal.order_by("seq").last()
        now = max(present_time(lab), latest.at if latest else 0)
        queue = HEAVY if lab.scenario == LARGE or task == VERDICT else INTERACTIVE
        arguments = (
            name,
            task,
            lab.id,
            now if at is None else min(at, now),
            argument,
            get_language(),
        )
        return work.enqueue(*arguments, id=name, owner=link.actor, queue=queue)

    return results.respond(
        link.actor, (task, lab.id, request_id, argument, at), enqueue, waits=waits
    )


@job("why.replay", INTERACTIVE)
def work(name: str, task: str, lab: str, at: Instant, argument: str, language: str) -> None:
    """Do a task for a lab as it was at an instant."""
    results.publish(name, language, lambda: TASKS[task](Lab.objects.get(id=lab), at, argument))


def _tell_story(lab: Lab, at: Instant, about: str) -> Json:
    steps = build_story(lambda since: load_history(lab, since, at, TRACE_COMMANDS_MAX), about, at)
    return {"steps": describe_story(steps, gettext)}


def _set_up_match(lab: Lab, at: Instant, actor: str) -> Json:
    world = _lab_at(lab, at).world
    outages = world.outages.outages if world.outages else []
    repeats = list_repeatable_actions(outages[-1], world.machines) if outages else []
    if not repeats:
        raise Refused("why-no-rematch")
    start = min(each.action.at for each in repeats)
    match = set_up_match(
        Snapshot.take_uncompressed(_lab_at(lab, start, before_commands=True)), repeats
    )
    ticket = sign_ticket(Ticket(actor, lab.id, start, match))
    return describe_match(match, gettext) | {"ticket": ticket, "at": start}


def _judge_try(lab: Lab, at: Instant, ticket: str) -> Json:
    match = read_ticket(ticket).match
    return describe_verdict(
        match, judge_attempt(match, Snapshot.take_uncompressed(_lab_at(lab, at))), gettext
    )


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
