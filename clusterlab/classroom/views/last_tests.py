"""View for the student's test that a class's screens are showing."""

from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from clusterlab.classroom.live import last_tests
from clusterlab.classroom.permissions import ROLES
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.classroom.views.instructor import find_class
from clusterlab.jobs.responses import report_place
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import challenge
from clusterlab.runtime.labs import recordings
from clusterlab.runtime.mirror import mirror_store


@never_cache
@require_safe
def read_test(request: HttpRequest, id: str) -> HttpResponse:
    """Return the test, or the recording of one `check`. Nobody can read a test that the instructor isn't showing."""
    role = request.GET.get("as", "")
    if role not in ROLES:
        raise Http404
    room = find_class(request, id, role, "state")
    overlay = mirror_store.load(id).overlay or {}
    member_id = overlay.get("member")
    if room.ended_at or overlay.get("name") != "test" or type(member_id) is not int:
        raise Http404
    member = room.members.filter(pk=member_id, removed=False).first()
    if member is None or (run := last_tests.find_run(load_sheet(room).lesson, member)) is None:
        raise Http404
    if "check" in request.GET:
        return _read_recording(run, request.GET["check"])
    return JsonResponse({"name": member.name, **last_tests.describe(run)})


def _read_recording(run: Run, check: str) -> HttpResponse:
    attempt = challenge.get_attempt(run)
    if attempt.grade is None or check not in attempt.grade.checks:
        raise Http404
    name = challenge.recording_name(attempt.tested, check)
    if content := recordings.load(name):
        return HttpResponse(content, "application/json", headers={"Content-Encoding": "gzip"})
    job = last_tests.record.enqueue(run.pk, check, name)
    if job.error:
        raise Http404
    return report_place(job)
