"""Builds a row of the `app` table from its plan and the current status of its objects."""

from collections.abc import Mapping
from heapq import nsmallest
from typing import cast

from simulation.kube.controllers.deployment.revisions import revision_of
from simulation.kube.controllers.statefulset.claims import template_name
from simulation.kube.objects.autoscaling import HorizontalPodAutoscaler
from simulation.kube.objects.config import PersistentVolumeClaim
from simulation.kube.objects.kinds import AnyObject, key_of, kind_of
from simulation.kube.objects.pod import Container, Pod
from simulation.kube.objects.policy import PodDisruptionBudget
from simulation.kube.objects.workload import CronJob, Deployment, Job, ReplicaSet, StatefulSet
from simulation.kube.rules import volumes
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.references import Reference
from simulation.kube.rules.unstructured import get_map, get_string
from simulation.kube.store.owners import CONTROLLER_KINDS
from simulation.kube.world import World
from simulation.lab.inspect.releases import release_of
from simulation.lab.workloads import WorkloadObject, template_of
from simulation.projection.apps import status
from simulation.projection.apps.pods import PodGroup, PodIndex, PodSummary
from simulation.projection.apps.wiring import RowPlan
from simulation.projection.deltas import Row
from simulation.projection.limits import APP_ROW_PARTS_MAX, GROUP_PODS_MAX, GROUP_UNHEALTHY_PODS_MAX
from simulation.projection.pinned_volumes import pinned_node
from simulation.projection.tiles import LETTERS, UNHEALTHY_LETTERS

Input = tuple[str, str]
"""One input of a row: (kind, key) for an object, or (PODS_OF or ENDPOINTS_OF, key)."""
PODS_OF = "pods of"
ENDPOINTS_OF = "endpoints of"

SCALABLE_KINDS = ("Deployment", "ReplicaSet", "ReplicationController", "StatefulSet")


class RowBuilder:
    """Builds one row, and records what it reads so that the table knows when to rebuild it."""

    def __init__(
        self,
        world: World,
        plan: RowPlan,
        pods: PodIndex,
        endpoints: Mapping[str, Mapping[str, int]],
    ) -> None:
        self._world, self._plan, self._pods, self._endpoints = world, plan, pods, endpoints
        self._groups: list[PodGroup] = []
        self._omitted = 0
        self.inputs: set[Input] = set()
        self.parts = 1
        """The number of items in the row, which counts toward APP_PARTS_MAX."""

    def build(self) -> Row:
        """Return the row."""
        plan = self._plan
        row = {
            "kind": plan.kind,
            "ns": plan.namespace,
            "name": plan.name,
            "created": plan.created,
            "system": plan.namespace in SYSTEM_NAMESPACES,
            "is_workload": plan.kind in CONTROLLER_KINDS,
            "wanted": 0,
            "ready": 0,
            "scalable": plan.kind in SCALABLE_KINDS,
            "images": [],
            "containers": [],
            "status": "",
            "schedule": "",
            "next_at": None,
            "attempts": None,
            "assumed_pod": "",
            "groups": [],
        }
        if row["is_workload"]:
            row |= self._workload(cast(WorkloadObject, self._get(plan.kind, plan.name)))
        autoscalers = [self._autoscaler(name) for name in self._limit(plan.autoscalers, 1)]
        return row | {
            "autoscaler": autoscalers[0] if autoscalers else None,
            "budgets": [self._budget(name) for name in self._limit(plan.budgets)],
            "fronts": [self._front(each) for each in self._limit(plan.services)],
            "policies": self._limit(plan.policies),
            "uses": self._uses(),
            "omitted": self._omitted,
        }

    def _get(self, kind: str, name: str, is_namespaced: bool = True) -> AnyObject | None:
        key = f"{self._plan.namespace}/{name}" if is_namespaced else name
        self.inputs.add((kind, key))
        return self._world.store.get(kind, key)

    def _limit[Part](self, parts: list[Part], limit: int = APP_ROW_PARTS_MAX) -> list[Part]:
        self._omitted += max(0, len(parts) - limit)
        self.parts += min(len(parts), limit)
        return parts[:limit]

    def _pods_of(self, owner: WorkloadObject) -> PodGroup:
        if isinstance(owner, Pod):
            return PodGroup([self._pods.summaries[key_of(owner)]])
        self.inputs.add((PODS_OF, owner.metadata.uid))
        return self._pods.by_owner.get((self._plan.namespace, owner.metadata.uid)) or PodGroup()

    def _workload(self, obj: WorkloadObject) -> Row:
        """Return a workload's part of a row, with one group of pods for each owner, such as a ReplicaSet."""
        owners = [(each, self._pods_of(each)) for each in self._pod_owners(obj)]
        self._groups = [pods for _, pods in owners]
        desired_count, ready = status.replica_counts(obj, self._groups)
        # The previous ReplicaSet stays when it's empty, because an undo would scale it up again.
        visible_owners = owners[:2] + [
            (each, pods)
            for each, pods in owners[2:]
            if pods.pods or not isinstance(each, ReplicaSet) or each.spec.replicas
        ]
        containers = template_of(obj).spec.containers
        row = {
            "wanted": desired_count,
            "ready": ready,
            "images": [each.image for each in containers],
            "containers": [self._container(each) for each in containers[:APP_ROW_PARTS_MAX]],
            "status": status.status_of(obj),
            "assumed_pod": next((min(each.assumed) for each in self._groups if each.assumed), ""),
            "groups": [
                self._group(each, pods, each is obj) for each, pods in self._limit(visible_owners)
            ],
        }
        if release := release_of(self._world.store, obj):
            row["release"] = release
        if isinstance(obj, Job):
            row["attempts"] = status.attempts_of(obj, self._groups[0])
        if isinstance(obj, CronJob):
            row |= {"schedule": obj.spec.schedule, "next_at": status.next_run_at(self._world, obj)}
        return row

    def _container(self, spec: Container) -> Row:
        ports = [each.container_port for each in spec.ports[:APP_ROW_PARTS_MAX]]
        mounts = (spec.rest.get("volumeMounts") or [])[:APP_ROW_PARTS_MAX]
        self.parts += 1 + len(mounts)
        return {
            "name": spec.name,
            "ports": ports,
            "cpu": spec.resources.requests.cpu or 0,
            "volumes": [get_string(each, "name") for each in mounts],
        }

    def _pod_owners(self, obj: WorkloadObject) -> list[WorkloadObject]:
        """Return the objects that own a workload's pods, newest first."""
        if not isinstance(obj, CronJob | Deployment):
            return [obj]
        kind = "Job" if isinstance(obj, CronJob) else "ReplicaSet"
        owners = [cast(WorkloadObject, self._get(kind, name)) for name in self._plan.pod_owners]
        owners.sort(key=lambda each: (_revision(each), each.metadata.creation_timestamp or 0))
        return owners[::-1]

    def _group(self, owner: WorkloadObject, pods: PodGroup, is_top_level: bool) -> Row:
        """Describe one owner's pods. A large group lists only some unhealthy pods, but counts them all."""
        containers = template_of(owner).spec.containers
        if len(pods.pods) <= GROUP_PODS_MAX:
            visible_pods = sorted(pods.pods.values())
        else:
            unhealthy = pods.unhealthy.values()
            visible_pods = nsmallest(
                GROUP_UNHEALTHY_PODS_MAX,
                unhealthy,
                lambda e: (UNHEALTHY_LETTERS.index(e.letter), e),
            )
        if isinstance(owner, StatefulSet):
            # The names differ only in their ordinals.
            visible_pods.sort(key=lambda each: (len(each.name), each.name))
        self.parts += len(visible_pods)
        return {
            "kind": "" if is_top_level else kind_of(owner),
            "name": owner.metadata.name,
            "revision": _revision(owner),
            "image": containers[0].image if containers else "",
            "created": owner.metadata.creation_timestamp or 0,
            "wanted": status.replica_counts(owner, [pods])[0],
            "status": status.status_of(owner),
            "attempts": status.attempts_of(owner, pods),
            "pods": [self._pod(each, owner) for each in visible_pods],
            "counts": {letter: pods.letters[letter] for letter in LETTERS if pods.letters[letter]},
        }

    def _pod(self, pod: PodSummary, owner: WorkloadObject) -> Row:
        templates = owner.spec.volume_claim_templates if isinstance(owner, StatefulSet) else ()
        names = self._limit([f"{template_name(each)}-{pod.name}" for each in templates])
        return {
            "name": pod.name,
            "node": pod.node,
            "letter": pod.letter,
            "status": pod.status,
            "claims": [self._pod_claim(name) for name in names],
        }

    def _pod_claim(self, name: str) -> Row:
        claim = self._get("PersistentVolumeClaim", name)
        volume = (
            volumes.claim_volume_name(claim) if isinstance(claim, PersistentVolumeClaim) else ""
        )
        node = pinned_node(self._get("PersistentVolume", volume, is_namespaced=False))
        return {"name": name, **_claim_fields(claim), "volume": volume, "node": node}

    def _autoscaler(self, name: str) -> Row:
        spec = cast(HorizontalPodAutoscaler, self._get("HorizontalPodAutoscaler", name)).spec
        min_replicas = 1 if spec.min_replicas is None else spec.min_replicas
        return {"name": name, "min": min_replicas, "max": spec.max_replicas}

    def _budget(self, name: str) -> Row:
        budget = cast(PodDisruptionBudget, self._get("PodDisruptionBudget", name))
        return {"name": name, "allowed": budget.status.disruptions_allowed}

    def _front(self, front: Row) -> Row:
        service = front["service"]
        self.inputs.add((ENDPOINTS_OF, service["key"]))
        endpoints = sum(self._endpoints.get(service["key"], {}).values())
        return {
            "service": service | {"endpoints": endpoints, "ports": self._limit(service["ports"])},
            "sources": self._limit(front["sources"]),
        }

    def _uses(self) -> list[Row]:
        by_object: dict[tuple[str, str], list[Reference]] = {}
        for each in self._plan.references:
            by_object.setdefault((each.kind, each.name), []).append(each)
        return [self._use(*key, by_object[key]) for key in self._limit(list(by_object))]

    def _use(self, kind: str, name: str, references: list[Reference]) -> Row:
        obj = self._get(kind, name)
        usages = list(dict.fromkeys((each.how, each.at) for each in references if each.how))
        usages = usages[:APP_ROW_PARTS_MAX]
        self.parts += len(usages)
        return {
            "kind": kind,
            "name": name,
            "exists": obj is not None,
            "optional": all(each.optional for each in references),
            "via": [{"how": how, "at": at} for how, at in usages],
            "stale": sum(each.stale[kind, name] for each in self._groups),
            **_claim_fields(obj),
        }


def _revision(obj: WorkloadObject) -> int:
    return revision_of(obj) if isinstance(obj, ReplicaSet) else 0


def _claim_fields(claim: AnyObject | None) -> Row:
    if not isinstance(claim, PersistentVolumeClaim):
        return {"size": "", "phase": ""}
    size = get_map(claim.status, "capacity").get("storage") or volumes.requested_storage(claim)
    is_terminating = claim.metadata.deletion_timestamp is not None
    phase = "Terminating" if is_terminating else claim.status.get("phase") or "Pending"
    return {"size": str(size), "phase": str(phase)}
