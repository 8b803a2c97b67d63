"""Database models for LTI. Times that schedule work are Unix times, as in the grading queue."""

from typing import Any

from django.conf import settings
from django.db import models

from clusterlab import clock
from clusterlab.courses import dates
from clusterlab.courses.models import Assignment, Course, Staff, Student
from clusterlab.lti import addresses, limits, reasons
from clusterlab.runtime.models import new_secret


class ToolKey(models.Model):
    """One of this site's RSA keys. The newest one signs, and all of them are published."""

    private_pem = models.TextField()
    public_pem = models.TextField()
    created_at = models.DateTimeField(default=dates.now)

    class Meta:
        """The newest comes first."""

        ordering = ("-id",)


class Platform(models.Model):
    """A registered LMS. Schools that use Canvas share an issuer, so the client ID is part of its identity."""

    name = models.CharField(max_length=100)
    issuer = models.CharField(max_length=limits.ID_CHARACTERS_MAX)
    client_id = models.CharField(max_length=limits.ID_CHARACTERS_MAX)
    deployment_ids = models.TextField(max_length=limits.DEPLOYMENT_CHARACTERS_MAX)
    """One on each line."""
    auth_url = models.CharField(max_length=limits.URL_CHARACTERS_MAX)
    token_url = models.CharField(max_length=limits.URL_CHARACTERS_MAX)
    jwks_url = models.CharField(max_length=limits.URL_CHARACTERS_MAX)
    sites = models.TextField(max_length=limits.LIST_CHARACTERS_MAX, default="", blank=True)
    """More origins that may frame its launches, one on each line."""
    next_call_at = models.FloatField(default=0)
    """When its last job ended, or a little later if it was down. Platforms take turns in this order."""
    launched_at = models.DateTimeField(null=True)
    """When a launch last succeeded."""

    class Meta:
        """A registration exists once."""

        ordering = ("name", "id")
        constraints = (
            models.UniqueConstraint(fields=("issuer", "client_id"), name="lti_platform_once"),
        )

    def __str__(self) -> str:
        return self.name

    @property
    def origins(self) -> set[str]:
        """The origins that may frame its launches."""
        urls = (self.issuer, self.auth_url, *self.sites.split())
        return {addresses.https_origin(url) for url in urls} - {""}


class LaunchError(models.Model):
    """A failed launch, kept for the administrator. It names no person."""

    platform = models.ForeignKey(
        Platform, on_delete=models.CASCADE, null=True, related_name="launch_errors"
    )
    reason = models.CharField(max_length=30)
    detail = models.TextField(default="")
    at = models.DateTimeField(default=dates.now)

    class Meta:
        """The latest comes first."""

        ordering = ("-id",)

    def __str__(self) -> str:
        return reasons.explain(self.reason, self.detail)


class Account(models.Model):
    """The ClusterLab account of an instructor or assistant who came from an LMS."""

    platform = models.ForeignKey(Platform, on_delete=models.CASCADE, related_name="accounts")
    sub = models.CharField(max_length=limits.ID_CHARACTERS_MAX)
    user = models.OneToOneField(
        settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="lti_account"
    )
    launched_at = models.FloatField(default=0)
    """When they last launched as a member of a course's staff."""

    class Meta:
        """A person has one account for each registration."""

        constraints = (
            models.UniqueConstraint(fields=("platform", "sub"), name="lti_account_once"),
        )


class Context(models.Model):
    """Links a course in an LMS to a course here."""

    platform = models.ForeignKey(Platform, on_delete=models.CASCADE, related_name="contexts")
    context_id = models.CharField(max_length=limits.ID_CHARACTERS_MAX)
    course = models.OneToOneField(Course, on_delete=models.CASCADE, related_name="lti_context")
    title = models.TextField(default="", db_default="")
    """Its title in the latest launch. The course has the same one, unless an instructor has renamed it."""
    roster_url = models.TextField(default="")
    lineitems_url = models.TextField(default="")
    sync_at = models.FloatField(null=True, db_index=True)
    """When to sync the roster, or None if no sync is waiting."""
    sync_tries = models.IntegerField(default=0)
    synced_at = models.DateTimeField(null=True)
    sync_error = models.CharField(max_length=30, default="")
    sync_detail = models.TextField(default="")
    zeros_from = models.DateTimeField(null=True)
    """Work that was due before this gets no zero, because its instructor may have graded it in the LMS."""
    needs_time_zone = models.BooleanField(default=False, db_default=False)
    """Nobody has chosen the course's time zone, so it takes that of an instructor's browser (time_zone.py)."""

    class Meta:
        """An LMS course is linked once, whichever deployment launches it."""

        constraints = (
            models.UniqueConstraint(fields=("platform", "context_id"), name="lti_context_once"),
        )

    def request_sync(self) -> None:
        """Queue a sync, if the LMS shares its roster."""
        if self.roster_url:
            Context.objects.filter(pk=self.pk).update(sync_at=clock.time(), sync_tries=0)

    @property
    def sync_problem(self) -> str:
        """Why the last sync failed, or "" if it didn't."""
        return self.sync_error and reasons.explain(self.sync_error, self.sync_detail)


class InstructorLaunch(models.Model):
    """Marks a staff member whom a launch has called an instructor (staff_roles.py)."""

    staff = models.OneToOneField(Staff, on_delete=models.CASCADE, related_name="+")
    listed_as = models.CharField(max_length=10, default="")
    """Their role in the roster, or "" if no roster has listed them yet."""


class Member(models.Model):
    """A student's identity in the LMS."""

    context = models.ForeignKey(Context, on_delete=models.CASCADE, related_name="members")
    sub = models.CharField(max_length=limits.ID_CHARACTERS_MAX)
    student = models.OneToOneField(Student, on_delete=models.CASCADE, related_name="lti_member")
    is_active = models.BooleanField(default=True)
    """Whether the LMS lists them as a student. If it doesn't, their grades are kept but not sent."""
    was_listed = models.BooleanField(default=False, db_default=False)
    """A roster has listed them as a student. Until then, they may be a teacher who has switched roles."""
    has_launch_name = models.BooleanField(default=False, db_default=False)
    """Their name came from a launch. Moodle's rosters ignore the site's name order, so they don't replace it."""

    class Meta:
        """A person appears once in a course."""

        constraints = (models.UniqueConstraint(fields=("context", "sub"), name="lti_member_once"),)


class Link(models.Model):
    """An activity in an LMS course that opens an assignment."""

    context = models.ForeignKey(Context, on_delete=models.CASCADE, related_name="links")
    assignment = models.ForeignKey(
        Assignment, on_delete=models.SET_NULL, null=True, related_name="lti_links"
    )
    """None after the assignment is deleted, so that a launch doesn't copy it back from another course."""
    key = models.CharField(max_length=32, default=new_secret, db_index=True)
    """The custom parameter that the LMS sends with each launch. Copies of an activity share it."""
    resource_link_id = models.CharField(max_length=limits.ID_CHARACTERS_MAX, default="")
    """The LMS's ID for the activity. It's unknown until the first launch."""
    lineitem_url = models.TextField(default="")
    """Its grade column."""
    lookup_at = models.FloatField(null=True, db_index=True)
    """When to look up its grade column, or None if no lookup is waiting (columns.py)."""
    lookup_tries = models.IntegerField(default=0, db_default=0)
    is_retired = models.BooleanField(default=False, db_default=False)
    """The activity has other content now, or its column was deleted. Its copies still need the key."""
    overdue_queued_at = models.DateTimeField(default=dates.now)
    """Its scores have been queued for every due date before this."""

    class Meta:
        """An activity is linked once."""

        constraints = (
            models.UniqueConstraint(
                fields=("context", "key", "resource_link_id"), name="lti_link_once"
            ),
        )


class Score(models.Model):
    """The delivery of one student's grade to one grade column. The grade is computed when it's sent."""

    link = models.ForeignKey(Link, on_delete=models.CASCADE, related_name="scores")
    member = models.ForeignKey(Member, on_delete=models.CASCADE, related_name="scores")
    send_at = models.FloatField(null=True, db_index=True)
    """When to send it, or None if nothing is waiting."""
    revision = models.IntegerField(default=0)
    """Increases whenever it's queued or leased, so that a worker notices if it has been overtaken."""
    tries = models.IntegerField(default=0)
    timestamp = models.BigIntegerField(default=0)
    """The timestamp of the last try, or 0 if there has been none."""
    sent: Any = models.JSONField(default=dict)
    """What the LMS is known to have. It's empty while that is uncertain."""
    is_clearable = models.BooleanField(default=False, db_default=False)
    """The LMS may have a score that ClusterLab put there. No other grade is ever cleared."""
    is_submitted = models.BooleanField(default=False, db_default=False)
    """The LMS has recorded a submission, so later scores are corrections."""
    error = models.CharField(max_length=30, default="")
    detail = models.TextField(default="")

    class Meta:
        """There is one for each student and grade column."""

        constraints = (models.UniqueConstraint(fields=("link", "member"), name="lti_score_once"),)

    @property
    def problem(self) -> str:
        """Why the last try failed, or "" if it didn't."""
        return self.error and reasons.explain(self.error, self.detail)
