"""A suggested start command restarts the same site, and shows no secret."""

import os
import re

import pytest

from clusterlab.start_command import VARIABLES, remember_given_settings, start_command
from tests.support.server.running import ROOT


@pytest.fixture(autouse=True)
def given_settings(monkeypatch: pytest.MonkeyPatch) -> None:
    given = {"CLUSTERLAB_STATE": "/my data", "DATABASE_URL": "postgres://kim:pw@db", "DEBUG": "1"}
    monkeypatch.setattr(os, "environ", given)


def test_it_keeps_the_users_settings_but_not_those_that_the_site_adds() -> None:
    remember_given_settings()
    os.environ["REDIS_URL"] = "unix:///built-in"

    assert start_command(PORT="8001") == (
        "CLUSTERLAB_STATE='/my data' DEBUG=1 DATABASE_URL=<hidden> PORT=8001 make run"
    )


def test_a_second_site_gets_its_own_storage() -> None:
    assert start_command(CLUSTERLAB_STATE="~/b") == "CLUSTERLAB_STATE=~/b DEBUG=1 make run"


def test_it_knows_every_setting_in_the_manual() -> None:
    cells = re.findall(
        r"(?m)^\| (`[A-Z].*?) \|", (ROOT / "docs" / "settings.md").read_text("utf-8")
    )
    names = set(re.findall(r"`([A-Z_]+)`", " ".join(cells)))

    assert "HOST" in names
    assert names - set(VARIABLES) == {"APP_IMAGE"}, "Only Compose reads this one."
