"""What a learner can do in an investigation. Each action is safe to repeat."""

import shlex
from itertools import accumulate
from typing import Annotated

import msgspec
from django.conf import settings
from django.http import HttpRequest
from django.utils import timezone
from django.utils.translation import gettext

from clusterlab.accounts.rate_limits import TOO_MANY, admit_lab, try_consume_as
from clusterlab.content.alerts.clues import find_clues
from clusterlab.content.alerts.subjects import Printout
from clusterlab.on_call import answers, class_rules, effects, journal, labs, limits
from clusterlab.on_call.excerpts import shorten
from clusterlab.on_call.models import Investigation, Line
from clusterlab.on_call.review import REPAIR_HINT, Review
from clusterlab.practice.actions import Refusal, fast_forward
from clusterlab.runtime.labs.forks import present_time
from clusterlab.runtime.labs.what_if import NOT_ACTIONS
from simulation.kubectl.printed_facts import Facts

Id = Annotated[str, msgspec.Meta(pattern=r"\A[\w.-]{1,64}\Z")]
ObjectId = Annotated[str, msgspec.Meta(pattern=r"\A[^\x00]{1,400}\Z")]


class Action(msgspec.Struct, tag_field="do", tag=str.lower):
    """A request from the page."""

    def admit(self, request: HttpRequest, investigation: Investigation) -> None:
        """Charge the rate limits and do the slow work, or raise Refusal. This happens outside the transaction."""

    def apply(self, investigation: Investigation) -> None:
        """Change a locked investigation, or raise Refusal."""


class Poll(Action):
    """Only asks for the state."""


class Record(Action, dict=True):
    """Stores a line that has ended."""

    key: Id
    lab: Id
    at: Annotated[int, msgspec.Meta(ge=0)]
    text: str
    prompt: str = ""
    output: str = ""
    shown: Annotated[list[ObjectId], msgspec.Meta(max_length=limits.SHOWN_MAX)] = []
    facts: Annotated[dict[ObjectId, Facts], msgspec.Meta(max_length=limits.SHOWN_MAX)] = {}
    commands: Annotated[list[Id], msgspec.Meta(max_length=limits.SHOWN_MAX)] = []

    def admit(self, request: HttpRequest, investigation: Investigation) -> None:
        """Also build the line, with its clues and a time within the lab's history."""
        _charge(investigation, "on-call-line", limits.LINES_PER_HOUR)
        if self.commands:
            _charge(investigation, "on-call-check", limits.CHECKS_PER_HOUR)
        lab = investigation.labs.filter(id=self.lab).first()
        if lab is None:
            raise Refusal(gettext("That lab isn’t part of this alert. Reload the page."), 400)
        output = _storable(self.output, limits.SENT_OUTPUT_CHARACTERS_MAX)
        text = _storable(self.text, limits.LINE_CHARACTERS_MAX)
        lengths = accumulate(map(len, self.shown))
        shown = self.shown[: sum(each <= limits.SHOWN_CHARACTERS_MAX for each in lengths)]
        printout = Printout(text, output, shown)
        clues = find_clues(investigation.case, investigation.opening_snapshot, printout)
        output, clues = shorten(output, clues)
        self.fields = {
            "key": self.key,
            "lab_id": self.lab,
            "at": max(investigation.facts["opened_at"], min(self.at, present_time(lab))),
            "prompt": _storable(self.prompt, Line._meta.get_field("prompt").max_length),
            "text": text,
            "output": output,
            "shown": shown,
            "facts": _storable_facts({id: self.facts[id] for id in shown if id in self.facts}),
            "clues": clues,
        }

    def apply(self, investigation: Investigation) -> None:
        """A line that changed the lab is checked next."""
        if investigation.lines.filter(key=self.key).exists():
            return
        _require_open(investigation)
        if investigation.lines.count() >= limits.LINES_MAX:
            raise Refusal(gettext("This alert has no room for more commands. Start another one."))
        taken = _recorded_commands(investigation) if self.commands else set()
        _store(investigation, set(self.commands) - taken, **self.fields)
        if self.commands:
            effects.request_check(investigation)


class Check(Action):
    """Checks the changes that a closed page never stored, and the last one again if its check failed."""

    def admit(self, request: HttpRequest, investigation: Investigation) -> None:
        """It costs as much as the first check."""
        _charge(investigation, "on-call-check", limits.CHECKS_PER_HOUR)

    def apply(self, investigation: Investigation) -> None:
        """It does nothing if the change has a result."""
        _require_open(investigation)
        _adopt_unrecorded(investigation)
        if (line := Review(investigation).last_change) and line.effect is None:
            investigation.lines.filter(pk=line.pk).update(is_pending=True)
        effects.request_check(investigation)


class Hint(Action):
    """Takes the hints up to a number."""

    number: Annotated[int, msgspec.Meta(ge=1, le=REPAIR_HINT)]

    def apply(self, investigation: Investigation) -> None:
        """Hints can't be given back."""
        _require_open(investigation)
        investigation.hints = max(investigation.hints, self.number)


class Undo(Action):
    """Takes back the last change. `lab` is the one that the page shows, so a repeat undoes nothing more."""

    lab: Id
    everything: bool = False
    """Take back every change, so that the last hint's repair meets the cluster that it was written for."""

    def admit(self, request: HttpRequest, investigation: Investigation) -> None:
        """The fork is a new lab."""
        admit_fork(request)

    def apply(self, investigation: Investigation) -> None:
        """The lines stay, and the change and all that followed it in the journal are marked as undone."""
        _require_open(investigation)
        if investigation.link and investigation.link.lab_id != self.lab:
            return
        if self.everything:
            _adopt_unrecorded(investigation)
        changes = Review(investigation).changes
        if not changes or not labs.undo(investigation, changes[0 if self.everything else -1]):
            raise Refusal(gettext("There’s no action to undo."))
        effects.request_check(investigation)


class Skip(Action):
    """Lets a minute pass in the lab, and on the alert's clock."""

    def admit(self, request: HttpRequest, investigation: Investigation) -> None:
        """The lab's host does the work."""
        _charge(investigation, "on-call-line", limits.LINES_PER_HOUR)
        _require_open(investigation)
        if hold := class_rules.describe_hold(investigation.person_id):
            raise Refusal(hold)
        fast_forward(investigation.link.lab_id, investigation.link.actor)


class Answer(Action, dict=True):
    """Explains the alert, which ends it. No findings means "I don't know"."""

    findings: Annotated[list[answers.Finding], msgspec.Meta(max_length=limits.FINDINGS_MAX)]

    def admit(self, request: HttpRequest, investigation: Investigation) -> None:
        """Also mark the answer, which costs as much as a check."""
        if self.findings:
            _charge(investigation, "on-call-answer", limits.CHECKS_PER_HOUR)
        self.answer = answers.mark_answer(investigation, self.findings)

    def apply(self, investigation: Investigation) -> None:
        """Only the first answer counts, and the verdicts are about the journal as it is now."""
        if investigation.answer is not None:
            return
        if investigation.link:
            check_journal(investigation)
        investigation.ended_at = timezone.now()
        investigation.answer = self.answer


AnyAction = Poll | Record | Check | Hint | Undo | Skip | Answer


def admit_fork(request: HttpRequest) -> None:
    """Count a new lab, or raise Refusal."""
    if status := admit_lab(request, "lab", settings.LABS_PER_HOUR):
        raise Refusal(gettext("No more labs can be opened right now. Try again later."), status)


def check_journal(investigation: Investigation) -> None:
    """Have everything in a locked investigation's journal checked, for its review."""
    _adopt_unrecorded(investigation)
    effects.request_check(investigation)


def _store(investigation: Investigation, commands: set[str], **fields: object) -> None:
    line = Line(investigation=investigation, **fields)
    journal.place_line(investigation, line, commands)
    line.is_pending = bool(line.commands)
    line.save()


def _recorded_commands(investigation: Investigation) -> set[str]:
    return {id for ids in investigation.lines.values_list("commands", flat=True) for id in ids}


def _adopt_unrecorded(investigation: Investigation) -> None:
    """Store the journal's changes that have no line, such as one that was running when the page closed."""
    entries = investigation.link.lab.journal.exclude(command__do__in=NOT_ACTIONS)
    missing = entries.exclude(command_id__in=_recorded_commands(investigation))
    room = min(limits.ADOPTED_MAX, max(0, limits.LINES_MAX - investigation.lines.count()))
    for entry in reversed(missing.reverse()[:room]):
        words = entry.command.get("argv") or [entry.command["do"], entry.command.get("node", "")]
        text = _storable(shlex.join(words), limits.LINE_CHARACTERS_MAX)
        fields = {"key": entry.command_id, "lab_id": entry.lab_id, "at": entry.at, "text": text}
        _store(investigation, {entry.command_id}, **fields)


def _storable(text: str, length: int) -> str:
    """Postgres can't store a NUL."""
    return text[:length].replace("\0", "\ufffd")


def _storable_facts(facts: dict[str, Facts]) -> object:
    """Without its facts, a line still lights its objects by name."""
    encoded = msgspec.json.encode(facts)
    is_storable = len(encoded) <= limits.FACTS_BYTES_MAX and b"\\u0000" not in encoded
    return msgspec.to_builtins(facts) if is_storable else {}


def _require_open(investigation: Investigation) -> None:
    if investigation.ended_at:
        raise Refusal(gettext("This alert has ended."))
    if investigation.link is None:
        raise Refusal(gettext("This alert has no lab right now. Reload the page."))


def _charge(investigation: Investigation, what: str, per_hour: int) -> None:
    if not try_consume_as(f"person-{investigation.person_id}", what, per_hour):
        raise Refusal(gettext("You’ve run too many tests this hour. Try again later."), TOO_MANY)
