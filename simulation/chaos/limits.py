"""Limits for the chaos test."""

CHAOS_EVENTS_MAX = 300_000
"""Simulation events in one failure. A failure that needs more is reported as not tested."""

CHAOS_WORK_MAX = 40_000_000
"""Work that apps, commands and measurements may do in one failure. One unit is about a microsecond."""

CHAOS_APPS_PER_BUDGET = 10
"""`clusterlab chaos` adds one of each budget above per this many apps. It only has to stop an endless loop."""

CHAOS_NODES_MAX = 8
"""Workers that are powered off or drained, and zones that are powered off. A larger cluster gets a sample."""

CHAOS_ROLLOUTS_MAX = 60
"""Workloads that are rolled out. A lab with more gets a sample."""

CHAOS_ROUTES_MAX = 60
"""Routes that get light traffic. The apps behind the others are judged by their ready pods."""

CHAOS_INPUT_BYTES_MAX = 8 * 1024 * 1024
"""Size of a file for `clusterlab chaos`. Large Helm charts render to a few megabytes."""

CHAOS_DEFINITION_BYTES_MAX = 64 * 1024
"""A larger CustomResourceDefinition is left out, so its objects aren't validated."""

CHAOS_WORKERS_MAX = 60
CHAOS_PODS_MAX = 5_000
"""The largest cluster that `clusterlab chaos` builds for its manifests."""

CHAOS_PODS_PER_WORKER_MAX = 250
"""That cluster gets more workers instead, because a worker's pod network has 253 addresses."""

CHAOS_REQUEST_MAX = {"cpu": 128, "memory": 1_024}
"""The CPUs and GiB of the largest pod that gets a worker to fit it. More is probably a missing unit, as in `cpu: 500`."""
