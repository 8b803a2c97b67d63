"""Imports rosters as an instructor does."""

from django.core.files.uploadedfile import SimpleUploadedFile

from clusterlab.courses.roster.entries import read_roster
from tests.support.server.courses import new_course, staff_client

CANVAS = """Student,ID,SIS User ID,SIS Login ID,Section,Quiz 1 (2010509),Current Score
,,,,,Manual Posting,
    Points Possible,,,,,10.00,(read only)
"01, Student",11,00123,s1@example.edu,Section A,9,90
"학, 생둘",12,,login2,Section B,,
"Student, Test",14,,3f0c9a,Section A,,
"""


def students(text):
    return [(e.name, e.school_id, e.email) for e in read_roster(text).entries if not e.problem]


def problems(text):
    return {each.row: each.problem for each in read_roster(text).entries if each.problem}


class Importer:
    def __init__(self):
        self.course = new_course()
        self.client, self.url = staff_client(self.course), f"{self.course.url}/people/import"

    def preview(self, text):
        return self.client.post(self.url, {"file": SimpleUploadedFile("a.csv", text.encode())})

    def confirm(self, preview):
        return self.client.post(self.url, {"entries": preview.context["entries"]})

    def run(self, text):
        preview = self.preview(text)
        self.confirm(preview)
        return {step.entry.row: step.problem or step.outcome for step in preview.context["steps"]}

    def roster(self):
        return list(self.course.students.values_list("name", "school_id", "email"))


def upload(site, content):
    return site.client.post(site.url, {"file": SimpleUploadedFile("roster", content)})


def choose(site, preview, **choices):
    form = preview.context["form"]
    shown = preview.context["columns"].initial | {
        "source": form.source(),
        "shown_sheet": form.sheet,
    }
    return site.client.post(site.url, shown | choices)
