"""Describers for roles and role bindings.

Follows describeRole and describeRoleBinding in staging/src/k8s.io/kubectl/pkg/describe/describe.go: one line
for each resource, with all verbs allowed on it.
"""

from collections.abc import Iterable

from simulation.kube.world import World
from simulation.kubectl.describe.tabwriter import Json, Lines, format_annotations, format_labels

Place = tuple[str, str, str, str]
"""A group, a resource of it, the name of an object; or an address that is no resource."""


def _headed(stored: Json) -> Lines:
    meta = stored["metadata"]
    return [
        f"Name:\t{meta['name']}",
        *format_labels("Labels", meta.get("labels")),
        *format_annotations("Annotations", meta.get("annotations")),
    ]


def describe_role(world: World, stored: Json) -> Lines:
    """Describe a Role or a ClusterRole."""
    return [
        *_headed(stored),
        "PolicyRule:",
        "  Resources\tNon-Resource URLs\tResource Names\tVerbs",
        "  ---------\t-----------------\t--------------\t-----",
        *("  " + "\t".join(cells) for cells in policy_rule_rows(stored.get("rules") or ())),
    ]


def policy_rule_rows(rules: Iterable[Json]) -> list[Lines]:
    """Return table rows for policy rules: resource, non-resource URL, resource name and verbs.

    As in kubectl, rules for the same resource are merged into one row, but each rule for a URL gets its own.
    """
    of_resources: dict[Place, list[str]] = {}
    allowed: list[tuple[Place, list[str]]] = []
    for rule in rules:
        given = list(rule.get("verbs") or ())
        for place in _places(rule):
            if place[3]:
                allowed.append((place, given))
                continue
            verbs = of_resources.setdefault(place, [])
            verbs += [each for each in given if each not in verbs]
    allowed += of_resources.items()
    return [
        [_combined(place), f"[{place[3]}]", f"[{place[2]}]", f"[{' '.join(verbs)}]"]
        for place, verbs in sorted(allowed, key=lambda each: _as_text(*each))
    ]


def _as_text(place: Place, verbs: list[str]) -> str:
    """Return what kubectl sorts rules by: the whole rule as Go prints it, its verbs first."""
    group, resource, name, url = place
    return f"[{' '.join(verbs)}],[{group}],[{resource}],[{name}],[{url}]"


def _places(rule: Json) -> list[Place]:
    found: list[Place] = [
        (group, resource, name, "")
        for group in rule.get("apiGroups") or ()
        for resource in rule.get("resources") or ()
        for name in rule.get("resourceNames") or ("",)
    ]
    return found + [("", "", "", url) for url in rule.get("nonResourceURLs") or ()]


def _combined(place: Place) -> str:
    group, resource, *_ = place
    name, slash, inner = resource.partition("/")
    return f"{name}.{group}{slash}{inner}" if group else resource


def describe_role_binding(world: World, stored: Json) -> Lines:
    """Describe a RoleBinding or a ClusterRoleBinding."""
    given = stored.get("roleRef") or {}
    return [
        *_headed(stored),
        "Role:",
        f"  Kind:\t{given.get('kind', '')}",
        f"  Name:\t{given.get('name', '')}",
        "Subjects:",
        "  Kind\tName\tNamespace",
        "  ----\t----\t---------",
        *(
            f"  {each.get('kind', '')}\t{each.get('name', '')}\t{each.get('namespace', '')}"
            for each in stored.get("subjects") or ()
        ),
    ]
