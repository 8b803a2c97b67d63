"""Every lesson, as a new visitor gets it: played once through the server, checked, credited and drawn."""

from collections.abc import Iterator
from contextlib import ExitStack

import pytest

from clusterlab.content.challenges.loader import SAMPLE_SEED
from clusterlab.content.lessons import hands_on, lint
from clusterlab.content.lessons.registry import Lesson, course_folders, course_lessons, load_folder
from clusterlab.courses.models import LessonRecord
from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import challenge, missed_questions
from clusterlab.lessons.runs.task_outcomes import SOLVED
from tests.mistakes.sample import check_sample
from tests.support.browser.lesson_pictures import PICTURES
from tests.support.browser.screen_checker import LAYOUTS, ScreenChecker, open_screen_checker
from tests.support.coach_cases import check_steps
from tests.support.coaching import Call, start_coach
from tests.support.server.challenge_buttons import check_buttons_do_not_pass
from tests.support.server.courses import enroll, new_course
from tests.support.server.model_student import ModelStudent, RecordingLearner
from tools.machine import find_chromium, headless_shell

pytestmark = [pytest.mark.slow, pytest.mark.spread, pytest.mark.django_db(transaction=True)]

DRAWN_STRIDE = 9
"""Drawing all of a lesson's screens takes as long as playing it."""


@pytest.fixture(scope="module")
def player() -> Iterator[ScreenChecker | None]:
    """The real player in Chromium, if that's installed."""
    with ExitStack() as stack:
        binary = headless_shell() or find_chromium()
        yield binary and stack.enter_context(open_screen_checker(binary))


@pytest.fixture(scope="module")
def coach() -> Iterator[Call]:
    """The page's feedback rules."""
    with start_coach() as call:
        yield call


def lesson_cases():
    """Every lesson is played, and its pictures are checked. A few also get a layout to draw every screen in.

    The soak draws each lesson in all the other layouts. A case with layouts also leaves the main path: it tries
    the other solutions, the near misses, a sample of mistakes and the challenge's buttons.
    """
    for number, folder in enumerate(course_folders()):
        layouts = [] if number % DRAWN_STRIDE else [LAYOUTS[number % len(LAYOUTS)]]
        others = [each for each in LAYOUTS if each not in layouts]
        yield pytest.param(folder, layouts, id=folder.name)
        yield pytest.param(folder, others, id=f"{folder.name}-others", marks=pytest.mark.soak)


@pytest.mark.parametrize(("folder", "layouts"), list(lesson_cases()))
def test_a_new_visitor_can_finish_the_lesson(folder, layouts, player, coach, monkeypatch):
    monkeypatch.setattr(challenge, "new_seed", lambda: SAMPLE_SEED)
    lesson = course_lessons()[load_folder(folder, try_labs=False).name]
    assert [*lint.lint_lesson(lesson), *hands_on.find_problems(lesson)] == []
    student = ModelStudent(lesson, tries_alternatives=bool(layouts))
    student.client.cookies = enroll(new_course())[1].cookies

    student.take_lesson()

    assert student.problems == []
    check_every_phase_was_shown(student)
    check_credit(lesson)
    if layouts and lesson.structure.challenge_step.controls:
        check_buttons_do_not_pass(lesson, student.challenge_start)
    if layouts:
        check_sample(student.checks, student.task_starts, coach)
    check_steps(student.checks, student.task_starts, coach)
    learners = [student, *take_reviews(student)]
    if player is None:
        pytest.skip("The lesson passed, but Chromium isn't installed to draw it")
    problems = player.check(lesson.name, student.recorder.frames, learners, layouts)
    assert not problems, "\n".join(problems)


def test_every_picture_check_is_about_a_lesson_that_is_played():
    assert {each.lesson for each in PICTURES} <= course_lessons().keys()


def check_every_phase_was_shown(student: ModelStudent) -> None:
    """A new visitor only misses the reviews that have no question of their own."""
    steps = student.content.structure.steps
    empty = {f"{step.id}/recall" for step in steps if step.recall and not step.recall.right}
    assert set(student.content.positions()) - student.recorder.frames.keys() == empty


def check_credit(lesson: Lesson) -> None:
    record, steps = LessonRecord.objects.get(), lesson.structure.steps
    solved = [step.id for step in steps if step.challenge or (step.do and step.do.goal)]
    assert record.tasks == dict.fromkeys(solved, SOLVED)
    assert record.passed_at and record.completed_at
    assert record.wrong_answers.keys() == {step.id for step in steps if step.predict}


def take_reviews(student: ModelStudent) -> list[RecordingLearner]:
    """Get every review of the student's lesson: each question that they missed, and the built-in ones."""
    lesson, lessons = student.content, list(course_lessons().values())
    missed = Run.objects.get().missed
    assert missed.keys() == {step.id for step in lesson.structure.steps if step.predict}
    with_reviews = [
        (later, step)
        for later in lessons[lessons.index(lesson) + 1 :]
        for step in later.structure.steps
        if step.recall
    ]
    reviewers = []
    for number, (later, step) in enumerate(with_reviews):
        questions = [{id: True} for id in missed] if number == 0 else []
        questions += [{}] if step.recall.about.startswith(f"{lesson.name}/") else []
        if questions:
            reviewers.append(review(student, later, f"{step.id}/recall", questions))
    return reviewers


def review(
    student: ModelStudent, later: Lesson, at: str, questions: list[dict]
) -> RecordingLearner:
    learner = RecordingLearner(later)
    learner.client, learner.host = student.client, student.host
    Run.objects.filter(lesson=student.content.name).update(missed=questions[0])
    learner.start()
    assert learner.state["at"] == at
    runs = Run.objects.filter(lesson=later.name)
    # The review's picture covers the lab's, so any frame will do.
    frame = next(iter(student.recorder.frames.values()))
    for missed in questions:
        Run.objects.filter(lesson=student.content.name).update(missed=missed)
        runs.update(answers={}, recall=missed_questions.choose_question(runs.get(), later))
        name = f"review of {next(iter(missed), 'the lesson')}"
        learner.press("poll")
        learner.record(name, frame)
        learner.press("answer", choice="a")
        asked = learner.state["recall"]
        assert asked["from"]["title"] == student.content.words["en"].title
        assert asked["answers"] and asked["verdict"] and asked["after"] and asked["picture"]
        learner.record(f"{name}, answered", frame)
    learner.press("next")
    assert learner.state["at"] != at
    return learner
