"""Removes the diagnoses from a query's answer, for a learner whose exercise is to find the cause."""

from simulation.kernel.records import Json

DIAGNOSES = {
    "object": ("network.empty", "network.served", "network.gateways", "calls.cause"),
    "page": ("failed_hop", "failed_call", "certificate.reason", "certificate.why"),
    "line": ("request",),
}
"""By query, the paths of the fields that say what's wrong. A path continues into each item of a list."""


def remove_diagnoses(ask: str, answer: Json) -> Json:
    """Return an answer that only has what a real cluster would show."""
    for path in DIAGNOSES.get(ask, ()):
        answer = _without(answer, path.split("."))
    return answer


def _without(value: Json, path: list[str]) -> Json:
    name, *rest = path
    kept = {key: each for key, each in value.items() if key != name}
    if rest and name in value:
        inner = value[name]
        if isinstance(inner, list):
            kept[name] = [_without(each, rest) for each in inner]
        else:
            kept[name] = inner and _without(inner, rest)
    return kept
