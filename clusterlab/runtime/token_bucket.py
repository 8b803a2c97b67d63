"""Token bucket rate limiter."""


class TokenBucket:
    """Tokens that refill at a steady rate, up to a burst size."""

    def __init__(self, now: float, per_second: float, burst: float) -> None:
        self.per_second, self.burst = per_second, burst
        self.tokens, self.at = float(burst), now

    def available(self, now: float) -> float:
        """Refill the bucket and return its tokens. The result is negative while it's in debt."""
        self.tokens = min(self.burst, self.tokens + (now - self.at) * self.per_second)
        self.at = now
        return self.tokens

    def take(self, now: float) -> bool:
        """Take a token. Return False if there is none."""
        if self.available(now) < 1:
            return False
        self.tokens -= 1
        return True


class TokenBuckets:
    """A bucket for each key. Full buckets are dropped, because they're the same as new ones."""

    def __init__(self) -> None:
        self._buckets: dict[str, TokenBucket] = {}

    def get(self, key: str, now: float, per_second: float, burst: float) -> TokenBucket:
        """Return a key's bucket, and create it if necessary."""
        if key not in self._buckets:
            used = self._buckets.items()
            self._buckets = {name: it for name, it in used if it.available(now) < it.burst}
            self._buckets[key] = TokenBucket(now, per_second, burst)
        return self._buckets[key]
