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
    """Return an address that cannot be guessed."""
    return secrets.token_urlsafe(12)


def new_secret() -> str:
    """Return the secret of a link."""
    return secrets.token_urlsafe(18)


class Lab(models.Model):
    """One lab: its genesis, how it is played, and who may write its journal."""

    id = models.CharField(primary_key=True, max_length=32, default=new_lab_id)
    seed = models.BigIntegerField()
    scenario = models.CharField(max_length=100)
    content = models.TextField()
    born_at = models.BigIntegerField()
    engine = models.IntegerField()
    """The rules by which it is played, as of its latest checkpoint."""
    state = models.IntegerField()
    epoch = models.IntegerField(default=0)
    head = models.IntegerField(default=0)
    """Sequence number of the latest journal row."""
    host = models.CharField(max_length=100, default="", blank=True)
    pace = models.JSONField(default=dict)
    reached = models.BigIntegerField(default=0)
    """The instant it was last known to have reached."""
    watch = models.JSONField(default=dict, db_default=models.Value({}, models.JSONField()))
    """The conditions that a lesson waits for, and which of them are met (simulation/lab/conditions/observer.py)."""
    trouble = models.TextField(default="", blank=True)
    """Why the lab was stopped. Empty while it's healthy."""
    falls = models.JSONField(default=list)
    """Unix times at which a host crashed while it worked on it."""
    parent = models.ForeignKey(
        "self", on_delete=models.SET_NULL, null=True, default=None, related_name="forks"
    )
    """The lab that this one went off from (forks.py)."""
    begins_at = models.BigIntegerField(default=0, db_default=0)
    """The instant of that; what came before is the parent's."""
    is_from_task = models.BooleanField(default=False, db_default=False)
    """Whether it holds work on a task. Forks inherit this, because they can outlive their parent."""
    created_at = models.DateTimeField(auto_now_add=True)
    visited_on = models.DateField(default=timezone.localdate, db_index=True)
    """The day of the last visit; labs without visits are deleted."""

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
    """The one row that every process of a site knows: it is written to see whether anything can be."""

    name = models.CharField(max_length=40, default=new_secret)
    """Tells this site from others that use the same Redis."""
    written_at = models.DateTimeField()

    def __str__(self) -> str:
        return self.name


class JournalEntry(models.Model):
    """A command that entered a lab, refused ones too."""

    lab = models.ForeignKey(Lab, on_delete=models.CASCADE, related_name="journal")
    seq = models.IntegerField()
    at = models.BigIntegerField()
    command_id = models.CharField(max_length=64)
    actor = models.CharField(max_length=64)
    """Its sender: `link:` and the link's name, not the role; in old journals it may be a role."""
    command = models.JSONField()

    class Meta:
        """Each number and each command once."""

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


class Checkpoint(models.Model):
    """The state of a lab after a journal row."""

    lab = models.ForeignKey(Lab, on_delete=models.CASCADE, related_name="checkpoints")
    seq = models.IntegerField()
    at = models.BigIntegerField()
    state = models.IntegerField()
    engine = models.IntegerField(db_default=7)
    """Whose rules led to it. Releases that know no such column are of engine 7."""
    content = models.BinaryField()

    class Meta:
        """The latest comes first."""

        ordering = ("-at", "-id")


class Pin(models.Model):
    """A moment of a lab that can be returned to; kept for as long as the lab is."""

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
        """Each name once."""

        constraints = (models.UniqueConstraint(fields=("lab", "name"), name="pin_name_once"),)


class Link(models.Model):
    """A secret that opens a lab in a role."""

    OWNER, OPERATOR, VIEWER = "owner", "operator", "viewer"
    EXAMINEE = "examinee"
    """Someone who is taking an exam. They can use only the terminal and the editor."""
    ROLES = ((OWNER, "owner"), (OPERATOR, "operator"), (VIEWER, "viewer"), (EXAMINEE, "examinee"))

    secret = models.CharField(primary_key=True, max_length=40, default=new_secret)
    lab = models.ForeignKey(Lab, on_delete=models.CASCADE, related_name="links")
    role = models.CharField(max_length=10, choices=ROLES)
    is_private = models.BooleanField(default=False, db_default=False)
    """Not offered to who shares the lab: the way in of somebody who helps."""
    inherited_actor = models.CharField(max_length=64, default="", db_default="", blank=True)
    """The actor of the link that this one replaced, because journals and holds refer to it."""

    @classmethod
    def find(cls, lab: str, secret: str, is_socket: bool = False) -> "Link | None":
        """Return the link that opens a lab, if the secret is right.

        A lab that was started over has another id, and the addresses with the old one stay good: the
        link that is found may be to another lab than was asked for.
        An examinee's link opens only the lab's socket, so it gives no lab page, share link or kubeconfig.
        """
        # Postgres takes no NUL, and what is no address of ours need not be looked for.
        if not (ID_PATTERN.fullmatch(lab) and ID_PATTERN.fullmatch(secret)):
            return None
        links = cls.objects.select_related("lab").filter(secret=secret)
        return (links if is_socket else links.exclude(role=cls.EXAMINEE)).first()

    @property
    def actor(self) -> str:
        """Return the name of this link's users in journals: derived from the secret, not the secret."""
        return (
            self.inherited_actor or f"link:{hashlib.sha256(self.secret.encode()).hexdigest()[:16]}"
        )
