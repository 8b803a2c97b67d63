"""Limits for attempts at tasks. Use them as `limits.NAME`, so that tests can lower them."""

SHORT_EXAM_TASKS = 5
SHORT_EXAM_S = 30 * 60
"""The length of the short practice exam."""

RESUMABLE_SHOWN_MAX = 2
PAST_ATTEMPTS_SHOWN_MAX = 30
"""How many unfinished tasks Practice lists, and how many results Your progress lists, newest first."""

HEARTBEAT_S = 3
"""How often the site records that it's up, at most, while a timed attempt is running."""

OUTAGE_S = 15
"""A longer interruption is an outage, which doesn't count against an attempt's time. Opening a lab takes less."""

LAB_WAIT_S = 15
"""A task whose lab hasn't opened after this long isn't counted as a zero."""

CHECKS_PER_HOUR = 240
"""How often one person can have a practice task checked."""

RECORDED_LINE_CHARACTERS_MAX = 2_000
RECORDED_FILE_CHARACTERS_MAX = 10_000
"""The length of a command and of an applied file, as the results page shows them."""

RECORDED_COMMANDS_MAX = 300
RECORDED_CHARACTERS_MAX = 100_000
"""How much of a learner's work on one task the results page shows. The oldest commands are dropped first."""

REREAD_AFTER_S = 60
"""Views of a solution within this time count as one, because the results page reloads during grading."""

REREADS_MAX = 100
"""How many later views of a solution are kept. The oldest are dropped first."""

ATTEMPTS_AT_ONCE_MAX = 50
"""How many attempts one sweep finishes, or one batch deletes."""

RECENT_TASKS = 10
"""A topic's score covers this many tasks, so that early mistakes stop counting."""

SUBMIT_PAUSE_S = 0.03
"""How long SQLite is left to other processes after each submission."""

LEVEL_MOVE_BYTES_MAX = 4_000
"""A request from a survival level's stage, which is stored with its job. The page's have about 300 bytes, and a shop."""

PREVIEWS_PER_HOUR = 1_000
"""The runs that one learner's dials can ask for. Opening a dial asks for up to six, and the week takes about 100."""

STEP_KEPT_S = 1_800
"""How long the steps of a day's test are kept for the next test of the same shop."""

STEP_BYTES_MAX = 128 * 1024
"""A larger step is computed again instead."""

LARGE_STEPS_MAX = 500
"""A shop has three large steps: its new lab, its calm lab and a recording. Together, they can't fill Redis."""

SMALL_STEP_BYTES_MAX = 2 * 1024
"""A step up to this size, such as a trial's result, counts as small."""

SMALL_STEPS_MAX = 5_000
"""A shop has a small step for each of its trials."""
