"""Computes the details that an object's inspector panel shows in addition to its manifest."""

from collections.abc import Callable
from typing import Any

from simulation.kernel.records import Json
from simulation.kube.api.rbac.authorizer import bound_role, list_cluster_rbac, role_reference
from simulation.kube.api.rbac.bootstrap_policy import BINDING, ROLE
from simulation.kube.api.rbac.users import service_account_user
from simulation.kube.objects.kinds import AnyObject, key_of, kind_of
from simulation.kube.objects.policy import ResourceQuota
from simulation.kube.rules.resource_list import parse_amounts
from simulation.kube.world import World
from simulation.lab.inspect.guesses import SERVING_KINDS, describe_guesses
from simulation.lab.inspect.permissions import permissions_of, summarize_rules
from simulation.lab.limits import SUBJECTS_SHOWN_MAX


def describe_object_facts(world: World, obj: AnyObject, content: Json) -> Json:
    """Return the extra facts for an object. `content` is its JSON."""
    build = _FACTS.get(kind_of(obj))
    return build(world, obj, content) if build else {}


def _describe_workload(world: World, obj: AnyObject, content: Json) -> Json:
    guesses = describe_guesses(world, obj)
    return {"guesses": guesses} if guesses else {}


def redact(content: Json) -> Json:
    """Return an object's JSON without Secret values. kubectl apply copies them into an annotation."""
    if content["kind"] != "Secret":
        return content
    public_fields = {
        key: value for key, value in content.items() if key not in ("data", "stringData")
    }
    return public_fields | {"metadata": {**content["metadata"], "annotations": {}}}


def _describe_secret(world: World, secret: AnyObject, content: Json) -> Json:
    data = content.get("data") or {}
    # Base64 holds three bytes in four characters.
    sizes = {key: len("".join(str(data[key] or "").split()).rstrip("=")) * 3 // 4 for key in data}
    return {"sizes": sizes}


def _quota_usage(quota: ResourceQuota) -> list[Json]:
    hard, used = quota.spec.get("hard") or {}, quota.status.get("used") or {}
    limits, amounts = parse_amounts(hard), parse_amounts(used)
    return [
        {
            "resource": name,
            "used": str(used.get(name, 0)),
            "hard": str(hard[name]),
            "share": float(amounts.get(name, 0) / limit) if limit else 1,
        }
        for name, limit in sorted(limits.items())
    ]


def _describe_namespace(world: World, namespace: AnyObject, content: Json) -> Json:
    name = namespace.metadata.name
    bindings = [each for each in world.store.list("RoleBinding") if each.metadata.namespace == name]
    quotas = [each for each in world.store.list(ResourceQuota) if each.metadata.namespace == name]
    return {
        "quotas": [{"key": key_of(each), "usage": _quota_usage(each)} for each in quotas],
        **_list_subjects(bindings),
    }


def _list_subjects(bindings: list[AnyObject]) -> Json:
    """Return the subjects of the given role bindings, as kinds and keys that the UI can link to."""
    subjects: dict[tuple[str, str], None] = {}
    for binding in bindings:
        for subject in binding.rest.get("subjects") or ():
            kind, key = subject.get("kind"), str(subject.get("name"))
            if kind == "ServiceAccount":
                namespace = subject.get("namespace") or binding.metadata.namespace
                subjects[kind, f"{namespace}/{key}"] = None
            else:
                subjects["UserGroup" if kind == "Group" else "User", key] = None
    visible_subjects = list(subjects)[:SUBJECTS_SHOWN_MAX]
    return {
        "subjects": [{"kind": kind, "key": key} for kind, key in visible_subjects],
        "more": len(subjects) - len(visible_subjects),
    }


def _describe_binding(world: World, binding: AnyObject, content: Json) -> Json:
    kind, key = role_reference(binding)
    role = bound_role(world, binding, list_cluster_rbac(world, ROLE))
    return {
        "role": {"kind": kind, "key": key, "exists": role is not None},
        **summarize_rules(role, has_urls=not binding.metadata.namespace),
        **_list_subjects([binding]),
    }


def _describe_role(world: World, role: AnyObject, content: Json) -> Json:
    bindings = [*list_cluster_rbac(world, BINDING).values(), *world.store.list("RoleBinding")]
    role_bindings = [
        each for each in bindings if role_reference(each) == (kind_of(role), key_of(role))
    ]
    return {
        "bindings": [
            {"kind": kind_of(each), "key": key_of(each)}
            for each in role_bindings[:SUBJECTS_SHOWN_MAX]
        ],
        "more": max(0, len(role_bindings) - SUBJECTS_SHOWN_MAX),
        **summarize_rules(role),
    }


def _describe_service_account(world: World, account: AnyObject, content: Json) -> Json:
    meta = account.metadata
    return permissions_of(world, service_account_user(meta.namespace, meta.name))


_FACTS: dict[str, Callable[[World, Any, Json], Json]] = {
    **dict.fromkeys(SERVING_KINDS, _describe_workload),
    "ClusterRole": _describe_role,
    "ClusterRoleBinding": _describe_binding,
    "Namespace": _describe_namespace,
    "ResourceQuota": lambda world, quota, content: {"usage": _quota_usage(quota)},
    "Role": _describe_role,
    "RoleBinding": _describe_binding,
    "Secret": _describe_secret,
    "ServiceAccount": _describe_service_account,
}
