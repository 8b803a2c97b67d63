"""Finds the manifests that the comparison starts from."""

import json
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

from simulation.formats.yaml_loader import LoadError
from simulation.kernel.records import Json
from simulation.kube.api.schema.strict import strict_errors
from simulation.kube.api.serialization.loader import load_documents
from simulation.kube.objects.kind_info import GATEWAY_GROUP
from simulation.kube.objects.kinds import KINDS

ROOT = Path(__file__).parents[3]
EXAMPLES = Path(__file__).with_name("examples.yaml")
FOLDERS = ("examples", "lessons", "simulation/scenarios", "tasks")
PLACEHOLDER = re.compile(r'\{[a-z_]+\}|___|"NAME"')
CLUSTER_REFERENCES = ("priority", "priorityClassName", "serviceAccount", "serviceAccountName")
"""A Pod's fields that admission checks against other objects."""

Named = dict[str, Json]


def example_manifests() -> Named:
    """Return the valid example of each kind and volume type."""
    return name_manifests(("example", each) for each in read_manifests(EXAMPLES.read_text()))


def bundled_manifests() -> Named:
    """Return the manifests in the project's files, except for templates and those that don't decode."""
    return name_manifests(
        (path.relative_to(ROOT).as_posix(), each)
        for folder in FOLDERS
        for path in sorted((ROOT / folder).rglob("*.yaml"))
        for each in read_manifests(path.read_text())
        if not PLACEHOLDER.search(json.dumps(each)) and not strict_errors(each["kind"], each)
    )


def read_manifests(text: str) -> Iterator[Json]:
    """Yield the built-in objects of a manifest file or a scenario."""
    with suppress(LoadError):
        for document in load_documents("", text) if "apiVersion" in text else ():
            if is_built_in(document.content):
                yield document.content
            elif isinstance(document.content.get("manifests"), str):
                yield from read_manifests(document.content["manifests"])


def is_built_in(content: Any) -> bool:
    """Return whether a real API server knows a manifest's kind without a definition."""
    info = KINDS.built_in.get(str(content.get("kind")))
    if info is None or info.group == GATEWAY_GROUP:
        return False
    return content.get("apiVersion") == info.api_version and "metadata" in content


def name_manifests(found: Iterable[tuple[str, Json]]) -> Named:
    """Name each distinct manifest after its source, and prepare it for an empty cluster."""
    distinct: dict[str, str] = {}
    for source, manifest in found:
        distinct.setdefault(json.dumps(_standalone(manifest), sort_keys=True), source)
    named: Named = {}
    for text, source in distinct.items():
        manifest = json.loads(text)
        name = f"{source}:{manifest['kind']}/{manifest['metadata'].get('name')}"
        named[f"{name}#{len(named)}" if name in named else name] = manifest
    return named


def _standalone(manifest: Json) -> Json:
    """Return a manifest without the fields that tie it to one cluster."""
    dropped = ("creationTimestamp", "generation", "namespace", "resourceVersion", "uid")
    result = without(manifest, "status") | {"metadata": without(manifest["metadata"], *dropped)}
    if manifest["kind"] == "Pod":
        result["spec"] = without(manifest.get("spec") or {}, *CLUSTER_REFERENCES)
    return result


def without(content: Json, *fields: str) -> Json:
    """Return a copy of a mapping without some fields."""
    return {field: value for field, value in content.items() if field not in fields}
