"""Compares the nodes, and the rules that namespaces enforce on new pods."""

from collections.abc import Iterator

from clusterlab.content import limits
from clusterlab.content.tasks.damage.findings import Damage
from clusterlab.content.tasks.damage.survey import Change, Survey
from simulation.formats.quantities import parse_quantity
from simulation.kube.api.admission.limit_ranger import with_default_resources
from simulation.kube.api.admission.pod_security import enforced_policy
from simulation.kube.faults import control_plane
from simulation.kube.objects.config import Namespace
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.objects.node import Node
from simulation.kube.objects.pod import Container, Pod, PodSpec
from simulation.kube.objects.policy import ResourceQuota
from simulation.kube.rules.pod_security import LEVELS

NODE_STATE_TAINTS = "node.kubernetes.io/"
"""The prefix of the taints that mark a node as cordoned, not ready or under pressure."""


def compare_nodes(change: Change) -> Iterator[Damage]:
    """Yield the nodes that no longer do their job, or no longer keep pods away."""
    before, after = change.before, change.after
    for old in before.store.list(Node):
        name = old.metadata.name
        new, params = after.store.get(Node, name), {"node": name}
        is_worker = name not in before.world.control_plane()
        if is_available(before, old):
            is_tainted = new and is_worker and list_taints(new) and not list_taints(old)
            if new is None or is_tainted or not is_available(after, new):
                yield Damage("worker" if is_worker else "control-plane", params)
            elif not list_taints(new):
                yield from (Damage("taint", params | {"taint": e}) for e in list_taints(old))
        elif after.world.is_up(name) > before.world.is_up(name):
            yield Damage("powered-on", params)


def list_taints(node: Node) -> list[str]:
    """Return the keys of the taints that someone added to keep pods off a node."""
    keys = (each.key for each in node.spec.taints if each.effect != "PreferNoSchedule")
    return [each for each in keys if not each.startswith(NODE_STATE_TAINTS)]


def is_available(survey: Survey, node: Node) -> bool:
    """Return whether a node is healthy and isn't cordoned."""
    world, name = survey.world, node.metadata.name
    processes = control_plane.PROCESSES if name in world.control_plane() else ()
    return (
        all(world.is_process_running(name, each) for each in ("kubelet", *processes))
        and not any(each.key.startswith(NODE_STATE_TAINTS) for each in node.spec.taints)
        and not any(e.status == "True" and "Pressure" in e.type for e in node.status.conditions)
        and not node.spec.unschedulable
    )


def compare_namespaces(change: Change) -> Iterator[Damage]:
    """Yield the quotas, default limits and security standards that no longer apply."""
    for name in (each.metadata.name for each in change.before.store.list(Namespace)):
        old, new = _read_rules(change.before, name), _read_rules(change.after, name)
        for rule, most in old.items():
            if rule not in new or new[rule] > limits.USEFUL_QUOTA_GROWTH_MAX * most > 0:
                yield Damage("namespace", {"namespace": name, "rule": rule})


def _read_rules(survey: Survey, namespace: str) -> dict[str, float]:
    """Return a namespace's rules, each with its limit, or with 0 if it has none."""
    rules: dict[str, float] = {}
    for quota in survey.store.list(ResourceQuota):
        hard = quota.spec.get("hard") if quota.metadata.namespace == namespace else None
        for resource, text in (hard or {}).items():
            rule = f"ResourceQuota hard.{resource.removeprefix('requests.').removeprefix('count/')}"
            amount = float(parse_quantity(text) or 0)
            rules[rule] = min(amount, rules.get(rule, amount))
    plain = Pod(metadata=ObjectMeta(namespace=namespace), spec=PodSpec((Container("plain"),)))
    defaults = with_default_resources(plain, survey.store).spec.containers[0].resources.limits
    for resource, limit in (("cpu", defaults.cpu), ("memory", defaults.memory)):
        if limit:
            rules[f"LimitRange default.{resource}"] = limit
    enforced = LEVELS.index(enforced_policy(namespace, survey.store)[0])
    return rules | {f"PodSecurity {level}": 0 for level in LEVELS[1 : enforced + 1]}
