"""The `manifest` table: the Deployments and Services that the terminal's files describe.

`File/NAME` is a YAML file, and `Folder/NAME` is what a kustomization builds. Their `objects` is null if they have
an error. `Applied` lists the live objects that `kubectl apply` has written, and `Live` has each Deployment's
memory request.
"""

from contextlib import suppress
from functools import lru_cache
from typing import Any

from simulation.formats.quantities import format_binary_si, parse_quantity
from simulation.formats.yaml_loader import LoadError, load_values
from simulation.kernel.budget import Budget, BudgetExceeded, use_budget
from simulation.kube.api.patches.managed_fields import LAST_APPLIED
from simulation.kube.objects.workload import Deployment
from simulation.kube.world import World
from simulation.kubectl.kustomize.build import KUSTOMIZATION_FILE_NAMES, build_kustomization
from simulation.projection.deltas import Row, Rows
from simulation.projection.limits import MANIFESTS_WORK_MAX, SUBJECT_ROWS_MAX
from simulation.projection.subjects.parts import shorten, truncate_list, user_objects
from simulation.shell.errors import CommandError

KINDS = ("Deployment", "Service")


def read(world: World) -> Rows:
    """Return a row for each manifest and each kustomization, and the row of applied objects."""
    applied_objects = (
        {"kind": kind, "ns": each.metadata.namespace, "name": each.metadata.name}
        for kind in KINDS
        for each in user_objects(world.store.list(kind))
        if LAST_APPLIED in each.metadata.annotations
    )
    live_requests = (
        {"ns": each.metadata.namespace, "name": each.metadata.name}
        | _memory(requests.written.get("memory") or format_binary_si(requests.memory))
        for each in user_objects(world.store.list(Deployment))
        for container in each.spec.template.spec.containers[:1]
        if (requests := container.resources.requests).memory is not None
    )
    files = [each for each in world.outside.files.items() if each[0].endswith((".yaml", ".yml"))]
    rows = _parse(tuple(files[:SUBJECT_ROWS_MAX]))
    return rows | {
        "Applied": {"objects": truncate_list(applied_objects)},
        "Live": {"objects": truncate_list(live_requests)},
    }


@lru_cache(maxsize=32)
def _parse(file_items: tuple[tuple[str, str], ...]) -> Rows:
    """Return the rows of as many files as the budget allows."""
    files, rows = dict(file_items), Rows()
    with suppress(BudgetExceeded), use_budget(Budget(MANIFESTS_WORK_MAX)):
        for path, text in file_items:
            folder, _, name = path.rpartition("/")
            is_folder = name in KUSTOMIZATION_FILE_NAMES
            try:
                manifest_text = build_kustomization(files, folder or ".")[0] if is_folder else text
                manifests = (
                    each for each in load_values(manifest_text) if _field(each, "kind") in KINDS
                )
                objects = truncate_list(map(_summarize, manifests))
            except CommandError, LoadError:
                objects = None
            rows[f"Folder/{folder}" if is_folder else f"File/{path}"] = {"objects": objects}
    return rows


def _summarize(manifest: Any) -> Row:
    """Return an object's main fields as text. A field that it doesn't set is empty."""

    def text(*path: str | int) -> str:
        value = _field(manifest, *path)
        return "" if value is None else shorten(str(value))

    container = ("spec", "template", "spec", "containers", 0)
    return {
        "kind": text("kind"),
        "ns": text("metadata", "namespace") or "default",
        "name": text("metadata", "name"),
        "replicas": text("spec", "replicas"),
        "image": text(*container, "image"),
        **_memory(text(*container, "resources", "requests", "memory")),
    }


def _memory(request: str) -> Row:
    try:
        return {"memory": shorten(request), "memory_bytes": float(parse_quantity(request))}
    except ValueError, ArithmeticError:
        return {}


def _field(value: Any, *path: str | int) -> Any:
    try:
        for step in path:
            value = value[step]
    except LookupError, TypeError:
        return None
    return value
