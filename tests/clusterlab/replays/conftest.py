"""Fixtures for the tests of replays."""

import pytest

from tests.support.server.replays import Demo


@pytest.fixture
def demo():
    return Demo()
