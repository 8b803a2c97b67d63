"""Limits for the chaos tests of hosted labs."""

CHAOS_TESTS_PER_HOUR = 120
"""Tests that one lab can start."""

CHAOS_TESTS_PER_ADDRESS_PER_HOUR = 6_000
"""Tests that one IP address can start. A whole lecture hall may share it."""

CHAOS_KEPT_S = 3_600
"""How long the results of a lab's last two tests are kept."""

CHAOS_TRIES_MAX = 3
"""Tries of a job that never finishes, such as one that kills its worker. Its failure is then not tested."""

CHAOS_VERDICTS_CACHED = 4096
"""How many verdicts a web process remembers for the progress of its classes."""
