"""Field order in JSON output.

`get` reads an object as a map, so its keys are sorted. `create`, `run`, `set` and similar verbs hold a typed
object, so its fields appear in the order in which the API's Go structs declare them.
"""

from functools import cache
from typing import Any

from simulation.kube.api.schema.known_fields import element_type, struct_fields
from simulation.kubectl.cli.parser import ParsedCommand

MORE = """
APIResourceList: kind apiVersion groupVersion resources=*APIResource
APIResource: name singularName namespaced group version kind verbs shortNames categories
SelfSubjectReview: kind apiVersion metadata status=SelfSubjectReviewStatus
SelfSubjectReviewStatus: userInfo=UserInfo
UserInfo: username uid groups extra
TokenRequest: kind apiVersion metadata spec=TokenRequestSpec status=TokenRequestStatus
TokenRequestSpec: audiences expirationSeconds boundObjectRef
TokenRequestStatus: token expirationTimestamp
Condition: type status lastProbeTime lastHeartbeatTime lastUpdateTime lastTransitionTime reason message
DaemonSetStatus: currentNumberScheduled numberMisscheduled desiredNumberScheduled numberReady
  observedGeneration updatedNumberScheduled numberAvailable numberUnavailable conditions=*Condition
DeploymentStatus: observedGeneration replicas updatedReplicas readyReplicas availableReplicas
  unavailableReplicas terminatingReplicas conditions=*Condition collisionCount
HorizontalPodAutoscalerStatus: observedGeneration lastScaleTime currentReplicas desiredReplicas
  currentMetrics conditions=*Condition
PodDisruptionBudgetStatus: observedGeneration disruptionsAllowed currentHealthy desiredHealthy
  expectedPods conditions=*Condition
ReplicaSetStatus: replicas fullyLabeledReplicas readyReplicas availableReplicas terminatingReplicas
  observedGeneration conditions=*Condition
StatefulSetStatus: observedGeneration replicas readyReplicas currentReplicas updatedReplicas
  currentRevision updateRevision conditions=*Condition availableReplicas
"""
"""Structures that nobody writes, and of which the API's table says nothing."""

ANY_TYPE = "a"
"""The API field table's type for a value that can be anything."""
MAKING = ("autoscale", "expose", "run")
GROUPS = ("create", "rollout", "set")
"""Verbs and groups of verbs that know the kind of what they hold; `create -f` does not."""


EMPTY_STRUCT_FIELDS: dict[str, dict[str, Any]] = {
    "CronJob": {"status": {}},
    "HorizontalPodAutoscaler": {"status": {"currentMetrics": None, "desiredReplicas": 0}},
    "Deployment": {"status": {}},
    "Ingress": {"status": {"loadBalancer": {}}},
    "Job": {"status": {}},
    "Namespace": {"spec": {}, "status": {}},
    "Pod": {"status": {}},
    "PodDisruptionBudget": {
        "status": {
            "currentHealthy": 0,
            "desiredHealthy": 0,
            "disruptionsAllowed": 0,
            "expectedPods": 0,
        }
    },
    "ResourceQuota": {"status": {}},
    "Service": {"status": {"loadBalancer": {}}},
}
"""What Go prints of the fields that were not set, in `--dry-run=client -o yaml`."""


def prints_typed_objects(call: ParsedCommand) -> bool:
    """Return whether the verb prints fields in declaration order."""
    group, space, _ = call.verb.partition(" ")
    return call.verb in MAKING or (bool(space) and group in GROUPS)


@cache
def _fields(structure: str) -> dict[str, str]:
    """Return a structure's fields in order, and their types."""
    for line in MORE.replace("\n  ", " ").strip().splitlines():
        name, _, fields = line.partition(": ")
        if name == structure:
            pairs = (each.partition("=") for each in fields.split())
            return {field: type or ANY_TYPE for field, _, type in pairs}
    found = struct_fields().get(structure, {})
    return {"kind": "s", **found} if "kind" in found and "metadata" in found else found


def order_fields(content: Any, type: str = "") -> Any:
    """Return a JSON value with struct fields in declaration order and other keys sorted."""
    if isinstance(content, list):
        return [order_fields(each, element_type(type)) for each in content]
    if not isinstance(content, dict):
        return content
    fields = {} if type.startswith("{") else _fields(type or str(content.get("kind", "")))
    known = [each for each in fields if each in content]
    others = sorted(each for each in content if each not in fields)
    return {
        each: order_fields(content[each], fields.get(each, ANY_TYPE)) for each in (*known, *others)
    }
