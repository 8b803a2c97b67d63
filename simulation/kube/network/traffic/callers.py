"""Tracks the apps that call other apps, and the health of those calls."""

from functools import partial
from zlib import crc32

from simulation.containers.apps.protocol import Call, Connect, FailureLog, Reply, describe_error
from simulation.kernel.timeline import Event, Phase
from simulation.kernel.units import SECOND
from simulation.kube.network.cluster import NetworkCluster
from simulation.kube.network.flows import MilliRate, Rates
from simulation.kube.network.state import Caller, Link
from simulation.kube.network.traffic.call_graph import FULL_SHARE, CallGraph, CallNode
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.machines.machine import process_key

CallRates = list[tuple[CallNode, MilliRate]]


def add_caller(cluster: NetworkCluster, pod: Pod, container: str) -> None:
    """Register an app whose responses the traffic solver has to predict."""
    process = process_key(pod.metadata.uid, container)
    caller = Caller(key_of(pod), pod.spec.node_name, process, container)
    cluster.traffic.state.callers[process] = caller
    cluster.traffic.solver_inputs = None


def drop_exited(cluster: NetworkCluster) -> None:
    """Forget the callers and clients whose process has exited."""
    state = cluster.traffic.state
    for senders in (state.callers, state.clients):
        for key, node in [(key, each.node) for key, each in senders.items()]:
            if node not in cluster.machines or key not in cluster.machines[node].processes:
                sender = senders.pop(key)
                if isinstance(sender, Caller) and (pod := cluster.store.get(Pod, sender.pod)):
                    cluster.log_failures(pod, sender.container, [])


def connect_from(cluster: NetworkCluster, pod: Pod) -> Connect:
    """Return a function that predicts the best reply that a pod's call can get."""
    return lambda call: _best_reply(CallGraph(cluster, retries_dns=True), pod, call)


def _best_reply(graph: CallGraph, pod: Pod, call: Call) -> Reply:
    return graph.send(pod, call).reply


def update_links(cluster: NetworkCluster, graph: CallGraph) -> None:
    """Update each caller's links. If a dependency has failed or recovered, schedule the app's reaction."""
    calls_by_pod: dict[str, CallRates] = {}
    for handling in graph.request_nodes.values():
        call_rates = [(each, handling.rate * share // FULL_SHARE) for each, share in handling.calls]
        calls_by_pod.setdefault(handling.pod, []).extend(call_rates)
    changed_callers, failure_logs = [], _failure_logs(graph)
    retry_graph = CallGraph(cluster, graph.backlogs, retries_dns=True)
    for key, caller in sorted(cluster.traffic.state.callers.items()):
        pod = cluster.store.get(Pod, caller.pod)
        if pod is None:
            continue
        dependencies = [
            graph.send(pod, call) for call in cluster.dependencies_of(pod, caller.container)
        ]
        has_errors = any(map(_error, dependencies))
        if has_errors and any(each.is_dns_down for each in graph.destinations.values()):
            # Apps and probes keep this result until it changes, so retry DNS to rule out one unlucky lookup.
            dependencies = [retry_graph.send(pod, each.call) for each in dependencies]
        errors = [_error(dependency) for dependency in dependencies]
        if errors != (caller.errors or [""] * len(errors)):
            changed_callers.append(key)
        caller.errors = errors if any(errors) else []
        caller.links = _links(dependencies, calls_by_pod.get(caller.pod, []))
        cluster.log_failures(pod, caller.container, failure_logs.get(caller.pod, []))
    if changed_callers:
        # Traffic is solved last in an instant, and an app's reaction can change it again.
        cluster.timeline.at(
            cluster.now + 1, "traffic/dependencies", "", tuple(changed_callers), Phase.REALITY
        )


def _failure_logs(graph: CallGraph) -> dict[str, list[FailureLog]]:
    """Return what each pod logs for its requests that fail, or that only a fallback saves."""
    logs: dict[str, list[FailureLog]] = {}
    for (_, port, *request), handling in graph.request_nodes.items():
        failed = [each for each, _ in handling.calls if each.failure is not None]
        if handling.failure is not None:
            reply, share = handling.failure, FULL_SHARE - handling.ok_share
        elif any(not each.reply.is_ok for each in failed):
            reply, share = handling.reply, FULL_SHARE
        else:
            continue
        rate = handling.rate * share // FULL_SHARE
        if rate and reply.response is not None and reply.response.changes.log:
            errors = [describe_error(each.call, each.failure) for each in failed if each.failure]
            text = " ".join(map(str, (*request[:4], reply.response.code, *errors)))
            topic, lines = f"{crc32(text.encode()):x}", reply.response.changes.log
            assert isinstance(port, int)
            entry = FailureLog(topic, port, lines, 1_000 * SECOND // rate)
            logs.setdefault(handling.pod, []).append(entry)
    return logs


def _links(dependencies: list[CallNode], call_rates: CallRates) -> tuple[Link, ...]:
    """Return a link for each dependency, with the rates of the calls that requests cause."""
    links = []
    for dependency in dependencies:
        call, error = dependency.call, _error(dependency)
        total = 0
        failed: dict[str, int] = {}
        for outgoing_call, rate in call_rates:
            if (outgoing_call.call.name, outgoing_call.call.host) != (call.name, call.host):
                continue
            total += rate
            for cause, share in outgoing_call.failed.items():
                if failed_rate := rate * share // FULL_SHARE:
                    failed[cause] = failed.get(cause, 0) + failed_rate
            if rate and outgoing_call.failure is not None:
                error = error or describe_error(outgoing_call.call, outgoing_call.failure)
        rates = Rates(total - sum(failed.values()), failed=failed)
        cause = next(iter(dependency.failed), "") if _error(dependency) else ""
        port, app_protocol = call.request.port, call.request.protocol
        links.append(
            Link(call.name, call.host, port, dependency.service, rates, error, cause, app_protocol)
        )
    return tuple(links)


def _error(sending: CallNode) -> str:
    return "" if sending.reply.is_ok else describe_error(sending.call, sending.reply)


def check_dependencies(cluster: NetworkCluster, event: Event) -> None:
    """Notify the apps whose dependencies have failed or recovered."""
    graph = CallGraph(cluster, retries_dns=True)
    for key in event.data:
        caller = cluster.traffic.state.callers.get(str(key))
        pod = cluster.store.get(Pod, caller.pod) if caller is not None else None
        if caller is not None and pod is not None:
            cluster.check_dependencies(pod, caller.container, partial(_best_reply, graph, pod))
