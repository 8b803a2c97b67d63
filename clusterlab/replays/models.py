"""Stored replays. They don't refer to their labs, so they outlive them."""

from typing import Any

from django.conf import settings
from django.db import models
from django.utils import timezone
from django.utils.translation import get_language

from clusterlab.accounts.models import Person
from clusterlab.classroom.models import Classroom
from clusterlab.content.sheets.cues import localize
from clusterlab.courses.models import Course
from clusterlab.runtime.models import new_lab_id


class ReplayManager(models.Manager):
    """Only loads a replay's content when it's used."""

    def get_queryset(self) -> models.QuerySet:
        return super().get_queryset().defer("content", "original")


class StoredReplay(models.Model):
    """A replay. It belongs to an account or to a visitor, or to nobody if it's ready-made."""

    RECORDING, DRAFT, PUBLISHED = "recording", "draft", "published"
    TOO_LONG, NO_HISTORY = "too-long", "no-history"

    id = models.CharField(primary_key=True, max_length=32, default=new_lab_id)
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, "replays", null=True)
    person = models.ForeignKey(Person, models.CASCADE, "replays", null=True)
    room = models.ForeignKey(Classroom, models.SET_NULL, "replays", null=True)
    course = models.ForeignKey(Course, models.SET_NULL, "replays", null=True)
    """The course whose students see it."""
    title: Any = models.JSONField()
    """By language."""
    status = models.CharField(max_length=12, default=RECORDING)
    reached_limit = models.CharField(max_length=12, default="", db_default="")
    """Why it's too long."""
    content = models.BinaryField(default=b"")
    """A packer.Content, as MessagePack."""
    original = models.BinaryField(null=True)
    """The content before its owner's edits, if there were any."""
    edits: Any = models.JSONField(null=True)
    """An edits.Edits."""
    source = models.CharField(max_length=64, default="")
    """A ready-made replay's digest of its scene and engine."""
    has_secrets = models.BooleanField(default=False)
    allows_copies = models.BooleanField(default=False)
    """Whether it offers Try it from here."""
    is_for_course = models.BooleanField(default=True, db_default=True)
    """Whether a draft's owner wants it in their course. `course` is only set once it's published."""
    created_at = models.DateTimeField(auto_now_add=True)
    viewed_on = models.DateField(default=timezone.localdate)

    objects = ReplayManager()

    class Meta:
        """The newest comes first."""

        ordering = ("-created_at",)

    def __str__(self) -> str:
        return str(localize(self.title, get_language()))


class ReplayCheckpoint(models.Model):
    """A lab just after a chapter's action, for Try it from here."""

    replay = models.ForeignKey(StoredReplay, models.CASCADE, "checkpoints")
    chapter = models.IntegerField()
    at = models.BigIntegerField()
    until = models.BigIntegerField()
    """The last instant that the replay shows before the next checkpoint's chapter."""
    genesis: Any = models.JSONField()
    content = models.BinaryField()

    class Meta:
        """In the order of their chapters."""

        ordering = ("chapter",)
