"""The sample plan's laws."""

from statistics import fmean

import pytest

from clusterlab.content.lessons.parts import PARTS
from clusterlab.content.lessons.registry import course_lessons
from clusterlab.content.sheets.generator import class_minutes
from clusterlab.content.tasks.registry import all_tasks
from clusterlab.courses.models import EXAM, LESSONS
from clusterlab.courses.plan import sample
from clusterlab.courses.plan.agenda import Agenda
from tests.support.server.assignments import Planner
from tests.support.server.html_forms import read_forms

pytestmark = pytest.mark.django_db


@pytest.fixture
def agenda() -> Agenda:
    """The plan that the form creates."""
    plan = Planner()
    forms = read_forms(plan.client.get(plan.url).text, plan.url)
    url, data = next((url, data) for url, data in forms if url.endswith("/plan/sample"))
    plan.client.post(url, data | {"start": ["2090-02-06"]})
    plan.course.refresh_from_db()
    return Agenda(plan.course)


def test_it_teaches_every_required_lesson_in_order_in_weeks_of_similar_length(
    agenda: Agenda,
) -> None:
    weeks = [lessons for index in agenda.indexes if (lessons := agenda.lessons(index))]
    required = [each for each in course_lessons().values() if not each.part or each.part.shop_job]
    minutes = [sum(map(class_minutes, lessons)) for lessons in weeks]

    assert [each for lessons in weeks for each in lessons] == required
    assert minutes == [pytest.approx(fmean(minutes), rel=0.3)] * len(weeks)


def test_exams_and_homework_only_test_what_has_been_taught(agenda: Agenda) -> None:
    needs = {name: {task.definition.lesson} for name, task in all_tasks().items()}
    for part in filter(lambda each: each.shop_job, PARTS):
        needs[part.shop_job] = {
            each.name for each in course_lessons().values() if each.part == part
        }
    taught, assigned = set(), set()
    for index in agenda.indexes:
        # An exam opens as its week's class begins.
        earlier, taught = taught, taught | {each.name for each in agenda.lessons(index)}
        for work in agenda.work(index):
            assigned |= set(work.items)
            if work.kind == EXAM:
                assert all(needs[name] <= earlier for name in work.items), work
            elif work.kind != LESSONS:
                assert all(needs[name] <= taught for name in {*work.items} - {*work.alerts}), work

    assert assigned >= {each.shop_job for each in PARTS if each.shop_job}
    named = (f"{each.lessons} {each.tasks} {each.exam}" for each in sample.WEEKS)
    assert assigned == set(" ".join(named).split())
