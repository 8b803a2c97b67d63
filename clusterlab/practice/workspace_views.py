"""View for the page where a learner works on a task."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import get_language
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from clusterlab.content.tasks.check_text import describe_required
from clusterlab.content.tasks.survival import rules_of
from clusterlab.practice import attempts, coursework
from clusterlab.practice.kinds import kind_of
from clusterlab.practice.level_data import describe_level
from clusterlab.practice.models import EXAM, PRACTICE
from simulation.kernel.records import Json


@require_safe
@never_cache
def show_task(request: HttpRequest, id: str, number: int) -> HttpResponse:
    """Show a task beside its lab. The page connects to the lab once a worker has prepared it."""
    attempt = attempts.find_attempt(request, id)
    if attempt.finished_at:
        return redirect("attempt-results", attempt.id)
    current = attempts.open_task(attempt, number)
    kind = kind_of(current)
    if own_page := kind.show(request, current):
        return own_page
    language = get_language()
    task = current.task
    text = task.texts[language]
    # Practice lists all of its checks beside the task.
    required = [] if attempt.mode == PRACTICE else describe_required(task, language)
    assigned = coursework.hooks.find(attempt)
    page: Json = {
        "url": request.path,
        "state": attempts.state(current, language),
        "task": {
            "title": text.title,
            "paragraphs": text.task.text,
            "requirements": [*text.task.items, *required],
            "minutes": task.definition.minutes,
            "language": task.only_in or language,
            "view": "nodes" if current.topic == "cluster" else "apps",
            "job": task.shop_job,
            "origin": "",
            "file": next(iter(task.definition.files), "") if kind.opens_file else "",
            "has_chaos_test": attempt.mode == PRACTICE and rules_of(task.definition) is not None,
            "is_protected": bool(current.withheld.cause),
            "is_assigned": assigned is not None,
            "homework_url": "" if assigned else coursework.hooks.homework_url(request, task.name),
        },
    }
    template = "workspace_exam.html" if attempt.mode == EXAM else "workspace.html"
    if attempts.is_on_stage(current):
        template, page["level"] = "level.html", describe_level(task, language)
        page["task"]["has_chaos_test"] = False
    context = {"mode": attempt.mode, "page": page, "assigned": assigned}
    kind.extend_page(current, context)
    return render(request, f"practice/{template}", context)
