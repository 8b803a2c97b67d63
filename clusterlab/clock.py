"""The server's clock.

Leases, timeouts, rate limits and time slices all read the time here. Call the functions as
`clock.NAME()`, so that tests can replace them with a fake clock. Only code that supervises other
processes uses the `time` module directly.
"""

from time import monotonic, process_time, sleep, thread_time, time

__all__ = ["monotonic", "process_time", "sleep", "thread_time", "time"]
