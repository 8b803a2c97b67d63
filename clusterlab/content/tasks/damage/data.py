"""Compares data: volumes, what's in them and who uses them, and the settings in ConfigMaps and Secrets."""

from collections import Counter
from collections.abc import Iterator

from clusterlab.content.tasks.damage.findings import Damage, name_object
from clusterlab.content.tasks.damage.survey import App, Change, Survey
from simulation.chaos.configuration import mounts_of
from simulation.chaos.data_stores import is_temporary, list_data_volumes
from simulation.containers.apps.databases import sql_engine
from simulation.kube.controllers.statefulset.claims import template_name
from simulation.kube.objects.config import ConfigMap, PersistentVolumeClaim, Secret
from simulation.kube.objects.kinds import key_of, kind_of
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.pods import is_active
from simulation.kube.rules.volumes import claim_volume_name


def compare_data(change: Change) -> Iterator[Damage]:
    """Yield the data that's gone, out of use or in danger."""
    before, after = change.before, change.after
    volumes, kept = _map_volumes(before), _map_volumes(after)
    for app, successors in change.successors.items():
        if _list_claims(app, volumes):
            for each in successors:
                lost = _list_temporary_paths(after, each) - _list_temporary_paths(before, app)
                yield from (Damage("temporary", {"app": app.name, "path": e}) for e in sorted(lost))
    for claim, volume in volumes.items():
        if volume not in kept.values():
            yield Damage("data", _name(claim))
        elif _count_contents(before, volume) - _count_contents(after, volume):
            yield Damage("erased", _name(claim))
    for app, successors in change.successors.items():
        used = {kept.get(claim) for each in successors for claim in _list_claims(each, kept)}
        for claim in _list_claims(app, volumes) if successors else ():
            if volumes[claim] in kept.values() and volumes[claim] not in used:
                yield Damage("unmounted", {"app": app.name} | _name(claim))
    for claim in sorted(_find_shared_claims(after) - _find_shared_claims(before)):
        yield Damage("shared-data", _name(claim))
    yield from _find_deleted_settings(change)


def _name(claim: str) -> dict[str, str]:
    return {"claim": claim.removeprefix("default/")}


def _list_temporary_paths(survey: Survey, app: App) -> set[str]:
    """Return the data directories that don't outlast an app's pods."""
    pods = (each for each in app.live_pods if app.works)
    found = (each for pod in pods for each in list_data_volumes(survey.world, pod))
    return {each.path for each in found if is_temporary(each.volume)}


def _map_volumes(survey: Survey) -> dict[str, str]:
    """Return the volume of each bound claim, unless the claim is being deleted."""
    return {
        key_of(each): claim_volume_name(each)
        for each in survey.store.list(PersistentVolumeClaim)
        if claim_volume_name(each) and each.metadata.deletion_timestamp is None
    }


def _count_contents(survey: Survey, volume: str) -> Counter[tuple[str, ...]]:
    """Count a volume's files, and the rows of each database table in them."""
    world, contents = survey.world, Counter[tuple[str, ...]]()
    for files in (world.outside.written, *(each.written for each in world.machines.values())):
        for path, text in files.items():
            if f"/{volume}" not in path or text is None:
                continue
            contents[(path,)] = 1
            data = sql_engine.decode(text) if path.endswith(".json") else None
            for database, tables in data.databases.items() if data else ():
                contents.update({(path, database, name): len(e.rows) for name, e in tables.items()})
    return contents


def _list_claims(app: App, claims: dict[str, str]) -> list[str]:
    """Return those of some claims that an app's new pods would mount."""
    pod, spec = app.next_pod, app.workload.obj.spec
    mounted = (volume for each in pod.spec.containers for volume in mounts_of(pod, each).values())
    names = {(each.get("persistentVolumeClaim") or {}).get("claimName") for each in mounted}
    mounts = {m.get("name") for e in pod.spec.containers for m in e.rest.get("volumeMounts") or ()}
    own = mounts.intersection(map(template_name, getattr(spec, "volume_claim_templates", ())))
    prefixes = {f"{each}-{app.workload.name}" for each in own}
    return [
        key
        for key in claims
        for namespace, _, name in [key.partition("/")]
        if namespace == app.namespace and (name in names or name.rpartition("-")[0] in prefixes)
    ]


def _find_shared_claims(survey: Survey) -> set[str]:
    """Return the claims in which two database servers have the same directory."""
    writers = Counter(
        (f"{app.namespace}/{claim['claimName']}", _sub_paths(pod))
        for app in survey.apps.values()
        for pod in app.workload.pods
        if is_active(pod) and "persistentVolumeClaim" in str(pod.spec.rest.get("volumes"))
        for each in list_data_volumes(survey.world, pod)
        if each.has_one_writer and (claim := each.volume.get("persistentVolumeClaim"))
    )
    return {claim for (claim, _), count in writers.items() if count > 1}


def _sub_paths(pod: Pod) -> frozenset[str]:
    mounts = (m for each in pod.spec.containers for m in each.rest.get("volumeMounts") or ())
    paths = (pod.metadata.name if e.get("subPathExpr") else e.get("subPath") for e in mounts)
    return frozenset(filter(None, paths))


def _find_deleted_settings(change: Change) -> Iterator[Damage]:
    """Settings may move to another object. Whether their values still work shows when the pods are replaced."""
    after = change.after.store
    for obj in _list_settings(change.before):
        if after.get(kind_of(obj), key_of(obj)):
            continue
        others = [
            each.data
            for each in _list_settings(change.after)
            if each.metadata.namespace == obj.metadata.namespace
        ]
        if not all(any(k in e or v in e.values() for e in others) for k, v in obj.data.items()):
            yield Damage("deleted", {"object": name_object(kind_of(obj), key_of(obj))})


def _list_settings(survey: Survey) -> list[ConfigMap | Secret]:
    return [*survey.store.list(ConfigMap), *survey.store.list(Secret)]
