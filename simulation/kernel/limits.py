"""Limits for the simulation kernel."""

WORK_MAX = 2_000_000
"""Work that one line, manifest or container script may do. A unit is about a microsecond of CPU,
so a line that goes over is stopped within five seconds even on a slow machine."""

SCRIPT_WORK_MAX = 1_000_000
"""Work that a container's script may do. Every replica runs it, and so does every read of its log."""

SLICE_WORK = 2_000
"""Work between two chances for a host to serve its other labs."""

EVENTS_PER_INSTANT_MAX = 200_000
"""Events at a single instant. Stops an engine bug in which an event keeps rescheduling itself
without advancing time."""

RESULTS_RECALLED_MAX = 16
"""Cached results per memoized function. A lab has few pod templates, and searching a longer cache
costs as much as recomputing."""
MESSAGE_CHARACTERS_MAX = 4_000
"""Total length of the messages that one query or session keeps for translation. `help` needs about a
third of it. Older messages stay in English."""
