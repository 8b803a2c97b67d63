"""The `what` field of the forms on /teach, which names the cue sheet to teach, rehearse or copy."""

from typing import NamedTuple

from django.http import HttpRequest

from clusterlab.classroom.library import demos
from clusterlab.classroom.models import LibraryFile
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.sheets import generator, registry
from simulation.kernel.reasons import Refused
from simulation.scenarios import catalogue
from simulation.scenarios.encodings import UnsupportedEncoding, decode_text
from simulation.scenarios.script import ScriptError


class Choice(NamedTuple):
    """A chosen cue sheet."""

    kind: str
    """The part of `what` before the colon."""
    text: str
    file: LibraryFile | None = None

    @property
    def is_own(self) -> bool:
        """Return whether the instructor wrote the sheet."""
        return self.kind in ("file", "library")


def read_choice(request: HttpRequest) -> Choice:
    """Return the chosen sheet. Raise Refused if there is none, or ScriptError if an upload is unreadable.

    An uploaded file takes precedence over `what`. Without either, the first bundled sheet is used.
    """
    if "cues" in request.FILES:
        return Choice("file", _decode_upload(request.FILES["cues"].read()))
    bundled = registry.read_sources()
    what = request.POST.get("what") or f"sheet:{next(iter(bundled), '')}"
    kind, _, name = what.partition(":")
    if kind == "sheet" and name in bundled:
        return Choice(kind, bundled[name])
    if kind == "lesson" and name in all_lessons():
        return Choice(kind, generator.generate_for_lesson(all_lessons()[name]))
    if kind in ("demo", "scenario") and name in catalogue.names():
        return Choice(kind, demos.demo_sheet(name))
    if kind == "file" and request.POST.get("text", "").strip():
        return Choice(kind, request.POST["text"])
    if kind == "library" and name.isprintable():
        files = LibraryFile.objects.filter(owner=request.user.pk, kind=LibraryFile.SHEET)
        if file := files.filter(id=name).first():
            return Choice(kind, file.text, file)
    raise Refused("nothing-chosen")


def _decode_upload(content: bytes) -> str:
    try:
        text = decode_text(content)
    except UnsupportedEncoding as problem:
        raise ScriptError(problem.line, str(problem)) from None
    if not text.strip():
        raise ScriptError(1, "The file is empty.")
    return text
