"""Runs the chaos test on manifests, as the command line does."""

import pytest

from simulation.chaos.command import try_manifests
from simulation.chaos.report import KINDS
from tests.simulation.chaos import weak_apps as apps


@pytest.fixture
def run(tmp_path):
    def run(objects, *kinds, scenario=None):
        return try_manifests([apps.write(tmp_path, objects)], scenario, kinds or KINDS)

    return run
