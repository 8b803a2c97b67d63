"""Instructor actions on questions: ask, close, show, withdraw, dismiss, decide and recall."""

from collections.abc import Callable

from django.utils.translation import override

from clusterlab.classroom import limits
from clusterlab.classroom.commands import Command, parse_text_line
from clusterlab.classroom.live import experiments, lab_control, polls, recording, resume_point
from clusterlab.classroom.models import Question
from clusterlab.content.languages import LANGUAGES
from clusterlab.content.sheets.language.draft import parse_inline
from simulation.kernel.reasons import Refused


def _require_question(command: Command, *stages: str) -> Question:
    """Return the current question, or raise Refused if it isn't in one of these stages."""
    question = polls.current_question(command.room)
    if question is None or question.stage not in stages:
        raise Refused("class-went-on")
    return question


def _parse_question(command: Command) -> dict[str, tuple[str, list[str]]]:
    """Return a question and its answers by language. Only a ready-made one has more than one language."""
    if "experiment" in command.fields:
        if command.room.scene >= 0:
            # The lab watches for one thing at a time, and a cue is running.
            raise Refused("class-went-on")
        plans = {
            each: override(each)(experiments.plan)(command.fields["experiment"])
            for each in LANGUAGES
        }
        return {language: (plan.question, list(plan.answers)) for language, plan in plans.items()}
    text, answers = command.text("text", limits.QUESTION_LETTERS_MAX), command.fields.get("answers")
    if not isinstance(answers, list) or not 2 <= len(answers) <= 4:
        raise Refused("message-malformed")
    return {"en": (text, [parse_text_line(each, limits.QUESTION_LETTERS_MAX) for each in answers])}


def _ask(command: Command) -> None:
    """Ask a question that isn't in the cue sheet."""
    asked, key = _parse_question(command), f"{polls.AD_HOC_PREFIX}{command.room.number}"
    words = {
        language: {
            "text": parse_inline(text),
            "answers": [["abcd"[n], parse_inline(each)[0]] for n, each in enumerate(answers)],
        }
        for language, (text, answers) in asked.items()
    }
    text, answers = asked.get(str(command.fields.get("language")), asked["en"])
    Question.objects.create(
        room=command.room, key=key, words=words, experiment=command.fields.get("experiment")
    )
    command.room.asked, command.room.recalled, command.room.poster = key, "", False
    lab_control.send_scene(command.room.link, {"pace": {"paused": True}})
    # Only the console knows this, because it pauses the lab while the instructor writes the question.
    was_paused = command.fields.get("was_paused") is True
    recording.record(command.room, "ask", key=key, text=text, answers=answers, paused=was_paused)


def _resume_after(command: Command, question: Question) -> None:
    """Undo a question's pause, unless the lab was already paused when it was asked."""
    steps = command.room.steps
    if not steps.filter(kind="ask", fields__key=question.key, fields__paused=True).exists():
        _run_after(command, question)


def _run_after(command: Command, question: Question) -> None:
    """Run the lab after an improvised question. Between cues, a cue sheet keeps its lab paused."""
    room = command.room
    is_last_cue = room.cue + 1 == len(command.sheet.cues)
    should_run = not room.stop and (room.scene >= 0 or is_last_cue)
    if question.key.startswith(polls.AD_HOC_PREFIX) and should_run and not room.frozen:
        lab_control.send_scene(room.link, {"pace": {"paused": False}})


def _close(command: Command) -> None:
    polls.close_question(_require_question(command, Question.ASKING))


def _reopen(command: Command) -> None:
    """Continue a vote that was closed too early. Its votes stay."""
    question = _require_question(command, Question.CLOSED)
    question.stage = Question.ASKING
    question.save(update_fields=["stage"])


def _show(command: Command) -> None:
    polls.reveal_votes(_require_question(command, Question.CLOSED), command.sheet)


def _withdraw(command: Command) -> None:
    """Cancel the current vote. A question that was asked before keeps its earlier votes."""
    question = _require_question(command, Question.ASKING, Question.CLOSED, Question.TALKING)
    _resume_after(command, question)
    if question.round > 1:
        polls.cancel_round(question, resume_point.saved_outcomes(command.room).get(question.key))
    else:
        question.delete()
    command.room.asked = ""


def _dismiss(command: Command) -> None:
    """Take the question off the screens, and keep its votes."""
    question = _require_question(
        command, Question.ASKING, Question.CLOSED, Question.TALKING, *Question.TOLD
    )
    if question.stage not in Question.TOLD:
        polls.close_question(question)
    _resume_after(command, question)
    command.room.asked = command.room.recalled = ""
    recording.record(command.room, "dismiss")


def set_aside(command: Command) -> None:
    """Dismiss a question whose votes haven't been shown, if there is one."""
    question = polls.current_question(command.room)
    if question is not None and question.stage not in Question.TOLD:
        _dismiss(command)


def run_or_dismiss(command: Command, question: Question) -> None:
    """Run the lab to decide an improvised question. Dismiss a question that has nothing to wait for."""
    if question.stage == Question.DECIDED or polls.is_pending(question):
        _dismiss(command)
    else:
        _run_after(command, question)


def _recall(command: Command) -> None:
    """Show an earlier question again, with what was answered and what came; or what stood there before."""
    room, key = command.room, command.fields.get("question")
    question = polls.current_question(room)
    if key is None:
        room.recalled = ""
    elif not isinstance(key, str):
        raise Refused("message-malformed")
    elif question is not None and question.stage not in Question.TOLD:
        # They are about to answer that one.
        raise Refused("class-went-on")
    elif not polls.revealed_questions(room).filter(key=key).exists():
        raise Refused("class-went-on")
    else:
        room.recalled = key


def _decide(command: Command) -> None:
    """Say what came, where no condition can."""
    question = _require_question(command, Question.CLOSED, Question.SHOWN, Question.DECIDED)
    choice = command.fields.get("choice")
    if choice not in [letter for letter, _ in next(iter(question.words.values()))["answers"]]:
        raise Refused("message-malformed")
    if question.stage != Question.DECIDED:
        recording.record(command.room, "reveal", key=question.key)
    question.stage, question.came, question.right = Question.DECIDED, choice, choice
    question.save()


ACTIONS: dict[str, Callable[[Command], None]] = {
    "ask": _ask,
    "close": _close,
    "reopen": _reopen,
    "show": _show,
    "withdraw": _withdraw,
    "dismiss": _dismiss,
    "decide": _decide,
    "recall": _recall,
}
