"""Name reference transformer: updates references to the objects that a kustomization renames."""

from collections.abc import Mapping
from typing import Any

REFERENCES = {
    "configMap": "ConfigMap", "configMapRef": "ConfigMap", "configMapKeyRef": "ConfigMap", "secretRef": "Secret",
    "secretKeyRef": "Secret", "imagePullSecrets": "Secret", "service": "Service",
}  # fmt: skip
"""Fields with a name in them, and of what that is."""


PLAIN = {
    "secretName": "Secret", "serviceAccountName": "ServiceAccount", "claimName": "PersistentVolumeClaim",
    "serviceName": "Service",
}  # fmt: skip
"""Fields that are a name."""


def update_name_references(
    value: Any, renamed: Mapping[tuple[str, str], str], field: str = ""
) -> None:
    """Rewrite references to renamed objects."""
    if isinstance(value, list):
        for each in value:
            update_name_references(each, renamed, field)
        return
    if not isinstance(value, dict):
        return
    kind = REFERENCES.get(field) or (
        value.get("kind") if field in ("scaleTargetRef", "roleRef", "subjects") else None
    )
    if kind is not None and "name" in value:
        value["name"] = renamed.get((str(kind), str(value["name"])), value["name"])
    for key, inner in value.items():
        if key in PLAIN and isinstance(inner, str):
            value[key] = renamed.get((PLAIN[key], inner), inner)
        elif field != "data":
            update_name_references(inner, renamed, key)
