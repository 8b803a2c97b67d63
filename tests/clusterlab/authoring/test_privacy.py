"""Who can assign and start an authored task."""

import pytest

from clusterlab.authoring import limits
from clusterlab.courses.assignments import assigned_work
from clusterlab.courses.assignments.forms import AssignmentForm
from clusterlab.courses.lifecycle.creation import copy_course
from clusterlab.courses.lifecycle.retention import forget_courses
from clusterlab.courses.models import ASSISTANT, Staff
from tests.support.server.author import DEFINITION, Author
from tests.support.server.courses import assign, enroll

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def author():
    author = Author()
    author.upload()
    return author


def may_assign(course, task):
    """The LMS's picker uses this form too."""
    return (
        "tasks" not in AssignmentForm({"kind": "tasks", "tasks": [task.name]}, course=course).errors
    )


def test_only_the_courses_that_its_author_teaches_offer_a_task(author):
    task, other = author.task, Author()
    Staff.objects.create(course=other.course, user=task.author, role=ASSISTANT)
    assert may_assign(author.course, task) and not may_assign(other.course, task)
    for url in ("/tasks", "/teach/tasks", f"{other.course.url}/assignments/new?task={task.name}"):
        assert task.title not in other.client.get(url).content.decode()
    assert (
        other.client.post("/tasks/start", {"mode": "practice", "task": task.name}).status_code
        == 404
    )
    other.client.post("/teach/tasks/copy", {"task": task.name})
    assert other.task is None


def test_a_task_that_never_passed_cannot_be_assigned():
    author = Author()
    author.upload({"task.yaml": DEFINITION})
    assert not may_assign(author.course, author.task)


def test_a_colleague_cannot_take_a_task_along_by_copying_the_course(author):
    items = [author.task.name, "fix-a-service"]
    assign(author.course, items=items)
    colleague = Author().course.staff.get().user
    assert (
        copy_course(author.task.author, author.course, "Next", 0).assignments.get().items == items
    )
    assert copy_course(colleague, author.course, "Mine", 0).assignments.get().items == items[1:]


def test_an_edit_only_reaches_new_attempts(author):
    name = author.task.name
    homework = assign(author.course, items=[name])
    early = assigned_work.start(enroll(author.course)[0], homework, name)
    author.edit({"task.yaml": DEFINITION.replace("points: 2", "points: 5")})
    late = assigned_work.start(enroll(author.course)[0], homework, name)
    assert [each.tasks.get().task.points for each in (early, late)] == [2, 5]


def test_a_deleted_task_can_be_restored_and_stays_while_it_is_assigned(author, monkeypatch):
    task = author.task
    author.client.post(f"{task.url}/delete")
    forget_courses()
    assert not may_assign(author.course, task)
    author.client.post(f"{task.url}/restore")
    assert may_assign(author.course, task)

    homework = assign(author.course, items=[task.name])
    author.client.post(f"{task.url}/delete")
    monkeypatch.setattr(limits, "DELETED_TASK_KEPT_DAYS", -1)
    forget_courses()
    assert assigned_work.start(enroll(author.course)[0], homework, task.name)
    homework.delete()
    forget_courses()
    assert author.task is None
