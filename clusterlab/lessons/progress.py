"""Lesson state machine: applies a learner's actions to their run.

Each action names the position that it's meant for, and has no effect at any other position. A double click or
a second tab is therefore harmless. The lab's watch decides whether a condition came true, never the page.
"""

from collections.abc import Callable, Collection
from typing import Any

import msgspec
from django.dispatch import Signal
from django.utils import timezone

from clusterlab.lessons import learner_work, missed_questions, run_labs, scenes
from clusterlab.lessons.models import Run
from clusterlab.lessons.registry import Lesson
from clusterlab.lessons.scenes import ASKED, END, GOAL, LATE, RETRY
from clusterlab.lessons.structure import Step
from simulation.kernel.reasons import Refused

action_applied = Signal()
"""Sent with the arguments "run" and "act" after a learner's action. Classes use it to count answers as votes."""
UNSURE = "?"
"""I don't know: an answer like the others."""
ANSWER_CHOICES = (*"abcd", UNSURE)
SOLVING, SKIPPING = "/solving", "/skipping"
"""Entries of `Run.read` that aren't stops: the lesson is solving a task for the learner, or skipping a phase."""
ACTIVE_PHASES = ("do", "run")
"""The phases in which the lab changes."""
LAST_HINT = 3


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


def current_position(run: Run) -> str:
    """Return a run's position: step/phase, followed by the stop if it's paused at one."""
    return "/".join(part for part in (run.step, run.phase, run.stop) if part)


def start_run(run: Run, lesson: Lesson) -> None:
    """Put a run at the start of its lesson."""
    run.recall, run.left_open = missed_questions.choose_question(run, lesson), False
    _enter(run, lesson, lesson.structure.steps[0])


def apply_action(run: Run, lesson: Lesson, act: Action) -> None:
    """Apply an action to a run. Raise Refused if the action is unknown."""
    if act.do not in (*_ACTS, "back", "ran", "saved"):
        raise Refused("command-malformed", detail=act.do[:40])
    check_not_frozen(run)
    run.left_open = False
    # These three apply at any position. A command may complete its task before the page reports it.
    if act.do == "ran":
        learner_work.record_command(run, act.text)
    elif act.do == "saved":
        learner_work.record_file(run, lesson, act.file, act.text)
    elif act.do == "back":
        _back(run, lesson, act)
    elif run.step and act.at == current_position(run):
        step = lesson.structure.step(run.step)
        if step is None or run.phase not in step.phases():
            # The lesson was rewritten since.
            resume_run(run, lesson)
        else:
            _ACTS[act.do](run, lesson, step, act)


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


def is_intact(run: Run, lesson: Lesson) -> bool:
    """Return whether a returning learner can continue without any repair to the run."""
    if not run.step:
        return True
    step = lesson.structure.step(run.step)
    if step is None or run.phase not in step.phases() or run.link is None:
        return False
    return _scene(run, lesson, step).watch is None or run_labs.has_current_watch(run)


def resume_run(run: Run, lesson: Lesson) -> None:
    """Resume a returning learner's run as close as possible to where they left it.

    If the lab was deleted or the step was removed from the lesson, the run restarts at the latest step that
    sets up a lab. If the host never received the current scene, it's sent again.
    """
    step = lesson.structure.step(run.step)
    if step is not None and run.phase in step.phases() and run.link is not None:
        run_labs.send_scene(run, lesson, _scene(run, lesson, step))
        return
    steps = lesson.structure.steps
    place = steps.index(step) if step else 0
    begins = [each for each in steps[: place + 1] if each.start] or steps[:1]
    run.link, run.pins = None, {}
    _enter(run, lesson, begins[-1])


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
        resume_run(run, lesson)


def _forget_from(run: Run, steps: list[str]) -> None:
    for name in ("answers", "values", "outcomes", "ways", "hints"):
        found = getattr(run, name).items()
        setattr(run, name, {key: each for key, each in found if key.split("/")[0] not in steps})


# --- going on


def _go_on(run: Run, lesson: Lesson, step: Step, past: tuple[str, ...] = ()) -> None:
    """Go to the next phase, or to the next step, or to the end, past some; wait where a class does."""
    run.waits = has_to_wait(run, lesson)
    if run.waits:
        return
    phases = step.phases()
    for phase in phases[phases.index(run.phase) + 1 :]:
        if phase not in past and _is_there(run, lesson, step, phase):
            _begin_phase(run, lesson, step, phase)
            return
    ids = [each.id for each in lesson.structure.steps]
    rest = lesson.structure.steps[ids.index(step.id) + 1 :]
    if rest:
        _enter(run, lesson, rest[0])
        return
    run.step = run.phase = run.stop = ""
    run.done_at = run.done_at or timezone.now()


def _is_there(run: Run, lesson: Lesson, step: Step, phase: str) -> bool:
    """Tell whether a phase has anything for this learner."""
    if phase == "recall" and step.recall is not None and not step.recall.right:
        return missed_questions.get_question(run) is not None
    if phase == "see":
        # Where another way led here, what was to be seen did not happen.
        return step.id not in run.ways and bool(_right_to_see(run, step))
    return phase != "debrief" or bool(debrief_predictions(run, lesson, step))


def lesson_positions(lesson: Lesson) -> list[str]:
    """Return every step/phase position of a lesson, in order."""
    return [f"{step.id}/{phase}" for step in lesson.structure.steps for phase in step.phases()]


def has_to_wait(run: Run, lesson: Lesson) -> bool:
    """Return whether a run has reached the limit that its class set."""
    known, here = lesson_positions(lesson), f"{run.step}/{run.phase}"
    if run.until not in known or here not in known:
        return False
    return known.index(here) >= known.index(run.until)


def may_enter(run: Run, lesson: Lesson, step: Step, phase: str = "") -> bool:
    """Return whether a run's class lets it reach a step, or one of the step's phases."""
    known, place = lesson_positions(lesson), f"{step.id}/{phase or step.phases()[0]}"
    return run.until not in known or known.index(place) <= known.index(run.until)


def debrief_predictions(run: Run, lesson: Lesson, step: Step) -> list[Step]:
    """Return the predictions that a debrief covers: the ones that the learner answered and the lab decided."""
    found = []
    for id in step.debrief or ():
        each = lesson.structure.step(id)
        if each is None or each.predict is None or f"{id}/predict" not in run.answers:
            continue
        # Else the lab never came so far, or went a way that the lesson has no words for.
        if run.outcomes.get(id) == each.predict.right or prediction_ending(run, each):
            found.append(each)
    return found


def prediction_ending(run: Run, step: Step) -> str:
    """Return the alternative ending of the step that decided a prediction, or "" if it ended normally."""
    assert step.predict is not None
    return str(run.ways.get(step.predict.decided or step.id, ""))


def _enter(run: Run, lesson: Lesson, step: Step) -> None:
    run_labs.prepare_lab(run, lesson, step)
    start_step(run, lesson, step)


def start_step(run: Run, lesson: Lesson, step: Step) -> None:
    """Put a run at the start of a step, in the lab that it already has."""
    _begin_phase(run, lesson, step, first_phase(run, lesson, step), pin=step.id)


def first_phase(run: Run, lesson: Lesson, step: Step) -> str:
    """Return the phase that a step starts with for this learner."""
    phases = step.phases()
    return next((phase for phase in phases if _is_there(run, lesson, step, phase)), phases[0])


def _begin_phase(run: Run, lesson: Lesson, step: Step, phase: str, pin: str = "") -> None:
    run.waits = False
    run.step, run.phase, run.stop, run.read = step.id, phase, "", []
    run_labs.send_scene(run, lesson, _scene(run, lesson, step), pin)


def _scene(run: Run, lesson: Lesson, step: Step) -> scenes.Scene:
    """Return what the lab does where a run stands; what is offered waits until it is asked for."""
    is_offered = run.phase == "run" and step.run is not None and step.run.asks
    if is_offered and ASKED not in run.read:
        return scenes.Scene()
    return scenes.build_scene(lesson.structure, step, run.phase)


def _next(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    if run.waits:
        _go_on(run, lesson, step)
        return
    is_look = run.phase == "do" and step.do is not None and not step.do.goal
    if is_look or (run.phase in ("predict", "see") and not is_answered(run, step)):
        return
    if run.phase == "recall" and current_position(run) not in run.answers:
        return
    if run.phase not in ACTIVE_PHASES:
        _go_on(run, lesson, step)
    elif run.stop:
        _leave_stop(run, lesson, step)
    elif run.phase == "run" and step.run is not None and step.run.asks and ASKED not in run.read:
        run.read = [ASKED]
        run_labs.send_scene(run, lesson, _scene(run, lesson, step))
    else:
        _see_what_came(run, lesson, step)


def _looked(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    """The learner ran a line in the terminal: enough where there is no goal."""
    if run.phase == "do" and step.do is not None and not step.do.goal:
        came = run_labs.reached_stops(run)
        if GOAL in came:
            _note(run, lesson, step, came[GOAL]["read"])
        _mark_solved(run, step)
        _go_on(run, lesson, step)


def _leave_stop(run: Run, lesson: Lesson, step: Step) -> None:
    """Continue from a stop in the middle of a run phase."""
    if run.stop in (step.run.ways if step.run else ()):
        _go_on(run, lesson, step)
        return
    run.stop = ""
    run_labs.set_pace(run, scenes.build_scene(lesson.structure, step, run.phase).pace)


def _see_what_came(run: Run, lesson: Lesson, step: Step) -> None:
    """Advance if the lab's watch reports a stop that the learner hasn't seen yet."""
    if not run_labs.has_current_watch(run):
        # Its host never heard of it, or has not yet: asked for twice it is set once.
        run_labs.send_scene(run, lesson, _scene(run, lesson, step))
        return
    came = run_labs.reached_stops(run)
    new = sorted((each["at"], name) for name, each in came.items() if name not in run.read)
    for _, name in new:
        run.read = [*run.read, name]
        if name in (GOAL, END):
            _note(run, lesson, step, came[name]["read"])
            _mark_solved(run, step)
            if step.id in run.ways:
                run.stop = run.ways[step.id]
            else:
                _go_on(run, lesson, step)
            return
        if SKIPPING in run.read and name not in (RETRY, LATE):
            if END not in came:
                run_labs.fast_forward(run)
        elif name != RETRY:
            run.stop = name
            seen = [
                each
                for each in lesson.structure.steps
                if each.predict and each.predict.stop == name
            ]
            _note_predictions(run, seen, came[name]["read"])
            return


def _mark_solved(run: Run, step: Step) -> None:
    """If the step has nothing left to do or wait for, keep its lab, so that the learner needn't repeat it."""
    if run.phase == _active_phases(step)[-1]:
        run.solved = [*(id for id in run.solved if id != step.id), step.id]
        run_labs.pin_lab(run, run_labs.solved_pin(step))


def _active_phases(step: Step) -> list[str]:
    return [phase for phase in step.phases() if phase in ACTIVE_PHASES]


def _note(run: Run, lesson: Lesson, step: Step, read: dict[str, Any]) -> None:
    """Keep what was read at the end of a phase: values, outcomes, and the way that led there."""
    run.marks = {**run.marks, **run_labs.lab_marks(run)}
    run.values = {
        **run.values,
        step.id: {**run.values.get(step.id, {}), **extract_values(step, read)},
    }
    way = scenes.alternative_ending(read, step.run) if step.run and run.phase == "run" else ""
    run.ways = {id: each for id, each in run.ways.items() if id != step.id}
    if way:
        run.ways = {**run.ways, step.id: way}
    _note_predictions(run, lesson.structure.steps, read)
    if step.see is not None and step.see.outcomes:
        came = scenes.true_answer(read, f"{step.id}/see", list(step.see.outcomes))
        run.outcomes = {**run.outcomes, f"{step.id}/see": came}


def _note_predictions(run: Run, steps: list[Step], read: dict[str, Any]) -> None:
    """Record the outcome of each of these steps' predictions that the lab's readings decide."""
    for each in steps:
        if each.predict is not None and f"{each.id}={each.predict.right}" in read:
            came = scenes.true_answer(read, each.id, list(each.predict.outcomes))
            run.outcomes = {**run.outcomes, each.id: came}
            missed_questions.record_outcome(run, each, came)


def extract_values(step: Step, read: dict[str, Any]) -> dict[str, Any]:
    """Pick the values for a step's placeholders out of the lab's readings."""
    known = {**(step.do.values if step.do else {}), **(step.run.values if step.run else {})}
    return {name: _timed(known[name], read[name]) for name in known if name in read}


def _timed(source: str, value: Any) -> Any:
    """Mark what is a time, so that the page shows it as one."""
    return {"seconds": value} if source.lstrip(" (").startswith("seconds(") else value


# --- answers


def _answer(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    place = current_position(run)
    if run.phase not in ("recall", "predict", "see") or act.choice not in ANSWER_CHOICES:
        return
    if is_answered(run, step):
        _go_on(run, lesson, step)
        return
    answer = {"choice": act.choice, "sure": act.sure}
    if run.phase == "see":
        answer["wrong"] = act.choice != _right_to_see(run, step)
    run.answers = {**run.answers, place: answer}
    if run.phase == "recall":
        missed_questions.record_answer(run, act.choice)
    elif not answer.get("wrong"):
        _go_on(run, lesson, step)


def is_answered(run: Run, step: Step) -> bool:
    """Return whether the learner went back to a question whose answer can't change, because they know the result."""
    answer = run.answers.get(current_position(run))
    if answer is not None and run.phase == "see":
        return bool(answer["choice"] == _right_to_see(run, step))
    return answer is not None and run.phase == "predict" and step.id in run.outcomes


def _right_to_see(run: Run, step: Step) -> str:
    assert step.see is not None
    return step.see.right or run.outcomes.get(f"{step.id}/see", "")


# --- ways out


def _hint(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    """Record that a hint was shown. The last one solves the task."""
    if run.phase not in ACTIVE_PHASES or not 1 <= act.n <= LAST_HINT:
        return
    place = current_position(run)
    run.hints = {**run.hints, place: max(act.n, run.hints.get(place, 0))}
    if act.n < LAST_HINT:
        return
    if run.phase == "run":
        run_labs.set_pace(run, _scene(run, lesson, step).pace)
    elif step.do is not None and step.do.goal:
        # The solution is only known to work in the lab that the step started with.
        if {RETRY, SOLVING} & set(run.read) or run_labs.has_changed_since(run, step.id):
            _restart(run, lesson, step)
        _solve(run, lesson, step, scenes.solution_pace(step.do))


def _solve(run: Run, lesson: Lesson, step: Step, pace: dict[str, Any]) -> None:
    assert step.do is not None
    learner_work.forget_file(run, step)
    run.read = [*run.read, SOLVING]
    run.hints = {**run.hints, current_position(run): LAST_HINT}
    run_labs.run_lines(run, lesson, scenes.solution_lines(step.do), pace)


def _skip(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    """Hurry through a task or a wait, which leaves the lab as later steps expect it. If that has been tried, move
    on with the lab as it is.
    """
    if run.phase not in ACTIVE_PHASES:
        return
    is_stuck = SKIPPING in run.read or run.stop == LATE
    if run.phase == "do" and (is_stuck or step.do is None or not step.do.goal):
        _go_on(run, lesson, step)
    elif is_stuck:
        # What did not happen is neither asked about nor explained.
        _go_on(run, lesson, step, past=("see", "after"))
    elif run.phase == "do":
        _restart(run, lesson, step)
        run.read = [SKIPPING]
        _solve(run, lesson, step, scenes.HURRIED_PACE)
    elif run.stop in (step.run.ways if step.run else ()):
        _leave_stop(run, lesson, step)
    else:
        if _scene(run, lesson, step).watch is None:
            _next(run, lesson, step, act)
        run.stop, run.read = "", [*run.read, SKIPPING]
        run_labs.fast_forward(run)


def _reset(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    if run.phase == "do":
        learner_work.forget_file(run, step)
    if run.phase in ACTIVE_PHASES:
        _restart(run, lesson, step)


def _restart(run: Run, lesson: Lesson, step: Step) -> None:
    """Start a step's task or wait again, in the lab that the step started with."""
    run_labs.rewind(run, step.id)
    _begin_phase(run, lesson, step, _active_phases(step)[0], pin=step.id)


def is_solved(run: Run, step: Step, pins: Collection[str]) -> bool:
    """Return whether a step was solved, and its lab from then is among the pins."""
    return step.id in run.solved and run_labs.solved_pin(step) in pins


def _pass(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    """Move past a task or a wait that the learner has already completed."""
    if run.phase in ACTIVE_PHASES and is_solved(run, step, run_labs.available_pins(run)):
        run_labs.rewind(run, run_labs.solved_pin(step))
        run.phase, run.stop, run.read = _active_phases(step)[-1], "", []
        _go_on(run, lesson, step)


def _back(run: Run, lesson: Lesson, act: Action) -> None:
    """Go to a step that the learner has visited: to its start, or to its explanation if they solved it."""
    step = lesson.structure.step(act.step)
    if step is None or step.id not in run.pins or not may_enter(run, lesson, step):
        return
    has_explanation = step.after is not None and may_enter(run, lesson, step, "after")
    if act.phase == "after" and has_explanation and is_solved(run, step, run.pins):
        run_labs.rewind(run, run_labs.solved_pin(step))
        _begin_phase(run, lesson, step, "after")
    else:
        run_labs.rewind(run, step.id)
        start_step(run, lesson, step)


_ACTS: dict[str, Callable[[Run, Lesson, Step, Action], None]] = {
    "answer": _answer,
    "next": _next,
    "hint": _hint,
    "skip": _skip,
    "reset": _reset,
    "pass": _pass,
    "looked": _looked,
}
