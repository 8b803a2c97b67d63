"""Limits for cue sheets. Use them as `limits.NAME`, so that tests can lower them."""

SHEET_LETTERS_MAX = 40_000
"""Characters in a cue sheet. A 90-minute class with notes in two languages needs only a fraction of
this."""

CUES_MAX = 200
"""Cues in a cue sheet. That's more than one a minute for three hours."""

BOOKMARKS_MAX = 50
"""Bookmarks in a class. That's one every two minutes of a long class."""

BOOKMARK_LETTERS_MAX = 60
"""Length of a bookmark's name."""

TASK_LETTERS_MAX = 200
"""Length of the task that comes with a copy of the shared lab. It stays at the top of a phone screen."""

FILE_CHARACTERS_MAX = 500_000
"""Characters in all of a cue sheet's files and here-documents, which don't count toward its own length. That's
twenty copies of Online Boutique."""

FILES_MAX = 500
"""File definitions in a cue sheet. A saved demo has one for each time that the editor applied a manifest."""

DISPLAYED_CHARACTERS_MAX = 30_000
DISPLAYED_LINES_MAX = 1_000
"""How much of a file `display` sends to the screens. Every student receives it with each state update."""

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
"""Unfinished checks that one account can have."""
