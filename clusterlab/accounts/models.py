"""Database models for anonymous visitors, the labs that they own, and their API keys."""

import hashlib
import secrets

from django.conf import settings
from django.db import models

from clusterlab.runtime.models import ID_PATTERN, Link


def hash_token(token: str) -> str:
    """Hash a token for storage, so that reading the database doesn't reveal it."""
    return hashlib.sha256(token.encode()).hexdigest()


def new_token() -> str:
    """Return a value for an identity cookie."""
    return secrets.token_urlsafe(24)


class Person(models.Model):
    """A visitor who is remembered, by a random token in a cookie.

    One is created when there is something to remember, not by a mere visit.
    """

    token = models.CharField(max_length=64, unique=True)
    """Its digest."""
    created_at = models.DateTimeField(auto_now_add=True)

    @classmethod
    def new(cls) -> tuple[Person, str]:
        """Make a person; return it with the token that only its browser keeps."""
        token = new_token()
        return cls.objects.create(token=hash_token(token)), token

    @classmethod
    def of(cls, token: str) -> Person | None:
        """Return the person that a token is for."""
        return cls.with_token(token).first() if token else None

    @classmethod
    def with_token(cls, token: str) -> models.QuerySet[Person]:
        """Return a query for the person that a token is for, whichever of their browsers has it."""
        digest = hash_token(token)
        other = Browser.objects.filter(token=digest).values("person")
        return cls.objects.filter(models.Q(token=digest) | models.Q(pk__in=other))

    def digests(self) -> set[str]:
        """Return the digests of all their tokens."""
        return {self.token, *self.browsers.values_list("token", flat=True)}

    def add_browser(self, prefix: str = "") -> str:
        """Return a new token for this person."""
        token = prefix + new_token()
        self.browsers.create(token=hash_token(token))
        return token

    def revoke(self, digests: set[str]) -> None:
        """Stop recognizing some of their tokens."""
        self.browsers.filter(token__in=digests).delete()
        if self.token in digests:
            self.token = hash_token(new_token())
            self.save(update_fields=["token"])


class Browser(models.Model):
    """An additional token for a person. A student gets one in each browser where they sign in."""

    person = models.ForeignKey(Person, on_delete=models.CASCADE, related_name="browsers")
    token = models.CharField(max_length=64, unique=True)
    """Its digest."""


class OwnedLab(models.Model):
    """A lab that a person opened; a lab that was started over is still it."""

    person = models.ForeignKey(Person, on_delete=models.CASCADE, related_name="labs")
    link = models.OneToOneField(Link, on_delete=models.CASCADE, related_name="owned")
    lesson = models.CharField(max_length=100, default="", blank=True)
    """The lesson that it is played in; empty for a free lab."""
    opened_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        """The newest comes first."""

        ordering = ("-opened_at", "-id")

    @classmethod
    def by(cls, secret: str) -> OwnedLab | None:
        """Return what the secret of an owner's link opens."""
        # Postgres takes no NUL, and what is no secret of ours need not be looked for.
        return cls.objects.filter(link=secret).first() if ID_PATTERN.fullmatch(secret) else None

    @property
    def is_from_course(self) -> bool:
        """Whether the lab came from a lesson or a class. A student's copy is the only other kind of fork."""
        return bool(self.lesson or self.link.lab.begins_at)


def new_key_name() -> str:
    """Return the public name of an API key."""
    return secrets.token_hex(5)


class ApiKey(models.Model):
    """The credential in a kubeconfig. It has the role and the actor of its link."""

    name = models.CharField(primary_key=True, max_length=16, default=new_key_name)
    secret_hash = models.CharField(max_length=64)
    link = models.ForeignKey(Link, on_delete=models.CASCADE, related_name="api_keys")
    holder = models.ForeignKey(Person, on_delete=models.CASCADE, related_name="api_keys")
    account = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.SET_NULL, null=True, related_name="+"
    )
    """The staff account that created it, if any. The key survives when a colleague is removed."""
    follows = models.BooleanField(default=False, db_default=False)
    """It was created in a lesson or a class, so it moves with its holder (api_keys.py)."""
    created_at = models.DateTimeField(auto_now_add=True)
    used_at = models.DateTimeField(null=True)

    class Meta:
        """The newest comes first."""

        ordering = ("-created_at",)

    def __str__(self) -> str:
        return self.name
