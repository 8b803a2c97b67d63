"""What an investigation's page gets. The cause stays out of it until the learner has answered."""

import msgspec
from django.urls import reverse
from django.utils.translation import get_language

from clusterlab.content.lessons import registry as lessons
from clusterlab.content.week import registry as week
from clusterlab.content.week.nights import find_setting
from clusterlab.lessons.pages.next_steps import choose_next_step
from clusterlab.on_call import graded, labs, limits
from clusterlab.on_call.models import Investigation, Line
from clusterlab.on_call.review import REPAIR_HINT, Review
from clusterlab.practice import attempts
from clusterlab.practice.models import FAILED, PENDING
from simulation.kernel.records import Json

EVIDENCE_HINT = 2
LINE_LIMITS = {
    "text": limits.LINE_CHARACTERS_MAX,
    "output": limits.SENT_OUTPUT_CHARACTERS_MAX,
    "shown": limits.SHOWN_MAX,
}
"""How much of a line the page sends."""


def describe_alert(investigation: Investigation) -> Json:
    """Return what's the same for all of an alert's causes."""
    case = investigation.case
    text = case.texts[get_language()]
    return {
        "name": case.alert,
        "title": text.title,
        "goal": text.goal,
        "night": _describe_night(investigation),
        "routes": case.routes,
        "commands": case.commands,
    }


def _describe_night(investigation: Investigation) -> Json | None:
    """Return the day that a night follows, if it's one of the week's, and what can start it again."""
    if not (name := investigation.night):
        return None
    day = week.find_day(name)
    return {
        "title": day and day.texts[get_language()].title,
        "after": name if find_setting(name) else "",
    }


def describe_line(line: Line) -> Json:
    """Return a line as the terminal showed it."""
    at = line.at + line.investigation.rewound(line.lab_id)
    fields = ("key", "prompt", "text", "output", "shown", "facts", "is_undone")
    return {name: getattr(line, name) for name in fields} | {"at": at}


def describe_state(investigation: Investigation, shows_review: bool = True) -> Json:
    """Return the state, which every action also returns. An assigned alert has no forecast."""
    state, row = _describe_run(investigation, shows_review), investigation.task
    if row is None:
        is_held = investigation.answer is not None and not shows_review
        return state | {"phase": "held"} if is_held else state
    if not investigation.facts:
        return {"phase": "failed" if row.status == FAILED else "preparing"}
    allowed = graded.count_hints(row)
    state |= {"status": "firing", "recovers_at": 0, "can_undo": False}
    state["hints"] |= {"allowed": allowed}
    if allowed < REPAIR_HINT:
        state["hints"] |= {"start": None, "evidence": None, "clues": [], "repair": None}
    if investigation.answer is not None and not shows_review:
        results = attempts.results_url(row.attempt) if row.attempt.finished_at else ""
        state |= {"phase": "submitted", "is_pending": False, "results_url": results}
    return state


def _describe_run(investigation: Investigation, shows_review: bool) -> Json:
    if not investigation.facts:
        job = labs.prepare.find(investigation.pk)
        return {"phase": "failed" if job and job.error else "preparing"}
    review, link, head = Review(investigation), investigation.link, investigation.head
    is_pending = head.is_pending or any(each.is_pending for each in review.lines)
    if shows_review and investigation.task and investigation.task.status == PENDING:
        is_pending = True
    phase = "open" if investigation.answer is None else "answered"
    has_review = shows_review and investigation.answer is not None and not is_pending
    return {
        "phase": "review" if has_review else phase,
        "lab": link and {"id": link.lab_id, "ws": f"/ws/lab/{link.lab_id}?k={link.secret}"},
        **{name: investigation.facts[name] for name in ("opened_at", "changes")},
        "goal": investigation.case.texts[get_language()].goal,
        "routes": investigation.facts.get("routes", {}),
        "own_changes": [_describe_change(each) for each in review.changes],
        "rewound": investigation.rewound(link.lab_id) if link else 0,
        "hints": _describe_hints(investigation),
        "is_pending": is_pending,
        "status": "checking" if head.is_pending else _status(review),
        "recovers_at": head.recovers_at,
        "can_undo": review.last_change is not None,
        "review": _describe_review(investigation) if has_review else None,
    }


def _describe_change(line: Line) -> Json:
    rewound = line.investigation.rewound(line.lab_id)
    return {"key": line.key, "text": line.text, "at": line.at, "rewound": rewound}


def _status(review: Review) -> str:
    if review.outcome is None:
        return "unchecked"
    return "restored" if review.outcome.is_restored else "firing"


def _describe_hints(investigation: Investigation) -> Json:
    case, taken = investigation.case, investigation.hints
    text = case.texts[get_language()]
    has_evidence = taken >= EVIDENCE_HINT
    lines = [*(each for each in case.shortest if each != case.evidence), case.evidence]
    return {
        "taken": taken,
        "start": _list_peers(case.answer.objects[0]) if taken else None,
        "evidence": {"text": text.hint, "lines": lines} if has_evidence else None,
        "clues": _quote_clues(investigation) if has_evidence else [],
        "repair": {"text": text.repair, "lines": case.repair} if taken >= REPAIR_HINT else None,
    }


def _list_peers(id: str) -> Json:
    """Return an object's kind, and the command that lists it. The picture doesn't draw every kind."""
    kind, *namespace, _ = id.split("/")
    return {"kind": kind, "lines": [" -n ".join((f"kubectl get {kind.lower()}", *namespace))]}


def _quote_clues(investigation: Investigation) -> list[str]:
    """Return the clues that the learner's commands have printed, which may have scrolled out of view."""
    lines = investigation.lines.exclude(clues={}).values_list("pk", "clues")
    latest = {name: (pk, span) for pk, clues in lines for name, span in clues.items()}
    quoted = investigation.lines.only("output").in_bulk([pk for pk, _ in latest.values()])
    return [" ".join(quoted[pk].output[start:end].split()) for pk, (start, end) in latest.values()]


def _describe_review(investigation: Investigation) -> Json:
    review, case = Review(investigation, list(investigation.lines.all())), investigation.case
    text, lesson = case.texts[get_language()], lessons.all_lessons()[case.lesson]
    return {
        "cause": text.cause,
        "rule": text.rule,
        "evidence": text.hint,
        "object": case.answer.objects[0],
        "verdicts": review.verdicts,
        "answer": investigation.answer,
        "damage": review.describe_damage(),
        "lines": [describe_line(each) | review.describe_line(each) for each in review.lines],
        "last_clue": review.last_clue and review.last_clue.key,
        "repair": review.repair and review.repair.key,
        "removed_after": _time_removal(review),
        "has_rematch": investigation.facts["has_rematch"],
        "repeats_alert": review.repeats_alert,
        "includes_all": investigation.includes_all,
        "next_step": None
        if investigation.task_id
        else msgspec.to_builtins(choose_next_step(investigation.person, get_language())),
        "lesson": {
            "title": lesson.words[get_language()].title,
            "url": reverse("lesson", args=[case.lesson]),
        },
    }


def _time_removal(review: Review) -> int | None:
    """Return the time on the alert's clock of the change since which the cause has been gone."""
    if not (review.outcome and review.outcome.is_cause_gone and review.last_change):
        return None
    turns = [e for e in review.changes if e.effect and not e.effect.before.is_cause_gone]
    line = turns[-1] if turns else review.last_change
    return int(describe_line(line)["at"] - review.investigation.facts["opened_at"])
