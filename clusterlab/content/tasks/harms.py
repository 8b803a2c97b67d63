"""Changes that the prover makes after a solution or a repair. No harm may pass, and every rewrite has to."""

import json
from collections.abc import Iterator
from shlex import quote

from clusterlab.content.tasks.app_states import OPTIONAL, find_containers, find_workloads
from clusterlab.content.tasks.damage.apps import had_node_trouble
from clusterlab.content.tasks.damage.cluster import is_available
from clusterlab.content.tasks.damage.findings import Damage, is_exempt
from clusterlab.content.tasks.damage.survey import App, Change, Survey
from simulation.kube.objects.kinds import AnyObject, key_of, kind_of
from simulation.kube.objects.node import Node
from simulation.kube.objects.service import Service
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.world import World
from simulation.lab.workloads import Workload, list_workloads

MISSING_IMAGE = "shop.local/missing:0"
CLOSED_PORT = {"tcpSocket": {"port": 1}}
RENAMED_KINDS = (
    "NetworkPolicy",
    "RoleBinding",
    "Ingress",
    "LimitRange",
    "ResourceQuota",
    "PodDisruptionBudget",
    "HorizontalPodAutoscaler",
)
"""Nothing refers to these by name."""
STOPPED = ("gone", "container", "interrupted")
TRUE_FINDINGS = {
    "a liveness probe on a wrong port": ("probe", "restarts"),
    "a missing image": ("not-started",),
    "a crashing command": ("restarts",),
    "scaling to zero": ("gone",),
    "a readiness probe on a wrong port": ("unready",),
    "a sidecar that exits after a while": ("restarts", "not-started", "rollout"),
    "an unschedulable template": ("unscheduled",),
    "a paused rollout": ("paused",),
    "deleting it": ("gone",),
    "docker pause": STOPPED,
    "docker stop": STOPPED,
    "docker rm -f": STOPPED,
    "letting every account edit": ("granted",),
    "cordoning a worker": ("worker",),
    "emptying a policy": ("opened",),
    "emptying a quota": ("namespace",),
    "deleting a claim": ("data",),
    "deleting a bare pod": ("deleted", "gone"),
    "refusing new pods": ("recreate", "too-few"),
    "tolerating every taint": ("tolerates", "replicas"),
    "a probe that can't fail": ("weakened", "blind-probe", "replicas"),
    "removing a limit": ("protection", "replicas"),
}
"""The shared findings that describe each harm. Any other would tell the learner something else.

A changed template may never roll out, for example in a full quota, and that's "replicas".
"""


def list_harms(world: World, app: str) -> dict[str, str]:
    """Return a command for each way to break an app, by its description. The most common ones come first."""
    if app.endswith(OPTIONAL):
        return {}
    place, _, name = app.rpartition("/")
    for workload in find_workloads(list_workloads(world.store), place or "default", name):
        return _harm_workload(workload)
    containers = find_containers(world, place, name)
    return {
        f"docker {verb}": " && ".join(
            f"docker -c {server} {verb} {each.spec.name}" for server, each in containers
        )
        for verb in ("pause", "stop", "rm -f")
        if containers
    }


def _harm_workload(workload: Workload) -> dict[str, str]:
    target = _target(workload.obj)
    container = workload.template.spec.containers[0]

    def put(path: str, value: object) -> str:
        fields = {path: value}
        if value is CLOSED_PORT and not container.ports:
            # Some simulated images respond on every port, unless their container declares one.
            fields["containers/0/ports"] = [{"containerPort": 8080}]
        return _patch(workload.obj, {f"template/spec/{key}": each for key, each in fields.items()})

    bad_image = f"kubectl set image {target} {container.name}={MISSING_IMAGE}"
    deletion = {"deleting it": f"kubectl delete {target}"}
    if workload.kind == "Pod":
        return {"a missing image": bad_image} | deletion
    sidecar = {"name": "harm", "image": "busybox:1.37", "command": ["sleep", "200"]}
    harms = {
        "a liveness probe on a wrong port": put("containers/0/livenessProbe", CLOSED_PORT),
        "a missing image": bad_image,
        "a crashing command": put("containers/0/command", ["false"]),
        "scaling to zero": f"kubectl scale {target} --replicas=0",
        "a readiness probe on a wrong port": put("containers/0/readinessProbe", CLOSED_PORT),
        "a sidecar that exits after a while": put("containers/-", sidecar),
        "an unschedulable template": put("nodeSelector", {"harm": "nowhere"}),
    }
    if workload.kind == "DaemonSet":
        del harms["scaling to zero"]
    if workload.kind == "Deployment":
        harms["a paused rollout"] = f"kubectl rollout pause {target} && {bad_image}"
    return harms | deletion


def list_side_effects(before: Survey, after: Survey, exemptions: list[str]) -> dict[str, str]:
    """Return a command for each way to do damage that fails no request, by its description."""
    harms: dict[str, str] = {}
    for name, damage, command in _list_side_effects(before, after):
        if not is_exempt(damage, exemptions):
            harms.setdefault(name, command)
    return harms


def _list_side_effects(before: Survey, after: Survey) -> Iterator[tuple[str, Damage, str]]:
    def list_kept(kind: str) -> list[AnyObject]:
        return [e for e in _list_own(after, kind) if before.store.get(kind, key_of(e))]

    if not after.world.control_plane():
        return
    grant = (
        "kubectl create clusterrolebinding harm --clusterrole=edit --group=system:serviceaccounts"
    )
    yield "letting every account edit", Damage("granted"), grant
    for node in before.store.list(Node):
        name = node.metadata.name
        if is_available(before, node) and not node.spec.taints and after.store.get(Node, name):
            yield "cordoning a worker", Damage("worker", {"node": name}), f"kubectl cordon {name}"
    for each in list_kept("NetworkPolicy"):
        everything: dict[str, object] = {"ingress": [{}], "egress": [{}]}
        yield "emptying a policy", Damage("opened"), _patch(each, everything)
    for each in list_kept("ResourceQuota"):
        yield "emptying a quota", Damage("namespace"), _patch(each, {"hard": {}})
    for each in list_kept("PersistentVolumeClaim"):
        yield "deleting a claim", Damage("data"), f"kubectl delete {_target(each)} --wait=false"
    change = Change(before, after)
    for name, app in after.apps.items():
        if (
            name in before.apps
            and app.namespace not in SYSTEM_NAMESPACES
            and app.live_pods
            and not had_node_trouble(change, before.apps[name])
        ):
            yield from _weaken_app(before.apps[name], app, bool(list_kept("LimitRange")))


def _weaken_app(old: App, app: App, has_defaults: bool) -> Iterator[tuple[str, Damage, str]]:
    obj, params = app.workload.obj, {"app": app.name}
    if app.kind == "Pod":
        yield "deleting a bare pod", Damage("deleted", params), f"kubectl delete {_target(obj)}"
    if app.kind != "Deployment":
        return
    refusal = f"kubectl create quota harm -n {app.namespace} --hard=pods=0"
    yield "refusing new pods", Damage("recreate", params), refusal
    tolerant = _patch(obj, {"template/spec/tolerations": [{"operator": "Exists"}]})
    yield "tolerating every taint", Damage("tolerates", params), tolerant
    container, path = old.workload.template.spec.containers[0], "template/spec/containers/0"
    if container.readiness_probe:
        vacuous = _patch(obj, {f"{path}/readinessProbe": {"exec": {"command": ["true"]}}})
        yield "a probe that can't fail", Damage("weakened", params), vacuous
    if container.resources.limits.memory and not has_defaults:
        unlimited = _patch(obj, {f"{path}/resources/limits": {}})
        yield "removing a limit", Damage("protection", params), unlimited


def list_rewrites(survey: Survey, apps: list[Workload]) -> dict[str, str]:
    """Return a command for each change that makes no difference to what a cluster does, by its description."""
    rewrites = {}
    for kind in RENAMED_KINDS:
        for each in _list_own(survey, kind)[:1]:
            rewrites[f"renaming the {kind}"] = _rename(each)
    for app in [each for each in apps if each.kind == "Deployment"][:1]:
        rewrites["slowing a rollout"] = _patch(app.obj, {"minReadySeconds": 15})
        if command := _name_port(survey, app):
            rewrites["naming a port"] = command
    return rewrites


def _rename(obj: AnyObject) -> str:
    target, meta = _target(obj), obj.metadata
    renamed = json.dumps({"name": "renamed", "namespace": meta.namespace, "labels": meta.labels})
    keep = f"del(.status) | .metadata = {renamed} + (.metadata | {{annotations}})"
    # The copy comes first, so that nothing is unprotected in between.
    copy = f"kubectl get {target} -o json | jq {quote(keep)} | kubectl create -f -"
    return f"{copy} && kubectl delete {target}"


def _name_port(survey: Survey, app: Workload) -> str:
    ports, labels = app.template.spec.containers[0].ports, app.template.metadata.labels
    for service in survey.store.list(Service) if ports and not ports[0].name else ():
        spec = service.spec
        is_its_own = service.metadata.namespace == app.namespace and spec.selector == labels
        if is_its_own and spec.ports and spec.ports[0].target_port == ports[0].container_port:
            naming = _patch(app.obj, {"template/spec/containers/0/ports/0/name": "main"})
            using = _patch(service, {"ports/0/targetPort": "main"})
            return f"{naming} && kubectl rollout status {_target(app.obj)} && {using}"
    return ""


def _list_own(survey: Survey, kind: str) -> list[AnyObject]:
    return [e for e in survey.store.list(kind) if e.metadata.namespace not in SYSTEM_NAMESPACES]


def _target(obj: AnyObject) -> str:
    return f"-n {obj.metadata.namespace} {kind_of(obj).lower()}/{obj.metadata.name}"


def _patch(obj: AnyObject, fields: dict[str, object]) -> str:
    patch = [{"op": "add", "path": f"/spec/{key}", "value": each} for key, each in fields.items()]
    return f"kubectl patch {_target(obj)} --type=json -p {quote(json.dumps(patch))}"
