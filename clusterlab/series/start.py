"""Opens a day or a job: continues the learner's attempt, or starts one from their shop."""

from urllib.parse import urlencode

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext
from django.views.decorators.http import require_POST

from clusterlab.accounts import visitors
from clusterlab.accounts.models import Person
from clusterlab.content.tasks.schema import Task
from clusterlab.content.tasks.shop_file import SHOP_FILE
from clusterlab.practice import actions, attempts
from clusterlab.practice.models import PRACTICE, Attempt, AttemptTask
from clusterlab.practice.views import refusal_page
from clusterlab.series import progress
from clusterlab.series.catalog import WEEK, Step, find_step


@require_POST
def start_day(request: HttpRequest) -> HttpResponse:
    """Open the day that a form names."""
    fields, step = request.POST, find_step(request.POST.get("day", ""))
    if step is None or step.series is not WEEK:
        message = gettext("There’s no such day. Choose one from the week.")
        return refusal_page(request, actions.Refusal(message, 404))
    targets = WEEK.day_of(step).file.disaster.each
    options = {"off": fields["off"]} if fields.get("off") in targets else {}
    return open_step(request, step, fields.get("shop") == "known", urlencode(options))


def open_step(request: HttpRequest, step: Step, wants_known: bool, query: str = "") -> HttpResponse:
    """Redirect to the learner's attempt at a step, or explain why there can't be one."""
    person = visitors.get_person(request)
    task = progress.carry_over(person, step, step.series.build_task(step), wants_known)
    try:
        actions.require_no_exam(person)
        if (attempt := _find_attempt(person, step, task)) is None:
            actions.require_room(request)
    except actions.Refusal as refusal:
        return refusal_page(request, refusal)
    person, token = visitors.get_or_create_person(request)

    # A simultaneous request may have started it already.
    attempt = attempt or attempts.start_attempt(
        person, PRACTICE, [task], admit=lambda locked: _find_attempt(locked, step, task)
    )
    url = f"{attempts.resume_url(attempt)}?{query}".rstrip("?")
    return visitors.set_person_cookie(redirect(url), token)


def _find_attempt(person: Person | None, step: Step, task: Task) -> Attempt | None:
    """Return the attempt to continue instead of starting `task`. One that was only looked at needs an up-to-date file."""

    def is_current(row: AttemptTask) -> bool:
        return bool(
            row.task.files[SHOP_FILE] == task.files[SHOP_FILE] or row.task.origin == progress.CHOSEN
        )

    rows = progress.annotate_rows(person, step.series).filter(name=step.task_name)
    rows = rows.filter(won_shop="") if task.origin == progress.CHOSEN else rows
    row = progress.find_open_row(rows, step, is_current)
    return row and row.attempt
