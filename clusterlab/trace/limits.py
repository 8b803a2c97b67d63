"""Limits for the traces of hosted labs."""

TRACES_PER_HOUR = 600
"""Replays that one link can ask for. A class that opens the same trace shares one."""

TRACE_KEPT_S = 15
"""How long a trace is cached."""

TRACE_COMMANDS_MAX = 2_000
"""Journal entries that one trace replays."""
