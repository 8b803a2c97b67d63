"""Settings for all tests: the garbage collector, the order of files, and the one Hypothesis profile.

Every run tries the same examples, and no result depends on speed.
"""

import gc
from collections import Counter

import pytest
from hypothesis import HealthCheck, settings
from hypothesis.internal.conjecture import providers

LONG_FILES = (
    "tests/clusterlab/content/lessons/test_lessons.py",
    "tests/clusterlab/test_postgres.py",
    "tests/clusterlab/content/tasks/test_tasks.py",
    "tests/clusterlab/test_wheel.py",
    "tests/clusterlab/test_backup_and_update.py",
    "tests/clusterlab/runtime/failover/test_host_processes.py",
    "tests/clusterlab/runtime/failover/test_outages.py",
    "tests/clusterlab/classroom/test_failover.py",
    "tests/clients/",
    "tests/browser/test_classroom.py",
    "tests/browser/test_term.py",
    "tests/browser/test_ingress_lesson.py",
    "tests/browser/test_lti.py",
    "tests/browser/test_exam.py",
    "tests/browser/test_gallery.py",
    "tests/browser/test_redo_step.py",
)
"""Files that take much longer than their number of tests suggests."""

settings.register_profile(
    "seeded",
    derandomize=True,
    database=None,
    deadline=None,
    suppress_health_check=[HealthCheck.too_slow],
)
settings.load_profile("seeded")

# Hypothesis also draws the literals that it finds in imported modules, and has no setting to turn that off.
# A test's examples would then depend on which tests ran before it.
assert hasattr(providers, "_get_local_constants")
providers._get_local_constants = providers.Constants

# Labs allocate a lot and leave no reference cycles, so frequent collections only cost time.
gc.set_threshold(100_000)


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """In a parallel run, start the longest files first, so that the workers finish together."""
    if hasattr(config, "workerinput"):
        sizes = Counter(item.path for item in items)
        items.sort(key=lambda item: (not item.nodeid.startswith(LONG_FILES), -sizes[item.path]))


def pytest_collection_finish() -> None:
    """Exempt the modules and the collected tests from garbage collection. They live until the end."""
    gc.freeze()
