"""Asks the ingress rules where requests of ingress.json go."""

from typing import Any

from simulation.kernel.calendar import Calendar
from simulation.kube.api.serialization.codec import from_json
from simulation.kube.network.flows import RESPONDS, Target, solve_flow
from simulation.kube.network.ingress.ingresses import build_ingress_rules
from simulation.kube.network.ingress.routing import match_rule
from simulation.kube.rules.ingress_class import CONTROLLER, is_served
from simulation.kube.store.store import Store
from simulation.kube.store.view import View

Given = dict[str, Any]


def _object(kind: str, name: str, spec: Given) -> Any:
    content = {"apiVersion": "networking.k8s.io/v1", "kind": kind, "metadata": {"name": name}}
    return from_json({**content, "spec": spec}, Calendar(0))


def _backend(name: str) -> Given:
    return {"service": {"name": name, "port": {"number": 80}}}


def _rule(given: Given) -> Given:
    paths = [
        {"path": each["path"], "pathType": each["type"], "backend": _backend(each["backend"])}
        for each in given["paths"]
    ]
    return {"host": given.get("host") or "", "http": {"paths": paths}}


def _ingress(given: Given) -> Any:
    spec: Given = {"rules": [_rule(each) for each in given["rules"]]}
    if given.get("default_backend"):
        spec["defaultBackend"] = _backend(given["default_backend"])
    return _object("Ingress", "case", spec)


def routed(given: Given) -> Given:
    rules = build_ingress_rules(View(Store()), [_ingress(each) for each in given["ingresses"]])
    found = match_rule(rules, given["request"]["host"], given["request"]["path"])
    backend = found.backend.removeprefix("/").removesuffix(":80") if found else ""
    return {"backend": backend or None, "status": 200 if backend else 404}


def ingress_class(given: Given) -> Given:
    classes = [
        _object("IngressClass", name, {"controller": CONTROLLER})
        for name in given["existing_classes"]
    ]
    ingress = _object("Ingress", "case", {"ingressClassName": given["ingress_class_name"]})
    return {"address_assigned": is_served(classes, ingress)}


def load_balancing(given: Given) -> Given:
    pods = [Target(f"pod-{n}", RESPONDS) for n in range(given["backend_ready_pods"])]
    rates = solve_flow(given["requests"] * 1000, pods)
    return {
        "status_of_every_response": 200 if rates.ok == rates.total() else 500,
        "distinct_pods_that_answered": sum(rate > 0 for _, rate in rates.pods),
    }


ADAPTERS = {
    "route": routed,
    "ingress_class": ingress_class,
    "load_balancing": load_balancing,
}
