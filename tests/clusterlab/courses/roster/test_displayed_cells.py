"""A workbook is read as Excel displays it."""

import io
import sys
import zipfile
from pathlib import Path

import openpyxl
import pytest

from clusterlab.courses import limits
from clusterlab.courses.roster.number_formats import format_number
from tests.support.server.rosters import Importer, choose, upload

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
OPEN_DOCUMENT = "urn:oasis:names:tc:opendocument:xmlns"


def registrar_xlsx():
    """Return the same cells as registrar.xls has."""
    book, out = openpyxl.Workbook(), io.BytesIO()
    sheet = book.active
    sheet.append(["학번", "성명"])
    sheet.append([None, "한글", "영문"])
    sheet.merge_cells("A1:A2")
    sheet.merge_cells("B1:C1")
    ids = [(123456, "00000000"), (202612345, "0000-00000"), (1234, '"S"0000000'), ("77", '"G"@')]
    for row, (value, code) in enumerate([*ids, ("#REF!", "General"), (8, "General")], 3):
        sheet.append([value, f"학생 {row}", f"Student {row}"])
        sheet.cell(row, 1).number_format = code
    sheet.row_dimensions[8].hidden = True
    book.save(out)
    return out.getvalue()


@pytest.mark.parametrize("kind", ["xlsx", "xls"])
def test_a_registrars_workbook(kind):
    site, xls = Importer(), Path(__file__).with_name("registrar.xls")
    first = upload(site, registrar_xlsx() if kind == "xlsx" else xls.read_bytes())

    for preview in (first, choose(site, first)):
        found = {step.entry.row: step.problem for step in preview.context["steps"] if step.problem}
        assert found.keys() == {7, 8}
        assert "#REF!" in found[7] and "hidden" in found[8]
        assert "workbook’s formatting" not in preview.text
    site.confirm(preview)
    assert [each[:2] for each in site.roster()] == [
        ("학생 3", "00123456"),
        ("학생 4", "2026-12345"),
        ("학생 5", "S0001234"),
        ("학생 6", "G77"),
    ]


def test_a_workbook_without_readable_styles_is_imported_with_a_warning():
    site, out = Importer(), io.BytesIO()
    cell = '<table:table-cell office:value-type="string"><text:p>{}</text:p></table:table-cell>'
    rows = "".join(
        f"<table:table-row>{cell.format(name)}{cell.format(id)}</table:table-row>"
        for name, id in (("Name", "ID"), ("Student 01", "007"))
    )
    spaces = " ".join(f'xmlns:{n}="{OPEN_DOCUMENT}:{n}:1.0"' for n in ("office", "table", "text"))
    with zipfile.ZipFile(out, "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("META-INF/manifest.xml", "<manifest/>")
        archive.writestr(
            "content.xml",
            f"<office:document-content {spaces}><office:body><office:spreadsheet>"
            f'<table:table table:name="List">{rows}</table:table>'
            "</office:spreadsheet></office:body></office:document-content>",
        )

    preview = upload(site, out.getvalue())
    site.confirm(preview)

    assert "workbook’s formatting" in preview.text
    assert site.roster() == [("Student 01", "007", "")]


@pytest.mark.parametrize(
    ("code", "shown"),
    [
        ("General", "12345"),
        ("@", "12345"),
        ("000", "12345"),
        (r"\S0000000", "S0012345"),
        (r"00\-000\-00", "00-123-45"),
        ('"A;0"General', "A;012345"),
        ("[$-412][Blue]000000_);[Red](0)", "012345"),
        ("[<=9999]0000;000-000", "012-345"),
        ("#,##0.00", "12345"),
        ("0.00E+00", "12345"),
        ('_-* #,##0_-;-* #,##0_-;_-* "-"_-;_-@_-', "12345"),
        (";;;", "12345"),
    ],
)
def test_number_formats(code, shown):
    assert format_number(12345, code) == shown


def test_an_id_that_was_stored_without_its_format_is_corrected():
    site = Importer()
    site.run("Name,ID\nA,1234\nB,202612345\nC,G5")

    outcomes = site.run("Name,ID\nA,S0001234\nB,2026-12345\nC,U5")

    assert outcomes == {2: "updated", 3: "updated", 4: "new"}


@pytest.mark.skipif(sys.platform != "linux", reason="Only Linux enforces the memory limit")
def test_styles_that_exceed_the_limits_leave_the_plain_values(monkeypatch):
    monkeypatch.setattr(limits, "WORKBOOK_MEMORY_BYTES_MAX", 96 * 1024 * 1024)
    out = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(registrar_xlsx())) as source, zipfile.ZipFile(out, "w") as copy:
        for name in source.namelist():
            copy.writestr(name, source.read(name).replace(b"B1:C1", b"D1:XFD1048576"))

    preview = upload(Importer(), out.getvalue())

    assert "workbook’s formatting" in preview.text and "학생 3" in preview.text
