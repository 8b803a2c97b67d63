"""Records a bundled scene as slides: one chapter for each cue, with its question, its answer and its notes."""

import re

from django.utils.translation import gettext, override

from clusterlab.content.languages import LANGUAGES
from clusterlab.content.sheets.cues import Cue, LocalizedText, Sheet, SheetQuestion, localize
from clusterlab.content.sheets.language.parser import read_draft
from clusterlab.content.texts import to_plain_text
from clusterlab.replays.sheets import RecordingPlayer
from simulation.replay.recorder import ReplayRecorder
from simulation.scenarios.script import ScriptError

SENTENCE_END = re.compile(r"(?<=[.?!])\s")


def record_scene(recorder: ReplayRecorder, text: str) -> None:
    """Play a valid sheet with one scene. Its notes become public, so this is only for bundled sheets."""
    player = _SlidePlayer(read_draft(text), recorder)
    player.play()
    if player.stopped_at:
        raise ScriptError(player.stopped_at, "the scene is too long to record")


class _SlidePlayer(RecordingPlayer):
    joins_commands = True

    def _begin_cue(self, number: int, cue: Cue) -> None:
        sheet = self.draft.sheet
        answered = _find_answered(sheet, cue)
        caption, detail, notes = {}, {}, {}
        for language in LANGUAGES:
            with override(language):
                caption[language], detail[language] = _headings(sheet, number, answered, language)
                lines = [*_lines(cue.note, language), *_lines(cue.after, language)]
                if cue.question and cue.question.right:
                    lines.append(_answer(cue.question, language))
                notes[language] = "\n".join(lines)
        chapter = self.replay.begin_chapter(caption=caption)
        chapter.detail, chapter.notes = detail, notes
        chapter.hides_claim = cue.is_owner or cue.question is not None


def _find_answered(sheet: Sheet, cue: Cue) -> SheetQuestion | None:
    """Return the question that a cue reveals or decides."""
    reads = (name for part in cue.parts for name in (part.scene.watch or {}).get("reads", ()))
    asked = sheet.asked(cue.reveal or next(reads, "").rpartition("=")[0])
    return asked if asked and asked.right else None


def _headings(
    sheet: Sheet, number: int, answered: SheetQuestion | None, language: str
) -> tuple[str, str]:
    """Return a slide's title and subtitle. A cue that shows no text has the first sentence of its note."""
    cue, scene = sheet.cues[number], localize(sheet.scene_at(number).title, language)
    shown = " ".join(_lines(cue.show, language))
    if cue.is_owner:
        return scene, f"{gettext('Owner:')} “{shown}”"
    if cue.question:
        answers = localize(cue.question.answers, language).items()
        choices = [f"{letter.upper()}. {to_plain_text(text)}" for letter, text in answers]
        return " ".join(_lines(cue.question.text, language)), "\u2003\u2003".join(choices)
    if answered:
        return _answer(answered, language), shown or " ".join(_lines(answered.text, language))
    if cue.is_copy:
        return gettext("Try it yourself."), shown
    if shown:
        first, *rest = SENTENCE_END.split(shown)
        return first, " ".join(rest)
    said = [*_lines(cue.after, language), *_lines(cue.note, language), scene]
    return SENTENCE_END.split(said[0])[0], ""


def _answer(question: SheetQuestion, language: str) -> str:
    text = to_plain_text(localize(question.answers, language)[question.right])
    return gettext("Answer: {letter}. {text}").format(letter=question.right.upper(), text=text)


def _lines(words: LocalizedText, language: str) -> list[str]:
    return [to_plain_text(each) for each in localize(words, language)]
