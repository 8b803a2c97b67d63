"""Students with assigned work, and the forms and pages of their assignments."""

from django.forms import model_to_dict
from django.test import Client

from clusterlab.accounts import visitors
from clusterlab.courses import dates
from clusterlab.courses.assignments.forms import AssignmentForm
from clusterlab.courses.assignments.rules import ALL_RULES, DEFAULT_RULES
from clusterlab.courses.grades import scoring
from clusterlab.courses.models import EXAM, LESSONS
from clusterlab.lessons.models import Run
from clusterlab.practice.models import PRACTICE, Attempt
from clusterlab.runtime.labs.lifecycle import open_lab
from tests.support.server import learner as lessons
from tests.support.server.candidate import PORT, SELECTOR, TASK, Candidate
from tests.support.server.courses import assign, enroll, new_course, staff_client
from tests.support.server.learner import LESSON

DAY_S = 86_400
OTHER = "deploy-an-app"


class Learner(Candidate):
    """A student with one assignment, which is due in a day."""

    def __init__(self, **fields) -> None:
        course = new_course()
        self.student, self.client = enroll(course)
        self.assignment = assign(course, due_in_days=1, **fields)
        self.page = f"/courses/{course.id}/assignments/{self.assignment.pk}"

    def press_start(self, task=TASK):
        return self.client.post(f"{self.page}/start", {"task": task})

    def start(self, task=TASK) -> Learner:
        response = self.press_start(task)
        assert response.status_code == 302, response.content
        self.id, self.number = response["Location"].split("/")[3], 1
        self.url = f"/tasks/attempts/{self.id}"
        return self

    def solve(self) -> None:
        self.open().run(SELECTOR, PORT)

    def read(self, path) -> str:
        return self.client.get(path).text

    @property
    def grade(self) -> scoring.Grade:
        return scoring.load_grade(self.student, self.assignment)


class Examinee(Learner):
    def __init__(self, **fields):
        super().__init__(kind=EXAM, **{"minutes": 30} | DEFAULT_RULES[EXAM] | fields)
        self.course = self.student.course
        self.staff = staff_client(self.course)
        self.exam_url = f"{self.course.url}/assignments/{self.assignment.pk}"

    def enter(self, browser=None, **form):
        return (browser or self.client).post(f"{self.page}/start", form)

    def with_link(self):
        browser = Client()
        browser.post(f"/signin/{self.student.secret}")
        return browser

    def with_transfer_code(self):
        browser = Client()
        code = visitors.create_transfer_code(self.client.cookies[visitors.COOKIE].value)
        browser.post("/course/enter", {"code": code})
        return browser

    def after_signing_out(self):
        browser = Client()
        browser.cookies["csrftoken"] = self.client.cookies["csrftoken"].value
        browser.post(f"/signin/{self.student.secret}")
        return browser

    def live_page(self):
        return self.staff.get(f"{self.exam_url}/live").text


def form_for(kind, instance=None, **fields):
    data = {"kind": kind, "tasks": [TASK], "lessons": [lessons.LESSON], **fields}
    return AssignmentForm(
        data, course=instance.course if instance else new_course(), instance=instance
    )


def saved_rules(form):
    assert form.is_valid(), form.errors
    return {name: value for name, value in model_to_dict(form.save(), ALL_RULES).items() if value}


def sees_solution(candidate):
    candidate.act("submit")
    return '<pre class="command">' in candidate.client.get(f"{candidate.url}/results").text


def staff_pages(student, assignment):
    staff, url = staff_client(student.course), student.course.url
    return staff.get(url).text, staff.get(f"{url}/grades/{student.pk}/{assignment.pk}").text


class Term:
    """A student whose lesson was assigned twice: before and after it got its challenge."""

    def __init__(self):
        self.course = new_course()
        self.student, self.client = enroll(self.course)
        self.old, self.new = assign(self.course, LESSONS, [LESSON]), self.submit_form()

    def submit_form(self, instance=None):
        form = AssignmentForm(
            {"kind": LESSONS, "lessons": [LESSON]}, course=self.course, instance=instance
        )
        assert form.is_valid(), form.errors
        return form.save()

    def work(self, outcomes, is_finished=True, **fields):
        fields["task_outcomes"] = {
            key: [each, dates.now().timestamp()] for key, each in outcomes.items()
        }
        fields["done_at"] = dates.now() if is_finished else None
        Run.objects.update_or_create(person=self.student.person, lesson=LESSON, defaults=fields)

    def notices(self):
        return self.client.get(f"/lesson/{LESSON}/credit").json()["notices"]

    def counts(self):
        """Return whether the lesson counts for each assignment, after checking that every page agrees."""
        staff = staff_client(self.course)
        for assignment, notice in zip((self.old, self.new), self.notices(), strict=True):
            grade = scoring.load_grade(self.student, assignment)
            review = staff.get(f"{self.course.url}/grades/{self.student.pk}/{assignment.pk}")
            assert {
                grade.points == assignment.points,
                scoring.last_worked_at(self.student, assignment, grade) is not None,
                "✓ Completed" in self.client.get(notice["href"]).text,
                "✓</span> Completed" in review.text,
            } == {notice["counts"]}
        return [notice["counts"] for notice in self.notices()]


class Planner:
    def __init__(self, course=None):
        self.course = course or new_course(time_zone="America/New_York")
        self.client, self.url = staff_client(self.course), f"{self.course.url}/assignments"

    def start(self, day="2090-02-06", **more):
        self.client.post(f"{self.course.url}/plan/sample", {"start": day, **more})
        self.course.refresh_from_db()
        return self

    def page(self):
        """Return what a browser would send for the unedited grid."""
        grid = self.client.get(self.url).context["grid"]
        return {
            each.html_name: each.value() or ""
            for form in (grid.weights, *grid.rows)
            for each in form
        }

    def save(self, edits, page=None):
        response = self.client.post(f"{self.course.url}/plan", (page or self.page()) | edits)
        self.course.refresh_from_db()
        return response

    def local_dates(self):
        rows = self.course.assignments.order_by("id").values_list("opens_at", "due_at")
        return [at.astimezone(self.course.zone).replace(tzinfo=None) for row in rows for at in row]


def new_attempt(person, command):
    link, attempt = open_lab(), Attempt.objects.create(person=person, mode=PRACTICE)
    attempt.tasks.create(
        number=1, variant={}, max_points=4, link=link, lab=link.lab, commands=[{"line": command}]
    )
    return attempt
