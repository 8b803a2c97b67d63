"""Controller manager.

Runs the reconcilers of the kube-controller-manager instance that holds the lease. All controllers share one
informer view, and each has its own work queue and client rate limiter. A sync passes the view to a
reconciler and applies the writes it returns, one batch at a time. A batch starts only after the previous
one succeeds. All of this state is lost when the process exits, so the next leader starts with a fresh list.
"""

from collections.abc import Callable, Iterable, Mapping
from functools import partial
from typing import Protocol

from simulation.kernel.calendar import Calendar
from simulation.kernel.dice import Dice
from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record, State
from simulation.kernel.timeline import Datum, Event, Phase
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.kube.api.admission.namespace_lifecycle import is_namespace_terminating
from simulation.kube.api.server import Reply
from simulation.kube.api.watches import Watches, WatchesCluster
from simulation.kube.controllers.framework import pod_control
from simulation.kube.controllers.framework.causes import Causes
from simulation.kube.controllers.framework.heartbeats import CONTROLLER, Heartbeats
from simulation.kube.controllers.framework.preconditions import with_preconditions
from simulation.kube.controllers.framework.predicates import WatchFilter
from simulation.kube.controllers.framework.workqueue import (
    NAMESPACE,
    InFlightWrites,
    Note,
    QueueState,
)
from simulation.kube.limits import VISITS_PER_TURN_MAX
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.rules.autoscaling.decision import Decision
from simulation.kube.rules.autoscaling.metric_sources import MetricsClient
from simulation.kube.settings import Settings
from simulation.kube.store.events import Recurrence
from simulation.kube.store.ledger import Ledger, unique
from simulation.kube.store.store import Change
from simulation.kube.store.view import View
from simulation.kube.store.writes import Committed, Refused, Result, Write

PROCESS = "kube-controller-manager"

LISTED = Reason("listed")

SOURCES = {
    "attach-detach": "attachdetach-controller",
    "cronjob": "cronjob-controller",
    "daemonset": "daemonset-controller",
    "deployment": "deployment-controller",
    "disruption": "controllermanager",
    "job": "job-controller",
    "node-lifecycle": "node-controller",
    "persistent-volume": "persistentvolume-controller",
    "replicaset": "replicaset-controller",
    "statefulset": "statefulset-controller",
    "taint-eviction": "taint-eviction-controller",
}
"""Controller to the component that its events name."""
SAID_AGAIN = "controller/"
"""How the names of the series begin that a controller says at each of its looks."""
RESYNC: Duration = 15 * SECOND
"""--pvclaimbinder-sync-period: how often a controller looks at what waits, and says so again."""


def _unheard(*_: object, **__: object) -> None:
    """Say nothing: where nobody listens."""


class SyncResult(Record):
    """The writes and follow-up work that one sync asks for."""

    batches: tuple[tuple[Write, ...], ...] = ()
    again_in: Duration | None = None
    notes: dict[str, Note | None] = {}
    """What to remember for later visits, until the process ends; None forgets."""
    also: tuple[str, ...] = ()
    """Keys that this visit found concerned; each is visited by itself."""
    follows: bool = False
    """Whether the later batches are caused by what the first has changed."""
    decisions: dict[str, Decision | None] = {}
    """What an autoscaler made of its look; None forgets."""
    causes: tuple[int, ...] = ()
    """The cause of each write, or 0. Only for a namespace's key, whose writes are one batch."""


class SyncContext(Record):
    """Everything a reconciler may use besides its informer view."""

    dice: Dice
    settings: Settings
    event: Callable[..., None]
    heartbeats: Mapping[str, Instant] = {}
    """Node name to the last renewal of its lease that was seen."""
    look: Instant | None = None
    """The node controller's latest look, if it looks at all."""
    orders: Mapping[str, str] = {}
    """Node name to the NoExecute taint that it is its turn to get; empty is none."""
    notes: Mapping[str, Note] = {}
    """What this controller remembers from its earlier visits."""
    refused: str = ""
    """The API server's words about a pod that an earlier visit of this key asked for."""
    decisions: Mapping[str, Decision] = {}
    """What autoscalers made of their latest looks."""
    metrics: MetricsClient | None = None
    """The metrics APIs."""
    kept: dict[str, object] = {}
    """What this controller has worked out before. It may be gone at any visit, which finds the same."""
    calendar: Calendar | None = None
    repeat: Callable[..., None] = _unheard
    """Says an event about an object again and again, until something else is said under its key."""
    lookup: Callable[[str, str], AnyObject | None] = lambda kind, key: None
    """Gets an object from the API by kind and key. Unlike the view, it finds built-in objects that aren't stored."""
    story: Callable[..., object] = _unheard
    """Records a decision that writes nothing, with this sync's causes."""
    causes: Causes = Causes(Ledger())
    """The changes that queued this key."""


class Reconciler(Protocol):
    """A controller that moves one kind of object toward its desired state."""

    @property
    def name(self) -> str:
        """Its name, in log lines and rate limits."""
        ...

    @property
    def watches(self) -> Mapping[str, Callable[[Change], Iterable[str]]]:
        """Kind to the keys that a change of it concerns."""
        ...

    def reconcile(self, key: str, view: View, now: Instant, tools: SyncContext) -> SyncResult:
        """Look at what exists now and say what should change."""
        ...


class ManagerState(State):
    """Checkpointed state of the controller manager."""

    holder: str = ""
    term: int = 0
    """Counts holders, so that timers of an earlier one are stale."""
    queues: dict[str, QueueState] = {}
    probes: dict[str, Instant] = {}
    """Node to when this holder last noticed a heartbeat, by its own clock."""


class ManagerCluster(WatchesCluster, Protocol):
    """What the controller manager uses."""

    watches: Watches
    heartbeats: Heartbeats

    def metrics_api(self) -> MetricsClient:
        """Return a client for the metrics APIs."""

    def lookup(self, kind: str, key: str) -> AnyObject | None:
        """Return an object as the API serves it, or None."""


class ControllerManager:
    """Runs the controllers while an instance holds the lease."""

    def __init__(
        self, reconcilers: Iterable[Reconciler], state: ManagerState | None = None
    ) -> None:
        self.state = state or ManagerState()
        self.reconcilers = {each.name: each for each in reconcilers}
        self._hearing = WatchFilter({name: each.watches for name, each in self.reconcilers.items()})
        self._kept: dict[str, dict[str, object]] = {}
        self._listed = (-1, -1, -1)
        """Holder, version and instant of the latest list."""

    def start(self, cluster: ManagerCluster, holder: str) -> None:
        """A process on a control plane node took the lease: list everything, queue everything."""
        state = self.state
        state.holder, state.term = holder, state.term + 1
        state.queues = {name: _empty(cluster) for name in self.reconcilers}
        self._kept = {}
        cluster.watches.remove(PROCESS)
        watch = cluster.watches.add(cluster, PROCESS, holder)
        if watch.server:
            self.relist(cluster)
        cluster.heartbeats.watched_by(cluster, holder)

    def stop(self, cluster: ManagerCluster) -> None:
        """The lease is lost: whatever was queued is forgotten."""
        self.state.holder = ""
        self.state.term += 1
        self.state.queues = {}
        for name in [each for each in cluster.events.state.series if each.startswith(SAID_AGAIN)]:
            cluster.events.end(name, cluster.now)
        cluster.watches.remove(PROCESS)

    def relist(self, cluster: ManagerCluster) -> None:
        """Queue every object, as an informer does after a list."""
        # A new process lists what its watch has just listed: nothing can have changed.
        listed = (self.state.term, cluster.watches.seen(PROCESS), cluster.now)
        if listed == self._listed:
            return
        self._listed = listed
        objects: dict[str, list[Change]] = {}
        for name in self.reconcilers:
            self._list(cluster, name, objects)

    def _list(self, cluster: ManagerCluster, name: str, objects: dict[str, list[Change]]) -> None:
        """Queue every object of one controller; objects: by kind, those that others listed."""
        # A lab of an earlier release has none for a controller that is new.
        queue = self.state.queues.setdefault(name, _empty(cluster))
        view, watches = cluster.watches.view(cluster, PROCESS), self.reconcilers[name].watches
        due = cluster.now + cluster.settings.controller_latency
        for kind in sorted(watches):
            if kind not in objects:
                objects[kind] = [
                    Change(view.version, cluster.now, kind, key, None, obj, "", LISTED)
                    for key, obj in view.items(kind)
                ]
            for change in objects[kind]:
                for key in watches[kind](change):
                    queue.add(key, due)
            if objects[kind]:
                self._wake(cluster, name, due)

    def on_watch_events(self, cluster: ManagerCluster, changes: list[Change]) -> None:
        """The informers got news: queue the keys whose business they are."""
        due = cluster.now + cluster.settings.controller_latency
        queues = self.state.queues
        for change in changes:
            for name, keys_of in self._hearing.of(change):
                if name in queues:
                    for key in keys_of(change):
                        queues[name].add(key, due, (change.id,), _edits(change, key))
        for name in self.reconcilers:
            if name not in queues:
                if self.state.holder:
                    self._list(cluster, name, {})
            elif queues[name].queued:
                self._wake(cluster, name, due)

    def queue(
        self,
        cluster: ManagerCluster,
        name: str,
        key: str,
        causes: tuple[int, ...] = (),
        delay: int = 0,
    ) -> None:
        """Queue one key for a reason outside the watch, such as a timer."""
        if name in self.state.queues:
            self._queue(cluster, name, (key,), causes, delay)

    def _queue(
        self,
        cluster: ManagerCluster,
        name: str,
        keys: Iterable[str],
        causes: tuple[int, ...],
        delay: Duration | None = None,
    ) -> None:
        wait = cluster.settings.controller_latency if delay is None else delay
        queue = self.state.queues[name]
        for key in keys:
            queue.add(key, cluster.now + wait, causes)
        self._wake(cluster, name, cluster.now + wait)

    def _wake(self, cluster: ManagerCluster, name: str, due: Instant) -> None:
        queue = self.state.queues[name]
        if queue.wakes and queue.wakes[0] <= due:
            # The earlier wake-up will look at what comes later.
            return
        queue.wakes.insert(0, due)
        cluster.timeline.at(due, "manager/visit", name, (self.state.term,), Phase.CLIENT)

    def visit(self, cluster: ManagerCluster, event: Event) -> None:
        """Visit the keys of one controller that are due."""
        queue = self.state.queues.get(event.subject)
        if queue is None or event.data[0] != self.state.term:
            return
        queue.wakes = [each for each in queue.wakes if each > cluster.now]
        if not self._able(cluster):
            return
        seen = cluster.watches.get(PROCESS).seen
        ready = queue.ready(cluster.now, seen)
        if ready:
            view = View(cluster.store, seen)
            for key in ready[:VISITS_PER_TURN_MAX]:
                self._visit(cluster, event.subject, key, view)
        if len(ready) > VISITS_PER_TURN_MAX:
            self._wake(cluster, event.subject, cluster.now + 1)
        due = queue.next_due()
        if due is not None and due > cluster.now:
            self._wake(cluster, event.subject, due)

    def _able(self, cluster: ManagerCluster) -> bool:
        return bool(self.state.holder) and cluster.is_up(self.state.holder)

    def _visit(self, cluster: ManagerCluster, name: str, key: str, view: View) -> None:
        queue = self.state.queues[name]
        waiting = queue.queued.pop(key)
        queue.wait_for.pop(key, None)
        kept = self._kept.setdefault(name, {})
        refused = queue.refused.get(key, "")
        tools = _tools(cluster, self.state.holder, name, queue, refused, kept, waiting.causes)
        outcome = self.reconcilers[name].reconcile(key, view, cluster.now, tools)
        queue.remember(outcome.notes, outcome.decisions)
        if outcome.again_in is not None:
            # Changes that are handled must not explain later writes in their namespace.
            kept_causes = () if key.startswith(NAMESPACE) else waiting.causes
            self._queue(cluster, name, (key,), kept_causes, max(outcome.again_in, 1))
        if outcome.also:
            self._queue(cluster, name, outcome.also, waiting.causes, 0)
        batches = tuple(tuple(map(with_preconditions, each)) for each in outcome.batches if each)
        if not batches:
            queue.failures.pop(key, None)
            return
        queue.visits += 1
        causes = outcome.causes + unique(waiting.causes) if outcome.causes else waiting.causes
        flight = InFlightWrites(
            batches, attempt=queue.visits, causes=causes, follows=outcome.follows
        )
        queue.flights[key] = flight
        self._send(cluster, name, key, flight)

    def _send(self, cluster: ManagerCluster, name: str, key: str, flight: InFlightWrites) -> None:
        batch = flight.batches[flight.index]
        flight.unanswered = len(batch)
        for number in range(len(batch)):
            due = self._token(cluster, name)
            data = (key, flight.attempt, number)
            if due <= cluster.now:
                self._request(cluster, name, data)
            else:
                cluster.timeline.at(due, "manager/send", name, (self.state.term, *data))

    def _token(self, cluster: ManagerCluster, name: str) -> Instant:
        """Take a token of the client's rate limiter and return when it may be used."""
        settings, queue = cluster.settings, self.state.queues[name]
        gap = SECOND // settings.controller_qps
        earliest = cluster.now - gap * (settings.controller_burst - 1)
        queue.tokens_at = max(queue.tokens_at, earliest - gap) + gap
        return max(cluster.now, queue.tokens_at)

    def send(self, cluster: ManagerCluster, event: Event) -> None:
        """A write has waited for its token."""
        if event.data[0] == self.state.term:
            self._request(cluster, event.subject, event.data[1:])

    def _request(self, cluster: ManagerCluster, name: str, data: tuple[Datum, ...]) -> None:
        key, attempt, number = str(data[0]), data[1], int(data[2])
        flight = self.state.queues[name].flights.get(key)
        if flight is None or flight.attempt != attempt:
            return
        write = flight.batches[flight.index][number]
        reply = Reply("manager/answer", name, (self.state.term, key, int(attempt), number))
        causes = flight.causes
        if key.startswith(NAMESPACE):
            causes = unique(causes[number : number + 1])
        cluster.api.send(cluster, name, self.state.holder, (write,), reply, causes)

    def answer(
        self,
        cluster: ManagerCluster,
        name: str,
        data: tuple[Datum, ...],
        results: tuple[Result, ...],
    ) -> None:
        """An API server answered a write of a visit."""
        term, key, attempt, number = data
        queue = self.state.queues.get(name)
        if queue is None or term != self.state.term:
            return
        flight = queue.flights.get(str(key))
        if flight is None or flight.attempt != attempt:
            return
        flight.unanswered -= 1
        write = flight.batches[flight.index][int(number)]
        for result in results:
            if isinstance(result, Committed):
                seen = queue.wait_for.get(str(key), 0)
                queue.wait_for[str(key)] = max(seen, result.version)
                if flight.follows and flight.index == 0 and result.change:
                    flight.causes = (result.change, *flight.causes)
            elif not _settled(result):
                flight.failed = True
            refusal = pod_control.record_write_result(cluster, name, write, result)
            if refusal:
                queue.refused[str(key)] = refusal
        if flight.unanswered == 0:
            self._landed(cluster, name, str(key), flight)

    def _landed(self, cluster: ManagerCluster, name: str, key: str, flight: InFlightWrites) -> None:
        queue = self.state.queues[name]
        if not flight.failed and flight.index + 1 < len(flight.batches):
            flight.index += 1
            self._send(cluster, name, key, flight)
            return
        del queue.flights[key]
        if flight.failed:
            self._queue(cluster, name, (key,), flight.causes, queue.backoff(key))
        else:
            queue.failures.pop(key, None)
            if queue.refused.pop(key, ""):
                # What was refused has succeeded: its object may say so.
                self._queue(cluster, name, (key,), flight.causes)
        due = queue.next_due()
        if due is not None:
            self._wake(cluster, name, max(due, cluster.now + 1))


def _edits(change: Change, key: str) -> bool:
    """Return whether a change gives a key's own object a new spec."""
    old, new = change.old, change.new
    if key != change.key or old is None or new is None or change.kind == "Node":
        return False
    return old.metadata.generation != new.metadata.generation


def _empty(cluster: ManagerCluster) -> QueueState:
    """Return a queue that has not used its burst."""
    return QueueState(tokens_at=cluster.now - SECOND * cluster.settings.controller_burst)


def _tools(
    cluster: ManagerCluster,
    holder: str,
    controller: str,
    queue: QueueState,
    refused: str,
    kept: dict[str, object],
    causes: tuple[int, ...],
) -> SyncContext:
    """Return what a controller may use beside its view."""
    source = SOURCES.get(controller, controller)

    def event(regarding: AnyObject, type: str, reason: str, message: str, by: str = "") -> None:
        about = (regarding, type, reason, message)
        cluster.events.add(cluster.now, by or source, "" if by else holder, *about)

    def repeat(
        key: str, regarding: AnyObject | None, type: str = "", reason: str = "", message: str = ""
    ) -> None:
        name = f"{SAID_AGAIN}{controller}/{key}"
        series = cluster.events.state.series.get(name)
        if regarding is None:
            cluster.events.end(name, cluster.now)
        elif series is None or (series.row.uid, series.row.message) != (
            regarding.metadata.uid,
            message,
        ):
            about = (source, holder, regarding, type, reason, message)
            cluster.events.begin(name, Recurrence(cluster.now, RESYNC), cluster.now, *about)

    heartbeats = cluster.heartbeats if controller == CONTROLLER else None
    return SyncContext(
        cluster.dice,
        cluster.settings,
        event,
        heartbeats.noticed(cluster) if heartbeats is not None else {},
        heartbeats.last_look(cluster) if heartbeats is not None else None,
        heartbeats.state.memory.orders if heartbeats is not None else {},
        queue.notes,
        refused,
        queue.decisions,
        cluster.metrics_api(),
        kept,
        cluster.calendar,
        repeat,
        cluster.lookup,
        partial(cluster.story, causes=causes),
        Causes(cluster.ledger, causes),
    )


def _settled(result: Result) -> bool:
    """Tell whether a refusal leaves nothing to be done: what should be gone is gone."""
    is_so = isinstance(result, Refused) and result.reason in {"NotFound", "AlreadyExists"}
    return is_so or is_namespace_terminating(result)


HANDLERS = {
    "manager/visit": lambda cluster, event: cluster.manager.visit(cluster, event),
    "manager/send": lambda cluster, event: cluster.manager.send(cluster, event),
}
REPLIES = {
    "manager/answer": lambda cluster, subject, data, results: cluster.manager.answer(
        cluster, subject, data, results
    ),
}
