"""Flow model: computes the outcome rates of one route from its request rate, without advancing time.

Rates are in thousandths of a request per second. nginx uses the endpoints round-robin. An endpoint on a dead
machine costs a connect timeout before the next is tried, up to three tries. A refused connection uses up a try
but no time. Slow links delay responses, and a client gives up after three seconds.
The outcome rates always add up to the input rate.
"""

from simulation.kernel.messages import Text
from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Duration
from simulation.kube.limits import TRIES_MAX

MilliRate = int

CONNECT_TIMEOUT: Duration = SECOND
"""proxy-connect-timeout of the lab's ingress controller (the default would be 5 s)."""

READ_TIMEOUT: Duration = 60 * SECOND
"""proxy-read-timeout of ingress-nginx, longer than any client of the lab waits."""

SLOW_THRESHOLD: Duration = SECOND
"""A response counts as slow from this latency, which equals one connect timeout."""

CLIENT_TIMEOUT: Duration = 3 * SECOND
"""How long the lab's users wait for a response."""

ROUND_TRIPS = 2
"""One to open the connection, one for the request and its answer."""

BUSY_PERCENT = 90
"""Above this much of its capacity a pod answers noticeably later."""

RESPONDS = "answers"
SILENT = "silent"
REFUSES = "refuses"
LACKS_TLS = "lacks-tls"
"""It accepts the connection, but the TLS handshake fails. A proxy moves on, as after a refusal."""
TLS_MISMATCH = "tls-mismatch"


class Target(Record):
    """An endpoint as a request finds it in reality."""

    pod: str
    state: str
    """answers, silent (its machine is off or cut off) or refuses (no process listens)."""
    capacity: MilliRate = 0
    late_ms: Duration = 0
    """How much later its answers come because of the cables on the way."""
    weight: int = 1
    """Its part of the requests, beside the other endpoints' weights."""
    why: Text = ""
    """Why it is silent, if a NetworkPolicy drops what is sent to it."""
    port: int = 0
    address: str = ""


class Rates(Record):
    """The outcome rates of a route's requests."""

    ok: MilliRate = 0
    slow: MilliRate = 0
    failed: dict[str, MilliRate] = {}
    latency_ms: int = 0
    pods: tuple[tuple[str, MilliRate], ...] = ()

    def total(self) -> MilliRate:
        """Return the sum of all."""
        return self.ok + self.slow + sum(self.failed.values())


class RetryPolicy(Record):
    """nginx's upstream timeouts and its maximum number of tries."""

    connect_timeout: Duration = CONNECT_TIMEOUT
    tries: int = TRIES_MAX
    read_timeout: Duration = READ_TIMEOUT


USUAL = RetryPolicy()


def solve_flow(rate: MilliRate, targets: list[Target], patience: RetryPolicy = USUAL) -> Rates:
    """Return the outcome rates for a request rate sent to these endpoints."""
    if rate == 0:
        return Rates()
    if not targets:
        return Rates(failed={"no-endpoints": rate}, latency_ms=2)
    heard = [target for target in targets if target.state == RESPONDS]
    answering = [target for target in heard if target.late_ms < patience.read_timeout]
    silent = sum(target.state == SILENT for target in targets)
    if len(answering) < len(heard):
        # Who answers too late costs a try as who says nothing does, and the longer of both waits.
        silent += len(heard) - len(answering)
        wait = max(patience.connect_timeout, patience.read_timeout)
        patience = RetryPolicy(wait, patience.tries)
    refusal = TLS_MISMATCH if any(each.state == LACKS_TLS for each in targets) else "refused"
    if not answering:
        cause = "read-timeout" if heard else "connect-timeout" if silent else refusal
        if silent and not heard and all(t.why for t in targets if t.state == SILENT):
            cause = "policy"
        return Rates(failed={cause: rate}, latency_ms=patience.connect_timeout if silent else 3)
    refusing = len(targets) - silent - len(answering)
    at_once, late, refused = _shares(rate, patience, silent, refusing, len(targets))
    gave_up = rate - at_once - late - refused
    shares = _spread(at_once + late, answering)
    overflow = sum(share - served for _, share, served in shares)
    ok_cut = overflow * at_once // max(at_once + late, 1)
    ok, slow, lost = _waiting(at_once - ok_cut, late - (overflow - ok_cut), shares)
    failed = {refusal: refused} if refused else {}
    if gave_up + lost:
        failed["gave-up"] = gave_up + lost
    if overflow:
        failed["overloaded"] = overflow
    pods = tuple((target.pod, served) for target, _, served in shares)
    latency = _latency(shares) + max(target.late_ms for target in answering)
    return Rates(ok, slow, failed, min(latency, CLIENT_TIMEOUT), pods)


def skip_refusing(targets: list[Target]) -> list[Target]:
    """Return the endpoints that matter to a proxy that retries refused connections without a limit."""
    return [each for each in targets if each.state != REFUSES] or targets


Share = tuple[Target, MilliRate, MilliRate]
"""(endpoint, its share, what it can serve of it)"""


def _waiting(
    ok: MilliRate, slow: MilliRate, shares: list[Share]
) -> tuple[MilliRate, MilliRate, MilliRate]:
    """Return the (fast, slow, timed out) rates when some endpoints respond late."""
    total = ok + slow
    gone = sum(served for target, _, served in shares if target.late_ms >= CLIENT_TIMEOUT)
    late = sum(served for target, _, served in shares if target.late_ms >= SLOW_THRESHOLD) - gone
    if not total or not gone + late:
        return ok, slow, 0
    ok_gone = gone * ok // total
    ok, slow = ok - ok_gone, slow - (gone - ok_gone)
    moved = late * ok // (total - gone) if total > gone else 0
    return ok - moved, slow + moved, gone


def _shares(
    rate: MilliRate, patience: RetryPolicy, silent: int, refusing: int, count: int
) -> tuple[MilliRate, MilliRate, MilliRate]:
    """Return the rates that are served immediately, served after a timeout, and refused on every try.

    Each try goes to one of the `count` endpoints that the request hasn't tried yet.
    """
    # The rate that still needs a try, by the timeouts it has had. After more timeouts, the client has left.
    waiting = [rate] + [0] * ((CLIENT_TIMEOUT - 1) // patience.connect_timeout)
    served = [0] * len(waiting)
    for tried in range(min(patience.tries, silent + refusing + 1)):
        timed_out = 0
        for timeouts, part in enumerate(waiting):
            refused = part * (refusing - tried + timeouts) // (count - tried)
            waiting[timeouts] = refused + timed_out
            timed_out = part * (silent - timeouts) // (count - tried)
            served[timeouts] += part - refused - timed_out
    return served[0], sum(served[1:]), waiting[0]


def _spread(rate: MilliRate, answering: list[Target]) -> list[Share]:
    """Return each endpoint's share, the remainder going round."""
    total = sum(target.weight for target in answering)
    parts = [rate * target.weight // total for target in answering]
    left = rate - sum(parts)
    shares = []
    for target, part in zip(answering, parts, strict=True):
        share = part + bool(left and target.weight)
        left -= share - part
        served = min(share, target.capacity) if target.capacity else share
        shares.append((target, share, served))
    return shares


def _latency(shares: list[Share]) -> Duration:
    """Return the typical milliseconds of an answer: flat, then steep near the capacity."""
    worst = 0
    for target, share, _ in shares:
        percent = share * 100 // target.capacity if target.capacity else 0
        worst = max(worst, percent)
    if worst <= BUSY_PERCENT:
        return 8 + worst // 10
    return min(17 + (worst - BUSY_PERCENT) * 40, 900)
