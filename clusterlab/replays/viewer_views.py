"""Views for a replay's audience: the list, the player, the file, and Try it from here."""

from contextlib import suppress

import msgspec
from django.conf import settings
from django.db import DatabaseError, transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils import timezone
from django.utils.http import content_disposition_header
from django.utils.text import slugify
from django.utils.translation import get_language, gettext, override
from django.views.decorators.cache import cache_control, never_cache
from django.views.decorators.clickjacking import xframe_options_exempt
from django.views.decorators.http import conditional_page, require_http_methods, require_safe

from clusterlab.accounts import visitors
from clusterlab.accounts.rate_limits import admit_lab
from clusterlab.practice.attempts import running_exam
from clusterlab.replays import access, jobs, packer, ready_made
from clusterlab.replays.models import ReplayCheckpoint, StoredReplay
from clusterlab.runtime.labs import forks, lifecycle
from clusterlab.runtime.models import Lab, Link
from clusterlab.runtime.storage.retention import without_waiting
from simulation.lab.genesis import ENGINE, Genesis

ACCEPTED = 202


def refuse(request: HttpRequest, text: str, status: int) -> HttpResponse:
    """Return a page that explains why something didn't work."""
    return render(request, "replays/refusal.html", {"text": text}, status=status)


def describe_missing() -> str:
    """Return the message for an unknown replay, which is also the one for someone else's draft."""
    return gettext("This replay isn’t available. Its owner may have withdrawn it.")


@never_cache
@require_safe
def list_replays(request: HttpRequest) -> HttpResponse:
    """List the visitor's own replays."""
    return render(request, "replays/list.html", {"own": access.list_owned(request)})


@xframe_options_exempt
@cache_control(private=True, no_cache=True)
@require_safe
def play(request: HttpRequest, id: str, is_file: bool = False) -> HttpResponse:
    """Return a replay's page, which any site may frame, or its file."""
    asked = request.GET.get("lang")
    with override(asked if asked in dict(settings.LANGUAGES) else get_language()):
        replay = access.find_playable(request, id)
        bundled = ready_made.load_all().get(id)
        if bundled and not (replay and replay.source == bundled.source):
            job = jobs.record_ready_made.enqueue(id, priority=-1)
            if replay is None and not job.error:
                return _render_message(gettext("Recording the replay…"), ACCEPTED)
        if replay is None:
            return _render_message(describe_missing(), 404)
        if replay.status == StoredReplay.DRAFT and running_exam(visitors.get_person(request)):
            return _render_message(gettext("Your drafts aren’t available during an exam."), 409)
        _record_view(replay)
        page = _render_player(replay, is_file)
        response = conditional_page(lambda _: page)(request)
        # A 304 replaces the cached headers, and the site's usual policy would block the player.
        response["Content-Security-Policy"] = page["Content-Security-Policy"]
        return response


def _render_message(text: str, status: int) -> HttpResponse:
    context = {"text": text, "language": get_language(), "is_waiting": status == ACCEPTED}
    headers = {"Content-Security-Policy": "default-src 'self'; style-src 'self' 'unsafe-inline'"}
    html = render_to_string("replays/message.html", context)
    return HttpResponse(html, status=status, headers=headers)


def _render_player(replay: StoredReplay, is_file: bool) -> HttpResponse:
    content, language = msgspec.msgpack.decode(replay.content, type=packer.Content), get_language()
    try_url = reverse("replay-try", args=[replay.id]) if replay.allows_copies else ""
    html, policy = packer.pack(content, str(replay), language, "" if is_file else try_url)
    headers = {"Content-Security-Policy": policy, "Content-Language": language}
    if is_file:
        name = slugify(str(replay), allow_unicode=True) or "replay"
        headers["Content-Disposition"] = content_disposition_header(True, f"{name}.html")
    return HttpResponse(html, headers=headers)


def _record_view(replay: StoredReplay) -> None:
    if replay.viewed_on < (today := timezone.localdate()):
        with suppress(DatabaseError), without_waiting():
            StoredReplay.objects.filter(id=replay.id).update(viewed_on=today)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def try_from(request: HttpRequest, id: str) -> HttpResponse:
    """Open a copy of a replay's lab. The player has no cookies, so it links to a form here."""
    replay = access.find_playable(request, id)
    if replay is None or not replay.allows_copies:
        return refuse(request, describe_missing(), 404)
    chapter, at = (request.GET.get(name, "0") for name in ("chapter", "at"))
    is_valid = all(each.isdecimal() and len(each) < 18 for each in (chapter, at))
    checkpoint = replay.checkpoints.filter(chapter__lte=int(chapter)).last() if is_valid else None
    if checkpoint is None:
        return refuse(request, gettext("That moment can’t be replayed. Choose another one."), 400)
    if request.method != "POST":
        return render(request, "replays/try.html", {"replay": replay})
    if status := admit_lab(request, "lab", settings.LABS_PER_HOUR):
        text = gettext("No more labs can be opened right now. Try again later.")
        return refuse(request, text, status)
    link = _open_copy(checkpoint, int(at))
    person, token = visitors.get_or_create_person(request)
    visitors.record_owner(person, link)
    return visitors.set_person_cookie(redirect(f"/lab/{link.lab_id}?k={link.secret}"), token)


def _open_copy(checkpoint: ReplayCheckpoint, at: int) -> Link:
    """Open a paused lab. Its host runs it up to `at`, unless an update has changed the rules since."""
    genesis, content = msgspec.convert(checkpoint.genesis, Genesis), bytes(checkpoint.content)
    with transaction.atomic():
        lab = forks.create_from_checkpoint(genesis, content, checkpoint.at, pace={"paused": True})
        if genesis.engine == ENGINE and at > checkpoint.at:
            Lab.objects.filter(id=lab.id).update(reached=min(at, checkpoint.until))
        link = lifecycle.create_links(lab)
    lifecycle.request_host(lab)
    return link
