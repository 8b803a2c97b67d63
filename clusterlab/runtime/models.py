"""Database models for everything that must survive a crash: labs, journals, checkpoints and links.

A lab's epoch is the fencing token that decides which host owns it. Only the host with the current epoch can
append to the journal, so a host that was presumed dead can no longer write.
"""

import hashlib
import re
import secrets

from django.db import models
from django.utils import timezone

ID_PATTERN = re.compile(r"[A-Za-z0-9_-]{1,40}")
"""The format of lab IDs and link secrets."""


def new_lab_id() -> str:
    """Return a random, unguessable lab ID."""
    return secrets.token_urlsafe(12)


def new_secret() -> str:
    """Return a random secret for a link."""
    return secrets.token_urlsafe(18)


class Lab(models.Model):
    """A lab's genesis, playback state and current host."""

    id = models.CharField(primary_key=True, max_length=32, default=new_lab_id)
    seed = models.BigIntegerField()
    scenario = models.CharField(max_length=100)
    content = models.TextField()
    born_at = models.BigIntegerField()
    engine = models.IntegerField()
    """The engine version that wrote the lab's latest checkpoint."""
    state = models.IntegerField()
    epoch = models.IntegerField(default=0)
    head = models.IntegerField(default=0)
    """Sequence number of the latest journal row."""
    host = models.CharField(max_length=100, default="", blank=True)
    pace = models.JSONField(default=dict)
    reached = models.BigIntegerField(default=0)
    """The last saved lab time."""
    watch = models.JSONField(default=dict, db_default=models.Value({}, models.JSONField()))
    """The conditions that a lesson waits for, and which of them are met (simulation/lab/conditions/observer.py)."""
    trouble = models.TextField(default="", blank=True)
    """Why the lab was stopped. Empty while it's healthy."""
    falls = models.JSONField(default=list)
    """Unix times at which a host crashed while working on this lab."""
    parent = models.ForeignKey(
        "self", on_delete=models.SET_NULL, null=True, default=None, related_name="forks"
    )
    """The lab that this one was forked from (labs/forks.py)."""
    begins_at = models.BigIntegerField(default=0, db_default=0)
    """The lab time of the fork. Earlier history belongs to the parent."""
    is_from_task = models.BooleanField(default=False, db_default=False)
    """Whether it holds work on a task. Forks inherit this, because they can outlive their parent."""
    created_at = models.DateTimeField(auto_now_add=True)
    visited_on = models.DateField(default=timezone.localdate, db_index=True)
    """The date of the last visit. Labs expire when nobody visits them."""

    class Meta:
        """Uses Django's default table name."""

    @property
    def is_copy(self) -> bool:
        """Whether the lab has an original. A fork that took over its parent's links, as after an undo, is no copy."""
        ancestor = self.parent
        while ancestor is not None and not ancestor.links.exists():
            ancestor = ancestor.parent
        return ancestor is not None


class Installation(models.Model):
    """A single row that identifies the site. Health probes update it to check that the database accepts writes."""

    name = models.CharField(max_length=40, default=new_secret)
    """Distinguishes this site from others that use the same Redis."""
    written_at = models.DateTimeField()

    def __str__(self) -> str:
        return self.name


class JournalEntry(models.Model):
    """A command that a lab received, even if the lab refused it."""

    lab = models.ForeignKey(Lab, on_delete=models.CASCADE, related_name="journal")
    seq = models.IntegerField()
    at = models.BigIntegerField()
    command_id = models.CharField(max_length=64)
    actor = models.CharField(max_length=64)
    """The sender, as `link:` followed by a hash of the link's secret. Old journals may have a role instead."""
    command = models.JSONField()
    sent_at = models.DateTimeField(null=True)
    """When the site received the command, which decides whether work was on time. Old journals don't say."""

    class Meta:
        """Sequence numbers and command IDs are unique within a lab."""

        ordering = ("seq",)
        constraints = (
            models.UniqueConstraint(fields=("lab", "seq"), name="journal_seq_once"),
            models.UniqueConstraint(fields=("lab", "command_id"), name="journal_command_once"),
        )


class StoredLine(models.Model):
    """A read-only terminal line (storage/read_lines.py)."""

    # Without a constraint, a release that doesn't know this table can still delete labs.
    lab = models.ForeignKey(Lab, on_delete=models.CASCADE, related_name="+", db_constraint=False)
    content = models.BinaryField()


class StoredMask(models.Model):
    """The secret values that a lab has had (masking/lab_secrets.py). Its old output outlasts the copy in Redis."""

    lab = models.OneToOneField(Lab, on_delete=models.CASCADE, primary_key=True, related_name="+")
    content = models.BinaryField()


class Checkpoint(models.Model):
    """The state of a lab after a journal row."""

    lab = models.ForeignKey(Lab, on_delete=models.CASCADE, related_name="checkpoints")
    seq = models.IntegerField()
    at = models.BigIntegerField()
    state = models.IntegerField()
    engine = models.IntegerField(db_default=7)
    """The engine version that wrote the checkpoint. Releases from before this column ran engine 7."""
    content = models.BinaryField()

    class Meta:
        """Newest first."""

        ordering = ("-at", "-id")


class Pin(models.Model):
    """A named moment that a lab can be forked from. It's kept for as long as the lab exists."""

    lab = models.ForeignKey(Lab, on_delete=models.CASCADE, related_name="pins")
    name = models.CharField(max_length=64)
    seq = models.IntegerField()
    at = models.BigIntegerField()
    engine = models.IntegerField()
    state = models.IntegerField()
    content = models.BinaryField()
    marks = models.JSONField()
    """The marks that a watch had set by then."""

    class Meta:
        """Names are unique within a lab."""

        constraints = (models.UniqueConstraint(fields=("lab", "name"), name="pin_name_once"),)


class Link(models.Model):
    """A secret that grants access to a lab with a certain role."""

    OWNER, OPERATOR, VIEWER = "owner", "operator", "viewer"
    EXAMINEE = "examinee"
    """Someone who is taking an exam. They can use only the terminal and the editor."""
    ROLES = ((OWNER, "owner"), (OPERATOR, "operator"), (VIEWER, "viewer"), (EXAMINEE, "examinee"))

    secret = models.CharField(primary_key=True, max_length=40, default=new_secret)
    lab = models.ForeignKey(Lab, on_delete=models.CASCADE, related_name="links")
    role = models.CharField(max_length=10, choices=ROLES)
    is_private = models.BooleanField(default=False, db_default=False)
    """Whether the link is hidden from the lab's sharing options, as a helper's link is."""
    inherited_actor = models.CharField(max_length=64, default="", db_default="", blank=True)
    """The actor of the link that this one replaced, because journals and holds refer to it."""

    @classmethod
    def find(cls, lab: str, secret: str, is_socket: bool = False) -> Link | None:
        """Return the link that opens a lab, if the secret is right.

        Starting a lab over gives it a new ID, but URLs with the old ID keep working, so the link may belong to a
        different lab than `lab`. An examinee's link opens only the lab's socket, so it gives no lab page, share
        link or kubeconfig.
        """
        # Skip the query for malformed values. Postgres would reject one that contains a NUL.
        if not (ID_PATTERN.fullmatch(lab) and ID_PATTERN.fullmatch(secret)):
            return None
        links = cls.objects.select_related("lab").filter(secret=secret)
        return (links if is_socket else links.exclude(role=cls.EXAMINEE)).first()

    @property
    def actor(self) -> str:
        """The name of this link's users in journals. It's a hash, so it doesn't reveal the secret."""
        return (
            self.inherited_actor or f"link:{hashlib.sha256(self.secret.encode()).hexdigest()[:16]}"
        )
