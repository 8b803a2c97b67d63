"""Cue sheet navigation: the blue button, going back, and switching between together and self-paced modes."""

from collections.abc import Callable

from django.db.models import F
from django.utils import timezone

from clusterlab.classroom.actions import question_actions
from clusterlab.classroom.commands import Command
from clusterlab.classroom.live import (
    bookmarks,
    diagnoses,
    experiments,
    lab_control,
    polls,
    recording,
    resume_point,
    self_paced,
)
from clusterlab.classroom.models import Classroom, Question
from clusterlab.content.lessons.scenes import LATE
from clusterlab.content.sheets.cues import Sheet
from clusterlab.lessons.runs import class_control
from simulation.kernel.reasons import Refused

POLL_STEPS = {
    "close": polls.close_question,
    "talk": polls.start_discussion,
    "ask-again": polls.ask_again,
}
ALERT_STEPS = {"diagnoses": diagnoses.show_chart, "cause": diagnoses.reveal_cause}


def next_action(room: Classroom, sheet: Sheet, question: Question | None) -> str:
    """Return what the blue button does: start, resume from a stop, advance a question, or go to the next cue.

    While the lab is running, there is nothing to press and the result is `wait`.
    """
    if room.started_at is None:
        return "start"
    if room.stop:
        return "go-on"
    if question is not None and question.experiment and question.stage not in Question.TOLD:
        return "experiment"
    if question is not None and question.stage == Question.ASKING:
        return "close"
    if question is not None and question.stage == Question.CLOSED:
        return "talk" if polls.should_discuss(question) else "show"
    if question is not None and question.stage == Question.TALKING:
        return "ask-again"
    if (
        question is not None
        and question.stage == Question.SHOWN
        and diagnoses.is_chart(room, question)
    ):
        return "cause"
    if room.alert and (room.mode == Classroom.OWN or diagnoses.is_cause_secret(room)):
        return "diagnoses"
    if room.scene >= 0:
        return "wait"
    return "go" if room.cue + 1 < len(sheet.cues) else "end"


def start_class(room: Classroom, sheet: Sheet) -> None:
    """Start the class's clock and its shared lab, and play the first cue."""
    room.started_at = timezone.now()
    lab_control.send_scene(room.link, {"pace": {"paused": False}})
    _start_cue(room, sheet)
    arrive(room, sheet)


def _start_cue(room: Classroom, sheet: Sheet) -> None:
    cue = sheet.cues[room.cue]
    moment = bookmarks.find_moment(room, "name", cue.revisit) if cue.revisit else None
    if moment is not None:
        bookmarks.return_to_moment(room, moment)
    elif cue.restart is not None and room.pins:
        # Before the first cue, the lab is already new.
        lab_control.switch_shared_lab(room, lab_control.open_lab(sheet, room.cue).lab)
    elif (cue.parts or cue.question) and lab_control.has_left_script(room):
        # A scene's questions and notes are about the lab that its own cues made.
        bookmarks.keep_present(room)
        lab_control.return_to_pin(room, *room.pins[lab_control.SCRIPT_PIN])
    if cue.bookmark:
        bookmarks.add_moment(room, cue.bookmark)
    lab_control.pin_shared_lab(room, str(room.cue))
    lab_control.play_cue(room, sheet, 0)


def _next(command: Command) -> None:
    room = command.room
    _check_number(command)
    question = polls.current_question(room)
    was_covered = room.poster or room.recalled
    room.poster, room.recalled = False, ""
    match next_action(room, command.sheet, question):
        case "start":
            start_class(room, command.sheet)
        case "end" if not was_covered:
            _finish_activity(command, question)
        case "wait" | "end":
            # On a remote nobody sees that there is nothing to press, and it ends no class.
            return
        case "go-on" if room.stop == LATE:
            # What the cue was waiting for isn't going to happen.
            lab_control.play_cue(room, command.sheet, room.scene + 1)
        case "go-on":
            room.read, room.stop = [*room.read, room.stop], ""
            part = command.sheet.cues[room.cue].parts[room.scene]
            lab_control.send_scene(room.link, {"pace": part.scene.pace})
        case "experiment" if question is not None:
            experiments.run(room, question, pauses=room.cue + 1 < len(command.sheet.cues))
        case step if step in ALERT_STEPS:
            ALERT_STEPS[step](room, command.sheet)
        case step if step in POLL_STEPS:
            POLL_STEPS[step](question)
        case "show":
            polls.reveal_votes(question, command.sheet)
        case _:
            _enter(command, room.cue + 1)


def _finish_activity(command: Command, question: Question | None) -> None:
    """After the last cue, finish the hand-out or the question that the class is in."""
    if command.room.mode == Classroom.OWN:
        _come_together(command)
    elif question is not None:
        question_actions.run_or_dismiss(command, question)


def _check_number(command: Command) -> None:
    """Refuse a stale press, which was meant for an earlier step of the class."""
    if command.fields.get("n") != command.room.number:
        raise Refused("class-went-on")


def _skip(command: Command) -> None:
    """Fast-forward to the current cue's next stop, or to its end."""
    room = command.room
    # The step number rises between a cue's parts, which doesn't make this press stale.
    if command.fields.get("cue") != room.cue:
        _check_number(command)
    if room.scene < 0 or room.stop:
        return
    room.is_skipping = True
    lab_control.send_scene(room.link, lab_control.SKIP_SCENE)


def _go(command: Command) -> None:
    _check_number(command)
    cue = command.fields.get("cue")
    if type(cue) is not int or not 0 <= cue < len(command.sheet.cues):
        raise Refused("cue-unknown")
    _enter(command, cue)


def _enter(command: Command, number: int) -> None:
    """Come to a cue: to the next one, or back to one that was there before."""
    room, sheet = command.room, command.sheet
    recording.record(room, "cue", cue=number)
    if str(number) in room.pins:
        resume_point.save_position(room)
        room.cue, room.asked = number, _asked_before(sheet, number)
        lab_control.rewind_to_cue(room, sheet)
    elif number == room.cue + 1:
        room.cue = number
        _start_cue(room, sheet)
        resume_point.clear_if_passed(room)
    else:
        raise Refused("cue-unknown")
    arrive(room, sheet)


def jump_targets(room: Classroom, sheet: Sheet) -> list[dict[str, int]]:
    """Return the cues that don't depend on the ones before: every scene's first, or a later challenge or fresh lab."""
    if room.started_at and sheet.scenes:
        return [{"cue": scene.first_cue, "is_challenge": False} for scene in sheet.scenes]
    if room.started_at is None or room.mode == Classroom.OWN:
        return []
    challenges = {step.id for step in sheet.steps if step.challenge}
    targets: list[dict[str, int]] = []
    needed_bookmarks: set[str] = set()
    for number in range(len(sheet.cues) - 1, room.cue, -1):
        cue = sheet.cues[number]
        is_challenge = cue.own is not None and cue.step in challenges
        # After the challenge, a bookmark only illustrates the closing text.
        needed_bookmarks = (
            set() if is_challenge else (needed_bookmarks | {cue.revisit}) - {cue.bookmark, ""}
        )
        if is_challenge or (cue.restart is not None and not needed_bookmarks):
            targets.insert(0, {"cue": number, "is_challenge": is_challenge})
    return targets


def _jump(command: Command) -> None:
    """Go to one of the jump targets."""
    room, sheet, number = command.room, command.sheet, command.fields.get("cue")
    if type(number) is not int or number not in [each["cue"] for each in jump_targets(room, sheet)]:
        raise Refused("cue-unknown")
    recording.record(room, "cue", cue=number)
    lab_control.send_scene(room.link, {"pace": {"paused": True}, "watch": None})
    room.cue, room.asked, room.poster = number, "", False
    lab_control.forget_later_cues(room)
    _start_cue(room, sheet)
    resume_point.clear_if_passed(room)
    arrive(room, sheet)


def _return(command: Command) -> None:
    """Resume from the place that the class was at before it went back."""
    room = command.room
    _check_number(command)
    recording.record(room, "resume")
    resume_point.restore_position(room)
    if room.mode == Classroom.OWN:
        _lead(room, command.sheet, room.until)


def _asked_before(sheet: Sheet, number: int) -> str:
    """Return the key of the question that stood there when a cue began, empty if none did."""
    has_shown = False
    for cue in reversed(sheet.cues[sheet.scene_at(number).first_cue : number]):
        asked = cue.question
        if asked is not None:
            # A question that the lab hasn't decided yet reappears after any cues that show text.
            return asked.key if asked.is_decided_later or not has_shown else ""
        if cue.kind in ("say", "own", "recall") or cue.restart is not None or cue.dismiss:
            break
        has_shown = has_shown or bool(cue.show)
    return ""


def arrive(room: Classroom, sheet: Sheet) -> None:
    """Show a cue's question, and send learners where it wants them."""
    cue = sheet.cues[room.cue]
    starts_scene = sheet.scene_at(room.cue).first_cue == room.cue
    if cue.question is not None:
        question = polls.open_question(room, cue.question)
        if question.stage not in Question.OPEN:
            # The class went back, so this question has been asked before.
            polls.ask_again(question)
        room.asked = question.key
    elif cue.reveal:
        answered = room.questions.filter(key=cue.reveal)
        if answered.update(stage=Question.DECIDED, came=F("right")):
            room.asked = cue.reveal
    elif (
        cue.dismiss
        or cue.kind in ("say", "own", "recall")
        or (
            (cue.show or cue.restart is not None)
            and not polls.is_pending(polls.current_question(room))
        )
        or starts_scene
    ):
        room.asked = ""
    room.recalled = (
        cue.recall if polls.revealed_questions(room).filter(key=cue.recall).exists() else ""
    )
    if cue.together or starts_scene:
        self_paced.bring_back(room, sheet)
    if cue.is_copy:
        self_paced.hand_out_copies(room, "")
    elif cue.own is not None:
        _be_on_their_own(room, sheet, cue.own.until)


def _come_together(command: Command) -> None:
    self_paced.bring_back(command.room, command.sheet)
    recording.record(command.room, "together")


def _mode(command: Command) -> None:
    if command.fields.get("mode") == Classroom.TOGETHER:
        _come_together(command)
    elif command.fields.get("mode") == Classroom.OWN:
        self_paced.put_question_away(command.room)
        recording.record(command.room, "own")
        _be_on_their_own(command.room, command.sheet, "")
    else:
        raise Refused("message-malformed")


def _be_on_their_own(room: Classroom, sheet: Sheet, until: str) -> None:
    self_paced.start_self_paced(room, sheet)
    _lead(room, sheet, until)


def _until(command: Command) -> None:
    place = command.fields.get("place")
    lesson = command.sheet.edition
    if (
        not isinstance(place, str)
        or lesson is None
        or not class_control.is_valid_position(lesson, place)
    ):
        raise Refused("message-malformed")
    _lead(command.room, command.sheet, place)


def _lead(room: Classroom, sheet: Sheet, until: str) -> None:
    room.until = until
    persons = room.members.filter(removed=False).values_list("person", flat=True)
    class_control.limit_progress(sheet.lesson, persons, until)


def _poster(command: Command) -> None:
    command.room.poster = command.is_on


def _run(command: Command) -> None:
    lab_control.send_scene(command.room.link, {"pace": {"paused": not command.is_on}})


ACTIONS: dict[str, Callable[[Command], None]] = {
    "next": _next,
    "skip": _skip,
    "go": _go,
    "jump": _jump,
    "return": _return,
    "mode": _mode,
    "until": _until,
    "run": _run,
    "poster": _poster,
}
