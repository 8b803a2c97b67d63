"""Bounds of classes, each with its reason. Read as `limits.NAME`, so that a test can set one low."""

# --- a cue sheet

SHEET_LETTERS_MAX = 40_000
"""A class of 90 minutes, with notes in two languages, has a fifth."""

CUES_MAX = 200
"""More than one a minute, for three hours."""

# --- joining

CODES_PER_HOUR = 3_000
"""Wrong join codes per address and hour. Enough for 200 students behind one router who all mistype. There are
900 million codes, so with 100 open classes, guessing at this rate finds one in four months."""

LOGINS_PER_HOUR = 60
"""Wrong passwords per address and hour, and separately, requests for a password reset. Enough for a school's
instructors, and far too few for guessing."""

CODE_LASTS_H = 12
"""A class that was never ended cannot be joined the next day."""

MEMBERS_MAX = 300
"""The wall is made for two hundred."""

NAME_LETTERS_MAX = 24
"""What a tile of the wall has room for."""

SEAT_LETTERS_MAX = 6
"""A number, and perhaps a row."""

CLASSES_MAX = 100
"""Classes that one account keeps; older ones can be deleted."""

# --- what is said in a class

ASKED_LETTERS_MAX = 200
"""What a learner asks with a raised hand: the console has two lines for it."""

HINT_LETTERS_MAX = 300
"""A hint stands on a phone above everything else."""

QUESTION_LETTERS_MAX = 200
"""A question that is typed during the class, read from the last row."""

# --- its sockets

PIN_WAIT_S = 3.0
"""A moment is kept by the lab's host at its next turn; who asks at once waits for that."""

PIN_LOOK_S = 0.05
"""Between two looks at whether it is kept."""

HEARD_S = 600
"""How long an act is remembered: a page that heard no answer asks again under the same name."""

STATE_PERIOD_S = 0.25
"""Two hundred answers within a second are told as four states, not as two hundred."""

LOOK_PERIOD_S = 0.5
"""How often a class is looked at by itself: another process may have changed it, its lab moved on, or a
learner done something, which the wall says within a second."""

PRESENT_S = 12
"""A learner who was not heard of for so long is offline; pages come back within five seconds."""

SOCKETS_PER_MEMBER_MAX = 4
"""A phone, a laptop, and one of each that is about to close."""

STUCK_TIMES = 3
"""As many times the median of the class on one step is stuck."""

STUCK_AFTER_S = 90
"""But not before this: the first to arrive are no measure."""

STUCK_AT_LATEST_S = 300
"""And from then on in any case: if nobody gets on, the class is no measure either."""

PRESENCE_KEPT_S = 3_600
"""Who is away for longer is known by what the database has: when they were last there, to the minute."""

LISTEN_S = 30
"""How long hosts say how labs are doing after a wall last asked."""

LISTEN_PERIOD_S = 10.0
"""How often a wall asks: learners open new labs as they go on."""

PRESENT_PERIOD_S = 5.0
"""How often a process says who is there."""

COUNTED_EVERY_S = 60
"""How often it is written down how long learners have been there."""
