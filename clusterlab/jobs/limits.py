"""Limits for background jobs."""

PULSE_S = 2
"""How often a worker renews its leases, reports its queues and looks for jobs that are due."""

LEASE_S = 10
"""If a worker is silent for this long, another one takes over its job."""

DATABASE_WAIT_S = 5
"""How long a job waits for SQLite's write lock. Giving up costs a retry, but the lease has to outlast the wait."""

RETRY_FIRST_S = 5
RETRY_S_MAX = 3_600
"""The delay before a job that failed is tried again. It doubles with each try."""

TRIES_MAX = 5
"""Tries of a job that keeps losing its worker, its database or Redis."""

TRIES_IN_QUEUE_MAX = 3
"""Tries of a persistent job before it moves to the heavy queue, where nobody's grade or lab waits behind it."""

OVERDUE_S = 60
OVERDUE_EVERY_S = 10
"""A job that has waited for a minute goes first, whatever its priority. Each queue lets only one such job through in
ten seconds, so that a backlog of them never holds up the urgent ones."""

GIVE_WAY_S = 0.05
"""How often a job that runs ahead looks for one that needs its worker."""

KEPT_S = 300
"""How long a job's result or error is kept."""

STALLED_S = 60
"""A queue counts as stalled when a job has been due for this long, and no worker is running any of its jobs."""
