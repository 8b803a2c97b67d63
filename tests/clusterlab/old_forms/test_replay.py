"""A request from an earlier release's form gets the same status today, and changes the same things."""

import json
from pathlib import Path

import pytest
from django.db.models import Model

from clusterlab.courses import dates
from clusterlab.courses.models import Adjustment, Assignment, Course, Student
from tests.clusterlab.old_forms import site

pytestmark = pytest.mark.django_db
CHANGED_ON_PURPOSE = {
    "Deleting moves things to the trash": ("416f529a", (26, 41, 46, 50)),
    "Only lessons have challenges": ("416f529a", (38,)),
}
"""The lines of a recording whose effect was changed deliberately. They keep their status."""


def as_recorded(changes: site.Rows, recorded: site.Rows) -> site.Rows:
    """Leave out the new rows' columns that the release didn't have, and mask the values that differ each time."""
    return {
        key: {
            name: site.ANY if recorded.get(key, {}).get(name) == site.ANY else value
            for name, value in row.items()
            if name in recorded.get(key, {}) or not key.startswith("new ")
        }
        for key, row in changes.items()
    }


@pytest.mark.parametrize(
    "recording", sorted(Path(__file__).parent.glob("*.jsonl")), ids=lambda path: path.stem
)
def test_old_requests_do_what_they_did(recording: Path) -> None:
    browsers, differences = site.build_site(), []
    changed = {(name, line) for name, lines in CHANGED_ON_PURPOSE.values() for line in lines}
    for number, then in enumerate(map(json.loads, recording.read_text().splitlines()), 1):
        with site.undone():
            response, changes = site.send(browsers[then["visitor"]], then["url"], then["data"])
        expected, now = [then["status"]], [response.status_code]
        if then["changes"] is not None and (recording.stem, number) not in changed:
            expected.append(then["changes"])
            now.append(as_recorded(changes, then["changes"]))
        if now != expected:
            differences.append(f"Line {number}, {then['url']}:\n  was {expected}\n  is  {now}")

    assert not differences, "\n".join(differences)


@pytest.mark.parametrize("model", [Course, Assignment, Student, Adjustment])
def test_the_site_uses_every_setting(model: type[Model]) -> None:
    """The replay can only notice that an old request resets a new column if a row has a value in it."""
    site.build_site()

    rows = model._base_manager.values()
    unused = [
        field.name
        for field in model._meta.concrete_fields
        if all(row[field.attname] == field.get_default() for row in rows)
        and field.default is not dates.now
    ]

    assert unused == []
