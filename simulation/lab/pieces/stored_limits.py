"""Gives a stored shop's file the CPU limits that `lab/shop_limits.py` gives its running objects."""

from contextlib import suppress

from simulation.formats import quantities
from simulation.formats.yaml_editor import edit_documents, read_documents
from simulation.formats.yaml_loader import LoadError
from simulation.kube.rules.shop_limit import limit_for
from simulation.lab.pieces.manifests import POD, Manifests, set_value, value_at


def limit_manifests(text: str) -> str:
    """Return some manifests with a CPU limit on the shop's Deployments. Invalid YAML stays as it is."""
    with suppress(LoadError, RecursionError):
        file, is_changed = Manifests(read_documents(text)), False
        for _, app in file.locate():
            containers = value_at(app, (*POD, "containers"))
            if app.get("kind") == "Deployment" and isinstance(containers, list):
                for each in containers:
                    is_changed |= _limit_manifest(each)
        return edit_documents(text, file.documents) if is_changed else text
    return text


def _limit_manifest(container: object) -> bool:
    request = value_at(container, ("resources", "requests", "cpu"))
    limits = value_at(container, ("resources", "limits")) or {}
    if not isinstance(limits, dict) or "cpu" in limits:
        return False
    try:
        limit = limit_for(
            str(value_at(container, ("image",))), quantities.milli_value(str(request))
        )
    except ValueError:
        return False
    if limit:
        set_value(container, ("resources", "limits", "cpu"), f"{limit}m")
    return bool(limit)
