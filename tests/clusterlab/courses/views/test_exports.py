"""Grades are exported in the forms that Excel, Moodle and Canvas expect."""

import csv
import io

import pytest

from clusterlab.courses.models import Adjustment
from clusterlab.courses.roster.entries import read_roster
from tests.support.server.courses import assign, new_course, staff_client

pytestmark = pytest.mark.django_db


@pytest.fixture
def course():
    course = new_course('클라우드 "A"\n')
    canvas = {"ID": "11", "SIS User ID": "00123", "SIS Login ID": "s1", "Section": "A"}
    first = course.students.create(name="=cmd", school_id="00123", lms_columns=canvas)
    second = course.students.create(name="Points Possible", email="b@x.edu")
    quiz = assign(course, title="Quiz (1)", due_in_days=-2)
    again = assign(course, title="Quiz (1)", due_in_days=-1)
    assign(course, title="Final Score", points=2.5)
    Adjustment.objects.create(student=first, assignment=quiz, points=7.5)
    Adjustment.objects.create(student=second, assignment=again, is_excused=True)
    course.meetings.create(title="Pods").attendance.create(student=first)
    return course


def download(course, name):
    return staff_client(course).get(f"{course.url}/grades.csv", {"format": name})


def table(course, name):
    return list(csv.reader(io.StringIO(download(course, name).text)))


def test_excel(course):
    header, *rows = table(course, "excel")

    assert header[:5] == [
        "\ufeffName",
        "Student ID",
        "Email",
        "Quiz (1) (/10)",
        "Quiz (1) (/10) #2",
    ]
    assert rows == [
        ["'=cmd", '="00123"', "", "7.5", "0", "", "37.5", "1", "1"],
        ["Points Possible", "", "b@x.edu", "0", "Excused", "", "0", "0", "0"],
    ]


def test_moodle(course):
    assert table(course, "moodle") == [
        ["ID number", "Email address", "Full name", "Quiz (1)", "Quiz (1) #2", "Final Score"],
        ["00123", "(none)", "'=cmd", "7.5", "0", ""],
        ["(none)", "b@x.edu", "Points Possible", "0", "", ""],
    ]


def test_canvas(course):
    assert download(course, "canvas").text.splitlines() == [
        "Student,ID,SIS User ID,SIS Login ID,Section,Quiz [1],Quiz [1] #2,Final-Score",
        "Points Possible,,,,,10,10,2.5",
        "'=cmd,11,00123,s1,A,7.5,0,",
        "Points possible,,,b@x.edu,,0,EX,",
    ]


def test_the_excel_file_can_be_imported_as_a_roster(course):
    entries = read_roster(download(course, "excel").text).entries

    assert [each[1:3] for each in entries] == [("=cmd", "00123"), ("Points Possible", "")]


def test_an_unknown_format_is_refused(course):
    assert download(course, "pdf").status_code == 400
