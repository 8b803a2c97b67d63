"""Class polls: questions and their votes.

Each learner has one vote per round, and can change it until the question closes. A lesson's question is
shared between the lesson and the class, so answering it in one place answers it in both.
"""

from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.dispatch import receiver

from clusterlab.classroom.models import Classroom, Member, Question, Vote
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.sheets.cues import Sheet, SheetQuestion
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import progress
from clusterlab.lessons.runs.actions import ANSWER_CHOICES, Action, action_applied, apply_action
from simulation.kernel.reasons import Refused

AD_HOC_PREFIX = "own-"
"""Key prefix of questions that aren't in the cue sheet. The instructor decides their outcome."""
TALK_FROM, TALK_TO = 0.35, 0.70
"""Between these shares of right answers talking to one's neighbour helps most."""


def open_question(room: Classroom, asked: SheetQuestion, stage: str = Question.ASKING) -> Question:
    """Return the stored question for a cue sheet question, creating it if necessary."""
    words = {
        language: {"text": asked.text.get(language, []), "answers": list(answers.items())}
        for language, answers in asked.answers.items()
    }
    question, _ = Question.objects.get_or_create(
        room=room, key=asked.key, defaults={"words": words, "right": asked.right, "stage": stage}
    )
    if question.stage == Question.EARLY and stage == Question.ASKING:
        question.stage = stage
        question.save()
    return question


def current_question(room: Classroom) -> Question | None:
    """Return the class's current question."""
    return Question.objects.filter(room=room, key=room.asked).first() if room.asked else None


def is_pending(question: Question | None) -> bool:
    """Return whether a cue sheet question is still waiting for the shared lab to decide it."""
    return (
        question is not None
        and question.stage == Question.SHOWN
        and not question.key.startswith(AD_HOC_PREFIX)
    )


def revealed_questions(room: Classroom) -> QuerySet[Question]:
    """Return the questions whose votes have been shown to everyone."""
    return Question.objects.filter(room=room, stage__in=Question.TOLD)


def start_discussion(question: Question | None) -> None:
    """Start a peer discussion. The next press asks the question again."""
    assert question is not None
    question.stage = Question.TALKING
    question.save(update_fields=["stage"])


def close_question(question: Question | None) -> None:
    """Stop accepting votes."""
    assert question is not None
    question.stage = Question.CLOSED
    question.save(update_fields=["stage"])


def ask_again(question: Question | None) -> None:
    """Open another round of voting. The earlier rounds keep their votes."""
    assert question is not None
    question.stage, question.round = Question.ASKING, question.round + 1
    question.came, question.took_s = "", None
    question.save(update_fields=["stage", "round", "came", "took_s"])


def cancel_round(question: Question, outcome: dict[str, Any] | None) -> None:
    """Delete the latest round of voting, and restore the question's earlier outcome if it had one."""
    question.votes.filter(round=question.round).delete()
    if outcome is None or outcome["stage"] not in Question.TOLD:
        outcome = {"stage": Question.CLOSED}
    Question.objects.filter(pk=question.pk).update(**outcome | {"round": question.round - 1})


def reveal_votes(question: Question | None, sheet: Sheet) -> None:
    """Show the votes to everyone, along with the right answer unless the lab still has to decide it."""
    assert question is not None
    asked = sheet.asked(question.key)
    question.stage = Question.SHOWN
    if question.right and asked is not None and not asked.is_decided_later:
        question.stage, question.came = Question.DECIDED, question.right
    question.save(update_fields=["stage", "came"])


def build_vote(member: Member, question: Question, round: int, choice: str) -> Vote:
    """Return an unsaved vote. Raise Refused if it's late or invalid."""
    if choice not in ANSWER_CHOICES:
        raise Refused("message-malformed")
    if question.stage not in Question.OPEN or question.round != round:
        raise Refused("question-closed")
    return Vote(question=question, member=member, round=round, choice=choice)


def save_votes(votes: list[Vote]) -> None:
    """Save votes, replacing the same learners' earlier votes in that round."""
    Vote.objects.bulk_create(
        votes,
        update_conflicts=True,
        unique_fields=["question", "member", "round"],
        update_fields=["choice"],
    )


def answer_lesson(lesson: str, key: str, votes: list[Vote]) -> dict[int, Refused]:
    """Also submit each vote to the learner's lesson, if they're at that question.

    Return the refusals by member. A vote that the lesson refuses doesn't count in class either.
    """
    found, (step, _, phase) = all_lessons().get(lesson), key.partition("/")
    if found is None:
        return {}
    place = f"{step}/{phase or 'predict'}"
    by_person = {each.member.person_id: each for each in votes}
    refused: dict[int, Refused] = {}
    there = Run.objects.select_for_update().filter(lesson=lesson, step=step, person__in=by_person)
    for run in there.order_by("person"):
        vote = by_person[run.person_id]
        if progress.current_position(run) != place:
            continue
        try:
            with transaction.atomic():
                apply_action(
                    run, progress.edition_of(run, found), Action("answer", place, vote.choice)
                )
                run.save()
        except Refused as why:
            refused[vote.member_id] = why
    return refused


@receiver(action_applied, sender=Run)
def record_lesson_answer(run: Run, act: Action, **_: Any) -> None:
    """Record an answer in a lesson as a vote, if the learner's class asks the same question."""
    if act.do != "answer":
        return
    step, phase = act.at.split("/", 1)
    if phase not in ("predict", "see"):
        return
    key = step if phase == "predict" else act.at
    memberships = Member.objects.filter(
        person=run.person_id, removed=False, room__ended_at=None, room__mode=Classroom.OWN
    )
    for member in memberships.select_related("room"):
        sheet = load_sheet(member.room)
        asked = sheet.asked(key) if sheet.lesson == run.lesson else None
        if asked is None:
            continue
        question = open_question(member.room, asked, Question.EARLY)
        if question.stage in Question.OPEN:
            save_votes([build_vote(member, question, question.round, act.choice)])


def tally_votes(question: Question, round: int) -> dict[str, int]:
    """Return the number of votes for each answer in a round."""
    found: dict[str, int] = {}
    for choice in question.votes.filter(round=round, member__removed=False).values_list(
        "choice", flat=True
    ):
        found[choice] = found.get(choice, 0) + 1
    return found


def should_discuss(question: Question) -> bool:
    """Return whether learners should discuss the question and vote again."""
    votes = tally_votes(question, question.round)
    total = sum(votes.values())
    right = votes.get(question.right, 0) / total if total else 0
    return bool(question.right) and question.round == 1 and TALK_FROM <= right <= TALK_TO
