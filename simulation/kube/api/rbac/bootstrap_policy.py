"""RBAC bootstrap policy: the ClusterRoles and bindings that the API server creates and maintains.

Follows plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go. They aren't stored until a client changes
them, and a deleted one reappears immediately. Roles for control plane components are omitted, because their
requests skip authorization.
"""

from simulation.kube.cluster import CoreCluster
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.rules import names
from simulation.kube.rules.rbac import PolicyRule

RBAC_GROUP = "rbac.authorization.k8s.io"
VERSION = f"{RBAC_GROUP}/v1"
ROLE, BINDING = "ClusterRole", "ClusterRoleBinding"
BOOTSTRAPPED = {"kubernetes.io/bootstrapping": "rbac-defaults"}
RECONCILED = {"rbac.authorization.kubernetes.io/autoupdate": "true"}
AGGREGATES = f"{RBAC_GROUP}/aggregate-to-"

BOTH = "create delete deletecollection get list patch update watch"

_SEEN = """
get list watch | | configmaps endpoints persistentvolumeclaims persistentvolumeclaims/status pods replicationcontrollers replicationcontrollers/scale serviceaccounts services services/status
get list watch | | bindings events limitranges namespaces/status pods/log pods/status replicationcontrollers/status resourcequotas resourcequotas/status
get list watch | | namespaces
get list watch | discovery.k8s.io | endpointslices
get list watch | apps | controllerrevisions daemonsets daemonsets/status deployments deployments/scale deployments/status replicasets replicasets/scale replicasets/status statefulsets statefulsets/scale statefulsets/status
get list watch | autoscaling | horizontalpodautoscalers horizontalpodautoscalers/status
get list watch | batch | cronjobs cronjobs/status jobs jobs/status
get list watch | policy | poddisruptionbudgets poddisruptionbudgets/status
get list watch | networking.k8s.io | ingresses ingresses/status networkpolicies
get list watch | resource.k8s.io | resourceclaims resourceclaims/status resourceclaimtemplates
"""
_EDITED = """
get list watch | | pods/attach pods/exec pods/portforward pods/proxy secrets services/proxy
impersonate | | serviceaccounts
create delete deletecollection patch update | | pods pods/attach pods/exec pods/portforward pods/proxy
create | | pods/eviction
create delete deletecollection patch update | | configmaps events persistentvolumeclaims replicationcontrollers replicationcontrollers/scale secrets serviceaccounts services services/proxy
create | | serviceaccounts/token
create delete deletecollection patch update | apps | daemonsets deployments deployments/rollback deployments/scale replicasets replicasets/scale statefulsets statefulsets/scale
create delete deletecollection patch update | autoscaling | horizontalpodautoscalers
create delete deletecollection patch update | batch | cronjobs jobs
create delete deletecollection patch update | policy | poddisruptionbudgets
create delete deletecollection patch update | networking.k8s.io | ingresses networkpolicies
create delete deletecollection get list patch update watch | coordination.k8s.io | leases
create delete deletecollection patch update | resource.k8s.io | resourceclaims resourceclaimtemplates
"""
_ADMINISTERED = """
create | authorization.k8s.io | localsubjectaccessreviews
create delete deletecollection get list patch update watch | rbac.authorization.k8s.io | rolebindings roles
"""
_OWN = """
create | authorization.k8s.io | selfsubjectaccessreviews selfsubjectrulesreviews
create | authentication.k8s.io | selfsubjectreviews
"""
_DELEGATED = """
create | authentication.k8s.io | tokenreviews
create | authorization.k8s.io | subjectaccessreviews
"""
_PROXIED = """
list watch | | endpoints services
get list watch | | nodes
create patch update | | events
list watch | discovery.k8s.io | endpointslices
"""
"""Verbs, group and resources of each rule."""

_DISCOVERED = (
    "/api /api/* /apis /apis/* /healthz /livez /openapi /openapi/* /readyz /version /version/"
)
_PUBLIC = "/healthz /livez /readyz /version /version/"
_ISSUED = (
    "/.well-known/openid-configuration /.well-known/openid-configuration/ "
    "/openid/v1/jwks /openid/v1/jwks/"
)
_MONITORED = "/healthz /healthz/* /livez /livez/* /metrics /metrics/slis /readyz /readyz/*"


def _rules(table: str) -> list[PolicyRule]:
    found = []
    for line in table.strip().splitlines():
        verbs, group, resources = (part.strip() for part in line.split("|"))
        found.append({"apiGroups": [group], "resources": resources.split(), "verbs": verbs.split()})
    return found


def _urls(listed: str) -> list[PolicyRule]:
    return [{"nonResourceURLs": listed.split(), "verbs": ["get"]}]


EVERYTHING: list[PolicyRule] = [
    {"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]},
    {"nonResourceURLs": ["*"], "verbs": ["*"]},
]
ROLES: dict[str, list[PolicyRule]] = {
    "admin": [],
    "cluster-admin": EVERYTHING,
    "edit": [],
    "system:aggregate-to-admin": _rules(_ADMINISTERED),
    "system:aggregate-to-edit": _rules(_EDITED),
    "system:aggregate-to-view": _rules(_SEEN),
    "system:aggregated-metrics-reader": _rules("get list watch | metrics.k8s.io | pods nodes"),
    "system:auth-delegator": _rules(_DELEGATED),
    "system:basic-user": _rules(_OWN),
    "system:discovery": _urls(_DISCOVERED),
    "system:monitoring": _urls(_MONITORED),
    "system:node-proxier": _rules(_PROXIED),
    "system:public-info-viewer": _urls(_PUBLIC),
    "system:service-account-issuer-discovery": _urls(_ISSUED),
    "view": [],
}
"""Name to rules; those without any are put together of others."""
GATHERED = ("admin", "edit", "view")
LABELS = {
    "edit": "admin",
    "system:aggregate-to-admin": "admin",
    "system:aggregate-to-edit": "edit",
    "system:aggregate-to-view": "view",
    "system:aggregated-metrics-reader": "view",
    "view": "edit",
}
"""Role to the one that it is a part of."""
BINDINGS = {
    "cluster-admin": (("Group", "system:masters"),),
    "system:basic-user": (("Group", "system:authenticated"),),
    "system:discovery": (("Group", "system:authenticated"),),
    "system:monitoring": (("Group", "system:monitoring"),),
    "system:node-proxier": (("User", "system:kube-proxy"),),
    "system:public-info-viewer": (
        ("Group", "system:authenticated"),
        ("Group", "system:unauthenticated"),
    ),
    "system:service-account-issuer-discovery": (("Group", "system:serviceaccounts"),),
}
"""Role to those who have it in the whole cluster, by a binding of the same name."""


def bootstrap_objects(cluster: CoreCluster, kind: str) -> dict[str, Unsimulated]:
    """Return the built-in objects of a kind, by name."""
    if kind == BINDING:
        return {name: _made(cluster, kind, name, _binding(name), {}) for name in BINDINGS}
    if kind != ROLE:
        return {}
    return {name: _made(cluster, kind, name, _role(name), _labels(name)) for name in ROLES}


def _made(
    cluster: CoreCluster, kind: str, name: str, rest: dict[str, object], labels: dict[str, str]
) -> Unsimulated:
    meta = ObjectMeta(
        name=name,
        uid=names.generate_uid(cluster.dice, kind, "", name, cluster.store.incarnation(kind, name)),
        labels={**BOOTSTRAPPED, **labels},
        annotations=RECONCILED,
        creation_timestamp=cluster.store.deleted_at(kind, name) or 0,
        resource_version=1,
    )
    return Unsimulated(meta, VERSION, rest, kind)


def _labels(name: str) -> dict[str, str]:
    return {f"{AGGREGATES}{LABELS[name]}": "true"} if name in LABELS else {}


def _role(name: str) -> dict[str, object]:
    if name not in GATHERED:
        return {"rules": ROLES[name]}
    selectors = [{"matchLabels": {f"{AGGREGATES}{name}": "true"}}]
    return {"aggregationRule": {"clusterRoleSelectors": selectors}, "rules": []}


def _binding(name: str) -> dict[str, object]:
    subjects = [{"apiGroup": RBAC_GROUP, "kind": kind, "name": who} for kind, who in BINDINGS[name]]
    return {"roleRef": {"apiGroup": RBAC_GROUP, "kind": ROLE, "name": name}, "subjects": subjects}
