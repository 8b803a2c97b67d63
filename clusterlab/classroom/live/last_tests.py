"""A student's last test of the lesson's challenge, which the instructor can play on every screen."""

from django.utils.translation import get_language

from clusterlab.classroom.models import Member
from clusterlab.content.challenges import verdict
from clusterlab.content.challenges.loader import fill
from clusterlab.content.lessons.registry import Lesson, all_lessons
from clusterlab.content.tasks.check_text import describe_checks
from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import HEAVY
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import challenge, progress
from clusterlab.runtime.labs import forks, recordings


def find_run(lesson: str, member: Member) -> Run | None:
    """Return a student's run of a lesson, if they have tested its challenge."""
    run = Run.objects.filter(lesson=lesson, person=member.person_id).first()
    return run if run and lesson in all_lessons() and challenge.get_attempt(run).grade else None


def _edition(run: Run) -> Lesson:
    return progress.edition_of(run, all_lessons()[run.lesson])


def describe(run: Run) -> dict[str, object]:
    """Return the test's checks, and the figures that its recordings are drawn with."""
    lesson, grade = _edition(run), challenge.get_attempt(run).grade
    assert grade is not None
    task = challenge.get_task(run, lesson)
    step = next(each for each in lesson.structure.steps if each.challenge)
    view = fill(lesson.structure.view_of(step), task)
    played = challenge.played_checks(task, grade)
    texts = {each["id"]: each["expected"] for each in describe_checks(task, grade, get_language())}
    figures = [each.strip() for row in view.figures for each in row.split("|")]
    return {
        # A web page needs a live lab.
        "figures": [each for each in figures if not each.startswith("browser ")],
        "checks": [
            {"id": id, "text": texts[id], "passed": each.passed, "is_played": id in played}
            for id, each in grade.checks.items()
            if id in texts
        ],
    }


@job("classroom.record_test", HEAVY)
def record(run_id: int, check: str, name: str) -> None:
    """Record a check again after its recording has expired, unless the student has tested again since."""
    run = Run.objects.get(pk=run_id)
    tested = challenge.get_attempt(run).tested
    if name == challenge.recording_name(tested, check):
        task = challenge.get_task(run, _edition(run))
        recordings.save(name, verdict.record(task, check, forks.load_pin(*tested)))
