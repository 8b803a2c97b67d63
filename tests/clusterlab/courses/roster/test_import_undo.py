"""An import is logged, and can be undone without losing anyone's work."""

from datetime import timedelta

import pytest
from django.test import Client

from clusterlab.courses import dates, limits
from clusterlab.courses.lifecycle import merge, removal, retention
from clusterlab.courses.models import ImportedRow, Student
from tests.support.server.courses import assign, enroll
from tests.support.server.rosters import Importer

pytestmark = pytest.mark.django_db


@pytest.fixture
def site():
    return Importer()


def offered(site):
    return site.client.get(f"{site.course.url}/people").context["last_import"]


def undo(site, record=None):
    form = {"import": (record or offered(site)).pk}
    return site.client.post(f"{site.url}/undo", form, follow=True).text


def test_imports_are_logged_and_undone_one_at_a_time(site, monkeypatch):
    monkeypatch.setattr(limits, "ROSTER_BATCH_MAX", 1)
    site.run("Name,ID,Email\nAna,1,ana@x.edu\nBo,2,")
    first = site.roster()
    for _ in range(2):
        site.run("Name,ID,Email\nZoe,1,\nBo,2,bo@x.edu\nStranger,3,\nOther,4,\nThird,5,")
    wrong = offered(site)

    assert "Added: Stranger; Other; Third" in site.client.get(f"{site.course.url}/people").text
    assert "3 removed, 2 restored" in undo(site)
    assert "already undone" in undo(site, wrong)

    assert site.roster() == first
    log = site.client.get(f"{site.course.url}/log").text
    assert "imported a roster: 3 added, 2 updated" in log
    assert (log.count("imported a roster"), log.count("undid the roster import")) == (2, 1)
    undo(site)
    assert site.roster() == [] and offered(site) is None


def test_students_who_signed_in_or_have_a_grade_are_kept(site):
    site.run("Name\nActive\nGraded\nUnused")
    active, graded, _ = site.course.students.all()
    browser = Client()
    browser.post(f"/signin/{active.secret}")
    graded.adjustments.create(assignment=assign(site.course), points=7)

    assert "were kept (2)" in undo(site)

    assert list(site.course.students.all()) == [active, graded]
    assert browser.get(f"/courses/{site.course.id}").status_code == 200


def test_later_edits_are_kept_and_no_id_is_given_to_two_students(site):
    site.run("Name,ID,Email\nAna,1,a@x.edu\nBo,2,b@x.edu")
    site.run("Name,ID,Email\nAnna,1,\nBo,9,b@x.edu")
    site.course.students.filter(name="Anna").update(name="Anne")
    site.course.students.create(name="Cy", school_id="2")

    assert "were kept (2)" in undo(site)

    assert [each[:2] for each in site.roster()] == [("Anne", "1"), ("Bo", "9"), ("Cy", "2")]


def test_an_entry_that_absorbed_an_older_one_is_kept(site):
    older = site.course.students.create(name="A. Kim")
    site.run("Name\nAna Kim\nBo")
    merge.merge(site.course.staff.get(), Student.objects.get(name="Ana Kim").pk, older.pk)

    undo(site)

    assert site.roster() == [("Ana Kim", "", "")]


def test_a_typed_address_does_not_come_back_once_the_link_was_replaced(site):
    site.course.students.create(name="Ana", school_id="1", email="a@fake.io", is_self_enrolled=True)
    preview = site.preview("Name,ID,Email\nAna,1,ana@x.edu")
    site.client.post(site.url, {"entries": preview.context["entries"], "new_links": "on"})

    undo(site)

    assert site.roster() == [("Ana", "1", "")]


def test_old_details_are_exported_and_erased_with_the_student_and_expire(site):
    (_, browser), (other, _) = enroll(site.course, "Ana", "1"), enroll(site.course, "Bo", "2")
    site.run("Name,ID\nAnna,1\nBob,2")

    (row,) = browser.get(f"/courses/{site.course.id}/data").json()["imports"]
    assert (row["before"], row["after"]) == ({"name": "Ana"}, {"name": "Anna"})
    removal.remove_student(other)
    retention.forget_courses()
    assert ImportedRow.objects.count() == 1

    site.course.imports.update(at=dates.now() - timedelta(days=limits.IMPORT_UNDO_DAYS))
    assert offered(site) is None
    retention.forget_courses()
    assert not ImportedRow.objects.exists()
