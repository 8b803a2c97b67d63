"""Service problems: selectors that match nothing, pods that aren't ready, and wrong target ports."""

from collections.abc import Collection, Iterator

from msgspec.structs import replace

from simulation.kernel.budget import allow_slice
from simulation.kernel.reasons import Reason
from simulation.kube.api.printing.common import format_label_map
from simulation.kube.controllers.endpointslice.controller import find_target_port
from simulation.kube.controllers.statefulset.controller import NAME_LABEL
from simulation.kube.kubelet.programs.exits import minimum_lifetime
from simulation.kube.network.service_colors import is_system_service
from simulation.kube.network.services import TCP
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import NODE_PORT_SERVICE_TYPES, Service, ServicePort
from simulation.kube.rules.pods import is_ready, is_sidecar
from simulation.kube.world import World
from simulation.lab.diagnosis.services import diagnose_pods, diagnose_selector
from simulation.lab.workloads import LabelIndex
from simulation.machines.machine import OTHER_PORTS, listens_on, process_key, processes_of
from simulation.projection.limits import CRASH_SHOWN_MAX
from simulation.projection.problems.problem import (
    BAD,
    WARN,
    Problem,
    Ref,
    app_ref,
    join_names,
    problem_reason,
    ref_of,
    symptom,
)
from simulation.projection.problems.routes import Routing
from simulation.projection.problems.scan import Scan
from simulation.projection.problems.selectors import explain_selector


def list_busy_services(world: World) -> set[str]:
    """Return the Services that users or pods are sending requests to."""
    state = world.traffic.state
    routed = (
        key for each in state.routes.values() if each.rps for key in (each.service, each.canary)
    )
    called_services = (link.service for each in state.callers.values() for link in each.links)
    return {*routed, *called_services, *(each.service for each in state.clients.values())}


def find_service_problems(
    scan: Scan, workloads: LabelIndex, routing: Routing, explained: Collection[str]
) -> Iterator[Problem]:
    """Yield Service problems. Unready pods aren't reported for the apps in `explained`, which are already diagnosed."""
    busy_services = list_busy_services(scan.world)
    for service in scan.store.list(Service):
        allow_slice(30)
        if not service.spec.selector or service.spec.external_name or is_system_service(service):
            continue
        key, pods = key_of(service), scan.service_pods(service)
        is_busy = key in busy_services
        is_exposed = is_busy or key in routing.ports or service.spec.type in NODE_PORT_SERVICE_TYPES
        ready = [each for each in pods if is_ready(each)]
        yield from _check_ready(scan, service, ready, routing.ports.get(key, []))
        if not pods:
            yield from _check_selector(scan, workloads, service, is_exposed, is_busy)
        elif not ready and is_exposed and not any(scan.app_of(e) in explained for e in pods):
            yield from _check_unready(scan, service, pods)


def _problem(
    service: Service, reason: Reason, level: str, app: str, fix: Ref | None = None
) -> Problem:
    key, symptom_text = key_of(service), symptom("no-endpoints")
    return Problem(
        f"endpoints/{key}",
        "service",
        ref_of(service),
        symptom_text,
        reason,
        level,
        app,
        key,
        fix=fix,
    )


def _check_selector(
    scan: Scan, workloads: LabelIndex, service: Service, is_exposed: bool, is_busy: bool
) -> Iterator[Problem]:
    selector, namespace = service.spec.selector or {}, service.metadata.namespace
    if scan.store.get(Pod, f"{namespace}/{selector.get(NAME_LABEL)}") is not None:
        # The Service is for one pod of a StatefulSet, which is being replaced.
        return
    cause, labels = diagnose_selector(workloads, service), format_label_map(selector)
    workload, ref = cause.workload, ref_of(service)
    if workload is None:
        reason = explain_selector(workloads, "selector", namespace, selector)
        yield _problem(service, reason, BAD if is_exposed else WARN, "", ref)
    elif cause.reason == "other-labels":
        reason = problem_reason("selector", selector=labels, **cause.facts)
        yield _problem(service, reason, BAD, workload.key, ref)
    # A workload that wants pods but has none is starting, or has its own problem.
    elif cause.reason == "no-replicas" and is_exposed:
        reason = problem_reason("no-replicas", kind=workload.kind, name=workload.name)
        yield _problem(
            service, reason, BAD if is_busy else WARN, workload.key, ref_of(workload.obj)
        )


def _check_unready(scan: Scan, service: Service, pods: list[Pod]) -> Iterator[Problem]:
    app, cause = scan.app_of(pods[0]), diagnose_pods(scan.world, pods)
    if cause.reason == "node-not-ready":
        yield _problem(
            service, problem_reason("endpoints-node", node=cause.facts["node"]), BAD, app
        )
    elif not service.spec.publish_not_ready_addresses:
        reason = problem_reason(
            "endpoints-unready", selector=format_label_map(service.spec.selector or {})
        )
        yield _problem(service, reason, WARN, app, app_ref(app))


def _check_ready(
    scan: Scan, service: Service, pods: list[Pod], routed: list[ServicePort]
) -> Iterator[Problem]:
    """Check the ports of a Service's ready pods. If the port works for another selected app, blame the selector."""
    problems = [each for pod in pods for each in _check_ports(scan, service, pod, routed)]
    broken_apps = {each.app for each in problems}
    works_for_other_app = bool(broken_apps) and any(
        scan.app_of(pod) not in broken_apps for pod in pods
    )
    for each in problems:
        if works_for_other_app and each.reason.key == "problem-port":
            name = each.app.rpartition("/")[2]
            yield replace(
                each, reason=problem_reason("port-other-app", name=name, **each.reason.params)
            )
        else:
            yield each


def _check_ports(
    scan: Scan, service: Service, pod: Pod, routed_ports: list[ServicePort]
) -> Iterator[Problem]:
    listening_ports = _listening_ports(scan, pod)
    port_errors = [
        (port, _explain_port(scan, port, pod, listening_ports)) for port in service.spec.ports
    ]
    for port, reason in port_errors:
        if reason is None:
            continue
        # Clients of a headless Service connect to the pods directly, on any port.
        is_needed = all(each for _, each in port_errors) and service.spec.cluster_ip != "None"
        key, app, ref = key_of(service), scan.app_of(pod), ref_of(service)
        symptom_text = symptom("no-endpoints" if isinstance(port.target_port, str) else "refused")
        level = BAD if is_needed or port in routed_ports else WARN
        fix = ref
        if _is_loopback_only(scan, pod, target := find_target_port(port, pod)):
            reason, fix = problem_reason("port-loopback", port=target), app_ref(app)
        yield Problem(
            f"port/{key}/{app}", "service", ref, symptom_text, reason, level, app, key, fix=fix
        )


def _is_loopback_only(scan: Scan, pod: Pod, port: int | None) -> bool:
    machine = scan.world.machines.get(pod.spec.node_name)
    processes = processes_of(machine, pod.metadata.uid) if machine is not None else []
    return any(port in (each.loopback_ports or ()) for each in processes)


def _explain_port(
    scan: Scan, port: ServicePort, pod: Pod, listening_ports: list[int] | None
) -> Reason | None:
    target = find_target_port(port, pod)
    if target is None:
        names = join_names(diagnose_pods(scan.world, [pod], port).facts["names"])
        return problem_reason(
            "port-name" if names else "port-unnamed", port=port.target_port, names=names
        )
    if port.protocol != TCP or listening_ports is None or target in listening_ports:
        return None
    return problem_reason(
        "port" if listening_ports else "port-none", port=target, ports=join_names(listening_ports)
    )


def _listening_ports(scan: Scan, pod: Pod) -> list[int] | None:
    """Return the ports that a pod's processes listen on, or None if that isn't known for all of them."""
    machine = scan.world.machines.get(pod.spec.node_name)
    ports: list[int] = []
    run = scan.world.kubelets.run_of(pod)
    sidecars = [each for each in pod.spec.init_containers if is_sidecar(each)]
    for container in (*pod.spec.containers, *sidecars):
        key = process_key(pod.metadata.uid, container.name)
        process = machine.processes.get(key) if machine is not None else None
        state = run.container(container.name) if run is not None else None
        if (
            run is None
            or state is None
            or process is None
            or listens_on(process.ports, OTHER_PORTS)
        ):
            return None
        lifetime = None if process.ports else minimum_lifetime(scan.world.images, run, state)
        if lifetime is not None and lifetime < CRASH_SHOWN_MAX:
            # The crash loop is the problem, and the pod is only ready between its crashes.
            return None
        ports += process.ports or ()
    return ports
