"""Importing a roster shows a preview, and can be repeated safely."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from clusterlab.courses import dates, limits
from clusterlab.courses.roster import importer
from clusterlab.courses.roster.entries import read_roster
from clusterlab.labs import limits as web_limits
from tests.support.server.courses import enroll
from tests.support.server.request_bodies import asked
from tests.support.server.rosters import Importer

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture
def site():
    return Importer()


def test_a_preview_saves_nothing_and_a_double_click_imports_once(site):
    preview = site.client.post(site.url, {"text": "Student 01\nStudent <b>\nstudent 01"})

    assert "guessed the columns" in preview.text
    assert "Row 1 has the same name" in preview.text
    assert "Student &lt;b&gt;" in preview.text
    assert site.roster() == []
    site.confirm(preview)
    site.confirm(preview)
    assert site.roster() == [("Student 01", "", ""), ("Student <b>", "", "")]


def test_an_import_that_another_one_overtakes_adds_nobody_twice(site, monkeypatch):
    entries, plan = read_roster("Name\nA\nB").entries, importer.plan_import

    def plan_and_fall_behind(*arguments):
        steps = plan(*arguments)
        monkeypatch.setattr(importer, "plan_import", plan)
        importer.apply_import(site.course.staff.get(), entries[:1])
        return steps

    monkeypatch.setattr(importer, "plan_import", plan_and_fall_behind)
    importer.apply_import(site.course.staff.get(), entries)

    assert site.roster() == [("A", "", ""), ("B", "", "")]


def test_importing_again_updates_students_and_keeps_their_links(site):
    site.run("Name,ID,Email\nA,001,\nB,,b@x.edu\nC,,\nD,004,d@x.edu\nE,005,")
    links = set(site.course.students.values_list("secret"))

    outcomes = site.run("Name,ID,Email\nA2,001,a@x.edu\nB2,002,B@x.edu\nC,003,\nD,4,\nF,006,")

    assert outcomes == {2: "updated", 3: "updated", 4: "updated", 5: "unchanged", 6: "new"}
    assert site.roster() == [
        ("A2", "001", "a@x.edu"),
        ("B2", "002", "B@x.edu"),
        ("C", "003", ""),
        ("D", "004", "d@x.edu"),
        ("E", "005", ""),
        ("F", "006", ""),
    ]
    assert links < set(site.course.students.values_list("secret"))


def test_students_with_the_same_name_stay_apart(site):
    site.run("Name,ID\nA,1")

    assert site.run("Name,ID\nA,2") == {2: "new"}
    assert "Several students" in site.run("Name\nA")[2]
    assert len(site.roster()) == 2


def test_an_email_address_does_not_turn_one_student_into_another(site):
    site.run("Name,ID,Email\nA,1,a@x.edu")

    assert "Another student" in site.run("Name,ID,Email\nB,2,a@x.edu")[2]
    assert "row 3" in site.run("Name,ID,Email\nB,2,a@x.edu\nA,1,")[2]
    assert site.roster() == [("A", "1", "a@x.edu")]


def test_a_known_id_with_another_name_and_email_is_skipped(site):
    site.run("Name,ID,Email\nAna,1,a@x.edu\nBo,2,b@x.edu\nCy,3,c@x.edu")

    outcomes = site.run("Name,ID,Email\nZoe,1,z@x.edu\nBob,2,B@x.edu\nCy,3,cy@x.edu")

    assert "different name and email" in outcomes[2]
    assert outcomes[3] == outcomes[4] == "updated"
    assert site.roster()[0] == ("Ana", "1", "a@x.edu")


@pytest.mark.parametrize("row", ["Ana,1,B@x.edu", "Cy,3,B@x.edu"])
def test_a_classmates_email_address_is_not_imported(site, row):
    site.run("Name,ID,Email\nAna,1,a@x.edu\nBo,2,b@x.edu")

    outcomes = site.run(f"Name,ID,Email\n{row}")

    assert "already has this email address" in outcomes[2]
    assert site.roster()[0] == ("Ana", "1", "a@x.edu")


def test_students_with_each_others_ids_are_skipped(site):
    site.run("Name,ID\nAna,1\nBo,2")
    before = site.roster()

    outcomes = site.run("Name,ID\nAna,2\nBo,1\nAna,3")

    assert "another student’s name" in outcomes[2] and outcomes[2] == outcomes[3]
    assert set(site.roster()) == {*before, ("Ana", "3", "")}


def test_withdrawn_and_missing_students_are_linked_but_not_dropped(site):
    site.run("Name,ID\nAna,001\nBo,002\nCy,003\nDi,004\nEd,005\nFay,\nGus,007")
    site.course.students.filter(name="Gus").update(dropped_at=dates.now())
    before = site.roster()
    rows = "Bo,2,Dropped\nCy,3,\nCy,3,Dropped\nDi,#N/A,\nEd,5,\nFay,,Withdrawn\nAna,9,Withdrawn"

    preview = site.preview(f"Name,ID,Status\n{rows}")
    site.confirm(preview)

    absent = preview.context["absent"]
    assert [(each.name, status) for each, status in absent] == [
        ("Bo", "Dropped"),
        ("Fay", "Withdrawn"),
        ("Ana", ""),
    ]
    assert all(f'/people/{each.pk}" target' in preview.text for each, _ in absent)
    assert site.roster() == before


def test_the_preview_shows_the_name_and_id_that_are_kept(site):
    site.run('Name,ID\n"Kim, Ana",00012300\n"Kim, Chloe",2')
    text = "ID,Last Name,First Name\n12300,Kim,Ana\n2,Kim,Chloé"

    page = site.preview(text).text

    assert "<td>00012300</td>" in page and '"row">Kim, Ana</th>' in page
    assert site.run(text) == {2: "unchanged", 3: "updated"}


@pytest.mark.parametrize("status", ["Waitlisted", "Wait List", "Audit", "청강", "수강 대기"])
def test_waitlisted_and_auditing_students_are_flagged_first_and_imported(site, status):
    preview = site.preview(f"Name,Status\nAna,Enrolled\nBo,{status}")
    site.confirm(preview)

    assert preview.text.index(f"as “{status}”") < preview.text.index('"row">Ana')
    assert len(site.roster()) == 2


@pytest.mark.parametrize("email", ["nowhere", "#N/A", "a@b.edu; c@d.edu"])
def test_a_bad_email_address_is_left_out_but_its_student_is_not(site, email):
    site.run("Name,ID,Email\nAna,1,a@x.edu")

    preview = site.preview(f"Name,ID,Email\nAna,1,{email}\nBo,2,{email}")
    site.confirm(preview)

    assert f"“{email}” isn’t a valid email address" in preview.text
    assert site.roster() == [("Ana", "1", "a@x.edu"), ("Bo", "2", "")]


@pytest.mark.parametrize("has_joined", [False, True])
def test_only_the_first_import_turns_off_the_join_link(site, has_joined):
    if has_joined:
        site.course.students.create(name="Ana", is_self_enrolled=True)

    def can_join(name):
        Client().post(f"/enroll/{site.course.join_secret}", {"name": name})
        return site.course.students.filter(name=name).exists()

    site.run("Name\nAna")
    assert "join link is now off" in site.client.get(f"{site.course.url}/people").text
    assert not can_join("Stranger")

    settings = {"title": "Course", "time_zone": "UTC", "is_open": "on"}
    site.client.post(f"{site.course.url}/settings", settings)
    site.run("Name\nBo")
    assert can_join("Auditor")


def test_typing_an_id_does_not_earn_its_identity(site):
    site.course.students.create(name="Someone else", school_id="1", is_self_enrolled=True)
    site.course.students.create(name="02 stüdent", school_id="2", is_self_enrolled=True)

    outcomes = site.run("Name,ID,Email\nStudent 01,1,a@x.edu\nStudent 02,2,b@x.edu")

    assert "under a different name" in outcomes[2]
    assert site.roster() == [("Someone else", "1", ""), ("Student 02", "2", "b@x.edu")]


@pytest.mark.parametrize("typed_id", ["", "1"])
def test_typing_a_classmates_name_does_not_get_their_link(site, typed_id):
    typed, impostor = enroll(site.course, "Student 01", typed_id)
    site.course.students.update(is_self_enrolled=True, email="impostor@x.edu")

    preview = site.preview("Name,ID\nStudent 01,1")
    assert 'name="new_links" form="confirm" checked' in preview.text
    site.client.post(site.url, {"entries": preview.context["entries"], "new_links": "on"})

    assert site.course.students.get().secret != typed.secret
    assert site.course.students.get().email == ""
    assert impostor.get(f"/courses/{site.course.id}").status_code == 404
    assert "new_links" not in site.preview("Name,ID\nStudent 01,1").text


def test_a_preview_only_works_in_its_own_course(site):
    other = Importer()

    other.confirm(site.preview("Student 01"))

    assert other.roster() == []


def test_an_error_keeps_the_pasted_text(site):
    response = site.client.post(site.url, {"text": "Name,Matriculation"})

    assert response.status_code == 400
    assert "Name,Matriculation</textarea>" in response.text


def test_the_largest_roster(site):
    rows = (f"Student {n},{n:08},s{n}@example.edu\n" for n in range(limits.STUDENTS_MAX + 1))
    text = "Name,ID,Email\n" + "".join(rows)

    preview = site.preview(text)
    site.confirm(preview)
    site.run(text.replace("example", "school"))

    assert len(preview.context["entries"]) < web_limits.ROSTER_BODY_BYTES_MAX / 4
    assert "The course is full" in preview.text
    assert site.course.students.count() == limits.STUDENTS_MAX
    assert not site.course.students.filter(email__contains="example").exists()


async def test_only_the_import_accepts_a_large_request():
    body = [b"x" * 1_000_000]

    assert (await asked(b"1000000", body, "/teach/courses/a/people/import"))[0] != 413
    assert (await asked(b"1000000", body, "/teach/courses/a/people/add"))[0] == 413


@pytest.mark.parametrize(("heading", "is_found"), [("EMPLID", True), ("Banner", False)])
def test_a_missing_id_column_is_pointed_out(site, heading, is_found):
    page = site.preview(f"Name,{heading}\nAna,00260001").text

    assert ("00260001" in page.partition("<tbody>")[2]) == is_found
    assert ("No student ID column" in page) != is_found
    assert ('class="import-choices" open' in page) != is_found


def test_new_ids_without_the_rosters_leading_zeros_are_pointed_out(site):
    assert "leading zeros" not in site.preview("Name,ID\nAna,260001").text
    site.run("Name,ID\nAna,00260001")

    page = site.preview("Name,ID\nAna,260001\nBo,260002\nCy,260003\nDi,10260004").text

    assert "2 new IDs, such as “260002” in row 3" in page
    assert "leading zeros" not in site.preview("Name,ID\nAna,260001\nBo,00260002").text


@pytest.mark.parametrize(
    "content", [b"%PDF-1.4 x", b"{\\rtf1 Ana}", b"GIF89a", b'[{"a": 1}]', b"ab\x01\x02\x03cd"]
)
def test_a_file_that_is_not_a_table_is_refused_whatever_its_name_is(site, content):
    def upload(content):
        return site.client.post(site.url, {"file": SimpleUploadedFile("a.xlsx", content)}).text

    assert "can’t read this file" in upload(content)
    assert "Import 1 student" in upload(b"Name,ID\nAna,1")


def test_another_courses_file_does_not_suggest_dropping_everyone(site):
    site.run("Name,ID\nAna,1\nBo,2")

    other, partial = (site.preview(f"Name,ID\n{row}").text for row in ("Cy,3", "Ana,1"))

    assert "None of your 2 students is in this file" in other and "as dropped" not in other
    assert "1 student on your roster is withdrawn" in partial and "right file" not in partial


def test_undoing_an_import_only_mentions_what_it_changes(site):
    site.run("Name,ID\nAna,1\nBo,2")

    page = site.client.get(f"{site.course.url}/people").text

    assert "This removes the 2 students added on" in page and "restores the details" not in page
