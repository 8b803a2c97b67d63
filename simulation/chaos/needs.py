"""Works out what each app needs in order to work: a quorum, its data and other Services."""

from collections.abc import Iterator

from msgspec.structs import replace

from simulation.chaos import apps
from simulation.chaos.annotations import apply_annotations
from simulation.chaos.data_loss import is_cache, list_data_volumes
from simulation.chaos.dependencies import named_services
from simulation.chaos.quorum import is_quorum_system, majority_of
from simulation.chaos.report import DATA_LOSS, App, reason
from simulation.kernel.reasons import Reason
from simulation.kube.objects.policy import PodDisruptionBudget
from simulation.kube.objects.service import Service
from simulation.kube.rules.pods import matches_selector
from simulation.kube.world import World
from simulation.lab.workloads import list_workloads


def add_needs(world: World, found: list[App], is_graded: bool, notes: list[Reason]) -> list[App]:
    """Return the apps with their needs. In a grade, a learner can't excuse an app with its configuration."""
    services, caches, described = {each for app in found for each in app.services}, [], []
    for app in found:
        workload = apps.find_workload(world, app.key)
        if app.broken or not workload:
            described.append(app)
            continue
        pod, wanted = workload.pods[0], apps.wanted_pods(workload)
        is_exempt = not is_graded and is_cache(world, pod)
        caches += [app.name] if is_exempt else []
        app = replace(
            app,
            wanted=wanted,
            quorum=majority_of(wanted) if is_quorum_system(world, workload) else 0,
            has_data=any(list_data_volumes(world, pod)),
            accepts=(DATA_LOSS,) if is_exempt else (),
            has_claim=any("persistentVolumeClaim" in e for e in pod.spec.rest.get("volumes") or ()),
            needs=tuple(sorted(named_services(world, pod, services) - set(app.services))),
        )
        annotations = workload.template.metadata.annotations | workload.obj.metadata.annotations
        described.append(app if is_graded else apply_annotations(app, annotations))
    notes += [reason("caches", apps=", ".join(caches))] if caches else []
    return described


def list_warnings(world: World) -> Iterator[Reason]:
    """Yield the mistakes that may not make any failure fail."""
    labels: dict[str, list[dict[str, str]]] = {}
    for workload in list_workloads(world.store):
        labels.setdefault(workload.namespace, []).extend(workload.label_sets)
    for budget in world.store.list(PodDisruptionBudget):
        candidates = labels.get(budget.metadata.namespace, ())
        if not any(matches_selector(budget.spec.selector, each) for each in candidates):
            yield reason("dead-budget", budget=budget.metadata.name)
    yield from _list_undeclared_ports(world)
    unsized = [
        workload.name
        for workload in apps.tested_workloads(world)
        for pod in workload.pods[:1]
        if pod.status.qos_class == "BestEffort"
    ]
    if unsized:
        yield reason("no-requests", apps=", ".join(unsized))


def _list_undeclared_ports(world: World) -> Iterator[Reason]:
    """An unknown image answers on any port, which would hide a wrong `targetPort`."""
    for key, workloads in apps.workloads_by_service(world).items():
        service = world.store.get(Service, key)
        assert service is not None
        for workload in workloads:
            containers = workload.template.spec.containers
            declared = {port.container_port for each in containers for port in each.ports}
            targets = {each.target_port for each in service.spec.ports}
            is_unknown = any(world.images.profile(each.image).is_assumed for each in containers)
            if is_unknown and declared and targets and declared.isdisjoint(targets):
                for port in sorted(each for each in targets if isinstance(each, int))[:1]:
                    name = service.metadata.name
                    yield reason("undeclared-port", service=name, port=port, app=workload.name)
