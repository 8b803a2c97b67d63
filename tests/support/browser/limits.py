"""Limits of the browser tests."""

WAIT_MAX_S = 120
"""For any one thing. That's enough on a busy machine, and a failure still doesn't hold up the run for long."""
SCREENSHOT_MAX_S = 30
"""For a failed test's screenshot. A page that hangs never delivers one."""
