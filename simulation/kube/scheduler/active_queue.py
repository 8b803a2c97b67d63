"""Heap of active pods, which finds the next of thousands without scanning them all.

Derived from the scheduling queue, whose own `pop` gives the same result.
"""

from heapq import heapify, heappop, heappush

from simulation.kernel.units import Instant
from simulation.kube.limits import STALE_TURNS_MAX
from simulation.kube.scheduler.queue import QueuedPodInfo, SchedulingQueue

Turn = tuple[int, Instant, str]


class ActiveQueue:
    """The active pods of a queue in a heap."""

    def __init__(self) -> None:
        self._active: dict[str, QueuedPodInfo] | None = None
        self._heap: list[Turn] = []
        self._since: Instant = 0
        self._nominated: dict[str, bool] = {}

    def pop(self, queue: SchedulingQueue, now: Instant) -> QueuedPodInfo | None:
        """Take the pod whose turn it is."""
        queue.wake(now)
        self._follow(queue.active, now)
        while self._heap:
            turn = heappop(self._heap)
            waiting = queue.active.get(turn[2])
            if waiting is not None and _turn(waiting) == turn:
                return queue.active.pop(waiting.key)
        return queue.pop(now)

    def _follow(self, active: dict[str, QueuedPodInfo], now: Instant) -> None:
        if active is not self._active or len(self._heap) > 2 * len(active) + STALE_TURNS_MAX:
            self._active, self._heap = active, [_turn(each) for each in active.values()]
            heapify(self._heap)
            self._nominated = {key: True for key, each in active.items() if each.nominated}
        else:
            # Newly activated pods are at the end of the dict, so scan it backward.
            for key, waiting in reversed(active.items()):
                if waiting.queued < self._since:
                    break
                heappush(self._heap, _turn(waiting))
                if waiting.nominated:
                    self._nominated[key] = True
        self._since = now

    def is_room_made(self, queue: SchedulingQueue) -> bool:
        """Tell whether any pod may wait for room that is being made for it."""
        for key in [key for key in self._nominated if key not in queue.active]:
            del self._nominated[key]
        others = (queue.backing_off, queue.unschedulable)
        return bool(self._nominated) or any(
            each.nominated for place in others for each in place.values()
        )


def _turn(waiting: QueuedPodInfo) -> Turn:
    return -waiting.priority, waiting.queued, waiting.key
