"""Manifests that the API may well take: valid ones with a few fields changed, added or dropped.

What a field may hold is known from the API's own table and from what the documentation's examples put
there, so that most of what comes out passes the checks at the door, and lives on in a cluster.
"""

from collections import defaultdict
from functools import cache
from random import Random
from typing import Any, NamedTuple

import yaml

from simulation.kube.api.schema.known_fields import element_type, struct_fields
from tests.fuzz.lines import VALUES, texts

NUMBERS = (0, 1, 2, 3, 5, 10, 30, 80, 8080, 65535, 100_000, 2**31 - 1, 2**53, 2**63 - 1, -1)
QUANTITIES = (
    "0", "1", "2", "100m", "1m", "0.5", "64Mi", "128Mi", "1Gi", "100Gi", "1e3", "1E", "1n", "9223372036854775807",
    "1.5Gi", "12345678901234567890", "0.0001", "1Ki",
)  # fmt: skip
TEXTS = (
    "", "a", "web", "cart", "default", "nginx", "0", "1", "true", "*", "/", "/tmp/healthy", "-", "a.b/c", "a-b", "10%",
    "100%", "0%", "한글", "a b", "a\nb", "\u202e", "x" * 63, "$(A)", "{{.}}", "10.96.0.1", "10.0.0.1/8", "::1", "fe80::1/64",
)  # fmt: skip
WORDS = {
    "image": (
        "Nginx:1.27", "nginx:", "nginx", "nginx:1.27\n", "new image", "nginx:nope", "nginx:1.28", "busybox:1.36", "busybox",
        "localhost/web", "https://quay.io/web", "quay.io/Team/web:1", "x" * 300, "한글", "${IMAGE}", "nginx@sha256:12", "a/b/c:d",
        "registry.k8s.io/e2e-test-images/agnhost:2.40", "polinux/stress", "vish/stress", "shop.local/web:2", ":", "/", "@", "redis",
        "postgres:17", "shop.local/pay:1.0", "hello-world", "python:3.12",
    ),
    "command": (
        ["sh", "-c", "sleep 1"], ["sh", "-c", "exit 3"], ["sleep", "5"], ["sh"], ["false"], [""], ["sh", "-c", "'"], ["sh", "-c", ""],
        ["sh", "-c", "while true; do echo a; sleep 1; done"], ["sh", "-c", "echo a; sleep 0.01; exit 99999"], ["stress"], ["/bin/sh"],
        ["sh", "-c", "nc -lp 99999"], ["sleep", "infinity"], ["sleep", "9" * 20], ["echo"], ["sh", "-c", ";;;&&||"], ["\n"],
        ["sh", "-c", "touch /tmp/healthy; sleep 30; rm -f /tmp/healthy; sleep 600"], ["cat", "/tmp/healthy"], ["test", "-e"],
    ),
    "args": (
        ["--vm", "1", "--vm-bytes", "150M"], ["-cpus", "2"], ["-mem-total", "950Mi", "-mem-alloc-size", "x"], ["liveness"], ["pause"],
        ["--vm", "9" * 12, "--vm-bytes", "9" * 12 + "G"], ["netexec", "--http-port", "99999999"], [""], ["--"], ["-c", "exit 1"],
        ["--timeout", "1s", "--cpu", "99999999"], ["-mem-total", "1E99"],
    ),
    **dict.fromkeys(
        ("maxSurge", "maxUnavailable", "minAvailable"), (0, 1, "0%", "1%", "50%", "100%", "9" * 5_000 + "%", "+5%", 2**31 - 1)
    ),
    "nodeName": ("worker-1", "worker-2", "cp-1", "nobody", ""),
    "restartPolicy": ("Always", "Never", "OnFailure"),
    "schedule": ("* * * * *", "*/1 * * * *", "@hourly", "0 0 31 2 *", "0 0 30 2 *", "59 23 29 2 *", "@every 1s", "1-59/7 * * * mon-fri"),
    "timeZone": ("Asia/Seoul", "Etc/UTC", "Nowhere/Land", "Local"),
    "annotations": (
        {"deployment.kubernetes.io/revision": "x"}, {"deployment.kubernetes.io/revision": "9" * 30},
        {"deployment.kubernetes.io/desired-replicas": "-"}, {"deployment.kubernetes.io/max-replicas": "1e3"},
        {"kubernetes.io/config.mirror": "x"}, {"controller.kubernetes.io/pod-deletion-cost": "x"},
        {"controller.kubernetes.io/pod-deletion-cost": "99999999999999999999"}, {"kubernetes.io/change-cause": "\x1b"},
        {"deprecated.daemonset.template.generation": "x"}, {"kubectl.kubernetes.io/last-applied-configuration": "{"},
        {"kubectl.kubernetes.io/last-applied-configuration": "[]"}, {"deployment.kubernetes.io/revision-history": "1,,x"},
        {"nginx.ingress.kubernetes.io/rewrite-target": "/$9"}, {"nginx.ingress.kubernetes.io/use-regex": "true"},
        {"kubectl.kubernetes.io/default-container": "nobody"}, {"nginx.ingress.kubernetes.io/canary-weight": "x"},
    ),
    "path": ("/", "/a", "", "a", "/(.*", "/a(/|$)(.*)", "//", "/\u202e", "/a/../b", "/" + "a*" * 30),
}  # fmt: skip
"""What people write into some fields, and what is strange there and taken all the same."""


class Spot(NamedTuple):
    """A place of a manifest: where it lies, its name there, the structure it belongs to and its type."""

    holder: Any
    key: Any
    structure: str
    type: str


@cache
def documents() -> tuple[dict[str, Any], ...]:
    """Return every object of the documentation's examples."""
    found = [each for text in texts() for each in yaml.safe_load_all(text)]
    return tuple(each for each in found if each and each.get("kind") in struct_fields())


@cache
def seen() -> dict[tuple[str, str], list[Any]]:
    """Return what the examples write into each field of each structure."""
    found: dict[tuple[str, str], list[Any]] = defaultdict(list)
    for document in documents():
        for spot in spots(document, document["kind"]):
            if isinstance(spot.key, str):
                found[spot.structure, spot.key].append(spot.holder[spot.key])
    return found


def spots(value: Any, type: str) -> list[Spot]:
    """Return every place of a manifest whose type is known."""
    found: list[Spot] = []
    if isinstance(value, dict) and not type.startswith("{"):
        for name, its_type in struct_fields().get(type, {}).items():
            if name in value:
                found.append(Spot(value, name, type, its_type))
                found += spots(value[name], its_type)
    elif isinstance(value, dict):
        for name in value:
            found += spots(value[name], element_type(type))
    elif isinstance(value, list) and type.startswith("*"):
        for place, each in enumerate(value):
            found.append(Spot(value, place, type, element_type(type)))
            found += spots(each, element_type(type))
    return found


def change(random: Random, manifest: dict[str, Any], times: int) -> None:
    """Change some fields of a manifest, its kind and its name excepted."""
    for _ in range(times):
        places = [
            spot
            for spot in spots(manifest, str(manifest.get("kind")))
            if spot.key not in ("apiVersion", "kind") and spot.holder is not manifest
        ]
        if not places:
            return
        _change_one(random, random.choice(places))


def _change_one(random: Random, spot: Spot) -> None:
    chance, value = random.random(), spot.holder[spot.key]
    fields = struct_fields().get(spot.type, {})
    if isinstance(value, dict) and fields and chance < 0.7:
        name = random.choice(sorted(fields))
        value[name] = some(random, spot.type, name, fields[name])
    elif chance < 0.1:
        del spot.holder[spot.key]
    elif isinstance(value, list) and value and chance < 0.3:
        value.append(random.choice(value))
    else:
        spot.holder[spot.key] = some(random, spot.structure, str(spot.key), spot.type)


def some(random: Random, structure: str, name: str, type: str, depth: int = 0) -> Any:
    """Return what may stand in a field."""
    chance, known = random.random(), seen().get((structure, name))
    if name in WORDS and chance < 0.7:
        return random.choice(WORDS[name])
    if known and chance < 0.6:
        return random.choice(known)
    if chance > 0.97:
        return random.choice(VALUES)
    return _typed(random, type, depth)


def _typed(random: Random, type: str, depth: int) -> Any:
    if type.startswith("*"):
        return [_typed(random, element_type(type), depth + 1) for _ in range(random.randint(0, 2))]
    if type.startswith("{"):
        return {random.choice(TEXTS): _typed(random, element_type(type), depth + 1)}
    if type in ("i", "x") and (type == "i" or random.random() < 0.5):
        return random.choice(NUMBERS)
    if type == "q":
        return random.choice(QUANTITIES)
    if type == "b":
        return random.random() < 0.5
    fields = struct_fields().get(type, {})
    if not fields or depth > 3:
        return random.choice(TEXTS)
    names = random.sample(sorted(fields), min(len(fields), random.randint(1, 3)))
    return {name: some(random, type, name, fields[name], depth + 1) for name in names}
