"""Creating, changing, copying and deleting courses."""

from datetime import datetime, timedelta

import pytest
from django.conf import settings as site_settings

from clusterlab.celery import app
from clusterlab.courses import dates, limits
from clusterlab.courses.lifecycle import retention
from clusterlab.courses.models import ASSISTANT, INSTRUCTOR, Adjustment, Course, Meeting
from tests.support.server.courses import assign, enroll, new_course, staff_client

pytestmark = pytest.mark.django_db
DAY_S = 86_400


@pytest.fixture
def course():
    return new_course(time_zone="America/New_York")


@pytest.fixture
def instructor(course):
    return staff_client(course)


def test_the_list_shows_only_the_accounts_courses(course):
    new_course("Databases")
    enroll(course), enroll(course, "Student 02"), staff_client(course)
    page = staff_client(course, ASSISTANT).get("/teach/courses").text
    assert "Teaching assistant · 2 students" in page and "Databases" not in page


def test_a_double_click_creates_one_course(instructor):
    fields = {"title": " Cloud\n101 ", "time_zone": "Asia/Seoul"}
    urls = {instructor.post("/teach/courses", fields).url for _ in range(2)}
    created = Course.objects.get(title="Cloud 101", time_zone="Asia/Seoul")
    assert urls == {f"{created.url}/people"}
    assert created.staff.get().role == INSTRUCTOR


@pytest.mark.parametrize("fields", [{"title": " "}, {"title": "\0"}, {"time_zone": "Mars/Base"}])
def test_a_bad_title_or_time_zone_is_refused(instructor, fields):
    response = instructor.post("/teach/courses", {"title": "A", "time_zone": "UTC"} | fields)
    assert list(response.context["form"].errors) == list(fields)
    assert Course.objects.count() == 1


def test_an_account_has_a_limited_number_of_courses(course, instructor, monkeypatch):
    monkeypatch.setattr(limits, "COURSES_PER_ACCOUNT_MAX", 1)
    for url in ("/teach/courses", f"{course.url}/copy"):
        assert "maximum number" in instructor.post(url, {"title": "A", "time_zone": "UTC"}).text


def test_settings_and_the_join_link_can_be_changed(course, instructor):
    old_secret = course.join_secret
    instructor.post(f"{course.url}/settings", {"title": "Renamed", "time_zone": "Europe/Paris"})
    instructor.post(f"{course.url}/settings/join-link")
    course.refresh_from_db()
    assert (course.title, course.time_zone, course.is_open) == ("Renamed", "Europe/Paris", False)
    page = instructor.get(f"{course.url}/settings").text
    assert course.join_secret in page and old_secret not in page


def test_a_copy_keeps_local_times_across_daylight_saving_time(course, instructor):
    def local(*parts):
        return datetime(*parts, tzinfo=course.zone)

    assign(course, opens_at=local(2027, 1, 4, 9), due_at=local(2027, 1, 8, 23, 59), minutes=5)
    assign(course, due_at=local(2027, 4, 2, 23, 59))
    assign(course, due_at=None)
    enroll(course), staff_client(course), Meeting.objects.create(course=course, title="Week 1")
    url = f"{course.url}/copy"
    for day in ("", "2099-12-31"):
        assert instructor.post(url, {"title": "Fall", "first_day": day}).status_code == 400
    for _ in range(2):
        instructor.post(url, {"title": course.title, "first_day": "2027-09-03"})
    copy = Course.objects.exclude(pk=course.pk).get()
    assert list(copy.assignments.values_list("opens_at", "due_at", "minutes")) == [
        (local(2027, 8, 30, 9), local(2027, 9, 3, 23, 59), 5),
        (None, local(2027, 11, 26, 23, 59), 0),
        (None, None, 0),
    ]
    assert (copy.students.count(), copy.meetings.count(), copy.staff.count()) == (0, 0, 1)
    assert copy.join_secret != course.join_secret and course.assignments.count() == 3


def test_deleting_needs_the_title(course, instructor):
    url = f"{course.url}/delete"
    assert "nothing was deleted" in instructor.post(url, {"confirmation": "Cloud"}).text
    assert (
        staff_client(course, ASSISTANT).post(url, {"confirmation": course.title}).status_code == 403
    )
    assert instructor.post(url, {"confirmation": course.title}).url == "/teach/courses"
    instructor.post(f"{course.url}/erase", {"confirmation": "Cloud"})
    assert Course.objects.get().deleted_at
    instructor.post(f"{course.url}/erase", {"confirmation": course.title})
    assert not Course.objects.exists()


def test_retention_counts_from_the_last_visit_due_date_or_extension(clock, settings):
    settings.COURSES_KEPT_DAYS = 10
    _, visited, due, extended = map(new_course, ("idle", "visited", "due", "extended"))
    assign(due, due_in_days=4)
    Adjustment.objects.create(
        student=enroll(extended)[0],
        assignment=assign(extended, due_in_days=0),
        due_at=dates.now() + timedelta(6),
    )
    clock.advance(2 * DAY_S)
    staff_client(visited).get(f"{visited.url}/settings")
    clock.advance(7 * DAY_S)
    titles = ["idle", "visited", "due", "extended"]
    for deleted in range(5):
        retention.forget_courses()
        assert set(Course.objects.values_list("title", flat=True)) == set(titles[deleted:])
        clock.advance(2 * DAY_S)


@pytest.mark.parametrize("days", [0, 10**12])
def test_courses_can_be_kept_forever(course, instructor, clock, settings, days):
    settings.COURSES_KEPT_DAYS = days
    clock.advance(5_000 * DAY_S)
    retention.forget_courses()
    assert "kept until an instructor deletes it" in instructor.get(f"{course.url}/settings").text


def test_the_cleanup_is_scheduled():
    task = app.tasks[site_settings.CELERY_BEAT_SCHEDULE["forget-courses"]["task"]]
    assert task.name == retention.forget_courses.name


def test_a_copy_is_offered_a_new_title():
    course = new_course("Cloud")
    assert 'value="Cloud (new term)"' in staff_client(course).get(f"{course.url}/copy").text
