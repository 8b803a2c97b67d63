"""Views for an instructor's library. Only its owner can reach a file."""

from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_safe

from clusterlab.classroom import library, pages
from clusterlab.classroom.models import LibraryFile


def _file(request: HttpRequest, id: str) -> LibraryFile:
    return get_object_or_404(LibraryFile, id=id, owner=request.user.pk)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def edit_file(request: HttpRequest, id: str) -> HttpResponse:
    """Show a file in the editor, or save it."""
    file, problem = _file(request, id), ""
    text = request.POST.get("text", file.text)
    if request.method == "POST":
        try:
            library.save_text(file, text, request.POST.get("version", ""))
            return redirect("library-file", id)
        except library.LibraryError as error:
            problem = str(error)
    context = {"file": file, "text": text, "version": library.version_of(file), "problem": problem}
    return pages.disable_caching(render(request, "classroom/library_file.html", context))


@login_required
@require_safe
def list_manifests(request: HttpRequest) -> HttpResponse:
    """Return the names of the instructor's manifests, and where to get each one's text."""
    files = LibraryFile.objects.filter(owner=request.user.pk, kind=LibraryFile.MANIFEST)
    manifests = [
        {"name": name, "url": reverse("library-text", args=[id])}
        for id, name in files.values_list("id", "name")
    ]
    return pages.disable_caching(JsonResponse({"manifests": manifests}))


@login_required
@require_safe
def read_file(request: HttpRequest, id: str) -> HttpResponse:
    """Return a file's name, text and version."""
    file = _file(request, id)
    fields = {"name": file.name, "text": file.text, "version": library.version_of(file)}
    return pages.disable_caching(JsonResponse(fields))
