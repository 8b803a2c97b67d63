"""Determines each app's requirements: its quorum, its data and the Services that it depends on."""

from msgspec.structs import replace

from simulation.chaos import apps
from simulation.chaos.annotations import annotations_of, apply_annotations
from simulation.chaos.app_settings import AppSettings
from simulation.chaos.data_stores import DataVolume, is_cache
from simulation.chaos.quorum import is_quorum_system, majority_of
from simulation.chaos.report import DATA_LOSS, App, reason
from simulation.kernel.reasons import Reason
from simulation.kube.doubts import guessed_rps
from simulation.kube.objects.config import PersistentVolumeClaim
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.workload import Deployment
from simulation.kube.rules.volumes import claim_names
from simulation.kube.world import World
from simulation.lab.workloads import Workload


def add_needs(
    world: World,
    app_list: list[App],
    settings: dict[str, AppSettings],
    is_graded: bool,
    notes: list[Reason],
) -> list[App]:
    """Return the apps with their needs filled in. A graded test ignores annotations and follows its task's rules."""
    services = {each for app in app_list for each in app.services}
    caches, updated_apps = [], []
    for app in app_list:
        if pods := apps.pods_of(world, app.key):
            app = replace(app, guessed_rps=guessed_rps(world, pods[0]))
        workload = None if app.broken else apps.find_workload(world, app.key)
        if workload:
            app = _describe(world, app, workload, settings[app.key], services)
        if workload and not is_graded:
            if is_cache(world, workload.pods[0]):
                caches.append(app.name)
                app = replace(app, accepts=(DATA_LOSS,))
            app = _check_writers(app, workload, settings[app.key].data_volumes)
            app = apply_annotations(app, annotations_of(workload))
            app = replace(app, is_replaceable=bool(app.services) and not app.has_data)
            if workload.kind == "StatefulSet" and app.has_data and app.quorum < 2 <= app.ready:
                app = replace(app, first_pod=min(map(key_of, workload.pods)))
        updated_apps.append(app)
    if caches:
        notes.append(reason("caches", apps=", ".join(caches)))
    return updated_apps


def _describe(
    world: World, app: App, workload: Workload, settings: AppSettings, services: set[str]
) -> App:
    pod, desired_count = workload.pods[0], apps.wanted_pods(workload)
    referenced_services = {each.key for each in settings.needs}
    return replace(
        app,
        wanted=desired_count,
        quorum=majority_of(desired_count) if is_quorum_system(world, workload) else 0,
        has_data=bool(settings.data_volumes),
        has_claim=bool(claim_names(pod)),
        shared_disk=next(
            (e for e in shared_claims(workload) if is_single_node_claim(world, pod, e)), ""
        ),
        surges=isinstance(workload.obj, Deployment) and _surges(workload.obj),
        needs=tuple(sorted((referenced_services & services) - set(app.services))),
    )


def shared_claims(workload: Workload) -> list[str]:
    """Return the claims that every pod of a workload mounts."""
    volumes = workload.template.spec.rest.get("volumes") or ()
    return [claim["claimName"] for each in volumes if (claim := each.get("persistentVolumeClaim"))]


def is_single_node_claim(world: World, pod: Pod, name: str) -> bool:
    """Return whether a claim's access mode only lets one node use it."""
    claim = world.store.get(PersistentVolumeClaim, f"{pod.metadata.namespace}/{name}")
    return claim is not None and "Many" not in str(claim.spec.get("accessModes"))


def _check_writers(app: App, workload: Workload, volumes: list[DataVolume]) -> App:
    """Flag an app whose pods would open the same data directory at the same time.

    The lab's databases don't lock their files, so no failure would reveal this.
    """
    pod, shared_claim_names = workload.pods[0], shared_claims(workload)
    if "subPathExpr" in str([each.rest.get("volumeMounts") for each in pod.spec.containers]):
        return app
    for data in (each for each in volumes if each.has_one_writer):
        claim = (data.volume.get("persistentVolumeClaim") or {}).get("claimName")
        if claim in shared_claim_names and app.wanted > 1:
            return replace(app, broken=reason("shared-data", app=app.name, claim=claim))
        if claim in shared_claim_names and app.surges:
            return replace(app, overlaps_in=data.path)
    return app


def _surges(deployment: Deployment) -> bool:
    rolling = deployment.spec.strategy.rolling_update
    return rolling is not None and rolling.max_surge not in (0, "0%")
