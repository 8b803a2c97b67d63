"""A Helm release's revisions, read from its Secrets and masked, so that anyone may see them.

Results are cached by the Secrets' content. A cache miss costs work, so don't call this under a command's budget.
"""

import re
from collections.abc import Callable
from hashlib import blake2b
from typing import Any, cast

import msgspec

from simulation.helm.releases.record import DEPLOYED, SUPERSEDED, UNINSTALLED
from simulation.helm.releases.storage import decode_release
from simulation.kernel.budget import Budget, BudgetExceeded, allow_slice, use_budget
from simulation.kernel.records import Json, Record
from simulation.kube.api.patches.field_sets import format_field_path
from simulation.kube.objects.config import Secret
from simulation.kube.objects.kinds import KINDS
from simulation.lab.inspect.revision_changes import (
    Changes,
    Field,
    FieldChange,
    Inputs,
    ValueChange,
    compare_revisions,
    verb_of,
)
from simulation.lab.limits import (
    RELEASE_CACHE_BYTES_MAX,
    RELEASE_WORK_MAX,
    REVISION_DESCRIPTION_MAX,
    REVISION_TEXT_MAX,
    REVISION_WORK_MAX,
    REVISIONS_SHOWN_MAX,
    SECRET_PART_MIN,
    SECRET_PREFIX_LENGTH,
    SECRET_TEXT_MIN,
)
from simulation.shell.errors import CommandError

MASK = "••••••"
COMMON_STEPS = re.compile(
    r"^(\.spec)?(\.jobTemplate\.spec)?(\.template(?=\.spec))?(\.spec)?(\.containers\[.*?\])?\."
)
"""The start of a field's path that says the least about it."""


class Revision(Record):
    """One revision, before it's masked."""

    summary: Json
    changes: Changes | None
    """None if the revision is too large or too damaged to compare."""
    work: int


class Masker(Record):
    """Hides a release's secrets, the texts that contain one, and the fields that are made from one."""

    secrets: str
    starts: tuple[str, ...]
    """What to look for inside a text."""
    fields: frozenset[Field]

    def hides(self, field: Field) -> bool:
        """Return whether a field is secret, whatever its text is."""
        return field.is_secret or field in self.fields

    def show(self, text: str | None, is_secret: bool = False, most: int = REVISION_TEXT_MAX) -> Any:
        """Return a text, shortened, or the mask."""
        if not text:
            return text
        start = text[: most + SECRET_PREFIX_LENGTH]
        allow_slice(1 + len(self.secrets) // 1000 + len(self.starts) // 10)
        is_part = len(start) >= SECRET_TEXT_MIN and start in self.secrets
        if is_secret or is_part or any(each in start for each in self.starts):
            return MASK
        return text if len(text) <= most else f"{text[:most]}…"


class History(Record):
    """A release's revisions, as the page gets them."""

    revisions: list[Json]
    """Newest first."""
    manifest: tuple[tuple[Field, str], ...]
    """The fields of the newest revision. Pass their texts through the masker."""
    masker: Masker
    inputs: tuple[Inputs, ...]
    """One for each revision."""


class _Cache:
    """Keeps the most recently used results, up to a total size."""

    def __init__(self) -> None:
        self._results: dict[object, tuple[Any, int]] = {}
        self._size = 0

    def get[T](self, key: object, compute: Callable[[], T]) -> T:
        found = self._results.pop(key, None)
        if found is None:
            result = compute()
            found = result, len(msgspec.msgpack.encode(result)) + 500
            # Another lab may have stored the same result during a time slice.
            self._size += found[1] - self._results.pop(key, (None, 0))[1]
        self._results[key] = found
        while self._size > RELEASE_CACHE_BYTES_MAX:
            self._size -= self._results.pop(next(iter(self._results)))[1]
        return cast(T, found[0])


_cache = _Cache()


def read_history(secrets: list[Secret]) -> History:
    """Return the history in a release's Secrets, which come oldest first."""
    # One more than is shown gives the oldest something to be compared with.
    recent = secrets[-REVISIONS_SHOWN_MAX - 1 :]
    stored = [(_digest(each), each) for each in recent]
    return _cache.get(("history", *(digest for digest, _ in stored)), lambda: _read(stored))


def _digest(secret: Secret) -> bytes:
    text = secret.metadata.labels.get("status", "") + secret.data.get("release", "")
    allow_slice(len(text) // 500)
    return blake2b(text.encode(errors="replace")).digest()


def _read(stored: list[tuple[bytes, Secret]]) -> History:
    revisions: list[Revision] = []
    for index in range(len(stored))[::-1][:REVISIONS_SHOWN_MAX]:
        if sum(each.work for each in revisions) > RELEASE_WORK_MAX:
            break
        if revision := _read_revision(stored[index], stored[:index]):
            revisions.append(revision)
    masker = _build_masker([each.changes for each in revisions if each.changes])
    newest = revisions[0].changes if revisions else None
    described = [_describe_revision(each, masker) for each in revisions]
    inputs = tuple((each.changes or Changes()).inputs for each in revisions)
    return History(described, newest.manifest if newest else (), masker, inputs)


def _build_masker(compared: list[Changes]) -> Masker:
    secrets = {text for each in compared for text in each.secrets}
    parts = {text for text in secrets if len(text) >= SECRET_PART_MIN}
    fields: set[Field] = set()
    for changes in compared:
        for value in (each for each in changes.values if each.is_secret):
            texts = {e for e in (value.before, value.after) if e and len(e) >= SECRET_TEXT_MIN}
            secrets |= texts
            parts |= texts
            # A value that has no known fields could be in any of the others.
            affected = changes.fields if value.fields is None else value.fields
            fields.update(each.field for each in affected)
    starts = sorted({each[:SECRET_PREFIX_LENGTH] for each in parts})
    return Masker("\0".join(sorted(secrets)), tuple(starts), frozenset(fields))


def _read_revision(
    stored: tuple[bytes, Secret], earlier: list[tuple[bytes, Secret]]
) -> Revision | None:
    """An upgrade starts from the last revision that succeeded, and a rollback takes back the one before it."""
    ended = (DEPLOYED, SUPERSEDED, UNINSTALLED)
    settled = [each for each in earlier if each[1].metadata.labels.get("status") in ended]
    bases = earlier[-1:] + settled[-1:]
    return _cache.get(
        ("revision", stored[0], *(digest for digest, _ in bases)),
        lambda: _compare(stored[1], [secret for _, secret in bases]),
    )


def _compare(secret: Secret, bases: list[Secret]) -> Revision | None:
    summary, changes, budget = None, None, Budget(REVISION_WORK_MAX)
    try:
        with use_budget(budget):
            release = decode_release(secret)
            if release is None:
                return None
            verb = verb_of(release)
            summary = {
                "revision": release.revision,
                "verb": verb,
                "status": release.status[:REVISION_TEXT_MAX],
                "chart": release.chart_label[:REVISION_TEXT_MAX],
                "description": release.info.description[:REVISION_DESCRIPTION_MAX],
            }
            base = decode_release(bases[0 if verb == "rollback" else -1]) if bases else None
            if verb == "install" or (base and base.status == UNINSTALLED):
                changes = compare_revisions(None, release)
            elif base:
                changes = compare_revisions(base, release)
    except BudgetExceeded, CommandError:
        pass
    return Revision(summary, changes, REVISION_WORK_MAX - budget.left) if summary else None


def describe_field(field: Field) -> Json:
    """Return a field's object, its path and a short name. The last two are empty for a whole object."""
    is_namespaced = field.kind not in KINDS or KINDS[field.kind].namespaced
    path = format_field_path(field.path)
    return {
        "kind": field.kind,
        "key": f"{field.namespace}/{field.name}" if is_namespaced else field.name,
        "path": path,
        "name": COMMON_STEPS.sub("", path),
    }


def _describe_revision(revision: Revision, masker: Masker) -> Json:
    changes = revision.changes or Changes()

    def describe_change(change: FieldChange) -> Json:
        is_secret = masker.hides(change.field)
        return describe_field(change.field) | {
            "before": masker.show(change.before, is_secret),
            "after": masker.show(change.after, is_secret),
        }

    def describe_value(value: ValueChange) -> Json:
        fields = [describe_change(each) for each in value.fields or ()]
        return {
            "path": value.path,
            "change": value.change,
            "before": masker.show(value.before, value.is_secret),
            "after": masker.show(value.after, value.is_secret),
            "fields": None if value.fields is None else fields,
        }

    return revision.summary | {
        "description": masker.show(revision.summary["description"], most=REVISION_DESCRIPTION_MAX),
        "is_compared": revision.changes is not None,
        "values": [describe_value(each) for each in changes.values],
        "fields": [describe_change(each) for each in changes.fields],
        "omitted": changes.omitted,
    }
