"""Runs the decoding of request bodies, so that one client can't slow down the pages that this process serves."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from weakref import WeakValueDictionary

from clusterlab import clock
from clusterlab.kubeapi import limits
from clusterlab.kubeapi.bodies import Body, decode_body
from clusterlab.kubeapi.errors import ApiError
from clusterlab.runtime.token_bucket import TokenBucket, TokenBuckets
from simulation.kernel.budget import Budget, use_budget

TOO_MUCH_WORK = "too many requests: this kubeconfig has sent too many large bodies in a short time"


class BodyDecoder:
    """Decodes one body at a time for each key, in its own threads, and limits each key's share of the CPU."""

    def __init__(self) -> None:
        self._threads = ThreadPoolExecutor(limits.BODY_THREADS, "api-body")
        self._turns: WeakValueDictionary[str, asyncio.Lock] = WeakValueDictionary()
        self._allowances = TokenBuckets()

    async def decode(self, key: str, method: str, content_type: str, raw: bytes) -> Body:
        """Return a request's body as JSON. Raise ApiError if it's invalid, or if the key has to wait."""
        async with self._turns.setdefault(key, asyncio.Lock()):
            if self._allowance(key).available(clock.monotonic()) <= 0:
                raise ApiError(429, "TooManyRequests", TOO_MUCH_WORK)
            meter = Budget(0)
            try:
                return await asyncio.get_running_loop().run_in_executor(
                    self._threads, _metered_decode, meter, method, content_type, raw
                )
            finally:
                self._allowance(key).tokens += meter.left

    def _allowance(self, key: str) -> TokenBucket:
        rate, burst = limits.BODY_WORK_PER_SECOND, limits.BODY_WORK_BURST
        return self._allowances.get(key, clock.monotonic(), rate, burst)


def _metered_decode(meter: Budget, method: str, content_type: str, raw: bytes) -> Body:
    """Decode a body. Its own budget limits the work, and `meter` only counts it."""
    with use_budget(meter):
        return decode_body(method, content_type, raw)
