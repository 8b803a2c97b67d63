"""The `what` field of the forms on /teach, which names the cue sheet to teach, rehearse or copy."""

from typing import NamedTuple

from django.http import HttpRequest
from django.utils.translation import gettext

from clusterlab.classroom.library import demos
from clusterlab.classroom.models import LibraryFile
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.sheets import generator, registry
from clusterlab.content.sheets.scene_lists import choose_scenes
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
    scenes: list[str] | None = None
    """The chosen scenes in order, or None for the whole sheet."""
    is_demo: bool = False
    """Whether the class starts without a waiting room."""

    def narrow(self, text: str) -> str:
        """Return the chosen scenes of this sheet's complete text. A scene by itself gives the class its title."""
        if self.scenes is None:
            return text
        text = choose_scenes(text, self.scenes)
        return demos.name_after_scene(text) if self.is_demo else text

    @property
    def is_own(self) -> bool:
        """Return whether the instructor wrote the sheet."""
        return self.kind in ("file", "library")


def read_choice(request: HttpRequest) -> Choice:
    """Return the chosen sheet. Raise Refused if there is none, or ScriptError if an upload is unreadable.

    An uploaded file comes first, then `what`, and then the sheet in `scenes_of`, with either its `scene` fields or
    the one scene in `demo`. Without any of these, the first bundled sheet is used.
    """
    if "cues" in request.FILES:
        return Choice("file", _decode_upload(request.FILES["cues"].read()))
    if request.POST.get("what") or not (listed := request.POST.get("scenes_of")):
        first = f"sheet:{next(iter(registry.read_sources()), '')}"
        return _find_sheet(request, request.POST.get("what") or first)
    demo = request.POST.get("demo")
    scenes = [demo] if demo else request.POST.getlist("scene")
    return _find_sheet(request, listed)._replace(scenes=scenes, is_demo=bool(demo))


def _find_sheet(request: HttpRequest, what: str) -> Choice:
    bundled = registry.read_sources()
    kind, _, name = what.partition(":")
    if kind == "sheet" and name in bundled:
        return Choice(kind, bundled[name])
    if kind == "lesson" and name in all_lessons():
        return Choice(kind, generator.generate_for_lesson(all_lessons()[name]))
    if kind in ("demo", "scenario") and name in catalogue.names():
        return Choice(kind, demos.demo_sheet(name), is_demo=kind == "demo")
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
        advice = gettext("This isn’t a plain text file. Save it as UTF-8 and try again.")
        raise ScriptError(problem.line, advice) from None
    if not text.strip():
        raise ScriptError(1, gettext("The file is empty."))
    return text
