"""Instructor's notes: a cue sheet laid out minute by minute, with what to say, do and ask."""

from typing import Any

from clusterlab.classroom import pages, stops
from clusterlab.classroom.cues import Cue, LocalizedText, Sheet, SheetQuestion
from clusterlab.lessons.texts import to_plain_text

Fields = dict[str, Any]


def build_notes(sheet: Sheet, language: str) -> Fields:
    """Return the template context for a cue sheet's notes in one language."""
    return {
        "title": pages.localize(sheet.title, language),
        "minutes": sheet.minutes,
        "cues": [_cue(cue, sheet, language) for cue in sheet.cues],
    }


def _cue(cue: Cue, sheet: Sheet, language: str) -> Fields:
    question = cue.question or sheet.asked(cue.recall)
    return {
        "minute": cue.minute,
        "kind": cue.kind,
        "is_anew": cue.anew is not None,
        "before": _lines(cue.note, language),
        "after": _lines(cue.after, language),
        "shown": _lines(cue.show, language),
        "happens": [line for part in cue.parts for line in part.scene.lines],
        "typed": cue.terminal,
        "stops": [
            _lines(words, language)
            for part in cue.parts
            for words in stops.expected_stop_texts(sheet, part)
        ],
        "question": _question(question, language) if question else None,
    }


def _lines(words: LocalizedText, language: str) -> list[str]:
    return [to_plain_text(text) for text in pages.localize(words, language)]


def _question(question: SheetQuestion, language: str) -> Fields:
    answers = pages.localize(question.answers, language)
    return {
        "text": _lines(question.text, language),
        "answers": [
            {
                "letter": letter.upper(),
                "text": to_plain_text(text),
                "is_right": letter == question.right,
            }
            for letter, text in answers.items()
        ],
    }
