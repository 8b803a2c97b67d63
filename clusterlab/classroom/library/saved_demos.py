"""Saved demos. This module turns what happened in a class into a cue sheet that does it again.

Every command becomes a cue, which then waits for as much lab time as passed before the next command. Labs are
deterministic, so the sheet leads to the same result. A class that has a cue sheet keeps it, and what the instructor
improvised is inserted between its cues.
"""

from collections import defaultdict
from collections.abc import Iterator
from itertools import pairwise
from operator import itemgetter
from typing import Any, NamedTuple

from django.db.models import QuerySet
from django.utils.translation import gettext

from clusterlab.classroom import limits
from clusterlab.classroom.live.polls import AD_HOC_PREFIX
from clusterlab.classroom.models import Classroom
from clusterlab.content.sheets import journal_lines
from clusterlab.content.sheets import limits as sheet_limits
from clusterlab.content.sheets.cues import Sheet
from clusterlab.content.sheets.writer import write_command, write_highlight
from clusterlab.runtime import actors, pacer
from clusterlab.runtime.labs.forks import present_time
from clusterlab.runtime.models import JournalEntry, Pin
from simulation.kernel.units import SECOND

WATCH_S = 5
"""How long a saved command's effect runs at normal speed."""
HURRY_S = 3
"""How long the rest of a wait takes in class, at a higher speed."""
KEEP_OUTPUT = "output keep"
EXACT = ("command", "line", "bookmark", "copy", "own")
"""The events whose result depends on the lab's clock."""
DRAG_S = 2
"""Changes to the same traffic within this time come from one drag of a slider."""


class Event(NamedTuple):
    """A recorded step or a journaled command, with the lab's clock in seconds."""

    kind: str
    fields: dict[str, Any]
    at: int


def write_sheet(room: Classroom, sheet: Sheet, title: str) -> str:
    """Return a cue sheet that repeats a class."""
    writer = SheetWriter(room, sheet)
    for event in _without_repeats(list(_events(room))):
        writer.add(event)
    text = writer.finish(title)
    note = gettext("Changes from outside the lab, such as with Helm, aren’t in this sheet.")
    if note not in text and _journal(room).filter(command__do="api").exists():
        return f"# {note}\n{text}"
    return text


def _journal(room: Classroom) -> QuerySet[JournalEntry]:
    """Return the commands in all the labs that the class has used."""
    labs = {*room.steps.values_list("lab", flat=True), *([room.link.lab_id] if room.link else [])}
    return JournalEntry.objects.filter(lab__in=labs)


def _events(room: Classroom) -> Iterator[Event]:
    """Merge the recorded steps with the journals of the labs that the class has used."""
    if room.link is None:
        yield Event("end", {}, 0)
        return
    steps, lab = list(room.steps.all()), room.link.lab
    journals: dict[str, list[JournalEntry]] = defaultdict(list)
    # Commands from the cue sheet are already in it, and a sheet can't repeat a real client's requests.
    entries = _journal(room).exclude(actor=actors.CLASS_ACTOR).exclude(command__do="api")
    copied = {fork: n for each in room.moments for fork, n in each.get("forks", {}).items()}
    for entry in entries.order_by("-seq"):
        if entry.seq > copied.get(entry.lab_id, 0):
            journals[entry.lab_id].append(entry)
    # An automatic bookmark only needs a cue if the class returned to it.
    needed = [each for each in room.moments if "is_automatic" not in each or each["forks"]]
    late = sorted((each for each in needed if not each["pin"]), key=itemgetter("time"))

    def late_bookmarks(lab_id: str, before: int) -> Iterator[Event]:
        """Yield the bookmarks that were set afterward, as if they had been set at their time."""
        for moment in [each for each in late if each["lab"] == lab_id and each["time"] < before]:
            late.remove(moment)
            yield Event("bookmark", {"moment": moment["id"]}, moment["time"] // SECOND)

    def commands(lab_id: str, seq: int, until: int) -> Iterator[Event]:
        journal = journals[lab_id]
        while journal and journal[-1].seq <= seq:
            entry = journal.pop()
            yield from late_bookmarks(lab_id, entry.at)
            yield Event("command", entry.command, entry.at // SECOND)
        yield from late_bookmarks(lab_id, until)

    for step in steps:
        # A return may lead to the very time at which it happens.
        yield from commands(step.lab, step.seq, step.at + (step.kind == "revisit"))
        yield Event(step.kind, step.fields, step.at // SECOND)
    end = present_time(lab)
    yield from commands(lab.id, lab.head, end + 1)
    yield Event("end", {}, end // SECOND)


def _without_repeats(events: list[Event]) -> Iterator[Event]:
    """Drop the views that the instructor only passed through, the steps of a slider, and half-typed files."""
    for event, following in pairwise(events):
        is_save = event.fields.get("do") == following.fields.get("do") == "save-file"
        if is_save and event.fields["name"] == following.fields["name"]:
            continue
        is_load = event.fields.get("do") == following.fields.get("do") == "load"
        is_dragged = is_load and event.fields["route"] == following.fields["route"]
        is_replaced = event.kind == following.kind and event.kind in ("view", "highlight")
        if not ((is_dragged or is_replaced) and following.at - event.at <= DRAG_S):
            yield event
    yield events[-1]


class SheetWriter:
    """Builds a cue sheet from a class's events."""

    def __init__(self, room: Classroom, sheet: Sheet) -> None:
        self.room, self.sheet = room, sheet
        self.questions = {each.key: each for each in room.questions.all()}
        self.cues: dict[int, list[list[str]]] = {0: [["wait 1s"]] if sheet.is_demo else []}
        """The lines of each new cue, by the scripted cue that it follows."""
        self.left: dict[int, list[list[str]]] | None = None
        """The cues from before the class went back."""
        self.now = _start_time(room) if sheet.is_demo else None
        """The lab's clock after the cues so far, or None if a scripted cue came last."""
        self.bookmarks: dict[int, tuple[str, int | None]] = {}
        """The name of each bookmark in the sheet and the lab's clock there, by ID."""
        self.panel = KEEP_OUTPUT
        """The line that keeps the last command's file or output on the screens."""
        self.last = ""
        """The kind of the event behind the last cue."""

    def add(self, event: Event) -> None:
        """Add the cue for an event, after waiting for its time."""
        if event.kind in ("cue", "resume"):
            self._move(event)
            return
        if event.kind == "end":
            self._wait(min(event.at, (self.now or 0) + limits.LAST_WAIT_MAX_S))
            return
        lines = self._lines(event)
        if not lines:
            return
        if event.kind in ("ask", "reveal", "highlight", "view", "bookmark"):
            lines.append(self.panel)
        elif event.kind in ("command", "line"):
            self.panel = next((each for each in lines if each.startswith("display ")), KEEP_OUTPUT)
        if event.kind == "ask" and self.last == "highlight":
            # The question is probably about the highlighted object.
            lines.append(self._added()[-1][0])
        self._wait(event.at, is_exact=event.kind in EXACT)
        self._added().append(lines)
        self.last = event.kind
        if event.kind == "bookmark":
            self.bookmarks[event.fields["moment"]] = (self._name(event), self.now)
        elif event.kind == "revisit":
            _, self.now = self.bookmarks.get(event.fields["moment"], ("", None))

    def _added(self) -> list[list[str]]:
        return self.cues[max(self.cues)]

    def _wait(self, until: int, is_exact: bool = False) -> None:
        """Make the last cue wait. A cue with a command has to, or the lab would keep running."""
        if self.now is None:
            self.now = until
        seconds = max(until - self.now, int(self.last in ("command", "line")))
        # The instructor decides when a question or self-paced work is over, so those cues can't wait.
        needs_cue = self.last in ("ask", "copy", "own") or not self._added()
        if not seconds or (needs_cue and not is_exact):
            return
        if needs_cue:
            self._added().append([])
        self._added()[-1] += _waits(seconds, {"command": WATCH_S, "line": 1}.get(self.last, 0))
        self.now, self.last = self.now + seconds, ""

    def _move(self, event: Event) -> None:
        """Follow the class to a scripted cue. Going back drops what was improvised since then."""
        self._wait(event.at)
        self.now, self.last = None, ""
        if event.kind == "resume":
            self.cues, self.left = self.left or self.cues, None
            return
        cue = event.fields["cue"]
        if cue in self.cues:
            self.left = self.left or self.cues
        self.cues = {each: added for each, added in self.cues.items() if each < cue} | {cue: []}
        if self.left and cue >= max(self.left):
            self.left = None

    def _lines(self, event: Event) -> list[str]:
        fields = event.fields
        match event.kind:
            case "command":
                return journal_lines.command_lines(fields)
            case "line":
                return [] if fields.get("failed") else [write_command(fields["line"])]
            case "view":
                return [f"view {fields['view']}"]
            case "highlight":
                return [*filter(None, [write_highlight(fields["kind_"], fields["key"])])]
            case "open":
                return [f"open {fields['url']}"]
            case "ask":
                return self._question(fields)
            case "reveal":
                return ["reveal"] if fields["key"].startswith(AD_HOC_PREFIX) else []
            case "bookmark" | "revisit":
                return [f"{event.kind} {self._name(event)}"]
            case "copy":
                return [f"copy {fields['task'] or gettext('Try it yourself.')}"]
        return [event.kind] if event.kind in ("own", "together", "dismiss") else []

    def _name(self, event: Event) -> str:
        """Return a name that identifies a bookmark, although names are optional and can repeat."""
        id = event.fields["moment"]
        names = [each["name"] for each in self.room.moments]
        name = names[id - 1]
        if name and names.index(name) == id - 1:
            return str(name)
        return f"{name} {id}" if name else gettext("Bookmark {number}").format(number=id)

    def _question(self, fields: dict[str, Any]) -> list[str]:
        question = self.questions.get(fields["key"])
        if question is None:
            return []
        answers = zip("abcd", fields["answers"], strict=False)
        right = [f"right {question.came}"] if question.came else []
        return [f"ask {fields['text']}", *(f"answer {a} {text}" for a, text in answers), *right]

    def finish(self, title: str) -> str:
        """Return the text of the sheet."""
        if self.sheet.is_demo:
            advice = [
                gettext("To add a speaker note to a cue, write “note” and then the text."),
                gettext("Pod names change if you edit their template or the commands before them."),
            ]
            name = self.sheet.survival
            lab = f"survival-challenge: {name}" if name else f"scenario: {self.sheet.scenario}"
            head = [f"# title: {title}", f"# {lab}", ""]
            blocks = [[*head, *(f"# {each}" for each in advice)]]
        else:
            lines = self.room.sheet.splitlines()
            headings = {scene.first_cue: scene.line for scene in self.sheet.scenes}
            later = enumerate(self.sheet.cues[1:], 1)
            starts = [0, *(headings.get(n, cue.line) - 1 for n, cue in later), len(lines)]
            blocks = [lines[start:end] for start, end in pairwise(starts)]
        spare = sheet_limits.CUES_MAX - len(blocks)
        text: list[str] = []
        for number, (cue, block) in enumerate(zip(self.sheet.cues, blocks, strict=True)):
            text += ["\n".join(block).strip("\n"), ""]
            for lines in self.cues.get(number, []):
                if spare > 0:
                    start = self.sheet.scene_at(number).start
                    text.append("cue" if cue.minute is None else f"cue {cue.minute - start}")
                text += [*lines, ""]
                spare -= 1
        return "\n".join(text)


def _start_time(room: Classroom) -> int | None:
    lab, name = room.pins.get("0", ("", ""))
    at = Pin.objects.filter(lab=lab, name=name).values_list("at", flat=True).first()
    # The sheet's first cue waits for a second, which pauses the lab.
    return None if at is None else at // SECOND + 1


def _waits(seconds: int, watched: int) -> list[str]:
    """Return the lines that wait: first at normal speed, and then as fast as it takes to be done soon."""
    rest = seconds - watched
    if rest <= HURRY_S:
        return [f"wait {seconds}s"]
    speed = next((each for each in pacer.SPEEDS if each * HURRY_S >= rest), pacer.SPEEDS[-1])
    return [*[f"wait {watched}s"] * bool(watched), f"wait {_duration(rest)} at {speed:g}"]


def _duration(seconds: int) -> str:
    minutes, seconds = divmod(seconds, 60)
    return (f"{minutes}m" if minutes else "") + (f"{seconds}s" if seconds else "")
