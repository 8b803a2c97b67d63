"""Event correlator: aggregates similar events and filters spam.

A component combines events that differ only in their message, and sends at most one burst about an object.
Follows EventCorrelator in staging/src/k8s.io/client-go/tools/record/events_cache.go.
"""

from simulation.kernel.records import State
from simulation.kernel.units import MINUTE, Duration, Instant
from simulation.kube.limits import SIMILAR_EVENTS_MAX, SUBJECTS_HEARD_MAX

COMBINED_PREFIX = "(combined from similar events): "
SIMILAR_FOR: Duration = 10 * MINUTE
"""After this long without an event about an object, aggregation starts over."""
BURST = 25
"""The number of events of one type that a component may send about an object in a burst (defaultSpamBurst)."""
REFILL: Duration = 5 * MINUTE
"""The time after which it may send one more (defaultSpamQPS)."""
FEW = 5
"""Events that are no beginning of a flood."""
UNFILTERED_SOURCES = frozenset({"default-scheduler"})
"""Components that use events.k8s.io, which sends every event."""


class CorrelationEntry(State):
    """One component's recent events of one type about one object."""

    at: Instant
    credit: Duration = BURST * REFILL
    """Time saved up; an event costs REFILL of it."""
    messages: dict[str, list[str]] = {}
    """By reason, as many as are told apart."""
    held: dict[str, int] = {}
    """How often something was said that was not sent, by reason and message."""


def correlate(
    known: dict[str, CorrelationEntry], subject: str, now: Instant, reason: str, message: str
) -> tuple[str, int]:
    """Return the message to send and its count since the last send. The count is 0 if it is dropped."""
    heard = known.pop(subject, None)
    if heard is None or is_expired(heard, now):
        heard = CorrelationEntry(now)
    known[subject] = heard
    if len(known) > SUBJECTS_HEARD_MAX:
        del known[next(iter(known))]
    is_one_of_many = _is_one_of_many(heard, now, reason, message)
    said = COMBINED_PREFIX if is_one_of_many else message
    count = heard.held.pop(f"{reason} {said}", 0) + 1 if heard.held else 1
    heard.credit = min(heard.credit + now - heard.at, BURST * REFILL)
    heard.at = now
    if heard.credit < REFILL:
        heard.held[f"{reason} {said}"] = count
        return message, 0
    heard.credit -= REFILL
    return (COMBINED_PREFIX + message if is_one_of_many else message), count


def is_expired(heard: CorrelationEntry, now: Instant) -> bool:
    """Return whether an entry can be dropped.

    Upstream only evicts entries when its cache is full. Here, entries with few events expire early, because
    each one makes every checkpoint larger.
    """
    silence, credit = now - heard.at, heard.credit + now - heard.at
    if credit > (BURST - FEW) * REFILL:
        return silence > MINUTE
    return silence > SIMILAR_FOR and credit > BURST * REFILL // 2


def _is_one_of_many(heard: CorrelationEntry, now: Instant, reason: str, message: str) -> bool:
    if now - heard.at > SIMILAR_FOR:
        heard.messages.clear()
    messages = heard.messages.setdefault(reason, [])
    if message in messages:
        return False
    if len(messages) + 1 >= SIMILAR_EVENTS_MAX:
        return True
    messages.append(message)
    return False
