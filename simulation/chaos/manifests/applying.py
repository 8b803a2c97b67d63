"""Applies manifests to a lab, and reports an error at its line in the user's file."""

import json
import re

from simulation.chaos.manifests.objects import (
    BadInput,
    is_custom,
    kind_and_name_of,
    kind_of,
    mapping,
    new_object,
)
from simulation.kernel.records import Json
from simulation.kube.api.serialization.loader import Document
from simulation.kube.objects.config import Namespace
from simulation.kube.store.owners import CONTROLLER_KINDS
from simulation.scenarios.runner import Runner
from simulation.scenarios.script import ScriptError

DEFINITION = "CustomResourceDefinition"
APPLIED_FIRST = ("Namespace", DEFINITION)
OUTDATED = (
    "Check the kind's spelling and its apiVersion. Kubernetes has removed most beta versions."
)


def apply_manifests(runner: Runner, documents: list[Document], skipped: list[str]) -> None:
    """Apply objects in an order that works, and create their namespaces. Raise BadInput."""
    for document in sorted(documents, key=_rank):
        content = document.content
        namespace = mapping(content, "metadata").get("namespace")
        if namespace and runner.lab.world.store.get(Namespace, str(namespace)) is None:
            _apply(runner, new_object("v1", "Namespace", namespace))
        error = _apply(runner, content)
        is_unknown = "no matches for kind" in error and is_custom(content)
        # The lab has its own Gateway API, and supports fewer validation rules than a real cluster.
        if is_unknown or (error and kind_of(content) == DEFINITION):
            skipped.append(kind_and_name_of(content))
        elif error:
            error = error.replace("ensure CRDs are installed first", OUTDATED)
            raise BadInput(f"{document.file}:{_line_of(document, error)}: {error}")


def _rank(document: Document) -> tuple[bool, bool, bool]:
    """Return the sort key for applying an object.

    Namespaces and definitions go first, and workloads last. A Service with a fixed node port goes
    before any that would get one at random.
    """
    kind, spec = kind_of(document.content), document.content.get("spec")
    return (
        kind not in APPLIED_FIRST,
        kind in CONTROLLER_KINDS,
        kind != "Service" or "nodePort" not in str(spec),
    )


def _apply(runner: Runner, content: Json) -> str:
    """Apply one object, and return kubectl's error, if any."""
    verb = "create" if "generateName" in mapping(content, "metadata") else "apply"
    text = json.dumps(content, default=str, ensure_ascii=False)
    runner.lab.world.outside.files["manifest"] = text
    try:
        [(code, output)] = runner.run([f"kubectl {verb} -f manifest"])
        if code and "metadata.annotations: Too long" in output:
            [(code, output)] = runner.run(["kubectl create -f manifest"])
    except ScriptError as problem:
        return problem.text
    if content.get("kind") in APPLIED_FIRST:
        runner.run(["wait 1s"])
    # A note about a position in that temporary file would only mislead.
    lines = (each for each in output.splitlines()[1:] if not each.startswith("Note: manifest:"))
    return "\n".join(lines) if code else ""


def _line_of(document: Document, error: str) -> int:
    """Return the line of the deepest field that an error names. Go's decoder leaves out list indexes."""
    if "unmarshal" not in error:
        named = [path for path in document.places if "." in path and path in error]
        if named:
            return document.problem_at(max(named, key=len), error).line
    named = [
        path for path in document.places if "." in path and re.sub(r"\[\d+\]", "", path) in error
    ]
    if named:
        return document.problem_at(max(named, key=len), error).line
    return document.problem_at("", error).line
