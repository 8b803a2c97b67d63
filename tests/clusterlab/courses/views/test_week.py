"""This week: the page that a course opens on."""

import re
from datetime import timedelta

import pytest

from clusterlab.courses import dates
from clusterlab.courses.models import ASSISTANT, LESSONS, Adjustment
from tests.support.server.assignments import Planner
from tests.support.server.courses import assign, enroll, staff_client
from tests.support.server.grades import read
from tests.support.server.html_forms import read_forms

pytestmark = pytest.mark.django_db


def planned(days_ago: int) -> Planner:
    plan = Planner()
    today = dates.now().astimezone(plan.course.zone).date()
    return plan.start(str(today - timedelta(days_ago)), edition=2)


@pytest.mark.parametrize(("days_ago", "week"), [(-30, 1), (0, 1), (17, 3), (400, 15)])
def test_a_course_opens_on_the_nearest_week(days_ago: int, week: int) -> None:
    plan = planned(days_ago)
    assert f'href="{plan.course.week_url}"' in plan.client.get("/teach/courses").text
    assert f"<h2>Week {week} " in plan.client.get(plan.course.week_url).text


def test_week_3_is_three_clicks_from_signing_in_before_the_term() -> None:
    plan = planned(-30)
    course = re.search(r'href="([^"]+)"><b>Cloud Computing', plan.client.get("/teach").text)[1]
    week = re.search(r'href="([^"]+)"[^>]*"Week 3"', plan.client.get(course).text)[1]
    page = plan.client.get(course + week).text
    url, data = next(each for each in read_forms(page, course) if each[0] == "/teach")
    what = re.search(r'form="open" name="what" value="([^"]+)"', page)[1]

    assert plan.client.post(url, data | {"what": what}).url.endswith("/console")

    assert what == "lesson:nobody-left-to-decide"
    assert plan.course.meetings.get().room_id in plan.client.get(course).text
    notes = re.search(r'href="([^"]+)">Speaker notes', page)[1]
    for text in (page, plan.client.get(notes).text):
        assert 'href="/replay/scene-consensus/share">Slides' in text


def test_an_assignment_created_from_a_later_week_lands_in_that_week() -> None:
    plan = planned(10)
    week = f"{plan.course.week_url}?n=5"
    link = re.search(r'href="([^"]+)">New assignment', plan.client.get(week).text)[1]
    forms = read_forms(plan.client.get(link).text, link)
    url, data = next(each for each in forms if "due_day" in each[1])

    plan.client.post(url, data | {LESSONS: ["debug-a-pod"], "title": "Extra"}, follow=True)

    shown_in = [n for n in range(1, 8) if "Extra" in read(plan.client, f"{week[:-1]}{n}")]
    assert shown_in == [5]
    assert plan.client.get(f"{link[:-10]}9999-12-31").status_code == 200


def test_it_says_who_has_done_the_work_that_is_open() -> None:
    plan = Planner()
    work = assign(plan.course, due_in_days=21, opens_at=dates.now() - timedelta(14))
    assign(plan.course, due_in_days=30, title="Later")
    assign(plan.course, LESSONS, ["debug-a-pod", "gone"], due_at=None)
    mina, _, excused = (enroll(plan.course, name)[0] for name in ("Mina", "Sam", "Lee"))
    Adjustment.objects.create(student=mina, assignment=work, points=10)
    Adjustment.objects.create(student=excused, assignment=work, is_excused=True)

    page = read(plan.client, plan.course.week_url)

    assert "1 done, 0 started, 1 not started Not started: Sam Done: Mina" in page
    assert "Later" not in page and "Ship it" in page and "Lesson 14" not in page


def test_an_assistant_gets_the_notes_but_cannot_teach() -> None:
    course = planned(0).course
    page = staff_client(course, ASSISTANT).get(course.week_url).text
    assert ">Speaker notes" in page and 'value="lesson:' not in page


@pytest.mark.parametrize("number", ["16", "0", "soon"])
def test_an_unknown_week_is_refused(number: str) -> None:
    plan = planned(0)
    page = plan.client.get(plan.course.week_url, {"n": number})
    assert page.status_code == 404 and "no such week" in page.text


def test_an_empty_course_offers_the_plan() -> None:
    plan = Planner()
    assert "Start from the 15-week plan" in plan.client.get(plan.course.week_url).text
