"""Finds or creates the course, the person and the assignment that a verified launch refers to."""

from datetime import timedelta
from typing import NamedTuple

from django.contrib.auth.models import User
from django.db import transaction

from clusterlab.courses import dates, private_tasks
from clusterlab.courses import limits as course_limits
from clusterlab.courses.lifecycle import creation
from clusterlab.courses.lifecycle.creation import replace_room_code
from clusterlab.courses.models import EXAM, INSTRUCTOR, Assignment, Course
from clusterlab.lti import (
    addresses,
    claims,
    columns,
    limits,
    people,
    roster,
    score_queue,
    staff_roles,
    time_zone,
)
from clusterlab.lti.models import Context, Link, Member, Platform
from clusterlab.lti.reasons import Failure


class Arrival(NamedTuple):
    """Who has launched, and where."""

    context: Context
    person: User | Member | None
    """None for a member of the staff who has launched as a student. Such a launch signs nobody in."""
    link: Link | None


def admit(platform: Platform, launch: claims.Launch) -> Arrival:
    """Apply a launch to the database. This doesn't sign anyone in."""
    if launch.context is None:
        raise Failure("no-context")
    # This comes first, so that the roster is asked about a former instructor even if the launch fails.
    for known in platform.contexts.filter(context_id=launch.context.id):
        staff_roles.question_role(known, launch.sub, launch.role)
    if not launch.role:
        raise Failure("no-role")
    if launch.picker and launch.role != INSTRUCTOR:
        raise Failure("not-instructor")
    with transaction.atomic():
        context = _context(platform, launch, launch.context)
        _refuse_deleted(context.course, launch)
        person = _update_person(context, launch)
        link = None if launch.picker or context.course.deleted_at else _link(context, launch)
        if isinstance(person, Member):
            # An LMS may refuse a student's scores until they have opened the course.
            score_queue.enqueue(person.scores.exclude(error=""))
        roster.sync_if_stale(context)
    if launch.picker and not context.course.staff.filter(user=person, role=INSTRUCTOR).exists():
        raise Failure("not-instructor")
    return Arrival(context, person, link)


def _update_person(context: Context, launch: claims.Launch) -> Member | User | None:
    if launch.role == claims.LEARNER:
        if staff_roles.find(context, launch.sub):
            return None
        school_id = claims.text_in(launch.lis, "person_sourcedid")
        member = people.update_student(context, launch.sub, launch, school_id)
        if member.student.dropped_at:
            raise Failure("dropped")
        return member
    user = people.update_staff(context, launch.sub, launch)
    if not user.is_active:
        raise Failure("account-disabled")
    return user


def _refuse_deleted(item: Course | Assignment, launch: claims.Launch) -> None:
    """Instructors still get in, because a launch may be their only way to sign in and restore it."""
    if item.deleted_at and (launch.role != INSTRUCTOR or launch.picker):
        raise Failure("deleted", item.title)


def checked_url(url: str | None) -> str:
    """Return a URL from a launch, or "" if there is none."""
    if url and not addresses.https_origin(url):
        raise Failure("not-https", url)
    return url or ""


def check_room(course: Course) -> None:
    """Raise a Failure if a course can't have another assignment."""
    if course.assignments.count() >= course_limits.ASSIGNMENTS_MAX:
        raise Failure("assignments-full", course_limits.ASSIGNMENTS_MAX)


def _context(platform: Platform, launch: claims.Launch, place: claims.Place) -> Context:
    """Return the launch's context, locked. A whole class may launch a new course at the same moment."""
    # This also locks the platform.
    Platform.objects.filter(pk=platform.pk).update(launched_at=dates.now())
    context = platform.contexts.select_for_update().filter(context_id=place.id).first()
    title = claims.printable(place.title or place.label, course_limits.TITLE_CHARACTERS_MAX)
    zone = claims.text_in(launch.custom, "timezone")
    if context is None:
        course = creation.create_course(None, title or place.id, zone)
        # Students who used the join link would be unknown to the LMS.
        Course.objects.filter(pk=course.pk).update(is_open=False, needs_class_code=True)
        context = Context(platform=platform, context_id=place.id, course=course)
        context.needs_time_zone = True
    elif title and title != context.title:
        Course.objects.filter(pk=context.course_id, title=context.title).update(title=title)
    context.title = title or context.title
    roster_url = checked_url(launch.roster.context_memberships_url if launch.roster else "")
    lineitems_url = checked_url(launch.grades.lineitems if launch.grades else "")
    context.roster_url = roster_url or context.roster_url
    context.lineitems_url = lineitems_url or context.lineitems_url
    context.save()
    time_zone.adopt(context, zone)
    # A course that students still use must not expire, even if its staff only look at the LMS.
    Course.objects.filter(pk=context.course_id).update(active_at=dates.now())
    return context


def _link(context: Context, launch: claims.Launch) -> Link | None:
    """Return the launch's link, or None for an activity that opens the whole course."""
    key = claims.text_in(launch.custom, claims.ASSIGNMENT_PARAMETER)
    if not key or launch.resource_link is None:
        return None
    activity = launch.resource_link.id
    same_key = context.links.filter(key=key)
    link = same_key.filter(resource_link_id__in=(activity, "")).order_by("resource_link_id").last()
    if link is None:
        # The LMS has duplicated the activity, within this course or from another one.
        sibling = same_key.first()
        assignment = sibling.assignment if sibling else _copy_assignment(context, key)
        link = Link(context=context, key=key, assignment=assignment)
    if link.assignment is None:
        raise Failure("no-assignment")
    _refuse_deleted(link.assignment, launch)
    column = checked_url(launch.grades.lineitem if launch.grades else "") or link.lineitem_url
    if link.is_retired or (activity, column) != (link.resource_link_id, link.lineitem_url):
        link.resource_link_id = activity
        columns.connect(link, column)
        # The instructor may have selected other content for this activity.
        columns.retire(context.links.filter(resource_link_id=activity).exclude(pk=link.pk))
    return link


def _copy_assignment(context: Context, key: str) -> Assignment | None:
    """Copy the latest version of a key's assignment. Dates from a term that has passed are dropped."""
    links = Link.objects.filter(key=key, context__platform=context.platform)
    source = (
        links.filter(assignment__in=Assignment.active.filter(course__deleted_at=None))
        .order_by("id")
        .last()
    )
    if source is None or not private_tasks.may_copy(source.assignment, context.course):
        return None
    check_room(context.course)
    copy: Assignment = source.assignment
    copy.pk, copy.course, copy.is_released = None, context.course, False
    if copy.due_at and copy.due_at < dates.now():
        copy.opens_at = copy.due_at = None
    if copy.kind == EXAM and copy.due_at is None:
        # Students can see it here even while the LMS hides it, so it waits for its new dates.
        copy.opens_at = dates.now() + timedelta(days=limits.COPIED_EXAM_WAIT_DAYS)
    replace_room_code(copy)
    copy.restart_protection()
    copy.save(force_insert=True)
    return copy
