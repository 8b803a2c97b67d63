"""PodSecurity admission plugin: a namespace's labels restrict what its pods may request.

`enforce` rejects pods. `warn` returns a warning to a client that writes a pod or a workload, but accepts the
write. `audit` writes to the audit log, which isn't visible here. Follows
staging/src/k8s.io/pod-security-admission/admission.
"""

import re
from typing import TYPE_CHECKING, Any

from simulation.kube.objects.config import Namespace
from simulation.kube.objects.field_errors import invalid_value
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.objects.pod import Pod, PodTemplateSpec
from simulation.kube.objects.workload import CronJob
from simulation.kube.rules.pod_security import (
    LATEST_MINOR_VERSION,
    LEVELS,
    PRIVILEGED,
    RESTRICTED,
    CheckInput,
    find_violations,
)
from simulation.kube.store.indexes import PODS_BY_NAMESPACE

if TYPE_CHECKING:
    from simulation.kube.store.store import Store

PREFIX = "pod-security.kubernetes.io/"
VERSION = re.compile(r"v1\.([0-9]|[1-9][0-9]{1,8})")
PLURAL_MIN = 2


def check_pod_security(obj: AnyObject, store: Store) -> str:
    """Return the error message if a pod's namespace doesn't allow it, or an empty string."""
    if not isinstance(obj, Pod):
        return ""
    labels = _namespace_labels(obj.metadata.namespace, store)
    violation_text = _describe_violations(labels, "enforce", obj.spec, obj.metadata.annotations)
    return f"violates PodSecurity {violation_text}" if violation_text else ""


def security_warnings(
    obj: AnyObject, store: Store, before: AnyObject | None = None
) -> tuple[str, ...]:
    """Return the warnings for writing an object. before: the object that it replaces."""
    if isinstance(obj, Namespace):
        return _existing_pod_warnings(obj, before, store) if isinstance(before, Namespace) else ()
    labels = _namespace_labels(obj.metadata.namespace, store)
    if f"{PREFIX}warn" not in labels:
        # By default, warnings use the enforced level and version.
        labels = {key.replace("/enforce", "/warn"): labels[key] for key in labels} | labels
    if f"{PREFIX}warn" not in labels or _is_pod_spec_unchanged(obj, before):
        return ()
    template = _template(obj)
    if template is None:
        return ()
    violation_text = _describe_violations(
        labels, "warn", template.spec, template.metadata.annotations
    )
    return (f"would violate PodSecurity {violation_text}",) if violation_text else ()


def enforced_policy(namespace: str, store: Store) -> tuple[str, int]:
    """Return the level that a namespace enforces, and the minor version of its standard."""
    level, version = _policy(_namespace_labels(namespace, store), "enforce")
    return level, _minor_version(version)


def validate_namespace_labels(obj: AnyObject, before: AnyObject | None = None) -> list[str]:
    """Validate a namespace's pod security labels. Invalid labels that it already had are allowed."""
    errors = _label_errors(obj)
    return errors if errors != _label_errors(before) else []


def _label_errors(obj: AnyObject | None) -> list[str]:
    labels = obj.metadata.labels if isinstance(obj, Namespace) else {}
    errors: list[str] = []
    for mode in ("enforce", "audit", "warn"):
        key, value = f"{PREFIX}{mode}", labels.get(f"{PREFIX}{mode}")
        if value is not None and value not in LEVELS:
            text = f"must be one of {', '.join(LEVELS)}"
            errors.append(invalid_value(f"metadata.labels[{key}]", value, text)[1])
        key, value = f"{key}-version", labels.get(f"{key}-version")
        if value is not None and value != "latest" and not VERSION.fullmatch(value):
            text = 'must be "latest" or "v1.x"'
            errors.append(invalid_value(f"metadata.labels[{key}]", value, text)[1])
    return errors


def _namespace_labels(namespace: str, store: Store) -> dict[str, str]:
    obj = store.get(Namespace, namespace)
    return obj.metadata.labels if obj is not None else {}


def _policy(labels: dict[str, str], mode: str) -> tuple[str, str]:
    """Return a namespace's level and version for a mode. An invalid `enforce` level means restricted."""
    level = labels.get(f"{PREFIX}{mode}", PRIVILEGED)
    if level not in LEVELS:
        level = RESTRICTED if mode == "enforce" else PRIVILEGED
    version = labels.get(f"{PREFIX}{mode}-version", "latest")
    return level, version if VERSION.fullmatch(version) else "latest"


def _minor_version(version: str) -> int:
    match = VERSION.fullmatch(version)
    return min(int(match[1]), LATEST_MINOR_VERSION) if match else LATEST_MINOR_VERSION


def _describe_violations(
    labels: dict[str, str], mode: str, spec: Any, annotations: dict[str, str]
) -> str:
    """Return '"restricted:latest": …' with a pod spec's violations, or "" if it has none."""
    level, version = _policy(labels, mode)
    violations = find_violations(level, CheckInput(spec, annotations, _minor_version(version)))
    details = ", ".join(f"{reason} ({detail})" for reason, detail in violations)
    return f'"{level}:{version}": {details}' if violations else ""


def _template(obj: AnyObject) -> PodTemplateSpec | None:
    """Return a workload's pod template, or a pod wrapped as a template."""
    if isinstance(obj, Pod):
        return PodTemplateSpec(obj.metadata, obj.spec)
    spec = obj.spec.job_template.spec if isinstance(obj, CronJob) else getattr(obj, "spec", None)
    template = getattr(spec, "template", None)
    return template if isinstance(template, PodTemplateSpec) else None


def _is_pod_spec_unchanged(obj: AnyObject, before: AnyObject | None) -> bool:
    """Return whether a write leaves the pod spec unchanged, as a status update or scaling does."""
    old, new = (_template(each) if each is not None else None for each in (before, obj))
    return old is not None and new is not None and old.spec == new.spec


def _existing_pod_warnings(new: Namespace, old: Namespace, store: Store) -> tuple[str, ...]:
    """Return warnings about existing pods that violate a namespace's new policy."""
    level, version = _policy(new.metadata.labels, "enforce")
    old_level, old_version = _policy(old.metadata.labels, "enforce")
    is_no_stricter = version == old_version and LEVELS.index(level) <= LEVELS.index(old_level)
    if level == PRIVILEGED or is_no_stricter:
        return ()
    names: dict[str, list[str]] = {}
    for _, pod in store.by(PODS_BY_NAMESPACE, new.metadata.name):
        violations = find_violations(
            level, CheckInput(pod.spec, pod.metadata.annotations, _minor_version(version))
        )
        if violations:
            reasons = ", ".join(reason for reason, _ in violations)
            names.setdefault(reasons, []).append(pod.metadata.name)
    if not names:
        return ()
    head = (
        f'existing pods in namespace "{new.metadata.name}" violate the new PodSecurity enforce level '
        f'"{level}:{version}"'
    )
    return (
        head,
        *sorted(f"{_summarize_names(each)}: {reasons}" for reasons, each in names.items()),
    )


def _summarize_names(names: list[str]) -> str:
    """Return the first name, and how many others there are."""
    others = len(names) - 1
    if not others:
        return names[0]
    return f"{min(names)} (and {others} other pod{'s' if others >= PLURAL_MIN else ''})"
