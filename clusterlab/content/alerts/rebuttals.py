"""Answers a wrong diagnosis with what commands print in the lab as its alert opened."""

import re
from collections.abc import Iterator, Sequence
from typing import Literal

from clusterlab.content import limits
from clusterlab.content.alerts.clues import print_lines
from clusterlab.content.alerts.diagnosis import Claim, find_sightings, list_unexplained
from clusterlab.content.alerts.schema import Case, Fault
from clusterlab.content.alerts.subjects import Printout
from clusterlab.content.alerts.wordings import split_name
from simulation.kernel.records import Record
from simulation.kube.world import World
from simulation.scenarios.runner import Snapshot

ALL_READY = re.compile(r"^\S+ +([1-9]\d*)/\1 ", re.MULTILINE)
ALIBIS = {
    "Deployment": ("deployment", ALL_READY),
    "StatefulSet": ("statefulset", ALL_READY),
    "Service": ("endpoints", re.compile(r"^\S+ +[\d.]+:\d", re.MULTILINE)),
    "Node": ("node", re.compile(r"^\S+ +Ready ", re.MULTILINE)),
}
"""By kind, what to `kubectl get`, and how its row reads if the object works."""


class Rebuttal(Record):
    """Some output that speaks for an object, or against it."""

    reason: Literal["alibi", "fault"]
    object: str
    text: str
    """The command."""
    rows: tuple[str, ...]


def rebut(case: Case, opening: Snapshot, world: World, claims: Sequence[Claim]) -> list[Rebuttal]:
    """Return what clears each object that was wrongly blamed, and what shows each fault that was missed."""
    innocent = dict.fromkeys(e.object for e in claims if e.object not in case.answer.suspects)
    alibis = [each for name in innocent for each in _find_alibi(opening, name)]
    missed = list_unexplained(case, claims)
    printouts = print_lines(opening, [case.evidence, *case.shortest]) if missed else []
    return alibis + [e for each in missed for e in _show(case, opening, world, each, printouts)]


def _find_alibi(opening: Snapshot, id: str) -> Iterator[Rebuttal]:
    kind, namespace, name = split_name(id)
    if kind in ALIBIS:
        resource, works = ALIBIS[kind]
        line = f"kubectl get {resource} {name}" + f" -n {namespace}" * (namespace != "default")
        [printout] = print_lines(opening, [line])
        if works.search(printout.output):
            # A warning can come before the table.
            yield Rebuttal("alibi", id, line, tuple(printout.output.splitlines()[-2:]))


def _show(
    case: Case, opening: Snapshot, world: World, fault: Fault, printouts: list[Printout]
) -> Iterator[Rebuttal]:
    """A row about the faulty object itself says the most."""
    found = [
        (each, printout)
        for printout in printouts
        for each in find_sightings(case, opening, world, printout)
        if Claim(fault.objects[0], frozenset([each.of])).explains(case, fault)
    ]
    for each, printout in sorted(found, key=lambda pair: pair[0].of not in fault.objects)[:1]:
        name = each.of if each.of in fault.objects else fault.objects[0]
        yield Rebuttal("fault", name, printout.text, each.rows[: limits.REBUTTAL_ROWS_MAX])
