"""Judges a diagnosis: the objects that a learner blames, each with the rows of output that showed its fault."""

import re
from collections.abc import Iterator, Sequence

from clusterlab.content.alerts.clues import Span, list_sightings
from clusterlab.content.alerts.schema import Case, Fault, Witness
from clusterlab.content.alerts.subjects import CREATED, WORKLOADS, Printout, find_subject
from clusterlab.content.alerts.wordings import split_name
from clusterlab.content.tasks.damage.findings import name_object
from simulation.kernel.records import Record
from simulation.kube.api.reads import list_kind
from simulation.kube.objects.kinds import KINDS
from simulation.kube.world import World
from simulation.lab.client_story import RECORD_PREFIX
from simulation.scenarios.runner import Snapshot

OWNER_KINDS = dict.fromkeys(CREATED, WORKLOADS) | {
    "Endpoints": ("Service",),
    "EndpointSlice": ("Service",),
    "Machine": ("Node",),
}
FAILING_PODS = re.compile(
    r"\b(CrashLoopBackOff|OOMKilled|ErrImagePull|ImagePullBackOff|CreateContainerConfigError"
    r"|Pending|Evicted|Error|ERROR|FATAL|Warning|0/\d+|0 desired|[1-9]\d* unavailable)\b"
    r"|^ *(Ready:? +False|Restart Count: +[1-9])|\(\w+ ago\)",
    re.MULTILINE,
)
SYMPTOMS = dict.fromkeys(WORKLOADS, FAILING_PODS) | {
    "Service": re.compile(
        r"^(Endpoints: *(<none>)?|\S+ +<none> +\S+) *$|<unset> +<unset>", re.MULTILINE
    ),
    "Node": re.compile(
        r"NotReady|SchedulingDisabled|Kubelet stopped posting|No route to host"
        r"|node\.kubernetes\.io/(unreachable|not-ready|disk-pressure|unschedulable)"
        r"|^ *(Ready +False|\w+Pressure +True|Active: (inactive|activating|failed))",
        re.MULTILINE,
    ),
}
"""How a fault shows on the object that has it."""


class Sighting(Record):
    """Rows of output that show a clue or a symptom."""

    of: str
    """The object that they're about, or "" if they're about none."""
    rows: tuple[str, ...]


class Claim(Record):
    """An object that a learner blames."""

    object: str
    shows: frozenset[str]
    """The `of` of each sighting among the rows that they pointed at."""

    def explains(self, case: Case, fault: Fault) -> bool:
        """Return whether it names a fault, with a row that isn't about another one."""
        elsewhere = {name for each in case.answer.faults if each != fault for name in each.objects}
        return self.object in fault.objects and bool(self.shows - elsewhere)

    def is_fair(self, case: Case) -> bool:
        """Return whether its object was at fault, or is where a clue showed."""
        return self.object in case.answer.suspects or self.object in self.shows


def is_explained(case: Case, claims: Sequence[Claim]) -> bool:
    """Return whether some claims explain every fault, and blame no bystander."""
    return not list_unexplained(case, claims) and all(each.is_fair(case) for each in claims)


def list_unexplained(case: Case, claims: Sequence[Claim]) -> list[Fault]:
    """Return the faults that none of the claims explains."""
    return [e for e in case.answer.faults if not any(claim.explains(case, e) for claim in claims)]


def find_owner(world: World, id: str) -> str:
    """Return the object that answers for another, such as a pod's Deployment, or "" if there's no such object."""
    kind, namespace, name = split_name(id)

    def list_names(kind: str) -> list[str]:
        found = (each.metadata for each in list_kind(world, kind))
        return [each.name for each in found if each.namespace in (namespace, "")]

    if kind == "Helm":
        is_known = any(
            each.startswith(f"{RECORD_PREFIX}v1.{name}.") for each in list_names("Secret")
        )
        return f"Helm/{name}" if is_known else ""
    owners = [(e, own) for e in OWNER_KINDS.get(kind, ()) for own in list_names(e)]
    owners = [each for each in owners if f"{name}-".startswith(f"{each[1]}-")]
    if kind == "Pod" and not owners:
        # A static pod is named after its node.
        owners = [("Node", each) for each in list_names("Node") if name.endswith(f"-{each}")]
    if owners:
        kind, name = max(owners, key=lambda each: len(each[1]))
    elif not (KINDS.get(kind) and name in list_names(kind)):
        return ""
    return name_object(kind, f"{namespace}/{name}" if KINDS[kind].namespaced else name)


def find_sightings(
    case: Case, opening: Snapshot, world: World, printout: Printout
) -> Iterator[Sighting]:
    """Yield every clue in an output, and then every symptom on an object that was at fault. `world` is the opening's."""
    for witness, span in list_sightings(case, opening, printout):
        owner = witness.of and find_owner(world, witness.of)
        yield Sighting(owner, read_rows(printout.output, span))
    for name in case.answer.suspects:
        if pattern := SYMPTOMS.get(name.partition("/")[0]):
            subject = find_subject(world, Witness(name))
            for each in pattern.finditer(printout.output):
                if printout.is_about(subject, each.end(), has_rows=True):
                    yield Sighting(name, read_rows(printout.output, each.span()))


def read_rows(output: str, span: Span) -> tuple[str, ...]:
    """Return the whole rows that a span touches, without their indentation."""
    start, end = output.rfind("\n", 0, span[0]) + 1, output.find("\n", span[1] - 1)
    rows = output[start : end if end >= 0 else None].split("\n")
    return tuple(filter(None, map(str.strip, rows)))
