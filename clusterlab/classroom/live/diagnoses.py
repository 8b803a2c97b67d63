"""The class's diagnoses of an alert, as a question whose votes are the students' answers.

Until the instructor reveals the cause, the chart depends only on what students answered, and not on what's right.
"""

from collections import Counter
from string import ascii_lowercase
from typing import NamedTuple

import msgspec
from django.utils.translation import gettext, override

from clusterlab.classroom import limits
from clusterlab.classroom.live import alerts, bookmarks, lab_control, polls, self_paced
from clusterlab.classroom.models import Classroom, Question, Vote
from clusterlab.content.lessons.lab_setup import build_scenario
from clusterlab.content.sheets.cues import Sheet
from clusterlab.content.sheets.language.draft import parse_inline
from clusterlab.content.tasks.cause_titles import name_diagnosis
from clusterlab.lessons import on_call_hooks
from clusterlab.lessons.on_call_hooks import NO_DIAGNOSIS
from clusterlab.runtime.labs import forks, lifecycle
from clusterlab.transactions import unlocked
from simulation.scenarios.runner import Snapshot

UNKNOWN = "?"


class _Pick(NamedTuple):
    """One bar of the chart."""

    objects: tuple[str, ...]
    lacks_evidence: bool = False

    @property
    def label(self) -> str:
        words = (
            gettext("%(diagnosis)s (wrong evidence)") if self.lacks_evidence else "%(diagnosis)s"
        )
        return words % {"diagnosis": name_diagnosis(self.objects)}


def is_chart(room: Classroom, question: Question | None) -> bool:
    """Return whether a question holds the diagnoses of the latest hand-out."""
    return question is not None and question.key == _key(room)


def is_cause_secret(room: Classroom) -> bool:
    """Return whether the class has an alert whose cause it hasn't been told. A new hand-out or the end lifts that."""
    if not room.alert or room.ended_at:
        return False
    revealed = Question.objects.filter(room=room, key=_key(room), stage=Question.DECIDED)
    return not revealed.exists()


def _key(room: Classroom) -> str:
    return f"{polls.AD_HOC_PREFIX}alert-{room.copies}"


def show_chart(room: Classroom, sheet: Sheet) -> None:
    """Bring everyone back, and show what they answered. A demo shows it beside the cluster from before the fault."""
    self_paced.bring_back(room, sheet)
    _tally(room, is_revealed=False)
    room.asked = _key(room)
    if sheet.is_demo:
        case = alerts.case_of(room)
        link = lifecycle.open_lab(case.lab.scenario, content=build_scenario(case.files, case.lab))
        bookmarks.keep_present(room)
        lab_control.switch_shared_lab(room, link.lab)


def reveal_cause(room: Classroom, sheet: Sheet) -> None:
    """Mark the right diagnosis. A demo continues in the broken cluster, so that the class can repair it together."""
    _tally(room, is_revealed=True)
    ids = room.members.filter(copy=room.copies).values_list("investigation", flat=True)
    if sheet.is_demo and (opening := on_call_hooks.on_call.find_opening(ids)):
        lab_control.switch_shared_lab(room, forks.adopt_lab(*_uncover(opening)).lab)
        lab_control.send_scene(room.link, {"pace": {"paused": False}})


@unlocked
def _uncover(opening: Snapshot) -> tuple[Snapshot, int]:
    lab = opening.thaw()
    lab.sessions.state.is_on_call = msgspec.UNSET
    return Snapshot.take(lab), lab.now


def _tally(room: Classroom, is_revealed: bool) -> None:
    case = alerts.case_of(room)
    findings = alerts.load_findings(room, list(room.members.filter(removed=False)))
    faulty = tuple(sorted(each.objects[0] for each in case.answer.faults))
    right = _Pick(faulty)
    # A cause can have several fair answers.
    picks = {
        member: right
        if is_revealed and each.is_right
        else _Pick(each.diagnosis, is_revealed and each.diagnosis == faulty)
        for member, each in findings.items()
        if each.diagnosis is not None
    }
    counts = Counter(each for each in picks.values() if each.objects)
    rows = sorted(counts, key=lambda each: (-counts[each], each))[: limits.DIAGNOSES_SHOWN_MAX]
    if is_revealed and right not in rows:
        rows.append(right)
    letters = dict(zip(rows, ascii_lowercase, strict=False)) | {_Pick(NO_DIAGNOSIS): UNKNOWN}
    has_others = bool(counts.keys() - letters.keys())
    words = {}
    for language, text in case.texts.items():
        with override(language):
            labels = [each.label for each in rows]
            labels += [gettext("Something else")] * has_others
            heading = text.cause if is_revealed else gettext("What caused the alert?")
        answers = [[ascii_lowercase[n], parse_inline(each)[0]] for n, each in enumerate(labels)]
        words[language] = {"text": parse_inline(heading), "answers": answers}
    came = letters[right] if is_revealed else ""
    stage = Question.DECIDED if is_revealed else Question.SHOWN
    fields = {"words": words, "stage": stage, "came": came, "right": came}
    question, _ = Question.objects.update_or_create(room=room, key=_key(room), defaults=fields)
    question.votes.all().delete()
    other = ascii_lowercase[len(rows)]
    Vote.objects.bulk_create(
        Vote(question=question, member_id=member, round=1, choice=letters.get(pick, other))
        for member, pick in picks.items()
    )
