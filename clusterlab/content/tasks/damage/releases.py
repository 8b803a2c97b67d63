"""Compares the live objects of each Helm release with the manifests that Helm has stored for it."""

from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from clusterlab.content.tasks.damage.findings import Damage, name_object
from clusterlab.content.tasks.damage.survey import Change, Survey
from simulation.formats.quantities import parse_quantity
from simulation.formats.yaml_editor import read_documents
from simulation.formats.yaml_loader import LoadError
from simulation.helm.releases.storage import decode_release
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.objects.config import Secret
from simulation.kube.objects.kinds import KINDS
from simulation.lab.pieces.manifests import name_of, value_at


def find_drift(change: Change) -> Iterator[Damage]:
    """Yield the objects that were changed behind Helm's back."""
    if drift := list(_list_drift(change.after)):
        known = list(_list_drift(change.before))
        yield from (each for each in drift if each not in known)


def _list_drift(survey: Survey) -> Iterator[Damage]:
    secrets = (
        e for e in survey.store.list(Secret) if e.metadata.labels.get("status") == "deployed"
    )
    for release in filter(None, map(decode_release, secrets)):
        for wanted in _read_manifests(release.manifest):
            kind, name = wanted["kind"], name_of(wanted)
            namespace = value_at(wanted, ("metadata", "namespace")) or release.namespace
            key = f"{namespace}/{name}" if KINDS[kind].namespaced else name
            # The other comparisons know whether something has replaced a deleted object.
            if obj := survey.store.get(kind, key):
                live = to_json(obj, survey.world.calendar)
                params = {"object": name_object(kind, key), "release": release.name}
                for section in ("spec", "data"):
                    for field in _list_differences(wanted.get(section), live.get(section), section):
                        yield Damage("drifted", params | {"field": field})


def _read_manifests(text: str) -> list[Any]:
    """A learner can write a release's Secret by hand."""
    with suppress(LoadError):
        return [e for e in read_documents(text) if str(value_at(e, ("kind",))) in KINDS]
    return []


def _list_differences(wanted: Any, live: Any, path: str) -> Iterator[str]:
    """Yield the paths at which a live value isn't the manifest's. The API server adds defaults, and drops empty values."""
    if isinstance(wanted, dict):
        for key, each in wanted.items():
            yield from _list_differences(each, value_at(live, (key,)), f"{path}.{key}")
    elif isinstance(wanted, list):
        for place, each in enumerate(wanted):
            yield from _list_differences(each, value_at(live, (place,)), f"{path}[{place}]")
    elif wanted and str(wanted) != str(live) and not _is_same_amount(wanted, live):
        yield path


def _is_same_amount(wanted: Any, live: Any) -> bool:
    with suppress(ValueError):
        return parse_quantity(str(wanted)) == parse_quantity(str(live))
    return False
