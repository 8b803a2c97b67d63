"""The one Hypothesis profile: every run tries the same examples, and no result depends on speed."""

from hypothesis import HealthCheck, settings
from hypothesis.internal.conjecture import providers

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
