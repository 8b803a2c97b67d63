"""Finds the apps in a lab, and checks that they work before any failure."""

from collections import Counter
from collections.abc import Iterator

from simulation.chaos.report import App, reason
from simulation.kernel.messages import Message
from simulation.kernel.reasons import Reason
from simulation.kube.kubelet.assumptions import assumptions_of
from simulation.kube.objects.autoscaling import HorizontalPodAutoscaler
from simulation.kube.objects.config import PersistentVolumeClaim
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service
from simulation.kube.rules import envoy_gateway
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.pods import is_active, is_ready
from simulation.kube.rules.volumes import claim_names
from simulation.kube.store.owners import CONTROLLER_KINDS
from simulation.kube.world import World
from simulation.lab.setup.initial_world import OPENS_AT
from simulation.lab.workloads import LabelIndex, Workload, list_workloads
from simulation.projection.dirty_set import DirtySet
from simulation.projection.problems.problem import BAD, app_ref
from simulation.projection.problems.table import ProblemTable

MISSING_ADDON_PROBLEMS = (
    "problem-class-other",
    "problem-gateway-class",
    "problem-gateway-no-class",
    "problem-gateway-missing",
    "problem-listener-invalid",
    "problem-tls-missing",
    "problem-autoscaler-metrics",
)
"""Problems that may not occur in the app's real cluster, because an add-on there provides what's missing."""
SYMPTOMS = ("chaos-already-failing", "chaos-never-ready", "problem-rollout-stuck")
"""Reasons that report a symptom but not its cause."""
COMMON_IMAGE_ASSUMPTIONS = (
    "image-assumed-present",
    "image-assumed-running",
)
"""Assumptions that aren't listed individually, because a single note covers all unknown images."""


def is_live(world: World, pod: Pod | None) -> bool:
    """Return whether a pod is ready and its node is up. The API status lags behind a node failure."""
    return pod is not None and is_ready(pod) and is_active(pod) and world.is_up(pod.spec.node_name)


def find_workload(world: World, key: str) -> Workload | None:
    """Return the current workload for an app's key, or None if it no longer exists."""
    is_workload = key.count("/") == 2 and app_ref(key)[0] in CONTROLLER_KINDS
    obj = world.store.get(*app_ref(key)) if is_workload else None
    return None if obj is None else Workload(world.store, obj)  # type: ignore[arg-type]


def pods_of(world: World, key: str) -> list[Pod]:
    """Return all of an app's pods."""
    workload = find_workload(world, key)
    return workload.pods if workload else []


def has_local_claim(world: World, pod: Pod) -> bool:
    """Return whether a pod's data is on its node's own disk."""
    keys = (f"{pod.metadata.namespace}/{each}" for each in claim_names(pod))
    claims = (world.store.get(PersistentVolumeClaim, each) for each in keys)
    return any(each and each.spec.get("storageClassName") == "standard" for each in claims)


def wanted_pods(workload: Workload) -> int:
    """Return how many pods a workload should have."""
    scheduled = getattr(workload.obj.status, "desired_number_scheduled", 1)
    return getattr(workload.obj.spec, "replicas", scheduled)


def describe_deployment(world: World, key: str) -> App:
    """Build an App for a Deployment, even if the Deployment isn't under test."""
    app, name = key.replace("/", "/Deployment/"), key.partition("/")[2]
    return App(app, name, sum(is_live(world, each) for each in pods_of(world, app)))


def find_autoscaler(world: World, workload: Workload) -> HorizontalPodAutoscaler | None:
    """Return the autoscaler that sets a workload's replicas."""
    for each in world.store.list(HorizontalPodAutoscaler):
        target = each.spec.scale_target_ref
        if f"{each.metadata.namespace}/{target.kind}/{target.name}" == workload.key:
            return each
    return None


def user_workloads(world: World) -> list[Workload]:
    """Return the non-system workloads. Envoy Gateway's workloads are included, because users can scale them."""
    return [
        each
        for each in list_workloads(world.store)
        if each.namespace not in SYSTEM_NAMESPACES
        or each.namespace == envoy_gateway.NAMESPACE
        or (each.kind != "Pod" and (each.obj.metadata.creation_timestamp or 0) >= OPENS_AT)
    ]


def is_batch(workload: Workload) -> bool:
    """Return whether a workload's pods are meant to finish."""
    return workload.template.spec.restart_policy in ("Never", "OnFailure")


def tested_workloads(world: World) -> list[Workload]:
    """Return the workloads that are meant to keep running."""
    return [each for each in user_workloads(world) if not is_batch(each) and wanted_pods(each)]


def workloads_by_service(world: World) -> dict[str, list[Workload]]:
    """Return the tested workloads that each Service selects."""
    index = LabelIndex(tested_workloads(world))
    return {
        key_of(each): index.select(each.metadata.namespace, each.spec.selector)
        for each in world.store.list(Service)
        if each.spec.selector
    }


def read_problems(world: World) -> Iterator[tuple[str, Reason, bool]]:
    """Yield the app or object of each problem in the lab, its explanation, and whether it's an error."""
    user_owned = {each.key for each in user_workloads(world) if each.namespace in SYSTEM_NAMESPACES}
    for row in ProblemTable().read(world, DirtySet(is_all=True)).values():
        namespace, _, name = row["object"]["key"].rpartition("/")
        if namespace and (namespace not in SYSTEM_NAMESPACES or row["app"] in user_owned):
            key = row["app"] or f"{namespace}/{row['object']['kind']}/{name}"
            yield key, Reason(**row["reason"]), row["level"] == BAD


def find_apps(world: World, notes: list[Reason], only_serving_counts: bool = False) -> list[App]:
    """Return the apps to test. A broken route with no workload behind it is listed as an app too.

    With `only_serving_counts`, an app that serves every request counts as healthy despite problems such
    as a Pending pod.
    """
    workloads = {each.key: each for each in tested_workloads(world)}
    errors: dict[str, Reason] = {}
    hints: dict[str, Reason] = {}
    for key, problem, is_error in read_problems(world):
        # A route without pods is only a warning while it has no traffic.
        if problem.key == "problem-no-replicas" or (
            is_error and problem.key not in MISSING_ADDON_PROBLEMS
        ):
            errors.setdefault(key, problem)
        else:
            notes.append(problem)
            if is_serious(problem):
                hints[key] = problem
    services: dict[str, list[str]] = {key: [] for key in workloads}
    for service, selected in workloads_by_service(world).items():
        for each in selected:
            services[each.key].append(service)
    busy_routes = {
        name: each for name, each in sorted(world.traffic.state.routes.items()) if each.rps
    }
    names, apps = _short_names([*workloads | errors]), []
    for key, workload in workloads.items():
        routes = tuple(name for name, each in busy_routes.items() if each.service in services[key])
        ready = sum(is_live(world, pod) for pod in workload.pods)
        error, failing_route = errors.pop(key, None), _find_failing_route(world, routes)
        is_serving = only_serving_counts and ready and not failing_route
        broken_reason = None if is_serving else error or failing_route
        if not broken_reason and not ready:
            broken_reason = reason("never-ready", app=names[key])
        if broken_reason:
            hint = hints.get(key) if broken_reason.key in SYMPTOMS else None
            broken_reason = _find_spec_mistake(workload) or hint or broken_reason
        apps.append(App(key, names[key], ready, tuple(services[key]), routes, broken_reason))
    apps += [App(key, names[key], broken=problem) for key, problem in errors.items()]
    # Any other problem is a better explanation than a route that fails.
    if not any(each.broken for each in apps):
        route_errors = {name: _find_failing_route(world, (name,)) for name in busy_routes}
        apps += [
            App(f"/Route/{name}", name, broken=cause)
            for name, cause in route_errors.items()
            if cause
        ]
    return sorted(
        apps, key=lambda app: (-sum(busy_routes[name].rps for name in app.routes), app.name)
    )


def is_serious(problem: Reason) -> bool:
    """Return whether one of the lab's warnings is enough to keep an app from working."""
    return problem.key == "problem-init-waiting" or (
        problem.key.startswith("problem-") and "-port" in problem.key
    )


def _find_spec_mistake(workload: Workload) -> Reason | None:
    if getattr(workload.obj.spec, "paused", False) and not workload.pods:
        return reason("paused-rollout", app=workload.name)
    limits = (each.resources.limits.memory for each in workload.template.spec.containers)
    if any(limit and limit < 100_000 for limit in limits):
        return reason("tiny-memory", app=workload.name)
    return None


def _find_failing_route(world: World, routes: tuple[str, ...]) -> Reason | None:
    for name in routes:
        route = world.traffic.state.routes[name]
        if route.rates.failed.get("overloaded"):
            return reason("already-overloaded", route=name, rps=route.rps)
        if any(route.rates.failed.values()):
            return reason("already-failing", route=name)
    return None


def _short_names(keys: list[str]) -> dict[str, str]:
    names = {key: key.rpartition("/")[2] for key in keys}
    counts = Counter(names.values())
    return {key: name if counts[name] == 1 else key for key, name in names.items()}


def list_assumptions(world: World) -> list[Message]:
    """Return what the lab assumed about images, commands and probes that it doesn't know."""
    assumptions: dict[str, Message] = {}
    for workload in tested_workloads(world):
        run = next(filter(None, map(world.kubelets.run_of, workload.pods)), None)
        if not run:
            continue
        for container in run.all_containers():
            assumptions |= {each.text: each for each in assumptions_of(world, run, container)}
    return [each for each in assumptions.values() if each.key not in COMMON_IMAGE_ASSUMPTIONS]
