"""The number of heavy workers."""

import os

import pytest

from clusterlab.runtime import limits
from clusterlab.runtime.site.workers import count_cores


@pytest.mark.parametrize(("cores", "expected"), [(3, 3), (500, limits.HEAVY_WORKERS_USUAL_MAX)])
def test_there_is_one_for_each_core_up_to_a_limit(monkeypatch, cores, expected):
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: range(cores), raising=False)
    monkeypatch.setattr(os, "cpu_count", lambda: cores)

    assert count_cores() == expected
