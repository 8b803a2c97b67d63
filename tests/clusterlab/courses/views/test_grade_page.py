"""The page for one student's grade, and the changes that instructors make there."""

from datetime import timedelta
from urllib.parse import urlparse

import pytest

from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.tasks.check_text import describe_checks
from clusterlab.courses.grades import lesson_rules, scoring
from clusterlab.courses.models import (
    ASSISTANT,
    EXAM,
    LESSONS,
    Adjustment,
    AssignedAttempt,
    Change,
    LessonRecord,
    Submission,
)
from clusterlab.lessons.models import Run
from clusterlab.runtime.labs import lifecycle
from clusterlab.runtime.models import Lab, Link
from clusterlab.runtime.storage import archive
from simulation.lab import queries
from tests.support.server.candidate import Candidate, run_jobs
from tests.support.server.courses import assign, enroll, new_course, staff_client
from tests.support.server.grades import LESSON, read, submit, words

pytestmark = pytest.mark.django_db(transaction=True)


class Cell:
    def __init__(self, *kind, **more):
        self.course = new_course()
        self.student, self.browser = enroll(self.course)
        self.assignment = assign(self.course, *kind, **more)
        self.url = f"{self.course.url}/grades/{self.student.id}/{self.assignment.id}"
        self.client = staff_client(self.course)

    @property
    def grade(self):
        return scoring.load_grade(self.student, self.assignment)

    def post(self, action, **form):
        return self.client.post(f"{self.url}/{action}", form)

    def open_copy(self, item):
        """Open the student's cluster as an assistant."""
        assistant = staff_client(self.course, ASSISTANT)
        url = assistant.post(f"{self.url}/cluster", {"item": item})["Location"]
        page = assistant.get(url).text
        assert "Copy of Student 01’s cluster" in page and f'href="{self.url}"' in page
        assert "Student 01" not in staff_client(new_course()).get(url).text
        return Lab.objects.get(id=urlparse(url).path.split("/")[-1])


def output(lab, line):
    universe = archive.restore(lab).universe
    universe.advance(universe.now + 2_000)
    return queries.answer(universe, {"ask": "line", "line": line})["stdout"]


def test_an_override_is_logged_once_and_can_be_removed():
    cell = Cell()
    submit(cell.student, cell.assignment, 0.5)
    for _ in range(2):
        cell.post("override", points="8.5", note="<b>Regraded</b>")
    assert cell.grade.points == 8.5
    page = read(cell.client, cell.url)
    assert page.count("from 5 to 8.5.") == 1
    assert "<b>Regraded</b>" in page
    assert "0.5 / 1 · Fix a Service" in page
    cell.post("override", remove="")
    assert (cell.grade.points, Adjustment.objects.get().note) == (5, "")
    assert "removed the override of Student 01’s grade" in read(cell.client, cell.url)


def test_bad_input_is_explained_and_kept():
    cell = Cell()
    for action, form, message in [
        *(
            ("override", {"points": each, "note": "Kept"}, "from 0 to 10.")
            for each in ("nan", "11", "-1")
        ),
        ("override", {"points": "7.25", "note": " "}, "Write a note"),
        ("override", {"points": "7.25", "note": "a\0"}, "can’t be saved"),
        ("override", {"points": "7.25", "note": "a" * 2001}, "Shorten the note"),
        ("extension", {"due_at": "soon"}, "Enter a date and a time."),
        ("extension", {"due_at": "0001-01-01T00:00"}, "after the assignment’s due date"),
        ("extension", {"due_at": "9999-12-31T23:59"}, "Check the year."),
    ]:
        response = cell.post(action, **form)
        assert response.status_code == 400
        assert message in response.text
        assert all(each in response.text for each in form.values())
    assert not Change.objects.exists()


def test_an_extension_is_in_the_course_time_zone():
    cell = Cell(due_in_days=-1)
    later = (cell.assignment.due_at + timedelta(3)).replace(second=0, microsecond=0)
    typed = f"{later.astimezone(cell.course.zone):%Y-%m-%dT%H:%M}"
    cell.post("extension", due_at=typed)
    assert (cell.grade.due_at, cell.grade.state) == (later, scoring.NOT_STARTED)
    assert f'value="{typed}"' in cell.client.get(cell.url).text
    cell.post("extension", remove="")
    assert (cell.grade.state, Change.objects.count()) == (scoring.MISSING, 2)


def test_excusing_can_be_undone():
    cell = Cell()
    cell.post("excuse")
    assert cell.grade.state == scoring.EXCUSED
    cell.post("excuse", remove="")
    assert (cell.grade.state, Change.objects.count()) == (scoring.NOT_STARTED, 2)


def test_a_retake_reopens_the_exam_and_is_logged_once():
    cell = Cell(EXAM)
    submit(cell.student, cell.assignment, 0.4)
    cell.post("retake")
    cell.post("retake")
    assert (cell.grade.points, cell.grade.state) == (4, scoring.DONE)
    assert not cell.student.submissions.get().is_finished
    assert read(cell.client, cell.url).count("The previous grade was 4.") == 1


def test_a_retake_warns_that_an_override_still_counts():
    cell = Cell(EXAM)
    submit(cell.student, cell.assignment, 0.4)
    cell.post("override", points="7", note="Oral exam")
    cell.post("retake")
    page = read(cell.client, cell.url)
    assert "until you remove the override" in page and "The previous grade was 7." in page
    rules = read(cell.browser, f"/courses/{cell.course.id}/assignments/{cell.assignment.id}")
    assert "won’t change it automatically" in rules


def test_assistants_only_read_and_other_courses_see_nothing():
    cell, other = Cell(), Cell()
    assistant = staff_client(cell.course, ASSISTANT)
    assert "Save override" not in read(assistant, cell.url)
    for action in ("override", "excuse", "extension", "retake"):
        assert assistant.post(f"{cell.url}/{action}").status_code == 403
    for student, assignment in (
        (cell.student.id, other.assignment.id),
        (other.student.id, cell.assignment.id),
        (10**30, 1),
    ):
        assert (
            other.client.get(f"{other.course.url}/grades/{student}/{assignment}").status_code == 404
        )


def test_previous_and_next_follow_the_roster():
    cell = Cell()
    first = enroll(cell.course, "Student 00")[0]
    page = cell.client.get(cell.url).text
    assert f'rel="prev" href="{cell.course.url}/grades/{first.id}/' in page
    assert 'rel="next"' not in page


def test_a_task_shows_its_variant_and_opens_copies_of_its_cluster():
    cell = Cell()
    learner = Candidate(client=cell.browser).open()
    submission = Submission.objects.create(student=cell.student, assignment=cell.assignment)
    AssignedAttempt.objects.create(attempt=learner.attempt, submission=submission)
    learner.run("kubectl create namespace mine")
    row = learner.row
    during = cell.open_copy(row.pk)
    assert during != row.lab
    assert "mine" in output(during, "kubectl get namespaces")
    learner.act("submit")
    run_jobs("tasks")
    page = cell.client.get(cell.url).text
    assert row.link_id not in page
    assert f"Get the {row.task.variables['app']} Service" in words(page)
    assert "".join(
        each[1] for each in describe_checks(learner.row.task, learner.row.grade, "en")[0]["found"]
    ) in words(page)
    assert "mine" in output(cell.open_copy(row.pk), "kubectl get namespaces")
    assert Cell().post("cluster", item=row.pk)["Location"].startswith("/teach/courses/")


def test_a_lesson_shows_who_solved_each_goal_and_opens_a_copy():
    cell = Cell(LESSONS, [LESSON, "removed-lesson"])
    cell.post("cluster", item=LESSON)
    assert "There’s no saved cluster to open." in read(cell.client, cell.url)
    lesson = all_lessons()[LESSON]
    goals = [each.id for each in lesson_rules.graded_steps(lesson, lesson).values()]
    link = lifecycle.open_lab()
    Run.objects.create(person=cell.student.person, lesson=LESSON, link=link, step=goals[0])
    outcomes = {goals[0]: "solved", goals[1]: "solution"}
    work = {"tasks": outcomes, "commands": ["kubectl get svc"]}
    LessonRecord.objects.update_or_create(student=cell.student, lesson=LESSON, defaults=work)
    page = read(cell.client, cell.url)
    for text in (
        "Solved by the student",
        "Skipped or solved with the “Do it” hint",
        "kubectl get svc",
    ):
        assert text in page
    copy = cell.open_copy(LESSON)
    assert copy != link.lab
    assert output(copy, "kubectl get pods -A") == output(link.lab, "kubectl get pods -A")
    assert Link.objects.filter(lab=link.lab).count() == 3


def test_a_new_password_revokes_every_link_to_a_copy():
    cell = Cell(LESSONS, [LESSON])
    cell.student.person.runs.create(lesson=LESSON, link=lifecycle.open_lab())
    lab = cell.open_copy(LESSON)
    urls = [f"/lab/{lab.id}?k={link.secret}" for link in lab.links.all()]
    assert {cell.browser.get(url).status_code for url in urls} == {200}

    user = cell.course.staff.get(role=ASSISTANT).user
    user.set_password("the new passphrase")
    user.save()

    assert {cell.browser.get(url).status_code for url in urls} == {404}
