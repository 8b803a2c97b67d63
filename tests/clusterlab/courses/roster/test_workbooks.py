"""Excel rosters, chosen columns, and IDs that were formatted as numbers."""

import io
import sys
import zipfile
from pathlib import Path

import pytest

from clusterlab.courses import limits
from clusterlab.courses.models import Student
from clusterlab.courses.roster.forms import StudentForm
from clusterlab.courses.roster.student_ids import unformat
from tests.support.server.rosters import Importer, choose, upload

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
ROSTER = {"B3": "Name", "C3": "Student ID", "B4": "One, Student", "C4": 20260001}


def cell_type(value):
    return "e" if value == "#N/A" else "str" if isinstance(value, str) else "n"


def xlsx(**sheets):
    """Return a minimal workbook, given each sheet's values by cell."""
    out, names, targets = io.BytesIO(), "", ""
    with zipfile.ZipFile(out, "w") as archive:
        for name, cells in sheets.items():
            names += f'<sheet name="{name}" r:id="{name}"/>'
            targets += f'<Relationship Id="{name}" Type="{RELATIONS}/worksheet" Target="worksheets/{name}.xml"/>'
            data = "".join(
                f'<c r="{at}" t="{cell_type(value)}"><v>{value}</v></c>'
                for at, value in cells.items()
            )
            archive.writestr(
                f"xl/worksheets/{name}.xml",
                f"<worksheet><sheetData><row>{data}</row></sheetData></worksheet>",
            )
        archive.writestr(
            "xl/workbook.xml",
            f'<workbook xmlns:r="{RELATIONS}"><sheets>{names}</sheets></workbook>',
        )
        archive.writestr("xl/_rels/workbook.xml.rels", f"<Relationships>{targets}</Relationships>")
        archive.writestr(
            "_rels/.rels",
            f'<Relationships><Relationship Id="1" Type="{RELATIONS}/officeDocument" Target="xl/workbook.xml"/></Relationships>',
        )
    return out.getvalue()


@pytest.fixture
def site():
    return Importer()


def test_an_xls_file_keeps_numbers_and_leading_zeros(site):
    site.confirm(upload(site, Path(__file__).with_name("roster.xls").read_bytes()))
    assert set(site.roster()) == {("학생 하나", "20260001", ""), ("학생 둘", "007", "")}


def test_the_sheet_with_a_header_is_read_unless_another_is_chosen(site):
    rounded = {"B5": "Long ID", "C5": 12345678901234567890}
    preview = upload(site, xlsx(Late={"A1": "Student 02"}, Empty={}, Main=ROSTER | rounded))
    assert [step.entry.row for step in preview.context["steps"] if "rounded" in step.problem] == [5]
    site.confirm(preview)
    site.confirm(choose(site, preview, sheet="Late"))
    assert site.roster() == [("One, Student", "20260001", ""), ("Student 02", "", "")]


@pytest.mark.skipif(sys.platform != "linux", reason="Only Linux enforces the memory limit")
@pytest.mark.parametrize("cell", ["XFD1048576", "Z1048576"])
def test_a_distant_cell_is_refused(site, cell):
    assert limits.WORKBOOK_MEMORY_BYTES_MAX < 26 * 1048576 * 16
    assert "far outside the list" in upload(site, xlsx(Main=ROSTER | {cell: 1})).text


@pytest.mark.parametrize(
    ("limit", "words"),
    [
        ("WORKBOOK_UNPACKED_BYTES_MAX", "too large"),
        ("WORKBOOK_CHARACTERS_MAX", "too large"),
        ("WORKBOOK_READ_S", "too large"),
        ("WORKBOOK_SHEETS_MAX", "No students"),
        ("WORKBOOKS_PER_HOUR", "too many workbooks"),
    ],
)
def test_limits(site, monkeypatch, limit, words):
    monkeypatch.setattr(limits, limit, 0)
    assert words in upload(site, xlsx(Main=ROSTER)).text


@pytest.mark.parametrize("content", [b"PK\x03\x04rest", b"\xd0\xcf\x11\xe0rest"])
def test_a_damaged_workbook_is_explained(site, content):
    assert "Save As" in upload(site, content).text


def test_an_unknown_name_column_is_chosen_rather_than_guessed(site):
    preview = site.preview("```csv\n학과,학번,호칭\n컴퓨터공학과,20260001,학생 하나\n```")
    assert "No name column" in preview.text and 'name="entries"' not in preview.text
    assert choose(site, preview, name="x").status_code == 400
    site.confirm(choose(site, preview, name=2))
    assert site.roster() == [("학생 하나", "20260001", "")]


def test_a_formatted_id_is_flagged_and_can_be_kept_or_repaired(site):
    preview = site.preview("Name,ID\nStudent 01,20260001.0")
    assert "“20260001.0” in row 2" in preview.text
    site.confirm(choose(site, preview, keep_ids="on"))
    assert site.roster() == [("Student 01", "20260001.0", "")]
    site.confirm(preview)
    assert site.roster() == [("Student 01", "20260001", "")]


def test_only_number_formatting_is_removed():
    for each in ("20 260 000", "20,260,000.00", "20.260.000", "20'260'000", "2,02,60,000"):
        assert unformat(each) == "20260000"
    for each in ("007", "2026-0001", "2026.0001", "A1.0", "2026 0001"):
        assert unformat(each) == each


def test_totals_and_error_values_are_not_imported(site):
    outcomes = site.run("Name,ID\nNan,\uff11\uff12\nStudent 02,#DIV/0!\n#N/A,3\nTotal,15")
    assert "spreadsheet error" in outcomes[3] and "a total" in outcomes[5]
    assert site.roster() == [("Nan", "12", "")]


def test_an_error_cell_in_place_of_an_id_gets_a_warning(site):
    assert "no student ID" not in upload(site, xlsx(Main=ROSTER)).text
    preview = upload(site, xlsx(Main=ROSTER | {"B5": "Student 02", "C5": "#N/A"}))
    assert "no student ID (1), starting with row 5" in preview.text


def test_an_id_that_lost_its_leading_zero_is_not_a_new_student(site):
    assert "026000" in site.run("Name,Student ID\nOne,026000\nTwo,26000")[3]
    assert "026000" in site.run("Name,Student ID\nTwo,26000")[2]
    for school_id, is_free in (("26000", False), ("0026000", False), ("6000", True)):
        form = StudentForm(Student(course=site.course), {"name": "Two", "school_id": school_id})
        assert form.is_valid() == is_free
