"""Plays a cue sheet the way that a class would, and warns about whatever doesn't go as the sheet expects."""

from typing import Any

from django.utils.translation import gettext

from clusterlab.content.lessons.scenes import END, GOAL, LATE, RETRY, extract_values
from clusterlab.content.problems import Problem, warning
from clusterlab.content.sheets.checks import findings
from clusterlab.content.sheets.checks.played_lab import Meters, Moment, PlayedLab
from clusterlab.content.sheets.checks.reading import condition_of, describe_broken_condition
from clusterlab.content.sheets.cues import Cue, CuePart, SheetQuestion
from clusterlab.content.sheets.language.draft import CueSource, Draft
from clusterlab.content.sheets.language.lines import Line
from clusterlab.content.sheets.values import fill_values
from simulation.kernel.meter import TooMuchWork
from simulation.kernel.units import MINUTE, SECOND, Duration
from simulation.lab.conditions.observer import Observer
from simulation.lab.workloads import list_workloads

SHORTEST_CUE: Duration = 10 * SECOND
LONGEST_CUE: Duration = 5 * MINUTE
"""If a cue leaves the lab running, the check waits until the next cue's minute, but within these times."""


class SheetPlayer:
    """Plays the valid lines of one cue sheet."""

    def __init__(self, draft: Draft) -> None:
        self.draft, self.meters = draft, Meters()
        self.problems: list[Problem] = []
        self.stage = PlayedLab.open(draft, 0, self.meters)
        self.is_running = True
        self.line = 0
        """The number of the line that is being played."""
        self.stopped_at = 0
        """The line at which a limit was reached, if any."""
        self.bookmarks: dict[str, Moment] = {}
        self.values: dict[str, dict[str, Any]] = {}
        self.typed: dict[str, Line] = {}
        """The statement behind each line whose result hasn't been checked yet, by ID."""
        self.on_screen = ""
        """The ID of the latest line on the screens, whose output `mark` applies to."""
        self.undecided: dict[str, tuple[SheetQuestion, CueSource]] = {}
        """The questions that wait for the lab, by key."""
        self.missing_rows: dict[str, int] = {}
        """The line of each name in `rows` that no workload has had since."""

    def play(self) -> list[Problem]:
        """Play every cue, or as many as the limits allow, and return the warnings."""
        cues = self.draft.sheet.cues
        try:
            for number, (cue, source) in enumerate(zip(cues, self.draft.sources, strict=True)):
                self._play_cue(number, cue, source)
        except TooMuchWork:
            self.stopped_at = self.line
            return self.problems
        for asked, source in self.undecided.values():
            if asked.is_of_run:
                self._warn(
                    source.find("ask")[0].number,
                    gettext(
                        'Nothing decides this question. Add the "do" or "run" line that answers it to a later cue.'
                    ),
                )
        for name, line in self.missing_rows.items():
            self._warn(line, findings.describe_missing_row(name, self._workloads()))
        return self.problems

    def _warn(self, line: int, text: str) -> None:
        if text:
            self.problems.append(warning(line, text))

    def _play_cue(self, number: int, cue: Cue, source: CueSource) -> None:
        self.line = cue.line
        self._switch_lab(number, cue)
        if cue.question is not None:
            self.undecided[cue.question.key] = cue.question, source
            self.is_running = self.is_running and bool(cue.parts)
        if cue.own is not None:
            # Students may find the answers in their own labs.
            self.undecided = {
                key: each for key, each in self.undecided.items() if not each[0].is_of_run
            }
        if cue.output != "keep":
            self.on_screen = ""
        was_there = not findings.check_highlight(self.stage.lab, cue)
        commands, waits = iter(source.commands), iter(source.waits)
        for place, part in enumerate(cue.parts):
            lines = [next(commands) for _ in part.scene.lines]
            wait = next(waits) if part.scene.watch is not None else None
            self._play_part(f"{number}-{place}", part, lines, wait)
        self._wait_for_next_cue(number)
        self._check_commands(source)
        for line in source.find("highlight")[-1:]:
            self._warn(
                line.number, "" if was_there else findings.check_highlight(self.stage.lab, cue)
            )
        for line in source.find("zoom")[-1:]:
            self._warn(line.number, findings.check_zoom(self.stage.lab, cue))
        self._check_rows(cue, source)
        for line in source.find("mark")[-1:]:
            result = self.stage.results.get(self.on_screen)
            self._warn(line.number, findings.check_mark(cue.mark, result.output if result else ""))

    def _switch_lab(self, number: int, cue: Cue) -> None:
        if cue.revisit:
            self.stage = PlayedLab(self.bookmarks[cue.revisit], self.meters)
            self.is_running = False
        elif cue.restart is not None and number:
            self.stage = PlayedLab.open(self.draft, number, self.meters)
            self.is_running = True
        if cue.bookmark:
            self.bookmarks[cue.bookmark] = self.stage.save()

    def _play_part(self, id: str, part: CuePart, lines: list[Line], wait: Line | None) -> None:
        stage, scene = self.stage, part.scene
        observer = stage.observe(scene.watch) if wait else None
        texts = [
            fill_values(text, self.values, part.step) if part.step else text for text in scene.lines
        ]
        self.line = lines[0].number if lines else self.line
        ids = stage.send(id, texts, part.files)
        self.typed |= zip(ids, lines, strict=True)
        self.on_screen = ids[-1] if ids else self.on_screen
        self.is_running = not scene.pace["paused"]
        if wait is None or observer is None:
            return
        self.line, watch = wait.number, observer.watch
        stage.advance(stage.lab.now, observer)
        while not (ended := [name for name in (END, GOAL, LATE, RETRY) if name in watch.triggered]):
            stage.advance(stage.lab.now + MINUTE, observer)
        stage.keep_marks(observer)
        self.is_running = self.is_running and not watch.stops[ended[0]].pause
        self._check_conditions(observer, wait)
        if ended[0] in (END, GOAL):
            self._read(part, watch.triggered[ended[0]].read, wait)
        elif not watch.errors:
            self._warn(
                wait.number, findings.describe_timeout(wait, stage.lab.now - watch.started_at)
            )

    def _check_conditions(self, observer: Observer, wait: Line) -> None:
        whens = [line for _, source in self.undecided.values() for line in source.find("when")]
        for condition, problem in observer.watch.errors.items():
            line = next((each for each in whens if condition_of(each) == condition), wait)
            self._warn(line.number, describe_broken_condition(problem))

    def _read(self, part: CuePart, read: dict[str, Any], wait: Line) -> None:
        """Keep a lesson's values, and decide the questions whose conditions were read."""
        if part.step:
            values = extract_values(self.draft.step(wait, part.step), read)
            self.values[part.step] = self.values.get(part.step, {}) | values
        for key in {name.rpartition("=")[0] for name in read} & self.undecided.keys():
            asked, source = self.undecided.pop(key)
            self.problems += findings.check_outcome(asked, source, read, wait)

    def _wait_for_next_cue(self, number: int) -> None:
        if not self.is_running:
            return
        minutes = [cue.minute for cue in self.draft.sheet.cues[number : number + 2]]
        planned = (minutes[-1] or 0) - minutes[0] if minutes[0] is not None else 0
        stage, start = self.stage, self.stage.lab.now
        end = start + min(max(planned * MINUTE, SHORTEST_CUE), LONGEST_CUE)
        while stage.lab.now < end:
            stage.advance(end)
        # An instructor would also let the cue's commands finish.
        while stage.waiting and stage.lab.now < start + LONGEST_CUE:
            stage.advance(start + LONGEST_CUE)

    def _check_commands(self, source: CueSource) -> None:
        stage = self.stage
        # A lesson's own commands may fail on purpose, and its goal tells whether they worked.
        self.typed = {id: line for id, line in self.typed.items() if line.is_command}
        for line in [self.typed[id] for id in stage.waiting if self.typed.get(id) in source.lines][
            :1
        ]:
            self._warn(
                line.number,
                gettext(
                    'This command doesn’t start before its cue ends, because an earlier command is still running. Add a longer "wait", or remove the earlier command.'
                ),
            )
        for id in [
            id for id in self.typed if id in stage.results and not stage.results[id].running
        ]:
            text = findings.check_result(stage.lab, stage.results[id], stage.refusals.get(id))
            self._warn(self.typed.pop(id).number, text)

    def _check_rows(self, cue: Cue, source: CueSource) -> None:
        for line in source.find("rows")[-1:]:
            self.missing_rows = dict.fromkeys(cue.view["rows"], line.number) | self.missing_rows
        for name in self._workloads() if self.missing_rows else ():
            self.missing_rows.pop(name, None)

    def _workloads(self) -> list[str]:
        return sorted({each.name for each in list_workloads(self.stage.lab.world.store)})
