"""Scenario catalog: the clusters that a lab can start from."""

import re
from functools import cache, lru_cache
from pathlib import Path
from typing import Any

import yaml

from simulation.formats import scenario_yaml

FOLDER = Path(__file__).parent
DEFAULT = "default"
LARGE = "large"
REAL_TIME = ("rollout",)
"""Scenarios that start at 1× speed, because Auto speed would skip the behavior that they demonstrate."""
SIZES = (100, 300, 1_000)
"""The worker counts that a user can choose for the large cluster."""
LARGEST = 5_000
"""The largest cluster that Kubernetes supports. It needs a powerful machine to simulate."""


def names() -> list[str]:
    """Return the names of all scenarios."""
    return list(_read_names())


@cache
def _read_names() -> list[str]:
    return sorted(path.stem for path in FOLDER.glob("*.yaml"))


@cache
def content_of(name: str) -> str:
    """Return a scenario's YAML, applied over its base if it has `extends`. Raise KeyError if it's unknown."""
    if name not in names():
        raise KeyError(name)
    text = (FOLDER / f"{name}.yaml").read_text(encoding="utf-8")
    base = re.search(r"^extends: (\S+)$", text, re.MULTILINE)
    return text if base is None else with_overlay(content_of(base[1]), text)


@cache
def free_lab_content(name: str) -> str:
    """Return a scenario's YAML for a sandbox lab or a script. Unlike lessons, these have load balancers enabled."""
    content = content_of(name)
    is_cluster = "controlPlane" in content
    return with_overlay(content, "settings: {load_balancers: true}") if is_cluster else content


@lru_cache(maxsize=16)
def with_control_plane(content: str, count: int) -> str:
    """Return a scenario with `count` control plane nodes, spread round-robin over its zones."""
    scenario = scenario_yaml.load(content)
    zones = sorted({each["zone"] for each in scenario["controlPlane"]})
    scenario["controlPlane"] = [{"zone": zones[number % len(zones)]} for number in range(count)]
    return str(yaml.safe_dump(scenario, sort_keys=False))


def with_workers(content: str, count: int) -> str:
    """Return a scenario scaled to about `count` workers, with replicas, load and quotas in proportion."""
    scenario = scenario_yaml.load(content)
    original_count = sum(int(each.get("count", 1)) for each in scenario["workers"])

    def scaled(number: int) -> int:
        return max(1, round(number * count / original_count))

    for each in scenario["workers"]:
        each["count"] = scaled(int(each.get("count", 1)))
    for name in ("load", "quota"):
        scenario[name] = {key: scaled(number) for key, number in scenario.get(name, {}).items()}
    manifests = scenario_yaml.load_all(scenario["manifests"])
    for each in manifests:
        if each["kind"] == "Deployment" and "namespace" not in each["metadata"]:
            each["spec"]["replicas"] = scaled(each["spec"].get("replicas", 1))
    scenario["manifests"] = yaml.safe_dump_all(manifests, sort_keys=False)
    return str(yaml.safe_dump(scenario, sort_keys=False))


@lru_cache(maxsize=64)
def with_overlay(content: str, overlay: str) -> str:
    """Return a scenario merged with the manifests, images, load and placement of another.

    An object with the same kind and name replaces the scenario's. With `empty: true`, the scenario's own apps
    and traffic are removed first, and with `without: [KIND/NAME]`, those objects are.
    """
    scenario, overrides = scenario_yaml.load(content), scenario_yaml.load(overlay)
    if overrides.pop("empty", False):
        base = filter(_is_infrastructure, scenario_yaml.load_all(scenario["manifests"]))
        scenario |= {"manifests": yaml.safe_dump_all(base, sort_keys=False), "load": {}}
        placement = scenario.get("placement", {})
        scenario["placement"] = {k: v for k, v in placement.items() if not k.startswith("default/")}
    if removed := overrides.pop("without", ()):
        scenario["manifests"] = _without(scenario["manifests"], removed)
    for name, value in overrides.items():
        if name == "manifests":
            overridden_ids = {_identity(each) for each in scenario_yaml.load_all(value)}
            retained = [
                e
                for e in scenario_yaml.load_all(scenario[name])
                if _identity(e) not in overridden_ids
            ]
            scenario[name] = f"{yaml.safe_dump_all(retained, sort_keys=False)}\n---\n{value}"
        elif name == "images" and isinstance(value, list):
            scenario[name] = [*scenario.get(name, ()), *value]
        elif isinstance(value, dict):
            scenario[name] = scenario.get(name, {}) | value
        else:
            scenario[name] = value
    return str(yaml.safe_dump(scenario, sort_keys=False))


def _without(manifests: str, names: list[str]) -> str:
    objects = scenario_yaml.load_all(manifests)
    object_names = [f"{each['kind']}/{each['metadata']['name']}" for each in objects]
    if missing := [name for name in names if name not in object_names]:
        raise ValueError(f"the scenario has no {missing[0]}")
    retained = (each for each, name in zip(objects, object_names, strict=True) if name not in names)
    return str(yaml.safe_dump_all(retained, sort_keys=False))


def _is_infrastructure(manifest: dict[str, Any]) -> bool:
    kind, namespace, name = _identity(manifest)
    return namespace != "default" or kind in ("IngressClass", "Namespace") or name == "kubernetes"


def _identity(manifest: dict[str, Any]) -> tuple[str, str, str]:
    meta = manifest["metadata"]
    return manifest["kind"], meta.get("namespace", "default"), meta["name"]


def read_example(path: str) -> str | None:
    """Return a bundled example from the Kubernetes documentation, or None if the path doesn't exist."""
    root = (FOLDER / "examples").resolve()
    example_path = (root / path).resolve()
    if not example_path.is_relative_to(root) or not example_path.is_file():
        return None
    return example_path.read_text(encoding="utf-8")
