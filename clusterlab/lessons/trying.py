"""A lesson while it is being written: its page follows the files, and says what is wrong in them.

Only a site that `lesson try` has started does this.
"""

import zlib
from typing import Any

import msgspec
from django.conf import settings
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.views.decorators.http import require_http_methods

from clusterlab.labs import persons
from clusterlab.lessons import content, progress, rules
from clusterlab.lessons.models import Run
from clusterlab.lessons.reading import Lesson
from simulation.kernel.reasons import Refused

LAB, STEPS = "lab", "steps"
HOME = "-"
"""Stands for all lessons, where a name is asked for; no lesson is called so."""


def state_of(name: str) -> dict[str, Any]:
    """Return what a page compares with what it shows: its lesson's parts, and what is wrong.

    `lab`: what the labs begin with; `steps`: what happens; `words`: what is said.
    """
    problems, school = list(content.problems()), content.of_school()
    lesson = school.get(name)
    if lesson is None:
        titles = [(name, each.words) for name, each in school.items()]
        return {"words": _digest(titles), "problems": [str(each) for each in problems]}
    structure = lesson.structure
    setups = [structure.lab, *(step.lab for step in structure.steps)]
    if not any(each.file.partition("/")[0] == lesson.folder.name for each in problems):
        problems += rules.problems_of(lesson)
    return {
        LAB: _digest((setups, lesson.files)),
        STEPS: _digest(structure),
        "words": _digest(lesson.words),
        "problems": [str(each) for each in problems],
    }


def _digest(part: Any) -> int:
    return zlib.crc32(msgspec.json.encode(part))


def shown(name: str) -> dict[str, Any] | None:
    """Return what a lesson's page needs to follow its files, None where nobody writes."""
    return {"name": name, "state": state_of(name)} if settings.LESSONS_ARE_TRIED else None


def unread(request: HttpRequest, name: str) -> HttpResponse:
    """Show what is wrong with a lesson that cannot be read yet."""
    if not settings.LESSONS_ARE_TRIED or not content.problems():
        raise Http404
    return render(request, "unread.html", {"written": shown(name)})


@require_http_methods(["GET", "POST"])
def written(request: HttpRequest, name: str) -> HttpResponse:
    """Say how a lesson is written now; let its run go on with that (POST, with what has changed)."""
    if not settings.LESSONS_ARE_TRIED:
        raise Http404
    lesson, person = content.of_school().get(name), persons.person_of(request)
    if request.method == "POST" and lesson is not None and person is not None:
        changed = request.POST.getlist("changed")
        try:
            _renew(Run.objects.filter(person=person, lesson=name), lesson, LAB in changed)
        except Refused:
            # The lab's host has not kept the beginning of the step yet: the page asks again.
            return JsonResponse({}, status=409)
    return JsonResponse(state_of(name))


def _renew(runs: Any, lesson: Lesson, is_lab_new: bool) -> None:
    with transaction.atomic():
        run = runs.select_for_update(of=("self",)).first()
        if run is not None:
            progress.renew(run, lesson, is_lab_new)
            run.save()
