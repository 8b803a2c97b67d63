"""Limits for machines, images and containers."""

LOG_LINES_MAX = 1_000
"""Lines of a container's log that can be read. A real kubelet rotates the log at 10 MiB."""


CONTAINERS_MAX = 120
"""Containers on one server. Each needs a tile in the picture and a line in `docker ps`."""

CONTAINER_FILES_BYTES_MAX = 1024 * 1024
"""What programs can write into one Docker container and its volumes. It's saved in every checkpoint."""

CONTAINER_LOG_CHARACTERS_MAX = 100_000
"""The stored log of a Docker container's latest run. It's saved in every checkpoint."""

NETWORKS_MAX = 30
"""User-defined networks on one server. Docker's default address pools run out at the same number."""

CONTAINER_CALLS_MAX = 100
"""Calls between Docker containers that one request can cause. Further calls fail as part of a loop."""

CONTAINER_CALL_DEPTH_MAX = 10
"""How deeply calls between Docker containers can nest. A deeper call fails as part of a loop."""

CONTAINER_CATCH_UP_STEPS_MAX = 20
"""Steps of a Docker container's script that are replayed when a stored lab is upgraded. It continues from there."""

VIRTUAL_MACHINES_MAX = 40
"""Virtual machines in a lab. An 8 GiB server holds six."""

LOG_LINES_KEPT_MAX = 200
"""Log lines stored per container. They are saved in every checkpoint."""
LOG_SERIES_MAX = 12
"""Series of repeated log lines stored per container, for its probes and failing requests. It's enough
for three probes and a few outages. The series that ended first is dropped."""
LOG_REPEATS_MAX = 60
"""Repeats of one series that a log shows. That's ten minutes of probes, without burying the other lines."""

LOG_LINE_CHARACTERS_MAX = 4_000
"""Characters of a stored log line. The rest is cut off, so that one request can't bloat a checkpoint."""

IMAGE_NAMES_CACHED_MAX = 500
"""Parsed image names that are cached. Thousands of containers share a few images."""

IMAGES_MAX = 200
"""Images on one server. Every rebuild leaves a dangling image behind."""

CACHE_STEPS_MAX = 500
"""Steps in the Docker build cache."""

ENVIRONMENT_CHARACTERS_MAX = 128 * 1024
"""What variable references may expand to in one container or Dockerfile. Linux doesn't start a
program with a single variable or argument that is longer."""

FILE_BYTES_MAX = 64 * 1024
"""Size of a file that a learner creates. Enough for any source file that a learner would read."""

PUSHED_IMAGES_MAX = 200
"""Image names that a lab can push to registries."""
