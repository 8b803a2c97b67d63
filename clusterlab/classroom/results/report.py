"""Class results: attendance, answers, lesson progress and scores.

A learner gets a point for each question whose last vote they got right, and for each task that they solved
themselves. A task that the instructor's fault disrupted doesn't count against them.
"""

from typing import Any

from django.utils import timezone
from django.utils.translation import gettext, gettext_noop

from clusterlab.classroom.live import polls
from clusterlab.classroom.members import student_work
from clusterlab.classroom.members.real_names import names_for_staff
from clusterlab.classroom.members.student_work import DISRUPTED, Work
from clusterlab.classroom.models import Classroom, Member, Question, Vote
from clusterlab.classroom.results import csv_export
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.content.lessons.schema import Step
from clusterlab.content.sheets.cues import localize
from clusterlab.content.texts import Text, to_plain_text
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs.actions import UNSURE
from clusterlab.lessons.runs.task_outcomes import HELPED, SIGNED_OUT, SOLUTION, SOLVED

Fields = dict[str, Any]
LATE_AFTER_MINUTES = 5
CHALLENGE_OUTCOMES = {
    SOLVED: gettext_noop("Passed the challenge"),
    SOLUTION: gettext_noop("Passed the challenge after seeing its solution"),
    HELPED: gettext_noop("Passed the challenge with an instructor’s help"),
    SIGNED_OUT: gettext_noop("Passed the challenge before signing in"),
}


def build_results(room: Classroom, language: str) -> Fields:
    """Return a class's results."""
    stored = Question.objects.filter(room=room).exclude(stage=Question.EARLY)
    questions = [_question(each, language) for each in stored]
    ended = room.ended_at or timezone.now()
    return {
        "minutes": round((ended - (room.started_at or room.begun_at)).total_seconds() / 60),
        "questions": questions,
        # Otherwise the class decided how far learners went, and their last step says nothing about them.
        "is_open_ended": room.mode == Classroom.OWN and not room.until,
        **_members(room, questions),
    }


def render_csv(room: Classroom, language: str) -> str:
    """Return a class's results as CSV."""
    return csv_export.render_table(build_results(room, language))


def _question(question: Question, language: str) -> Fields:
    words = localize(question.words, language)
    answers = {letter: to_plain_text(text) for letter, text in words["answers"]}
    right = question.came or question.right
    tallies = {round: polls.tally_votes(question, round) for round in range(1, question.round + 1)}
    # Going back in a class opens a new round, in which nobody may have voted.
    tallies = {round: tally for round, tally in tallies.items() if tally}
    last: dict[str, int] = next(reversed(tallies.values()), {})
    return {
        "id": question.pk,
        "text": " ".join(_filled(each, question) for each in words["text"]),
        "key": [f"{letter}: {text}" for letter, text in answers.items()],
        "letter": right,
        "right": answers.get(right, ""),
        "rounds": list(tallies),
        "is_graded": bool(right and tallies),
        "is_missed": bool(right) and 2 * last.get(right, 0) < sum(last.values()),
        "spreads": [_spread(tally, answers) for tally in tallies.values()],
    }


def _filled(text: Text, question: Question) -> str:
    """Return a text with the values that it had when the question was asked."""
    step, seen = question.key.partition("/")[0], question.room.values
    values = {f"{of}.{name}": value for of, read in seen.items() for name, value in read.items()}
    values |= seen.get(step, {})
    return "".join(
        _written(values.get(piece[1], "…")) if piece[0] == "value" else piece[1] for piece in text
    )


def _written(value: Any) -> str:
    if not isinstance(value, dict):
        return str(value)
    minutes, seconds = divmod(round(value["seconds"]), 60)
    return gettext("{m} min {n} s").format(m=minutes, n=seconds)


def _spread(tally: dict[str, int], answers: dict[str, str]) -> list[Fields]:
    """Return how many learners chose each answer."""
    listed = answers | ({UNSURE: gettext("I don’t know")} if UNSURE in tally else {})
    return [
        {"letter": letter, "text": text, "count": tally.get(letter, 0), "of": sum(tally.values())}
        for letter, text in listed.items()
    ]


def _members(room: Classroom, questions: list[Fields]) -> Fields:
    sheet = load_sheet(room)
    steps = sheet.steps
    members = list(room.members.all())
    names = names_for_staff(room, members)
    members.sort(key=lambda each: names[each.pk].casefold())
    found = Run.objects.filter(lesson=sheet.lesson, person__in=[each.person_id for each in members])
    runs = {run.person_id: run for run in found}
    work = student_work.load_work(room, sheet, members)
    votes: dict[tuple[int, int], dict[int, str]] = {}
    for vote in Vote.objects.filter(question__room=room).order_by("round"):
        votes.setdefault((vote.member_id, vote.question_id), {})[vote.round] = vote.choice

    graded = sum(each["is_graded"] for each in questions)
    tasks = {n for each in work.values() for n in each.tasks if n not in each.earlier_tasks}
    challenge = next((n for n, step in enumerate(steps, 1) if step.challenge and n in tasks), 0)
    rows = []
    for member in members:
        own = work[member.pk]
        row = {
            "name": names[member.pk],
            **_attendance(room, member),
            **_position(runs.get(member.person_id), steps, own),
            **_answers(questions, [votes.get((member.pk, each["id"]), {}) for each in questions]),
            **_tasks(own, tasks, steps),
            "reached": student_work.shown_number(own.step, steps),
            "work": own,
            "goals_met": member.goals_met,
            "challenge": describe_challenge(own.tasks.get(challenge, "")) if challenge else "",
            "has_copy": bool(member.copy or member.commands),
        }
        row["score"] = row["correct"] + row["tasks_solved"]
        row["possible"] = graded + row["tasks_given"]
        rows.append(row)
    return {
        "members": rows,
        "has_scores": bool(graded or tasks),
        "has_tasks": bool(tasks),
        "has_challenge": bool(challenge),
        "has_goals": bool(room.goal) or any(each.goals_met for each in members),
        "has_copies": any(each["has_copy"] for each in rows),
        "has_lesson_work": any(each["step"] for each in rows),
        "has_repeats": any(len(each["rounds"]) > 1 for each in questions),
        "has_interventions": any(each.faults or each.instructor_commands for each in work.values()),
    }


def describe_challenge(outcome: str) -> str:
    """Return a sentence for instructors about a student's outcome in a challenge."""
    return str(
        gettext(CHALLENGE_OUTCOMES.get(outcome, gettext_noop("Hasn’t passed the challenge")))
    )


def _attendance(room: Classroom, member: Member) -> Fields:
    late = int((member.joined_at - (room.started_at or member.joined_at)).total_seconds() // 60)
    return {
        "seat": member.seat,
        "removed": member.removed,
        "joined": member.joined_at,
        "left": member.seen_at,
        "late": late if late >= LATE_AFTER_MINUTES else 0,
        "minutes": round(member.present_s / 60),
    }


def _position(run: Run | None, steps: list[Step], work: Work) -> Fields:
    """Return where a learner is in the lesson now, which includes what they did after the class."""
    total = student_work.shown_number(len(steps), steps)
    if run is None or not steps:
        return {"step": 0, "of": total, "solved": False, "tasks": ""}
    current = student_work.step_number(run, steps)
    # A learner who has moved to another edition stays where the class left them.
    number = current or min(work.step, len(steps))
    step = steps[number - 1]
    if step.challenge or not current:
        is_solved = student_work.has_reached_goal(run, step)
    else:
        is_solved = (run.step != step.id and run.phase != "recall") or _is_past_task(run, step)
    solved = [
        student_work.shown_number(place, steps)
        for place, each in enumerate(steps, 1)
        if student_work.has_reached_goal(run, each) and work.tasks.get(place) != HELPED
    ]
    return {
        "step": student_work.shown_number(number, steps),
        "of": total,
        "solved": is_solved and work.tasks.get(number) != HELPED,
        "tasks": _listed(solved),
    }


def _is_past_task(run: Run, step: Step) -> bool:
    phases = step.phases()
    tasks = [place for place, phase in enumerate(phases) if phase in ("do", "run")]
    return bool(tasks) and run.phase in phases and phases.index(run.phase) > tasks[-1]


def _answers(questions: list[Fields], choices: list[dict[int, str]]) -> Fields:
    """Return a learner's votes. `choices` holds their choice by round, for each question."""
    last = [next(reversed(each.values()), "") for each in choices]
    votes = [
        {
            "rounds": [chosen.get(round, "") for round in question["rounds"]],
            "shown": _up_to_last_vote(question["rounds"], chosen),
            "is_graded": question["is_graded"] and bool(answer),
            "is_correct": question["is_graded"] and answer == question["letter"],
        }
        for question, chosen, answer in zip(questions, choices, last, strict=True)
    ]
    return {
        "answers": last,
        "votes": votes,
        "answered": sum(map(bool, last)),
        "correct": sum(each["is_correct"] for each in votes),
    }


def _up_to_last_vote(rounds: list[int], chosen: dict[int, str]) -> list[str]:
    return [chosen.get(round, "") for round in rounds if round <= max(chosen, default=0)]


def _tasks(work: Work, class_tasks: set[int], steps: list[Step]) -> Fields:
    """Return a learner's tasks by outcome. `class_tasks` holds the tasks that anyone worked on in class."""

    def ended(outcome: str) -> list[int]:
        places = sorted(each for each in class_tasks if work.tasks.get(each) == outcome)
        return [student_work.shown_number(each, steps) for each in places]

    return {
        "tasks_solved": len(ended(SOLVED)),
        "tasks_given": len(class_tasks) - len(ended(DISRUPTED)),
        **{outcome: _listed(ended(outcome)) for outcome in (SOLUTION, HELPED, DISRUPTED)},
    }


def _listed(numbers: list[int]) -> str:
    return ", ".join(map(str, numbers))
