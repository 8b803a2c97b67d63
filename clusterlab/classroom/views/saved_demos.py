"""The view behind "Save this demo"."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import get_language
from django.views.decorators.http import require_POST

from clusterlab.classroom.library import saved_demos, storage
from clusterlab.classroom.models import LibraryFile
from clusterlab.classroom.permissions import INSTRUCTOR
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.classroom.views import pages
from clusterlab.classroom.views.instructor import find_class
from clusterlab.labs.caching import disable_caching


@require_POST
def save_demo(request: HttpRequest, id: str) -> HttpResponse:
    """Save a class as a cue sheet in its instructor's library, and open that in the editor."""
    room = find_class(request, id, INSTRUCTOR, "save")
    title = pages.summarize_class(room, get_language())["title"]
    text = saved_demos.write_sheet(room, load_sheet(room), title)
    try:
        saved = storage.add_file(request.user, LibraryFile.SHEET, title, text)
    except storage.LibraryError as problem:
        context = {"problem": problem, "text": text}
        page = render(request, "classroom/unsaved.html", context, status=400)
        return disable_caching(page)
    return redirect("library-file", saved.id)
