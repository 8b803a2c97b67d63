"""Syncs a course's roster from the LMS. It's queued and retried like a score."""

from collections.abc import Callable
from datetime import timedelta

from django.db import transaction
from django.db.models import Q, QuerySet

from clusterlab import clock
from clusterlab.courses import dates
from clusterlab.courses.models import ASSISTANT, INSTRUCTOR
from clusterlab.courses.roster import revocation
from clusterlab.lti import claims, limits, people, protocol, staff_roles
from clusterlab.lti.models import Context
from clusterlab.lti.reasons import Failure
from clusterlab.lti.score_queue import backoff_s


def sync_if_stale(context: Context) -> None:
    """Queue a sync unless one is waiting or was done recently."""
    age_s = clock.time() - (context.synced_at.timestamp() if context.synced_at else 0)
    if context.sync_at is None and age_s > limits.ROSTER_FRESH_S:
        context.request_sync()


def claim() -> Context | None:
    """Return the next roster that is due, and schedule its next try."""
    now = clock.time()
    is_old = Q(
        sync_at=None,
        sync_error="",
        synced_at__lt=dates.now() - timedelta(seconds=limits.ROSTER_AGE_S_MAX),
        course__active_at__gt=dates.now() - timedelta(days=limits.COURSE_IN_USE_DAYS),
    )
    due = Context.objects.filter(
        Q(sync_at__lte=now) | is_old, platform__next_call_at__lte=now, course__deleted_at=None
    )
    while context := due.select_related("platform", "course").order_by("sync_at").first():
        until = now + backoff_s(context.sync_tries)
        if _unchanged(context).update(sync_at=until, sync_tries=context.sync_tries + 1):
            context.sync_at = until
            return context
    return None


def sync(context: Context, keep_alive: Callable[[], object]) -> None:
    """Sync a claimed roster. A Failure is recorded and raised again."""
    # Anyone who launches for the first time during the sync may be missing from its pages.
    known = dict(context.members.filter(is_active=True).values_list("sub", "pk"))
    staff = context.course.staff.filter(user__lti_account__platform=context.platform)
    staff_subs = list(staff.values_list("user__lti_account__sub", flat=True))
    try:
        active = _fetch(context, keep_alive)
        learners = {sub: each for sub, each in active.items() if each.role == claims.LEARNER}
        teachers = {sub for sub, each in active.items() if each.role in (INSTRUCTOR, ASSISTANT)}
        for sub in staff_subs:
            with transaction.atomic():
                Context.objects.select_for_update().filter(pk=context.pk).first()
                member = staff_roles.find(context, sub)
                role = active[sub].role if sub in active else None
                if member and staff_roles.apply_roster(member, role) and learners.pop(sub, None):
                    teachers.add(sub)
        gone = [pk for sub, pk in known.items() if sub not in learners]
        _drop_students(context, gone, keep_alive)
        people.remove_staff_from_students(context, teachers)
        _add_students(context, learners, keep_alive)
    except Failure as failure:
        may_retry = failure.is_temporary and context.sync_tries + 1 < limits.ROSTER_TRIES_MAX
        _unchanged(context).update(
            sync_at=clock.time() + backoff_s(context.sync_tries) if may_retry else None,
            sync_error=failure.reason,
            sync_detail=failure.detail,
        )
        raise
    _unchanged(context).update(
        sync_at=None, sync_tries=0, synced_at=dates.now(), sync_error="", sync_detail=""
    )


def _fetch(context: Context, keep_alive: Callable[[], object]) -> dict[str, claims.RosterEntry]:
    """Return the active members. Every page is read first, so that a failure makes nobody inactive."""
    active: dict[str, claims.RosterEntry] = {}
    for page in protocol.roster_pages(context):
        active |= {
            str(each.user_id): each for each in page.members if each.status in (None, "Active")
        }
        keep_alive()
    return active


def _drop_students(context: Context, members: list[int], keep_alive: Callable[[], object]) -> None:
    for member in context.members.filter(pk__in=members).select_related("student"):
        with transaction.atomic():
            context.members.filter(pk=member.pk).update(is_active=False)
            revocation.drop_student(member.student)
        keep_alive()


def _add_students(
    context: Context, learners: dict[str, claims.RosterEntry], keep_alive: Callable[[], object]
) -> None:
    listed = context.members.filter(is_active=True, was_listed=True).select_related("student")
    members = {each.sub: each for each in listed}
    for sub, entry in learners.items():
        old, school_id = members.get(sub), entry.lis_person_sourcedid or ""
        is_current = old and (
            people.new_name(old, entry) in ("", old.student.name)
            and (entry.email or "") in ("", old.student.email)
            and school_id in ("", old.student.school_id)
        )
        if is_current:
            continue
        # One short transaction for each student lets launches run in between.
        with transaction.atomic():
            if not Context.objects.select_for_update().filter(pk=context.pk).first():
                return
            people.update_student(context, sub, entry, school_id)
        keep_alive()


def _unchanged(context: Context) -> QuerySet[Context]:
    return Context.objects.filter(pk=context.pk, sync_at=context.sync_at)
