"""Views for Why? and the rematch. Any link can ask why, but only a free lab's owner can have a rematch."""

from typing import Annotated, Literal

import msgspec
from django.conf import settings
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.utils.translation import get_language, gettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST

from clusterlab.accounts import rate_limits, visitors
from clusterlab.classroom.live import lab_control
from clusterlab.classroom.views.present import may_rewrite_history
from clusterlab.labs.client_json import decode_json
from clusterlab.labs.links import get_link_or_404
from clusterlab.labs.masked_responses import masks_secrets
from clusterlab.labs.results import refuse
from clusterlab.lessons.pages.next_steps import choose_next_step
from clusterlab.runtime.labs import forks, lifecycle, what_if
from clusterlab.runtime.models import Lab, Link
from clusterlab.why import jobs, limits
from clusterlab.why.tickets import Ticket, read_ticket
from simulation.kernel.reasons import Refused
from simulation.why.sentences import render_sentence

Moment = Annotated[int, msgspec.Meta(ge=0)] | None


class Question(msgspec.Struct):
    """A request for the steps of Why?. The page repeats it, with the same ID, until they're ready."""

    id: str
    about: Annotated[
        str, msgspec.Meta(pattern=r"^[\w./:-]+$", max_length=limits.STORY_SUBJECT_LENGTH_MAX)
    ]
    at: Moment = None
    wait: bool = False
    """Whether the server may hold the request for a moment, instead of responding with 202."""


class Move(msgspec.Struct):
    """A step of a rematch. "plan" returns the ticket that the others need."""

    id: str
    do: Literal["plan", "start", "try", "return"]
    ticket: str = ""
    at: Moment = None


@never_cache
@require_POST
@masks_secrets
def why(request: HttpRequest, lab_id: str) -> HttpResponse:
    """Return the steps that led to a caption's subject. There are none if it has no story."""
    link = get_link_or_404(request, lab_id)
    try:
        question = decode_json(request.body, Question)
    except msgspec.DecodeError as problem:
        return refuse(str(problem), 400)
    return jobs.respond(link, question.id, jobs.STORY, question.about, question.at, question.wait)


@never_cache
@require_POST
def rematch(request: HttpRequest, lab_id: str) -> HttpResponse:
    """Plan a rematch, go back to before its failure, judge a try, or return to the first try."""
    link = get_link_or_404(request, lab_id)
    if not may_rewrite_history(link):
        return refuse(gettext("You can only repeat a failure in your own free lab."), 403)
    try:
        move = decode_json(request.body, Move)
        if move.do == "plan":
            return jobs.respond(link, move.id, jobs.MATCH, link.actor, move.at)
        ticket = read_ticket(move.ticket)
        if ticket.actor != link.actor:
            raise Refused("why-no-rematch")
        if move.do == "try":
            return jobs.respond(link, move.id, jobs.VERDICT, move.ticket)
        # If the link has already moved, this request is a repeat.
        if link.lab_id == lab_id:
            if status := rate_limits.admit_lab(request, "lab", settings.LABS_PER_HOUR):
                return refuse(
                    gettext("No more labs can be opened right now. Try again later."), status
                )
            _move_links(link, _fork(ticket, is_before_failure=move.do == "start"))
    except msgspec.DecodeError as problem:
        return refuse(str(problem), 400)
    except Refused as refused:
        return refuse(render_sentence(refused.reason, gettext), 409)
    person = visitors.get_person(request)
    step = msgspec.to_builtins(choose_next_step(person, get_language()))
    return JsonResponse({"lab": link.lab_id, "next_step": step})


def _fork(ticket: Ticket, *, is_before_failure: bool) -> Link:
    first, fork = Lab.objects.filter(id=ticket.lab).first(), None
    if first is not None and is_before_failure:
        source, _ = forks.find_ancestor_at(first, ticket.at)
        # A script's action comes later than its command, and a paused lab's commands share an instant.
        command = source.journal.filter(at__lte=ticket.at).order_by("-at", "seq").first()
        fork = command and what_if.fork_before(command)
    elif first is not None:
        fork = forks.copy_lab(first)
    if fork is None:
        raise Refused("why-no-rematch")
    return fork


def _move_links(link: Link, fork: Link) -> None:
    """The fork runs, because a change takes lab time, and would seem to do nothing in a paused lab."""
    lab_control.send_scene(fork, {"pace": {"mode": "auto", "paused": False}})
    lifecycle.replace_lab(link.lab_id, fork.lab)
    link.refresh_from_db()
