"""Job controller, with its pod tracking, completion and backoff rules."""
