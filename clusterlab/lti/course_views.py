"""A course's LMS page: its roster sync, its linked activities and the scores that failed."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext
from django.views.decorators.http import require_POST, require_safe

from clusterlab.classroom.views import flash
from clusterlab.courses.access import for_instructors, for_staff
from clusterlab.courses.models import Staff
from clusterlab.courses.views.pages import render_staff_page
from clusterlab.lti import columns, limits, score_queue
from clusterlab.lti.models import Context, Platform, Score


@for_staff
@require_safe
def status(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Show the state of the course's connection."""
    context = get_object_or_404(Context, course=staff.course)
    failed = score_queue.failed(context).select_related("member__student", "link__assignment")
    scores = score_queue.deliverable().filter(link__context=context, error="")
    shown = {
        "tab": "lms",
        "failed": failed.order_by("link", "member__student__name")[: limits.FAILURES_SHOWN_MAX],
        "retrying_count": failed.exclude(send_at=None).count(),
        "failed_count": failed.filter(send_at=None).count(),
        "sent_count": scores.filter(send_at=None, sent__has_key="scoreGiven").count(),
        "waiting_count": scores.exclude(send_at=None).count(),
        "links": context.links.filter(
            assignment__in=staff.course.assignments.all(), is_retired=False
        )
        .exclude(resource_link_id="", lineitem_url="", lookup_at=None)
        .select_related("assignment")
        .order_by("id"),
        "left_out": staff.course.students.exclude(lti_member__is_active=True),
    }
    return render_staff_page(request, staff, "lms.html", shown)


@for_instructors
@require_POST
def sync_now(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Queue a roster sync, and a check that the grade columns still exist."""
    context = get_object_or_404(Context, course=staff.course)
    context.request_sync()
    columns.request_lookup(context.links.exclude(lineitem_url=""))
    flash.add(
        request,
        gettext("The roster will sync in a few seconds. Reload this page to see the result."),
    )
    return redirect(f"{staff.course.url}/lms")


@for_instructors
@require_POST
def send_again(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Queue the scores that failed."""
    context = get_object_or_404(Context, course=staff.course)
    score_queue.enqueue(score_queue.failed(context))
    return _send_soon(request, context)


@for_instructors
@require_POST
def send_all_again(request: HttpRequest, staff: Staff) -> HttpResponse:
    """Queue every score, including those that the LMS has already accepted, and any zeros that were held back."""
    context = get_object_or_404(Context, course=staff.course)
    Context.objects.filter(pk=context.pk).update(zeros_from=None)
    score_queue.resend(Score.objects.filter(link__context=context))
    return _send_soon(request, context)


def _send_soon(request: HttpRequest, context: Context) -> HttpResponse:
    Platform.objects.filter(pk=context.platform_id).update(next_call_at=0)
    flash.add(
        request,
        gettext("The scores will be sent in a few seconds. Reload this page to see the result."),
    )
    return redirect(f"{context.course.url}/lms")
