"""The Assignments tab: the sample, the grid and weighted totals."""

import csv
import re
from collections import defaultdict
from datetime import date, timedelta
from pathlib import Path

import pytest
from django.contrib.auth.models import User

from clusterlab.courses import limits
from clusterlab.courses.assignments import content
from clusterlab.courses.assignments.rules import DEFAULT_RULES
from clusterlab.courses.grades import categories
from clusterlab.courses.lifecycle import creation
from clusterlab.courses.models import ASSISTANT, EXAM, LESSONS, TASKS, Adjustment, Course
from clusterlab.courses.plan import sample
from clusterlab.disclosure import challenge_tasks
from tests.support.server.assignments import Planner
from tests.support.server.courses import assign, enroll, staff_client

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
GUIDE = Path(__file__).parents[3] / "docs/term-plan.md"


@pytest.fixture
def plan():
    return Planner()


def test_the_guide_describes_exactly_the_plan_that_is_created(plan):
    course, guide, rows = (
        plan.start().start().course,
        GUIDE.read_text(encoding="utf-8"),
        [],
    )
    tasks = content.catalog(TASKS)
    folders = GUIDE.parents[1].glob("lessons/[0-9]*")
    lessons = {each.name[3:]: int(each.name[:2]) for each in folders}
    weeks = plan.client.get(plan.url).context["grid"].weeks()
    for number, (week, source) in enumerate(zip(weeks, sample.WEEKS, strict=True), 1):
        work = defaultdict(list)
        for row in week.rows:
            work[row.assignment.kind] += row.assignment.items
        titles = "; ".join(tasks[name].title for name in work.get(EXAM) or work.get(TASKS, ()))
        numbers = ", ".join(str(lessons.get(name, name)) for name in work[LESSONS])
        row = f"| {number} | {source.topic} | {numbers} | {'Exam: ' * (EXAM in work)}{titles} |"
        rows.append(" ".join(row.split()))
    assert rows == re.findall(r"(?m)^\| \d.*", guide.split("| Week |")[1].split("\n\n")[0])
    assert f"You get {course.assignments.count()} assignments" in guide
    assert f"The weights are {categories.describe_weights(course.category_weights)}." in guide
    assert set(map(categories.category_of, course.assignments.all())) == set(sample.WEIGHTS)
    for kind, rules in DEFAULT_RULES.items():
        shared = {name: value for name, value in rules.items() if name != "room_code"}
        assert not course.assignments.filter(kind=kind).exclude(**shared).exists()


def test_the_sample_exams_are_unseen_and_supervised(plan):
    assignments = plan.start().course.assignments
    homework = {name for each in assignments.filter(kind=TASKS) for name in each.items}
    midterm, final = assignments.filter(kind=EXAM)
    assert not {*midterm.items, *final.items} & {*homework, *challenge_tasks()}
    assert not set(midterm.items) & set(final.items)
    for exam in (midterm, final):
        assert len(exam.room_code) == 6 and exam.due_at - exam.opens_at == timedelta(minutes=30)
    assert "shares a task" not in plan.client.get(plan.url).text


@pytest.mark.parametrize(("existing", "added"), [(TASKS, EXAM), (EXAM, TASKS)])
def test_every_form_warns_of_a_task_in_both_homework_and_an_exam(plan, existing, added):
    (task,) = assign(plan.course, existing, title="<Earlier>").items
    url = f"{plan.course.url}/assignments/new"
    form = plan.client.get(url, {"task": task}).text
    assert f'reused-tasks for-{added}"' in form and f'reused-tasks for-{existing}"' not in form
    assert f'"{task}">Fix a Service (&lt;Earlier&gt;)' in form
    same = plan.client.post(url, {"kind": existing, "tasks": [task]}, follow=True)
    assert "shares a task" not in same.text
    saved = plan.client.post(url, {"kind": added, "tasks": [task]}, follow=True)
    assert "shares a task with “&lt;Earlier&gt;”" in saved.text
    assert "shares a task" in plan.client.get(plan.url).text


@pytest.mark.parametrize("day", ["", "soon", "2099-12-01"])
def test_a_bad_start_date_creates_nothing(plan, day):
    assert not plan.start(day).course.assignments.exists()


def test_the_sample_adds_no_weights_to_a_course_that_has_assignments(plan):
    assign(plan.course)
    assert (plan.start().course.category_weights, plan.course.assignments.count()) == ({}, 27)
    assert not plan.course.assignments.exclude(purpose="").exists()


@pytest.mark.parametrize("own", [{}, {TASKS: 100}])
def test_the_sample_offers_its_weights_whatever_came_first(plan, own):
    plan.course.category_weights = own
    plan.course.save()
    assign(plan.course)
    (box,) = re.findall(r'<input[^>]*name="uses_weights"[^>]*>', plan.client.get(plan.url).text)
    assert ("checked" in box) == (not own)

    course = plan.start(uses_weights="on", purpose="graded").course

    assert course.category_weights == course.changes.get().after == sample.WEIGHTS
    assert {each.kind for each in course.assignments.filter(purpose="graded")} == {TASKS}


def test_a_shift_keeps_local_times_and_a_double_click_shifts_once(plan):
    before, page, holiday = plan.start().local_dates(), plan.page(), date(2090, 2, 20)
    final = plan.course.assignments.last()
    final.adjustments.create(student=enroll(plan.course)[0], due_at=final.due_at + timedelta(3))
    shift = {"shift": "", "since": holiday, "amount": 2, "unit": 7}
    assert plan.save(shift | {"amount": limits.SHIFT_MAX + 1}, page).status_code == 400
    assert "would overlap" in plan.save(shift | {"unit": -7}, page).text
    plan.save(shift, page)
    plan.save(shift, page)
    assert plan.local_dates() == [at + timedelta(14 * (at.date() >= holiday)) for at in before]
    assert Adjustment.objects.get().due_at == final.due_at + timedelta(17)
    assert "has changed since" in plan.save(shift | {"amount": 1}, page).text
    plan.save(shift | {"unit": -7})
    assert plan.local_dates() == before
    plan.save(shift | {"since": "2090-02-06", "unit": 1})
    assert plan.course.starts_on == date(2090, 2, 8)


def test_an_old_page_only_saves_its_own_edits(plan):
    work, gone = assign(plan.course), assign(plan.course)
    Adjustment.objects.create(student=enroll(plan.course)[0], assignment=work, points=5)
    old = plan.page()
    plan.save({f"{work.pk}-points": 20, f"{gone.pk}-delete": "on", "weight-quiz": 100})
    added = assign(plan.course)
    plan.save({f"{work.pk}-category": "quiz"}, old)
    assert list(plan.course.assignments.values_list("points", "category", "due_at")) == [
        (20, "quiz", work.due_at),
        (10, "", added.due_at),
    ]
    assert (Adjustment.objects.get().points, plan.course.category_weights) == (10, {"quiz": 100})
    log = plan.client.get(f"{plan.course.url}/log").text
    assert "from Homework to Quizzes" in log and "to (Quizzes 100%)" in log


@pytest.mark.parametrize(
    ("field", "value", "words"),
    [
        ("{}-opens_at", "", "needs an opening date"),
        ("{}-opens_at", "2090-03-12T02:30", "daylight saving"),
        ("{}-due_at", "2090-01-01T00:00", "must be after"),
        ("{}-due_at", "0001-01-01T00:00", "between 2000 and 2099"),
        ("{}-points", "nan", "Enter a number"),
        ("weight-quiz", "5", "add up to 105"),
    ],
)
def test_one_error_saves_nothing(plan, field, value, words):
    assignments = plan.start().course.assignments
    edits = {
        f"{assignments.first().pk}-title": "Renamed",
        field.format(assignments.last().pk): value,
    }
    page = plan.save(edits).text
    assert words in page and "Renamed" in page
    assert not assignments.filter(title="Renamed").exists()


def test_the_grid_of_a_full_course_can_be_saved(plan):
    for _ in range(limits.ASSIGNMENTS_MAX):
        assign(plan.course)
    assert plan.save({}).status_code == 302


def test_every_page_weights_the_categories_that_count_so_far(plan):
    course = plan.course
    student, browser = enroll(course)
    for kind, points, earned in (
        (TASKS, 10, 2),
        (TASKS, 30, 30),
        (EXAM, 100, 50),
        (LESSONS, 60, 0),
    ):
        Adjustment.objects.create(
            student=student, assignment=assign(course, kind, points=points), points=earned
        )

    def export(name):
        return list(
            csv.reader(plan.client.get(f"{course.url}/grades.csv?format={name}").text.splitlines())
        )

    assert export("excel")[1][7:-1] == ["41"]
    for_lms = export("moodle"), export("canvas")
    plan.save({"weight-tasks": 25, "weight-exam": 20, "weight-final": 55})
    assert export("excel")[1][7:-1] == ["80", "50", "", "66.67"]
    assert (export("moodle"), export("canvas")) == for_lms
    assert "66.7%" in plan.client.get(course.url).text
    for page in (
        browser.get(f"/courses/{course.id}"),
        plan.client.get(f"{course.url}/people/{student.pk}"),
    ):
        assert "66.7%" in page.text and "25% of the total" in page.text
    assert "don’t count: Lessons" in plan.client.get(plan.url).text


def test_attendance_counts_once_it_has_a_weight_and_a_class_was_held(plan):
    course = plan.course
    student, browser = enroll(course)
    Adjustment.objects.create(student=student, assignment=assign(course), points=10)
    plan.save({"weight-tasks": 90, "weight-attendance": 10})
    assert browser.get(f"/courses/{course.id}").context["total"] == 100
    assert plan.client.get(plan.url).context["unused"] == []

    meetings = [course.meetings.create(title="Class", was_joined=True) for _ in range(4)]
    student.attendance.create(meeting=meetings[0])

    assert "Attendance (10% of the total): 25%" in browser.get(f"/courses/{course.id}").text
    assert "92.5%" in browser.get(f"/courses/{course.id}").text
    assert ",100,25,92.5," in plan.client.get(f"{course.url}/grades.csv").text
    for url in (course.url, f"{course.url}/people/{student.pk}"):
        assert "92.5%" in plan.client.get(url).text


def test_a_copy_keeps_the_weeks_and_weights_but_not_the_trash(plan):
    plan.start().save({f"{plan.course.assignments.first().pk}-delete": "on"})
    copy = creation.copy_course(User.objects.get(), plan.course, "Next", 7)
    copy.refresh_from_db()
    assert (copy.starts_on, copy.category_weights) == (date(2090, 2, 13), sample.WEIGHTS)
    assert (copy.all_assignments.count(), copy.assignments.last().category) == (25, "final")


def test_the_plans_address_leads_to_the_assignments_tab(plan: Planner) -> None:
    assert plan.client.get(f"{plan.course.url}/plan").url == plan.url
    assert plan.save({}).url == plan.url


def test_work_is_grouped_by_week_only_once_there_is_a_plan(plan: Planner) -> None:
    page = plan.client.get(plan.url).text
    assert "Create the plan" in page and "Save changes" not in page
    assign(plan.course, due_in_days=1)
    assign(plan.course, due_in_days=30)
    page = plan.client.get(plan.url).text
    assert "Add the 15-week plan" in page and "<h2>Week" not in page
    assert "Nothing is due" not in page
    page = plan.start().client.get(plan.url).text
    assert "<h2>Week 15" in page and "Create the plan" not in page


def test_assistants_see_the_work_without_the_controls(plan: Planner) -> None:
    assistant = staff_client(plan.course, ASSISTANT)
    assert "Create the plan" not in assistant.get(plan.url).text
    plan.start().save({f"{plan.course.assignments.first().pk}-delete": "on"})
    own, read_only = plan.client.get(plan.url).text, assistant.get(plan.url).text
    for shown in ("Week 15", "Fix a CronJob", "No late work", "Monitor the exam", "Exams 20%"):
        assert shown in own and shown in read_only
    for control in ("Save changes", "Shift weeks", "Release results", "Recently deleted", "-title"):
        assert control in own and control not in read_only


def test_the_form_shows_and_saves_the_category_once_there_are_weights(plan: Planner) -> None:
    url, quiz = f"{plan.url}/new", {"kind": EXAM, "tasks": ["fix-a-service"], "title": "Quiz"}
    assert 'name="category"' not in plan.client.get(url).text
    form = plan.start().client.get(url, {"task": "fix-a-service"}).text
    assert "selected>Match the assignment’s type" in form and "Quizzes 0%" in form
    assert "Choose a category" in plan.client.post(url, quiz | {"category": "attendance"}).text

    plan.client.post(url, quiz | {"category": "quiz"})
    url = f"{plan.url}/{plan.course.assignments.get(title='Quiz').pk}"
    assert "selected>Quizzes 0%" in plan.client.get(url).text

    Course.objects.update(category_weights={})
    plan.client.post(url, quiz)
    assert plan.course.assignments.get(title="Quiz").category == "quiz"


def test_the_category_follows_the_type_unless_one_is_chosen(plan: Planner) -> None:
    untouched = plan.start().client.get(f"{plan.url}/new").context["form"]["category"].value()
    quiz = {"kind": EXAM, "tasks": ["fix-a-service"], "title": "Quiz", "category": untouched or ""}
    plan.client.post(f"{plan.url}/new", quiz)
    work = plan.course.assignments.get(title="Quiz")
    assert categories.category_of(work) == EXAM

    for edits, expected in (({"category": "quiz"}, "quiz"), ({"kind": TASKS}, TASKS)):
        plan.client.post(f"{plan.url}/{work.pk}", quiz | edits)
        work.refresh_from_db()
        assert categories.category_of(work) == expected
    plan.client.post(f"{plan.url}/{work.pk}", quiz | {"kind": TASKS, "category": TASKS})
    log = plan.client.get(f"{plan.course.url}/log").text
    assert "from Quizzes to Homework" in log and "from Homework to Homework" not in log


@pytest.mark.parametrize(
    ("sent", "expected"),
    [({}, "09:00 09:30"), ({"time": "13:30"}, "13:30 14:00"), ({"time": "23:45"}, "23:45 00:15")],
)
def test_the_exams_open_at_the_class_time(
    plan: Planner, sent: dict[str, str], expected: str
) -> None:
    url, zone = f"{plan.course.url}/plan/sample", plan.course.zone
    assert "Enter a time" in plan.client.post(url, {"start": "2090-02-06", "time": "25:00"}).text
    plan.client.post(url, {"start": "2090-02-06"} | sent)

    exams = plan.course.assignments.filter(kind=EXAM).values_list("opens_at", "due_at")
    times = [" ".join(f"{at.astimezone(zone):%H:%M}" for at in exam) for exam in exams]
    assert times == [expected, expected]


def test_a_refused_save_describes_the_weights_that_were_entered(plan: Planner) -> None:
    assign(plan.start().course, category="quiz")

    page = plan.save({"weight-quiz": "10"}).text

    assert "add up to 110" in page and "Quizzes 10%" in page and "have no weight" not in page
    assert plan.save({"weight-quiz": "x"}).status_code == 400


def test_a_plan_that_is_wholly_in_the_past_says_how_to_fix_it():
    plan = Planner().start("2020-01-06")
    page = plan.client.get(plan.url).text
    assert f"All {plan.course.assignments.count()} due dates are in the past" in page
    assert "open “Shift weeks”" in page
