"""Reads an alert's folder, and builds the case for one of its causes and a seed."""

import re
from collections.abc import Iterable
from itertools import product
from pathlib import Path

import msgspec

from clusterlab.content import limits
from clusterlab.content.alerts.schema import Alert, Case, CaseText, Cause
from clusterlab.content.files import (
    ALERT_FILE,
    CAUSE_FILE,
    find_folders,
    read_manifests,
    read_text_file,
)
from clusterlab.content.languages import LANGUAGES, read_texts
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.content.texts import Section, Text
from clusterlab.content.variants import fill, fill_all, pick_variables
from clusterlab.content.yaml_reader import INVALID, YamlReader
from simulation.kernel.dice import Dice

ALTERNATIVES = re.compile(r"<([^<>]*\|[^<>]*)>")
SEEDS = range(1, 41)
CASES_MIN = 2
"""Even a cause without variables is played with different innocent changes."""


def cause_folders(alert: Path) -> list[Path]:
    """Return the folder of each of an alert's causes."""
    return find_folders(alert, CAUSE_FILE)


def read_alert(folder: Path) -> Alert:
    """Return an alert's definition, or raise InvalidContent."""
    return _read(folder / ALERT_FILE, Alert)


def read_cause(folder: Path) -> Cause:
    """Return a cause's definition with its placeholders, or raise InvalidContent."""
    return _read(folder / CAUSE_FILE, Cause)


def _read[Definition: (Alert, Cause)](path: Path, wanted: type[Definition]) -> Definition:
    reader = YamlReader(f"{path.parent.name}/{path.name}")
    found: Definition = reader.read(read_text_file(path), wanted)
    if found is INVALID or reader.problems:
        raise InvalidContent(reader.problems)
    return found


def build_case(folder: Path, seed: int, stored: Iterable[tuple[str, str]] = ()) -> Case:
    """Return the case for a cause's folder and a seed, or raise InvalidContent.

    stored: the values that the seed picked when a run started. They outlast changes to the cause's lists.
    """
    alert, cause = read_alert(folder.parent), read_cause(folder)
    variables = pick_variables(cause.cases, cause.choices, seed, folder.name) | dict(stored)
    cause = msgspec.convert(fill_all(msgspec.to_builtins(cause), variables), Cause)
    problems: list[Problem] = []
    files = read_manifests(folder.parent / ALERT_FILE, problems)
    texts = _read_case_texts(folder, variables, problems)
    if problems:
        raise InvalidContent(problems)
    before, after = _pick_innocent(alert.innocent, seed, cause.last)
    return Case(
        alert=folder.parent.name,
        cause=folder.name,
        seed=seed,
        variables=variables,
        lesson=cause.lesson,
        lab=alert.lab,
        files=files,
        setup=[*alert.setup, *cause.setup],
        before=before,
        breaks=cause.breaks,
        after=after,
        routes=alert.routes,
        symptom=alert.symptom,
        shows=cause.shows,
        restored=alert.restored,
        holds=cause.holds or alert.holds,
        relapse=cause.relapse,
        remains=cause.remains,
        may_break={fill(key, variables): why for key, why in cause.may_break.items()},
        intact=alert.intact | cause.intact,
        commands=[line for each in alert.commands for line in expand_command(each)],
        answer=cause.answer,
        clues=cause.clues,
        signs=cause.signs,
        evidence=cause.evidence,
        shortest=cause.shortest,
        repair=cause.repair,
        also=cause.also,
        lazy=cause.lazy,
        texts=texts,
    )


def pick_cases(folder: Path, at_least: int = CASES_MIN) -> list[Case]:
    """Return a case for each way that a cause can break the lab."""
    cases: list[Case] = []
    for seed in SEEDS:
        case = build_case(folder, seed)
        if len(cases) < at_least or all(case.breaks != each.breaks for each in cases):
            cases.append(case)
    return cases


def expand_command(pattern: str) -> list[str]:
    """Return every command that a pattern such as `kubectl get <pods|nodes>` stands for."""
    parts = enumerate(ALTERNATIVES.split(pattern))
    choices = (part.split("|") if place % 2 else [part] for place, part in parts)
    return ["".join(each).strip() for each in product(*choices)]


def _pick_innocent(
    changes: list[list[str]], seed: int, is_fault_last: bool
) -> tuple[list[list[str]], list[list[str]]]:
    """Return the changes before the fault, and those after it."""
    dice = Dice(seed)
    shuffled = sorted(changes, key=lambda lines: dice.roll("innocent", *lines))
    picked = shuffled[: limits.INNOCENT_CHANGES_MAX]
    split = len(picked) if is_fault_last else dice.below(len(picked) + 1, "fault-position")
    return picked[:split], picked[split:]


def _read_case_texts(
    folder: Path, variables: dict[str, str], problems: list[Problem]
) -> dict[str, CaseText]:
    shared = read_texts(folder.parent.parent, LANGUAGES, {}, problems)
    alerts = read_texts(folder.parent, LANGUAGES, {}, problems)
    causes = read_texts(folder, LANGUAGES, variables, problems)
    if problems:
        return {}
    texts = {}
    for language in LANGUAGES:
        common = shared[language][1]
        (title, alert), (statement, cause) = alerts[language], causes[language]
        of_alert, of_cause = _sentences(alert), _sentences(cause)
        texts[language] = CaseText(
            title=title,
            goal=of_alert.get("goal", ""),
            cause=statement,
            hint=of_cause.get("hint", ""),
            repair=of_cause.get("repair", ""),
            rule=of_cause.get("rule", ""),
            damage=_merge("intact", common, alert, cause),
        )
    return texts


def _merge(heading: str, *roots: Section) -> dict[str, str]:
    """Return the sentences under a heading in several files. A later file overrides an earlier one."""
    sections = (root.parts[heading] for root in roots if heading in root.parts)
    return {key: text for each in sections for key, text in _sentences(each).items()}


def _sentences(section: Section) -> dict[str, str]:
    return {key: " ".join(map(_with_backticks, part.text)) for key, part in section.parts.items()}


def _with_backticks(text: Text) -> str:
    marked = []
    for kind, content, *style in text:
        content = f"{{{content}}}" if kind == "value" else content
        marked.append(f"`{content}`" if "code" in (kind, *style) else content)
    return "".join(marked)
