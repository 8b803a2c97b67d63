"""Marks a learner's answer against the lines that they entered."""

from collections.abc import Iterator
from typing import Annotated

import msgspec
from django.utils.translation import gettext

from clusterlab.content.alerts.diagnosis import (
    Claim,
    Sighting,
    find_owner,
    find_sightings,
    is_explained,
    read_rows,
)
from clusterlab.content.alerts.rebuttals import rebut
from clusterlab.content.alerts.subjects import Printout
from clusterlab.on_call import limits
from clusterlab.on_call.excerpts import GAP
from clusterlab.on_call.models import Investigation, Line
from clusterlab.practice.actions import Refusal
from simulation.kernel.records import Json
from simulation.kube.world import World


class Finding(msgspec.Struct):
    """An object that the learner points at, and the rows of one line's output that showed its fault."""

    object: Annotated[str, msgspec.Meta(pattern=r"\A\w{1,64}/[\w./:-]{1,400}\Z")]
    line: Annotated[str, msgspec.Meta(pattern=r"\A[\w.-]{1,64}\Z")]
    rows: Annotated[list[str], msgspec.Meta(max_length=limits.POINTED_ROWS_MAX)]


def mark_answer(investigation: Investigation, findings: list[Finding]) -> Json:
    """Return an investigation's `answer`, or raise Refusal."""
    if not findings:
        return {"object": "", "is_right": False}
    case, opening = investigation.case, investigation.opening_snapshot
    world = opening.thaw().world
    claims = [_examine(investigation, world, each) for each in findings]
    first, *others = dict.fromkeys(each.object for each in claims)
    is_right = is_explained(case, claims)
    return {
        "object": first,
        "others": others,
        "is_right": is_right,
        "unproven": [
            name
            for name in (first, *others)
            for fault in case.answer.faults
            if name in fault.objects and not any(each.explains(case, fault) for each in claims)
        ],
        "rebuttals": [] if is_right else msgspec.to_builtins(rebut(case, opening, world, claims)),
    }


def list_blamed(answer: Json) -> tuple[str, ...]:
    """Return the objects that an answer points at, in alphabetical order."""
    return tuple(sorted(filter(None, [answer["object"], *answer.get("others", [])])))


def _examine(investigation: Investigation, world: World, finding: Finding) -> Claim:
    line = investigation.lines.filter(key=finding.line).first()
    if line is None:
        raise Refusal(gettext("That command wasn’t saved. Run it again, and pick its row."), 400)
    if not (owner := find_owner(world, finding.object)):
        raise Refusal(gettext("That object didn’t exist when the alert began. Pick another."), 400)
    rows = [each.strip() for each in finding.rows]
    seen = _list_sightings(investigation, world, line, rows)
    return Claim(owner, frozenset(each.of for each in seen if set(each.rows) & set(rows)))


def _list_sightings(
    investigation: Investigation, world: World, line: Line, rows: list[str]
) -> Iterator[Sighting]:
    case, outputs = investigation.case, [line.output]
    # A long output was shortened, which may have cut out a row, or the name of the object that it's about.
    if GAP in line.output:
        lost = "\n".join(each for each in rows if each not in line.output)
        outputs.append(lost[: limits.STORED_OUTPUT_CHARACTERS_MAX])
        for name, span in line.clues.items():
            for witness in case.witnesses.get(name, [])[:1]:
                owner = witness.of and find_owner(world, witness.of)
                yield Sighting(owner, read_rows(line.output, span))
    for output in outputs:
        printout = Printout(line.text, output, line.shown)
        yield from find_sightings(case, investigation.opening_snapshot, world, printout)
