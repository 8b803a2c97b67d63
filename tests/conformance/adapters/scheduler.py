"""Answers the scheduler's conformance cases with the plugins that the lab runs."""

from collections.abc import Callable
from typing import Any

import pytest

from simulation.kube.scheduler.conversion import build_pod_info, update_node_info
from simulation.kube.scheduler.cycle import format_fit_error
from simulation.kube.scheduler.framework import (
    FilterStatus,
    NodeInfo,
    PodInfo,
    PreFilterRejection,
    Skip,
    Snapshot,
)
from simulation.kube.scheduler.plugins.image_locality import ImageLocality
from simulation.kube.scheduler.plugins.inter_pod_affinity import InterPodAffinity
from simulation.kube.scheduler.plugins.node_affinity import NodeAffinity
from simulation.kube.scheduler.plugins.node_basics import NodeName, NodePorts, NodeUnschedulable
from simulation.kube.scheduler.plugins.node_resources import (
    balance_before_and_after,
    balanced_allocation_score,
    find_insufficient_resources,
    least_allocated_score,
)
from simulation.kube.scheduler.plugins.pod_topology_spread import PodTopologySpread
from simulation.kube.scheduler.plugins.taint_toleration import TaintToleration
from simulation.kube.scheduler.preemption import preempt
from tests.conformance.adapters.scheduler_objects import build_node, build_pod

Given = dict[str, Any]
Answer = dict[str, Any]


def pod_info(given: Given, gates: Given | None = None) -> PodInfo:
    return build_pod_info(build_pod(given, gates))


def node_info(given: Given) -> NodeInfo:
    info = NodeInfo(name=given["name"])
    update_node_info(build_node(given), info)
    return info


def cluster_of(given: Given, nodes: list[Given]) -> Snapshot:
    infos = {each["name"]: node_info(each) for each in nodes}
    for number, each in enumerate(given.get("existing_pods") or []):
        unique = {**each, "name": f"{each['name']}.{number}"}
        if each.get("node") in infos:
            infos[each["node"]].add(pod_info(unique))
    return Snapshot(tuple(infos.values()), given.get("namespaces") or {})


def status(verdict: FilterStatus) -> Answer:
    if verdict.ok:
        return {"status": "ok", "reasons": []}
    word = "unschedulable" if verdict.resolvable else "unresolvable"
    return {"status": word, "reasons": list(verdict.reasons)}


def judged(plugin: Any, pod: PodInfo, node: NodeInfo, snapshot: Snapshot) -> Answer:
    state = plugin.prepare(pod, snapshot)
    if isinstance(state, Skip):
        return {"status": "skip", "reasons": []}
    if isinstance(state, PreFilterRejection):
        return {"status": "unresolvable", "reasons": [state.message]}
    return status(plugin.filter(pod, node, state))


def fit_filter(given: Given) -> Answer:
    node, pod = node_info(given["node"]), pod_info(given["pod"], given)
    for number, each in enumerate(given.get("existing_pods") or []):
        node.add(pod_info({**each, "name": f"existing-{number}"}, given))
    groups = given.get("ignored_resource_groups") or []
    short = find_insufficient_resources(
        pod, node, (*(given.get("ignored_resources") or ()), *groups)
    )
    verdict = FilterStatus(
        tuple(each.reason for each in short), not any(each.unresolvable for each in short)
    )
    details = [
        {
            "resource": each.resource,
            "requested": each.requested,
            "used": each.used,
            "capacity": each.capacity,
            "unresolvable": each.unresolvable,
        }
        for each in short
    ]
    return {**status(verdict), "insufficient": details}


def is_fit(given: Given) -> Answer:
    if given["node"] is None:
        return {"fits": False}
    pod, node = pod_info(given["pod"], given), node_info(given["node"])
    return {"fits": not find_insufficient_resources(pod, node)}


def fit_score(given: Given) -> Answer:
    snapshot, pod = cluster_of(given, given["nodes"]), pod_info(given["pod"])
    weights = tuple((each["name"], each["weight"]) for each in given["resources"])
    if given["strategy"] != "LeastAllocated":
        pytest.skip("labs only use the default scoring strategy")
    return {
        "scores": {node.name: least_allocated_score(pod, node, weights) for node in snapshot.nodes}
    }


def balanced_score(given: Given) -> Answer:
    snapshot, pod = cluster_of(given, given["nodes"]), pod_info(given["pod"])
    resources = tuple(each["name"] for each in given["resources"])
    if given["prescore_run"] and not any(pod.requests.get(each, 0) for each in resources):
        return {"skip": True}
    return {
        "scores": {
            node.name: balanced_allocation_score(pod, node, resources) for node in snapshot.nodes
        }
    }


def balanced_score_classic(given: Given) -> Answer:
    """Before v1.36 the score was how even the use is with the pod: a part of today's."""
    snapshot, pod = cluster_of(given, given["nodes"]), pod_info(given["pod"])
    resources = tuple(each["name"] for each in given["resources"])
    return {
        "scores": {
            node.name: balance_before_and_after(pod, node, resources)[1] for node in snapshot.nodes
        }
    }


def taint_filter(given: Given) -> Answer:
    plugin = TaintToleration(given["comparison_operators_enabled"])
    return judged(plugin, pod_info(given["pod"]), node_info(given["node"]), Snapshot(()))


def scores_of(plugin: Any, given: Given, pod: PodInfo, candidates: list[Given]) -> Answer:
    everything = candidates + (given.get("other_nodes") or [])
    snapshot = cluster_of(given, everything)
    wanted = [each["name"] for each in candidates]
    nodes = [node for node in snapshot.nodes if node.name in wanted]
    scores = plugin.scores(pod, nodes, snapshot)
    if scores is None:
        return {"skip": True, "scores": {node.name: 0 for node in nodes}}
    return {"scores": {node.name: score for node, score in zip(nodes, scores, strict=True)}}


def taint_score(given: Given) -> Answer:
    plugin = TaintToleration(given["comparison_operators_enabled"])
    return scores_of(plugin, given, pod_info(given["pod"]), given["nodes"])


def affinity_plugin(given: Given) -> NodeAffinity:
    added = pod_info({"name": "added", "node_affinity": given.get("added_affinity")})
    return NodeAffinity(added.required_nodes, added.preferred_nodes)


def node_affinity_filter(given: Given) -> Answer:
    plugin, pod = affinity_plugin(given), pod_info(given["pod"])
    state = plugin.prepare(pod, Snapshot(()))
    answer: Answer = {}
    if isinstance(state, Skip):
        answer["prefilter"] = {"status": "skip", "reasons": []}
    if isinstance(state, PreFilterRejection):
        answer["prefilter"] = {"status": "unresolvable", "reasons": [state.message]}
    names = plugin.named_nodes(pod)
    if names:
        answer["prefilter_nodes"] = list(names)
    return {**status(plugin.filter(pod, node_info(given["node"]), None)), **answer}


def node_affinity_score(given: Given) -> Answer:
    pod = pod_info(given["pod"])
    if not all(term.is_valid() for _, term in pod.preferred_nodes):
        return {"error": True}
    return scores_of(affinity_plugin(given), given, pod, given["nodes"])


def per_node(plugin: Any, given: Given) -> Answer:
    snapshot, pod = cluster_of(given, given["nodes"]), pod_info(given["pod"], given)
    return {"nodes": {node.name: judged(plugin, pod, node, snapshot) for node in snapshot.nodes}}


def pod_affinity_filter(given: Given) -> Answer:
    plugin, snapshot = InterPodAffinity(), cluster_of(given, given["nodes"])
    if isinstance(plugin.prepare(pod_info(given["pod"]), snapshot), PreFilterRejection):
        failed = {"status": "unresolvable", "prefilter_failed": True, "reasons": []}
        verdict = {**failed, "invalid_selector_value": True}
        return {"nodes": {node.name: verdict for node in snapshot.nodes}}
    return per_node(plugin, given)


def topology_spread_score(given: Given) -> Answer:
    pod = pod_info(given["pod"], given)
    return scores_of(PodTopologySpread(), given, pod, given["candidate_nodes"])


def pod_affinity_score(given: Given) -> Answer:
    plugin = InterPodAffinity(
        given["hard_pod_affinity_weight"], given["ignore_preferred_terms_of_existing_pods"]
    )
    return scores_of(plugin, given, pod_info(given["pod"]), given["nodes"])


def host_ports_filter(given: Given) -> Answer:
    node = NodeInfo(name="m1")
    for number, each in enumerate(given.get("existing_pods") or []):
        node.add(pod_info({**each, "name": f"existing-{number}"}))
    return judged(NodePorts(), pod_info(given["pod"]), node, Snapshot((node,)))


def one_node(plugin: Any, given: Given) -> Answer:
    node = node_info(given["node"])
    return judged(plugin, pod_info(given["pod"]), node, Snapshot((node,)))


def image_locality_score(given: Given) -> Answer:
    pod = pod_info(
        {
            "name": "p",
            "containers": [{"image": each} for each in given["pod_images"]],
            "init_containers": [{"image": each} for each in given["pod_init_images"]],
            "volumes": [{"image": {"reference": each}} for each in given["pod_volume_images"]],
        }
    )
    return scores_of(ImageLocality(), given, pod, given["nodes"])


def preemption(given: Given) -> Answer:
    snapshot, pod = cluster_of(given, given["nodes"]), pod_info(given["pod"])
    resolvable = [
        node.name
        for node in snapshot.nodes
        if given["filter_status"].get(node.name) == "unschedulable"
    ]
    nominated, message = preempt(pod, snapshot, resolvable)
    return {"nominated_node": nominated.node if nominated else None, "message": message}


def fit_error_message(given: Given) -> Answer:
    reasons = {name: tuple(each) for name, each in given["node_reasons"].items()}
    return {
        "message": format_fit_error(
            given["total_nodes"], reasons, given["prefilter_message"], given["postfilter_message"]
        )
    }


ADAPTERS: dict[str, Callable[[Given], Answer]] = {
    "fit_filter": fit_filter,
    "is_fit": is_fit,
    "fit_score": fit_score,
    "balanced_score": balanced_score,
    "balanced_score_classic": balanced_score_classic,
    "taint_filter": taint_filter,
    "taint_score": taint_score,
    "node_affinity_filter": node_affinity_filter,
    "node_affinity_score": node_affinity_score,
    "topology_spread_filter": lambda given: per_node(PodTopologySpread(), given),
    "topology_spread_score": topology_spread_score,
    "pod_affinity_filter": pod_affinity_filter,
    "pod_affinity_score": pod_affinity_score,
    "host_ports_filter": host_ports_filter,
    "node_name_filter": lambda given: one_node(NodeName(), given),
    "unschedulable_filter": lambda given: one_node(NodeUnschedulable(), given),
    "image_locality_score": image_locality_score,
    "preemption": preemption,
    "fit_error_message": fit_error_message,
}
"""Kind of case to the function that answers it."""
