"""Gradebook benchmark: the whole HTTP response at the end of a term, when every cell is filled."""

import json
import random
import statistics
import time
import urllib.request
from collections.abc import Callable
from datetime import timedelta

from tools.bench_server import Row, run_server

STUDENTS, MANY_STUDENTS = 200, 2_000
ASSIGNMENTS, MEETINGS = 30, 14
ROUNDS = 5


def fill_course(size: int) -> dict[str, str]:
    """Create a course with a term's work, and return its path and an instructor's cookie. Django must be set up."""
    from django.conf import settings

    from clusterlab.content.lessons.registry import course_lessons
    from clusterlab.content.tasks.registry import all_tasks
    from clusterlab.courses import dates, models
    from tests.support.server.courses import assign, new_course, staff_client

    dice, course, now = random.Random(size), new_course(), dates.now()
    lessons, tasks = list(course_lessons().values()), list(all_tasks().values())
    students = models.Student.objects.bulk_create(
        models.Student(
            course=course, name=f"Student {n:04}", school_id=f"2026{n:04}", signed_in_at=now
        )
        for n in range(1, size + 1)
    )
    for week in range(MEETINGS):
        meeting = course.meetings.create(title="Class", held_at=now - timedelta(weeks=week))
        present = dice.sample(students, size * 9 // 10)
        models.Attendance.objects.bulk_create(
            models.Attendance(meeting=meeting, student=each) for each in present
        )
    for number in range(1, ASSIGNMENTS + 1):
        days = 3 * (number - ASSIGNMENTS) + 2
        times = [now + timedelta(days - dice.uniform(-0.5, 5)) for _ in students]
        if number % 3 == 1:
            pair, lessons = lessons[:2], lessons[2:]
            names = [each.name for each in pair]
            assign(course, models.LESSONS, names, days, title=f"Lessons, week {number // 3 + 1}")
            models.LessonRecord.objects.bulk_create(
                models.LessonRecord(
                    student=student,
                    lesson=lesson.name,
                    completed_at=at if dice.random() < 0.98 else None,
                    tasks={step.id: "solved" for step in lesson.structure.steps if step.do},
                    wrong_answers={
                        step.id: dice.choice("ab")
                        for step in lesson.structure.steps
                        if step.predict and step.predict.right == "c" and dice.random() < 0.4
                    },
                    commands=["kubectl get pods -o wide"] * 15,
                )
                for lesson in pair
                for student, at in zip(students, times, strict=True)
            )
            continue
        kind, count = (models.TASKS, 3) if number % 15 else (models.EXAM, 12)
        chosen = {each.name: list(each.definition.checks) for each in dice.sample(tasks, count)}
        title = f"{kind.title()} {number}"
        assignment = assign(course, kind, chosen, days, title=title, late_penalty_percent=20)
        models.Submission.objects.bulk_create(
            models.Submission(
                student=student,
                assignment=assignment,
                scores={
                    name: [[share, at.timestamp()] for share in (0.5, 1)[: dice.randint(1, 2)]]
                    for name in chosen
                },
                failed_checks={
                    name: dice.sample(checks, dice.randint(0, 1)) for name, checks in chosen.items()
                },
                is_finished=True,
            )
            for student, at in zip(students, times, strict=True)
        )
        models.Adjustment.objects.bulk_create(
            models.Adjustment(student=each, assignment=assignment, points=8, note="Regraded")
            for each in dice.sample(students, size // 50)
        )
    session = staff_client(course).cookies[settings.SESSION_COOKIE_NAME]
    return {"path": course.url, "cookie": f"{session.key}={session.value}"}


def measure_gradebook(row: Callable[..., Row]) -> list[Row]:
    """Measure how long the gradebook takes to open, and how that grows with the number of students."""
    medians = []
    with run_server(workers=0) as house:
        for size in (STUDENTS, MANY_STUDENTS):
            code = f"import json, {__name__} as bench; print(json.dumps(bench.fill_course({size})))"
            course = json.loads(house.run(code))
            request = urllib.request.Request(
                house.url(course["path"]), None, {"Cookie": course["cookie"]}
            )
            medians.append(statistics.median(_time_page(request) for _ in range(ROUNDS)))
    few, many = medians
    return [
        row(f"Open a gradebook: {STUDENTS} students, {ASSIGNMENTS} assignments", few, "s", 1.0),
        row(f"Open a gradebook: {MANY_STUDENTS:,} students", many, "s", None),
        row(
            f"Open a gradebook: {MANY_STUDENTS:,} students against {STUDENTS}",
            many / few,
            "times",
            10.0,
        ),
    ]


def _time_page(request: urllib.request.Request) -> float:
    began = time.perf_counter()
    with urllib.request.urlopen(request) as response:
        page = response.read().decode()
    seconds = time.perf_counter() - began
    assert page.count("/grades/") >= STUDENTS * ASSIGNMENTS, "the gradebook is missing cells"
    return seconds
