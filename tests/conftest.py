"""Settings for all tests: the seeds, the garbage collector and the frame stack.

Every run tries the same examples and makes the same choices, and no result depends on speed.
"""

import gc
import random
from threading import Thread

import pytest
from hypothesis import HealthCheck, settings
from hypothesis.internal.conjecture import providers

from clusterlab import chance
from tests.support.frame_stack import reserve_frame_stack

pytest.register_assert_rewrite(
    "tests.support.browser", "tests.support.engine", "tests.support.server"
)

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

# Every setup, test and teardown runs inside `from_call`.
reserve_frame_stack(pytest.CallInfo.from_call.__func__)
reserve_frame_stack(Thread.run)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    """Seed the server's choices and the `random` module with the test's name."""
    chance.source = random.Random(item.name)
    random.seed(item.name)


def pytest_collection_finish() -> None:
    """Exempt the modules and the collected tests from garbage collection. They live until the end."""
    gc.freeze()
