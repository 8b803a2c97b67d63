"""A course from an LMS takes the time zone of its instructor's browser."""

from datetime import UTC, datetime
from importlib import import_module

import pytest
from django.apps import apps
from django.test import Client

from clusterlab.courses.models import Assignment, Course
from clusterlab.lti.models import Context
from tests.support.server.fake_lms import INSTRUCTOR, LEARNER, LTI, hidden

SEOUL = "Asia/Seoul"


def open_window(lms, zone, role=INSTRUCTOR, **more):
    ticket = hidden(lms.launch(role[-10:], role, **more), "ticket")
    Client().post("/lti/open", {"ticket": ticket, "time_zone": zone})
    return Course.objects.get().time_zone


def test_the_first_due_date_is_in_the_pickers_time_zone(lms):
    first = lms.open_picker()
    assert 'name="time_zone"' in first.text
    ticket = {"ticket": hidden(first, "ticket")}

    second = Client().post("/lti/pick", ticket | {"time_zone": SEOUL})
    fields = {
        "kind": "lessons",
        "lessons": "container-or-virtual-machine",
        "due_day": "2040-03-04",
        "due_time": "23:59",
    }
    Client().post("/lti/pick", ticket | fields)

    assert "Times are in Korean Standard Time" in second.text
    assert Assignment.objects.get().due_at == datetime(2040, 3, 4, 14, 59, tzinfo=UTC)
    assert 'name="time_zone"' not in lms.open_picker().text


def test_the_picker_asks_only_once_for_a_zone_that_is_unknown(lms):
    ticket = hidden(lms.open_picker(), "ticket")

    page = Client().post("/lti/pick", {"ticket": ticket, "time_zone": "Etc/Unknown"})

    assert page.status_code == 200 and 'name="time_zone"' not in page.text
    assert Course.objects.get().time_zone == "UTC"


def test_the_first_instructor_to_open_the_course_decides(lms):
    assert open_window(lms, "Europe/Paris", LEARNER) == "UTC"
    assert open_window(lms, SEOUL) == SEOUL

    Course.objects.update(time_zone="UTC")

    assert open_window(lms, SEOUL) == "UTC"


def test_a_launch_in_its_own_window_sends_the_zone_when_the_instructor_continues(lms):
    browser, ticket = Client(), hidden(lms.launch("Instructor 01", INSTRUCTOR), "ticket")
    page = browser.post("/lti/open", {"ticket": ticket}, follow=True)

    browser.post("/lti/continue", {"ticket": hidden(page, "ticket"), "time_zone": SEOUL})

    assert Course.objects.get().time_zone == SEOUL


@pytest.mark.parametrize("zone", ["UTC", "Europe/Paris"])
def test_the_custom_parameter_outranks_the_browser(lms, zone):
    assert open_window(lms, SEOUL, **{f"{LTI}/claim/custom": {"timezone": zone}}) == zone


@pytest.mark.parametrize(("before", "after"), [("UTC", SEOUL), ("Europe/Paris", "Europe/Paris")])
def test_an_existing_course_changes_only_if_it_is_still_in_utc(lms, before, after):
    lms.launch("Student 01", LEARNER)
    Course.objects.update(time_zone=before)
    Context.objects.update(needs_time_zone=False)

    import_module("clusterlab.lti.migrations.0007_zeros_and_time_zones").fill(apps, None)

    assert open_window(lms, SEOUL) == after
