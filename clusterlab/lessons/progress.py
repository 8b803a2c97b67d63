"""Lesson state machine: applies a learner's actions to their run.

Each action names the position that it's meant for, and has no effect at any other position. A double click or
a second tab is therefore harmless. The lab's watch decides whether a condition came true, never the page.
"""

from collections.abc import Callable
from typing import Any

import msgspec
from django.dispatch import Signal
from django.utils import timezone

from clusterlab.lessons import learner_work, missed_questions, run_labs, scenes
from clusterlab.lessons.models import Run
from clusterlab.lessons.registry import Lesson
from clusterlab.lessons.scenes import ASKED, END, GOAL, RETRY
from clusterlab.lessons.structure import Step
from clusterlab.lessons.text_validation import final_hint_commands
from simulation.kernel.reasons import Refused

action_applied = Signal()
"""Sent with the arguments "run" and "act" after a learner's action. Classes use it to count answers as votes."""
UNSURE = "?"
"""I don't know: an answer like the others."""
ANSWER_CHOICES = (*"abcd", UNSURE)


class Action(msgspec.Struct):
    """A learner's action, as the page reports it."""

    do: str
    at: str = ""
    choice: str = ""
    sure: bool | None = None
    n: int = 0
    step: str = ""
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
    if kept:
        _back(run, lesson, Action("back", step=kept[-1]))
    else:
        resume_run(run, lesson)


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
        return step.id not in run.ways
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
    phases = step.phases()
    first = next((phase for phase in phases if _is_there(run, lesson, step, phase)), phases[0])
    _begin_phase(run, lesson, step, first, pin=step.id)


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
    if run.phase in ("predict", "see") or is_look:
        return
    if run.phase == "recall" and current_position(run) not in run.answers:
        return
    if run.phase not in ("do", "run"):
        _go_on(run, lesson, step)
    elif run.stop:
        _leave_stop(run, lesson, step)
    elif run.phase == "run" and step.run is not None and step.run.asks and ASKED not in run.read:
        run.read = [ASKED]
        run_labs.send_scene(run, lesson, _scene(run, lesson, step))
    else:
        _see_what_came(run, lesson, step)


def _skip(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    if run.phase == "do":
        _go_on(run, lesson, step)
    elif run.phase == "run":
        # What did not happen is neither asked about nor explained.
        _go_on(run, lesson, step, past=("see", "after"))


def _looked(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    """The learner ran a line in the terminal: enough where there is no goal."""
    if run.phase == "do" and step.do is not None and not step.do.goal:
        came = run_labs.reached_stops(run)
        if GOAL in came:
            _note(run, lesson, step, came[GOAL]["read"])
        _go_on(run, lesson, step)


def _leave_stop(run: Run, lesson: Lesson, step: Step) -> None:
    """Continue from a stop in the middle of a run phase."""
    if run.stop in (step.run.ways if step.run else ()):
        _go_on(run, lesson, step)
        return
    run.stop = ""
    run_labs.resume_lab(run, scenes.build_scene(lesson.structure, step, run.phase))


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
            if step.id in run.ways:
                run.stop = run.ways[step.id]
            else:
                _go_on(run, lesson, step)
            return
        if name != RETRY:
            run.stop = name
            return


def _note(run: Run, lesson: Lesson, step: Step, read: dict[str, Any]) -> None:
    """Keep what was read at the end of a phase: values, outcomes, and the way that led there."""
    run.marks = {**run.marks, **run_labs.lab_marks(run)}
    run.values = {
        **run.values,
        step.id: {**run.values.get(step.id, {}), **extract_values(step, read)},
    }
    way = scenes.alternative_ending(read, step.run) if step.run and run.phase == "run" else ""
    if way:
        run.ways = {**run.ways, step.id: way}
    for each in lesson.structure.steps:
        if each.predict is not None and f"{each.id}={each.predict.right}" in read:
            came = scenes.true_answer(read, each.id, list(each.predict.outcomes))
            run.outcomes = {**run.outcomes, each.id: came}
            missed_questions.record_outcome(run, each, came)
    if step.see is not None and step.see.outcomes:
        came = scenes.true_answer(read, f"{step.id}/see", list(step.see.outcomes))
        run.outcomes = {**run.outcomes, f"{step.id}/see": came}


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
    answer = {"choice": act.choice, "sure": act.sure}
    if run.phase == "see":
        answer["wrong"] = act.choice != _right_to_see(run, step)
    run.answers = {**run.answers, place: answer}
    if run.phase == "recall":
        missed_questions.record_answer(run, act.choice)
    elif not answer.get("wrong"):
        _go_on(run, lesson, step)


def _right_to_see(run: Run, step: Step) -> str:
    assert step.see is not None
    return step.see.right or run.outcomes.get(f"{step.id}/see", "")


def _hint(run: Run, lesson: Lesson, step: Step, act: Action) -> None:
    """Remember a hint; the last one does it."""
    if run.phase not in ("do", "run") or not 1 <= act.n <= 3:
        return
    place = current_position(run)
    is_new = act.n > run.hints.get(place, 0)
    run.hints = {**run.hints, place: max(act.n, run.hints.get(place, 0))}
    if act.n < 3 or not is_new:
        return
    if run.phase == "run":
        run_labs.resume_lab(run, scenes.build_scene(lesson.structure, step, run.phase))
    elif step.do is not None and step.do.goal:
        learner_work.forget_file(run, step)
        run_labs.run_lines(run, lesson, final_hint_commands(step.do))


def _back(run: Run, lesson: Lesson, act: Action) -> None:
    """Go back to the beginning of a step; what was answered from there on is asked again."""
    ids = [each.id for each in lesson.structure.steps]
    if act.step not in ids or act.step not in run.pins:
        return
    later = ids[ids.index(act.step) :]
    for name in ("answers", "values", "outcomes", "ways", "hints"):
        kept = {
            key: each for key, each in getattr(run, name).items() if key.split("/")[0] not in later
        }
        setattr(run, name, kept)
    step = lesson.structure.steps[ids.index(act.step)]
    run_labs.rewind_to_step(run, lesson, step)
    start_step(run, lesson, step)


_ACTS: dict[str, Callable[[Run, Lesson, Step, Action], None]] = {
    "answer": _answer,
    "next": _next,
    "hint": _hint,
    "skip": _skip,
    "looked": _looked,
}
