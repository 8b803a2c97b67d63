"""Instructor's notes: a cue sheet laid out minute by minute, with what to say, do and ask."""

from typing import Any

from django.utils.html import format_html, format_html_join

from clusterlab.classroom.screens import stops
from clusterlab.content.sheets.cues import (
    Cue,
    Display,
    LocalizedText,
    Sheet,
    SheetQuestion,
    localize,
)
from clusterlab.content.sheets.values import fill_values
from clusterlab.content.texts import Piece, Text

Fields = dict[str, Any]


def build_notes(sheet: Sheet, language: str) -> Fields:
    """Return the template context for a cue sheet's notes in one language."""
    titles = {scene.first_cue: localize(scene.title, language) for scene in sheet.scenes}
    return {
        "title": localize(sheet.title, language),
        "minutes": sheet.minutes,
        "lesson_name": sheet.edition.name if sheet.edition else "",
        "cues": [
            _cue(cue, sheet, language)
            | ({"scene": titles[n], "restarts": False, "is_together": False} if n in titles else {})
            for n, cue in enumerate(sheet.cues)
        ],
    }


def _cue(cue: Cue, sheet: Sheet, language: str) -> Fields:
    question = cue.question or sheet.asked(cue.recall)
    displayed = cue.display.name if cue.display else ""
    files = {name: text for part in cue.parts for name, text in part.files.items()}
    values = _placeholders(sheet)
    # A generated sheet numbers its bookmarks, so the minute says more than the name.
    rewinds_to = [
        each.minute for each in sheet.cues if each.bookmark == cue.revisit and cue.revisit.isdigit()
    ]
    return {
        "minute": cue.minute,
        "kind": cue.kind,
        "is_copy": cue.is_copy,
        "is_together": cue.together,
        "restarts": cue.restart is not None,
        "revisit": cue.revisit,
        "revisit_minute": rewinds_to[0] if rewinds_to else None,
        "bookmark": "" if sheet.lesson and cue.bookmark.isdigit() else cue.bookmark,
        "before": _lines(cue.note, language),
        "after": _lines(cue.after, language),
        "shown": _lines(cue.show or _task(cue, sheet), language),
        "display": _display(cue.display, values, cue.step) if cue.display else None,
        "files": [(name, text) for name, text in files.items() if name != displayed],
        "highlight": " ".join(cue.highlight).replace(" default/", " ") if cue.highlight else "",
        "is_owner": cue.is_owner,
        "zoom": " ".join(cue.zoom or ()).replace(" default/", " ").strip(),
        "zooms_out": cue.zoom is not None and not cue.zoom[0],
        "url": cue.url,
        "commands": [
            fill_values(line, values, part.step) for part in cue.parts for line in part.scene.lines
        ],
        "stops": [
            _lines(words, language)
            for part in cue.parts
            for words in stops.expected_stop_texts(sheet, part)
        ],
        "question": _question(question, language) if question else None,
    }


def _task(cue: Cue, sheet: Sheet) -> LocalizedText:
    """Return the lesson's task, if the cue starts self-paced work at one."""
    return sheet.task_text(cue.own.step) if cue.own else {}


def _placeholders(sheet: Sheet) -> dict[str, Fields]:
    """Return stand-ins such as `<pod>` for the values that the lab only has during the class."""
    lesson = sheet.edition
    return {
        step.id: {
            name: f"<{name}>" for phase in (step.do, step.run) if phase for name in phase.values
        }
        for step in (lesson.structure.steps if lesson else ())
    }


def _display(display: Display, values: dict[str, Fields], step: str) -> Fields:
    content = display.text if display.name else fill_values(display.text, values, step)
    rows = enumerate(content.splitlines(), 1)
    return {
        "name": display.name,
        "rows": [{"text": text, "is_marked": number in display.lines} for number, text in rows],
    }


def _lines(words: LocalizedText, language: str) -> list[str]:
    return [_html(text) for text in localize(words, language)]


def _html(text: Text) -> str:
    return str(format_html_join("", "{}", ((_piece(piece),) for piece in text)))


def _piece(piece: Piece) -> str:
    kind, content, *_ = piece
    if kind == "value":
        # The lab only fills in the value during the class.
        return "…"
    if kind in ("code", "strong"):
        return str(format_html("<{0}>{1}</{0}>", kind, content))
    return content


def _question(question: SheetQuestion, language: str) -> Fields:
    answers = localize(question.answers, language)
    return {
        "text": _lines(question.text, language),
        "answers": [
            {"letter": letter.upper(), "text": _html(text), "is_right": letter == question.right}
            for letter, text in answers.items()
        ],
    }
