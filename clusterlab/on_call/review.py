"""The review: three verdicts, and a mark on each line. All of it follows from what effects.py stored."""

from collections.abc import Iterator
from functools import cached_property

from django.utils.translation import get_language, gettext

from clusterlab.content.alerts.judge import Outcome, describe_damage
from clusterlab.content.tasks.damage.findings import Damage
from clusterlab.on_call.effects import is_better
from clusterlab.on_call.models import Effect, Investigation, Line
from clusterlab.on_call.reversals import pair_reversals
from clusterlab.on_call.selection import has_new_cause
from simulation.kernel.records import Json

CLUE, RELIEF, HARM, REPAIR = "clue", "relief", "harm", "repair"
REPAIR_HINT = 3
FEW_FAILURES = 50
"""A smaller difference could come from timing alone, so it's neither harm nor relief."""
RELIEF_RATIO = 1.25
"""Easing one of two faults can leave most of the failures."""


class Review:
    """The results of an investigation so far."""

    def __init__(self, investigation: Investigation, lines: list[Line] | None = None) -> None:
        """Without `lines`, it loads them without their output."""
        self.investigation = investigation
        self.lines = (
            list(investigation.lines.defer("output", "shown", "facts")) if lines is None else lines
        )

    @cached_property
    def changes(self) -> list[Line]:
        """The changes that weren't undone, in the journal's order."""
        standing = (each for each in self.lines if each.is_standing_change)
        return sorted(standing, key=lambda each: each.position)

    @property
    def last_change(self) -> Line | None:
        """The latest change that wasn't undone."""
        return self.changes[-1] if self.changes else None

    @cached_property
    def outcome(self) -> Outcome | None:
        """Where the lab is heading, or None while that's unchecked."""
        return self.investigation.head.outcome

    @cached_property
    def repair(self) -> Line | None:
        """The change that restored service for good."""
        if not (self.outcome and self.outcome.is_restored):
            return None
        turns = [
            each for each in self.changes if each.effect and not each.effect.before.is_restored
        ]
        return turns[-1] if turns else self.last_change

    @cached_property
    def clue_lines(self) -> list[Line]:
        """The lines that showed a clue."""
        return [each for each in self.lines if each.clues]

    @cached_property
    def last_clue(self) -> Line | None:
        """The line after which the learner had seen every clue."""
        missing = set(self.investigation.case.clues)
        for line in self.clue_lines:
            missing -= set(line.clues)
            if not missing:
                return line
        return None

    @property
    def verdicts(self) -> dict[str, bool]:
        """The three verdicts, by name."""
        if (row := self.investigation.task) and (grade := row.grade):
            return {name: each.passed for name, each in grade.checks.items()}
        outcome, answer = self.outcome, self.investigation.answer
        return {
            "restored": bool(outcome and outcome.is_restored),
            "explained": bool(answer and answer["is_right"]),
            "intact": bool(outcome and outcome.is_fixed and not outcome.damage),
        }

    @property
    def has_found_cause(self) -> bool:
        """Whether the learner found the cause on their own."""
        was_told = self.investigation.hints >= REPAIR_HINT
        # Without a clue or a repair, the answer may have been a guess.
        has_proof = bool(self.clue_lines) or self.verdicts["restored"]
        return self.verdicts["explained"] and has_proof and not was_told

    @property
    def repeats_alert(self) -> bool:
        """Whether the next alert is the same one with a new cause, because the learner didn't find this one."""
        return not self.has_found_cause and has_new_cause(self.investigation)

    def describe_line(self, line: Line) -> Json:
        """Return a line's marks, and a sentence about each change."""
        found = list(self._judge(line, line.effect)) if line.effect else []
        return {
            "marks": list(dict.fromkeys([CLUE] * bool(line.clues) + [e for e, _ in found if e])),
            "notes": [sentence for _, sentence in found],
            "clues": sorted(line.clues.values()),
        }

    def describe_damage(self) -> list[str]:
        """Return what's left broken."""
        case, outcome = self.investigation.case, self.outcome
        if outcome is None:
            return [gettext("Your last change couldn’t be checked.")]
        known = self.investigation.untouched_outcome.damage
        # If the learner broke something else, that may be why the alert goes on.
        is_unclear = not outcome.is_restored and any(each not in known for each in outcome.damage)
        left = [] if outcome.is_fixed or is_unclear else [gettext("The cause is still there.")]
        if left and not outcome.is_restored and any(each not in outcome.damage for each in known):
            # The learner has undone something that the fault did, and that may have been its cause.
            left = [gettext("The alert was still firing.")]
        # What the fault itself broke isn't a second problem.
        damage = [each for each in outcome.damage if not (left and each in known)]
        return left + [describe_damage(case, each, get_language()) for each in damage]

    @cached_property
    def _reversals(self) -> list[tuple[Line, Line]]:
        return pair_reversals(self.changes)

    def _judge(self, line: Line, effect: Effect) -> Iterator[tuple[str, str]]:
        """Yield a change's marks with their sentences. A plain note has "" for its mark."""
        for first, second in self._reversals:
            if line in (first, second):
                assert first.effect and second.effect
                judge = self._judge_reversed if line == first else self._judge_reversal
                yield from judge(first.effect, second.effect)
                return
        found = list(self._judge_effect(effect))
        if progress := _describe_progress(effect.before, effect.after):
            found = [progress, *(each for each in found if each[0] != REPAIR)]
        if _fails_less(effect) and not any(mark in (REPAIR, RELIEF) for mark, _ in found):
            yield RELIEF, _describe_relief()
        yield from found

    def _judge_reversed(self, effect: Effect, reversal: Effect) -> Iterator[tuple[str, str]]:
        """Only what customers felt counts, and the damage that outlasted the reversal."""
        if _fails_less(effect) and not _fails_more(reversal):
            yield RELIEF, gettext("This spared customers until you no longer needed it.")
        elif _fails_more(effect):
            yield HARM, gettext("More requests failed because of this, until you reversed it.")
        else:
            yield "", gettext("You reversed this later.")
        lasting = [each for each in effect.after.damage if each in reversal.after.damage]
        yield from self._blame(lasting, effect.before.damage)

    def _judge_reversal(self, earlier: Effect, effect: Effect) -> Iterator[tuple[str, str]]:
        """Going back to how things were is neither a repair nor harm."""
        if effect.after.is_restored and not (
            effect.before.is_restored or earlier.before.is_restored
        ):
            yield REPAIR, gettext("This ended the alert.")
        else:
            yield "", gettext("This reversed an earlier change of yours.")
        yield from self._blame(effect.after.damage, effect.before.damage + earlier.before.damage)

    def _blame(self, damage: list[Damage], known: list[Damage]) -> Iterator[tuple[str, str]]:
        for each in damage:
            if each not in known:
                yield HARM, describe_damage(self.investigation.case, each, get_language())

    def _judge_effect(self, effect: Effect) -> Iterator[tuple[str, str]]:
        before, after = effect.before, effect.after
        if after.is_restored > before.is_restored:
            yield REPAIR, gettext("This ended the alert.")
        elif after.is_fixed > before.is_fixed and not after.is_restored:
            yield REPAIR, gettext("This removed the cause, but it wasn’t enough to end the alert.")
        elif is_better(after, before):
            yield REPAIR, gettext("This fixed something that was still broken.")
        elif effect.is_needed:
            yield REPAIR, gettext("Your repair needed this step.")
        if before.is_restored > after.is_restored or before.is_fixed > after.is_fixed:
            yield HARM, gettext("This brought the problem back.")
        yield from self._blame(after.damage, before.damage)
        if effect.is_change and before == after and not effect.is_needed:
            yield _describe_side_step(effect)
        elif is_better(after, before) and _fails_more(effect):
            yield HARM, gettext("This made requests fail that a gentler repair would have served.")


def _describe_progress(before: Outcome, after: Outcome) -> tuple[str, str] | None:
    """Tell a mitigation from the repair that follows it. A change that does both is neither."""
    if after.is_restored > before.is_restored and not after.is_cause_gone:
        return RELIEF, gettext("This stopped the symptom, but the cause was still there.")
    if after.is_cause_gone > before.is_cause_gone and before.is_restored:
        return REPAIR, gettext("This removed the cause.")
    return None


def _fails_more(effect: Effect) -> bool:
    otherwise, failed = effect.failures
    return failed > 2 * otherwise + FEW_FAILURES


def _fails_less(effect: Effect) -> bool:
    otherwise, failed = effect.failures
    return otherwise > RELIEF_RATIO * failed + FEW_FAILURES and not effect.after.is_misdirected


def _describe_relief() -> str:
    return gettext("Fewer requests failed because of this, but it didn’t end the alert.")


def _describe_side_step(effect: Effect) -> tuple[str, str]:
    """Return the mark and the sentence for a change that left the outcome as it was."""
    if _fails_more(effect):
        return HARM, gettext("More requests failed because of this, and it didn’t fix anything.")
    if _fails_less(effect):
        return RELIEF, _describe_relief()
    if effect.after.is_restored:
        return "", gettext("The alert was going to end without this.")
    if effect.after.is_fixed:
        return "", gettext("The cause was already gone, and the alert continued.")
    return "", gettext("This didn’t remove the cause.")
