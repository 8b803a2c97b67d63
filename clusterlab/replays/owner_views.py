"""Views that record, preview, publish and withdraw a replay."""

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html
from django.utils.translation import get_language, gettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from clusterlab.accounts import visitors
from clusterlab.accounts.rate_limits import TOO_MANY, try_consume
from clusterlab.classroom.models import Classroom
from clusterlab.classroom.permissions import INSTRUCTOR
from clusterlab.classroom.views import join_url
from clusterlab.classroom.views.instructor import find_class
from clusterlab.classroom.views.pages import summarize_class
from clusterlab.courses.models import Course
from clusterlab.courses.views.pages import absolute_url
from clusterlab.jobs import queues
from clusterlab.labs.links import get_link_or_404
from clusterlab.replays import access, jobs, limits, packer, ready_made
from clusterlab.replays.forms import ChaptersForm, PublishForm
from clusterlab.replays.models import StoredReplay
from clusterlab.replays.transcript import is_free_class, is_free_lab
from clusterlab.replays.viewer_views import describe_missing, refuse
from clusterlab.runtime.models import Link

EMBED = '<iframe src="{}" title="{}" width="960" height="540" style="border:0;max-width:100%" allow="fullscreen"></iframe>'
PLAYABLE = (StoredReplay.DRAFT, StoredReplay.PUBLISHED)


@require_POST
def record_lab(request: HttpRequest, lab_id: str) -> HttpResponse:
    """Start recording a free lab for its owner."""
    link = get_link_or_404(request, lab_id)
    if link.role != Link.OWNER:
        return refuse(request, gettext("Only the lab’s owner can record a replay."), 403)
    if not is_free_lab(link.lab):
        return _refuse_graded(request)
    return _start(request, gettext("Kubernetes demo"), lab_id=link.lab_id)


@require_POST
def record_class(request: HttpRequest, id: str) -> HttpResponse:
    """Start recording a class for its instructor, or show the replay that they made after it ended."""
    room = find_class(request, id, INSTRUCTOR, "save")
    if not is_free_class(room):
        return _refuse_graded(request)
    made = access.list_owned(request).filter(room=room, status__in=PLAYABLE)
    if room.ended_at and (replay := made.filter(created_at__gte=room.ended_at).first()):
        return redirect("replay-share", replay.id)
    return _start(request, summarize_class(room, get_language())["title"], room=room)


def _refuse_graded(request: HttpRequest) -> HttpResponse:
    text = gettext(
        "Work from a lesson, a task or a class may be graded, so it can’t be recorded. Use a free lab instead."
    )
    return refuse(request, text, 403)


def _start(
    request: HttpRequest, title: str, lab_id: str = "", room: Classroom | None = None
) -> HttpResponse:
    if access.list_owned(request).count() >= limits.REPLAYS_MAX:
        text = gettext("You can keep up to {limit} replays. Delete one first.")
        return refuse(request, text.format(limit=limits.REPLAYS_MAX), 409)
    if not try_consume(request, "replay", limits.REPLAYS_PER_ADDRESS_PER_HOUR):
        text = gettext("You’ve recorded too many replays this hour. Try again later.")
        return refuse(request, text, TOO_MANY)
    titles = {get_language(): title[: limits.REPLAY_TITLE_CHARACTERS_MAX]}
    replay, token = StoredReplay(title=titles, room=room), ""
    if request.user.is_authenticated:
        replay.user = request.user
    else:
        replay.person, token = visitors.get_or_create_person(request)
    with transaction.atomic():
        replay.save()
        owner = f"person-{replay.person_id}" if token else f"user-{replay.user_id}"
        jobs.record.enqueue(replay.id, lab_id, id=replay.id, owner=owner)
    response = redirect("replay-share", replay.id)
    return visitors.set_person_cookie(response, token) if token else response


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def share(request: HttpRequest, id: str) -> HttpResponse:
    """Show a replay with its link, embed code and file. Its owner can edit, publish, withdraw or delete it."""
    # A job is deleted after it has stored its replay, so it has to be read first.
    job, replay = queues.find(id), access.list_owned(request).filter(id=id).first()
    if replay is None:
        return _share_published(request, id)
    if "delete" in request.POST:
        queues.cancel(id)
        replay.delete()
        return redirect("replays")
    if replay.status not in PLAYABLE:
        problem = _describe_problem(replay, is_queued=job is not None and not job.error)
        return _render(request, replay, is_owner=True, problem=problem)
    if "withdraw" in request.POST:
        _update(replay, status=StoredReplay.DRAFT, course=None)
        return redirect("replay-share", id)
    return _edit(request, replay)


def _edit(request: HttpRequest, replay: StoredReplay) -> HttpResponse:
    """Show the owner's form, or save it. Saving publishes the replay, unless the request has `download` or `save`."""
    form, course = PublishForm(request.POST), _find_course(request, replay)
    chapters = ChaptersForm(replay, request.POST)
    if request.method == "POST" and form.is_valid() and not chapters.errors:
        _update(replay, title={get_language(): form.cleaned_data["title"]}, **chapters.changes())
        if "download" in request.POST:
            return redirect("replay-file", replay.id)
        _save_settings(replay, form, course, publishes="save" not in request.POST)
        return redirect("replay-share", replay.id)
    response = _render(request, replay, is_owner=True, form=form, course=course, chapters=chapters)
    response.status_code = 400 if request.method == "POST" else 200
    return response


def _share_published(request: HttpRequest, id: str) -> HttpResponse:
    replay = access.find_playable(request, id)
    if bundled := ready_made.load_all().get(id):
        replay = StoredReplay(id=id, title=bundled.scene.title, status=StoredReplay.PUBLISHED)
    if replay is None or request.method == "POST":
        return refuse(request, describe_missing(), 404)
    return _render(request, replay)


def _find_course(request: HttpRequest, replay: StoredReplay) -> Course | None:
    """Return the course that a replay can be shown in, as long as its owner is on the staff."""
    if replay.course or not replay.room_id:
        return replay.course
    return Course.objects.filter(meetings__room=replay.room_id, staff__user=request.user).first()


def _save_settings(
    replay: StoredReplay, form: PublishForm, course: Course | None, publishes: bool
) -> None:
    status = StoredReplay.PUBLISHED if publishes else replay.status
    is_in_course = form.cleaned_data["is_in_course"] and status == StoredReplay.PUBLISHED
    _update(
        replay,
        status=status,
        allows_copies=form.cleaned_data["allows_copies"] and replay.checkpoints.exists(),
        course=course if is_in_course else None,
        is_for_course=form.cleaned_data["is_in_course"],
    )


def _update(replay: StoredReplay, **fields: object) -> None:
    StoredReplay.objects.filter(id=replay.id).update(viewed_on=timezone.localdate(), **fields)


def _describe_problem(replay: StoredReplay, is_queued: bool) -> str:
    if replay.status == StoredReplay.TOO_LONG:
        return packer.describe_limit(replay.reached_limit)
    if replay.status == StoredReplay.NO_HISTORY:
        return gettext(
            "This lab’s history was deleted or is from an earlier release, so it can’t be replayed."
        )
    if replay.status == StoredReplay.RECORDING and not is_queued:
        return gettext("The recording failed because of an error on the server. Try again.")
    return ""


def _render(request: HttpRequest, replay: StoredReplay, **context: object) -> HttpResponse:
    # A link opens in each viewer's language, and a slide stays in its author's.
    link = absolute_url(request, reverse("replay", args=[replay.id]))
    embed = format_html(EMBED, f"{link}?lang={get_language()}", str(replay))
    context |= {"replay": replay, "link": link, "embed": embed}
    context["is_local"] = not join_url.site_url(request)
    context["is_insecure"] = link.startswith("http:")
    return render(request, "replays/share.html", context)
