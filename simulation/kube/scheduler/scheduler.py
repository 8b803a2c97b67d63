"""Scheduler main loop: takes one pod at a time from the queue to a binding.

Runs only while a process holds the lease, and sees only what that process's watch has delivered. A pod is
assumed onto its node immediately, while the binding goes to the API server within the client's rate limit.
All state is lost when the process exits, so the next leader starts with a fresh list.

Follows pkg/scheduler/schedule_one.go and eventhandlers.go. Start reading at `_schedule_one`.
"""

from collections.abc import Iterable
from typing import TYPE_CHECKING

import msgspec

from simulation.kernel.timeline import Datum, Event
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.kube.api.server import Reply
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.names import HASH_LABEL
from simulation.kube.rules.volumes import NodeTopology
from simulation.kube.scheduler.active_queue import ActiveQueue
from simulation.kube.scheduler.binding import (
    PROCESS,
    build_binding,
    handle_scheduling_failure,
    other_scheduler,
    record_event,
)
from simulation.kube.scheduler.cache import SchedulerCache
from simulation.kube.scheduler.conversion import PodInfoCache, build_pod_info, default_selector
from simulation.kube.scheduler.cycle import (
    ScheduleResult,
    Unschedulable,
    schedule_pod,
    with_nominated,
)
from simulation.kube.scheduler.decisions import build_decision, has_room, log_decision
from simulation.kube.scheduler.equivalence import EquivalenceCache
from simulation.kube.scheduler.explanation import Explanation, explain
from simulation.kube.scheduler.framework import PodInfo
from simulation.kube.scheduler.queue import QueuedPodInfo, SchedulingQueue, flush_time
from simulation.kube.scheduler.queueing_hints import ClusterEvent, is_worth_requeuing
from simulation.kube.scheduler.rejections import Reasons, find_rejections
from simulation.kube.scheduler.state import AssumedPod, SchedulerState
from simulation.kube.scheduler.volume_binder import are_bound, bind_pod_volumes, with_claims
from simulation.kube.store.store import Change
from simulation.kube.store.view import View
from simulation.kube.store.writes import Committed, Refused, Result

if TYPE_CHECKING:
    from simulation.kube.scheduler.cluster import SchedulerCluster

VOLUME_BIND_TIMEOUT: Duration = 600 * SECOND
"""The VolumeBinding plugin's bindTimeoutSeconds."""


class Scheduler:
    """The kube-scheduler instance that holds the lease."""

    def __init__(self, state: SchedulerState | None = None) -> None:
        self.state = state or SchedulerState()
        self.placement: dict[str, list[str]] = {}
        """The nodes that a scenario chose for each workload's first pods. Not checkpointed."""
        self._active_queue = ActiveQueue()
        self._cache: SchedulerCache | None = None
        self._pod_infos = PodInfoCache()
        self._equivalence_cache: EquivalenceCache | None = None
        """Node classes for recently scheduled templates. It's reset whenever the cache is rebuilt."""

    def start(self, cluster: SchedulerCluster, holder: str) -> None:
        """Start scheduling on the node that acquired the lease, from a fresh list."""
        state = self.state
        state.holder, state.since = holder, cluster.now
        state.term += 1
        state.queue, state.assumed = SchedulingQueue(), {}
        state.wake_at = -1
        # A new process has a full bucket of tokens.
        token_interval = SECOND // cluster.settings.scheduler_qps
        state.tokens_at = cluster.now - token_interval * cluster.settings.scheduler_burst
        self._cache = None
        cluster.watches.remove(PROCESS)
        watch = cluster.watches.add(cluster, PROCESS, holder)
        if watch.server:
            self.relist(cluster)

    def stop(self, cluster: SchedulerCluster) -> None:
        """Stop scheduling after losing the lease, and drop all queued and assumed pods."""
        state = self.state
        state.holder = ""
        state.term += 1
        state.queue, state.assumed = SchedulingQueue(), {}
        self._cache = None
        cluster.watches.remove(PROCESS)

    def relist(self, cluster: SchedulerCluster) -> None:
        """Rebuild the cache and queue every unscheduled pod after the watch restarts."""
        if not self.state.holder:
            return
        self._cache = None
        view = cluster.watches.view(cluster, PROCESS)
        old_queue = self.state.queue
        self.state.queue = SchedulingQueue()
        for key, pod in view.items(Pod):
            if (
                isinstance(pod, Pod)
                and self._needs_scheduling(pod)
                and key not in self.state.assumed
            ):
                previous = old_queue.get(key)
                self._enqueue(cluster, pod, previous.causes if previous else ())
        self._schedule_next_cycle(cluster)

    def on_watch_events(self, cluster: SchedulerCluster, changes: Iterable[Change]) -> None:
        """Update the queue and the cache, and requeue the pods that a change may make schedulable."""
        if not self.state.holder:
            return
        cache = self._get_cache(cluster)
        for change in changes:
            if change.kind == "Pod":
                self._on_pod_change(cluster, change)
            elif change.kind == "PersistentVolumeClaim":
                self._on_claim_change(cluster, change)
            cluster_event = cache.apply_change(change)
            if cluster_event is not None:
                self._requeue_unschedulable(cluster, cluster_event, change)
        self._schedule_next_cycle(cluster)

    def explain(self, cluster: SchedulerCluster, pod: Pod) -> Explanation:
        """Return every plugin's result for a pod on every node, as if the pod weren't scheduled yet."""
        view = self._view(cluster)
        assumed = {key: each.node for key, each in self.state.assumed.items()}
        cache = SchedulerCache.rebuild(view, assumed)
        info = with_claims(build_pod_info(pod, default_selector(pod, view)), pod, view)
        cache.remove_pod(info.key)
        return explain(msgspec.structs.replace(info, node_name=""), cache.snapshot())

    def rejections(self, cluster: SchedulerCluster, pod: Pod) -> tuple[int, dict[str, Reasons]]:
        """Return the number of nodes, and why each one would reject an unscheduled pod right now."""
        view = self._view(cluster)
        cache = self._cache if cluster.watches.is_connected(PROCESS) else None
        if cache is None:
            assumed = {key: each.node for key, each in self.state.assumed.items()}
            cache = SchedulerCache.rebuild(view, assumed)
        info = with_claims(build_pod_info(pod), pod, view)
        nominated = self._nominated_pod_infos(view, info.priority, info.key)
        snapshot = with_nominated(cache.snapshot(), nominated)
        return len(snapshot.nodes), find_rejections(info, snapshot.nodes, snapshot)

    def _view(self, cluster: SchedulerCluster) -> View:
        if self.state.holder and cluster.watches.is_connected(PROCESS):
            return cluster.watches.view(cluster, PROCESS)
        return View(cluster.store)

    def _get_cache(self, cluster: SchedulerCluster) -> SchedulerCache:
        if self._cache is None:
            assumed = {key: each.node for key, each in self.state.assumed.items()}
            self._cache = SchedulerCache.rebuild(cluster.watches.view(cluster, PROCESS), assumed)
            self._equivalence_cache = None
        return self._cache

    def _schedule_by_equivalence(
        self, cluster: SchedulerCluster, pod: PodInfo, start: int, attempt: int, with_scores: bool
    ) -> ScheduleResult | None:
        cache = self._get_cache(cluster)
        if self._equivalence_cache is None:
            self._equivalence_cache = EquivalenceCache(cache)
        return self._equivalence_cache.choose(pod, start, cluster.dice, attempt, with_scores)

    def _needs_scheduling(self, pod: Pod) -> bool:
        return (
            not pod.spec.node_name
            and pod.metadata.deletion_timestamp is None
            and not pod.spec.scheduling_gates
            and not other_scheduler(pod)
        )

    def _enqueue(self, cluster: SchedulerCluster, pod: Pod, causes: tuple[int, ...]) -> None:
        meta = pod.metadata
        queued_pod = QueuedPodInfo(
            key=f"{meta.namespace}/{meta.name}",
            uid=meta.uid,
            priority=pod.spec.priority or 0,
            causes=causes,
            nominated=pod.status.nominated_node_name,
        )
        self.state.queue.add(queued_pod, cluster.now)

    def _on_pod_change(self, cluster: SchedulerCluster, change: Change) -> None:
        state, new = self.state, change.new
        if isinstance(new, Pod) and self._needs_scheduling(new):
            queued_pod = state.queue.get(change.key)
            if queued_pod is None and change.key not in state.assumed:
                self._enqueue(cluster, new, (change.id,))
            elif queued_pod is not None and _spec_changed(change):
                state.queue.add(queued_pod, cluster.now)
            return
        state.queue.remove(change.key)
        if new is None:
            state.decisions.pop(change.key, None)
        is_settled = new is None or (isinstance(new, Pod) and bool(new.spec.node_name))
        assumed = state.assumed.pop(change.key, None) if is_settled else None
        if assumed is not None and new is None:
            self._get_cache(cluster).remove_pod(change.key)

    def _requeue_unschedulable(
        self, cluster: SchedulerCluster, cluster_event: ClusterEvent, change: Change
    ) -> None:
        """Requeue the unschedulable pods that this event may help."""
        queue = self.state.queue
        if not queue.unschedulable:
            return
        view = cluster.watches.view(cluster, PROCESS)
        for key in sorted(queue.unschedulable):
            pod = view.get(Pod, key)
            if isinstance(pod, Pod) and is_worth_requeuing(
                queue.unschedulable[key].plugins, build_pod_info(pod), cluster_event
            ):
                queue.requeue(key, cluster.now, (change.id,))

    def _schedule_next_cycle(self, cluster: SchedulerCluster) -> None:
        due = self.state.queue.next_due(cluster.now)
        if due is None:
            return
        due = max(due, cluster.now) + cluster.settings.scheduler_cycle
        if 0 <= self.state.wake_at <= due:
            return
        self.state.wake_at = due
        cluster.timeline.at(due, "scheduler/cycle", "", (self.state.term, due))

    def cycle(self, cluster: SchedulerCluster, event: Event) -> None:
        """Run one scheduling cycle, for the next pod in the queue."""
        state = self.state
        if event.data != (state.term, state.wake_at) or not cluster.is_up(state.holder):
            return
        state.wake_at = -1
        queued_pod = self._active_queue.pop(state.queue, cluster.now)
        if queued_pod is not None:
            self._schedule_one(cluster, queued_pod)
        self._schedule_next_cycle(cluster)

    def _schedule_one(self, cluster: SchedulerCluster, queued_pod: QueuedPodInfo) -> None:
        """Find a node for a pod, assume the pod onto it and bind it, or else report the pod as unschedulable."""
        view = cluster.watches.view(cluster, PROCESS)
        pod = view.get(Pod, queued_pod.key)
        # While it was queued, the pod may have been deleted, bound or replaced by one with the same name.
        if (
            not isinstance(pod, Pod)
            or not self._needs_scheduling(pod)
            or pod.metadata.uid != queued_pod.uid
        ):
            return
        info = with_claims(self._pod_infos.info(pod, view), pod, view)
        if queued_pod.nominated:
            info = msgspec.structs.replace(info, nominated=queued_pod.nominated)
        snapshot = self._get_cache(cluster).snapshot()
        start = self.state.start_index % max(len(snapshot.nodes), 1)
        # Pods that preempted others are waiting for the room that they freed, and this pod mustn't take it.
        nominated = self._competing_nominations(view, queued_pod)
        decisions = self.state.decisions
        decisions.pop(queued_pod.key, None)
        is_logged = has_room(decisions, cluster.now)
        fast_result = None
        if not nominated:
            fast_result = self._schedule_by_equivalence(
                cluster, info, start, queued_pod.attempts, is_logged
            )
        outcome = fast_result or schedule_pod(
            info, snapshot, cluster.dice, start, queued_pod.attempts, nominated
        )
        # In a large cluster, the search stops once enough nodes fit. The next one starts where this one ended,
        # so that every node gets its turn.
        if snapshot.nodes:
            self.state.start_index = (start + outcome.visited) % len(snapshot.nodes)
        if isinstance(outcome, ScheduleResult):
            preset_node = self._take_initial_placement(pod)
            if is_logged and not preset_node:
                evaluated_snapshot = with_nominated(snapshot, nominated)
                log_decision(
                    decisions,
                    queued_pod.key,
                    build_decision(info, evaluated_snapshot, start, outcome, cluster.now),
                )
            node = preset_node or outcome.node
            # Count the pod on its node before the binding is stored, or the next pod could get the same room.
            self._get_cache(cluster).add_pod(info, node)
            self._reserve(cluster, info, node, queued_pod)
            if not self.state.assumed[queued_pod.key].claims:
                self._bind(cluster, pod, node, queued_pod)
        else:
            self._handle_unschedulable(cluster, pod, queued_pod, outcome)

    def _take_initial_placement(self, pod: Pod) -> str:
        """Return the node that the scenario chose for a pod in a new lab, or an empty string."""
        meta = pod.metadata
        owner = next((each.name for each in meta.owner_references if each.controller), meta.name)
        # A Deployment's pods belong to a ReplicaSet, whose name ends with their template's hash.
        workload = owner.rpartition("-")[0] if HASH_LABEL in meta.labels else owner
        preset_nodes = self.placement.get(f"{meta.namespace}/{workload}")
        return preset_nodes.pop(0) if preset_nodes else ""

    def _reserve(
        self, cluster: SchedulerCluster, pod: PodInfo, node: str, queued_pod: QueuedPodInfo
    ) -> None:
        """Record a pod as assumed, and start binding its volumes. The pod's own binding waits for them."""
        view = cluster.watches.view(cluster, PROCESS)
        node_object = view.get(Node, node)
        labels = node_object.metadata.labels if node_object is not None else {}
        volume_bindings = bind_pod_volumes(pod, NodeTopology(node, labels), view)
        self.state.assumed[queued_pod.key] = AssumedPod(node, queued_pod, volume_bindings.claims)
        if not volume_bindings.claims:
            return
        data = (self.state.term, queued_pod.uid, queued_pod.attempts)
        due = cluster.now + VOLUME_BIND_TIMEOUT
        cluster.timeline.at(due, "scheduler/volumes-late", queued_pod.key, data)
        if volume_bindings.writes:
            reply = Reply("scheduler/volumes-chosen", queued_pod.key, data)
            cluster.api.send(
                cluster,
                "kube-scheduler",
                self.state.holder,
                volume_bindings.writes,
                reply,
                queued_pod.causes,
            )

    def _on_claim_change(self, cluster: SchedulerCluster, change: Change) -> None:
        """Bind the assumed pods that were waiting for this claim, or retry them if it was deleted."""
        view = cluster.watches.view(cluster, PROCESS)
        for key, assumed in sorted(self.state.assumed.items()):
            if change.key not in assumed.claims:
                continue
            pod = view.get(Pod, key)
            if change.new is None:
                self._forget_and_retry(cluster, key)
            elif pod is not None and are_bound(assumed.claims, view):
                assumed.claims = ()
                self._bind(cluster, pod, assumed.node, assumed.queued_pod)

    def _forget_and_retry(self, cluster: SchedulerCluster, key: str) -> None:
        """Remove an assumed pod from its node, and requeue it with backoff."""
        assumed = self.state.assumed.pop(key)
        self._get_cache(cluster).remove_pod(key)
        self.state.queue.retry(assumed.queued_pod, cluster.now)
        self._schedule_next_cycle(cluster)

    def volumes_chosen(
        self,
        cluster: SchedulerCluster,
        key: str,
        data: tuple[Datum, ...],
        results: tuple[Result, ...],
    ) -> None:
        """Handle the API server's response to a pod's volume bindings."""
        has_failed = not all(isinstance(each, Committed) for each in results)
        if has_failed and self._is_waiting_for_volumes(key, data):
            self._forget_and_retry(cluster, key)

    def volumes_late(self, cluster: SchedulerCluster, event: Event) -> None:
        """Retry a pod whose volumes weren't bound within the timeout."""
        if not self._is_waiting_for_volumes(event.subject, event.data):
            return
        pod = cluster.watches.view(cluster, PROCESS).get(Pod, event.subject)
        if pod is not None:
            text = (
                'running PreBind plugin "VolumeBinding": binding volumes: context deadline exceeded'
            )
            record_event(cluster, pod, "Warning", "FailedScheduling", text)
        self._forget_and_retry(cluster, event.subject)

    def _is_waiting_for_volumes(self, key: str, data: tuple[Datum, ...]) -> bool:
        assumed = self.state.assumed.get(key)
        if assumed is None or not assumed.claims:
            return False
        return data == (self.state.term, assumed.queued_pod.uid, assumed.queued_pod.attempts)

    def _competing_nominations(self, view: View, queued_pod: QueuedPodInfo) -> tuple[PodInfo, ...]:
        """Return the other nominated pods of equal or higher priority."""
        if not self._active_queue.has_nominated_pods(self.state.queue):
            return ()
        return self._nominated_pod_infos(view, queued_pod.priority, queued_pod.key)

    def _nominated_pod_infos(
        self, view: View, priority: int, excluded_key: str
    ) -> tuple[PodInfo, ...]:
        pod_infos: list[PodInfo] = []
        for key, node in self.state.queue.nominated_nodes(priority, excluded_key).items():
            pod = view.get(Pod, key)
            if pod is not None:
                pod_infos.append(msgspec.structs.replace(build_pod_info(pod), nominated=node))
        return tuple(pod_infos)

    def _bind(
        self, cluster: SchedulerCluster, pod: Pod, node: str, queued_pod: QueuedPodInfo
    ) -> None:
        due = self._reserve_token(cluster)
        data = (self.state.term, queued_pod.key, node)
        if due <= cluster.now:
            self._send_binding(cluster, pod, node, queued_pod)
        else:
            cluster.timeline.at(due, "scheduler/bind", "", data)

    def _reserve_token(self, cluster: SchedulerCluster) -> Instant:
        """Reserve a token from the client's rate limiter, and return when the request may be sent."""
        settings, state = cluster.settings, self.state
        interval = SECOND // settings.scheduler_qps
        earliest = cluster.now - interval * (settings.scheduler_burst - 1)
        state.tokens_at = max(state.tokens_at, earliest - interval) + interval
        return max(cluster.now, state.tokens_at)

    def bind(self, cluster: SchedulerCluster, event: Event) -> None:
        """Send a binding that was delayed by the rate limiter."""
        term, key, node = event.data
        assumed = self.state.assumed.get(str(key))
        if term != self.state.term or assumed is None or assumed.node != node:
            return
        pod = cluster.watches.view(cluster, PROCESS).get(Pod, str(key))
        if isinstance(pod, Pod):
            self._send_binding(cluster, pod, str(node), assumed.queued_pod)

    def _send_binding(
        self, cluster: SchedulerCluster, pod: Pod, node: str, queued_pod: QueuedPodInfo
    ) -> None:
        write = build_binding(pod, node, queued_pod, cluster.now)
        reply = Reply("scheduler/bound", queued_pod.key, (self.state.term, queued_pod.uid))
        cluster.api.send(
            cluster, "kube-scheduler", self.state.holder, (write,), reply, queued_pod.causes
        )

    def bound(
        self,
        cluster: SchedulerCluster,
        key: str,
        data: tuple[Datum, ...],
        results: tuple[Result, ...],
    ) -> None:
        """Handle the API server's response to a binding."""
        term, uid = data
        assumed = self.state.assumed.get(key)
        result = results[0]
        if isinstance(result, Committed) and isinstance(result.object, Pod):
            node = result.object.spec.node_name
            text = f"Successfully assigned {key} to {node}"
            record_event(cluster, result.object, "Normal", "Scheduled", text)
            return
        if term != self.state.term or assumed is None or assumed.queued_pod.uid != uid:
            return
        del self.state.assumed[key]
        self._get_cache(cluster).remove_pod(key)
        if not (isinstance(result, Refused) and result.reason == "NotFound"):
            self.state.queue.retry(assumed.queued_pod, cluster.now)
        self._schedule_next_cycle(cluster)

    def _handle_unschedulable(
        self,
        cluster: SchedulerCluster,
        pod: Pod,
        queued_pod: QueuedPodInfo,
        outcome: Unschedulable,
    ) -> None:
        if not outcome.is_waiting_for_victims:
            queued_pod.nominated = outcome.nomination.node if outcome.nomination else ""
        self.state.queue.add_unschedulable(queued_pod, cluster.now, outcome.plugins)
        due = flush_time(queued_pod, self.state.since)
        data = (self.state.term, queued_pod.attempts)
        cluster.timeline.at(due, "scheduler/flush", queued_pod.key, data)
        record_event(cluster, pod, "Warning", "FailedScheduling", outcome.message)
        writes = handle_scheduling_failure(cluster, self.state.queue, pod, queued_pod, outcome)
        if writes:
            reply = Reply("scheduler/noted", queued_pod.key)
            cluster.api.send(
                cluster, "kube-scheduler", self.state.holder, writes, reply, queued_pod.causes
            )

    def flush(self, cluster: SchedulerCluster, event: Event) -> None:
        """Retry a pod that has been unschedulable for five minutes, even though no event helped it."""
        term, attempts = event.data
        queued_pod = self.state.queue.unschedulable.get(event.subject)
        if term == self.state.term and queued_pod is not None and queued_pod.attempts == attempts:
            self.state.queue.requeue(event.subject, cluster.now)
            self._schedule_next_cycle(cluster)


def _spec_changed(change: Change) -> bool:
    old, new = change.old, change.new
    if not isinstance(old, Pod) or not isinstance(new, Pod):
        return True
    return old.spec != new.spec or old.metadata.labels != new.metadata.labels


def _ignore_response(
    cluster: SchedulerCluster, subject: str, data: tuple[Datum, ...], results: tuple[Result, ...]
) -> None:
    """Ignore the response to a status update. If it failed, the next attempt writes it again."""


HANDLERS = {
    "scheduler/cycle": lambda cluster, event: cluster.scheduler.cycle(cluster, event),
    "scheduler/bind": lambda cluster, event: cluster.scheduler.bind(cluster, event),
    "scheduler/flush": lambda cluster, event: cluster.scheduler.flush(cluster, event),
    "scheduler/volumes-late": lambda cluster, event: cluster.scheduler.volumes_late(cluster, event),
}
REPLIES = {
    "scheduler/bound": lambda cluster, key, data, results: cluster.scheduler.bound(
        cluster, key, data, results
    ),
    "scheduler/noted": _ignore_response,
    "scheduler/volumes-chosen": lambda cluster, key, data, results: (
        cluster.scheduler.volumes_chosen(cluster, key, data, results)
    ),
}
