"""Static checks for weaknesses that failure injection can't reveal, because the lab doesn't run app code."""

import re
from collections.abc import Iterator

from simulation.chaos import apps
from simulation.chaos.app_settings import AppSettings
from simulation.chaos.configuration import image_name, mounts_of
from simulation.chaos.data_stores import DataVolume
from simulation.chaos.dependencies import list_called_services
from simulation.chaos.report import DATA_LOSS, App, reason
from simulation.kernel.reasons import Reason
from simulation.kube import doubts
from simulation.kube.controllers.endpointslice.controller import find_target_port
from simulation.kube.network.policies import PacketFilter
from simulation.kube.objects.pod import Container, Pod
from simulation.kube.objects.policy import PodDisruptionBudget
from simulation.kube.objects.service import Service
from simulation.kube.objects.workload import StatefulSet
from simulation.kube.rules.app_description import list_probed_ports
from simulation.kube.rules.pods import matches_selector
from simulation.kube.world import World
from simulation.lab.workloads import list_workloads

LOOKS_LIKE_DATA = re.compile(r"(data|database|db|storage|uploads?|wp-content)/$")
OPTIONAL_DATA_DIRECTORIES = {
    "grafana": "/var/lib/grafana",
    "nextcloud": "/var/www/html",
    "wordpress": "/var/www/html",
}
"""The data directories of images that are sometimes run without a volume on purpose."""
PRE_STOP_SLEEP = re.compile(r"sleep\W+(?:seconds\W+)?(\d{1,9})")
ON_LOOPBACK = re.compile(r"(?:--(?:host|bind|listen)|runserver)[= ](?:127\.0\.0\.1|localhost)\b")


def list_warnings(
    world: World, working: list[App], settings: dict[str, AppSettings]
) -> Iterator[Reason]:
    """Yield the warnings for a lab's apps."""
    yield from _check_budgets(world)
    yield from _check_webhooks(world)
    called_services = list_called_services(world, working)
    apps_by_warning: dict[str, list[str]] = {}
    for app in working:
        pod = apps.pods_of(world, app.key)[0]
        is_called = not called_services.isdisjoint(app.services)
        for key in list_missing_safeguards(world, app, pod, is_called):
            apps_by_warning.setdefault(key, []).append(app.name)
        yield from _check_data(app, pod, settings[app.key].data_volumes)
        yield from _check_guesses(world, app, pod)
        yield from _check_members(world, app)
        for service in app.needs:
            members = {each.member for each in settings[app.key].needs if each.key == service}
            if len(members) == 1 and (member := members.pop()):
                yield reason("call-one-pod", app=app.name, pod=member)
    yield from (reason(key, apps=", ".join(names)) for key, names in apps_by_warning.items())


def _check_budgets(world: World) -> Iterator[Reason]:
    labels: dict[str, list[dict[str, str]]] = {}
    for workload in list_workloads(world.store):
        labels.setdefault(workload.namespace, []).extend(workload.label_sets)
    for budget in world.store.list(PodDisruptionBudget):
        candidates = labels.get(budget.metadata.namespace, ())
        if not any(matches_selector(budget.spec.selector, each) for each in candidates):
            yield reason("dead-budget", budget=budget.metadata.name)


def _check_webhooks(world: World) -> Iterator[Reason]:
    for kind in ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"):
        for each in world.store.list(kind):
            if any(e.get("failurePolicy") != "Ignore" for e in each.rest.get("webhooks") or ()):
                yield reason("webhook", name=each.metadata.name)


def list_missing_safeguards(world: World, app: App, pod: Pod, is_called: bool) -> Iterator[str]:
    """Yield a warning key for each safeguard that an app's pods lack, such as a readiness probe."""
    containers = pod.spec.containers
    if pod.status.qos_class == "BestEffort":
        yield "no-requests"
    if (is_called or app.routes) and not any(each.readiness_probe for each in containers):
        yield "no-probe"
    is_shutdown_untested = is_called or (
        app.routes and any(_is_unknown(world, e) for e in containers)
    )
    if is_shutdown_untested and not has_pre_stop(pod) and not app.has_data:
        yield "no-pre-stop"
    if max(map(_sleep_seconds, containers)) >= (pod.spec.termination_grace_period_seconds or 0):
        yield "short-grace"
    if app.shared_disk and app.surges and app.wanted == 1 and not app.overlaps_in:
        yield "surge-on-disk"
    command_line = " ".join((*containers[0].command, *containers[0].args))
    if app.services and len(containers) == 1 and ON_LOOPBACK.search(command_line):
        yield "loopback"


def has_pre_stop(pod: Pod) -> bool:
    """Return whether any of a pod's containers has a `preStop` hook."""
    return any("preStop" in (each.rest.get("lifecycle") or ()) for each in pod.spec.containers)


def _sleep_seconds(container: Container) -> int:
    match = PRE_STOP_SLEEP.search(str((container.rest.get("lifecycle") or {}).get("preStop")))
    return int(match[1]) if match else 0


def _is_unknown(world: World, container: Container) -> bool:
    return world.images.profile(container.image).is_assumed


def _check_data(app: App, pod: Pod, volumes: list[DataVolume]) -> Iterator[Reason]:
    mounted = {
        e.get("name")
        for each in (*pod.spec.init_containers, *pod.spec.containers)
        for e in mounts_of(pod, each).values()
    }
    for volume in pod.spec.rest.get("volumes") or ():
        if "persistentVolumeClaim" in volume and volume.get("name") not in mounted:
            yield reason("unmounted", app=app.name, volume=volume["name"])
    for each in (e for e in volumes if not e.is_certain):
        yield reason("unknown-data", app=app.name, path=each.path)
    if app.has_data or DATA_LOSS in app.accepts:
        return
    for container in pod.spec.containers:
        if (
            default_path := OPTIONAL_DATA_DIRECTORIES.get(image_name(container))
        ) and not app.has_claim:
            yield reason("maybe-data", app=app.name, path=default_path)
        for path, volume in mounts_of(pod, container).items():
            if LOOKS_LIKE_DATA.search(path) and volume.keys() & {"emptyDir", "hostPath"}:
                yield reason("maybe-data", app=app.name, path=path[:-1])


def _check_members(world: World, app: App) -> Iterator[Reason]:
    """Warn if a StatefulSet's pods couldn't find each other, which doesn't stop them from being ready in the lab."""
    workload = apps.find_workload(world, app.key)
    if not workload or not isinstance(workload.obj, StatefulSet) or app.ready < 2:
        return
    name, (first, second, *_) = workload.obj.spec.service_name, workload.pods
    service = world.store.get(Service, f"{workload.namespace}/{name}")
    if (app.quorum > 1 or app.has_data) and not (service and service.spec.cluster_ip == "None"):
        yield reason("no-peer-names", app=app.name)
    ports = [port.container_port for each in second.spec.containers for port in each.ports] or [0]
    if app.quorum > 1 and all(PacketFilter(world, first).to_pod(second, each) for each in ports):
        yield reason("peers-blocked", app=app.name)


def _check_guesses(world: World, app: App, pod: Pod) -> Iterator[Reason]:
    """Yield the lab's doubts about an app, and warn about a probe that only passes on a guess."""
    services = filter(None, (world.store.get(Service, each) for each in app.services))
    ports = [find_target_port(port, pod) for each in services for port in each.spec.ports]
    for each in (
        *doubts.check_ports(world, pod, ports),
        *doubts.check_calls(world, pod),
        *doubts.check_annotations(world, pod),
    ):
        yield reason(each.key, **each.params | {"app": app.name})
    probed = (list_probed_ports(each) for each in pod.spec.containers if _is_unknown(world, each))
    for each in doubts.check_ports(world, pod, [port for ports in probed for port in ports]):
        yield reason("undeclared-probe", app=app.name, port=each.params["port"])
