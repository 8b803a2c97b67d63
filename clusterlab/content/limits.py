"""Limits for lessons, alerts and tasks. Use them as `limits.NAME`, so that tests can lower them."""

TEXT_WORDS_MAX = 55
"""Words in a step's English text. Learners won't read more next to a moving picture."""

TEXT_LETTERS_MAX = 155
"""The Korean equivalent of 55 English words, not counting spaces."""

ANSWER_LETTERS_MAX = 90
"""Length of an answer choice, so that it stays short on a phone."""

RIGHT_ANSWER_LONGER_MAX = 1.5
"""Length of the correct answer relative to the longest wrong one, so that length doesn't give it
away."""

FILE_BYTES_MAX = 1_000_000
"""Size of a file in a lesson's folder. The longest lesson is about 20 KB, and large media files
aren't read."""

PACK_BYTES_MAX = 20_000_000
"""Size of all the files in a packed edition of a lesson, which is read into memory."""

PACKS_CACHED_MAX = 64
"""Packed editions that a process keeps in memory, so that each new challenge doesn't read one again."""

SCHOOL_LESSONS_MAX = 200
"""Lessons in a school's folder. A folder with more is probably the wrong folder."""

NAME_LETTERS_MAX = 80
"""Length of a lesson's name, which appears in its URL and has to fit a 100-character database
column."""

ID_LETTERS_MAX = 50
"""Length of a step or stop ID. It has to fit the database column."""

TASK_CHECKS_MAX = 6
"""Checks in a task. Each one costs a copy of the lab whenever the task is graded."""

HEALTHY_APPS_MAX = 20
"""Apps that a task lists under `healthy`. Each one is read up to 90 times in a grade."""

PICKED_CHECKS_MAX = TASK_CHECKS_MAX - 1
"""Checks that an instructor picks for a task from a lab. ClusterLab adds one more."""

CHECK_POINTS_MAX = 100
"""Points for one check of a task. The bundled tasks use 1 to 4."""

TASK_FILES_MAX = 50
"""Files in a task's folder, besides task.yaml and its texts. They're stored with every attempt."""

CHECK_VALUE_CHARACTERS_MAX = 200
"""Length of a value that a check reports, such as the body of a response. Longer ones are shortened."""

PICKED_TEXT_CHARACTERS_MAX = 200
"""Length of a name, URL or path in a check that an instructor picks from the list."""

CHECK_OPTIONS_MAX = 30
"""Workloads, Services and routes that the list of checks offers, of each. Others can be typed in."""

VARIABLE_TRIALS_WORK_MAX = 2_000_000
"""Work for finding the environment variables that need their own check. After that, no more are suggested."""

CHECK_PATIENCE_MAX = 20 * 60_000
"""Milliseconds that a check waits for slow pods at a time. It's twice a Deployment's default progress deadline."""

SANDBOX_EVENTS_MAX = 300_000
"""Simulation events in a task's setup, or in one of its checks. A lab that needs more isn't graded."""

WRONG_PIECES_MAX = 4
"""Wrong pieces that a phone's builder mixes into a solution. With more, a long command doesn't fit on the screen."""
MEASURE_MAX = 10**12
"""A challenge's result has to stay exact as a number in JavaScript."""
PROTECTED_HINTS_MAX = 2
"""Hints that a task offers while it's graded homework. From the third on, hints tend to spell out the fix."""

INNOCENT_CHANGES_MAX = 3
"""Harmless changes around an alert's fault. Each one adds to the time that the page takes to open."""
RECENT_CHANGES_MAX = 6
"""Entries in an alert's list of recent changes, which has to fit on a phone."""
CACHED_CASES_MAX = 128
"""Alerts' cases that a process keeps. Every run has its own seed, and so its own case."""
CACHED_BASELINES_MAX = 16
"""Clusters that a process keeps to compare labs with: one for each alert, and the latest runs' openings."""
USEFUL_PROBE_DELAY_MAX = 5 * 60_000
"""A probe that takes longer to notice a failure, in milliseconds, is as good as none."""
USEFUL_MEMORY_LIMIT_MAX = 4 * 2**30
"""A container with this many bytes can use up a default worker's memory before it reaches its limit."""
USEFUL_CPU_REQUEST_MIN = 10
"""A smaller request, in millicores, reserves nothing to speak of."""
USEFUL_QUOTA_GROWTH_MAX = 16
"""A quota or a default limit that grows by a larger factor has been switched off rather than raised."""
RECOGNIZABLE_SECRET_CHARACTERS_MIN = 6
"""A shorter value from a Secret can turn up in other text by chance."""
CLUE_MATCHES_MAX = 500
"""Places in a command's output, which a browser sends, that are examined for one wording of a clue."""
REBUTTAL_ROWS_MAX = 8
"""Rows of output that a review quotes to show a fault that the learner missed."""
ALERT_SENTENCE_WORDS_MAX = 24
"""Several of a cause's sentences share the review's screen."""

DIALS_TRIED_MAX = 3
"""The pieces that are tried as the cause of a lost day. Each one plays the lost disaster again."""
