"""Controller manager.

Runs the reconcilers of the kube-controller-manager instance that holds the lease. All controllers share one
informer view, and each has its own work queue and client rate limiter. A sync passes the view to a
reconciler and applies the writes it returns, one batch at a time. A batch starts only after the previous
one succeeds. All of this state is lost when the process exits, so the next leader starts with a fresh list.

We differ from upstream in one important way: a reconciler never calls the API. It returns its writes, and
the manager sends them. Instead of expectations, a key isn't synced again until the watch has delivered its
last write.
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
    NAMESPACE_KEY_PREFIX,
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

EVENT_SOURCES = {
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
"""Maps each controller to the source component of its events."""
EVENT_SERIES_PREFIX = "controller/"
"""Name prefix of the event series that controllers repeat on every resync."""
RESYNC_PERIOD: Duration = 15 * SECOND
"""How often a repeating event is recorded again (--pvclaimbinder-sync-period)."""


def _noop(*_: object, **__: object) -> None:
    """Do nothing. This is the default for optional callbacks."""


class SyncResult(Record):
    """The writes and follow-up work that one sync asks for."""

    batches: tuple[tuple[Write, ...], ...] = ()
    """The writes to send. Each batch starts only after the previous one succeeds."""
    requeue_after: Duration | None = None
    """Requeue the key after this delay."""
    notes: dict[str, Note | None] = {}
    """Updates to the controller's in-memory notes. None deletes a note."""
    enqueue_keys: tuple[str, ...] = ()
    """Other keys to queue."""
    first_batch_is_cause: bool = False
    """Whether the ledger should record the first batch as the cause of the later ones."""
    decisions: dict[str, Decision | None] = {}
    """Updates to the autoscalers' last decisions. None deletes one."""
    causes: tuple[int, ...] = ()
    """The ledger ID of each write's cause, or 0. Only namespace syncs set it, and they have a single batch."""


class SyncContext(Record):
    """Everything a reconciler may use besides its informer view."""

    dice: Dice
    settings: Settings
    record_event: Callable[..., None]
    """Records a Kubernetes event."""
    heartbeats: Mapping[str, Instant] = {}
    """When the controller last saw each node renew its lease."""
    last_health_check: Instant | None = None
    """The time of the latest node health check. Set only for the node lifecycle controller."""
    pending_taints: Mapping[str, str] = {}
    """The NoExecute taint to apply to each node now. An empty string removes the taint."""
    notes: Mapping[str, Note] = {}
    """The notes that earlier syncs returned, by key. A note is a tuple of timestamps or counts that the
    controller keeps in memory, such as a Job's backoff. Notes are lost when the process exits."""
    write_error: str = ""
    """The API server's error, if it rejected a pod write from an earlier sync of this key."""
    decisions: Mapping[str, Decision] = {}
    """Each autoscaler's last decision."""
    metrics: MetricsClient | None = None
    cache: dict[str, object] = {}
    """The controller's cache. It may be cleared at any time, so it must never affect a sync's result."""
    calendar: Calendar | None = None
    repeat_event: Callable[..., None] = _noop
    """Records an event on every resync, until another event replaces it under the same key."""
    lookup: Callable[[str, str], AnyObject | None] = lambda kind, key: None
    """Gets an object from the API by kind and key. Unlike the view, it finds built-in objects that aren't stored."""
    add_to_ledger: Callable[..., object] = _noop
    """Records a timeline event for a decision that makes no writes, using this sync's causes."""
    causes: Causes = Causes(Ledger())
    """The changes that queued this key."""


class Reconciler(Protocol):
    """A controller that moves one kind of object toward its desired state."""

    @property
    def name(self) -> str:
        """The controller's name, which identifies its work queue and rate limiter."""
        ...

    @property
    def watches(self) -> Mapping[str, Callable[[Change], Iterable[str]]]:
        """Maps each watched kind to a function that returns the keys to queue for a change."""
        ...

    def reconcile(self, key: str, view: View, now: Instant, ctx: SyncContext) -> SyncResult:
        """Compare the current state with the desired state, and return the writes to make."""
        ...


class ManagerState(State):
    """Checkpointed state of the controller manager."""

    holder: str = ""
    term: int = 0
    """Incremented on every start and stop, which invalidates the previous leader's timers."""
    queues: dict[str, QueueState] = {}
    probes: dict[str, Instant] = {}
    """When the current leader last saw each node's heartbeat, by its own clock."""


class ManagerCluster(WatchesCluster, Protocol):
    """The cluster interface for the controller manager."""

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
        self._watch_filter = WatchFilter(
            {name: each.watches for name, each in self.reconcilers.items()}
        )
        self._caches: dict[str, dict[str, object]] = {}
        self._last_list = (-1, -1, -1)
        """The term, store version and time of the last list."""

    def start(self, cluster: ManagerCluster, holder: str) -> None:
        """Start the controllers on the node that acquired the lease, and queue every object."""
        state = self.state
        state.holder = holder
        state.term += 1
        state.queues = {name: _new_queue(cluster) for name in self.reconcilers}
        self._caches = {}
        cluster.watches.remove(PROCESS)
        watch = cluster.watches.add(cluster, PROCESS, holder)
        if watch.server:
            self.relist(cluster)
        cluster.heartbeats.reset_monitor(cluster, holder)

    def stop(self, cluster: ManagerCluster) -> None:
        """Stop the controllers after losing the lease, and drop their queues."""
        self.state.holder = ""
        self.state.term += 1
        self.state.queues = {}
        for name in [
            each for each in cluster.events.state.series if each.startswith(EVENT_SERIES_PREFIX)
        ]:
            cluster.events.end_series(name, cluster.now)
        cluster.watches.remove(PROCESS)

    def relist(self, cluster: ManagerCluster) -> None:
        """Queue every object, as an informer does after a list."""
        # Skip a duplicate list. A new process lists right after its watch did, and nothing has changed.
        list_id = (self.state.term, cluster.watches.seen_version(PROCESS), cluster.now)
        if list_id == self._last_list:
            return
        self._last_list = list_id
        objects: dict[str, list[Change]] = {}
        for name in self.reconcilers:
            self._queue_all(cluster, name, objects)

    def _queue_all(
        self, cluster: ManagerCluster, name: str, objects: dict[str, list[Change]]
    ) -> None:
        """Queue every object that one controller watches. `objects` caches the lists by kind."""
        # A checkpoint from an earlier release has no queue for a controller that was added since.
        queue = self.state.queues.setdefault(name, _new_queue(cluster))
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
                self._schedule_worker(cluster, name, due)

    def on_watch_events(self, cluster: ManagerCluster, changes: list[Change]) -> None:
        """Queue the keys that each change affects, in every controller that watches its kind."""
        due = cluster.now + cluster.settings.controller_latency
        queues = self.state.queues
        for change in changes:
            for name, keys_of in self._watch_filter.watchers_for(change):
                if name in queues:
                    for key in keys_of(change):
                        queues[name].add(key, due, (change.id,), _is_spec_edit(change, key))
        for name in self.reconcilers:
            if (queue := queues.get(name)) is None:
                if self.state.holder:
                    self._queue_all(cluster, name, {})
            elif queue.queued:
                self._schedule_worker(cluster, name, due)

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
            self._enqueue(cluster, name, (key,), causes, delay)

    def _enqueue(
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
        self._schedule_worker(cluster, name, cluster.now + wait)

    def _schedule_worker(self, cluster: ManagerCluster, name: str, due: Instant) -> None:
        queue = self.state.queues[name]
        if queue.scheduled_runs and queue.scheduled_runs[0] <= due:
            # An earlier run is already scheduled, and it will schedule the next one.
            return
        queue.scheduled_runs.insert(0, due)
        cluster.timeline.at(due, "manager/visit", name, (self.state.term,), Phase.CLIENT)

    def run_worker(self, cluster: ManagerCluster, event: Event) -> None:
        """Run one controller's worker, which syncs the keys that are due."""
        queue = self.state.queues.get(event.subject)
        if queue is None or event.data[0] != self.state.term:
            return
        queue.scheduled_runs = [each for each in queue.scheduled_runs if each > cluster.now]
        if not self._is_running(cluster):
            return
        seen = cluster.watches.get(PROCESS).seen
        ready_keys = queue.ready_keys(cluster.now, seen)
        if ready_keys:
            view = View(cluster.store, seen)
            for key in ready_keys[:VISITS_PER_TURN_MAX]:
                self._sync_key(cluster, event.subject, key, view)
        if len(ready_keys) > VISITS_PER_TURN_MAX:
            self._schedule_worker(cluster, event.subject, cluster.now + 1)
        due = queue.next_due()
        if due is not None and due > cluster.now:
            self._schedule_worker(cluster, event.subject, due)

    def _is_running(self, cluster: ManagerCluster) -> bool:
        return bool(self.state.holder) and cluster.is_up(self.state.holder)

    def _sync_key(self, cluster: ManagerCluster, name: str, key: str, view: View) -> None:
        """Run the reconciler for one key, apply its requeue requests and start sending its writes."""
        queue = self.state.queues[name]
        item = queue.queued.pop(key)
        queue.wait_for.pop(key, None)
        cache = self._caches.setdefault(name, {})
        write_error = queue.write_errors.get(key, "")
        ctx = _build_context(
            cluster, self.state.holder, name, queue, write_error, cache, item.causes
        )
        result = self.reconcilers[name].reconcile(key, view, cluster.now, ctx)
        queue.apply_updates(result.notes, result.decisions)
        if result.requeue_after is not None:
            # Drop a namespace key's causes, so that later writes aren't attributed to changes already
            # handled.
            kept_causes = () if key.startswith(NAMESPACE_KEY_PREFIX) else item.causes
            self._enqueue(cluster, name, (key,), kept_causes, max(result.requeue_after, 1))
        if result.enqueue_keys:
            self._enqueue(cluster, name, result.enqueue_keys, item.causes, 0)
        batches = tuple(tuple(map(with_preconditions, each)) for each in result.batches if each)
        if not batches:
            queue.failures.pop(key, None)
            return
        queue.sync_count += 1
        causes = result.causes + unique(item.causes) if result.causes else item.causes
        flight = InFlightWrites(
            batches,
            attempt=queue.sync_count,
            causes=causes,
            first_batch_is_cause=result.first_batch_is_cause,
        )
        queue.in_flight[key] = flight
        self._send_batch(cluster, name, key, flight)

    def _send_batch(
        self, cluster: ManagerCluster, name: str, key: str, flight: InFlightWrites
    ) -> None:
        batch = flight.batches[flight.index]
        flight.unanswered = len(batch)
        for position in range(len(batch)):
            due = self._reserve_token(cluster, name)
            data = (key, flight.attempt, position)
            if due <= cluster.now:
                self._send_write(cluster, name, data)
            else:
                cluster.timeline.at(due, "manager/send", name, (self.state.term, *data))

    def _reserve_token(self, cluster: ManagerCluster, name: str) -> Instant:
        """Reserve a token from the client's rate limiter, and return when the request may be sent."""
        settings, queue = cluster.settings, self.state.queues[name]
        interval = SECOND // settings.controller_qps
        earliest = cluster.now - interval * (settings.controller_burst - 1)
        queue.tokens_at = max(queue.tokens_at, earliest - interval) + interval
        return max(cluster.now, queue.tokens_at)

    def send_delayed_write(self, cluster: ManagerCluster, event: Event) -> None:
        """Send a write that was delayed by the rate limiter."""
        if event.data[0] == self.state.term:
            self._send_write(cluster, event.subject, event.data[1:])

    def _send_write(self, cluster: ManagerCluster, name: str, data: tuple[Datum, ...]) -> None:
        key, attempt, position = str(data[0]), data[1], int(data[2])
        flight = self.state.queues[name].in_flight.get(key)
        if flight is None or flight.attempt != attempt:
            return
        write = flight.batches[flight.index][position]
        reply = Reply("manager/answer", name, (self.state.term, key, int(attempt), position))
        causes = flight.causes
        if key.startswith(NAMESPACE_KEY_PREFIX):
            causes = unique(causes[position : position + 1])
        cluster.api.send(cluster, name, self.state.holder, (write,), reply, causes)

    def handle_response(
        self,
        cluster: ManagerCluster,
        name: str,
        data: tuple[Datum, ...],
        results: tuple[Result, ...],
    ) -> None:
        """Handle the API server's response to one write."""
        term, key, attempt, position = data
        queue = self.state.queues.get(name)
        if queue is None or term != self.state.term:
            return
        flight = queue.in_flight.get(str(key))
        if flight is None or flight.attempt != attempt:
            return
        flight.unanswered -= 1
        write = flight.batches[flight.index][int(position)]
        for result in results:
            if isinstance(result, Committed):
                seen = queue.wait_for.get(str(key), 0)
                queue.wait_for[str(key)] = max(seen, result.version)
                if flight.first_batch_is_cause and flight.index == 0 and result.change:
                    flight.causes = (result.change, *flight.causes)
            elif not _is_ignorable(result):
                flight.failed = True
            error = pod_control.record_write_result(cluster, name, write, result)
            if error:
                queue.write_errors[str(key)] = error
        if flight.unanswered == 0:
            self._finish_batch(cluster, name, str(key), flight)

    def _finish_batch(
        self, cluster: ManagerCluster, name: str, key: str, flight: InFlightWrites
    ) -> None:
        """Send the next batch, or finish the sync. A failed sync is requeued with backoff."""
        queue = self.state.queues[name]
        if not flight.failed and flight.index + 1 < len(flight.batches):
            flight.index += 1
            self._send_batch(cluster, name, key, flight)
            return
        del queue.in_flight[key]
        if flight.failed:
            self._enqueue(cluster, name, (key,), flight.causes, queue.record_failure(key))
        else:
            queue.failures.pop(key, None)
            if queue.write_errors.pop(key, ""):
                # A write that was rejected earlier has succeeded, so sync again to clear the failure
                # condition.
                self._enqueue(cluster, name, (key,), flight.causes)
        due = queue.next_due()
        if due is not None:
            self._schedule_worker(cluster, name, max(due, cluster.now + 1))


def _is_spec_edit(change: Change, key: str) -> bool:
    """Return whether a change updates the spec of the object that the key names."""
    old, new = change.old, change.new
    if key != change.key or old is None or new is None or change.kind == "Node":
        return False
    return old.metadata.generation != new.metadata.generation


def _new_queue(cluster: ManagerCluster) -> QueueState:
    """Return an empty queue whose rate limiter has its full burst available."""
    return QueueState(tokens_at=cluster.now - SECOND * cluster.settings.controller_burst)


def _build_context(
    cluster: ManagerCluster,
    holder: str,
    controller: str,
    queue: QueueState,
    write_error: str,
    cache: dict[str, object],
    causes: tuple[int, ...],
) -> SyncContext:
    """Build the SyncContext for one sync."""
    source = EVENT_SOURCES.get(controller, controller)

    def event(regarding: AnyObject, type: str, reason: str, message: str, by: str = "") -> None:
        event_args = (regarding, type, reason, message)
        cluster.events.add(cluster.now, by or source, "" if by else holder, *event_args)

    def repeat(
        key: str, regarding: AnyObject | None, type: str = "", reason: str = "", message: str = ""
    ) -> None:
        name = f"{EVENT_SERIES_PREFIX}{controller}/{key}"
        series = cluster.events.state.series.get(name)
        if regarding is None:
            cluster.events.end_series(name, cluster.now)
        elif (
            series is None
            or series.row.uid != regarding.metadata.uid
            or series.row.message != message
        ):
            event_args = (source, holder, regarding, type, reason, message)
            cluster.events.start_series(
                name, Recurrence(cluster.now, RESYNC_PERIOD), cluster.now, *event_args
            )

    heartbeats = cluster.heartbeats if controller == CONTROLLER else None
    return SyncContext(
        dice=cluster.dice,
        settings=cluster.settings,
        record_event=event,
        heartbeats=heartbeats.probe_timestamps(cluster) if heartbeats is not None else {},
        last_health_check=heartbeats.last_check(cluster) if heartbeats is not None else None,
        pending_taints=heartbeats.state.monitor.desired_taints if heartbeats is not None else {},
        notes=queue.notes,
        write_error=write_error,
        decisions=queue.decisions,
        metrics=cluster.metrics_api(),
        cache=cache,
        calendar=cluster.calendar,
        repeat_event=repeat,
        lookup=cluster.lookup,
        add_to_ledger=partial(cluster.add_to_ledger, causes=causes),
        causes=Causes(cluster.ledger, causes),
    )


def _is_ignorable(result: Result) -> bool:
    """Return whether an error needs no retry: NotFound, AlreadyExists or a terminating namespace."""
    is_already_done = isinstance(result, Refused) and result.reason in {"NotFound", "AlreadyExists"}
    return is_already_done or is_namespace_terminating(result)


HANDLERS = {
    "manager/visit": lambda cluster, event: cluster.manager.run_worker(cluster, event),
    "manager/send": lambda cluster, event: cluster.manager.send_delayed_write(cluster, event),
}
REPLIES = {
    "manager/answer": lambda cluster, subject, data, results: cluster.manager.handle_response(
        cluster, subject, data, results
    ),
}
