"""A grade column shows its activity's scores, whatever an instructor does to the activity in Moodle."""

from importlib import import_module

import pytest
from django.apps import apps

from clusterlab.courses.models import Adjustment, Course, Student
from clusterlab.lti import jobs, limits, score_sender
from clusterlab.lti.models import Context, Link, Member, Score
from tests.support.server.courses import assign, staff_client
from tests.support.server.fake_lms import INSTRUCTOR, LEARNER

pytestmark = pytest.mark.slow
DELETED = {"status": 404, "reason": "Not Found: Grade item 7 doesn't exist", "request": {}}


@pytest.fixture
def course(lms):
    for sub in ("Ann", "Ben", "Cho"):
        lms.launch(sub, LEARNER)
    return Course.objects.get()


def grade(assignment, name, **values):
    student = Student.objects.get(name=name)
    Adjustment.objects.update_or_create(student=student, assignment=assignment, defaults=values)


def graded(course, **points):
    assignment = assign(course)
    for name, value in points.items():
        grade(assignment, name, points=value)
    return assignment


def open_activity(lms, key, **more):
    lms.launch("Instructor 01", INSTRUCTOR, key=key, **more)
    jobs.work()


def save_activity(lms, key):
    lms.columns = [{"id": f"{lms.url}/columns/a1", "resourceId": key}]


def wait(clock):
    clock.advance(limits.RETRY_S_MAX)
    jobs.work()


def tab(course):
    return staff_client(course).get(f"{course.url}/lms").text


def press(course, button):
    staff_client(course).post(f"{course.url}/lms/{button}")
    jobs.work()


@pytest.mark.parametrize("is_opened", [True, False])
def test_other_content_replaces_the_scores_that_clusterlab_sent(lms, course, clock, is_opened):
    old = graded(course, Ann=2.5, Ben=1)
    old_key = lms.pick(old)
    open_activity(lms, old_key)
    key = lms.pick(graded(course, Ben=4))

    if is_opened:
        open_activity(lms, key)
    else:
        save_activity(lms, key)
        jobs.work()
    grade(old, "Cho", points=3)
    wait(clock)

    assert lms.cells() == {"Ann": None, "Ben": 4}
    first, second = (each["timestamp"] for each in lms.scores if each["userId"] == "Ben")
    assert first < second
    assert "Sent: 1 · Waiting: 0" in tab(course) and "No grade column" not in tab(course)
    open_activity(lms, old_key)
    assert lms.cells() == {"Ann": 2.5, "Ben": 1, "Cho": 3}


def test_a_claimed_score_does_not_reach_a_column_that_has_other_content_by_now(lms, course):
    old = graded(course)
    open_activity(lms, lms.pick(old))
    grade(old, "Ann", points=2)
    claimed = score_sender.claim()
    open_activity(lms, lms.pick(graded(course)))

    score_sender.send(claimed)

    assert lms.scores == []


def test_a_column_that_keeps_an_old_key_stays_with_the_newer_content(lms, course, clock):
    old_key = lms.pick(graded(course, Ann=1))
    open_activity(lms, lms.pick(graded(course, Ann=2)))

    save_activity(lms, old_key)
    wait(clock)

    assert lms.points() == [2]


def test_existing_scores_wait_until_the_activity_is_saved(lms, course, clock):
    key = lms.pick(graded(course, Ann=3))
    jobs.work()
    wait(clock)
    assert "Sent: 0 · Waiting: 1 " in tab(course)

    save_activity(lms, key)
    wait(clock)

    assert lms.cells() == {"Ann": 3}


def test_an_abandoned_selection_leaves_the_tab_but_still_works(lms, course, clock):
    key = lms.pick(graded(course, Ann=3))
    jobs.work()
    assert "Not opened from the LMS yet" in tab(course)
    Link.objects.update(lookup_tries=limits.LOOKUP_TRIES_MAX - 1)

    wait(clock)

    assert "Not opened from the LMS yet" not in tab(course) and "Waiting: 0" in tab(course)
    open_activity(lms, key)
    assert lms.cells() == {"Ann": 3}


@pytest.mark.parametrize("has_new_score", [True, False])
def test_a_deleted_activity_leaves_the_tab(lms, course, has_new_score):
    assignment = graded(course)
    key = lms.pick(assignment)
    open_activity(lms, key)
    press(course, "sync")
    assert "Connected to a grade column" in tab(course)
    lms.statuses, lms.error = {"/a1": 404, "/a1/scores": 404}, DELETED

    if has_new_score:
        grade(assignment, "Ann", points=3)
        jobs.work()
    else:
        press(course, "sync")

    assert "Connected to a grade column" not in tab(course) and "Failed: 0" in tab(course)
    lms.statuses = {}
    open_activity(lms, key)
    assert "Connected to a grade column" in tab(course)


def test_an_lms_that_finds_nothing_keeps_its_columns_and_is_quoted_without_json(lms, course):
    key = lms.pick(graded(course, Ann=3))
    lms.statuses, lms.error = dict.fromkeys(("/a1", "/a1/scores", key), 404), DELETED

    open_activity(lms, key)

    assert "Connected to a grade column" in tab(course)
    assert "(HTTP 404 Not Found: Grade item 7 doesn&#x27;t exist)" in tab(course)


def test_all_scores_can_be_sent_again_without_clearing_any_grade(lms, course):
    assignment = graded(course, Ann=3, Ben=2)
    open_activity(lms, lms.pick(assignment))
    grade(assignment, "Ben", is_excused=True)
    jobs.work()
    assert lms.cells() == {"Ann": 3, "Ben": None}
    lms.scores.clear()

    press(course, "resend-all")

    assert lms.cells() == {"Ann": 3}


def test_a_student_who_enrolls_again_gets_their_scores_again(lms, course):
    open_activity(lms, lms.pick(graded(course, Ann=3)))
    lms.roster = [{"user_id": "Ben", "roles": ["Learner"]}]
    lms.launch("Ben", LEARNER)
    jobs.work()

    lms.launch("Ann", LEARNER)
    jobs.work()

    assert lms.points() == [3, 3]


@pytest.mark.parametrize("status", [400, 503])
def test_a_score_that_never_arrived_is_not_cleared(lms, course, clock, status):
    assignment = graded(course, Ann=3)
    lms.statuses = {"/scores": status}
    open_activity(lms, lms.pick(assignment))
    lms.statuses = {}

    grade(assignment, "Ann", is_excused=True)
    wait(clock)

    assert lms.scores == []


def test_a_new_column_is_not_cleared_for_a_score_in_the_old_one(lms, course):
    assignment = graded(course, Ann=3)
    key = lms.pick(assignment)
    open_activity(lms, key)
    Link.objects.update(lineitem_url=f"{lms.url}/columns/old")
    grade(assignment, "Ann", is_excused=True)

    open_activity(lms, key)

    assert lms.points() == [3]


def test_links_and_scores_from_an_earlier_release_are_brought_up_to_date(lms, course):
    assignment = graded(course, Ann=3)
    for each in (graded(course), assignment):
        open_activity(lms, lms.pick(each))
    lms.pick(graded(course))
    Context.objects.update(synced_at=course.created_at)
    Link.objects.update(is_retired=False, lookup_at=None)
    Score.objects.update(is_clearable=False)

    import_module("clusterlab.lti.migrations.0006_fill_link_states").fill(apps, None)

    assert "Not opened from the LMS yet" in tab(course) and "No grade column" not in tab(course)
    assert not Member.objects.filter(was_listed=False)
    for name in ("Ann", "Ben"):
        grade(assignment, name, is_excused=True)
    jobs.work()
    assert lms.cells() == {"Ann": None}
