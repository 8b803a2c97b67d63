"""Creating, editing and deleting assignments."""

from datetime import UTC, datetime

import pytest

from clusterlab.content.tasks.registry import all_tasks
from clusterlab.courses import change_log, limits
from clusterlab.courses.assignments import content
from clusterlab.courses.assignments.forms import AssignmentForm
from clusterlab.courses.models import (
    ASSISTANT,
    EXAM,
    LESSONS,
    TASKS,
    Adjustment,
    AssignedAttempt,
    LessonRecord,
    Submission,
)
from clusterlab.practice import attempts
from clusterlab.practice.models import PRACTICE, Attempt
from clusterlab.runtime.models import Lab
from tests.support.server.courses import assign, enroll, new_course, staff_client

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
TWO_TASKS = ["expose-an-app", "fix-a-service"]


@pytest.fixture
def course():
    return new_course(time_zone="America/New_York")


@pytest.fixture
def instructor(course):
    return staff_client(course)


def create(client, course, **fields):
    return client.post(f"{course.url}/assignments/new", {"kind": TASKS, TASKS: TWO_TASKS} | fields)


def edit(client, assignment, **changes):
    """Submit the edit form as a browser would, with some fields changed."""
    url = f"{assignment.course.url}/assignments/{assignment.pk}"
    form = client.get(url).context["form"]
    shown = {each.name: each.value() for each in form if each.value() and not each.field.disabled}
    for name in ("opens_time", "due_time"):
        shown[name] = f"{shown[name]:%H:%M}"
    response = client.post(url, shown | changes)
    assignment.refresh_from_db()
    return response


def test_lessons_get_a_default_title_and_one_point_each(course, instructor):
    names = {item.number: name for name, item in content.catalog(LESSONS).items()}
    create(instructor, course, kind=LESSONS, lessons=[names[n] for n in (5, 1, 2, 3)])
    saved = course.assignments.get()
    assert (saved.title, saved.points) == ("Lessons 1–3, 5", 4)
    assert saved.items == [names[n] for n in (1, 2, 3, 5)]


def test_tasks_are_weighted_and_due_in_the_courses_time_zone(course, instructor):
    create(instructor, course, due_day="2027-07-01", accepts_late="on", late_penalty_percent="20")
    saved = course.assignments.get()
    assert saved.weights == {name: all_tasks()[name].points for name in TWO_TASKS}
    assert (saved.title, saved.points) == (
        "Tasks: Services and networking",
        sum(saved.weights.values()),
    )
    assert saved.due_at == datetime(2027, 7, 2, 3, 59, tzinfo=UTC)
    assert (saved.accepts_late, saved.late_penalty_percent) == (True, 20)


def test_a_balanced_exam_refuses_late_work_by_default(course, instructor, settings):
    names = AssignmentForm(course=course).balanced_exam().split()
    create(instructor, course, kind=EXAM, tasks=names, accepts_late="on")
    exam = course.assignments.get()
    assert (len(exam.items), exam.accepts_late) == (settings.EXAM_TASKS, False)
    assert exam.minutes == sum(all_tasks()[name].definition.minutes for name in names)


@pytest.mark.parametrize(
    ("fields", "where"),
    [
        ({"kind": "quiz", LESSONS: ["project"]}, "kind"),
        ({TASKS: []}, TASKS),
        ({TASKS: ["project"]}, TASKS),
        ({"title": "a\0b"}, "title"),
        ({"title": "x" * 101}, "title"),
        ({"points": "nan"}, "points"),
        ({"points": "0"}, "points"),
        ({"points": "1e99"}, "points"),
        ({"kind": EXAM, "minutes": "9" * 30}, "minutes"),
        ({"accepts_late": "on", "late_penalty_percent": "101"}, "late_penalty_percent"),
        ({"due_day": "9999-12-31"}, "due_day"),
        ({"opens_day": "0001-01-01"}, "opens_day"),
        ({"due_day": "2027-03-14", "due_time": "02:30"}, "due_time"),
        ({"opens_day": "2027-03-02", "due_day": "2027-03-01"}, "due_day"),
    ],
)
def test_bad_input_is_reported_at_its_field(course, instructor, fields, where):
    response = create(instructor, course, **{"title": "Week 3"} | fields)
    errors = response.context["form"].errors
    assert (response.status_code, list(errors)) == (400, [where])
    assert errors[where][0] in response.text
    assert where == "title" or 'value="Week 3"' in response.text
    assert not course.assignments.exists()


def test_hidden_fields_are_ignored(course, instructor):
    create(instructor, course, minutes="-1", lessons=["gone"], late_penalty_percent="500")
    assert course.assignments.get().items == TWO_TASKS


def test_a_double_click_creates_one_assignment_and_the_limit_holds(course, instructor, monkeypatch):
    monkeypatch.setattr(limits, "ASSIGNMENTS_MAX", 1)
    assert [create(instructor, course).status_code for _ in range(2)] == [302, 302]
    assert "up to 1 assignments" in create(instructor, course, title="Another").text
    assert course.assignments.count() == 1


def test_only_real_changes_are_logged(course, instructor):
    second_half_past_one = datetime(2027, 11, 7, 6, 30, 59, tzinfo=UTC)
    work = assign(course, due_at=second_half_past_one, weights={"fix-a-service": 99})
    assert edit(instructor, work, title="Renamed").status_code == 302
    assert (work.title, work.due_at) == ("Renamed", second_half_past_one)
    assert not course.changes.exists()
    edit(instructor, work, points="12.5", tasks=TWO_TASKS, due_day="2027-11-08")
    logged = {each.action: (each.before, each.after) for each in course.changes.all()}
    assert logged == {
        change_log.POINTS: (10, 12.5),
        change_log.ITEMS: (["fix-a-service"], TWO_TASKS),
        change_log.DUE_DATE: (second_half_past_one.timestamp(), work.due_at.timestamp()),
    }
    assert work.weights["fix-a-service"] == 99


def test_a_started_exam_keeps_its_kind_and_tasks(course, instructor):
    exam = assign(course, EXAM, TWO_TASKS[::-1], minutes=30)
    Submission.objects.create(student=enroll(course)[0], assignment=exam)
    assert "can no longer change" in edit(instructor, exam, kind=TASKS).text
    assert "can no longer change" in edit(instructor, exam, tasks=TWO_TASKS[:1]).text
    edit(instructor, exam, minutes="45")
    assert (exam.kind, exam.items, exam.minutes) == (EXAM, TWO_TASKS[::-1], 45)


def test_started_lessons_keep_their_kind(course, instructor):
    work = assign(course, LESSONS, ["project"])
    LessonRecord.objects.create(student=enroll(course)[0], lesson="project")
    assert edit(instructor, work, kind=TASKS, tasks=TWO_TASKS).status_code == 400
    assert work.kind == LESSONS


@pytest.mark.parametrize("kind", [LESSONS, TASKS])
def test_an_item_that_left_the_catalog_can_stay_assigned(course, instructor, kind):
    work = assign(course, kind, ["gone"], weights={"gone": 7})
    assert "No longer available: gone" in instructor.get(f"{course.url}/assignments").text
    edit(instructor, work, points="3")
    assert (work.items, work.weights, work.points) == (["gone"], {"gone": 7}, 3)


def test_deleting_removes_only_the_assigned_attempts_and_labs(course, instructor):
    work, (student, _) = assign(course), enroll(course)
    task = all_tasks()["fix-a-service"]
    assigned, own = (attempts.start_attempt(student.person, PRACTICE, [task]) for _ in range(2))
    for each in (assigned, own):
        each.tasks.update(lab=Lab.objects.create(seed=1, born_at=0, engine=1, state=1))
    submission = Submission.objects.create(student=student, assignment=work)
    AssignedAttempt.objects.create(attempt=assigned, submission=submission)
    for each in (student, enroll(course, "Student 02")[0]):
        Adjustment.objects.create(student=each, assignment=work, points=1)
    url = f"{course.url}/assignments/{work.pk}"
    assert "work or a grade: 2" in instructor.get(url).text
    assert [instructor.post(f"{url}/delete").status_code for _ in range(2)] == [302, 302]
    assert Attempt.objects.count() == 2
    instructor.post(f"{url}/erase", {"confirmation": work.title})
    assert list(Attempt.objects.all()) == [own]
    assert Lab.objects.get() == own.tasks.get().lab
    assert list(course.changes.values_list("action", "subject")) == [
        ("deleted", "Homework"),
        ("trashed", "Homework"),
    ]


def test_assistants_only_read_and_other_courses_are_out_of_reach(course, instructor):
    own, foreign = assign(course, title="<b>Week 1</b>"), assign(new_course())
    assistant, url = staff_client(course, ASSISTANT), f"{course.url}/assignments"
    page = assistant.get(url).text
    assert "&lt;b&gt;Week 1" in page and f"{url}/{own.pk}" not in page
    for path in ("new", own.pk, f"{own.pk}/delete"):
        assert assistant.post(f"{url}/{path}").status_code == 403
    for number in (foreign.pk, 10**30):
        assert instructor.get(f"{url}/{number}").status_code == 404
        instructor.post(f"{url}/{number}/delete")
    assert foreign.course.assignments.exists()


def test_an_override_keeps_its_share_when_the_points_change(course, instructor):
    assignment, (student, _) = assign(course, points=20), enroll(course)
    override = assignment.adjustments.create(student=student, points=18)

    edit(instructor, assignment, points=10)

    override.refresh_from_db()
    assert (assignment.points, override.points) == (10, 9)


def test_untitled_exams_are_numbered_and_a_past_due_date_gets_a_warning():
    course = new_course()
    client = staff_client(course)
    for year in (2001, 2090, 2090):
        fields = {"kind": "exam", "tasks": "fix-a-service", "due_day": f"{year}-03-04"}
        page = client.post(f"{course.url}/assignments/new", fields, follow=True)
        assert ("has already passed" in page.text) == (year == 2001)
    assert [each.title for each in course.assignments.all()] == ["Exam", "Exam 2"]
