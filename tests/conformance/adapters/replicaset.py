"""Asks the ranking which pods of replicaset.json go first."""

from typing import Any

from msgspec.structs import replace

from simulation.kernel.units import SECOND
from simulation.kube.controllers.framework import pod_ranking
from simulation.kube.controllers.framework.replicas import to_ranked_pod
from simulation.kube.objects.meta import Condition, ObjectMeta
from simulation.kube.objects.pod import Container, ContainerStatus, Pod, PodSpec, PodStatus
from simulation.kube.rules.pods import is_active

Given = dict[str, Any]
NOW = 10_000_000_000 * SECOND


def _ago(seconds: float | None) -> int | None:
    return None if seconds is None else NOW - round(seconds * SECOND)


def _statuses(restarts: list[int] | None) -> tuple[ContainerStatus, ...]:
    return tuple(
        ContainerStatus(f"c{at}", restart_count=count) for at, count in enumerate(restarts or ())
    )


def _object(given: Given) -> Pod:
    cost, sidecars = given.get("deletion_cost"), _statuses(given.get("sidecar_restarts"))
    ready = Condition("Ready", "True", last_transition_time=_ago(given.get("ready_age_s")))
    return Pod(
        ObjectMeta(
            name=given["name"],
            annotations={"controller.kubernetes.io/pod-deletion-cost": str(cost)} if cost else {},
            creation_timestamp=_ago(given.get("created_age_s")),
            deletion_timestamp=NOW if given.get("deleting") else None,
        ),
        spec=PodSpec(
            init_containers=tuple(
                Container(each.name, restart_policy="Always") for each in sidecars
            ),
            node_name=given.get("node") or "",
        ),
        status=PodStatus(
            given.get("phase") or "",
            (ready,) if given.get("ready") else (),
            container_statuses=_statuses(given.get("restarts")),
            init_container_statuses=sidecars,
        ),
    )


def _pod(given: Given) -> pod_ranking.RankedPod:
    return replace(to_ranked_pod(_object(given), NOW), rank=given.get("rank") or 0)


def _order(difference: int) -> Given:
    return {"order": "equal" if not difference else "a_first" if difference < 0 else "b_first"}


def sort_active_pods(given: Given) -> Given:
    pods = pod_ranking.sort_for_deletion(list(map(_pod, given["pods"])), ranked=False)
    return {"delete_first_order": [pod.name for pod in pods]}


def compare_no_rank(given: Given) -> Given:
    return _order(pod_ranking.compare(_pod(given["a"]), _pod(given["b"]), ranked=False))


def compare_ranked(given: Given) -> Given:
    by_logarithm = given.get("log_scale_down", True)
    pods = [given["a"], given["b"]]
    if not given.get("deletion_cost_enabled", True):
        pods = [{**pod, "deletion_cost": 0} for pod in pods]
    a, b = map(_pod, pods)
    return _order(pod_ranking.compare(a, b, by_logarithm=by_logarithm))


def pods_to_delete(given: Given) -> Given:
    pods, related = list(map(_pod, given["pods"])), list(map(_pod, given["related"]))
    doomed = pod_ranking.select_pods_to_delete(pods, related, given["count"])
    return {"deleted_names_in_order": [pod.name for pod in doomed]}


def filter_active(given: Given) -> Given:
    return {"active": [pod["name"] for pod in given["pods"] if is_active(_object(pod))]}


def slow_start_batch(given: Given) -> Given:
    left, calls, successes = given["calls_that_succeed_before_failing"], 0, 0
    for size in pod_ranking.slow_start_batches(given["count"], given["initial_batch"]):
        calls += size
        good = min(size, left - successes)
        successes += good
        if good < size:
            return {"calls_made": calls, "successes": successes, "error": True}
    return {"calls_made": calls, "successes": successes, "error": False}


ADAPTERS = {
    "sort_active_pods": sort_active_pods,
    "compare_no_rank": compare_no_rank,
    "compare_ranked": compare_ranked,
    "pods_to_delete": pods_to_delete,
    "filter_active": filter_active,
    "slow_start_batch": slow_start_batch,
}
