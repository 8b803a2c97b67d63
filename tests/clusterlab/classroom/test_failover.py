"""A class whose servers are killed in the middle. `make bench` measures how soon thirty are back."""

import asyncio
from pathlib import Path

import pytest

from tests.support.server.class_clients import (
    SHEET,
    TASK,
    Instructor,
    back_after_kills,
    on_their_own,
)
from tests.support.server.running import NO_BACKGROUND_WORKERS, TEST_SETTINGS, Site

LEARNERS = 4


@pytest.mark.slow
def test_everyone_reconnects_after_kill_9_without_losing_an_answer_or_a_step(
    tmp_path: Path,
) -> None:
    site = Site(tmp_path / "site", **TEST_SETTINGS, **NO_BACKGROUND_WORKERS)
    try:
        teacher = Instructor(site, SHEET)
        learners, _ = on_their_own(site.port, teacher, LEARNERS)

        asyncio.run(back_after_kills(site, teacher, learners))

        assert {each.place()["at"] for each in learners} == {TASK}
    finally:
        site.end()
