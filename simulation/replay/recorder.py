"""Replay recorder: captures frames from a running lab and groups them into chapters.

Playback runs in real time just after an action or a notable event, speeds up during a countdown, and skips idle
periods. Recording is deterministic: the same history always produces the same replay.
"""

from collections.abc import Callable
from typing import Any, NamedTuple

from simulation.kernel.meter import Meter
from simulation.kernel.units import HOUR, SECOND, Duration, Instant
from simulation.lab.commands.base import CommandRecord
from simulation.lab.conditions.observer import Observer
from simulation.lab.lab import Applied, Lab, Progress, RefusedCommand
from simulation.projection.deltas import Tables
from simulation.projection.frame import FrameFolder
from simulation.replay import frames, limits
from simulation.replay.actions import ActionLog
from simulation.replay.format import Chapter, Localized
from simulation.replay.secret_log import SecretLog
from simulation.scenarios.runner import Snapshot
from simulation.trace.replay import JournalItem

REAL_TIME = 3 * SECOND
"""How long a replay stays at 1× after an action or a notable event."""
SHORTEST_GAP, LONGEST_GAP = 250, 10 * SECOND
"""The minimum and maximum lab time between samples. A leaderless period lasts about a second and needs a frame."""
CHANGE_MS, COUNTDOWN_MS = 800, 160
STEP_EVENTS, EVENT_WORK, ROW_WORK = 2_000, 50, 10
VISIBLE_FIELDS = frames.DIAGRAM_FIELDS | {"door": ("is_open",), "problem": (), "story": ()}
"""A lab counts as idle as long as these tables and fields don't change."""
TOPICS = ("problems", "inside", "pulled")
"""The optional tables that the caption and the close-ups read."""
OMITTED = "…"


class TooLong(Exception):
    """The replay exceeded a limit. The exception's message is the limit's name."""


class Checkpoint(NamedTuple):
    """A snapshot of the lab just after a chapter's action."""

    at: Instant
    snapshot: Snapshot


class _RecordedLab(Lab):
    """A lab that calls its recorder whenever a frame is due."""

    recorder: ReplayRecorder

    def submit(self, command: CommandRecord, id: str, actor: str) -> Applied | RefusedCommand:
        self.recorder.note_command(JournalItem(self.now, command, id, actor))
        outcome = super().submit(command, id, actor)
        self.recorder.collect_secrets()
        self.recorder.note_change()
        return outcome

    def advance(
        self,
        until: Instant,
        budget: int | None = None,
        stop_at: str = "",
        watch: Observer | None = None,
        is_over: Callable[[], bool] | None = None,
    ) -> Progress:
        """Advance in short steps, and take a frame at each notable event and whenever one is due.

        `stop_at` is ignored. With `is_over`, only one instant passes, and the caller has to call again.
        """
        if is_over and (due := self.next_due()) is not None:
            until = min(until, due)
        recorder, events = self.recorder, 0
        while True:
            end = min(until, recorder.due)
            progress = super().advance(end, STEP_EVENTS, "notable", watch)
            events += progress.events
            recorder.collect_secrets()
            recorder.meter.spend(progress.events * EVENT_WORK)
            recorder.actions.add_work(progress.events * EVENT_WORK)
            if progress.notable or self.now >= recorder.due:
                recorder.take_frame(is_notable=bool(progress.notable))
            is_done = progress.done and end == until
            if is_done or progress.triggered_stops or (budget is not None and events >= budget):
                return Progress(self.now, is_done, events, triggered_stops=progress.triggered_stops)


class ReplayRecorder:
    """Records a sequence of labs as one replay. Raises TooLong or TooMuchWork if a limit is exceeded."""

    lab: Lab
    due: Instant

    def __init__(self, has_files: bool = False) -> None:
        self._has_files = has_files
        self.chapters: list[Chapter] = []
        self.checkpoints: dict[int, Checkpoint] = {}
        """The checkpoints by chapter number. A chapter whose command only reads has none."""
        self.secrets = SecretLog()
        self.actions = ActionLog()
        self.meter = Meter(limits.REPLAY_WORK_MAX)
        self._tables: Tables = {}
        self._tables_before_choice: Tables = {}
        self._choice = ""
        self._close_up: tuple[str, str] | None = None
        self._sessions: dict[str, tuple[str, int]] = {}
        """Each running session's command line and the number of output lines recorded so far."""
        self._bytes = self._elapsed = 0

    def open(self, snapshot: Snapshot, choice: str = "") -> Lab:
        """Restore a snapshot and return the lab to record. If its state is unchanged, the current chapter continues.

        A non-empty `choice` starts a branch from the last chapter before the choice.
        """
        lab = _RecordedLab.thaw(*snapshot)
        assert isinstance(lab, _RecordedLab)
        # Compare digests, not times: a paused class can modify its lab and then restore a bookmark.
        is_continuation = bool(self.chapters) and not choice and lab.digest() == self.lab.digest()
        if self.chapters and not is_continuation:
            self.end_lab()
        if not self._choice:
            self._tables_before_choice = self._tables
        self._tables = self._tables_before_choice
        self._choice = choice
        self.lab = lab
        lab.recorder = self
        self._folder = FrameFolder(lab)
        self.secrets.follow(lab.world)
        lab.sessions.on_command = self.secrets.add_command
        self._folder.subscribe(TOPICS)
        if not is_continuation:
            self._read_at = self._changed_at = self._acted_at = self.due = lab.now
            self._notable_at = lab.now - REAL_TIME
            self._last_message_id = 0
            self._needs_checkpoint = True
            self._sessions = {}
            self._add_chapter()
        return lab

    def begin_chapter(
        self, line: str = "", caption: Localized = {}, joins: bool = False
    ) -> Chapter:
        """Start a chapter for a caption or an upcoming command. With `joins`, extend the current chapter instead."""
        last, now = self.chapters[-1], self.lab.now
        is_unused = not last.commands and last.frames[0][0] == now
        is_occupied = (caption and last.caption) or (line and len(self.chapters) == 1)
        if not joins and (is_occupied or not is_unused):
            self._end_chapter()
            self._add_chapter()
        chapter = self.chapters[-1]
        chapter.caption = caption or chapter.caption
        if line and line not in (each for _, each in chapter.commands[-1:]):
            self._count_bytes(len(line))
            self.secrets.add_texts([line])
            chapter.commands.append((now, line))
        self._acted_at = now
        return chapter

    def zoom(self, close_up: tuple[str, str] | None) -> None:
        """Show a close-up from now on, or the whole lab."""
        last, self._close_up = self.chapters[-1], close_up
        if last.close_up != close_up:
            if last.caption or last.commands or last.frames[0][0] != self.lab.now:
                self._end_chapter()
                self._add_chapter()
            self.chapters[-1].close_up = close_up

    def retract_commands(self) -> None:
        """Remove the chapter's commands and output, because the next command supersedes them."""
        chapter = self.chapters[-1]
        line = chapter.commands[0][1]
        self._sessions = {id: each for id, each in self._sessions.items() if each[0] != line}
        chapter.commands, chapter.output = [], []
        self.actions.merged_chapters.add(len(self.chapters) - 1)

    def print(self, chapter: Chapter, text: str) -> None:
        """Add to a chapter's output. Lines are never cut, because half of a Secret's value wouldn't be masked."""
        if chapter.output and chapter.output[-1][1] == OMITTED:
            return
        remaining = limits.REPLAY_OUTPUT_CHARACTERS_MAX - sum(
            len(output_line) + 1 for _, output_line in chapter.output
        )
        for line in text.removesuffix("\n").split("\n"):
            remaining -= len(line) + 1
            chapter.output.append((self.lab.now, line if remaining >= 0 else OMITTED))
            if remaining < 0:
                return
            self._count_bytes(len(line))

    def follow_session(self, session: str) -> None:
        """Record a session's output from now on, in whichever chapter is current when it prints."""
        self._sessions[session] = "".join(line for _, line in self.chapters[-1].commands[-1:]), 0

    def collect_secrets(self) -> None:
        """Collect Secret values from recent writes, since a Secret can be created and deleted between frames."""
        self.secrets.collect_changes()
        self._count_bytes(0)

    def note_command(self, command: JournalItem) -> None:
        """Record a command that is about to run. Background commands don't start a new action."""
        if self.lab.now - self._acted_at <= SECOND:
            self.actions.begin(self.lab, len(self.chapters) - 1)
        self.actions.add_command(command)

    def note_change(self) -> None:
        """Capture a command's immediate effect, except for background commands such as an editor's autosave."""
        if self.lab.now - self._acted_at <= SECOND:
            self._needs_checkpoint, self._acted_at = True, self.lab.now
            self.take_frame(is_notable=True)

    def take_frame(self, is_notable: bool = False, is_required: bool = False) -> None:
        """Sample the lab's state, and store a frame unless the lab is idle."""
        now, tables = self.lab.now, self._read()
        if is_notable:
            self._notable_at = now
        has_changed = self._read_sessions() or not frames.have_equal_fields(
            tables, self._tables, VISIBLE_FIELDS
        )
        if has_changed or is_notable:
            self._changed_at = now
        is_real_time = now - self._notable_at < REAL_TIME
        countdown = self.lab.upcoming_countdown()
        if has_changed or is_real_time:
            self._keep(tables, CHANGE_MS)
        elif is_required or (countdown and not countdown.is_repeat):
            self._keep(tables, COUNTDOWN_MS)
        gap = min(max(SECOND, (now - self._changed_at) // 4), LONGEST_GAP)
        self.due = now + (SHORTEST_GAP if is_real_time else gap)
        if now - self._acted_at >= SECOND:
            self._save_checkpoint()

    def end_lab(self) -> None:
        """Take the current lab's last frame."""
        self._end_chapter()
        self.actions.end(self.lab, len(self.chapters))

    def _end_chapter(self) -> None:
        self.take_frame(is_required=True)
        self._save_checkpoint()

    def _add_chapter(self) -> None:
        self.chapters.append(Chapter(choice=self._choice, close_up=self._close_up))
        self.take_frame(is_required=True)

    def _read(self) -> Tables:
        self._elapsed += self.lab.now - self._read_at
        self._read_at = self.lab.now
        check_length(len(self.chapters), self._elapsed)
        tables = self._folder.snapshot()
        self.meter.spend(sum(map(len, tables.values())) * ROW_WORK)
        return tables

    def _read_sessions(self) -> bool:
        """Collect new output, and return whether there was any."""
        running, self._sessions = self._sessions, {}
        has_output = False
        chapter = self.chapters[-1]
        for id, (line, printed) in running.items():
            if id not in self.lab.sessions.state.sessions:
                continue
            status = self.lab.sessions.output_since(id, printed)
            if status["lines"]:
                # A command that waited, such as for a quorum, appears again with its output.
                if line and all(each != line for _, each in chapter.commands):
                    self._count_bytes(len(line))
                    chapter.commands.append((self.lab.now, line))
                self.print(chapter, "\n".join(each["text"] for each in status["lines"]))
                has_output |= chapter.output[-1][1] != OMITTED
            if not status["done"]:
                self._sessions[id] = line, status["next"]
        return has_output

    def _keep(self, tables: Tables, shown_ms: int) -> None:
        chapter, content = self.chapters[-1], frames.encode(self._tables, tables, self._has_files)
        self._count_bytes(len(content))
        raft_messages = self.lab.world.consensus.messages_since(self._last_message_id)
        if raft_messages:
            self._last_message_id = raft_messages[-1][0]
        votes: list[list[Any]] = [list(each) for each in raft_messages if "vote" in each[3]]
        if votes and chapter.frames:
            chapter.messages[len(chapter.frames)] = votes
        chapter.frames.append((self.lab.now, content))
        chapter.shown_ms.append(shown_ms)
        self._tables = tables

    def _save_checkpoint(self) -> None:
        if self._needs_checkpoint:
            self._needs_checkpoint = False
            snapshot = Snapshot.take(self.lab)
            self._count_bytes(len(snapshot.content))
            self.checkpoints[len(self.chapters) - 1] = Checkpoint(self.lab.now, snapshot)

    def _count_bytes(self, count: int) -> None:
        self._bytes += count
        if self._bytes + self.secrets.characters > limits.REPLAY_BYTES_MAX:
            raise TooLong("bytes")


def check_length(chapters: int, duration: Duration) -> None:
    """Raise TooLong if a replay can't have that many chapters or that much lab time."""
    if chapters > limits.REPLAY_CHAPTERS_MAX:
        raise TooLong("actions")
    if duration > limits.REPLAY_HOURS_MAX * HOUR:
        raise TooLong("hours")
