"""Limits for the simulation kernel."""

WORK_MAX = 2_000_000
"""Maximum work for one command line, manifest or container script.

A unit is about a microsecond of CPU time, so a command that exceeds the limit is stopped within five
seconds even on a slow machine.
"""

SCRIPT_WORK_MAX = 1_000_000
"""Maximum work for a container's script, which runs for every replica and every log read."""

SLICE_WORK = 2_000
"""Work per time slice. After each slice, a host can switch to its other labs."""

EVENTS_PER_INSTANT_MAX = 200_000
"""Maximum events at a single instant. Stops an engine bug in which an event keeps rescheduling itself
without advancing time."""

MEMOIZED_RESULTS_MAX = 64
"""Cached results per memoized function. A lab has few pod templates."""
MESSAGE_CHARACTERS_MAX = 4_000
"""Total length of the messages that one query or session keeps for translation. `help` needs about a
third of it. Older messages stay in English."""
