"""The gradebook, Insights and the change log."""

import re
from datetime import timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from clusterlab.accounts.models import Person
from clusterlab.classroom.models import Classroom, Member, Question, Vote
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.courses import change_log, dates, limits
from clusterlab.courses.models import (
    ASSISTANT,
    EXAM,
    LESSONS,
    Adjustment,
    Attendance,
    LessonRecord,
    Meeting,
    Student,
)
from clusterlab.courses.views import change_text
from tests.support.server.courses import assign, enroll, new_course, staff_client
from tests.support.server.grades import LESSON, TASK, read, submit, words

pytestmark = pytest.mark.django_db


@pytest.fixture
def course():
    return new_course()


def table(client, url):
    body = client.get(url).text.partition("<tbody>")[2]
    rows = re.findall(r"<tr>(.*?)</tr>", body)
    return [[words(cell) for cell in re.findall(r"<t[hd].*?</t[hd]>", row)] for row in rows]


def names(client, url):
    return [row[0] for row in table(client, url)]


def test_cells_say_in_words_what_happened(course):
    a, b, c = (enroll(course, name)[0] for name in ("A", "B", "C <b>"))
    meeting = Meeting.objects.create(course=course, held_at=dates.now() - timedelta(4))
    Attendance.objects.create(meeting=meeting, student=a)
    x, y = "a-node-dies", "one-name-for-many"
    lessons = assign(course, LESSONS, [x, y], -5, late_penalty_percent=50)
    tasks, exam = assign(course, due_in_days=-3), assign(course, EXAM)
    for student, lesson, days in ((a, x, 6), (a, y, 6), (b, x, 6), (b, y, 1), (c, x, 6)):
        at = dates.now() - timedelta(days)
        LessonRecord.objects.create(student=student, lesson=lesson, completed_at=at)
    submit(a, tasks, 0.75)
    submit(a, exam, 0, is_grading=True)
    Student.objects.filter(id=a.id).update(extra_time_percent=50)
    Adjustment.objects.create(student=b, assignment=tasks, points=9)
    Adjustment.objects.create(student=b, assignment=exam, is_excused=True)
    Adjustment.objects.create(student=c, assignment=exam, due_at=exam.due_at + timedelta(1))
    client = staff_client(course, ASSISTANT)
    assert table(client, course.url) == [
        ["A", "10", "✓", "7.5", "not graded yet · +50% time", "87.5%"],
        ["B", "7.5 late", "absent", "9 ✎", "excused", "82.5%"],
        ["C <b>", "5/10, overdue", "absent", "missing", "– · extension", "25%"],
    ]
    assert f'href="{course.url}/grades/{c.id}/{lessons.id}"' in client.get(course.url).text
    assert "Homework: 0 done, 1 started, 1 not started" in read(client, course.url)


def test_headings_and_overdue_points(course):
    student, client = enroll(course)[0], staff_client(course)
    Meeting.objects.create(course=course, title="A node dies").attendance.create(student=student)
    submit(student, assign(course, due_in_days=-1), 0.6, is_finished=False)
    assign(course, points=1)
    assert table(client, course.url)[0][1] == "6/10, overdue"
    assert re.search("A node diesClass.* 1 point Total", read(client, course.url))


def test_students_and_staff_see_the_same_total(course):
    (student, browser), client = enroll(course), staff_client(course)
    submit(student, assign(course, points=13), 9 / 13)
    assert "69.2%" in read(browser, f"/courses/{course.id}")
    assert "69.2%" in read(client, course.url)
    assert "69.2%" in read(client, f"{course.url}/people/{student.pk}")


def test_search_sorting_and_pages(course, monkeypatch):
    tasks, client = assign(course), staff_client(course)
    for name, share in (("Ann", 0.5), ("Bo", None), ("Cy", 1), ("Dan", 0.2)):
        student = enroll(course, name)[0]
        if share:
            submit(student, tasks, share)
    assert names(client, f"{course.url}?sort=total") == ["Dan", "Ann", "Cy", "Bo"]
    assert names(client, f"{course.url}?sort=-total") == ["Cy", "Ann", "Dan", "Bo"]
    assert names(client, f"{course.url}?q=AN&sort=-name") == ["Dan", "Ann"]
    assert "No students match." in read(client, f"{course.url}?q=%00&sort=x&page=nan")
    monkeypatch.setattr(limits, "GRADEBOOK_ROWS_MAX", 3)
    assert names(client, f"{course.url}?sort=total&page=2") == ["Bo"]
    assert 'href="?sort=total&amp;page=2"' in client.get(f"{course.url}?sort=total").text


def test_who_is_falling_behind(course):
    first, client = assign(course, due_in_days=-2, title="Week 1"), staff_client(course)
    Student.objects.create(course=course, name="Absent")
    submit(enroll(course, "Low score")[0], first, 0.4)
    submit(enroll(course, "Good start")[0], first, 1)
    assert names(client, f"{course.url}?show=behind") == ["Absent", "Low score"]
    assert 'href="?show=behind">Falling behind (2)' in client.get(course.url).text
    assign(course, due_in_days=-1, title="Quiz 1", points=1)
    page = read(client, f"{course.url}/insights")
    assert "Absent 0% Never signed in · Week 1 missing · Quiz 1 missing" in page
    assert "Good start" not in page
    assign(course, due_in_days=-1, title="Quiz 2", points=1)
    assert "Good start" in names(client, f"{course.url}?show=behind")


def test_missing_work_is_labeled_in_korean(course):
    enroll(course)
    assign(course, due_in_days=-1)

    page = staff_client(course).get(course.url, headers={"Accept-Language": "ko"})

    assert '<span class="is-bad">미제출</span>' in page.text


def test_an_empty_course_suggests_first_steps(course):
    assert "Add students" in read(staff_client(course), course.url)
    assert "Add students" not in read(staff_client(course, ASSISTANT), course.url)
    enroll(course)
    assert "Create the first assignment" in read(staff_client(course), course.url)


def test_the_number_of_queries_does_not_grow(course):
    client, counts = staff_client(course), []
    client.get(course.url)
    for size in (2, 8):
        assignments = [assign(course, due_in_days=-1) for _ in range(size)]
        meeting = Meeting.objects.create(course=course)
        for _ in range(size):
            student = enroll(course)[0]
            Attendance.objects.create(meeting=meeting, student=student)
            LessonRecord.objects.create(student=student, lesson=LESSON)
            for each in assignments:
                submit(student, each, 0.5, is_finished=False, failed_checks={TASK: ["request"]})
                Adjustment.objects.create(student=student, assignment=each)
                change_log.record(course.staff.get(), change_log.EXCUSE, student=student)
        with CaptureQueriesContext(connection) as queries:
            for page in ("", "/insights", "/log"):
                read(client, course.url + page)
        counts.append(len(queries))
    assert counts[0] == counts[1]


def test_misconceptions_come_from_predictions_and_checks(course):
    lesson, tasks = all_lessons()[LESSON], assign(course)
    step = next(each for each in lesson.structure.steps if each.predict)
    for choice, failed in (("a", ["request"]), ("a", ["request"]), ("b", ["request"]), ("", [])):
        student = enroll(course)[0]
        wrong = {step.id: choice} if choice else {"removed-step": "a"}
        LessonRecord.objects.create(student=student, lesson=LESSON, wrong_answers=wrong)
        submit(student, tasks, 0.5, failed_checks={TASK: failed, "removed-task": ["check"]})
    other = enroll(new_course())[0]
    LessonRecord.objects.create(student=other, lesson=LESSON, wrong_answers={step.id: "a"})
    client = staff_client(course)
    page = read(client, f"{course.url}/insights")
    assert re.findall(r"(\d of \d) missed this", page) == ["3 of 4"]
    assert "‹" not in page
    assert (
        "wrong answer: No, the Service only knows the old pod Correct answer: Yes, as soon" in page
    )
    assert re.search(r"3 of 4 students Homework · Fix a Service Failed check: \w+ can reach", page)
    assert "The cause wasn’t recorded" in page
    insights = f"{course.url}/insights"
    assert f'name="what" value="lesson:{LESSON}"' in client.get(insights).text
    assert "Show it in class" not in read(staff_client(course, ASSISTANT), insights)


def test_show_it_in_class_opens_a_class_whose_wrong_votes_are_counted(course):
    client = staff_client(course)
    client.post("/teach", {"what": f"lesson:{LESSON}", "course": course.id})
    room = Classroom.objects.get(meeting__course=course)
    answers = [["a", [["text", "The port"]]], ["b", [["text", "The targetPort"]]]]
    text = {"en": {"text": [[["text", "Which?"]]], "answers": answers}}
    question = Question.objects.create(room=room, key="ports", words=text, right="b")
    for seat, choice in enumerate("aabc?"):
        member = Member.objects.create(room=room, person=Person.new()[0], name=str(seat), seat=seat)
        Vote.objects.create(question=question, member=member, round=1, choice=choice)
    page = read(client, f"{course.url}/insights")
    assert "3 of 5 missed this" in page
    assert "Which? Most common wrong answer: The port Correct answer: The targetPort" in page


def test_the_log_describes_every_action(course, monkeypatch):
    client, student = staff_client(course), enroll(course, "{author}")[0]
    actions = {value for name, value in vars(change_log).items() if name.isupper()}
    assert actions == set(change_text.SENTENCES)
    staff, homework = course.staff.get(), assign(course)
    for action, before, after in (
        (change_log.DUE_DATE, None, 1_583_333_940.0),
        (change_log.ATTENDANCE, True, False),
        (change_log.OVERRIDE, 7.5, 0.0),
        (change_log.EXTRA_TIME, 0, 50),
    ):
        change_log.record(staff, action, before, after, student=student, assignment=homework)
    monkeypatch.setattr(limits, "LOG_ROWS_MAX", 3)
    page = read(client, f"{course.url}/log")
    assert "instructor-1 changed {author}’s extra time from 0% to 50%." in page
    assert "grade for “Homework” from 7.5 to 0." in page
    assert "marked {author} as absent from “Homework”." in page
    assert "from (none) to Wed, Mar 4, 2020, 11:59 PM." in read(client, f"{course.url}/log?page=2")


def test_a_students_page_agrees_with_the_gradebook(course):
    student, client = enroll(course)[0], staff_client(course)
    assign(course, due_in_days=-1, title="Week 1")
    submit(student, assign(course, title="Week 2"), 0.6)
    student.submissions.update(is_finished=False)

    page = read(client, f"{course.url}/people/{student.pk}")

    assert table(client, course.url)[0][1:] == ["missing", "6 so far", "0%"]
    assert "Week 1 Missing 0 / 10 Week 2 In progress · not in the total yet 6 / 10" in page
