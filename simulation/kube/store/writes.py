"""Write requests to the API server, and their results.

A Write is plain data. It travels in a Raft log entry, is saved in checkpoints, and is checked when the entry is
applied, never when it is proposed.
"""

from typing import Any

import msgspec

from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record
from simulation.kube.objects.kinds import AnyObject


class Patch(Record):
    """A change as a client describes it; the API server merges it with what is there by then."""

    type: str
    """"json", "merge", "strategic", "apply", or "replace" for the body of a PUT."""
    body: Any
    strict: bool = False
    """Whether fields that the kind has not are refused instead of dropped (fieldValidation)."""
    subresource: str = ""
    """"scale" or "status", if it is about that part alone."""
    manager: str = ""
    """Of type "apply": whose fields these are …"""
    force: bool = False
    """… and whether they are taken from others."""


class Requester(Record):
    """Who asks the API server for something."""

    name: str
    groups: tuple[str, ...] = ()


class Write(Record):
    """One change that a client wants.

    A `patch` of the cluster's own processes takes the dotted paths named in `fields` from `object`
    and leaves everything else; one of a client's has a `patch`, and is validated when it is merged.
    `patch`, `delete` and `evict` need no more of `object` than its kind, namespace and name.
    """

    verb: str
    object: AnyObject
    because: Reason
    fields: tuple[str, ...] = ()
    require_version: int | None = None
    require_uid: str = ""
    require: dict[str, str] = {}
    """Dotted path to the text it must still hold, as the binding of a pod requires no node yet."""
    grace_seconds: int | None = None
    propagation: str = "Background"
    patch: Patch | None = None
    requester: Requester | None = None
    """On whose behalf it is asked for; None is somebody who may do everything."""
    part: str = ""
    """The target subresource, such as "scale", if it is authorized separately."""
    manager: str = ""
    """Who is noted at the fields that it changes; nobody if empty."""


class Committed(Record, tag=True):
    """The write is part of what the cluster believes."""

    version: int
    object: AnyObject
    change: int = 0
    """Its number in the ledger; 0 if nothing had to be changed."""
    warnings: tuple[str, ...] = ()
    """What the API server says beside its answer."""


class DryRun(Record):
    """What a write would do if it were applied now."""

    object: AnyObject
    is_change: bool = True
    warnings: tuple[str, ...] = ()


class Refused(Record, tag=True):
    """The API server said no, in Kubernetes' own words."""

    code: int
    reason: str
    message: str
    causes: tuple[tuple[str, str], ...] = ()
    """Each field that is wrong, and what is wrong with it."""


class Unknown(Record, tag=True):
    """No answer came in time; the write may still be applied."""

    message: str = "etcdserver: request timed out"


class Unreachable(Record, tag=True):
    """No API server could be reached at all."""

    message: str = "The connection to the server was refused"


Result = Committed | Refused | Unknown | Unreachable


def conflict(kind_plural: str, name: str) -> Refused:
    """Return the answer to a write that was based on an older version."""
    return Refused(
        409,
        "Conflict",
        f'Operation cannot be fulfilled on {kind_plural} "{name}": the object has been modified; '
        "please apply your changes to the latest version and try again",
    )


def not_found(kind_plural: str, name: str) -> Refused:
    """Return the answer to a write upon an object that does not exist."""
    return Refused(404, "NotFound", f'{kind_plural} "{name}" not found')


def already_exists(kind_plural: str, name: str) -> Refused:
    """Return the answer to the creation of an object whose name is taken."""
    return Refused(409, "AlreadyExists", f'{kind_plural} "{name}" already exists')


def invalid(kind: str, name: str, *problems: str) -> Refused:
    """Return the answer to an object that cannot be as it is written; a problem: the field and why."""
    listed = problems[0] if len(problems) == 1 else "".join(f"\n* {each}" for each in problems)
    return Refused(422, "Invalid", f'The {kind} "{name}" is invalid: {listed}')


def set_path(target: AnyObject, path: str, value: object) -> AnyObject:
    """Return a copy of a nested structure with one dotted path replaced."""
    head, _, rest = path.partition(".")
    if rest:
        value = set_path(getattr(target, head), rest, value)
    return msgspec.structs.replace(target, **{head: value})


def get_path(target: object, path: str) -> object:
    """Return what lies at a dotted path of a nested structure."""
    for name in path.split("."):
        target = getattr(target, name)
    return target
