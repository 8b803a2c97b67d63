"""The change log describes its entries in sentences."""

import pytest

from clusterlab.courses import change_log
from clusterlab.courses.assignments import content
from clusterlab.courses.models import LESSONS, TASKS, Change
from clusterlab.courses.views.change_text import describe_changes
from tests.support.server.courses import new_course

pytestmark = pytest.mark.django_db


def test_a_page_builds_each_catalog_once(monkeypatch: pytest.MonkeyPatch) -> None:
    built, catalog = [], content.catalog
    monkeypatch.setattr(
        content, "catalog", lambda kind, **more: built.append(kind) or catalog(kind, **more)
    )
    change = Change(action=change_log.ITEMS, before=["gone"], after=["fix-a-service"])

    described = describe_changes([change] * 3, new_course())

    assert "from (gone) to (Fix a Service)" in described[2][1]
    assert built == [LESSONS, TASKS]
