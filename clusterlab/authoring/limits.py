"""Limits for tasks that are written in the browser. Use them as `limits.NAME`, so that tests can lower them."""

AUTHORED_TASKS_MAX = 200
"""Tasks that one account can have, including deleted tasks that can still be restored."""

AUTHORED_BYTES_MAX = 300_000
"""Total size of a task's files, which is also the most that an imported archive may unpack to."""

ARCHIVE_ENTRIES_MAX = 200
"""Entries in an imported archive, including the hidden files that operating systems add."""

EXPANDED_CHARACTERS_MAX = 5_000_000
"""How much text a task's variables may add, if each has its longest value."""

AUTHORED_WORKERS_MAX = 30
"""Workers in a task's cluster. Every student gets a copy, and so does every check."""

AUTHORED_STEPS_MAX = 200
"""Commands that are recorded for a task's setup and solution together."""

RECORDED_WAIT_S_MAX = 600
"""Lab time between two recorded commands. This is enough for a dead node's pods to be replaced."""

PROOF_WORK_MAX = 20_000_000
PROOF_CPU_S = 120
"""The work budget of one Check, and the CPU time after which it stops anyway."""

STILL_WORKING_MAX = 20
"""Apps, routes and Services that a task from a lab requires to keep working."""

DELETIONS_TRIED_MAX = 10
"""Apps that Check deletes, one at a time, to see whether the task notices."""

OMISSIONS_TRIED_MAX = 10
"""Commands of the solution that Check leaves out, one at a time, to see whether the task notices."""

PROBLEMS_SHOWN_MAX = 20
"""Problems that one Check reports."""

REVISIONS_KEPT = 20
"""A task's latest revisions. The one that students get is always kept."""

DELETED_TASK_KEPT_DAYS = 30
"""How long a deleted task can be restored. It's kept for longer while an assignment uses it."""
