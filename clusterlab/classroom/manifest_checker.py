"""Checks a library manifest for the mistakes that don't depend on a cluster."""

from simulation.formats.yaml_loader import LoadError
from simulation.kernel.budget import BudgetExceeded, use_budget
from simulation.kube.api.schema.sizes import charge_for_size
from simulation.kube.api.schema.strict import strict_errors
from simulation.kube.api.serialization.conversion import is_served, to_storage_version
from simulation.kube.api.serialization.loader import Document, load_documents
from simulation.kube.api.serialization.string_data import merge_string_data
from simulation.kube.api.validation.objects import validate_object
from simulation.kube.objects.kinds import KINDS

Problem = tuple[int, str, str]


def check_manifest(name: str, text: str) -> list[Problem]:
    """Return a manifest's YAML error, or its unknown and invalid fields, in line order."""
    try:
        with use_budget():
            documents = load_documents(name, text)
            found = [problem for each in documents for problem in _check_document(each)]
    except LoadError as error:
        return [(error.problem.line, error.problem.text, "error")]
    except BudgetExceeded:
        return [(1, "The file is too complex to check. Split it into smaller files.", "error")]
    return sorted(found) if documents else [(1, "The file has no objects.", "warning")]


def _check_document(document: Document) -> list[Problem]:
    def at(path: str, text: str, severity: str = "error") -> Problem:
        return (document.problem(path, text).line, text, severity)

    kind, version = document.content.get("kind"), document.content.get("apiVersion")
    if not isinstance(kind, str) or not isinstance(version, str):
        return [at("", "A Kubernetes object needs an apiVersion and a kind.")]
    if kind not in KINDS:
        text = f'Unknown kind "{kind}". It only works if the lab has a CustomResourceDefinition for it.'
        return [at("kind", text, "warning")]
    if not is_served(kind, version):
        return [at("apiVersion", f"Use apiVersion {KINDS[kind].api_version} for a {kind}.")]
    charge_for_size(document.content, per_value=10, bytes_per_unit=10)
    content = to_storage_version(document.content)
    if wrong := strict_errors(kind, content):
        return [at(path, text) for path, text in wrong]
    invalid = validate_object(kind, merge_string_data(kind, content))
    return [at(path, text) for path, text in invalid]
