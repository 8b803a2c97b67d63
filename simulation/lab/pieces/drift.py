"""Drift: what someone has changed in the cluster, but not in their file. What controllers change isn't drift."""

from collections.abc import Iterator
from copy import deepcopy
from typing import Any, NamedTuple

from simulation.formats.yaml_editor import Path, edit_documents, read_documents
from simulation.kernel.records import Json
from simulation.kube.api.defaults.objects import with_defaults
from simulation.kube.api.serialization.codec import DecodeError, from_json, to_json
from simulation.kube.objects.kinds import AnyObject, kind_of
from simulation.kube.world import World
from simulation.lab.inspect.download import list_user_objects
from simulation.lab.inspect.portable import to_portable
from simulation.lab.pieces.catalog import find_autoscaler
from simulation.lab.pieces.manifests import POD, Manifests, set_value, value_at

ONE_OFF_KINDS = ("Job", "Pod")
"""People start these to look around, and don't mean to keep them."""
HEAD = ("apiVersion", "kind", "metadata")


class Change(NamedTuple):
    """A field that differs. An empty path stands for the whole object."""

    identity: tuple[str, str]
    path: Path
    in_file: Any
    in_cluster: Any


def read_cluster(world: World) -> Manifests:
    """Return the cluster's own apps and settings as manifests."""
    objects = (each for each in list_user_objects(world) if kind_of(each) not in ONE_OFF_KINDS)
    return Manifests([_describe(world, each) for each in objects])


def list_drift(world: World, file: Manifests, cluster: Manifests) -> Iterator[Change]:
    """Yield what would have to change in a file for it to describe the cluster."""
    declared, live = file.by_identity(), cluster.by_identity()
    for identity in declared | live:
        ours, theirs = declared.get(identity), live.get(identity)
        if identity[0] in ONE_OFF_KINDS:
            continue
        if ours is None or theirs is None:
            yield Change(identity, (), ours, theirs)
            continue
        for path, old, new in _compare(_as_stored(world, ours), theirs, ()):
            is_scaled = path == ("spec", "replicas") and find_autoscaler(cluster, theirs)
            is_allocated = path[-1] == "nodePort" and old is None
            if not is_scaled and not is_allocated:
                yield Change(identity, path, old, new)


def save_drift(world: World, text: str) -> str:
    """Return a file that describes the cluster as it is. Raise LoadError if the file is invalid."""
    file = Manifests(read_documents(text))
    declared, before = file.by_identity(), deepcopy(file.by_identity())
    changes = list(list_drift(world, file, read_cluster(world)))
    for identity, path, _, value in changes:
        if not path and value is None:
            file.remove(declared.pop(identity))
        elif not path:
            declared[identity] = {key: value[key] for key in HEAD} | value
            file.documents.append(declared[identity])
        else:
            _write(declared[identity], path, value)
    for app in file.list_apps():
        if find_autoscaler(file, app):
            app["spec"].pop("replicas", None)
    for identity in {each.identity for each in changes} & declared.keys():
        _drop_defaults(world, declared[identity], before.get(identity))
    return edit_documents(text, file.documents)


def _describe(world: World, obj: AnyObject) -> Json:
    """A download leaves out two things that the next lab needs: a Secret's values and a pinned node."""
    content, whole = to_portable(world, obj)[0], to_json(obj, world.calendar)
    if node := value_at(whole, (*POD, "nodeName")):
        set_value(content, (*POD, "nodeName"), node)
    if content["kind"] == "Secret":
        set_value(content, ("stringData",), None)
        set_value(content, ("data",), whole.get("data"))
    if value_at(content, ("metadata", "namespace")) == "default":
        del content["metadata"]["namespace"]
    return content


def _as_stored(world: World, manifest: Json) -> Json:
    """Return a manifest with the API server's defaults and spelling, or as it is if the server would refuse it."""
    try:
        return _describe(world, with_defaults(from_json(deepcopy(manifest), world.calendar)))
    except DecodeError, KeyError:
        return manifest


def _compare(old: Any, new: Any, path: Path) -> Iterator[tuple[Path, Any, Any]]:
    if isinstance(old, dict) and isinstance(new, dict):
        for key in old | new:
            if path or key != "apiVersion":
                yield from _compare(old.get(key), new.get(key), (*path, key))
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for index, pair in enumerate(zip(old, new, strict=True)):
            yield from _compare(*pair, (*path, index))
    elif old != new:
        yield path, old, new


def _write(manifest: Json, path: Path, value: Any) -> None:
    """A default may be a list that the file doesn't have, and an item can't be set without its list."""
    lists = (path[:n] for n, step in enumerate(path) if isinstance(step, int))
    if all(isinstance(value_at(manifest, each), list) for each in lists):
        set_value(manifest, path, value)


def _drop_defaults(world: World, manifest: Json, before: Json | None) -> None:
    """Remove the new fields that the API server would fill in anyway."""
    stored = _as_stored(world, manifest)

    def visit(value: Any, old: Any) -> None:
        for key in range(len(value)) if isinstance(value, list) else list(value):
            known = value_at(old, (key,))
            if known is None and isinstance(key, str) and not (value is manifest and key in HEAD):
                entries = dict(value)
                del value[key]
                if _as_stored(world, manifest) == stored:
                    continue
                value.clear()
                value.update(entries)
            if isinstance(value[key], dict | list):
                visit(value[key], known)

    visit(manifest, before)
