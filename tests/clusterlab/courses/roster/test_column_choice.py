"""A roster's columns are the student's own, and the preview says when another column could be meant."""

import pytest

from clusterlab.courses.roster.entries import read_roster
from tests.support.server.rosters import CANVAS, Importer, problems, students

pytestmark = pytest.mark.django_db
ANA = ("Ana", "7", "a@b.edu")
CANVAS_ROSTER = "Student Name,Student ID,Student SIS ID,Email,Section Name\nAna,88200,0132,,A"
BRIGHTSPACE = (
    "OrgDefinedId,Username,Last Name,First Name,Email,End-of-Line Indicator\n"
    "#0140,#ana,Kim,Ana,,#\n#,#bo,Lee,Bo,,#\n#REF!,#cy,Oh,Cy,,#"
)


def doubts(text: str) -> list[str]:
    return list(Importer().preview(text).context["columns"].doubts)


@pytest.mark.parametrize(
    "text",
    [
        "Name,Student ID,Student Email,Email (parent)\nAna,7,a@b.edu,p@b.edu",
        "Name,ID,Email (Mom),Email [TA],E-mail\nAna,7,p@b.edu,t@b.edu,a@b.edu",
        "Name,ID,Email (Oma),Email (personal),Campus Email\nAna,7,p@b.edu,a@home.com,a@b.edu",
        "Name,ID,Parent Name,Email,Student Email\nAna,7,Pat,p@b.edu,a@b.edu",
        "Name (guardian),ID (guardian),Name,ID,Email\nPat,1,Ana,7,a@b.edu",
        "학번,성명,이메일(지도교수),이메일(학생)\n7,Ana,p@b.edu,a@b.edu",
        "학번,성명(보호자),성명(영문),성명(한글),이메일(부),이메일\n7,Pat,Other,Ana,p@b.edu,a@b.edu",
        "학번,성명(영문),성명,이메일(개인),이메일(학교)\n7,Other,Ana,a@home.com,a@b.edu",
        "ID,Parent,,Student,\n,Name,Email,Name,Email\n7,Pat,p@b.edu,Ana,a@b.edu",
        "학번,보호자,,학생,\n,성명,이메일,성명,이메일\n7,Pat,p@b.edu,Ana,a@b.edu",
        "Parent/Guardian 1,,Child,,\nName,Email,Name,ID,Email\nPat,p@b.edu,Ana,7,a@b.edu",
        "Teacher,,Child,,\nName,Email,Name,ID,Email\nPat,p@b.edu,Ana,7,a@b.edu",
        "Name,ID,Email,\n,,Parent,Student\nAna,7,p@b.edu,a@b.edu",
        "성명,학번,이메일,\n,,보호자,본인\nAna,7,p@b.edu,a@b.edu",
    ],
)
def test_the_students_own_columns_win_and_the_preview_says_so(text: str) -> None:
    assert students(text) == [ANA]
    assert not problems(text)
    assert "the preview uses" in doubts(text)[-1]


@pytest.mark.parametrize(
    "text",
    [
        "학번,성명,이메일(보호자)\n7,Ana,p@b.edu",
        "Name,ID,Advisor Email\nAna,7,p@b.edu",
        "Name,ID,Parent,\n,,Name,Email\nAna,7,Pat,p@b.edu",
        "Name,ID,Email\n,,Parent\nAna,7,p@b.edu",
        ",,Emergency contact,\nName,ID,Phone,Email\nAna,7,1,p@b.edu",
        ",,지도교수\n성명,학번,이메일\nAna,7,p@b.edu",
    ],
)
def test_someone_elses_address_is_left_out_even_if_it_is_the_only_one(text: str) -> None:
    assert students(text) == [("Ana", "7", "")]
    assert "someone other than the student" in doubts(text)[-1]


def test_someone_elses_address_is_not_guessed_under_an_unknown_header() -> None:
    assert students("Child,Code,Parent Email\nAna Kim,7,p@b.edu") == [("Ana Kim", "7", "")]


@pytest.mark.parametrize(
    "title",
    ["Instructor: Dr. Kim", "과목,클라우드,담당교수,김교수", "Emergency Medicine", "Advisor:,Kim"],
)
def test_a_title_that_names_someone_is_not_a_heading(title: str) -> None:
    text = f"{title}\nName,ID,Email\nAna,7,a@b.edu"
    assert (students(text), doubts(text)) == ([ANA], [])


@pytest.mark.parametrize("header", ["Phone,Contact Email", "Phone,Email (Oma)", "Parent,Email"])
def test_an_address_with_an_unclear_owner_has_to_be_checked(header: str) -> None:
    (doubt,) = doubts(f"Name,{header}\nAna,x,a@b.edu")
    assert "holds the students’ own addresses" in doubt


def test_the_instructor_can_choose_another_column() -> None:
    site = Importer()
    first = site.preview("Name,Email (advisor),Email (campus),Email (home)\nAna,p@x,a@x,h@x")
    assert (
        "uses “3: Email (campus)”. The file also has “2: Email (advisor)”, “4: Email (home)”"
        in first.text
    )
    assert 'class="import-choices" open' in first.text
    form = {"source": first.context["form"].source(), "shown_sheet": "", "header_row": 1, "name": 0}

    risky, second = (site.client.post(site.url, form | {"email": index}) for index in (1, 3))
    site.confirm(second)

    assert "make sure that “2: Email (advisor)” holds" in risky.text
    assert "uses “4: Email (home)”" in second.text
    assert site.roster() == [("Ana", "", "h@x")]


def test_a_canvas_gradebook_leaves_no_doubt() -> None:
    assert doubts(CANVAS) == []


def test_canvas_class_roster_gives_the_schools_id_and_keeps_its_own() -> None:
    (entry,) = read_roster(CANVAS_ROSTER).entries
    assert entry.school_id == "0132"
    assert entry.lms_columns == {"ID": "88200", "SIS User ID": "0132", "Section": "A"}


def test_brightspace_ids_lose_their_mark() -> None:
    assert students(BRIGHTSPACE) == [("Ana Kim", "0140", ""), ("Bo Lee", "", "")]
    assert "#REF!" in problems(BRIGHTSPACE)[4]


@pytest.mark.parametrize(
    ("text", "name", "misread", "right"),
    [(CANVAS_ROSTER, "Ana", "88200", "0132"), (BRIGHTSPACE, "Ana Kim", "#0140", "0140")],
)
def test_importing_again_corrects_an_lms_id(text: str, name: str, misread: str, right: str) -> None:
    site = Importer()
    site.course.students.create(name=name, school_id=misread)
    site.run(text)
    assert site.course.students.get(name=name).school_id == right


def test_students_who_are_unavailable_in_blackboard_are_skipped() -> None:
    text = "Last Name,First Name,Student ID,Availability,Paid\nKim,Ana,1,Yes,No\nLee,Bo,2,No,Yes"
    assert students(text) == [("Ana Kim", "1", "")]
    assert "“Availability: No”" in problems(text)[3]


@pytest.mark.parametrize("header", ["No,Name,ID,No,Name,ID", "번호,성명,학번,번호,성명,학번"])
def test_two_lists_side_by_side_get_a_warning(header: str) -> None:
    assert "two lists side by side" in doubts(f"{header}\n1,Ana,7,2,Bo,8")[0]
