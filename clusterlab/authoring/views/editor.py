"""A task's page: its files, the result of Check, and a preview."""

from typing import Any

import msgspec
from django.db import transaction
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.utils.http import content_disposition_header
from django.utils.text import slugify
from django.utils.translation import get_language, gettext
from django.views.decorators.http import require_POST, require_safe

from clusterlab.accounts import visitors
from clusterlab.authoring import folders, jobs, registry, storage
from clusterlab.authoring.models import AuthoredTask
from clusterlab.authoring.views.access import for_author, read_body
from clusterlab.authoring.views.task_list import require_lab
from clusterlab.classroom.library import check_jobs
from clusterlab.content.tasks.check_text import describe_checks
from clusterlab.content.tasks.registry import new_seed
from clusterlab.jobs.responses import report_place
from clusterlab.practice import attempts
from clusterlab.practice.models import PRACTICE
from clusterlab.transactions import restartable
from simulation.scenarios.script import is_wait


class Edit(msgspec.Struct):
    """The editor's files, and the number of the revision that they replace."""

    files: dict[str, str]
    base: int


@for_author
@require_safe
def edit_task(request: HttpRequest, task: AuthoredTask) -> HttpResponse:
    """Show a task's files. `?revision=N` puts an earlier revision in the editor."""
    revisions = list(task.revisions.defer("files", "problems"))
    if not revisions:
        return redirect(f"{task.url}/lab")
    shown = next(
        (e for e in revisions if str(e.number) == request.GET.get("revision")), revisions[0]
    )
    data = {
        "url": task.url,
        "files": shown.files,
        "shown": shown.number,
        "base": revisions[0].number,
    }
    return render(
        request, "authoring/editor.html", {"task": task, "revisions": revisions, "data": data}
    )


@for_author
@require_POST
@restartable
def save_files(request: HttpRequest, task: AuthoredTask) -> HttpResponse:
    """Save the editor's files, and check them."""
    edit = read_body(request, Edit)
    with transaction.atomic():
        revision = storage.add_revision(task, edit.files, edit.base)
        jobs.start_check(task)
    return JsonResponse({"base": revision.number})


@for_author
@require_safe
def read_result(request: HttpRequest, task: AuthoredTask) -> HttpResponse:
    """Return the result of the latest Check, or status 202 while it runs."""
    job = check_jobs.find(task.author_id, task.job)
    if job and job.ended_at is None:
        return report_place(job)
    task.refresh_from_db()
    latest = task.revisions.first()
    error = job and job.result and msgspec.json.decode(job.result)["error"]
    if error or latest is None or latest.problems is None:
        return JsonResponse({"error": error or check_jobs.why_unfinished(job)})
    has_passed = all(each["severity"] != "error" for each in latest.problems)
    roles = request.user.course_roles.filter(course__deleted_at=None).select_related("course")
    return JsonResponse(
        {
            "problems": latest.problems,
            "published": task.published and task.published.number,
            "preview": _preview(task) if has_passed else None,
            "courses": [
                {"title": e.course.title, "url": f"{e.course.url}/assignments/new?task={task.name}"}
                for e in roles
                if e.is_instructor
            ],
        }
    )


def _preview(task: AuthoredTask) -> dict[str, Any] | None:
    for sample in registry.sample_tasks([task.name]):
        text = sample.texts[get_language()]
        return {
            "title": text.title,
            "paragraphs": text.task.text,
            "requirements": text.task.items,
            "checks": describe_checks(sample, None, get_language()),
            "solution": [each for each in sample.definition.solution if not is_wait(each)],
        }
    return None


@for_author
@require_POST
def try_task(request: HttpRequest, task: AuthoredTask) -> HttpResponse:
    """Start a practice attempt, in which the author sees what a student would."""
    variant = registry.find_task(task.name, new_seed())
    if variant is None:
        raise storage.AuthoringError(gettext("Save and check this task first."))
    require_lab(request)
    person, token = visitors.get_or_create_person(request)
    attempt = attempts.start_attempt(person, PRACTICE, [variant])
    return visitors.set_person_cookie(redirect(attempts.resume_url(attempt)), token)


@for_author
@require_safe
def export_task(request: HttpRequest, task: AuthoredTask) -> HttpResponse:
    """Download the latest revision as a task folder in a ZIP archive."""
    latest = task.revisions.first()
    if latest is None:
        raise storage.AuthoringError(gettext("Save and check this task first."))
    # The prefix makes any title a valid folder name that doesn't replace a bundled task.
    name = "task-" + (slugify(task.title).replace("_", "-")[:60] or task.id)
    headers = {"Content-Disposition": content_disposition_header(True, f"{name}.zip")}
    return HttpResponse(
        folders.write_archive(name, latest.files), "application/zip", headers=headers
    )
