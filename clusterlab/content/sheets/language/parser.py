"""Cue sheet parser. It skips each invalid statement and continues, so that it finds all errors."""

import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager

from django.utils.translation import gettext

from clusterlab.content.languages import LANGUAGES
from clusterlab.content.lessons.archive import FIRST_EDITION
from clusterlab.content.lessons.registry import Lesson, all_lessons, edition_numbers, find_edition
from clusterlab.content.sheets import limits
from clusterlab.content.sheets.cues import Cue, Sheet
from clusterlab.content.sheets.language import commands, files, flow, questions, scenes, screens
from clusterlab.content.sheets.language.draft import CueSource, Draft, UnknownLesson
from clusterlab.content.sheets.language.lines import SCENE_KEYWORDS, Line, exact_headers, read_lines
from clusterlab.content.sheets.language.mistakes import mistake, suggest
from clusterlab.content.tasks.registry import survival_tasks
from simulation.scenarios import catalogue
from simulation.scenarios.script import ScriptError

HANDLERS: dict[str, Callable[[Draft, Line], None]] = {
    "note": screens.add_text,
    "show": screens.add_text,
    "owner": screens.owner,
    "quote": screens.quote,
    "picture": screens.picture,
    "output": screens.set_output,
    "mark": screens.mark,
    "view": screens.set_view,
    "rows": screens.set_view,
    "columns": screens.set_view,
    "explanations": screens.set_view,
    "display": screens.display,
    "highlight": screens.highlight,
    "zoom": screens.zoom,
    "open": screens.open_page,
    "ask": questions.ask,
    "answer": questions.answer,
    "when": questions.when,
    "right": questions.right,
    "recall": questions.recall,
    "reveal": questions.reveal,
    "dismiss": questions.dismiss,
    "do": commands.do_task,
    "run": commands.run_experiment,
    "wait": commands.wait,
    "until": commands.until,
    "own": flow.own,
    "together": flow.together,
    "copy": flow.copy,
    "start-over": flow.start_over,
    "bookmark": flow.bookmark,
    "revisit": flow.revisit,
}
NEEDS_ARGUMENT = {*HANDLERS, "$"} - {"own", "together", "start-over", "reveal", "dismiss"}


def read_draft(text: str, manifests: Mapping[str, str] = {}) -> Draft:
    """Parse a cue sheet. Manifests count as files unless the sheet or its lesson has one of the same name.

    A sheet that doesn't name an edition of its lesson gets the oldest one that its cues fit. A rewrite of the
    lesson therefore never changes what a stored sheet means.
    """
    headers = exact_headers(text)
    lesson = all_lessons().get(headers.get("lesson", (0, ""))[1])
    if lesson is None:
        return _read_for(None, text, manifests)
    line, wanted = headers.get("edition", (0, ""))
    wanted, known = wanted.lower(), {f"v{number}": number for number in edition_numbers(lesson)}
    numbers = [known[wanted]] if wanted in known else list(known.values())
    if wanted == "current":
        # Stored sheets use this word for the edition that was current before editions had numbers.
        numbers = [number for number in numbers if number >= FIRST_EDITION]
    drafts = []
    for number in numbers:
        drafts.append(_read_for(find_edition(lesson, number), text, manifests))
        if not drafts[-1].errors:
            break
    best = min(drafts, key=lambda draft: len(draft.errors))
    if re.fullmatch("v[0-9]+", wanted) and wanted not in known:
        message = gettext('Unknown edition "{name}". Use one of these: {known}.')
        best.errors.insert(0, mistake(line, message.format(name=wanted, known=", ".join(known))))
    return best


def _read_for(lesson: Lesson | None, text: str, manifests: Mapping[str, str]) -> Draft:
    draft = Draft(Sheet({}, edition=lesson), lesson, dict(manifests))
    lines: list[Line] = []
    with _collecting(draft):
        lines = _read_within_limits(text)
    _read_headers(draft, exact_headers(text))
    if header := exact_headers(text).get("survival-challenge"):
        with _collecting(draft):
            _read_challenge(draft.sheet, *header)
    for line in lines:
        with _collecting(draft):
            _read_line(draft, line)
        if len(draft.sheet.cues) > limits.CUES_MAX:
            return draft
        if len(draft.sheet.scenes) > limits.CUES_MAX:
            break
    for scene in draft.sheet.scenes:
        draft.sheet.minutes = scene.start + scene.minutes
        scene.title = scene.title or {LANGUAGES[0]: scene.name}
        with _collecting(draft):
            scenes.check_scene(draft, scene)
    if not draft.sheet.cues:
        draft.sheet.cues, draft.sources = [Cue(1)], [CueSource()]
    for cue, source in zip(draft.sheet.cues, draft.sources, strict=True):
        # An invalid line may be the reason that answers are missing.
        if not source.has_errors:
            with _collecting(draft):
                questions.check_answers(cue)
        if cue.is_empty:
            # Without an action, there is no "before".
            cue.note, cue.after = {}, cue.note
    return draft


@contextmanager
def _collecting(draft: Draft) -> Iterator[None]:
    try:
        yield
    except ScriptError as error:
        draft.errors.append(error)
        if draft.sources and error.line >= draft.cue.line:
            draft.sources[-1].has_errors = True
    except UnknownLesson:
        pass


def _read_within_limits(text: str) -> list[Line]:
    own_limit, file_limit = limits.SHEET_LETTERS_MAX, limits.FILE_CHARACTERS_MAX
    lines, in_files = [], 0
    for line in read_lines(text):
        lines.append(line)
        in_files += len(line.body)
        if in_files > file_limit:
            message = gettext(
                "The files in this cue sheet are too long. Use at most {limit:,} characters in all."
            )
            raise mistake(line.number, message.format(limit=file_limit))
        if len(lines) > own_limit:
            break
    # A browser sends each line break as two characters.
    if len(text) - text.count("\r\n") - in_files > own_limit:
        message = gettext("The cue sheet is too long. Use at most {limit:,} characters.")
        raise mistake(1, message.format(limit=own_limit))
    return lines


def _read_headers(draft: Draft, headers: dict[str, tuple[int, str]]) -> None:
    sheet = draft.sheet
    number, sheet.lesson = headers.get("lesson", (0, ""))
    if sheet.lesson:
        with _collecting(draft):
            scenes.check_lesson(number, sheet.lesson)
    number, scenario = headers.get("scenario", (0, ""))
    sheet.scenario = scenario or catalogue.DEFAULT
    with _collecting(draft):
        scenes.check_scenario(number, sheet.scenario)
    with _collecting(draft):
        sheet.minutes = scenes.read_minutes(*headers.get("minutes", (0, "0")))
    for language in LANGUAGES:
        if title := headers.get(f"title.{language}", headers.get("title")):
            sheet.title[language] = title[1]
    if draft.lesson is not None:
        draft.files |= draft.lesson.files
        sheet.title = sheet.title or {
            language: words.title for language, words in draft.lesson.words.items()
        }


def _read_challenge(sheet: Sheet, number: int, name: str) -> None:
    tasks = survival_tasks()
    if name not in tasks:
        text = gettext('Unknown survival task "{name}".').format(name=name)
        raise mistake(number, text, suggest(name, list(tasks)))
    if sheet.lesson:
        raise mistake(number, gettext("Use either a lesson or a survival task, not both."))
    texts = tasks[name].texts.items()
    sheet.survival = name
    sheet.title = sheet.title or {language: each.title for language, each in texts}
    goals = [
        key for key, each in tasks[name].definition.checks.items() if each.survives or each.budget
    ]
    sheet.goal = {language: [each.checks[key].text[0] for key in goals] for language, each in texts}


def _read_line(draft: Draft, line: Line) -> None:
    if line.language not in LANGUAGES:
        text = gettext('Unknown language "{name}".').format(name=line.language)
        raise mistake(line.number, text, suggest(line.language, LANGUAGES))
    if line.missing_marker:
        text = gettext('This text never ends. Add a line with only "{marker}" below it.')
        raise mistake(line.number, text.format(marker=line.missing_marker))
    if line.word == "cue":
        _start_cue(draft, line)
    elif line.word == "file":
        files.define_file(draft, line)
    elif line.word == "scene":
        scenes.start_scene(draft, line)
    elif line.word in SCENE_KEYWORDS:
        scenes.describe_scene(draft, line)
    elif not draft.sheet.cues or draft.is_in_scene_heading:
        raise mistake(line.number, gettext('This line is not part of a cue. Add "cue 0" above it.'))
    elif line.word in NEEDS_ARGUMENT and not line.rest:
        text = gettext('The line is incomplete. Add something after "{word}".')
        raise mistake(line.number, text.format(word=line.word))
    else:
        HANDLERS.get(line.word, commands.add_command)(draft, line)
        draft.sources[-1].lines.append(line)


def _start_cue(draft: Draft, line: Line) -> None:
    is_first, start = draft.is_in_scene_heading, draft.sheet.scene_at(len(draft.sheet.cues)).start
    draft.sheet.cues.append(Cue(line.number, restart="" if is_first else None))
    draft.sources.append(CueSource())
    if not re.fullmatch("[0-9]{0,3}", line.rest):
        text = gettext('Expected a minute, as in "cue 15", but found "{text}".')
        raise mistake(line.number, text.format(text=line.rest))
    draft.cue.minute = start + int(line.rest) if line.rest else None
    if len(draft.sheet.cues) > limits.CUES_MAX:
        text = gettext("Too many cues. Use at most {limit}.")
        raise mistake(line.number, text.format(limit=limits.CUES_MAX))
