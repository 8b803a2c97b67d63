"""Moving a due date into the past or removing a task asks first, once students have started the work."""

import html
import re

import pytest

from clusterlab.courses.models import LESSONS, TASKS
from tests.support.server.assignments import Learner
from tests.support.server.courses import assign, enroll, new_course, staff_client

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def move(learner, due_at):
    assignment = learner.assignment
    row = {"title": "Homework", "category": TASKS, "points": "10", "opens_at": "", "due_at": due_at}
    form = {f"{assignment.pk}-{name}": value for name, value in row.items()}
    response = staff_client(assignment.course).post(f"{assignment.course.url}/plan", form)
    assignment.refresh_from_db()
    return response


def test_a_mistyped_year_is_only_saved_once_it_is_confirmed():
    learner = Learner().start()
    assignment, due_at = learner.assignment, learner.assignment.due_at

    question = move(learner, "2021-01-05T23:59")

    assert "Jan 5, 2021, 11:59 PM, which is in the past" in question.text
    assert "1 student has started it." in question.text
    assert assignment.due_at == due_at

    fields = re.findall(r'type="hidden" name="(.+?)" value="(.*?)"', question.text)
    form = {name: html.unescape(value) for name, value in fields}
    question.client.post(f"{assignment.course.url}/plan", form)
    assignment.refresh_from_db()

    assert assignment.due_at.year == 2021
    log = question.client.get(f"{assignment.course.url}/log").text
    assert re.search(rf"from \w+, \w+ \d+, {due_at.year}, .* to Tue, Jan 5, 2021", log)
    assert move(learner, "2021-02-05T23:59").status_code == 302


def test_work_that_nobody_has_started_can_be_moved_without_a_question():
    learner = Learner()

    assert move(learner, "2021-01-05T23:59").status_code == 302
    assert learner.assignment.due_at.year == 2021


@pytest.mark.parametrize("page", ["plan", "assignments/{pk}"])
def test_a_started_lesson_asks_too_and_cancel_keeps_the_edits(page):
    course, lessons = new_course(), ["a-node-dies", "project"]
    work, client = assign(course, LESSONS, lessons), staff_client(course)
    for name in ("Ana", "Ben"):
        student = enroll(course, name)[0]
        for lesson in lessons:
            student.lesson_records.create(lesson=lesson)
    form = {"title": "Reading", "category": LESSONS, "points": "120"}
    if page == "plan":
        form |= {"opens_at": "", "due_at": "2021-01-05T23:59"}
        form = {f"{work.pk}-{name}": value for name, value in form.items()}
    else:
        form |= {"kind": LESSONS, "lessons": lessons, "due_day": "2021-01-05"}
    url = f"{course.url}/{page.format(pk=work.pk)}"

    question = client.post(url, form).text
    assert "2 students have started it." in question and 'name="cancel"' in question
    shown = client.post(url, form | {"cancel": ""})

    assert shown.status_code == 200 and "Save anyway" not in shown.text
    assert 'value="120"' in shown.text and 'value="2021-01-05' in shown.text
    assert course.assignments.values_list("points", "due_at").get() == (10, work.due_at)


def test_removing_a_task_asks_first_if_someone_has_a_score_in_it():
    course, tasks = new_course(), ["deploy-an-app", "fix-a-service", "expose-an-app"]
    work, client = assign(course, TASKS, tasks), staff_client(course)
    work.submissions.create(student=enroll(course)[0], scores={"fix-a-service": [[1, 0]]})

    def keep(names, **answer):
        form = {"kind": TASKS, "tasks": names, **answer}
        return client.post(f"{course.url}/assignments/{work.pk}", form)

    assert keep(tasks[:2]).status_code == 302
    question = keep(tasks[:1]).text
    assert "their grades may change" in question
    assert course.assignments.get().items == tasks[:2]

    keep(tasks[:1], confirmed_exams=re.search(r'"confirmed_exams" value="(.+?)"', question)[1])
    log = client.get(f"{course.url}/log").text
    assert "from (Deploy an app, Fix a Service) to (Deploy an app)" in log
