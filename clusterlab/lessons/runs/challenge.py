"""A learner's attempt at a lesson's challenge, which is stored in `Run.challenge`."""

from collections.abc import Container
from contextlib import suppress
from operator import attrgetter

import msgspec
from django.dispatch import Signal

from clusterlab.content.challenges.loader import (
    SAMPLE_SEED,
    fill,
    load_challenge,
    variant_key,
)
from clusterlab.content.challenges.results import Score
from clusterlab.content.lessons.loader import Lesson
from clusterlab.content.problems import InvalidContent
from clusterlab.content.tasks.grader import CheckResult, Grade
from clusterlab.content.tasks.registry import new_seed
from clusterlab.content.tasks.schema import SHARED_CHECKS, Check, Task
from clusterlab.disclosure import withheld_from
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import file_copies, job_queue, notes, run_labs
from clusterlab.runtime.models import Pin
from clusterlab.transactions import unlocked

TEST_PIN_PREFIX = "test/"
VARIANTS_COMPARED = 8

check_access = Signal()
"""Sent with the argument "run" when an action leaves a run in its challenge. A receiver may raise Refused."""


class Attempt(msgspec.Struct):
    """One variant of a challenge, and the learner's progress in it."""

    seed: int = SAMPLE_SEED
    hints: int = 0
    saw_solution: bool = False
    used_pieces: bool = False
    """Whether the learner asked for the builder's pieces, which counts as a hint."""
    opened_builder: bool = False
    """Whether the learner opened the builder, which shows the same pieces without counting as a hint."""
    tests: int = 0
    outcome: str = ""
    """How the variant was passed (task_outcomes.py)."""
    grade: Grade | None = None
    """The result of the latest test."""
    tested: tuple[str, str] = ("", "")
    """The lab and the pin that `grade` is about."""
    is_unchanged: bool = False
    """Whether the latest test found the lab as it was opened, or as it was tested before."""
    is_retest: bool = False
    """Whether the test before the latest one was of the same lab."""
    score: Score | None = None
    """What the latest passing test measured."""
    bests: dict[str, int] = {}
    """The learner's lowest trade-off costs, by `variant_key`."""
    began_signed_out: bool = False
    """Whether the variant was opened before its learner signed in to a course, so that it earns no credit."""
    is_improving: bool = False
    """Whether the learner has passed, and then asked for another try. Nothing takes that pass away."""

    @property
    def has_passed(self) -> bool:
        """Whether the latest test passed every check."""
        return self.grade is not None and self.grade.has_passed


def get_attempt(run: Run) -> Attempt:
    """Return a run's attempt."""
    return msgspec.convert(run.challenge, Attempt)


def update(run: Run, **changes: object) -> None:
    """Change some fields of a run's attempt."""
    run.challenge = run.challenge | msgspec.to_builtins(changes)


def get_task(run: Run, lesson: Lesson) -> Task:
    """Return a run's variant of its lesson's challenge."""
    return load_challenge(lesson, get_attempt(run).seed)


def may_reveal(run: Run, lesson: Lesson) -> bool:
    """Return whether the learner can open the solution now."""
    try:
        return not withheld_from(run.person_id, get_task(run, lesson), lesson).solution
    except InvalidContent:
        return False


def has_hints(run: Run, lesson: Lesson) -> bool:
    """Return whether the learner can open a hint now."""
    try:
        return not withheld_from(run.person_id, get_task(run, lesson), lesson).hints
    except InvalidContent:
        return False


def fill_variables[Part](part: Part, run: Run, lesson: Lesson) -> Part:
    """Fill a run's variant into a part of its lesson. A challenge that doesn't load leaves the part as it is."""
    try:
        return fill(part, get_task(run, lesson))
    except InvalidContent:
        return part


def request_new_variant(run: Run, lesson: Lesson) -> None:
    """Start a new attempt. A worker opens its lab."""
    file_copies.keep_step_changes(run, lesson, run.step)
    notes.give_up_attempt(run, run.step)
    last = get_attempt(run)
    run.challenge = {"seed": _pick_seed(lesson, last.seed if run.challenge else None)}
    if last.bests:
        update(run, bests=last.bests)
    run.pins = {name: lab for name, lab in run.pins.items() if name != run.step}
    job_queue.request(run, job_queue.OPEN)


@unlocked
def _pick_seed(lesson: Lesson, last_seed: int | None) -> int:
    """Prefer a variant that has another solution than the last one, or at least other variables."""
    if last_seed is None:
        return new_seed()
    seeds = [new_seed() for _ in range(VARIANTS_COMPARED)]
    with suppress(InvalidContent):
        last = load_challenge(lesson, last_seed)
        for part in (attrgetter("definition.solution"), attrgetter("variables")):
            for seed in seeds:
                if part(load_challenge(lesson, seed)) != part(last):
                    return seed
    return seeds[0]


def request_test(run: Run) -> None:
    """Have the lab graded as it is now."""
    assert run.link is not None
    # A lab has room for a limited number of pins, and only the last test can still be watched.
    earlier = Pin.objects.filter(lab=run.link.lab_id, name__startswith=TEST_PIN_PREFIX)
    earlier.exclude(name=get_attempt(run).tested[1]).delete()
    job_queue.request(run, job_queue.TEST, run_labs.pin_now(run, TEST_PIN_PREFIX))


def is_test_outdated(run: Run, failed: Container[str]) -> bool:
    """Return whether the lab has changed since its latest test. `failed` has the IDs of commands that changed nothing."""
    attempt = get_attempt(run)
    if run.phase != "challenge" or run.link is None or attempt.grade is None:
        return False
    lab, pin = attempt.tested
    return lab != run.link.lab_id or run_labs.has_changes(run, pin, failed)


def record_score(run: Run, lesson: Lesson, task: Task, score: Score | None) -> None:
    """Keep what a passing test measured, and the learner's best."""
    update(run, score=score)
    if score and score.tradeoff is not None:
        attempt = get_attempt(run)
        best = own_best(attempt, lesson, task, score.tradeoff)
        update(run, bests=attempt.bests | {variant_key(lesson, task): best})


def own_best(attempt: Attempt, lesson: Lesson, task: Task, latest: int) -> int:
    """Return the learner's lowest cost in a variant, including the latest one."""
    assert task.definition.tradeoff is not None
    # A school's lessons can't be migrated, so their older records are still under the best known cost.
    keys = (variant_key(lesson, task), task.definition.tradeoff.best)
    return min(latest, *(attempt.bests.get(key, latest) for key in keys))


def is_played(check: Check, result: CheckResult) -> bool:
    """Return whether a check made something happen that the page can play."""
    return bool(check.do or result.failure)


def played_checks(task: Task, grade: Grade) -> list[str]:
    """Return the checks that the page plays after a test: those that make something happen, up to the first failure.

    A pass without any shows its first check, which is the lab once it has settled.
    """
    played = []
    for name, check in task.definition.checks.items():
        result = grade.checks.get(name)
        if result is None:
            return []
        if is_played(check, result):
            played.append(name)
        if not result.passed:
            return played
    played += [name for name in grade.checks if name in SHARED_CHECKS and name not in played]
    return played or list(grade.checks)[:1]


def tested_moment(run: Run, includes_running: bool) -> tuple[str, str]:
    """Return the lab and the pin of the latest test. With `includes_running`, that test may be unfinished."""
    if includes_running and run.link and job_queue.pending(run) == job_queue.TEST:
        return run.link.lab_id, run.awaited["subject"]
    return get_attempt(run).tested


def recording_name(tested: tuple[str, str], check: str) -> str:
    """Return the name under which the recording of a check is cached. `tested` is as in `Attempt`."""
    return "/".join((*tested, check))
