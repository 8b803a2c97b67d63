"""Message catalog.

The English text of everything that ClusterLab itself prints in the terminal, by key. Text that
imitates kubectl, Docker, bash or Kubernetes doesn't belong here, because it is never translated.
The Korean is in locale/ko/LC_MESSAGES/.
"""

from simulation.kernel.message_catalog import (
    apps,
    browser,
    build,
    calls,
    charts,
    docker,
    doubts,
    images,
    scripts,
    terminal,
)

_AREAS = (terminal, apps, browser, build, calls, charts, docker, doubts, images, scripts)

LINES = {key: text for area in _AREAS for key, text in area.LINES.items()}
"""Whole lines of output."""
PARTS = {key: text for area in _AREAS for key, text in area.PARTS.items()}
"""Phrases that only appear as parameters of other messages."""

CATALOG = LINES | PARTS
