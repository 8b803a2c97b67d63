"""The gallery's own web server. It needs no database, and the site has neither its routes nor its bundle."""

import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import Any

import msgspec
from django.http import Http404, HttpRequest, HttpResponse
from django.template import engines
from django.test import RequestFactory
from django.urls import URLPattern, URLResolver, path, re_path
from django.urls.resolvers import RegexPattern
from django.utils.translation import override
from django.views.static import serve

from clusterlab import urls
from clusterlab.accounts.models import Person
from clusterlab.content.lessons.loader import PROJECT, Lesson
from clusterlab.content.lessons.registry import all_lessons, edition_with
from clusterlab.lessons.models import Run
from clusterlab.lessons.pages.lesson_page import serialize_lesson, serialize_run
from clusterlab.lessons.pages.stills import find_source
from tools.gallery.hard_cases import CASES, record_case
from tools.gallery.recorder import ensure_recording, load_recording
from tools.vendor import ROOT, ensure_node

SITE_ROUTES = ("glossary", "words-script", "terminal", "schema")
"""The site's routes that only serve translations and schemas."""
BUNDLE_SCRIPT = """require("esbuild").buildSync({
  entryPoints: ["static/js/pages/gallery/main.tsx"], outdir: process.argv[1], bundle: true, format: "esm", target: "es2022", splitting: true,
})"""


@contextmanager
def serve_gallery(port: int = 0, first_routes: Sequence[URLPattern] = ()) -> Iterator[str]:
    """Bundle the gallery, serve it on this computer only, and yield its URL.

    `first_routes` can serve other screens than the recorded ones.
    """
    # Loading the lessons takes seconds, which the first request shouldn't wait for.
    all_lessons()
    with tempfile.TemporaryDirectory() as bundle:
        subprocess.run([ensure_node() / "node", "-e", BUNDLE_SCRIPT, bundle], cwd=ROOT, check=True)
        routes = [
            *first_routes,
            re_path(r"^(en|ko)/$", _page),
            re_path(r"^(en|ko)/([\w-]+)\.json$", _screens),
            path("lesson/<str:name>/still/<path:position>", _still),
            path("stage/<str:name>.json", _hard_case),
            path("bundle/<path:path>", serve, {"document_root": bundle}),
            path("static/<path:path>", serve, {"document_root": ROOT / "static"}),
            *(each for each in urls.urlpatterns if getattr(each, "name", "") in SITE_ROUTES),
        ]
        handler = partial(_Handler, URLResolver(RegexPattern("^/"), routes))
        with ThreadingHTTPServer(("127.0.0.1", port), handler) as server:
            Thread(target=server.serve_forever, daemon=True).start()
            try:
                yield f"http://127.0.0.1:{server.server_port}"
            finally:
                server.shutdown()


class _Handler(BaseHTTPRequestHandler):
    def __init__(self, resolver: URLResolver, *arguments: Any) -> None:
        self.resolver = resolver
        super().__init__(*arguments)

    def do_GET(self) -> None:
        request = RequestFactory().get(self.path)
        try:
            match = self.resolver.resolve(request.path)
            response = match.func(request, *match.args, **match.kwargs)
        except Http404:
            response = HttpResponse(status=404)
        self.send_response(response.status_code)
        self.send_header("Content-Type", response["Content-Type"])
        self.end_headers()
        self.wfile.writelines(response)

    def log_message(self, format: str, *args: Any) -> None:
        pass


def _page(request: HttpRequest, language: str) -> HttpResponse:
    template = engines["django"].from_string(Path(__file__).with_name("page.html").read_text())
    lessons = {name: list(lesson.positions()) for name, lesson in all_lessons().items()}
    with override(language):
        context = {"lessons": lessons, "cases": list(CASES), "LANGUAGE_CODE": language}
        return HttpResponse(template.render(context))


def _hard_case(request: HttpRequest, name: str) -> HttpResponse:
    if name not in CASES:
        raise Http404
    return _json(record_case(name))


def _screens(request: HttpRequest, language: str, name: str) -> HttpResponse:
    lesson = _find_lesson(name)
    recording = load_recording(lesson)
    # A review question shows another lesson's picture. Record it now, so that the screen doesn't time out.
    for step in lesson.structure.steps:
        if step.recall and (source := all_lessons().get(step.recall.about.partition("/")[0])):
            ensure_recording(edition_with(source, step.recall.about.partition("/")[2]) or source)
    with override(language):
        screens = {
            position: {**frame, "run": _run_state(lesson, position, recording["values"], language)}
            for position, frame in recording["frames"].items()
        }
        return _json({"lesson": serialize_lesson(lesson, language), "screens": screens})


def _run_state(lesson: Lesson, position: str, values: Any, language: str) -> dict[str, Any]:
    step, phase, stop, *_ = f"{position}/".split("/")
    run = Run(
        person=Person(pk=0), lesson=lesson.name, step=step, phase=phase, stop=stop, values=values
    )
    # Outside the courses, a review question doesn't ask the database which lessons were skipped.
    state = serialize_run(run, msgspec.structs.replace(lesson, source=PROJECT), language)
    work = {"visited": [], "files": {}, "file_copies": {}}
    return state | work | {"lab": {"id": lesson.name, "ws": "/recorded"}}


def _still(request: HttpRequest, name: str, position: str) -> HttpResponse:
    return _json(load_recording(find_source(request, name, position))["frames"][position])


def _find_lesson(name: str) -> Lesson:
    if name not in all_lessons():
        raise Http404
    return all_lessons()[name]


def _json(content: Any) -> HttpResponse:
    return HttpResponse(msgspec.json.encode(content), content_type="application/json")
