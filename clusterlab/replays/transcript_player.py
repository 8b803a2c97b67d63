"""Plays a transcript into a recorder, and notices what a copy of its lab would reveal."""

import re
from collections.abc import Iterator

from clusterlab.content.sheets.journal_lines import command_lines, typed_line
from clusterlab.replays.transcript import Segment, Step, Transcript
from clusterlab.runtime.labs.forks import ONE_ACTION
from clusterlab.runtime.labs.history import open_updated
from clusterlab.runtime.masking.secret_values import find_entries
from clusterlab.runtime.messaging.status_reports import ROUTINE_PATH
from clusterlab.runtime.mirror.secret_masking import API_KEY, mask_command
from clusterlab.runtime.models import JournalEntry
from clusterlab.runtime.storage import archive
from clusterlab.runtime.storage.lab_cache import new_lab
from clusterlab.runtime.storage.read_lines import ReadLine, is_read_only
from simulation.kernel.reasons import Refused
from simulation.kernel.records import Json
from simulation.kernel.units import SECOND, Instant
from simulation.lab import commands, queries
from simulation.lab.commands.api import ApiCall
from simulation.lab.commands.files import SaveFile
from simulation.lab.commands.terminal import Kubectl
from simulation.lab.lab import Lab, RefusedCommand
from simulation.lab.setup.initial_world import OPENS_AT
from simulation.projection.story import BURST_GAP
from simulation.replay import limits
from simulation.replay.recorder import ReplayRecorder, check_length
from simulation.replay.secret_log import SecretLog
from simulation.scenarios.runner import Snapshot
from simulation.scenarios.story_format import format_reason

TYPO = re.compile(
    r"command not found|bash: \S*/\S*: No such file|unknown (command|flag|shorthand)|have a resource type"
)
"""A line with one of these errors is left out. Other errors may be the point of a demo."""
SCALE = re.compile(r"kubectl scale ([\w./= -]+) --replicas=\d+")
SCALING, CLICK_GAP = "scale ", 15 * SECOND
"""Clicks on one workload's + and − are one action while they follow each other this closely."""


class TranscriptPlayer:
    """Records one transcript."""

    def __init__(self, transcript: Transcript, recorder: ReplayRecorder) -> None:
        self._transcript, self._recorder = transcript, recorder
        self.has_secrets = False
        """Whether the lab has had Secrets that its scenario doesn't, even if only in a file or a command."""
        self.has_keys = False
        """Whether someone typed or saved a key to the lab."""
        self._played: set[tuple[str, Instant]] = set()
        self._latest_action: tuple[str, Instant] = ("", 0)

    def play(self) -> None:
        """Record every segment."""
        self._check_length()
        for segment in self._transcript.segments:
            self._play_segment(segment)
        recorder, fresh = self._recorder, SecretLog()
        if found := find_entries(recorder.secrets, recorder.meter):
            fresh.follow(new_lab(recorder.lab.genesis).universe.world)
            self.has_secrets |= not found <= find_entries(fresh, recorder.meter)

    def _check_length(self) -> None:
        """Refuse a history that is clearly too long, without playing it."""
        segments, chapters, duration = self._transcript.segments, 1, 0
        counts_actions = sum(len(each.steps) for each in segments) >= limits.REPLAY_CHAPTERS_MAX
        seen: set[tuple[str, Instant]] = set()
        for segment in segments:
            checkpoint = segment.intervals[0].start
            start = checkpoint.at if checkpoint else OPENS_AT
            repeated = _list_repeated(segment, seen)
            seen.update(_key(each) for each in segment.steps if isinstance(each, JournalEntry))
            duration += segment.until - (repeated[-1].at if repeated else start)
            check_length(chapters, duration)
            if counts_actions:
                for _ in _find_actions(
                    open_updated(segment.intervals), segment.steps[len(repeated) :]
                ):
                    chapters += 1
                    check_length(chapters, duration)

    def _play_segment(self, segment: Segment) -> None:
        lab, repeated = open_updated(segment.intervals), _list_repeated(segment, self._played)
        for text in lab.world.outside.files.values():
            self._inspect(text)
        for entry in repeated:
            lab.advance(entry.at)
            archive.resubmit(lab, entry)
        lab, self._latest_action = self._recorder.open(Snapshot.take_uncompressed(lab)), ("", 0)
        for step in segment.steps[len(repeated) :]:
            lab.advance(max(lab.now, step.at))
            if isinstance(step, ReadLine):
                self._read(step)
            else:
                self._submit(step)
        lab.advance(max(lab.now, segment.until))

    def _read(self, read: ReadLine) -> None:
        recorder, line = self._recorder, str(read.query["line"]).strip()
        if answer := _answer(recorder.lab, read):
            chapter, self._latest_action = recorder.begin_chapter(line), ("", 0)
            if output := answer.get("before", "") + answer["stdout"] + answer["stderr"]:
                recorder.print(chapter, output)

    def _submit(self, entry: JournalEntry) -> None:
        recorder, command = self._recorder, commands.parse(entry.command)
        self._played.add(_key(entry))
        for text in _walk_texts(entry.command):
            self._find_keys(text)
        if isinstance(command, ApiCall) and "/secrets" in command.request.path:
            recorder.secrets.patches.add(command.request.body)
        line, action = _describe(entry)
        self._inspect(command.text or "" if isinstance(command, SaveFile) else line)
        if line:
            joins = _joins(entry, action, self._latest_action)
            if joins and action.startswith(SCALING):
                recorder.retract_commands()
            recorder.begin_chapter(line, joins=joins)
            self._latest_action = action, entry.at
        outcome = recorder.lab.submit(command, entry.command_id, entry.actor)
        if line and isinstance(outcome, RefusedCommand):
            recorder.print(recorder.chapters[-1], format_reason(outcome.reason))
        elif isinstance(command, Kubectl):
            recorder.follow_session(entry.command_id)
        # A command can carry large files, and a journal can have thousands of them.
        del entry.command

    def _inspect(self, text: str) -> None:
        """Look for keys and password flags in a whole line or file."""
        self._find_keys(text)
        # Without a newline, `color: blue` would pass for a line of a Secret's here-document.
        self.has_secrets |= mask_command(f"{text}\n") != f"{text}\n"

    def _find_keys(self, text: str) -> None:
        self._recorder.meter.spend(len(text))
        self.has_keys |= bool(API_KEY.search(text)) or any(e in text for e in self._transcript.keys)


def _list_repeated(segment: Segment, played: set[tuple[str, Instant]]) -> list[JournalEntry]:
    """Return the commands that a lab repeats because its class returned to a bookmark."""
    repeated = []
    for step in segment.steps:
        if isinstance(step, ReadLine) or _key(step) not in played:
            break
        repeated.append(step)
    return repeated


def _find_actions(lab: Lab, steps: list[Step]) -> Iterator[Step]:
    """Yield the steps that start a chapter. The lab is only asked which lines are typos."""
    latest = "", 0
    for step in steps:
        if isinstance(step, JournalEntry):
            line, action = _describe(step)
            if line and not _joins(step, action, latest):
                yield step
            latest = (action, step.at) if line else latest
            del step.command
        elif _answer(lab, step):
            latest = "", 0
            yield step


def _answer(lab: Lab, read: ReadLine) -> Json | None:
    """Run a line, and return its answer if it gets a chapter."""
    try:
        answer: Json = queries.answer(lab, read.query | {"ask": "line"})
    except Refused:
        return None
    is_shown = is_read_only(answer) and not TYPO.search(answer["stderr"])
    return answer if is_shown and str(read.query["line"]).strip() else None


def _joins(entry: JournalEntry, action: str, latest: tuple[str, Instant]) -> bool:
    gap = BURST_GAP if entry.command["do"] == "api" else ONE_ACTION
    if action.startswith(SCALING):
        gap = CLICK_GAP
    return bool(action == latest[0] and entry.at - latest[1] < gap)


def _key(entry: JournalEntry) -> tuple[str, Instant]:
    return entry.command_id, entry.at


def _describe(entry: JournalEntry) -> tuple[str, str]:
    """Return a command's line, if it gets a chapter, and what the commands of one action have in common."""
    command, verb = commands.parse(entry.command), entry.command["do"]
    if isinstance(command, Kubectl):
        line = typed_line(command.argv)
        return line, SCALING + scale[1] if (scale := SCALE.fullmatch(line)) else line
    if isinstance(command, ApiCall):
        request = command.request
        line = request.command or request.client or request.path
        return "" if ROUTINE_PATH.search(request.path) else line, verb
    return "" if verb == "save-file" else "".join(command_lines(entry.command)), verb


def _walk_texts(item: object) -> Iterator[str]:
    if isinstance(item, str):
        yield item
    elif isinstance(item, dict | list):
        for each in item.values() if isinstance(item, dict) else item:
            yield from _walk_texts(each)
