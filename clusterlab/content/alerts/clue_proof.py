"""Proves a case's clues: each is credited in every format that shows it, and never from a neighbor."""

from collections.abc import Iterator

from msgspec.structs import replace

from clusterlab.content.alerts.clues import find_clues, print_lines
from clusterlab.content.alerts.diagnosis import find_owner
from clusterlab.content.alerts.rebuttals import rebut
from clusterlab.content.alerts.schema import Case, Witness
from clusterlab.content.alerts.subjects import WORKLOADS, Printout, find_subject
from clusterlab.content.alerts.wordings import (
    GAP,
    NUMBER,
    find_field,
    list_described,
    split_name,
)
from simulation.kube.api.reads import list_kind
from simulation.kube.world import World
from simulation.scenarios.runner import Snapshot


def check_clues(case: Case, opened: Snapshot, healthy: Snapshot) -> Iterator[str]:
    """Yield each promise about a case's clues that doesn't hold."""

    def earn(lab: Snapshot, lines: list[str]) -> set[str]:
        return {name for each in print_lines(lab, lines) for name in find_clues(case, opened, each)}

    for name in sorted(case.clues.keys() - earn(opened, case.shortest)):
        yield f'The shortest way doesn\'t print the clue "{name}".'
    if not earn(opened, [case.evidence]):
        yield "The evidence prints no clue."
    if earn(healthy, case.shortest) >= case.clues.keys():
        yield "Every clue also appears before the fault."
    world = opened.thaw().world
    yield from _check_answer(case, opened, world)
    for name, witnesses in case.clues.items():
        for witness in (each for each in witnesses if each.of and not each.printed):
            if witness.field and find_field(world, witness) is None:
                yield f'For the clue "{name}", {witness.of} has no field {witness.field}.'
                continue
            alone = replace(case, clues={name: [witness]}, signs=[])
            list_trials = _list_field_trials if witness.field else _list_phrase_trials
            for printout, is_shown in list_trials(opened, world, witness):
                if bool(find_clues(alone, opened, printout)) != is_shown:
                    verb = "doesn't earn" if is_shown else "wrongly earns"
                    yield f'"{printout.text}" {verb} the clue "{name}".'


def _check_answer(case: Case, opened: Snapshot, world: World) -> Iterator[str]:
    for name in case.answer.suspects:
        if find_owner(world, name) != name:
            yield f"The answer's {name} isn't an object that a learner can blame."
    if len(rebut(case, opened, world, [])) < len(case.answer.faults):
        yield "The shortest way doesn't print a row that shows each fault."


def _list_formats(kind: str, namespace: str, name: str = "") -> list[str]:
    target = f"{kind.lower()} {name} -n {namespace}"
    return [
        f"kubectl describe {target} --show-events",
        f"kubectl get {target} -o yaml",
        f"kubectl get {target} -o json",
    ]


def _list_field_trials(
    opened: Snapshot, world: World, witness: Witness
) -> Iterator[tuple[Printout, bool]]:
    """Yield what some commands print, and whether that shows the field."""
    kind, namespace, _ = split_name(witness.of)
    content, _ = find_field(world, witness) or ({}, None)
    name, subject = content["metadata"]["name"], find_subject(world, witness)
    is_described = bool(list_described(world, witness))
    path = f"kubectl get {kind.lower()} {name} -n {namespace} -o jsonpath='{{.{witness.field}}}'"
    lines = [*_list_formats(kind, namespace, name), *_list_formats(kind, namespace), path]
    for each in print_lines(opened, lines):
        if is_described or "describe" not in each.text:
            yield each, True
    peers = (e.metadata for e in list_kind(world, kind) if e.metadata.namespace in (namespace, ""))
    if neighbor := next((each.name for each in peers if not subject.is_named(each.name)), None):
        yield from (
            (each, False) for each in print_lines(opened, _list_formats(kind, namespace, neighbor))
        )


def _list_phrase_trials(
    opened: Snapshot, world: World, witness: Witness
) -> Iterator[tuple[Printout, bool]]:
    """Yield what each command about a witness's object prints, if that has the witness's words."""
    kind, namespace, _ = split_name(witness.of)
    subject, kind = find_subject(world, witness), "Pod" if kind in WORKLOADS else kind
    names = [e.metadata.name for e in list_kind(world, kind) if subject.is_named(e.metadata.name)]
    if witness.log:
        lines = [f"kubectl logs {e} -n {namespace}{flag}" for e in names for flag in ("", " -p")]
    else:
        lines = _list_formats(kind, namespace, " ".join(names)) if names else []
    if witness.event:
        lines += [f"kubectl get events -n {namespace}{e}" for e in ("", " -o yaml", " -o json")]
    parts = _letters(witness.phrase.replace(NUMBER, GAP)).split(GAP)
    for each in print_lines(opened, lines):
        if witness.times == 1 and all(part in _letters(each.output) for part in parts):
            yield each, True


def _letters(text: str) -> str:
    """Return a text without the quotes and the spaces in which formats differ."""
    return "".join(text.split()).translate(str.maketrans("", "", "\"'\\"))
