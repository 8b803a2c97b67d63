"""Class state messages. The screens receive the full state whenever any part of it changes.

The three roles see the same class, but notes and cues are only for the instructor, as is the vote
distribution until it's revealed. Text is sent in every language, because a learner and the projector may use
different ones.
"""

from typing import Any

from clusterlab.classroom.actions import cue_actions
from clusterlab.classroom.live import (
    alerts,
    bookmarks,
    diagnoses,
    experiments,
    goals,
    homework,
    lab_control,
    polls,
    self_paced,
    timeline,
)
from clusterlab.classroom.members import returns
from clusterlab.classroom.members.real_names import names_for_staff
from clusterlab.classroom.models import Classroom, Member, Question
from clusterlab.classroom.permissions import ASSISTANT, INSTRUCTOR, ROLES, STAFF
from clusterlab.classroom.screens import cue_views, stops
from clusterlab.content.languages import LANGUAGES
from clusterlab.content.lessons.scenes import LATE
from clusterlab.content.sheets.cues import Cue, LocalizedText, Sheet
from clusterlab.content.sheets.language.draft import parse_inline
from clusterlab.content.sheets.values import fill_values
from clusterlab.content.sheets.writer import write_highlight
from clusterlab.runtime.models import Link

Fields = dict[str, Any]
SHOWN_FREELY = ["users", "ingress", "services", "control-plane"]
"""What the picture of a demonstration has beside workers and pods."""
OPEN_TO_INSTRUCTOR = (Question.CLOSED, Question.TALKING, *Question.TOLD)


def build_states(room: Classroom, sheet: Sheet) -> dict[str, Fields]:
    """Return a class's state message for each role."""
    told, current = list(polls.revealed_questions(room)), polls.current_question(room)
    question = next((each for each in told if each.key == room.recalled), current)
    cue = sheet.cues[room.cue]
    if not room.recalled and cue.show and cue.question is None and polls.is_pending(current):
        # It comes back when the lab has decided it: until then there is something else to read.
        question = None
    people = room.members.filter(removed=False).count()
    common = {
        "t": "state",
        "n": room.number,
        "title": dict.fromkeys(LANGUAGES, room.title) if room.title else sheet.title,
        "demo": sheet.is_demo,
        "rehearsal": room.is_rehearsal,
        "code": room.code or "",
        "locked": room.locked,
        "ended": room.ended_at is not None,
        "homework": homework.list_homework(room, sheet) if room.ended_at else [],
        "started": room.started_at is not None,
        "begun": (room.started_at or room.begun_at).timestamp(),
        "poster": room.poster or room.started_at is None,
        "minutes": sheet.minutes,
        "people": people,
        "mode": room.mode,
        "frozen": room.frozen,
        "lesson": sheet.lesson,
        "until": room.until,
        "lead": {"id": room.lead.pk, "name": room.lead.name} if room.lead else None,
        "running": room.scene >= 0 and not room.stop,
        "stop": _stop(room, sheet),
        "task": _task(room, sheet),
        "copies": room.copies,
        "has_goal": bool(room.goal),
        "has_alert": bool(room.alert),
        "values": room.values,
        "cue": _cue(room, sheet)
        | {"beside": bool(question and question.key in (cue.recall, _key_of(cue)))},
        "picture": _picture(
            room, sheet, current is not None and current.stage not in Question.TOLD
        ),
    }
    asked = _question(question, people) if question else None
    for_instructor = _for_instructor(room, sheet, current, told)
    if room.lead:
        name = names_for_staff(room, [room.lead])[room.lead.pk]
        for_instructor["lead"] = {"id": room.lead.pk, "name": name}
    # The projector's link would let an assistant advance the class.
    extras = {
        INSTRUCTOR: for_instructor,
        ASSISTANT: for_instructor | {"projector": "", "returns": []},
    }
    return {
        role: common
        | {
            "role": role,
            "lab": link_of(room.link if role == INSTRUCTOR else room.view),
            "question": _seen_by(role, asked, question),
            **extras.get(role, {}),
        }
        for role in ROLES
    }


def link_of(link: Link | None) -> Fields | None:
    """Return where a link leads."""
    if link is None:
        return None
    address = f"lab/{link.lab_id}?k={link.secret}"
    return {"id": link.lab_id, "ws": f"/ws/{address}", "page": f"/{address}"}


def _cue(room: Classroom, sheet: Sheet) -> Fields:
    cue = sheet.cues[room.cue]
    return {
        "n": room.cue,
        "of": len(sheet.cues),
        "kind": cue.kind,
        "minute": cue.minute,
        "scene": sheet.scene_at(room.cue).title if sheet.scenes else None,
        "show": cue.show,
        "is_owner": cue.is_owner,
        "terminal": cue.terminal,
        "mark": cue.mark,
        "display": cue_views.describe_display(cue, room.values),
        "highlight": _as_target(cue.highlight),
        "close_up": _as_target(sheet.close_up_at(room.cue)),
        "url": cue.url,
        "step": self_paced.step_at_cue(sheet, room.cue),
    }


def _as_target(named: tuple[str, str] | None) -> Fields | None:
    return named and dict(zip(("kind", "key"), named, strict=True))


def _picture(room: Classroom, sheet: Sheet, is_asking: bool) -> Fields:
    """Return what the picture has, and what is lit: a lesson shows what it has taught so far."""
    lesson, cue = sheet.edition, sheet.cues[room.cue]
    view = cue_views.describe_view(sheet, room.cue, is_asking)
    if lesson is None:
        return {"shows": SHOWN_FREELY, "names": [], "light": [], **view}
    structure = lesson.structure
    step = cue_views.pictured_step(structure, sheet.cues[: room.cue + 1])[0]
    known = step.run.stops if step.run and room.stop else []
    # What a question is about is not pointed at.
    spoken_of = [] if room.asked else cue.light
    light = next((stop.light for stop in known if stop.id == room.stop), spoken_of)
    shows = structure.shows if step.shows is None else step.shows
    return {"shows": shows, "names": step.names, "light": light, **view}


def _stop(room: Classroom, sheet: Sheet) -> LocalizedText | None:
    """Return the lesson's text for the stop at which the shared lab is paused."""
    if not room.stop:
        return None
    return stops.stop_text(sheet, sheet.cues[room.cue].parts[room.scene], room.stop)


def _task(room: Classroom, sheet: Sheet) -> LocalizedText | None:
    """Return what learners do on their own: what the cue says, or the task of the lesson's step."""
    cue = sheet.cues[room.cue]
    if room.mode != Classroom.OWN:
        return None
    if room.alert:
        return alerts.describe_task(room)
    if room.goal:
        task = parse_inline(room.task) if room.task else []
        return {language: [*task, *text] for language, text in room.goal["text"].items()}
    if room.task:
        return {LANGUAGES[0]: parse_inline(room.task)}
    if cue.own is not None and cue.show:
        return cue.show
    if not self_paced.is_in_lesson(room, sheet):
        # A sheet may also show the task in one cue, and start the work in the next.
        earlier = sheet.cues[room.cue - 1] if cue.own is not None and room.cue else cue
        return None if sheet.lesson else earlier.show or sheet.goal or None
    return sheet.task_text(self_paced.step_at_cue(sheet, room.cue)) or None


def _question(question: Question, people: int) -> Fields:
    votes = polls.tally_votes(question, question.round)
    languages = question.words.items()
    return {
        "id": question.pk,
        "key": question.key,
        "text": {language: said["text"] for language, said in languages},
        "answers": {language: said["answers"] for language, said in languages},
        "stage": question.stage,
        "round": question.round,
        "since": question.asked_at.timestamp(),
        "answered": sum(votes.values()),
        "of": people,
        "spread": votes,
        "came": question.came,
        "took": question.took_s,
    }


def _seen_by(role: str, asked: Fields | None, question: Question | None) -> Fields | None:
    """Leave out how the class has answered for those who may not know it yet."""
    if asked is None or question is None:
        return None
    if question.stage in (OPEN_TO_INSTRUCTOR if role in STAFF else Question.TOLD):
        return asked
    return {name: value for name, value in asked.items() if name != "spread"}


def _for_instructor(
    room: Classroom, sheet: Sheet, question: Question | None, told: list[Question]
) -> Fields:
    do = cue_actions.next_action(room, sheet, question)
    place = {"start": room.cue, "go": room.cue + 1}.get(do)
    experiment = question and question.experiment
    # The cue's note is about what the alert interrupted.
    is_on_call = do == "diagnoses" or diagnoses.is_chart(room, question)
    return {
        "note": _note(room, sheet.cues[room.cue]) if room.started_at and not is_on_call else {},
        "next": {"do": do, **({} if place is None else _coming(room, place, sheet))},
        "returns": returns.describe_requests(room),
        "before": sheet.cues[room.cue].note if room.scene >= 0 else {},
        "has_own_labs": lab_control.SELF_PACED_PIN in room.pins,
        "skipping": room.is_skipping,
        "cue_failed": room.stop == LATE,
        "moments": bookmarks.describe_moments(room),
        "actions": timeline.list_actions(room.link.lab_id, room.link.lab.head) if room.link else [],
        "experiment": experiments.plan(experiment).line if experiment else "",
        "cause": alerts.describe_cause(room) if room.alert else None,
        "right": question.right if question else "",
        "cues": [_brief(room, number, sheet) for number in range(len(sheet.cues))],
        "recalled": room.recalled,
        "told": [
            {"key": each.key, "text": {name: said["text"] for name, said in each.words.items()}}
            for each in told
        ],
        "left": _brief(room, room.left["cue"], sheet) if room.left else None,
        "scenes": [
            {"cue": each.first_cue, "title": each.title, "minutes": each.minutes}
            for each in sheet.scenes
        ],
        "jumps": cue_actions.jump_targets(room, sheet),
        "visited": sorted(int(each) for each in room.pins if each.isdigit()),
        "projector": f"/class/{room.id}/projector?k={room.secret}",
    }


def _note(room: Classroom, cue: Cue) -> LocalizedText:
    """Return what to say now. A rehearsal opens at its first cue, so it has no time before that cue's note."""
    if not room.is_rehearsal or room.cue:
        return cue.after
    return {name: cue.note.get(name, []) + cue.after.get(name, []) for name in cue.note | cue.after}


def _coming(room: Classroom, number: int, sheet: Sheet) -> Fields:
    """Return what the next press does, and what is said before it."""
    cue, brief = sheet.cues[number], _brief(room, number, sheet)
    return {
        **brief,
        "about": brief["shown"],
        "note": cue.note,
        "together": cue.together and room.mode == Classroom.OWN,
    }


def _brief(room: Classroom, number: int, sheet: Sheet) -> Fields:
    """Return a cue as the list of cues shows it: in its question's words, or the first that it has."""
    cue = sheet.cues[number]
    lines = [
        fill_values(line, room.values, part.step) if part.step else line
        for part in cue.parts
        for line in part.scene.lines
    ]
    shown = _asked(cue, sheet) or cue.show
    if cue.output == "hide":
        lines = []
    else:
        shown = shown or _first_action(cue, lines)
    if cue.view and cue.kind == "say":
        lines = [f"view {cue.view['view']}"]
    return {
        "cue": number,
        "minute": cue.minute,
        "kind": cue.kind,
        "about": _asked(cue, sheet) or cue.note or cue.after or shown,
        "shown": shown,
        "lines": lines,
        "copy": cue.is_copy,
        "reveal": bool(cue.reveal),
        "dismiss": cue.dismiss,
        "bookmark": cue.bookmark,
        "revisit": cue.revisit,
    }


def _first_action(cue: Cue, lines: list[str]) -> LocalizedText:
    """Describe a cue that has no text by the first thing that it does."""
    actions = [
        *(line.partition("\n")[0] for line in lines),
        cue.highlight and write_highlight(*cue.highlight),
        cue.zoom and f"zoom {' '.join(cue.zoom).strip() or 'out'}",
        cue.url and f"open {cue.url}",
        cue.view and f"view {cue.view['view']}",
        cue.display and cue.display.name and f"display {cue.display.name}",
    ]
    first = next(filter(None, actions), "")
    return {LANGUAGES[0]: [[["code", str(first)]]]} if first else {}


def _key_of(cue: Cue) -> str:
    return cue.question.key if cue.question else ""


def _asked(cue: Cue, sheet: Sheet) -> LocalizedText:
    question = cue.question or sheet.asked(cue.recall or cue.reveal)
    return question.text if question else {}


def build_learner_state(room: Classroom, member: Member, choice: str) -> Fields:
    """Return the private state message of one learner."""
    leads = room.lead_id == member.pk
    return {
        "t": "you",
        "id": member.pk,
        "name": member.name,
        "seat": member.seat,
        "hand": member.hand_at.timestamp() if member.hand_at else None,
        "asks": member.asks,
        "choice": choice,
        "help": member.help,
        "lead": leads,
        "finished": goals.has_finished(room, member),
        "hint": {"n": member.hints, "text": member.hint} if member.hints else None,
        "lab": link_of(room.lead_link) if leads else None,
        "investigation": member.investigation if member.copy == room.copies else "",
    }
