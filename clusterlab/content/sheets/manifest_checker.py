"""Checks a library manifest for the mistakes that don't depend on a cluster."""

from django.utils.translation import gettext

from clusterlab.content.problems import Problem, warning
from clusterlab.content.sheets.engine_errors import translate_error
from simulation.formats.yaml_loader import LoadError
from simulation.kernel.budget import BudgetExceeded, use_budget
from simulation.kube.api.schema.sizes import charge_for_size
from simulation.kube.api.schema.strict import strict_errors
from simulation.kube.api.serialization.conversion import is_served, to_storage_version
from simulation.kube.api.serialization.loader import Document, load_documents
from simulation.kube.api.serialization.string_data import merge_string_data
from simulation.kube.api.validation.objects import validate_object
from simulation.kube.objects.kinds import KINDS


def check_manifest(name: str, text: str) -> list[Problem]:
    """Return a manifest's YAML error, or its unknown and invalid fields, in line order."""
    try:
        with use_budget():
            documents = load_documents(name, text)
            found = [problem for each in documents for problem in _check_document(each)]
    except LoadError as error:
        return [Problem("", error.problem.line, translate_error(error.problem.text))]
    except BudgetExceeded:
        return [warning(1, gettext("The file is too large to check. Split it into smaller files."))]
    return sorted(found) if documents else [warning(1, gettext("The file is empty."))]


def _check_document(document: Document) -> list[Problem]:
    def at(path: str, text: str) -> Problem:
        return Problem("", document.problem_at(path, text).line, text)

    kind, version = document.content.get("kind"), document.content.get("apiVersion")
    if not isinstance(kind, str) or not isinstance(version, str):
        return [at("", gettext("A Kubernetes object needs an apiVersion and a kind."))]
    if kind not in KINDS:
        text = gettext(
            "Unknown kind. It only works if the lab has a CustomResourceDefinition for it."
        )
        return [warning(at("kind", text).line, text)]
    if not is_served(kind, version):
        text = gettext("For this kind, use apiVersion: %(version)s")
        return [at("apiVersion", text % {"version": KINDS[kind].api_version})]
    charge_for_size(document.content, per_value=10, bytes_per_unit=10)
    content = to_storage_version(document.content)
    if wrong := strict_errors(kind, content):
        return [at(path, text) for path, text in wrong]
    invalid = validate_object(kind, merge_string_data(kind, content))
    return [at(path, text) for path, text in invalid]
