"""What a worker does for a run: open a challenge's lab, test it, record a check, rebuild a lab or forecast a wait.

Each job simulates without holding a lock, and returns a function that applies its result to the locked run.
"""

import logging
from collections.abc import Callable

import msgspec
from django.db import transaction
from django.db.models import QuerySet

from clusterlab.content.challenges import verdict as verdicts
from clusterlab.content.challenges.results import Meter
from clusterlab.content.lessons import proof, scenes
from clusterlab.content.lessons.registry import Lesson, all_lessons
from clusterlab.content.lessons.schema import Step
from clusterlab.content.tasks.experiments import note_opening
from clusterlab.content.tasks.fresh_lab import open_fresh_lab
from clusterlab.content.tasks.grader import CheckResult, Grade, grade
from clusterlab.content.tasks.schema import NO_WORSE, Task
from clusterlab.jobs.kinds import AGAIN, job
from clusterlab.jobs.models import INTERACTIVE
from clusterlab.jobs.worker import OUTAGES
from clusterlab.lessons import limits
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import (
    actions,
    challenge,
    file_copies,
    forecast,
    job_queue,
    notes,
    outdated_labs,
    own_shop,
    progress,
    project,
    run_labs,
    task_outcomes,
)
from clusterlab.runtime.labs import forks, recordings
from clusterlab.runtime.models import Pin
from clusterlab.runtime.storage import archive
from clusterlab.transactions import restartable
from simulation.lab.lab import Lab
from simulation.scenarios.recording import Recording
from simulation.scenarios.runner import Snapshot, TooMuchWork

log = logging.getLogger(__name__)

Apply = Callable[[Run], None]


@job(job_queue.TASK_NAME, INTERACTIVE)
def work(run_id: int, job_id: str) -> object:
    """Do a run's job. If the learner has moved on in the meantime, its result is dropped."""
    waiting = Run.objects.filter(pk=run_id, awaited__id=job_id)
    run = waiting.first()
    if run is None or not (kind := job_queue.pending(run)):
        return None
    try:
        lesson = progress.edition_of(run, all_lessons()[run.lesson])
        step = lesson.structure.step(run.step)
        assert step is not None
        apply = _JOBS[kind](run, lesson, step)
    except OUTAGES:
        raise
    except forks.PinMissing:
        return _wait_for_pin(run, waiting)
    except TooMuchWork:
        waiting.update(awaited=run.awaited | {"error": "too-busy"})
        return None
    except Exception:
        log.exception("The %s job of %s failed", kind, run.lesson)
        waiting.update(awaited=run.awaited | {"error": "failed"})
        return None
    if applied := _apply_result(waiting, apply):
        actions.action_applied.send(Run, run=applied, act=actions.Action("poll"))
    return None


@restartable
@transaction.atomic
def _apply_result(waiting: QuerySet[Run], apply: Apply) -> Run | None:
    run: Run | None = waiting.select_for_update(of=("self",)).first()
    if run is None or job_queue.is_held(run):
        return None
    run.awaited = {}
    apply(run)
    run.save()
    return run


def _wait_for_pin(run: Run, waiting: QuerySet[Run]) -> object:
    """Have a job run again, because the lab's host hasn't saved a moment that it needs yet."""
    waits = run.awaited.get("waits", 0) + 1
    if waits >= limits.PIN_WAITS_MAX:
        log.error("The lab of a %s job of %s was never saved", run.awaited["kind"], run.lesson)
        waiting.update(awaited=run.awaited | {"error": "failed"})
        return None
    if run.awaited["kind"] == job_queue.TEST:
        # The request is lost if a host died after receiving it.
        run_labs.save_moment(run, run.awaited["subject"])
    waiting.update(awaited=run.awaited | {"waits": waits})
    return AGAIN


def _open(run: Run, lesson: Lesson, step: Step) -> Apply:
    lab = _open_challenge_lab(run, lesson)
    snapshot = Snapshot.take(lab)

    def apply(run: Run) -> None:
        run_labs.switch_lab(run, forks.adopt_lab(snapshot, lab.now))
        progress.begin_phase(run, lesson, step, "challenge", pin=step.id)

    return apply


def _open_challenge_lab(run: Run, lesson: Lesson) -> Lab:
    task = challenge.get_task(run, lesson)
    if not lesson.structure.keeps_work:
        scenario = project.with_learner_files(run, lesson, task.scenario)
        return open_fresh_lab(msgspec.structs.replace(task, scenario=scenario))
    # Without the learner's finished work, the task's setup stands in for it.
    pin = run_labs.solved_pin(lesson.structure.main_steps[-2])
    if pin not in run_labs.available_pins(run):
        return open_fresh_lab(task)
    lab = forks.retry_until_pinned(lambda: forks.load_pin(run.pins[pin], pin)).thaw()
    note_opening(lab)
    return lab


def _test(run: Run, lesson: Lesson, step: Step) -> Apply:
    assert run.link is not None
    tested = run.link.lab_id, run.awaited["subject"]
    final = forks.retry_until_pinned(lambda: forks.load_pin(*tested))
    start = forks.retry_until_pinned(lambda: forks.load_pin(run.pins[step.id], step.id))
    task, earlier = challenge.get_task(run, lesson), challenge.get_attempt(run).score
    meter = Meter(task, final, is_recorded=True)
    result = _grade_with_progress(run, task, start, final, meter)
    result, score = verdicts.judge(result, meter, start, earlier.before if earlier else None)
    if result.has_passed and meter.recording:
        recordings.save(challenge.recording_name(tested, NO_WORSE), meter.recording)
    for name in result.checks.keys() - task.definition.checks.keys():
        recordings.save(challenge.recording_name(tested, name), verdicts.record(task, name, final))
    given, files = (each.thaw().world.outside.files for each in (start, final))
    written = {name: text for name, text in files.items() if text != given.get(name)}
    lab, pin = challenge.get_attempt(run).tested
    is_unchanged = not run_labs.has_changed_since(run, pin if lab == tested[0] else step.id)
    # The pass counts from the work, so a test that starts or ends after a due date doesn't make it late.
    seq = Pin.objects.values_list("seq", flat=True).filter(lab=tested[0], name=tested[1]).first()
    worked_at = archive.find_sent_at(tested[0], seq or 0)

    def apply(run: Run) -> None:
        challenge.update(
            run,
            grade=result,
            is_unchanged=is_unchanged,
            is_retest=lab == tested[0],
            tested=tested,
            tests=challenge.get_attempt(run).tests + 1,
        )
        attempt = challenge.get_attempt(run)
        if attempt.has_passed or not attempt.is_improving:
            notes.add_files(run, lesson, step.id, written)
        if attempt.has_passed:
            notes.complete_attempt(run, step.id)
            challenge.record_score(run, lesson, task, score)
        if attempt.has_passed and not attempt.is_improving:
            # A class's dashboard counts a learner as finished once they have left the challenge.
            if not run.until:
                progress.mark_done(run)
            outcome = task_outcomes.record_challenge(
                run, step, attempt.saw_solution, attempt.hints > 0 or attempt.used_pieces, worked_at
            )
            challenge.update(run, outcome=outcome)

    return apply


def _grade_with_progress(
    run: Run, task: Task, start: Snapshot, final: Snapshot, meter: Meter
) -> Grade:
    """Publish each check as soon as it's graded, up to the first failure, so that the page can start playing."""
    tested = challenge.tested_moment(run, includes_running=True)
    recorded: dict[str, Recording] = {}
    graded: list[dict[str, object]] = []

    def publish(name: str, result: CheckResult) -> None:
        if name not in recorded:
            return
        recordings.save(challenge.recording_name(tested, name), recorded.pop(name))
        is_played = challenge.is_played(task.definition.checks[name], result)
        graded.append({"id": name, "passed": result.passed, "is_played": is_played})
        Run.objects.filter(pk=run.pk, awaited__id=run.awaited["id"]).update(
            awaited=run.awaited | {"graded": graded}
        )

    return grade(task, start, final, recordings=recorded, on_played=meter.read, on_graded=publish)


def _record(run: Run, lesson: Lesson, step: Step) -> Apply:
    check, tested = run.awaited["subject"], challenge.get_attempt(run).tested
    recording = verdicts.record(challenge.get_task(run, lesson), check, forks.load_pin(*tested))
    recordings.save(challenge.recording_name(tested, check), recording)
    return lambda run: None


def _forecast(run: Run, lesson: Lesson, step: Step) -> Apply:
    assert run.link is not None and step.run is not None
    seen = {} if step.run.acts else {"seen": run.link.lab.head}
    verdict = [forecast.IMPOSSIBLE] if forecast.is_impossible(run, lesson, step) else []

    def apply(run: Run) -> None:
        run.read = [*(each for each in run.read if each != forecast.IMPOSSIBLE), *verdict]
        run.awaited = seen

    return apply


def _rebuild(run: Run, lesson: Lesson, here: Step) -> Apply:
    """Set up the lab for the learner's step, or for the next step if the job names it."""
    step = lesson.structure.step(run.awaited["subject"]) or here
    played = proof.Playthrough(proof.without_alternatives(lesson), proof.SEEDS[0])
    played.play(until=step.id)
    if played.problems:
        # A school's lesson isn't always proved, so the learner's own lab is the better guess.
        restart = actions.restart_step if step is here else progress.enter_step
        return lambda run: restart(run, lesson, step)
    runner = played.kept[step.id]
    # Names and addresses that the text quotes have to be those of the new lab.
    values = {
        each.id: scenes.extract_values(each, played.read[each.id])
        for each in lesson.structure.steps
        if each.id in played.read
    }

    own_shop.restore_own_image(run, lesson, runner.lab)
    snapshot, marks = Snapshot.take(runner.lab), msgspec.to_builtins(runner.marks)
    files = runner.lab.world.outside.files
    lost = file_copies.lost_files(run, run.link.lab, files) if run.link else {}
    is_reset = step is here and not outdated_labs.is_outdated(run, step)

    def apply(run: Run) -> None:
        # Keeping a copy again would put it ahead of a newer draft that the page has sent.
        known = [(each["name"], each["text"]) for each in run.file_copies]
        file_copies.keep(
            run, lesson, here.id, dict(each for each in lost.items() if each not in known)
        )
        run_labs.switch_lab(run, forks.adopt_lab(snapshot, runner.lab.now, marks))
        run.values, run.marks = run.values | values, run.marks | run_labs.lab_marks(run)
        if is_reset:
            progress.begin_phase(run, lesson, step, progress.active_phases(step)[0], pin=step.id)
        else:
            progress.start_step(run, lesson, step)

    return apply


_JOBS = {
    job_queue.OPEN: _open,
    job_queue.TEST: _test,
    job_queue.RECORD: _record,
    job_queue.REBUILD: _rebuild,
    job_queue.FORECAST: _forecast,
}
