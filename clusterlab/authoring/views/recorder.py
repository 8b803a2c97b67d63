"""Views for making a task from a lab."""

import msgspec
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.utils.translation import gettext
from django.views.decorators.http import require_POST, require_safe

from clusterlab.authoring import jobs, recording
from clusterlab.authoring.models import AuthoredTask
from clusterlab.authoring.outline import Outline, write_checks, write_text
from clusterlab.authoring.storage import AuthoringError, require_size
from clusterlab.authoring.views.access import for_author, read_body
from clusterlab.classroom.views.check_options import start_listing
from clusterlab.content import limits
from clusterlab.content.tasks.schema import LEVELS, TOPICS
from clusterlab.practice.snapshots import Cutoff, take_cutoff
from clusterlab.runtime.models import Link


def _link(task: AuthoredTask) -> Link:
    link: Link | None = task.link
    if link is None:
        raise AuthoringError(gettext("This task’s lab no longer exists."))
    return link


def _now(task: AuthoredTask) -> Cutoff:
    return msgspec.structs.replace(take_cutoff(_link(task).lab_id), waiting=[])


def _start(task: AuthoredTask) -> Cutoff:
    if not task.start or task.start["lab"] != _link(task).lab_id:
        raise AuthoringError(gettext("Mark the start first."))
    return msgspec.convert(task.start, Cutoff)


def _end(task: AuthoredTask, seq: int) -> Cutoff:
    """Return where the author said that the solution ends, or the present if the start has moved past that."""
    now = _now(task)
    is_marked = task.start and task.start["seq"] < seq < now.seq
    return msgspec.structs.replace(now, seq=seq) if is_marked else now


@for_author
@require_safe
def show_lab(request: HttpRequest, task: AuthoredTask) -> HttpResponse:
    """Show the task's lab, with the guide beside it."""
    link, latest = _link(task), task.revisions.first()
    data = {
        "url": task.url,
        "outline": task.outline,
        "has_edits": latest is not None and not latest.is_recorded,
        "checks_max": limits.PICKED_CHECKS_MAX,
        "topics": {name: gettext(label) for name, label in TOPICS.items()},
        "levels": {name: gettext(label) for name, label in LEVELS.items()},
    }
    ws_path = f"/ws/lab/{link.lab_id}?k={link.secret}"
    context = {
        "lab_id": link.lab_id,
        "ws_path": ws_path,
        "role": link.role,
        "is_new": not task.start,
    }
    return render(request, "authoring/lab.html", context | {"data": data})


@for_author
@require_safe
def list_steps(request: HttpRequest, task: AuthoredTask) -> HttpResponse:
    """Return the first line of each recorded command up to `?end=`. `solution` is null until the start is marked."""
    end = request.GET.get("end", "")[:10]
    return _steps(task, int(end) if end.isdecimal() else 0)


def _steps(task: AuthoredTask, end_seq: int = 0) -> HttpResponse:
    end = _end(task, end_seq)
    seq = task.start["seq"] if task.start else end.seq
    # A journal entry's last line is the command, and any others prepare for it.
    lines = {
        each.seq: each.line.partition("\n")[0].split(" <<")[0]
        for each in recording.read_steps(end.lab, seq, end.seq)
    }
    setup = [each for each in lines.items() if each[0] <= seq]
    solution = [each for each in lines.items() if each[0] > seq] if task.start else None
    return JsonResponse({"setup": setup, "solution": solution, "end": end.seq})


@for_author
@require_POST
def mark_start(request: HttpRequest, task: AuthoredTask) -> HttpResponse:
    """Make the lab's current state the one that students start from."""
    task.start = msgspec.to_builtins(_now(task))
    task.save(update_fields=("start", "changed_at"))
    return _steps(task)


@for_author
@require_POST
def request_options(request: HttpRequest, task: AuthoredTask) -> HttpResponse:
    """Ask a worker for the checks that suit the solved lab."""
    return start_listing(request, _start(task), _now(task))


@for_author
@require_POST
def save_recording(request: HttpRequest, task: AuthoredTask) -> HttpResponse:
    """Generate the task's files from its lab and outline, and check them."""
    require_size(len(request.body))
    outline, start = read_body(request, Outline), _start(task)
    if rb"\u0000" in request.body:
        raise AuthoringError(gettext("Remove the control characters from the text."))
    # Report mistakes in the form now, instead of after the wait for a worker.
    write_text(outline, write_checks(outline))
    task.outline = msgspec.json.decode(request.body)
    task.save(update_fields=("outline",))
    jobs.start_check(task, (outline, start, _end(task, outline.end_seq)))
    return JsonResponse({})
