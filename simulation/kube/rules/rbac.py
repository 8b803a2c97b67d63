"""RBAC rule matching.

Follows plugin/pkg/auth/authorizer/rbac/rbac.go and component-helpers/auth/rbac/validation.
"""

import json
from collections.abc import Iterable, Iterator
from typing import Any

from simulation.kernel.records import Record

PolicyRule = dict[str, Any]
"""A rule as a role has it: apiGroups, resources, resourceNames, verbs, nonResourceURLs."""
ANY = "*"


class RequestAttributes(Record):
    """An action to authorize, on a resource or a non-resource URL."""

    verb: str
    group: str = ""
    resource: str = ""
    """The plural, with a part of the object behind a slash: "pods/log"."""
    namespace: str = ""
    """Empty for all, and for kinds without."""
    name: str = ""
    url: str = ""


def rule_allows(rule: PolicyRule, asked: RequestAttributes) -> bool:
    """Return whether one rule allows a request."""
    if not _has(rule, "verbs", asked.verb):
        return False
    if asked.url:
        return any(_is_below(each, asked.url) for each in rule.get("nonResourceURLs") or ())
    names = rule.get("resourceNames") or ()
    return (
        _has(rule, "apiGroups", asked.group)
        and _has_resource(rule, asked.resource)
        and (not names or asked.name in names)
    )


def _has(rule: PolicyRule, field: str, value: str) -> bool:
    given = rule.get(field) or ()
    return ANY in given or value in given


def _has_resource(rule: PolicyRule, resource: str) -> bool:
    _, slash, part = resource.partition("/")
    return _has(rule, "resources", resource) or (
        bool(slash) and f"{ANY}/{part}" in (rule.get("resources") or ())
    )


def _is_below(given: str, url: str) -> bool:
    return given in (ANY, url) or (given.endswith(ANY) and url.startswith(given[:-1]))


def break_down_rules(rules: Iterable[PolicyRule]) -> Iterator[tuple[PolicyRule, RequestAttributes]]:
    """Yield rules with one verb, resource and name each, along with the request that each allows."""
    for rule in rules:
        for verb in rule.get("verbs") or ():
            for url in rule.get("nonResourceURLs") or ():
                yield {"verbs": [verb], "nonResourceURLs": [url]}, RequestAttributes(verb, url=url)
            for group in rule.get("apiGroups") or ():
                for resource in rule.get("resources") or ():
                    for name in rule.get("resourceNames") or ("",):
                        one = {"verbs": [verb], "apiGroups": [group], "resources": [resource]}
                        named = {**one, "resourceNames": [name]} if name else one
                        yield named, RequestAttributes(verb, group, resource, name=name)


def find_uncovered_rules(held: list[PolicyRule], wanted: Iterable[PolicyRule]) -> list[str]:
    """Return the wanted permissions that the held rules don't cover, as the API server lists them."""
    missing: dict[str, list[str]] = {}
    for one, asked in break_down_rules(wanted):
        if not any(rule_allows(each, asked) for each in held):
            without = {key: value for key, value in one.items() if key != "verbs"}
            missing.setdefault(json.dumps(without), []).append(asked.verb)
    return sorted(_as_text({**json.loads(text), "verbs": verbs}) for text, verbs in missing.items())


TITLES = {
    "apiGroups": "APIGroups",
    "resources": "Resources",
    "nonResourceURLs": "NonResourceURLs",
    "resourceNames": "ResourceNames",
    "verbs": "Verbs",
}


def _as_text(rule: PolicyRule) -> str:
    parts = (
        f"{title}:[{' '.join(json.dumps(each) for each in rule[field])}]"
        for field, title in TITLES.items()
        if field in rule
    )
    return f"{{{', '.join(parts)}}}"
