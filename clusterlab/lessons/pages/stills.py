"""Stills: pictures of a lesson's lab that go with review questions, endings and the review page.

A still is the same for every learner. The first request for one starts a process that renders all of the
lesson's stills into the state folder, so it slows down neither the web server nor the labs. Only one of these
processes runs at a time. Until a still is there, pages show the lesson's drawing.
"""

import contextlib
import gzip
import hashlib
import logging
import pickle
import re
import shutil
import subprocess
import sys
from functools import lru_cache
from pathlib import Path
from threading import Lock, Thread
from typing import Any

import msgspec
from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.template.loader import render_to_string
from django.views.decorators.http import require_safe

from clusterlab.content.lessons import registry
from clusterlab.content.lessons.registry import Lesson
from clusterlab.content.lessons.schema import ALWAYS, AUTO
from clusterlab.lessons.pages import home, still_renderer
from clusterlab.runtime.storage.disk_cache import engine_digest

log = logging.getLogger(__name__)

RENDER_TIMEOUT_S = 300
FINISHED = "finished"
"""The file that marks a folder as complete."""
PENDING = 202

_started: dict[Path, Thread] = {}
"""Threads stay here after they end, so a lesson that fails to render isn't tried again until it changes."""
_lock = Lock()


def describe_still(lesson: Lesson, position: str) -> dict[str, Any] | None:
    """Return where a page gets the still at a STEP/PHASE position, and how to draw it."""
    if (source := registry.edition_with(lesson, position)) is None:
        return None
    structure, (id, phase) = source.structure, position.split("/")
    step = structure.step(id)
    assert step is not None
    view = structure.view_of(step)
    is_settled = view.explanations == AUTO and step.is_settled(phase)
    return {
        **msgspec.structs.asdict(view),
        "url": f"/lesson/{lesson.name}/still/{position}?edition={source.edition}",
        "shows": structure.shows if step.shows is None else step.shows,
        "names": step.names,
        "light": getattr(getattr(step, phase), "light", []),
        "explains": is_settled or view.explanations == ALWAYS,
    }


@require_safe
def still(request: HttpRequest, name: str, step: str, phase: str) -> HttpResponse:
    """Return a still, or else the lesson's drawing. Status 202 means that the still may arrive later."""
    lesson = find_source(request, name, f"{step}/{phase}")
    folder = _root() / f"{lesson.name}_{lesson.edition}.{_digest(lesson)}"
    is_finished = (folder / FINISHED).exists()
    with contextlib.suppress(OSError):
        content = gzip.decompress(still_renderer.still_path(folder, step, phase).read_bytes())
        return HttpResponse(content, content_type="application/json")
    is_pending = not is_finished and _start_rendering(lesson, folder).is_alive()
    drawing = home.lesson_card(lesson, None, settings.LANGUAGE_CODE)["drawing"]
    markup = render_to_string("still_drawing.html", {"drawing": drawing})
    return JsonResponse({"drawing": markup}, status=PENDING if is_pending else 200)


def find_source(request: HttpRequest, name: str, position: str) -> Lesson:
    """Return the edition that a request for a still names, or else the newest one with that position."""
    lesson, number = registry.all_lessons().get(name), request.GET.get("edition", "")
    if lesson and re.fullmatch("[0-9]{1,3}", number):
        lesson = registry.find_edition(lesson, int(number))
    if lesson and (source := registry.edition_with(lesson, position)):
        return source
    raise Http404


def _root() -> Path:
    return Path(settings.STATE_DIR) / "stills"


@lru_cache(maxsize=64)
def _digest(lesson: Lesson) -> str:
    """Return a hash of everything that a lesson's stills depend on. Its text isn't part of that."""
    content = msgspec.json.encode((engine_digest(), lesson.structure, lesson.files))
    return hashlib.sha256(content).hexdigest()[:16]


def _start_rendering(lesson: Lesson, folder: Path) -> Thread:
    """Return the thread that waits for a lesson's stills, and start it if this is the first request."""
    with _lock:
        if folder not in _started:
            _started[folder] = Thread(target=_render, args=(lesson, folder), daemon=True)
            _started[folder].start()
        return _started[folder]


def _render(lesson: Lesson, folder: Path) -> None:
    # Windows has no such module, and has to get as far as the message that says what to use instead.
    import fcntl

    try:
        folder.parent.mkdir(exist_ok=True)
        with (folder.parent / "lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            # Another web server may have rendered them in the meantime.
            if not (folder / FINISHED).exists():
                _run_renderer(lesson, folder)
    except OSError as problem:
        log.warning("Could not store the stills of %s: %s", lesson.name, problem)


def _run_renderer(lesson: Lesson, folder: Path) -> None:
    for outdated in set(folder.parent.glob(f"{folder.stem}.*")) - {folder}:
        shutil.rmtree(outdated, ignore_errors=True)
        _started.pop(outdated, None)
    folder.mkdir(exist_ok=True)
    try:
        subprocess.run(
            [sys.executable, "-m", still_renderer.__name__, str(folder)],
            input=pickle.dumps(lesson),
            cwd=settings.BASE_DIR,
            timeout=RENDER_TIMEOUT_S,
            check=True,
        )
    except subprocess.SubprocessError as problem:
        log.warning("Could not render the stills of %s: %s", lesson.name, problem)
    else:
        (folder / FINISHED).touch()
