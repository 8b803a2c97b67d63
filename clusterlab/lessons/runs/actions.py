"""Applies a learner's actions to their run: answers, hints, skipping, resetting and going back.

Each action names the position that it's meant for, and has no effect at any other position. A double click or
a second tab is therefore harmless.
"""

from collections.abc import Callable, Collection
from typing import Annotated, Any

import msgspec
from django.dispatch import Signal

from clusterlab.content.lessons import scenes
from clusterlab.content.lessons.registry import Lesson
from clusterlab.content.lessons.scenes import ASKED, GOAL, RETRY
from clusterlab.content.lessons.schema import FIRST, NEW, PHASES, Step
from clusterlab.content.lessons.text_validation import HINT_COUNT
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import (
    challenge_actions,
    file_copies,
    forecast,
    job_queue,
    learner_work,
    missed_questions,
    notes,
    play_first,
    progress,
    run_labs,
)
from clusterlab.lessons.runs.progress import ACTIVE_PHASES, SKIPPING, SOLVING, current_position
from simulation.kernel.reasons import Refused

action_applied = Signal()
"""Sent with the arguments "run" and "act" after a learner's action. Classes use it to count answers as votes."""
UNSURE = "?"
"""The answer "I don't know". It counts like any other."""
ANSWER_CHOICES = (*"abcd", UNSURE)
_ACTS_AT_ANY_POSITION = ("back", "ran", "saved", "keep", "drop-copy", "poll", "optional", "review")


class Action(msgspec.Struct):
    """A learner's action, as the page reports it."""

    do: str
    at: str = ""
    choice: str = ""
    sure: bool | None = None
    n: int = 0
    step: str = ""
    phase: str = ""
    file: str = ""
    text: str = ""
    check: str = ""
    files: dict[str, str] = {}
    is_typed: bool | None = None
    """Whether the learner entered the command themselves. None means that the page doesn't say."""
    failed: set[str] = set()
    """The IDs of commands that the cluster rejected. Undo looks past them."""
    id: Annotated[str, msgspec.Meta(pattern=r"\A[\w-]{0,64}\Z")] = msgspec.field(
        default="", name="action_id"
    )
    """If the same ID arrives twice in a row, the action is applied once."""


def is_idle_poll(run: Run, act: Action) -> bool:
    """Return whether an action only asks for the run's state, as a page does throughout every wait."""
    return act.do == "poll" and not job_queue.is_due(run) and not forecast.is_outdated(run)


def apply_action(run: Run, lesson: Lesson, act: Action) -> None:
    """Apply an action to a run. Raise Refused if the action is unknown."""
    if act.do not in (*_ACTS, *challenge_actions.NAMES, *_ACTS_AT_ANY_POSITION):
        raise Refused("command-malformed", detail=act.do[:40])
    if act.do == "poll":
        _poll(run)
        return
    check_not_frozen(run)
    run.left_open = False
    # A command may complete its task before the page reports it.
    if act.do == "ran":
        notes.add_command(run, lesson, act.text, act.is_typed)
        learner_work.record_command(run, act.text)
    elif act.do == "saved":
        learner_work.record_file(run, lesson, act.file, act.text)
    elif act.do == "keep":
        file_copies.keep(run, lesson, act.step, act.files)
    elif act.do == "drop-copy":
        file_copies.remove(run, lesson, act.file)
    elif act.do == "back":
        _keep_files_and_go_back(run, lesson, act)
    elif act.do == "optional":
        _start_optional_part(run, lesson)
    elif act.do == "review":
        _answer_ending_review(run, lesson, act)
    elif run.step and act.at == current_position(run):
        _apply_in_step(run, lesson, act)


def _keep_files_and_go_back(run: Run, lesson: Lesson, act: Action) -> None:
    if run.phase == "do":
        file_copies.keep_step_changes(run, lesson, run.step)
    _back(run, lesson, act)


def _poll(run: Run) -> None:
    job_queue.queue_if_due(run)
    if forecast.is_outdated(run):
        job_queue.request(run, job_queue.FORECAST)


def _apply_in_step(run: Run, lesson: Lesson, act: Action) -> None:
    step = lesson.structure.step(run.step)
    if step is None or run.phase not in step.phases() or progress.is_at_empty_review(run, step):
        # The lesson, or the one that the review asks about, was rewritten since.
        progress.resume_run(run, lesson)
    elif run.phase == "challenge" and act.do != "undo":
        challenge_actions.apply_action(run, lesson, step, act.do, act.n, act.check)
    elif act.do in _ACTS:
        _ACTS[act.do](run, lesson, step, act)


def _start_optional_part(run: Run, lesson: Lesson) -> None:
    step = next((each for each in lesson.structure.steps if each.optional), None)
    if step is not None and not run.step:
        progress.enter_part(run, lesson, step)


def _answer_ending_review(run: Run, lesson: Lesson, act: Action) -> None:
    if act.choice not in ANSWER_CHOICES:
        raise Refused("command-malformed", detail=act.choice[:40])
    place = f"{act.step}/recall"
    is_asked = any(step.id == act.step for step in play_first.ending_reviews(run, lesson))
    if is_asked and place not in run.answers:
        run.answers = {**run.answers, place: {"choice": act.choice, "sure": act.sure}}
        missed_questions.record_answer(run, act.choice)


def check_not_frozen(run: Run) -> None:
    """Raise Refused if the learner's class is frozen."""
    if run.frozen:
        raise Refused("lab-frozen")


def check_not_taken_over(run: Run) -> None:
    """Raise Refused if an instructor has taken over the run's lab, because a learner in a new lab wouldn't see the
    help.
    """
    if run.taken:
        raise Refused("lab-held")


def reload_run(run: Run, lesson: Lesson, is_lab_new: bool) -> None:
    """Restart a run's current step after its lesson was edited.

    A run that was finished, or whose step was removed, moves to the first new step. If `is_lab_new` is set, the
    lab setup has changed, so the run restarts at the latest step that sets up a lab.
    """
    if is_lab_new:
        run.link, run.pins = None, {}
    ids = [each.id for each in lesson.structure.steps]
    new = next((id for id in ids if id not in run.pins), ids[-1])
    place = ids.index(run.step if run.step in ids else new)
    kept = [id for id in ids[: place + 1] if id in run.pins]
    run.solved = [id for id in run.solved if id in kept[:-1]]
    if kept:
        _forget_from(run, ids[ids.index(kept[-1]) :])
        _back(run, lesson, Action("back", step=kept[-1]))
    else:
        progress.resume_run(run, lesson)


def _forget_from(run: Run, steps: list[str]) -> None:
    for name in ("answers", "values", "outcomes", "ways", "hints"):
        found = getattr(run, name).items()
        setattr(run, name, {key: each for key, each in found if key.split("/")[0] not in steps})


def _next(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    if run.waits:
        progress.advance(run, lesson, step)
        return
    is_look = run.phase == "do" and step.do is not None and not step.do.goal
    if is_look or (run.phase in ("predict", "see") and not is_answered(run, step)):
        return
    if run.phase == "recall" and current_position(run) not in run.answers:
        return
    if run.phase not in ACTIVE_PHASES:
        progress.advance(run, lesson, step)
    elif run.stop:
        _leave_stop(run, lesson, step)
    elif run.phase == "run" and step.run is not None and step.run.asks and ASKED not in run.read:
        run.read = [ASKED]
        run_labs.send_scene(run, lesson, progress.current_scene(run, lesson, step))
    else:
        progress.follow_lab(run, lesson, step)


def _looked(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    """The learner ran a line in the terminal: enough where there is no goal."""
    if run.phase == "do" and step.do is not None and not step.do.goal:
        came = run_labs.reached_stops(run)
        if GOAL in came:
            progress.record_readings(run, lesson, step, came[GOAL]["read"])
        progress.mark_solved(run, step)
        progress.advance(run, lesson, step)


def _leave_stop(run: Run, lesson: Lesson, step: Step) -> None:
    """Continue from a stop in the middle of a run phase."""
    if run.stop in (step.run.ways if step.run else ()):
        progress.advance(run, lesson, step)
        return
    run.stop = ""
    run_labs.set_pace(run, scenes.build_scene(lesson.structure, step, run.phase).pace)


def _answer(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    place = current_position(run)
    if run.phase not in ("recall", "predict", "see") or act.choice not in ANSWER_CHOICES:
        return
    if is_answered(run, step):
        progress.advance(run, lesson, step)
        return
    answer = {"choice": act.choice, "sure": act.sure}
    if run.phase == "see":
        answer["wrong"] = act.choice != progress.right_observation(run, step)
    run.answers = {**run.answers, place: answer}
    if run.phase == "recall":
        missed_questions.record_answer(run, act.choice)
    elif not answer.get("wrong"):
        progress.advance(run, lesson, step)


def is_answered(run: Run, step: Step) -> bool:
    """Return whether the learner went back to a question whose answer can't change, because they know the result."""
    answer = run.answers.get(current_position(run))
    if answer is not None and run.phase == "see":
        return bool(answer["choice"] == progress.right_observation(run, step))
    return answer is not None and run.phase == "predict" and step.id in run.outcomes


def _hint(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    """Record that a hint was shown. The last one solves the task."""
    if run.phase not in ACTIVE_PHASES or not 1 <= act.n <= HINT_COUNT:
        return
    place = current_position(run)
    run.hints = {**run.hints, place: max(act.n, run.hints.get(place, 0))}
    if act.n < HINT_COUNT:
        return
    if run.phase == "run":
        run_labs.set_pace(run, progress.current_scene(run, lesson, step).pace)
    elif step.do is not None and step.do.goal:
        # The solution is only known to work in the lab that the step started with.
        if {RETRY, SOLVING} & set(run.read) or run_labs.has_changed_since(run, step.id):
            restart_step(run, lesson, step)
        _solve(run, lesson, step, scenes.solution_pace(step.do))


def _solve(run: Run, lesson: Lesson, step: Step, pace: dict[str, Any]) -> None:
    assert step.do is not None
    learner_work.forget_file(run, lesson, step)
    run.read = [*run.read, SOLVING]
    run.hints = {**run.hints, current_position(run): HINT_COUNT}
    run_labs.run_lines(run, lesson, scenes.solution_lines(step.do), pace)


def _skip(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    """Hurry through a task or a wait, which leaves the lab as later steps expect it. If that has been tried, move
    on with the lab as it is.
    """
    if run.phase not in ACTIVE_PHASES:
        return
    is_stuck = SKIPPING in run.read or progress.is_at_dead_end(run)
    if run.phase == "do" and (is_stuck or step.do is None or not step.do.goal):
        progress.advance(run, lesson, step)
    elif is_stuck:
        # What did not happen is neither asked about nor explained.
        progress.advance(run, lesson, step, past=("see", "after"))
    elif run.phase == "do":
        restart_step(run, lesson, step)
        run.read = [SKIPPING]
        _solve(run, lesson, step, scenes.HURRIED_PACE)
    elif run.stop in (step.run.ways if step.run else ()):
        _leave_stop(run, lesson, step)
    else:
        if progress.current_scene(run, lesson, step).watch is None:
            _next(run, lesson, step, act)
        run.stop, run.read = "", [*run.read, SKIPPING]
        run_labs.fast_forward(run)


def _reset(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    if run.phase == "do":
        learner_work.forget_file(run, lesson, step)
    if run.phase in ACTIVE_PHASES:
        _restart_in_working_lab(run, lesson, step)


def _restart_in_working_lab(run: Run, lesson: Lesson, step: Step) -> None:
    if not lesson.structure.keeps_work and _may_have_started_broken(lesson, step):
        job_queue.request(run, job_queue.REBUILD)
    else:
        restart_step(run, lesson, step)


def _may_have_started_broken(lesson: Lesson, step: Step) -> bool:
    """Return whether a mistake in an earlier task may have carried over into a step's lab."""
    steps = lesson.structure.steps
    while step is not steps[0] and step.start not in (FIRST, NEW):
        if step.start:
            step = lesson.structure.step(step.start) or steps[0]
        elif (step := steps[steps.index(step) - 1]).do:
            return True
    return False


def _undo_pin(run: Run, step: Step) -> str:
    """Return the pin that Undo can go back to, or "" in a phase without Undo."""
    return {"do": step.id, "challenge": step.id, "after": run_labs.solved_pin(step)}.get(
        run.phase, ""
    )


def can_undo(run: Run, lesson: Lesson, failed: Collection[str]) -> bool:
    """Return whether Undo would do anything. `failed` has the IDs of commands that changed nothing."""
    step = lesson.structure.step(run.step)
    pin = _undo_pin(run, step) if step else ""
    return progress.is_at_dead_end(run) or run_labs.can_undo(run, pin, failed)


def _undo(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    if progress.is_at_dead_end(run):
        # The last change is often the right one, with the mistake somewhere before it.
        _restart_in_working_lab(run, lesson, step)
    elif run_labs.undo(run, _undo_pin(run, step), act.failed):
        # Undoing the last command of the lesson's solution doesn't make it the learner's own.
        was_solving = SOLVING in run.read
        notes.give_up_last_change(run)
        progress.begin_phase(run, lesson, step, run.phase)
        run.read = [SOLVING] if was_solving else []


def _escape(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    """Leave a step that the page can't show. If the next step needs its task solved, a worker sets up that lab.

    Asking a second time doesn't wait for the worker.
    """
    steps, phases = lesson.structure.steps, step.phases()
    following = next(iter(steps[steps.index(step) + 1 :]), None)
    is_held = following and not progress.may_enter(run, lesson, following)
    if is_held or progress.is_at_opening_review(run):
        progress.advance(run, lesson, step)
    elif (
        following
        and set(phases[phases.index(run.phase) :]) & set(ACTIVE_PHASES)
        and not (following.start or following.challenge or following.optional != step.optional)
        and run.awaited.get("subject") != following.id
    ):
        job_queue.request(run, job_queue.REBUILD, following.id)
    else:
        progress.advance(run, lesson, step, past=PHASES)


def restart_step(run: Run, lesson: Lesson, step: Step) -> None:
    """Start a step's task or wait again, in the lab that the step started with."""
    if SOLVING not in run.read:
        file_copies.keep_step_changes(run, lesson, step.id)
    run_labs.rewind(run, step.id)
    progress.begin_phase(run, lesson, step, progress.active_phases(step)[0], pin=step.id)


def is_solved(run: Run, step: Step, pins: Collection[str]) -> bool:
    """Return whether a step was solved, and its lab from then is among the pins."""
    return step.id in run.solved and run_labs.solved_pin(step) in pins


def _pass(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    """Move past a task or a wait that the learner has already completed."""
    if run.phase in ACTIVE_PHASES and is_solved(run, step, run_labs.available_pins(run)):
        if run.pins[run_labs.solved_pin(step)] != run.pins.get(step.id):
            file_copies.keep_step_changes(run, lesson, step.id)
        run_labs.rewind(run, run_labs.solved_pin(step))
        run.phase, run.stop, run.read = progress.active_phases(step)[-1], "", []
        progress.advance(run, lesson, step)


def redo_task(run: Run, lesson: Lesson, step_id: str) -> bool:
    """Go straight to the task of a step that the learner has visited. Return False if its lab wasn't kept."""
    step = lesson.structure.step(step_id)
    if step is None or step.do is None or step.id not in run_labs.available_pins(run):
        return False
    if progress.may_enter(run, lesson, step, "do"):
        run.left_open = False
        learner_work.forget_file(run, lesson, step)
        restart_step(run, lesson, step)
    return True


def _back(run: Run, lesson: Lesson, act: Action) -> None:
    """Go to a step that the learner has visited: to its start, or to its explanation if they solved it."""
    step = lesson.structure.step(act.step)
    if step is None or step.id not in run.pins or not progress.may_enter(run, lesson, step):
        return
    has_explanation = step.after is not None and progress.may_enter(run, lesson, step, "after")
    if act.phase == "after" and has_explanation and is_solved(run, step, run.pins):
        run_labs.rewind(run, run_labs.solved_pin(step))
        progress.begin_phase(run, lesson, step, "after")
    else:
        if step.challenge is None:
            run_labs.rewind(run, step.id)
        progress.start_step(run, lesson, step)


_ACTS: dict[str, Callable[[Run, Lesson, Step, Action], None]] = {
    "answer": _answer,
    "next": _next,
    "hint": _hint,
    "skip": _skip,
    "reset": _reset,
    "undo": _undo,
    "escape": _escape,
    "pass": _pass,
    "looked": _looked,
}
