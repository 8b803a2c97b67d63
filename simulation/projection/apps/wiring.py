"""Determines the rows of the Apps view, and the objects that belong to each row.

This structure (the wiring) contains no status. It only changes when objects are created, deleted or
edited, so most frames reuse it.
"""

from dataclasses import dataclass, field

from simulation.kernel.budget import allow_slice
from simulation.kernel.units import Instant
from simulation.kube.controllers import root_ca_publisher
from simulation.kube.controllers.statefulset.claims import template_name
from simulation.kube.controllers.statefulset.pod_order import desired_ordinals
from simulation.kube.network.ingress.annotations.options import parse_options
from simulation.kube.network.ingress.annotations.response_headers import AnnotationResolver
from simulation.kube.network.policy_rules import selector_of, types_of
from simulation.kube.network.service_colors import assign_colors
from simulation.kube.objects.autoscaling import HorizontalPodAutoscaler
from simulation.kube.objects.config import ConfigMap, PersistentVolumeClaim, Secret
from simulation.kube.objects.kinds import AnyObject, key_of, kind_of
from simulation.kube.objects.meta import LabelSelector
from simulation.kube.objects.policy import PodDisruptionBudget
from simulation.kube.objects.service import Ingress, Service
from simulation.kube.objects.workload import ReplicaSet, StatefulSet
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.pods import matches_selector
from simulation.kube.rules.references import Reference, list_references
from simulation.kube.rules.unstructured import get_map, get_maps, get_string
from simulation.kube.rules.volumes import claim_names
from simulation.kube.store.indexes import owner_key
from simulation.kube.store.owners import CONTROLLER_KINDS
from simulation.kube.store.store import Change, Store
from simulation.kube.world import World
from simulation.lab.client_story import is_helm_record
from simulation.lab.setup.initial_world import OPENS_AT
from simulation.lab.workloads import LabelIndex, Workload, list_workloads, object_row_key, row_key
from simulation.projection.apps.sources import find_sources, live_inputs
from simulation.projection.deltas import Row

USED_KINDS = ("ConfigMap", "Secret", "PersistentVolumeClaim", "ServiceAccount")
WIRED_KINDS = (
    *USED_KINDS,
    *(
        "CustomResourceDefinition",
        "Gateway",
        "GatewayClass",
        "HTTPRoute",
        "Ingress",
        "IngressClass",
    ),
    *("Namespace", "NetworkPolicy", "ReferenceGrant", "Service"),
)
"""Kinds that change rarely enough to rewire after every change."""
IN_EVERY_NAMESPACE = (("ConfigMap", root_ca_publisher.NAME), ("ServiceAccount", "default"))
API_SERVICE = "default/kubernetes"


@dataclass(slots=True)
class RowPlan:
    """The objects in one row. Names are in the row's namespace."""

    kind: str
    namespace: str
    name: str
    created: Instant
    pod_owners: list[str] = field(default_factory=list)
    """A Deployment's ReplicaSets or a CronJob's Jobs."""
    services: list[Row] = field(default_factory=list)
    """The Services that select the row's pods, with their traffic sources. Endpoint counts are added later."""
    policies: list[Row] = field(default_factory=list)
    autoscalers: list[str] = field(default_factory=list)
    budgets: list[str] = field(default_factory=list)
    references: list[Reference] = field(default_factory=list)


class Wiring:
    """The plans of all rows."""

    def __init__(self, world: World) -> None:
        self._store = store = world.store
        self._live_inputs = live_inputs(world)
        self.plans: dict[str, RowPlan] = {}
        self._pod_labels: dict[str, set[object]] = {}
        """The label sets of each owner's pods, by its UID."""
        workloads = list_workloads(store)
        self._index = LabelIndex(workloads)
        for workload in workloads:
            allow_slice(50)
            self._add_workload(workload)
        self._add_services(world)
        self._add_policies()
        self._add_autoscalers()
        self._add_unused(workloads)
        self._add_custom_objects(world, workloads)

    def is_outdated(self, world: World, changes: list[Change]) -> bool:
        """Return whether anything that the plans depend on has changed."""
        owners: set[str] = set()
        for change in changes:
            if change.kind in WIRED_KINDS or change.kind in world.kinds:
                return True
            if _wired_fields(change.old) != _wired_fields(change.new):
                if change.kind != "Pod":
                    return True
                owners.update(owner_key(each) for each in (change.old, change.new) if each)
        # Adding or removing a replica doesn't affect wiring. A pod without a known owner has its own row.
        return live_inputs(world) != self._live_inputs or any(
            self._pod_labels.get(owner) != _pod_labels(self._store, owner) for owner in owners
        )

    def _plan(self, obj: AnyObject) -> RowPlan:
        """Return the plan of an object's own row, adding the row if it's new."""
        key, meta = object_row_key(obj), obj.metadata
        if key not in self.plans:
            created = meta.creation_timestamp or 0
            self.plans[key] = RowPlan(kind_of(obj), meta.namespace, meta.name, created)
        return self.plans[key]

    def _add_workload(self, workload: Workload) -> None:
        plan, spec = self._plan(workload.obj), workload.template.spec
        plan.references = list_references(spec)
        for owner in workload.pod_owners:
            labels = _pod_labels(self._store, owner.metadata.uid)
            if workload.kind != "Pod":
                self._pod_labels[owner.metadata.uid] = labels
            if owner is not workload.obj:
                plan.pod_owners.append(owner.metadata.name)
                if labels and isinstance(owner, ReplicaSet) and owner.spec.template.spec != spec:
                    # During a rollout, the old pods still use the old objects.
                    plan.references += list_references(owner.spec.template.spec)
        account_key = f"{workload.namespace}/{spec.service_account_name or 'default'}"
        account = self._store.get("ServiceAccount", account_key)
        if account is not None and not spec.rest.get("imagePullSecrets"):
            names = (
                get_string(each, "name") for each in get_maps(account.rest, "imagePullSecrets")
            )
            plan.references += [
                Reference("Secret", e, "image-pull", optional=True) for e in names if e
            ]

    def _add_services(self, world: World) -> None:
        services, sources = self._store.list(Service), find_sources(world)
        lanes = assign_colors(services, world.traffic.state.service_colors)
        routing_objects = [*self._store.list(Ingress), *self._store.list("HTTPRoute")]
        certificates = {
            (kind_of(each), key_of(each)): self._certificates(each) for each in routing_objects
        }
        displayed_routers: set[tuple[str, str]] = set()
        for service in services:
            key = key_of(service)
            service_sources = sources.pop(key, [])
            if key == API_SERVICE and not service_sources:
                continue
            plans, matches = self._plans_behind(service)
            fields = _service_fields(key, service) | {"lane": lanes.get(key, 0), "matches": matches}
            objects = dict.fromkeys(
                (each["kind"], each["object"]["key"]) for each in service_sources
            )
            displayed_routers.update(objects)
            secrets = [
                secret
                for each in objects
                if each[1].startswith(f"{service.metadata.namespace}/")
                for secret in certificates.get(each, ())
            ]
            front = {"service": fields, "sources": service_sources}
            allow_slice(20 + len(plans))
            for plan in plans:
                plan.services.append(front)
                plan.references += secrets
        dangling: dict[tuple[str, str], dict[str, list[Row]]] = {}
        for key, service_sources in sources.items():
            for each in service_sources:
                missing = dangling.setdefault((each["kind"], each["object"]["key"]), {})
                missing.setdefault(key, []).append(each)
        for router in routing_objects:
            name = (kind_of(router), key_of(router))
            if name in dangling or name not in displayed_routers:
                self._plan(router).services += [
                    {"service": _service_fields(key, None), "sources": service_sources}
                    for key, service_sources in dangling.get(name, {}).items()
                ]

    def _plans_behind(self, service: Service) -> tuple[list[RowPlan], bool]:
        """Return the rows that show a Service, and whether its selector matches them or is only a near miss."""
        meta, selector = service.metadata, service.spec.selector
        if selector and service.spec.type != "ExternalName":
            if selected := self._index.select(meta.namespace, selector):
                return [self.plans[each.key] for each in selected], True
            if closest := self._index.closest_match(meta.namespace, meta.name, selector):
                return [self.plans[closest.key]], False
        return [self._plan(service)], True

    def _certificates(self, router: AnyObject) -> list[Reference]:
        """Return the TLS Secrets that serve an Ingress or HTTPRoute and are in its namespace."""
        if isinstance(router, Ingress):
            entries = (each for each in router.spec.tls if each.secret_name)
            return [Reference("Secret", e.secret_name, "tls", ", ".join(e.hosts)) for e in entries]
        namespace, references = router.metadata.namespace, []
        for parent in get_maps(get_map(router.rest, "spec"), "parentRefs"):
            key = f"{get_string(parent, 'namespace', namespace)}/{get_string(parent, 'name')}"
            gateway = self._store.get("Gateway", key)
            for secret_namespace, name, host in _gateway_secrets(gateway) if gateway else ():
                if secret_namespace == namespace:
                    references.append(Reference("Secret", name, "tls", host))
        return references

    def _select(self, obj: AnyObject, selector: LabelSelector | None) -> list[Workload]:
        if selector is None:
            return []
        candidates = self._index.select(obj.metadata.namespace, selector.match_labels)
        allow_slice(len(candidates) * (1 + len(selector.match_expressions)))
        return [
            each
            for each in candidates
            if not selector.match_expressions
            or any(matches_selector(selector, labels) for labels in each.label_sets)
        ]

    def _add_policies(self) -> None:
        for policy in self._store.list("NetworkPolicy"):
            spec = get_map(policy.rest, "spec")
            entry = {"name": policy.metadata.name, "types": list(types_of(spec))}
            selected = self._select(policy, selector_of(spec.get("podSelector")))
            plans = [self.plans[e.key] for e in selected if not e.template.spec.host_network]
            for plan in plans or [self._plan(policy)]:
                plan.policies.append(entry)
        for budget in self._store.list(PodDisruptionBudget):
            plans = [self.plans[each.key] for each in self._select(budget, budget.spec.selector)]
            for plan in plans or [self._plan(budget)]:
                plan.budgets.append(budget.metadata.name)

    def _add_autoscalers(self) -> None:
        for autoscaler in self._store.list(HorizontalPodAutoscaler):
            meta, target = autoscaler.metadata, autoscaler.spec.scale_target_ref
            target_obj = self._store.get(target.kind, f"{meta.namespace}/{target.name}")
            plan = None
            if target_obj is not None and target.kind in CONTROLLER_KINDS:
                plan = self.plans.get(row_key(self._store, target_obj))
            if plan is None:
                plan = self._plan(autoscaler)
            plan.autoscalers.append(meta.name)

    def _add_custom_objects(self, world: World, workloads: list[Workload]) -> None:
        """Put a custom object in the rows of the workloads that it owns, or else in its own row."""
        plans_by_owner: dict[tuple[str, str], list[RowPlan]] = {}
        for workload in workloads:
            for owner in workload.obj.metadata.owner_references:
                plans = plans_by_owner.setdefault((workload.namespace, owner.uid), [])
                plans.append(self._plan(workload.obj))
        for kind in world.kinds:
            for each in self._store.list(kind):
                meta = each.metadata
                plans = plans_by_owner.get((meta.namespace, meta.uid), [])
                for plan in plans:
                    plan.references.append(Reference(kind, meta.name, "owner"))
                if not plans:
                    self._plan(each)

    def _add_unused(self, workloads: list[Workload]) -> None:
        used_objects = {
            (each.kind, f"{plan.namespace}/{each.name}")
            for plan in self.plans.values()
            for each in plan.references
        }
        used_objects |= _ingress_controller_objects(self._store)
        used_objects |= {
            ("PersistentVolumeClaim", key) for key in _pod_claims(self._store, workloads)
        }
        for kind in USED_KINDS:
            for each in self._store.list(kind):
                meta = each.metadata
                # The lab's own components read their configuration without mounting it.
                is_built_in = (kind, meta.name) in IN_EVERY_NAMESPACE or (
                    meta.namespace in SYSTEM_NAMESPACES
                    and (meta.creation_timestamp or 0) < OPENS_AT
                )
                is_hidden = is_built_in or is_helm_record(each)
                if (kind, key_of(each)) not in used_objects and not is_hidden:
                    self._plan(each).references.append(Reference(kind, meta.name, ""))


def _wired_fields(obj: AnyObject | None) -> object:
    """Return the fields that wiring reads from a kind whose status changes often."""
    if isinstance(obj, HorizontalPodAutoscaler | PodDisruptionBudget):
        return obj.metadata.uid, obj.spec
    if obj is None or kind_of(obj) not in CONTROLLER_KINDS:
        return None
    meta, spec = obj.metadata, obj.spec  # type: ignore[union-attr]
    template = getattr(spec, "template", None) or getattr(spec, "job_template", None)
    # A StatefulSet's replicas decide which claims are in use.
    contents = spec if isinstance(obj, StatefulSet) else template
    return meta.uid, meta.labels, meta.owner_references, meta.deletion_timestamp, contents


def _pod_labels(store: Store, owner: str) -> set[object]:
    return {category[0] for category in store.pod_counts.for_owner(owner)}


def _service_fields(key: str, service: Service | None) -> Row:
    spec = (service or Service()).spec
    ports = [
        {
            "port": each.port,
            "target": each.target_port or each.port,
            "node_port": each.node_port,
            "protocol": each.protocol,
        }
        for each in spec.ports
    ]
    return {
        "key": key,
        "name": key.partition("/")[2],
        "type": spec.type if service else "",
        "headless": spec.cluster_ip == "None",
        "external_name": spec.external_name,
        "lane": 0,
        "ports": ports,
        "exists": service is not None,
        "matches": True,
    }


def _gateway_secrets(gateway: AnyObject) -> list[tuple[str, str, str]]:
    """Return the namespace, name and host of each certificate of a Gateway's listeners."""
    namespace = gateway.metadata.namespace
    return [
        (get_string(each, "namespace", namespace), name, get_string(listener, "hostname"))
        for listener in get_maps(get_map(gateway.rest, "spec"), "listeners")
        for each in get_maps(get_map(listener, "tls"), "certificateRefs")
        if (name := get_string(each, "name"))
    ]


def _ingress_controller_objects(store: Store) -> set[tuple[str, str]]:
    """Return the kinds and keys of the Secrets and ConfigMaps that Ingresses and Gateways name."""
    referenced_objects: set[tuple[str, str]] = set()

    def get_secret(key: str) -> Secret | None:
        referenced_objects.add(("Secret", key))
        return store.get(Secret, key)

    def get_config_map(key: str) -> ConfigMap | None:
        referenced_objects.add(("ConfigMap", key))
        return store.get(ConfigMap, key)

    for ingress in store.list(Ingress):
        allow_slice(200)
        parse_options(ingress, AnnotationResolver(get_secret, get_config_map, {}))
        for each in ingress.spec.tls:
            referenced_objects.add(("Secret", f"{ingress.metadata.namespace}/{each.secret_name}"))
    for gateway in store.list("Gateway"):
        referenced_objects.update(
            ("Secret", f"{secret_namespace}/{name}")
            for secret_namespace, name, _ in _gateway_secrets(gateway)
        )
    return referenced_objects


def _pod_claims(store: Store, workloads: list[Workload]) -> set[str]:
    """Return the claims that belong to single pods: a StatefulSet's, and those of ephemeral volumes."""
    claim_keys: set[str] = set()
    ordinals: dict[str, range] = {}
    for workload in workloads:
        if isinstance(workload.obj, StatefulSet) and workload.obj.spec.volume_claim_templates:
            claim_keys.update(
                f"{workload.namespace}/{e}" for pod in workload.pods for e in claim_names(pod)
            )
            for template in workload.obj.spec.volume_claim_templates:
                prefix = f"{workload.namespace}/{template_name(template)}-{workload.name}"
                ordinals[prefix] = desired_ordinals(workload.obj)
    for claim in store.list(PersistentVolumeClaim):
        prefix, _, ordinal = key_of(claim).rpartition("-")
        # A claim stays in use while its pod is being replaced.
        is_wanted = ordinal.isdecimal() and int(ordinal) in ordinals.get(prefix, ())
        if is_wanted or any(each.kind == "Pod" for each in claim.metadata.owner_references):
            claim_keys.add(key_of(claim))
    return claim_keys
