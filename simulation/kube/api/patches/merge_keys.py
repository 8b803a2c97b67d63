"""Patch strategies and merge keys: which lists are merged item by item, and which field identifies an item.

These are the patchStrategy and patchMergeKey markers in k8s.io/api. All other lists are replaced as a whole,
such as a node's taints, a pod's tolerations and an Ingress's rules.
"""

from functools import cache

from simulation.kube.api.schema.known_fields import element_type, struct_fields

TABLE = """
CSINodeSpec: drivers=name
Container: env=name ports=containerPort volumeDevices=devicePath volumeMounts=mountPath
MutatingWebhookConfiguration: webhooks=name
NodeSpec: podCIDRs
NodeStatus: addresses=type
ObjectMeta: finalizers ownerReferences=uid
PodSpec: containers=name ephemeralContainers=name hostAliases=ip imagePullSecrets=name
  initContainers=name resourceClaims=name schedulingGates=name topologySpreadConstraints=topologyKey
  volumes=name
PodStatus: hostIPs=ip podIPs=ip
ServiceAccount: secrets=name
ServiceSpec: ports=port
ValidatingWebhookConfiguration: webhooks=name
"""
"""Structure to its merged lists and the key of their items; without a key the items are texts."""

REPLACE_FIELDS = frozenset((("PodDisruptionBudgetSpec", "selector"),))
"""Structures that a patch replaces as a whole (patchStrategy "replace")."""

RETAIN_KEYS_FIELDS = frozenset(
    (("DeploymentSpec", "strategy"), ("PodSpec", "resourceClaims"), ("PodSpec", "volumes"))
)
"""Structures of which a client names the fields that stay (patchStrategy "retainKeys"): a volume
that becomes an emptyDir must not remain a hostPath besides."""

UNKNOWN = "*"
"""The type of what the table of fields does not describe."""


def field_type(owner: str, field: str) -> str:
    """Return the type of a field, or of the items of a list."""
    if field == "metadata":
        return "ObjectMeta"
    if field == "ephemeralContainers":
        return "Container"
    return element_type(struct_fields().get(owner, {}).get(field, UNKNOWN))


def merge_key(owner: str, field: str) -> str | None:
    """Return a list's merge key: "" for a list of strings, or None if the list is replaced."""
    if field == "conditions" and owner.endswith("Status"):
        return "type"
    return _merged_lists().get((owner, field))


@cache
def _merged_lists() -> dict[tuple[str, str], str]:
    found: dict[tuple[str, str], str] = {}
    owner = ""
    for line in TABLE.strip().splitlines():
        words = line.split()
        if not line.startswith(" "):
            owner = words.pop(0).removesuffix(":")
        for word in words:
            field, _, key = word.partition("=")
            found[owner, field] = key
    return found
