"""Roster files are read as spreadsheets and LMSs really save them."""

import pytest
from django.core.exceptions import ValidationError

from clusterlab.courses.roster.csv_file import decode
from clusterlab.courses.roster.entries import read_roster
from tests.support.server.rosters import CANVAS, problems, students


@pytest.mark.parametrize("separator", [",", ";", "\t"])
@pytest.mark.parametrize(
    "encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "cp949"]
)
def test_a_korean_roster_with_a_title(encoding, separator):
    text = '※ 2026학년도 名單|||\r\n|||\r\n번호|학 번|성명(한글)|이메일\r\n1|00123|학생가|a@example.edu\r\n\r\n2|="00124"|학생나|\r\n'

    found = students(decode(text.replace("|", separator).encode(encoding)))

    assert found == [("학생가", "00123", "a@example.edu"), ("학생나", "00124", "")]


@pytest.mark.parametrize("name", ["Étudiant Un", "Schüler Groß", "INSCRIÇÃO UM", "O’Student"])
def test_western_names_from_windows(name):
    assert students(decode(f"NAME;ID\r{name};7\r".encode("cp1252"))) == [(name, "7", "")]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("sep=|\nName|ID\n01, Student|7", ("01, Student", "7", "")),
        ("Name;ID\n01, Student, Jr;7", ("01, Student, Jr", "7", "")),
        (
            '"First name","Last name","ID number","Email address",Groups\nStudent,01,07,a@b.edu,"A, B"',
            ("Student 01", "07", "a@b.edu"),
        ),
        (
            '"First name",Surname,"ID number",Institution,"Email address","Course total (Real)"\n생일,학,,,a@b.edu,-',
            ("학생일", "", "a@b.edu"),
        ),
        ("이름,성,ID 번호\n생일,학,7", ("학생일", "7", "")),
        ("Student,ID,Section\nStudent 01,7,A", ("Student 01", "7", "")),
        ("Name,ID\nStudent 01,'007\nName,ID", ("Student 01", "007", "")),
        ("1\t2026001\tStudent 01\ta@b.edu\tStudent", ("Student 01", "2026001", "a@b.edu")),
        ("Student,One,s2026001", ("Student One", "s2026001", "")),
        ("Student 01", ("Student 01", "", "")),
    ],
)
def test_layouts(text, expected):
    assert students(text) == [expected]
    assert not problems(text)


def test_a_canvas_gradebook():
    first, second = read_roster(CANVAS).entries

    assert first[:4] == (4, "Student 01", "00123", "s1@example.edu")
    assert second[:4] == (5, "학생둘", "", "")
    assert second.lms_columns == {
        "ID": "12",
        "SIS User ID": "",
        "SIS Login ID": "login2",
        "Section": "Section B",
    }


def test_an_unknown_header_does_not_become_a_student():
    text = "Nom;Matricule\nStudent 01;2026001\nStudent 02;2026002"

    assert "header" in problems(text)[1]
    assert len(students(text)) == 2


def test_each_problem_names_its_spreadsheet_row():
    text = f"""sep=,
Fall term

Name,ID,Email,Notes
Student 01,1,a@b.edu,"two
lines"
Student 02,1,
Student 03,3,A@B.edu
,4,
{"x" * 201},5,
Student 06,2.02601E+09,
"Student 07,7,
"08, Student",8,
Student\0 09,9,
Student 10,10,nowhere
"""
    expected = {
        5: "Row 4 has the same student ID",
        6: "Row 4 has the same email",
        7: "name is missing",
        8: "too long",
        9: "Excel rounded",
        10: "quotation mark",
        12: "invisible",
    }

    found = problems(text)

    assert found.keys() == expected.keys()
    assert all(words in found[row] for row, words in expected.items())
    assert [name for name, *_ in students(text)] == ["Student 01", "08, Student", "Student 10"]


@pytest.mark.parametrize(
    ("content", "words"),
    [
        (b"<html><table><tr><td>Name", "HTML"),
        (b"Name,ID\nM\x81 1,7", "which text encoding"),
        (b"%PDF\x81\x8d\xff", "can’t read"),
        (b"", "No students"),
        (b"Name,ID\n", "No students"),
        (b"Student\n" * 6_000, "too long"),
    ],
    ids=["web page", "encoding", "binary", "empty", "header", "long"],
)
def test_unusable_files(content, words):
    with pytest.raises(ValidationError, match=words):
        read_roster(decode(content))


@pytest.mark.parametrize(
    "header", ["Student #,Last Name,First Name", "ID #,Name (Last),Name (First)"]
)
def test_headers_with_symbols(header):
    assert students(f"{header}\n00123,01,Student") == [("Student 01", "00123", "")]


def test_a_row_with_too_many_cells_is_reported():
    text = "Name,Student ID\n01, Student,001\nStudent 02,002,,"

    assert list(problems(text)) == [2]
    assert students(text) == [("Student 02", "002", "")]


@pytest.mark.parametrize("footer", ["Total: 1 student", "총 1명", "Printed: Dec 27"])
def test_a_footer_is_not_a_student(footer):
    assert list(problems(f"Name;ID\nStudent 01;001\n{footer};")) == [3]


@pytest.mark.parametrize(
    "text",
    [
        "ID,Name,,Email\n,Last,First,\n7,Kim,Ana,a@b.edu",
        "ID,Student Name,,,Email\n,Given,Middle,Family,\n7,Ana,B,Kim,a@b.edu",
        "Student,,,Contact\nID,Last,First,Email\n7,Kim,Ana,a@b.edu",
        "학번,학생 정보,\n,성명,이메일\n7,Ana Kim,a@b.edu",
        "명단\n학번,성명,,이메일\n,영문,한글,\n7,Other,Ana Kim,a@b.edu\n학번,성명,,이메일\n,영문,한글,",
        "ID,Name,Email,\n,,Personal,Campus\n7,Ana Kim,a@home.com,a@b.edu",
        "학번,성명,이메일,출석,\n,,,1주,2주\n7,Ana Kim,a@b.edu,O,O",
        "Name,Campus ID,Advisor Email,Personal Email,Campus Email\nAna Kim,7,p@b.edu,a@home.com,a@b.edu",
        "성명,학번,보호자 이메일,메일 수신,학교 이메일\nAna Kim,7,p@b.edu,Y,a@b.edu",
    ],
)
def test_registrars_headers(text):
    assert students(text) == [("Ana Kim", "7", "a@b.edu")]
    assert not problems(text)


@pytest.mark.parametrize("row", ["Sid,,", "Ana,7,Student", "Ana,,English"])
def test_the_first_student_is_not_taken_for_a_second_header_row(row):
    assert len(students(f"Name,ID,\n{row}\nBo,8,")) == 2


@pytest.mark.parametrize(
    ("heading", "gone", "staying"),
    [
        ("Status", "Withdrawn", "Enrolled"),
        ("Registration Status", "**Web Drop**", "Not withdrawn"),
        ("Enrollment", "W", "Waitlisted"),
        ("Notes", "Dropped 2026-03-09", "Dropped a laptop"),
        ("학적상태", "휴학", "휴학 후 복학"),
        ("비고", "수강 철회", "재수강"),
        ("철회 여부", "Y", "N"),
    ],
)
def test_withdrawn_students_are_flagged(heading, gone, staying):
    text = f"Name,ID,{heading},Section\nA,1,{gone},\nB,2,{staying},W"

    assert "this row is skipped" in problems(text)[2]
    assert students(text) == [("B", "2", "")]


def test_an_error_in_part_of_a_name_is_flagged():
    assert "#REF!" in problems("First name,Last name\nAna,#REF!")[2]
