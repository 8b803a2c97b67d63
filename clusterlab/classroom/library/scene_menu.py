"""The list of scenes on /teach, from which an instructor puts a class together."""

from typing import Any

from django.db.models import QuerySet
from django.http import Http404, HttpRequest
from django.urls import reverse

from clusterlab.classroom.library import storage
from clusterlab.classroom.models import LibraryFile
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.sheets import attachments, headers, loader, registry
from clusterlab.content.sheets.cues import Sheet, SheetScene, localize
from simulation.scenarios.script import ScriptError


def list_sheets_with_scenes(owner_id: int) -> QuerySet[LibraryFile]:
    """Return the cue sheets in an instructor's library that have a `scene` line."""
    sheets = LibraryFile.objects.filter(owner=owner_id, kind=LibraryFile.SHEET)
    return sheets.filter(text__regex=r"(^|\n)scene ")


def build_menu(request: HttpRequest, language: str) -> dict[str, Any]:
    """Return the scenes of the library's sheet that `?sheet=` names, or else those of the bundled class."""
    if id := request.GET.get("sheet"):
        sheet, what = _load_own_sheet(request, id), f"library:{id}"
        notes = reverse("library-notes", args=[id])
    else:
        sheet, what = loader.parse_sheet(registry.read_main()), f"sheet:{registry.MAIN}"
        notes = reverse("teach-notes", args=[registry.MAIN])
    return {
        "what": what,
        "is_own": bool(id),
        "title": localize(sheet.title, language),
        "minutes": sheet.minutes,
        "notes": notes,
        "scenes": [_describe(each, language) for each in sheet.scenes],
    }


def _load_own_sheet(request: HttpRequest, id: str) -> Sheet:
    sheets = list_sheets_with_scenes(request.user.pk)
    file = sheets.filter(id=id).first() if id.isprintable() else None
    if file is None:
        raise Http404
    text = attachments.attach(headers.normalize(file.text), storage.read_manifests(request.user))
    try:
        return loader.parse_sheet(text)
    except ScriptError:
        raise InvalidFile(file) from None


class InvalidFile(Exception):
    """The library file in its argument doesn't parse."""


def _describe(scene: SheetScene, language: str) -> dict[str, Any]:
    pictures = [all_lessons()[name].structure.picture for name in scene.homework[:1]]
    return {
        "name": scene.name,
        "title": localize(scene.title, language),
        "minutes": scene.minutes,
        "drawing": [f"drawings/{each}.svg" for each in (*pictures, "lesson")],
    }
