"""The field that each problem is about, so that the editor can open at its line."""

from simulation.kernel.reasons import Reason
from simulation.projection.deltas import Row

FIELDS = {
    "autoscaler-kind": "scaleTargetRef.kind",
    "autoscaler-request": "resources.requests",
    "autoscaler-target": "scaleTargetRef.name",
    "backend": "name",
    "backend-port": "port",
    "claim": "storageClassName",
    "claim-access": "accessModes",
    "claim-local-access": "accessModes",
    "claim-lost": "volumeName",
    "claim-no-such-volume": "volumeName",
    "claim-size": "resources.requests.storage",
    "claim-volume-taken": "volumeName",
    "class": "ingressClassName",
    "data-not-on-claim": "volumeMounts.mountPath",
    "exit-command": "command",
    "exit-hook": "lifecycle.postStart",
    "exit-variable": "env",
    "exit-zero": "command",
    "gateway": "parentRefs",
    "gateway-class": "gatewayClassName",
    "gateway-no-class": "gatewayClassName",
    "gateway-host": "hostnames",
    "image": "image",
    "image-never": "imagePullPolicy",
    "init-waiting": "initContainers.command",
    "job-backoff": "backoffLimit",
    "job-deadline": "activeDeadlineSeconds",
    "limit": "resources",
    "missing-key": "data",
    "no-replicas": "replicas",
    "oom": "resources.limits.memory",
    "path": "path",
    "policy": "ingress",
    "policy-dns": "egress",
    "policy-egress": "egress",
    "policy-peer": "podSelector",
    "policy-peer-namespace": "namespaceSelector",
    "policy-port": "ports",
    "policy-selector": "spec.podSelector",
    "port": "ports.targetPort",
    "port-other-app": "selector",
    "quota": "hard",
    "quota-unspecified": "resources",
    "readiness": "readinessProbe",
    "schedule-affinity": "podAffinity",
    "schedule-anti-affinity": "podAntiAffinity",
    "schedule-cpu": "resources.requests.cpu",
    "schedule-gated": "schedulingGates",
    "schedule-host-port": "hostPort",
    "schedule-label": "nodeSelector",
    "schedule-memory": "resources.requests.memory",
    "schedule-node-affinity": "nodeAffinity",
    "schedule-other-scheduler": "schedulerName",
    "schedule-resource": "resources.requests",
    "schedule-resources": "resources.requests",
    "schedule-spread": "topologySpreadConstraints",
    "schedule-toleration": "tolerations",
    "selector": "selector",
    "start-command": "command",
    "start-mount": "volumeMounts.mountPath",
    "user": "runAsNonRoot",
}
"""Maps a prefix of a reason's key to the end of a field's path. The longest prefix wins."""

HINT_PARAMS = ("container", "image", "port", "name")
"""Message parameters that distinguish between fields with the same path."""


def field_at_fault(reason: Reason) -> Row:
    """Return the field's path, and a hint: its value or its container's name. Either may be empty."""
    key, params = reason.key.removeprefix("problem-"), reason.params
    while key and key not in FIELDS:
        key = key.rpartition("-")[0]
    return {
        "field": FIELDS.get(key) or params.get("probe", ""),
        "hint": next((params[name] for name in HINT_PARAMS if name in params), ""),
    }
