"""Limits of the kernel, each with its reason."""

WORK_MAX = 2_000_000
"""Work that one line, manifest or container script may do. A unit is about a microsecond of CPU,
so a line that goes over is stopped within five seconds even on a slow machine."""

SCRIPT_WORK_MAX = 1_000_000
"""Work that a container's script may do. Every replica runs it, and so does every read of its log."""

SLICE_WORK = 2_000
"""Work between two chances for a host to serve its other labs."""

EVENTS_PER_INSTANT_MAX = 200_000
"""A loop that schedules itself at the same instant is a bug of ours; it must stop somewhere."""

PATTERN_DEPTH_MAX = 20
"""Brackets within brackets in a pattern: what reads it calls itself at each."""

CAPTURE_STATES_MAX = 500
"""Places of a pattern in an Ingress, repetitions such as {2,50} written out."""

CAPTURE_STEPS_MAX = 100_000
"""Ways that are followed to match one path: a pattern of fifty places over a path of two thousand signs."""
RESULTS_RECALLED_MAX = 16
"""Results of a function that are found again without working them out: a lab has a few templates of pods,
and looking through more would take as long."""
MESSAGE_CHARACTERS_MAX = 4_000
"""Total length of the messages that one query or session keeps for translation. `help` needs about a
third of it. Older messages stay in English."""
