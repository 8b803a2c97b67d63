"""Views for an instructor's library. Only its owner can reach a file."""

import shlex
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.middleware.csrf import get_token
from django.shortcuts import get_object_or_404, redirect, render
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.http import content_disposition_header
from django.utils.translation import get_language, gettext
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clusterlab.classroom import limits
from clusterlab.classroom.library import check_jobs, sheet_choices, storage
from clusterlab.classroom.library.storage import ChangedElsewhere, LibraryError
from clusterlab.classroom.models import Classroom, LibraryFile
from clusterlab.classroom.views import flash, pages
from clusterlab.classroom.views.instructor import parse_asked_scenes, render_notes
from clusterlab.content.problems import Problem
from clusterlab.content.sheets import attachments, headers, loader, manifest_checker
from clusterlab.content.sheets.cues import localize
from clusterlab.jobs.responses import report_place
from clusterlab.labs.caching import disable_caching
from simulation.kernel.reasons import Refused
from simulation.scenarios.script import ScriptError


def _file(request: HttpRequest, id: str) -> LibraryFile:
    return get_object_or_404(LibraryFile, id=id, owner=request.user.pk)


def _json(fields: dict[str, Any], status: int = 200) -> HttpResponse:
    return disable_caching(JsonResponse(fields, status=status))


def _wants_json(request: HttpRequest) -> bool:
    return request.headers.get("Accept") == "application/json"


def _add_and_edit(request: HttpRequest, kind: str, name: str, text: str) -> HttpResponse:
    try:
        url = reverse("library-file", args=[storage.add_file(request.user, kind, name, text).id])
    except LibraryError as error:
        if _wants_json(request):
            return _json({"error": str(error)}, 400)
        flash.add(request, str(error), is_error=True)
        return pages.redirect_to_library()
    return _json({"url": url}) if _wants_json(request) else redirect(url)


# --- adding files


@login_required
@require_POST
def create_file(request: HttpRequest) -> HttpResponse:
    """Add a file and open it in the editor. Without `text`, it starts as a short example."""
    is_manifest = request.POST.get("kind") == LibraryFile.MANIFEST
    kind = LibraryFile.MANIFEST if is_manifest else LibraryFile.SHEET
    name = request.POST.get("name", "hello.yaml" if is_manifest else gettext("My class"))
    starter = render_to_string(f"classroom/starter_{kind}.txt")
    return _add_and_edit(request, kind, name, request.POST.get("text", starter))


@login_required
@require_POST
def copy_sheet(request: HttpRequest) -> HttpResponse:
    """Copy a lesson's cue sheet or a bundled one into the library."""
    try:
        choice = sheet_choices.read_choice(request)
        text = choice.narrow(choice.text)
        title = localize(loader.parse_sheet(text).title, get_language())
    except Refused, ScriptError:
        raise Http404 from None
    return _add_and_edit(request, LibraryFile.SHEET, title, text)


@login_required
@require_POST
def duplicate_file(request: HttpRequest, id: str) -> HttpResponse:
    """Add a copy of a file."""
    file = _file(request, id)
    return _add_and_edit(request, file.kind, file.name, file.text)


@login_required
@require_POST
def upload_files(request: HttpRequest) -> HttpResponse:
    """Add the uploaded files, and report on each one."""
    uploads, added = request.FILES.getlist("files"), []
    if not 0 < len(uploads) <= limits.UPLOAD_FILES_MAX:
        problem = gettext("Choose 1 to %(n)s files to upload.") % {"n": limits.UPLOAD_FILES_MAX}
        flash.add(request, problem, is_error=True)
        return pages.redirect_to_library()
    for upload in uploads:
        try:
            added.append(storage.add_upload(request.user, upload.name, upload.read()).name)
        except LibraryError as error:
            flash.add(request, f"{upload.name}: {error}", is_error=True)
    if added:
        flash.add(request, gettext("Added: %(names)s") % {"names": ", ".join(added)})
    return pages.redirect_to_library()


# --- one file


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def edit_file(request: HttpRequest, id: str) -> HttpResponse:
    """Show a file in the editor, or save it. The response is 409 if it was saved elsewhere in the meantime."""
    file = _file(request, id)
    if request.method != "POST":
        return _render_editor(request, file, file.text)
    text = request.POST.get("text", file.text)
    try:
        storage.save_text(file, text, request.POST.get("version", ""))
    except LibraryError as error:
        status = 409 if isinstance(error, ChangedElsewhere) else 400
        if _wants_json(request):
            return _json({"error": str(error), "version": storage.version_of(file)}, status)
        flash.add(request, str(error), is_error=True)
        return _render_editor(request, file, text, status)
    if _wants_json(request):
        return _json({"version": storage.version_of(file)})
    return redirect("library-file", id)


def _render_editor(
    request: HttpRequest, file: LibraryFile, text: str, status: int = 200
) -> HttpResponse:
    pages.extend_session(request)
    latest = Classroom.objects.filter(owner=request.user.pk, is_rehearsal=False).first()
    manifests = LibraryFile.objects.filter(owner=request.user.pk, kind=LibraryFile.MANIFEST)
    context = {
        "file": file,
        "quoted_name": shlex.quote(file.name),
        "text": text,
        "version": storage.version_of(file),
        "flash": flash.take(request),
        "names": latest.names if latest else Classroom.MADE_UP,
        "manifests": manifests.defer("text"),
        "letters": limits.LIBRARY_FILE_LETTERS_MAX,
    }
    page = render(request, "classroom/library_file.html", context, status=status)
    return disable_caching(page)


@login_required
@require_safe
def read_file(request: HttpRequest, id: str) -> HttpResponse:
    """Return a file's name, text and version, and a CSRF token for an editor whose user has signed in again."""
    file = _file(request, id)
    fields = {"name": file.name, "text": file.text, "version": storage.version_of(file)}
    return _json({**fields, "token": get_token(request)})


@login_required
@require_POST
def check_file(request: HttpRequest, id: str) -> HttpResponse:
    """Check a file as it was last saved. A cue sheet takes a while, so the response is 202 and a URL to poll."""
    file = _file(request, id)
    if file.kind == LibraryFile.MANIFEST:
        return _problems(manifest_checker.check_manifest(file.name, file.text))
    try:
        job = check_jobs.start(file.owner_id, file.text, storage.read_manifests(request.user))
    except Refused:
        return _json({"error": gettext("Too many checks right now. Try again later.")}, 429)
    return _json({"url": reverse("library-check-result", args=[job])}, 202)


@login_required
@require_safe
def read_check(request: HttpRequest, job: str) -> HttpResponse:
    """Return the problems that a check found, or 202 and its place in the queue until it ends."""
    found = check_jobs.find(request.user.pk, job)
    if found and found.ended_at is None:
        return report_place(found)
    return _problems(check_jobs.problems_of(found))


def _problems(found: list[Problem]) -> HttpResponse:
    return _json({"problems": [each.to_json() for each in found]})


@login_required
@require_safe
def download_file(request: HttpRequest, id: str) -> HttpResponse:
    """Return a file as an attachment."""
    file = _file(request, id)
    response = HttpResponse(file.text, content_type="text/plain; charset=utf-8")
    response["Content-Disposition"] = content_disposition_header(True, storage.download_name(file))
    return disable_caching(response)


@login_required
@require_safe
def show_notes(request: HttpRequest, id: str) -> HttpResponse:
    """Show a cue sheet's speaker notes."""
    file = _file(request, id)
    if file.kind != LibraryFile.SHEET:
        raise Http404
    try:
        text = attachments.attach(
            headers.normalize(file.text), storage.read_manifests(request.user)
        )
        return render_notes(request, parse_asked_scenes(request, text))
    except ScriptError:
        return pages.redirect_to_errors(request, file)


@login_required
@require_POST
def rename_file(request: HttpRequest, id: str) -> HttpResponse:
    """Rename a file, and go back to the page that the form was on."""
    try:
        storage.rename_file(_file(request, id), request.POST.get("name", ""))
    except LibraryError as error:
        flash.add(request, str(error), is_error=True)
    is_editing = request.POST.get("back") == "editor"
    return redirect("library-file", id) if is_editing else pages.redirect_to_library()


@login_required
@require_POST
def delete_file(request: HttpRequest, id: str) -> HttpResponse:
    """Delete a file. Classes keep their own copy of it."""
    file = _file(request, id)
    file.delete()
    flash.add(request, gettext("Deleted: %(name)s") % {"name": file.name})
    return pages.redirect_to_library()


@login_required
@require_safe
def list_manifests(request: HttpRequest) -> HttpResponse:
    """Return the names of the instructor's manifests, and where to get each one's text."""
    files = LibraryFile.objects.filter(owner=request.user.pk, kind=LibraryFile.MANIFEST)
    manifests = [
        {"name": name, "url": reverse("library-text", args=[id])}
        for id, name in files.values_list("id", "name")
    ]
    return _json({"manifests": manifests})
