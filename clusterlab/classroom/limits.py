"""Limits for classes. Use them as `limits.NAME`, so that tests can lower them."""

# --- a cue sheet

# --- joining

CODES_PER_HOUR = 3_000
"""Wrong join codes per address and hour. Enough for 200 students behind one router who all mistype. There are
900 million codes, so with 100 open classes, guessing at this rate finds one in four months."""

CODE_LASTS_H = 12
"""Hours until an abandoned class ends, so that nobody can join it the next day."""

MEMBERS_MAX = 300
"""Students in a class. The dashboard is designed for 200."""

NAME_LETTERS_MAX = 24
"""Length of a student's name. It has to fit on a dashboard tile."""

SEAT_LETTERS_MAX = 6
"""Length of a seat label. Enough for a row and a number."""

CLASSES_MAX = 100
"""Classes per instructor account. Those that are only kept for their course don't count."""

# --- what is said in a class

ASKED_LETTERS_MAX = 200
"""Length of a student's question. The console has two lines for it."""

HINT_LETTERS_MAX = 300
"""Length of an instructor's hint, which appears at the top of a phone screen."""

QUESTION_LETTERS_MAX = 200
"""Length of a question typed during class. It has to be readable from the back row."""

# --- live demos

TITLE_LETTERS_MAX = 100
"""Length of a class's name."""

RECORDED_STEPS_MAX = 5_000
"""Steps that a class records for "Save this demo", besides the commands that change its lab."""

LAST_WAIT_MAX_S = 15 * 60
"""The longest that a saved demo runs after its last step, because the lab may have been left running."""

# --- the library and rehearsals

LIBRARY_FILES_MAX = 200
"""Files in an instructor's library. That's a cue sheet and five manifests for each week of two semesters."""

LIBRARY_FILE_LETTERS_MAX = 600_000
"""Characters in a library file. It's more than a cue sheet and its files may have, so that a long sheet can be
shortened in the editor."""

UPLOAD_FILES_MAX = 30
"""Files in one upload."""

UPLOAD_BYTES_MAX = 2_000_000
"""Total size of the files in one upload. The longest library file fits, even in Korean."""

FILE_NAME_LETTERS_MAX = 100
"""Length of a library file's name."""

REHEARSALS_MAX = 3
"""Rehearsals per instructor. Opening another one deletes the oldest."""

CLASSES_PER_HOUR = 120
"""Classes and rehearsals that an instructor can open in an hour. That's one every 30 seconds."""

# --- its sockets

CLAIMED_S = 10
"""How long a copy of an action waits for the process that is applying it, which may have died."""

HEARD_S = 600
"""How long an action's ID is remembered. A page that gets no response resends the action with the
same ID."""

STATE_PERIOD_S = 0.25
"""Minimum time between class state updates, so that 200 answers in a second cause four updates
instead of 200."""

LOOK_PERIOD_S = 0.5
"""How often a class is checked for changes from other processes, its lab or its students. The
dashboard has to show them within a second."""

MIRROR_PERIOD_S = 0.08
"""Minimum time between two updates of the mirror."""

MIRROR_POLL_S = 0.2
"""How often a web process checks the mirror for changes from hosts and other web processes."""

MIRROR_BYTES_PER_S = 6_000_000
"""Mirror traffic from one web process to one class. Large updates to many phones are sent less often,
because the whole room shares one Wi-Fi network."""

PRESENT_S = 12
"""Silence after which a student counts as offline. Pages reconnect within five seconds."""

SOCKETS_PER_MEMBER_MAX = 4
"""WebSockets per student: a phone, a laptop, and a closing connection from each."""

STUCK_TIMES = 3
"""A student counts as stuck after spending this multiple of the class's median time on a step."""

STUCK_AFTER_TESTS = 3
"""Failed tests of a challenge after which the dashboard shows a student as stuck, however busy they are."""

STUCK_AFTER_S = 90
"""Minimum time on a step before a student counts as stuck. The fastest students aren't a fair
baseline."""

STUCK_AT_LATEST_S = 300
"""Time on a step after which a student always counts as stuck, in case the whole class is."""

PRESENCE_KEPT_S = 3_600
"""How long Redis keeps presence data. After that, the database has each student's last visit to the
minute."""

GOAL_PERIOD_S = 3
"""How often one student's copy is graded against the hand-out's goal, at most."""

LISTEN_S = 30
"""How long hosts keep reporting on labs after a dashboard last asked."""

TIMELINE_ACTIONS_MAX = 50
"""The latest actions that the console marks on its timeline. More would overlap."""

LISTEN_PERIOD_S = 10.0
"""How often a dashboard renews that request. Students open new labs as they progress."""

PRESENT_PERIOD_S = 5.0
"""How often a web process reports which students are connected."""

COUNTED_EVERY_S = 60
"""How often students' attendance time is saved."""

DIAGNOSES_SHOWN_MAX = 4
"""The diagnoses of an alert that get their own bar. More wouldn't fit on the projector."""
