"""Warnings that can be found by reading a cue sheet, without playing it."""

import re
from collections.abc import Iterator
from itertools import pairwise

from django.utils.translation import gettext

from clusterlab.content.problems import Problem, warning
from clusterlab.content.sheets.checks.played_lab import scenario_of
from clusterlab.content.sheets.cues import Cue, Sheet
from clusterlab.content.sheets.language.draft import CueSource, Draft
from clusterlab.content.sheets.language.files import names_in, plain_name
from clusterlab.content.sheets.language.lines import Line, split_word
from clusterlab.content.sheets.language.mistakes import curly_quote_advice, describe_condition_error
from clusterlab.content.sheets.language.screens import describe_missing_file, displayed_file
from simulation.lab.conditions.expressions import check_expression
from simulation.terminal.pipelines import KUBECTL_NAMES

MANIFEST_ARGUMENT = re.compile(r"\s(?:-f|--filename)[= ]\s*([\w./-]+\.(?:ya?ml|json))(?!\S)")


def find_warnings(draft: Draft) -> Iterator[Problem]:
    """Yield the warnings for a sheet's valid lines."""
    yield from _check_minutes(draft.sheet)
    for cue, source in zip(draft.sheet.cues, draft.sources, strict=True):
        yield from _check_answers(cue, source)
        yield from _check_order(source)
        for line in source.lines:
            if advice := _check_line(cue, line):
                yield warning(line.number, advice)
    yield from _check_decisions(draft)
    if draft.has_lab:
        yield from _check_files(draft)


def _check_minutes(sheet: Sheet) -> Iterator[Problem]:
    timed = [
        (scene, cue.line, cue.minute - scene.start)
        for number, cue in enumerate(sheet.cues)
        for scene in [sheet.scene_at(number)]
        if cue.minute is not None
    ]
    for (earlier_scene, _, before), (scene, line, minute) in pairwise(timed):
        if minute < before and scene == earlier_scene:
            text = gettext(
                "Minute {minute} comes after minute {before}. Cues run from top to bottom, so change the minute or move the cue."
            )
            yield warning(line, text.format(minute=minute, before=before))


def _check_answers(cue: Cue, source: CueSource) -> Iterator[Problem]:
    if cue.question is None or not cue.question.answers or source.has_errors:
        return
    letters = min(cue.question.answers.values(), key=len)
    for line in source.find("right", "when"):
        letter = split_word(line.rest)[0]
        if letter not in letters:
            text = gettext(
                'This question has no answer {letter}. Add "answer {letter} …", or choose from: {letters}.'
            )
            yield warning(line.number, text.format(letter=letter, letters=", ".join(letters)))


def _check_decisions(draft: Draft) -> Iterator[Problem]:
    """Check that each of the sheet's own questions gets a correct answer."""
    parts = (part for cue in draft.sheet.cues for part in cue.parts)
    reads = {name for part in parts for name in (part.scene.watch or {}).get("reads", ())}
    for cue, source in zip(draft.sheet.cues, draft.sources, strict=True):
        asked = cue.question
        if asked is None or asked.is_of_run or source.has_errors:
            continue
        line = source.find("ask")[0].number
        if not asked.outcomes and not asked.right:
            yield warning(
                line,
                gettext(
                    'Nothing decides this question, so students won’t see a correct answer. Unless it’s an opinion poll, add a "right" line or "when" lines.'
                ),
            )
        elif any(f"{asked.key}={letter}" not in reads for letter in asked.outcomes):
            yield warning(
                line,
                gettext(
                    'Nothing decides this question. Add a "wait" or "until" line after its "when" lines.'
                ),
            )


def _check_order(source: CueSource) -> Iterator[Problem]:
    """Check for keywords that take effect earlier than their position suggests."""
    first = min((line.number for line in (*source.commands, *source.waits)), default=None)
    for line in source.find("bookmark", "revisit", "start-over", "copy"):
        if first is not None and first < line.number:
            text = gettext(
                '"{word}" takes effect when its cue starts, without waiting for the lines above it. To wait for them, move it to a new cue.'
            )
            yield warning(line.number, text.format(word=line.word))


def _check_line(cue: Cue, line: Line) -> str:
    """Return advice for a statement, or "" if it looks right."""
    if line.is_command:
        return curly_quote_advice(line.command.partition("\n")[0])
    if line.word in ("until", "when"):
        wrong = check_expression(condition_of(line))
        return describe_broken_condition(wrong[0].text) if wrong else ""
    if line.word == "display" and cue.display is not None:
        name, wanted = displayed_file(line)
        if wanted not in cue.display.text:
            text = gettext('No line of {name} contains "{text}". Copy the text from the file.')
            return text.format(name=name, text=wanted)
    return ""


def condition_of(line: Line) -> str:
    """Return the condition of an `until` or `when` statement."""
    return split_word(line.rest)[1] if line.word == "when" else line.rest


def describe_broken_condition(problem: str) -> str:
    """Return the message for a condition that can't be evaluated."""
    text = gettext("The lab can’t evaluate this condition: {problem}")
    return text.format(problem=describe_condition_error(problem))


def _check_files(draft: Draft) -> Iterator[Problem]:
    """Check kubectl's manifests. To be safe, assume that any other mention of a name creates that file."""
    mentioned: set[str] = set()
    starts = (n for n, cue in enumerate(draft.sheet.cues) if not n or cue.restart is not None)
    scenarios = "".join({scenario_of(draft, number)[1] for number in starts})
    for cue, source in zip(draft.sheet.cues, draft.sources, strict=True):
        commands = ((text, part.files) for part in cue.parts for text in part.scene.lines)
        for (text, files), line in zip(commands, source.commands, strict=True):
            is_kubectl = split_word(text)[0] in KUBECTL_NAMES and "\n" not in text
            rest = MANIFEST_ARGUMENT.sub("", text) if is_kubectl else text
            mentioned |= {name.rpartition("/")[2] for name in names_in(rest)}
            for name in map(plain_name, MANIFEST_ARGUMENT.findall(text) if is_kubectl else ()):
                base = name.rpartition("/")[2]
                if name not in files and base not in mentioned and base not in scenarios:
                    yield warning(line.number, describe_missing_file(name))
