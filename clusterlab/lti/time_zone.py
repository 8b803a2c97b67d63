"""Gives a course from an LMS its time zone. LTI has no claim for one, so it usually comes from a browser."""

from django.db import transaction

from clusterlab.courses.lifecycle.creation import time_zones
from clusterlab.courses.models import Course
from clusterlab.lti.models import Context


def adopt(context: Context, zone: str) -> None:
    """Set a course's time zone, unless it already has one or the zone is unknown. No date moves."""
    if not (context.needs_time_zone and zone in time_zones()):
        return
    with transaction.atomic():
        Context.objects.filter(pk=context.pk).update(needs_time_zone=False)
        Course.objects.filter(pk=context.course_id, time_zone="UTC").update(time_zone=zone)
    context.refresh_from_db(fields=["needs_time_zone", "course"])
