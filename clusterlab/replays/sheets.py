"""Records a cue sheet. A cue's `show` text becomes its caption, and speaker notes and questions are left out."""

from collections.abc import Callable, Mapping

from django.utils.translation import gettext, override

from clusterlab.content.sheets import attachments, headers
from clusterlab.content.sheets.checks.played_lab import PlayedLab
from clusterlab.content.sheets.checks.playing import SheetPlayer
from clusterlab.content.sheets.checks.reading import find_warnings
from clusterlab.content.sheets.cues import Cue
from clusterlab.content.sheets.language.draft import Draft
from clusterlab.content.sheets.language.parser import read_draft
from clusterlab.content.sheets.values import fill_values
from clusterlab.content.sheets.writer import quote_name
from clusterlab.content.texts import to_plain_text
from clusterlab.runtime.messaging.mailbox import Message
from simulation.replay.format import Chapter, Localized
from simulation.replay.recorder import ReplayRecorder, check_length
from simulation.scenarios.script import ScriptError, is_wait


def record_sheet(
    recorder: ReplayRecorder,
    text: str,
    manifests: Mapping[str, str],
    warn: Callable[[int, str], None],
) -> Localized:
    """Play a cue sheet into a recorder, and return its title. Raise ScriptError for its first mistake."""
    text = headers.normalize(text)
    draft = read_draft(text, attachments.used_manifests(text, manifests))
    if draft.errors:
        raise ScriptError(draft.errors[0].line, draft.errors[0].text)
    shown = (part for cue in draft.sheet.cues if cue.output != "hide" for part in cue.parts)
    check_length(1 + sum(not is_wait(line) for part in shown for line in part.scene.lines), 0)
    player = RecordingPlayer(draft, recorder)
    # Playing finds some of the same mistakes again, so each line gets one warning.
    warnings = {each.line: each.text for each in (*player.play(), *find_warnings(draft))}
    for warning in sorted(warnings.items()):
        warn(*warning)
    if player.stopped_at:
        text = (
            "the cue sheet is too long to record from here on. Use shorter waits and fewer commands"
        )
        raise ScriptError(player.stopped_at, text)
    return draft.sheet.title


class _RecordedStage(PlayedLab):
    """Gives each line that a class would see a chapter."""

    def __init__(self, original: PlayedLab, recorder: ReplayRecorder) -> None:
        moment = original.save()
        super().__init__(moment, original.meters)
        self.lab, self._replay = recorder.open(moment.snapshot), recorder
        self._chapters: dict[str, Chapter] = {}
        self.hides_commands = self.joins_commands = False

    def _type(self) -> None:
        super()._type()
        self._record_lines()

    def _submit(self, message: Message) -> None:
        self._record_lines(last=message.id.partition(".")[0])
        super()._submit(message)

    def _record_lines(self, last: str = "") -> None:
        typed = (each for echo in self._queue.echoes for each in echo.unpublished.values())
        for command in (*self.results.values(), *typed):
            if command.id not in self._chapters:
                line = "" if self.hides_commands else command.line
                chapter = self._replay.begin_chapter(line, joins=self.joins_commands)
                self._chapters[command.id] = Chapter() if self.hides_commands else chapter
            chapter = self._chapters[command.id]
            if lines := command.output.splitlines()[len(chapter.output) :]:
                self._replay.print(chapter, "\n".join(lines))
            if command.id == last:
                return


class RecordingPlayer(SheetPlayer):
    """Plays a sheet into a recorder."""

    joins_commands = False
    """Whether all of a cue's commands stay in its first chapter."""

    def __init__(self, draft: Draft, recorder: ReplayRecorder) -> None:
        super().__init__(draft)
        self.replay = recorder

    def _switch_lab(self, number: int, cue: Cue) -> None:
        super()._switch_lab(number, cue)
        if not isinstance(self.stage, _RecordedStage):
            self.stage = _RecordedStage(self.stage, self.replay)
        self.stage.hides_commands = cue.output == "hide"
        self.stage.joins_commands = self.joins_commands
        self.replay.zoom(self.draft.sheet.close_up_at(number))
        self._begin_cue(number, cue)
        if cue.display and cue.display.name:
            line = f"cat {quote_name(cue.display.name)}"
            chapter = self.replay.begin_chapter(line, joins=self.joins_commands)
            self.replay.print(chapter, cue.display.text)

    def _begin_cue(self, number: int, cue: Cue) -> None:
        caption = {}
        for language, body in cue.show.items():
            text = fill_values(" ".join(map(to_plain_text, body)), self.values, cue.step)
            with override(language):
                caption[language] = f"{gettext('Owner:')} “{text}”" if cue.is_owner else text
        if caption:
            self.replay.begin_chapter(caption=caption)
