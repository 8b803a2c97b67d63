"""The list of an author's tasks, and the three ways to add one."""

from django.conf import settings
from django.db import transaction
from django.db.models import OuterRef, Subquery
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.utils.translation import get_language, gettext
from django.views.decorators.http import require_POST, require_safe

from clusterlab.accounts.rate_limits import admit_lab
from clusterlab.authoring import folders, jobs, limits, storage
from clusterlab.authoring.models import AuthoredTask, Revision
from clusterlab.authoring.views.access import for_author
from clusterlab.classroom.views import flash
from clusterlab.content.tasks import registry
from clusterlab.content.tasks.schema import Task
from clusterlab.labs.gallery import STARTING_POINTS
from clusterlab.runtime.labs import lifecycle
from clusterlab.transactions import restartable
from simulation.scenarios import catalogue

UNSUITABLE = (catalogue.LARGE, "servers", *catalogue.REAL_TIME)
"""These are too large to copy for every check, have no cluster, or change before the author does anything."""
CLUSTERS = {name: each for name, each in STARTING_POINTS.items() if name not in UNSUITABLE}


@for_author
@require_safe
def list_tasks(request: HttpRequest) -> HttpResponse:
    """List the author's tasks. `?copy=NAME` preselects a task to copy."""
    own = AuthoredTask.objects.filter(author=request.user)
    latest = Revision.objects.filter(task=OuterRef("pk"))[:1]
    tasks = own.annotate(
        latest=Subquery(latest.values("pk")), is_recorded=Subquery(latest.values("is_recorded"))
    )
    titles = {n: each.texts[get_language()].title for n, each in _list_copyable().items()}
    context = {
        "tasks": [each for each in tasks if not each.deleted_at],
        "deleted": [each for each in tasks if each.deleted_at],
        "days": limits.DELETED_TASK_KEPT_DAYS,
        "clusters": CLUSTERS.values(),
        "public": sorted(titles.items(), key=lambda pair: pair[1]),
        "upload_bytes": limits.AUTHORED_BYTES_MAX,
        "flash": flash.take(request),
    }
    return render(request, "authoring/tasks.html", context)


@for_author
@require_POST
def record_task(request: HttpRequest) -> HttpResponse:
    """Add a task, and open a lab to record it in."""
    scenario = request.POST.get("scenario", "")
    if scenario not in CLUSTERS:
        raise storage.AuthoringError(gettext("Choose a starting point."))
    require_lab(request)
    content = catalogue.free_lab_content(scenario)
    with transaction.atomic():
        task = storage.create_task(request.user)
        task.link = lifecycle.open_lab(scenario, content=content)
        task.save()
    return redirect(f"{task.url}/lab")


def require_lab(request: HttpRequest) -> None:
    """Raise AuthoringError unless the author may open another lab."""
    if admit_lab(request, "lab", settings.LABS_PER_HOUR):
        raise storage.AuthoringError(
            gettext("The server can’t open another lab right now. Try again later.")
        )


def _list_copyable() -> dict[str, Task]:
    """Return the public tasks, apart from the jobs, whose files come from each other."""
    return {name: task for name, task in registry.listed_tasks().items() if not task.shop_job}


@for_author
@require_POST
def copy_task(request: HttpRequest) -> HttpResponse:
    """Add a private copy of a public task."""
    name = request.POST.get("task", "")
    folder = registry.find_folder(name) if name in _list_copyable() else None
    if folder is None:
        raise storage.AuthoringError(gettext("Choose a task to copy."))
    return _add(request, folders.copy_folder(folder), name)


@for_author
@require_POST
def import_task(request: HttpRequest) -> HttpResponse:
    """Add a task from uploaded files."""
    return _add(request, folders.read_uploads(request.FILES.getlist("files")))


@restartable
def _add(request: HttpRequest, files: dict[str, str], copied_from: str = "") -> HttpResponse:
    with transaction.atomic():
        task = storage.create_task(request.user, copied_from)
        storage.add_revision(task, files)
        jobs.start_check(task)
    return redirect(task.url)


@for_author
@require_POST
def delete_task(request: HttpRequest, task: AuthoredTask) -> HttpResponse:
    """Stop offering a task. Assignments that already have it keep working."""
    task.deleted_at = timezone.now()
    task.save(update_fields=("deleted_at",))
    return redirect("authored-tasks")


@for_author
@require_POST
def restore_task(request: HttpRequest, task: AuthoredTask) -> HttpResponse:
    """Undo a deletion."""
    task.deleted_at = None
    task.save(update_fields=("deleted_at",))
    return redirect("authored-tasks")
