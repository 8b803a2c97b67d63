"""Write requests to the API server, and their results.

A Write is plain data. It travels in a Raft log entry, is saved in checkpoints, and is checked when the entry is
applied, never when it is proposed.
"""

import re
from typing import Any

import msgspec

from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record
from simulation.kube.objects.kinds import KINDS, AnyObject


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
    warn: bool = False
    """Whether unknown fields that are dropped cause a warning."""
    api_version: str = ""
    """The version that it is written for. Empty means the stored one."""
    migrate: bool = False
    """Whether an apply first takes over from client-side apply. The real kubectl sends extra requests for that."""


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


class StatusCause(Record):
    """One cause of an error, as a Status reports it."""

    reason: str
    message: str
    field: str = ""


class StatusDetails(Record):
    """The object that an error is about, and its causes."""

    name: str = ""
    group: str = ""
    kind: str = ""
    causes: tuple[StatusCause, ...] = ()


class Refused(Record, tag=True):
    """The API server said no, in Kubernetes' own words."""

    code: int
    reason: str
    message: str
    causes: tuple[tuple[str, str], ...] = ()
    """The path and the error of each wrong field in the manifest, for an editor to highlight."""
    details: StatusDetails | None = None


class Unknown(Record, tag=True):
    """No answer came in time; the write may still be applied."""

    message: str = "etcdserver: request timed out"


class Unreachable(Record, tag=True):
    """No API server could be reached at all."""

    message: str = "The connection to the server was refused"


Result = Committed | Refused | Unknown | Unreachable


MODIFIED = (
    "the object has been modified; please apply your changes to the latest version and try again"
)
CAUSE_REASONS = {
    "Duplicate value": "FieldValueDuplicate",
    "Forbidden": "FieldValueForbidden",
    "Invalid value": "FieldValueInvalid",
    "Not found": "FieldValueNotFound",
    "Required value": "FieldValueRequired",
    "Too long": "FieldValueTooLong",
    "Too many": "FieldValueTooMany",
    "Unsupported value": "FieldValueNotSupported",
}
FIELD_ERROR = re.compile(f": ({'|'.join(CAUSE_REASONS)})")


def conflict(resource: str, name: str, why: str = MODIFIED) -> Refused:
    """Return the error for a write whose precondition failed. By default, it was based on an old version."""
    message = f'Operation cannot be fulfilled on {resource} "{name}": {why}'
    return Refused(409, "Conflict", message, details=_details(resource, name))


def not_found(resource: str, name: str) -> Refused:
    """Return the error for an object that doesn't exist."""
    message = f'{resource} "{name}" not found'
    return Refused(404, "NotFound", message, details=_details(resource, name))


def already_exists(resource: str, name: str) -> Refused:
    """Return the error for a new object whose name is taken."""
    message = f'{resource} "{name}" already exists'
    return Refused(409, "AlreadyExists", message, details=_details(resource, name))


def invalid(kind: str, name: str, *problems: str) -> Refused:
    """Return the error for an invalid object. Each problem is a field error: "spec.x: Required value".

    A kind that isn't stored can name its group: "DeleteOptions.meta.k8s.io".
    """
    if kind in KINDS and KINDS[kind].group:
        kind = f"{kind}.{KINDS[kind].group}"
    listed = problems[0] if len(problems) == 1 else f"[{', '.join(problems)}]"
    details = _details(kind, name, tuple(map(_cause, problems)))
    return Refused(422, "Invalid", f'{kind} "{name}" is invalid: {listed}', details=details)


def _details(qualified: str, name: str, causes: tuple[StatusCause, ...] = ()) -> StatusDetails:
    kind, _, group = qualified.partition(".")
    return StatusDetails(name, group, kind, causes)


def _cause(problem: str) -> StatusCause:
    found = FIELD_ERROR.search(problem)
    if found is None:
        return StatusCause("FieldValueInvalid", problem)
    return StatusCause(CAUSE_REASONS[found[1]], problem[found.start(1) :], problem[: found.start()])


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
