"""A clock that only moves when a test moves it."""

from clusterlab.runtime import keys

TICK_S = 1e-6
"""Each reading is this much later than the last, because code may order events by their time."""
START = 1_763_942_400 + 40 * 60
"""Forty minutes past the hour, so that no hourly counter starts over by accident."""
AGE_KEYS = """
for _, key in ipairs(redis.call('KEYS', '*')) do
  local left = redis.call('PTTL', key)
  if left >= 0 then redis.call('PEXPIRE', key, left - ARGV[1]) end
end
"""


class FakeClock:
    """Has the functions of `clusterlab.clock`. Work takes no time on it, however slow the machine is."""

    def __init__(self) -> None:
        self.elapsed_s = self.cpu_s = 0.0

    def advance(self, seconds: float) -> None:
        """Let time pass, also for the keys in Redis, which expire if they're due."""
        self.elapsed_s += seconds
        keys.connection().eval(AGE_KEYS, 0, round(seconds * 1000))

    def work(self, seconds: float) -> None:
        """Let time pass as if the CPU were busy."""
        self.cpu_s += seconds
        self.advance(seconds)

    def time(self) -> float:
        self.elapsed_s += TICK_S
        return START + self.elapsed_s

    def thread_time(self) -> float:
        self.cpu_s += TICK_S
        return self.cpu_s

    monotonic, process_time, sleep = time, thread_time, advance
