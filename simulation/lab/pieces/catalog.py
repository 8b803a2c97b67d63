"""The pieces: where each one's lines are in a manifest, and which field its dial sets."""

from collections.abc import Callable
from copy import deepcopy
from typing import Any, NamedTuple

from simulation.formats.yaml_editor import Path
from simulation.kernel.records import Json
from simulation.kube.rules.unstructured import get_int, get_map
from simulation.lab.limits import AUTOSCALER_REPLICAS_MAX
from simulation.lab.pieces.manifests import CONTAINER, POD, Manifests, name_of, set_value, value_at

Value = int | str | None
"""A dial's position. None means that the app doesn't have the piece."""

CUSTOM = "custom"
"""The position of a dial whose piece is written in a way that the dial can't show."""
HOST, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
AUTOSCALER, BUDGET = "HorizontalPodAutoscaler", "PodDisruptionBudget"
PRIORITIES = {-10: "low", 1000: "high"}
ZONE_PRICES = {
    "en": "# While a zone is down, this app can't grow.",
    "ko": "# 영역 하나가 꺼져 있는 동안에는 이 앱의 파드를 늘릴 수 없어요.",
}
"""A comment becomes part of the learner's file, so the page can't translate it."""


class Place(NamedTuple):
    """Where a piece is written."""

    obj: Json
    path: Path
    """The piece's lines in the object."""
    dial: Path
    """The dial's field, below those lines."""


class Piece(NamedTuple):
    """One setting of an app."""

    stops: tuple[int | str, ...]
    initial: int | str
    """Where the dial is when the piece is put on an app."""
    find: Callable[[Manifests, Json], Place | None]
    """Returns where an app has the piece."""
    add: Callable[[Manifests, Json], object]
    """Gives an app the piece, whose dial is set afterward."""


def _field(
    path: Path, dial: Path, build: Callable[[Json], Any], *stops: Any, initial: Any
) -> Piece:
    """Return a piece that is one field of the app's own manifest."""
    return Piece(
        stops,
        initial,
        lambda _, app: None if value_at(app, path) is None else Place(app, path, dial),
        lambda _, app: set_value(app, path, build(app)),
    )


def _selector(app: Json) -> Json:
    return deepcopy(get_map(get_map(app, "spec"), "selector"))


def _build_spread(app: Json) -> list[Json]:
    return [
        {
            "topologyKey": HOST,
            "maxSkew": 1,
            "whenUnsatisfiable": "DoNotSchedule",
            # Without these two, replacements move next door during an outage, and never move back.
            "minDomains": 2,
            "nodeTaintsPolicy": "Honor",
            "labelSelector": _selector(app),
            # A rollout's old pods are about to go, so they shouldn't decide where the new ones run.
            **({"matchLabelKeys": ["pod-template-hash"]} if app["kind"] == "Deployment" else {}),
        }
    ]


def find_zone_minimum(app: Json) -> Path | None:
    """Return the field of an app's spread rule that keeps new pods waiting while a zone is down."""
    path = (*POD, "topologySpreadConstraints", 0)
    rule = [value_at(app, (*path, e)) for e in ("topologyKey", "whenUnsatisfiable", "minDomains")]
    return (*path, "minDomains") if rule == [ZONE, "DoNotSchedule", 2] else None


def _build_probe(app: Json) -> Json:
    port = value_at(app, (*CONTAINER, "ports", 0, "containerPort")) or 8080
    return {"httpGet": {"path": "/ready", "port": port}}


def find_autoscaler(manifests: Manifests, app: Json) -> Json | None:
    """Return the autoscaler that decides an app's replicas."""
    for each in manifests.of_kind(AUTOSCALER):
        target = get_map(get_map(each, "spec"), "scaleTargetRef")
        if (target.get("kind"), target.get("name")) == (app["kind"], name_of(app)):
            return each
    return None


def _find_target(manifests: Manifests, app: Json) -> Place | None:
    found = find_autoscaler(manifests, app)
    if found and found.get("apiVersion") == "autoscaling/v1":
        return Place(found, (), ("spec", "targetCPUUtilizationPercentage"))
    dial = ("spec", "metrics", 0, "resource", "target", "averageUtilization")
    return Place(found, (), dial) if found else None


def _add_autoscaler(manifests: Manifests, app: Json) -> None:
    replicas = get_int(app["spec"], "replicas", 1) or 1
    cpu = {"name": "cpu", "target": {"type": "Utilization"}}
    spec = {
        "scaleTargetRef": {"apiVersion": "apps/v1", "kind": app["kind"], "name": name_of(app)},
        "minReplicas": replicas,
        "maxReplicas": max(replicas, AUTOSCALER_REPLICAS_MAX),
        "metrics": [{"type": "Resource", "resource": cpu}],
    }
    manifests.add("autoscaling/v2", AUTOSCALER, name_of(app), spec=spec)


def _find_replicas(manifests: Manifests, app: Json) -> Place:
    autoscaler = find_autoscaler(manifests, app)
    return Place(autoscaler or app, ("spec", "minReplicas" if autoscaler else "replicas"), ())


def _find_budget(manifests: Manifests, app: Json) -> Place | None:
    budgets = manifests.of_kind(BUDGET)
    found = next((e for e in budgets if _selector(e) == _selector(app)), None)
    return Place(found, (), ("spec", "maxUnavailable")) if found else None


def _add_budget(manifests: Manifests, app: Json) -> None:
    manifests.add("policy/v1", BUDGET, name_of(app), spec={"selector": _selector(app)})


REPLICAS, SPREAD, PRIORITY = "replicas", "spread", "priority"
PIECES = {
    REPLICAS: Piece((1, 2, 3, 4, 5, 6), 1, _find_replicas, lambda *_: None),
    SPREAD: _field(
        (*POD, "topologySpreadConstraints"),
        (0, "topologyKey"),
        _build_spread,
        *(HOST, ZONE),
        initial=HOST,
    ),
    "autoscaler": Piece((30, 50, 80, 90), 80, _find_target, _add_autoscaler),
    "probe": _field(
        (*CONTAINER, "readinessProbe"), ("periodSeconds",), _build_probe, 5, 10, 30, 120, initial=10
    ),
    "budget": Piece((0, 1, 2), 0, _find_budget, _add_budget),
    "pre-stop": _field(
        (*CONTAINER, "lifecycle", "preStop"),
        ("sleep", "seconds"),
        lambda _: {"sleep": {}},
        *(2, 5, 20),
        initial=2,
    ),
    PRIORITY: _field((*POD, "priorityClassName"), (), lambda _: "low", *PRIORITIES, initial=-10),
}
DEFAULTS = {"replicas": 1, "minReplicas": 1, "periodSeconds": 10}
"""What the API server assumes for a dial's field."""


def read_dial(manifests: Manifests, piece: str, app: Json) -> Value:
    """Return where a piece's dial is on an app."""
    place = PIECES[piece].find(manifests, app)
    if place is None:
        return None
    path = place.path + place.dial
    value = value_at(place.obj, path)
    if piece == PRIORITY:
        value = value_at(manifests.find(str(value), "PriorityClass"), ("value",))
    value = DEFAULTS.get(str(path[-1])) if value is None else value
    return value if type(value) in (int, str) else CUSTOM


def set_dial(manifests: Manifests, piece: str, app: Json, value: Value) -> None:
    """Put a piece on an app and set its dial, or take the piece off. Its other fields stay as they are."""
    _, _, find, add = PIECES[piece]
    place = find(manifests, app)
    if place and (value is None or read_dial(manifests, piece, app) == CUSTOM):
        if place.path:
            set_value(place.obj, place.path, None)
        else:
            manifests.remove(place.obj)
        if place.obj["kind"] == AUTOSCALER:
            app["spec"].setdefault("replicas", get_int(place.obj["spec"], "minReplicas", 1))
    if value is None:
        return
    if find(manifests, app) is None:
        add(manifests, app)
    place = find(manifests, app)
    assert place is not None
    if piece == PRIORITY:
        value = _require_priority_class(manifests, int(value))
    set_value(place.obj, place.path + place.dial, value)
    if piece == REPLICAS and place.obj is not app:
        spec = place.obj["spec"]
        spec["maxReplicas"] = max(get_int(spec, "maxReplicas"), int(value))
    if find_autoscaler(manifests, app):
        # Otherwise each apply would scale the app back to the file's count.
        app["spec"].pop("replicas", None)


def _require_priority_class(manifests: Manifests, value: int) -> str:
    classes = manifests.of_kind("PriorityClass")
    if found := next((each for each in classes if each.get("value") == value), None):
        return name_of(found)
    name = PRIORITIES.get(value, "priority")
    name += str(value) if manifests.find(name, "PriorityClass") else ""
    return name_of(manifests.add("scheduling.k8s.io/v1", "PriorityClass", name, value=value))
