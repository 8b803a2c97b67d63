"""Lesson state machine: moves a run through its steps and phases, and records what the lab showed.

The lab's watch decides whether a condition came true, never the page. actions.py applies a learner's actions.
"""

from datetime import UTC, datetime
from typing import Any

from clusterlab import clock
from clusterlab.content.lessons import registry, scenes
from clusterlab.content.lessons.registry import Lesson
from clusterlab.content.lessons.scenes import ASKED, END, GOAL, LATE, RETRY
from clusterlab.content.lessons.schema import FIRST, Step, count_steps, editor_file
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import (
    challenge,
    forecast,
    job_queue,
    missed_questions,
    notes,
    outdated_labs,
    own_shop,
    play_first,
    run_labs,
    task_outcomes,
)

SOLVING, SKIPPING = "/solving", "/skipping"
"""Entries of `Run.read` that aren't stops: the lesson is solving a task for the learner, or skipping a phase."""
OPENING = "/opening"
"""The entry of `Run.read` that tells a review before the opening from one that a stored run is at, in its own step."""
ACTIVE_PHASES = ("do", "run")
"""The phases in which the lab changes."""


def current_position(run: Run) -> str:
    """Return a run's position: step/phase, followed by the stop if it's paused at one."""
    return "/".join(part for part in (run.step, run.phase, run.stop) if part)


def edition_of(run: Run, lesson: Lesson) -> Lesson:
    """Return the edition of a lesson that a run follows."""
    return registry.find_edition(lesson, run.edition, run.step)


def change_edition(run: Run, lesson: Lesson) -> None:
    """Move a run to another edition. It keeps its credit, but its labs and its challenge only suit the old one."""
    run.edition, run.step, run.pins, run.solved, run.challenge = lesson.edition, "", {}, [], {}


def is_at_opening_review(run: Run) -> bool:
    """Return whether a run is at a review before the opening. Its position names the step that has the question."""
    return run.phase == "recall" and OPENING in run.read


def story_step(run: Run, steps: list[Step]) -> Step | None:
    """Return the step that a run has reached. During an opening review, that's the step which follows it."""
    here = next((step for step in steps if step.id == run.step), None)
    if here and is_at_opening_review(run):
        return next(step for step in steps if step.optional == here.optional)
    return here


def step_count(run: Run | None, lesson: Lesson) -> tuple[int, int]:
    """Return the numbers in "step 3 of 8". The optional part only counts for a learner who is in it."""
    if run is None:
        # The home page asks this of every lesson, and numbering each step takes longer.
        total = count_steps(lesson.structure.main_steps)
        return total, total
    steps = lesson.structure.steps
    here = story_step(run, steps)
    numbers = play_first.number_steps(
        run, lesson, [step for step in steps if not step.optional or (here and here.optional)]
    )
    total = max(numbers.values())
    return numbers[here.id] if here else total, total


def is_looking_back(run: Run, steps: list[Step]) -> bool:
    """Return whether a learner has finished a lesson and these steps of it, and hasn't started over since."""
    return run.done_at is not None and steps[-1].id in run.pins


def start_run(run: Run, lesson: Lesson) -> None:
    """Put a run at the start of its lesson."""
    run.edition = lesson.edition
    run.recall, run.left_open = missed_questions.choose_question(run, lesson), False
    enter_part(run, lesson, lesson.structure.steps[0])


def enter_part(run: Run, lesson: Lesson, first: Step) -> None:
    """Start a lesson or its optional part. Its reviews come first, unless they wait for the ending."""
    run_labs.prepare_lab(run, lesson, first)
    _ask_review(run, lesson, first, [] if run.plays_first else lesson.structure.steps)


def _ask_review(run: Run, lesson: Lesson, first: Step, candidates: list[Step]) -> None:
    """Ask the next review of the part that starts with `first`. If none is left, start that step."""
    for step in candidates:
        is_due = step.optional == first.optional and f"{step.id}/recall" not in run.answers
        if is_due and _has_review(run, step):
            begin_phase(run, lesson, step, "recall")
            run.read = [OPENING]
            return
    start_step(run, lesson, first)


def is_intact(run: Run, lesson: Lesson) -> bool:
    """Return whether a returning learner can continue without any repair to the run."""
    if not run.step:
        return True
    step = lesson.structure.step(run.step)
    if step is None or run.phase not in step.phases() or run.link is None:
        return False
    if _skips_review(run, step) or outdated_labs.is_outdated(run, step):
        return False
    if run.awaited.get("kind") == job_queue.OPEN:
        return True
    return current_scene(run, lesson, step).watch is None or run_labs.has_current_watch(run)


def resume_run(run: Run, lesson: Lesson) -> None:
    """Resume a returning learner's run as close as possible to where they left it.

    If the lab was deleted or the step was removed from the lesson, the run restarts at the latest step that
    sets up a lab. If the host never received the current scene, it's sent again. A review with
    nothing to ask is skipped.
    """
    step = lesson.structure.step(run.step)
    if step is not None and run.phase in step.phases() and run.link is not None:
        if _skips_review(run, step):
            advance(run, lesson, step)
        else:
            run_labs.send_scene(run, lesson, current_scene(run, lesson, step))
            outdated_labs.replace_if_outdated(run, step)
        return
    steps = lesson.structure.steps
    place = steps.index(story_step(run, steps) or steps[0])
    begins = [each for each in steps[: place + 1] if each.start or each.challenge] or steps[:1]
    run.link, run.pins = None, {}
    enter_step(run, lesson, begins[-1])


def advance(run: Run, lesson: Lesson, step: Step, past: tuple[str, ...] = ()) -> None:
    """Go to the next phase that isn't in `past`, unless the learner has to wait for their class."""
    steps = lesson.structure.steps
    if is_at_opening_review(run):
        _ask_review(run, lesson, story_step(run, steps) or step, steps[steps.index(step) + 1 :])
        return
    run.waits = has_to_wait(run, lesson)
    if run.waits:
        return
    job, run.awaited = run.awaited, {}
    if run.phase == "after" and step.controls:
        _discard_experiments(run, step)
    phases = step.phases()
    for phase in phases[phases.index(run.phase) + 1 :]:
        if phase not in past and _is_there(run, lesson, step, phase):
            begin_phase(run, lesson, step, phase)
            run.waits = phase == "recall"
            return
    rest = steps[steps.index(step) + 1 :]
    if rest and rest[0].optional == step.optional:
        if _waits_for_lab(run, rest[0], job):
            return
        # The pin of a step that was passed over isn't saved yet, but the lab is still exactly there.
        start = steps[0].id if rest[0].start == FIRST else rest[0].start
        if start != step.id or not (
            step.is_only_review or play_first.skips_step(run, lesson, step)
        ):
            run_labs.prepare_lab(run, lesson, rest[0])
        start_step(run, lesson, rest[0])
        return
    if step.challenge:
        run_labs.send_scene(run, lesson, scenes.Scene())
    if lesson.structure.keeps_work:
        own_shop.remember_source(run)
    run.step = run.phase = run.stop = ""
    mark_done(run)


def _waits_for_lab(run: Run, step: Step, job: dict[str, Any]) -> bool:
    """Have a worker rebuild the next step's lab if it's lost, unless the run's latest job has failed to."""
    is_requested = (job.get("kind"), job.get("subject")) == (job_queue.REBUILD, step.id)
    if not run_labs.is_start_lost(run, step) or (is_requested and "error" in job):
        return False
    if is_requested:
        run.awaited = job
    else:
        job_queue.request(run, job_queue.REBUILD, step.id)
    return True


def mark_done(run: Run) -> None:
    """Record that a learner has completed a lesson, unless they had already."""
    run.done_at = run.done_at or datetime.fromtimestamp(clock.time(), UTC)


def _discard_experiments(run: Run, step: Step) -> None:
    """The controls keep working during a step's explanation, but the next step expects the lab as it was solved."""
    if run_labs.has_changed_since(run, run_labs.solved_pin(step)):
        run_labs.rewind(run, run_labs.solved_pin(step))


def _has_review(run: Run, step: Step) -> bool:
    return bool(step.recall and (step.recall.right or missed_questions.get_question(run)))


def is_at_empty_review(run: Run, step: Step) -> bool:
    """Return whether a run is at a review that has nothing to ask this learner."""
    return run.phase == "recall" and not _has_review(run, step)


def _skips_review(run: Run, step: Step) -> bool:
    return is_at_empty_review(run, step) or (run.phase == "recall" and run.waits)


def _is_there(run: Run, lesson: Lesson, step: Step, phase: str) -> bool:
    """Tell whether a phase has anything for this learner."""
    if phase == "recall":
        # The question was asked before the opening, but a class may still make its learners wait here.
        return run.until == f"{step.id}/recall"
    if phase == "rule":
        return not play_first.skips_rule(run, lesson, step)
    if phase == "see":
        # Where another way led here, what was to be seen did not happen.
        is_fixed = bool(step.see and step.see.right)
        is_void = step.id in run.ways or (is_fixed and went_differently(run, lesson, step))
        return not is_void and bool(right_observation(run, step))
    return phase != "debrief" or bool(debrief_predictions(run, lesson, step))


def went_differently(run: Run, lesson: Lesson, step: Step) -> bool:
    """Return whether a step had another ending, or decided a prediction otherwise than the lesson teaches."""
    return step.id in run.ways or any(
        run.outcomes.get(each.id, each.predict.right) != each.predict.right
        for each in lesson.structure.steps
        if each.predict and (each.predict.decided or each.id) == step.id
    )


def is_at_dead_end(run: Run) -> bool:
    """Return whether a run's wait has timed out, or is going to."""
    return run.stop == LATE or (run.phase == "run" and forecast.IMPOSSIBLE in run.read)


def has_to_wait(run: Run, lesson: Lesson) -> bool:
    """Return whether a run has reached the limit that its class set."""
    known, here = lesson.positions(), f"{run.step}/{run.phase}"
    if run.until not in known or here not in known:
        return False
    return known.index(here) >= known.index(run.until)


def may_enter(run: Run, lesson: Lesson, step: Step, phase: str = "") -> bool:
    """Return whether a run's class lets it reach a step, or one of the step's phases."""
    known, place = lesson.positions(), f"{step.id}/{phase or step.phases()[0]}"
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


def enter_step(run: Run, lesson: Lesson, step: Step) -> None:
    """Put a run at the start of a step, in the lab that the step asks for."""
    run_labs.prepare_lab(run, lesson, step)
    start_step(run, lesson, step)


def start_step(run: Run, lesson: Lesson, step: Step) -> None:
    """Put a run at the start of a step, in the lab that it already has.

    A challenge has its own lab, which a learner who comes back finds as they left it.
    """
    if step.challenge and not run_labs.return_to_lab(run, step.id):
        run.step, run.phase, run.stop, run.read, run.waits = step.id, "challenge", "", [], False
        challenge.request_new_variant(run, lesson)
        return
    begin_phase(run, lesson, step, first_phase(run, lesson, step), pin=step.id)
    if run.phase == "recall" or play_first.skips_step(run, lesson, step):
        advance(run, lesson, step)


def first_phase(run: Run, lesson: Lesson, step: Step) -> str:
    """Return the phase that a step starts with for this learner."""
    phases = step.phases()
    return next((phase for phase in phases if _is_there(run, lesson, step, phase)), phases[0])


def begin_phase(run: Run, lesson: Lesson, step: Step, phase: str, pin: str = "") -> None:
    """Put a run at a phase, and send its scene to the lab. With `pin`, the lab is saved under that name first."""
    run.waits, run.awaited = False, {}
    if pin == step.id and not step.challenge:
        notes.give_up_attempt(run, step.id)
    if phase == "after" and step.controls:
        # Undo and Continue return to this pin, so it has to be in the current lab.
        pin = run_labs.solved_pin(step)
    # A forecast wouldn't see the lines of a solution that the host has yet to type.
    is_typing = SOLVING in run.read and step.do and len(scenes.solution_lines(step.do)) > 1
    run.step, run.phase, run.stop, run.read = step.id, phase, "", []
    if phase == "run" and not is_typing:
        forecast.request(run, step)
    run_labs.send_scene(run, lesson, current_scene(run, lesson, step), pin)
    outdated_labs.replace_if_outdated(run, step)


def current_scene(run: Run, lesson: Lesson, step: Step) -> scenes.Scene:
    """Return what the lab does at a run's position. An optional run phase waits until the learner starts it."""
    is_offered = run.phase == "run" and step.run is not None and step.run.asks
    if is_offered and ASKED not in run.read:
        return scenes.Scene()
    scene = scenes.build_scene(lesson.structure, step, run.phase)
    return challenge.fill_variables(scene, run, lesson) if step.challenge else scene


def follow_lab(run: Run, lesson: Lesson, step: Step) -> None:
    """Advance if the lab's watch reports a stop that the learner hasn't seen yet."""
    if not run_labs.has_current_watch(run):
        # Its host never heard of it, or has not yet: asked for twice it is set once.
        run_labs.send_scene(run, lesson, current_scene(run, lesson, step))
        return
    came = run_labs.reached_stops(run)
    new = sorted((each["at"], name) for name, each in came.items() if name not in run.read)
    for _, name in new:
        run.read = [*run.read, name]
        if name in (GOAL, END):
            finish_phase(run, lesson, step, came[name]["read"])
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


def finish_phase(run: Run, lesson: Lesson, step: Step, read: dict[str, Any]) -> None:
    """Record that a task or a wait has reached its end with these readings, and move on."""
    record_readings(run, lesson, step, read)
    if run.phase == "do" and step.do is not None and step.do.goal:
        task_outcomes.record(run, step, used_solution=SOLVING in run.read)
    mark_solved(run, step)
    if step.id in run.ways:
        run.stop = run.ways[step.id]
    else:
        advance(run, lesson, step)


def mark_solved(run: Run, step: Step) -> None:
    """If the step has nothing left to do or wait for, keep its lab, so that the learner needn't repeat it."""
    if run.phase == active_phases(step)[-1]:
        run.solved = [*(id for id in run.solved if id != step.id), step.id]
        run_labs.pin_lab(run, run_labs.solved_pin(step))
        notes.complete_attempt(run, step.id)
        if editor_file(step) == own_shop.SOURCE_FILE:
            own_shop.remember_source(run)


def active_phases(step: Step) -> list[str]:
    """Return a step's phases in which the lab changes."""
    return [phase for phase in step.phases() if phase in ACTIVE_PHASES]


def record_readings(run: Run, lesson: Lesson, step: Step, read: dict[str, Any]) -> None:
    """Save the values, outcomes and ending that the lab reported at the end of a phase."""
    run.marks = {**run.marks, **run_labs.lab_marks(run)}
    run.values = {
        **run.values,
        step.id: {**run.values.get(step.id, {}), **scenes.extract_values(step, read)},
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
            missed_questions.record_outcome(run, each, came)
            run.outcomes = {**run.outcomes, each.id: came}


def right_observation(run: Run, step: Step) -> str:
    """Return the right answer to a step's `see` question, or "" if the lab hasn't decided it."""
    assert step.see is not None
    return step.see.right or run.outcomes.get(f"{step.id}/see", "")
