"""Limits for checking cue sheets. Use them as `limits.NAME`, so that tests can lower them."""

PLAYED_HOURS_MAX = 24
"""Lab time that one check plays. That's enough for 48 `until` lines that never come true."""

PLAYED_COMMANDS_MAX = 2_000
"""Commands that one check runs, which is ten for each cue of the longest sheet."""

CHECK_WORK_MAX = 20_000_000
"""Work that one check may do, in the work budget's units of about a microsecond. The longest lesson takes a
fraction of this."""

CHECK_CPU_S = 90
"""CPU time after which a check stops anyway, in case the work budget underestimates a cue sheet."""

PROBLEMS_MAX = 100
"""Problems that one check reports. More than that usually means that the file isn't a cue sheet."""

QUOTED_CHARACTERS_MAX = 300
"""Length of a command's error message when a problem quotes it."""

CHECKS_PER_HOUR = 120
"""Checks per instructor account and hour. That's one every 30 seconds while editing a cue sheet."""

CHECKS_WAITING_MAX = 50
"""Queued tasks at which the server refuses to start another check."""

CHECK_KEPT_S = 300
"""How long a check may wait or run before it counts as lost, and how long its result is kept."""
