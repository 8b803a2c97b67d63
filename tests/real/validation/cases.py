"""Chooses the changes to try on each manifest."""

import zlib
from collections.abc import Iterator
from typing import NamedTuple

from simulation.kernel.records import Json
from tests.real.validation.manifests import Named, bundled_manifests, example_manifests
from tests.real.validation.mutations import (
    Change,
    Vocabulary,
    collect_vocabulary,
    find_structs,
    struct_changes,
)

CHANGES_PER_BUNDLED_MANIFEST = 5
REPEATED_STRUCTS = ("Container", "ObjectMeta", "PersistentVolumeSpec", "PodSpec", "Volume")
"""Large structs that many examples have. Most changes to them are only tried once."""


class Case(NamedTuple):
    """A manifest and one change to it."""

    source: str
    base: Json
    change: Change = Change("keep")

    @property
    def name(self) -> str:
        return f"{self.source} {self.change}"

    @property
    def manifest(self) -> Json:
        return self.change.apply(self.base)


def generate_cases() -> list[Case]:
    """Return all changes to the examples, and a sample of the changes to the bundled manifests."""
    examples = example_manifests()
    vocabulary = collect_vocabulary(examples.values())
    bundled = sampled_cases(bundled_manifests(), vocabulary, CHANGES_PER_BUNDLED_MANIFEST)
    return [*exhaustive_cases(examples, vocabulary), *bundled]


def exhaustive_cases(manifests: Named, vocabulary: Vocabulary) -> Iterator[Case]:
    """Yield each manifest and its changes, except for changes that were tried in the same context."""
    tried = set()
    for source, base in manifests.items():
        yield Case(source, base)
        for struct, content, path in find_structs(base["kind"], base):
            for change in struct_changes(struct, content, path, vocabulary):
                field = change.path[len(path)]
                is_switch = change.value is True or field == "restartPolicy"
                context: object = content
                if change.path == ("metadata", "name") or not path:
                    context = (base["kind"], base.get("type"))
                elif struct in REPEATED_STRUCTS and not (is_switch and struct == "PodSpec"):
                    context = content.get(str(field)) if change.verb == "omit" else field in content
                key = (struct, str(change), str(context))
                if key not in tried:
                    tried.add(key)
                    yield Case(source, base, change)


def sampled_cases(manifests: Named, vocabulary: Vocabulary, count: int) -> Iterator[Case]:
    """Yield each manifest and a repeatable random sample of its changes."""
    for source, base in manifests.items():
        yield Case(source, base)
        cases = {
            f"{source} {change}".encode(): Case(source, base, change)
            for struct in find_structs(base["kind"], base)
            for change in struct_changes(*struct, vocabulary)
        }
        yield from (cases[name] for name in sorted(cases, key=zlib.crc32)[:count])
