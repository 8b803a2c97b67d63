"""Validation of Deployments, ReplicaSets, DaemonSets, StatefulSets and ReplicationControllers.

Follows pkg/apis/apps/validation, including the order in which errors are reported.
"""

import re

from simulation.kernel.records import Json
from simulation.kube.api.validation import pods, storage
from simulation.kube.api.validation.waivers import waivable
from simulation.kube.objects.field_errors import (
    ErrorList,
    GoStruct,
    forbidden,
    format_value,
    invalid_value,
    required,
    selector_as_struct,
    validate_dns_label,
    validate_enum,
    validate_int_or_percent,
    validate_label_selector,
    validate_max_100_percent,
    validate_non_negative,
)

STRATEGIES = ("Recreate", "RollingUpdate")
NO_MATCH = "`selector` does not match template `labels`"
LATE = "activeDeadlineSeconds in {} is not Supported"
CLAIM_POLICIES = ("Retain", "Delete")


def validate_replication_controller(content: Json, own: ErrorList) -> ErrorList:
    """Validate a ReplicationController's counts and pod template.

    own: the errors in its selector.
    """
    spec = content.get("spec") or {}
    found = validate_non_negative("spec", spec, "minReadySeconds", "replicas")
    if spec.get("template") is None:
        return [*found, *own, required("spec.template")]
    return found + own + _template(spec, "ReplicationController")


def validate_replica_set(content: Json) -> ErrorList:
    """Return what is wrong with a ReplicaSet."""
    spec = content.get("spec") or {}
    return validate_non_negative("spec", spec, "replicas", "minReadySeconds") + _selected(spec)


def validate_deployment(content: Json) -> ErrorList:
    """Return what is wrong with a Deployment."""
    spec = content.get("spec") or {}
    found = validate_non_negative("spec", spec, "replicas") + _selected(spec) + _strategy(spec)
    numbers = ("minReadySeconds", "revisionHistoryLimit", "progressDeadlineSeconds")
    found += validate_non_negative("spec", spec, *numbers)
    deadline, ready = spec.get("progressDeadlineSeconds", 600), spec.get("minReadySeconds") or 0
    if deadline is not None and deadline <= ready:
        text = "must be greater than minReadySeconds"
        found.append(invalid_value("spec.progressDeadlineSeconds", deadline, text))
    return found


def _selected(spec: Json) -> ErrorList:
    """Return what is wrong with a selector, and with the template if the selector can be read."""
    given = spec.get("selector")
    found = _selector(given, "deployment")
    if given is not None and validate_label_selector("spec.selector", given):
        return [
            *found,
            invalid_value("spec.selector", selector_as_struct(given), "invalid label selector"),
        ]
    # Upstream says "deployment" and "ReplicaSet" of both.
    return found + _mismatch(spec) + _template(spec, "ReplicaSet")


def _selector(given: Json | None, kind: str) -> ErrorList:
    if given is None:
        return [required("spec.selector")]
    found = validate_label_selector("spec.selector", given)
    if not given.get("matchLabels") and not given.get("matchExpressions"):
        text = f"empty selector is invalid for {kind}"
        found.append(invalid_value("spec.selector", selector_as_struct(given), text))
    return found


def _mismatch(spec: Json) -> ErrorList:
    labels = ((spec.get("template") or {}).get("metadata") or {}).get("labels")
    given = spec.get("selector")
    if given is not None and pods.selector_matches(given, labels or {}):
        return []
    return [invalid_value("spec.template.metadata.labels", labels, NO_MATCH)]


def _template(spec: Json, kind: str) -> ErrorList:
    """Validate a template for long-running pods."""
    given = spec.get("template") or {}
    return pods.validate_pod_template("spec.template", given) + _validate_long_running(given, kind)


def _validate_long_running(template: Json, kind: str) -> ErrorList:
    path, spec = "spec.template.spec", template.get("spec") or {}
    found = validate_enum(
        f"{path}.restartPolicy", spec.get("restartPolicy") or "Always", ("Always",)
    )
    if spec.get("activeDeadlineSeconds") is not None:
        found.append(forbidden(f"{path}.activeDeadlineSeconds", LATE.format(kind)))
    return found


def _strategy(spec: Json) -> ErrorList:
    strategy = spec.get("strategy") or {}
    path = "spec.strategy.rollingUpdate"
    rolling = strategy.get("rollingUpdate")
    sort = strategy.get("type") or "RollingUpdate"
    if sort not in STRATEGIES:
        shown = _shown(sort, rolling, MaxUnavailable="maxUnavailable", MaxSurge="maxSurge")
        return validate_enum("spec.strategy", shown, STRATEGIES)
    if sort == "Recreate" and rolling is not None:
        text = "may not be specified when strategy `type` is 'Recreate'"
        return [forbidden(path, text)]
    if rolling is None:
        return []
    surge, unavailable = rolling.get("maxSurge", "25%"), rolling.get("maxUnavailable", "25%")
    found = validate_int_or_percent(f"{path}.maxUnavailable", unavailable)
    found += validate_int_or_percent(f"{path}.maxSurge", surge)
    if not _counts(surge) and not _counts(unavailable):
        text = "may not be 0 when `maxSurge` is 0"
        found.append(invalid_value(f"{path}.maxUnavailable", unavailable, text))
    return found + validate_max_100_percent(f"{path}.maxUnavailable", unavailable)


def _shown(sort: str, rolling: Json | None, **fields: str) -> GoStruct:
    """Return a strategy as Go prints what has no names in JSON; fields: its names and ours."""
    amounts = None
    if rolling is not None:
        amounts = GoStruct({name: rolling.get(ours) for name, ours in fields.items()})
    return GoStruct(Type=sort, RollingUpdate=amounts)


# --- daemon sets


def validate_daemon_set(content: Json) -> ErrorList:
    """Return what is wrong with a DaemonSet."""
    spec = content.get("spec") or {}
    given = spec.get("selector")
    # That there has to be one is told by its template alone.
    found = [] if given is None else _selector(given, "daemonset")
    if given is None or not validate_label_selector("spec.selector", given):
        found = _mismatch(spec) + found
    found += _template(spec, "DaemonSet") + validate_non_negative("spec", spec, "minReadySeconds")
    return (
        found
        + _daemonset_strategy(spec)
        + validate_non_negative("spec", spec, "revisionHistoryLimit")
    )


def _daemonset_strategy(spec: Json) -> ErrorList:
    strategy = spec.get("updateStrategy") or {}
    path, sort = "spec.updateStrategy.rollingUpdate", strategy.get("type") or "RollingUpdate"
    if sort not in ("OnDelete", "RollingUpdate"):
        fields = {"MaxUnavailable": "maxUnavailable", "MaxSurge": "maxSurge"}
        shown = _shown(sort, strategy.get("rollingUpdate"), **fields)
        return validate_enum("spec.updateStrategy", shown, ("RollingUpdate", "OnDelete"))
    if sort == "OnDelete":
        return []
    rolling = strategy.get("rollingUpdate") or {}
    surge, unavailable = rolling.get("maxSurge", 0), rolling.get("maxUnavailable", 1)
    found = validate_int_or_percent(f"{path}.maxUnavailable", unavailable)
    found += validate_int_or_percent(f"{path}.maxSurge", surge)
    # What is no share counts as none.
    none = [not _counts(each) for each in (surge, unavailable)]
    if not any(none):
        text = "may not be set when maxUnavailable is non-zero"
        found.append(invalid_value(f"{path}.maxSurge", surge, text))
    if all(none):
        found.append(required(f"{path}.maxUnavailable", "cannot be 0 when maxSurge is 0"))
    found += waivable(validate_max_100_percent(f"{path}.maxSurge", surge))
    return found + validate_max_100_percent(f"{path}.maxUnavailable", unavailable)


def _counts(amount: int | str) -> bool:
    return (
        amount != 0
        if isinstance(amount, int)
        else bool(re.fullmatch(r"[0-9]+%?", amount)) and amount not in ("0", "0%")
    )


# --- stateful sets


def validate_stateful_set(content: Json) -> ErrorList:
    """Return what is wrong with a StatefulSet."""
    spec = content.get("spec") or {}
    found = _statefulset_policies(spec)
    for number, each in enumerate(spec.get("volumeClaimTemplates") or ()):
        path = f"spec.volumeClaimTemplates[{number}].spec"
        found += storage.validate_claim_spec(path, (each or {}).get("spec") or {})
    found += validate_non_negative("spec", spec, "replicas", "minReadySeconds")
    found += validate_non_negative("spec.ordinals", spec.get("ordinals") or {}, "start")
    if spec.get("serviceName"):
        found += validate_dns_label("spec.serviceName", spec["serviceName"])
    given, template = spec.get("selector"), _with_claims(spec)
    found += _selector(given, "statefulset")
    if given is not None and validate_label_selector("spec.selector", given):
        text = f"spec.selector: Invalid value: {format_value(selector_as_struct(given))}"
        found.append(("spec.selector", text))
    else:
        found += _mismatch(spec) + pods.validate_pod_template("spec.template", template)
    return found + _validate_long_running(template, "StatefulSet")


def _statefulset_policies(spec: Json) -> ErrorList:
    found: ErrorList = []
    manner = spec.get("podManagementPolicy") or "OrderedReady"
    if manner not in ("OrderedReady", "Parallel"):
        text = "must be 'OrderedReady' or 'Parallel'"
        found.append(invalid_value("spec.podManagementPolicy", manner, text))
    strategy = spec.get("updateStrategy") or {}
    sort, rolling = strategy.get("type") or "RollingUpdate", strategy.get("rollingUpdate")
    if sort not in ("OnDelete", "RollingUpdate"):
        fields = {"Partition": "partition", "MaxUnavailable": "maxUnavailable"}
        text = "must be 'RollingUpdate' or 'OnDelete'"
        found.append(invalid_value("spec.updateStrategy", _shown(sort, rolling, **fields), text))
    else:
        found += validate_non_negative(
            "spec.updateStrategy.rollingUpdate", rolling or {}, "partition"
        )
    if sort == "OnDelete" and rolling is not None:
        shown = GoStruct(Partition=rolling.get("partition", 0), MaxUnavailable=None)
        text = "only allowed for updateStrategy 'RollingUpdate'"
        found += waivable([invalid_value("spec.updateStrategy.rollingUpdate", shown, text)])
    kept = spec.get("persistentVolumeClaimRetentionPolicy") or {}
    for name in ("whenDeleted", "whenScaled"):
        path = f"spec.persistentVolumeClaimRetentionPolicy.{name}"
        found += validate_enum(path, kept.get(name) or "Retain", CLAIM_POLICIES)
    return found


def _with_claims(spec: Json) -> Json:
    """Return the template with what its claims become: volumes that stand before its own."""
    template = spec.get("template") or {}
    inner = template.get("spec") or {}
    names = [
        ((each or {}).get("metadata") or {}).get("name") or ""
        for each in spec.get("volumeClaimTemplates") or ()
    ]
    volumes = [
        {"persistentVolumeClaim": {"claimName": each}, "name": each}
        for each in dict.fromkeys(names)
    ]
    claimed = set(names)
    volumes += [each for each in inner.get("volumes") or () if each.get("name") not in claimed]
    return {**template, "spec": {**inner, "volumes": volumes}} if names else template
