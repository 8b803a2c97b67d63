"""Deployment controller.

Keeps one ReplicaSet per template and scales old ones down as the new one scales up. Watches Deployments,
their ReplicaSets and, for the Recreate strategy, their pods. Writes ReplicaSets and the Deployment's
status. One sync scales in only one direction, and each write triggers another sync. Follows
pkg/controller/deployment (sync.go, rolling.go, recreate.go, progress.go).
"""

from msgspec.structs import replace

from simulation.kernel.reasons import Reason
from simulation.kernel.units import Instant
from simulation.kube.controllers.deployment import scaling
from simulation.kube.controllers.deployment.revisions import (
    DESIRED_REPLICAS,
    MAX_REPLICAS,
    REVISION,
    annotations_to_copy,
    has_template,
    int_annotation,
    new_replica_set_annotations,
    revision_of,
)
from simulation.kube.controllers.deployment.status import (
    calculate_rollout_status,
    calculate_status,
    classify_status_change,
    mark_replica_set_created,
    progress_counts,
    set_pre_scale_conditions,
    time_until_deadline,
)
from simulation.kube.controllers.framework import controller_ref
from simulation.kube.controllers.framework.manager import SyncContext, SyncResult
from simulation.kube.objects.meta import LabelSelector, ObjectMeta
from simulation.kube.objects.workload import (
    Deployment,
    DeploymentStatus,
    ReplicaSet,
    ReplicaSetSpec,
)
from simulation.kube.rules.names import HASH_LABEL, pod_template_hash
from simulation.kube.rules.pods import is_finished
from simulation.kube.rules.shop_limit import without_limit
from simulation.kube.store.indexes import (
    BY_SELECTOR,
    PODS_BY_OWNER,
    REPLICA_SETS_BY_OWNER,
)
from simulation.kube.store.view import View
from simulation.kube.store.writes import Write


class DeploymentController:
    """Rolls out a Deployment's template and replica count through its ReplicaSets."""

    name = "deployment"
    watches = {
        "Deployment": lambda change: (change.key,),
        "ReplicaSet": controller_ref.make_owner_key_func("Deployment"),
    }

    def reconcile(self, key: str, view: View, now: Instant, ctx: SyncContext) -> SyncResult:
        """Claim a Deployment's ReplicaSets and take the next step of its rollout (syncDeployment)."""
        if key.startswith(controller_ref.ORPHAN_KEY_PREFIX):
            return SyncResult(
                enqueue_keys=controller_ref.find_adopters(
                    key, view, ReplicaSet, BY_SELECTOR["Deployment"]
                )
            )
        deployment = view.get(Deployment, key)
        if deployment is None:
            return SyncResult()
        if deployment.metadata.deletion_timestamp is not None:
            sets = list(view.by(REPLICA_SETS_BY_OWNER, deployment.metadata.uid))
            return Rollout(deployment, sets, now, ctx).sync_status_only()
        sets, patches = controller_ref.claim_dependents(deployment, view, REPLICA_SETS_BY_OWNER)
        if patches:
            # Adoption changes the resourceVersion, so continue in the next sync.
            return SyncResult((patches,))
        rollout = Rollout(deployment, sets, now, ctx)
        return rollout.next_step(view)


class Rollout:
    """One sync of a Deployment and its ReplicaSets."""

    def __init__(
        self, deployment: Deployment, sets: list[ReplicaSet], now: Instant, ctx: SyncContext
    ) -> None:
        self.deployment, self.now, self.ctx = deployment, now, ctx
        self.replica_sets = sorted(sets, key=_creation_order)
        template = deployment.spec.template
        self.new_set = next((rs for rs in self.replica_sets if has_template(rs, template)), None)
        self.old_sets = [rs for rs in self.replica_sets if rs is not self.new_set]
        strategy = deployment.spec.strategy
        rolling = strategy.rolling_update
        max_surge = rolling.max_surge if rolling else "25%"
        max_unavailable = rolling.max_unavailable if rolling else "25%"
        self.desired = deployment.spec.replicas
        self.bounds = scaling.resolve_fenceposts(max_surge, max_unavailable, self.desired)
        self.is_rolling = strategy.type == scaling.ROLLING_UPDATE
        self.max_surge = self.bounds.max_surge if self.is_rolling else 0
        self.max_unavailable = scaling.effective_max_unavailable(
            strategy.type, self.bounds, self.desired
        )

    def next_step(self, view: View) -> SyncResult:
        """Sync the new ReplicaSet's annotations if needed. Otherwise, scale and then update the status."""
        annotation_patch = self._sync_new_replica_set()
        if annotation_patch is not None:
            # This write changes the resourceVersion, so continue in the next sync.
            return SyncResult(((annotation_patch,),))
        old_status = self.deployment.status
        self.deployment = set_pre_scale_conditions(self.deployment, self.new_set, self.now)
        # A new replica count is spread over the existing ReplicaSets first. Giving it all to the new one would
        # put more pods on a version that may be broken.
        if self.deployment.spec.paused or self._is_scaling_event():
            writes, status = self._sync_scale(old_status)
        else:
            writes, status = self._advance_rollout(view)
        if status != old_status:
            updated = replace(self.deployment, status=status)
            reason_key = classify_status_change(replace(self.deployment, status=old_status), status)
            writes = [*writes, self._write("patch", updated, reason_key, ("status",))]
        return SyncResult(
            (tuple(writes),), requeue_after=time_until_deadline(self.deployment, status, self.now)
        )

    def _sync_scale(self, old_status: DeploymentStatus) -> tuple[list[Write], DeploymentStatus]:
        """Apply a new replica count without reporting progress. This also runs while paused (sync)."""
        revision_writes = self._record_revision([])
        writes = [*self._scale_proportionally(), *revision_writes]
        status = self.deployment.status
        if status == old_status and not revision_writes:
            # Any other write changes the resourceVersion, so the counts would have to wait for the next sync.
            status = self._calculate_status()
        if self.deployment.spec.paused:
            writes += self.clean_up()
        return writes, status

    def _advance_rollout(self, view: View) -> tuple[list[Write], DeploymentStatus]:
        """Return the writes for the next rollout step, and the resulting status."""
        name = (
            f"{self.deployment.metadata.name}-{self._template_hash()}"
            if self.new_set is None
            else ""
        )
        if any(rs.metadata.name == name for rs in self.old_sets):
            # Someone edited that ReplicaSet's template, so the new one needs another name (getNewReplicaSet).
            status = self.deployment.status
            return [], replace(status, collision_count=(status.collision_count or 0) + 1)
        writes = self._scale_for_strategy(view)
        revision_writes = self._record_revision(writes)
        status = self.rollout_status()
        if not writes and scaling.is_complete(self.desired, progress_counts(status)):
            writes = self.clean_up()
        return [*writes, *revision_writes], status

    def sync_status_only(self) -> SyncResult:
        """Update only the replica counts of a Deployment that is being deleted."""
        status = self._calculate_status()
        if status == self.deployment.status:
            return SyncResult()
        updated = replace(self.deployment, status=status)
        return SyncResult(((self._write("patch", updated, "deployment-counted", ("status",)),),))

    def rollout_status(self) -> DeploymentStatus:
        """Return the rollout's status, including its conditions."""
        return calculate_rollout_status(
            self.deployment, self.new_set, self.old_sets, self.max_unavailable, self.now
        )

    def _calculate_status(self) -> DeploymentStatus:
        return calculate_status(
            self.deployment, self.new_set, self.old_sets, self.max_unavailable, self.now
        )

    # --- scaling

    def _scale_for_strategy(self, view: View) -> list[Write]:
        if self.new_set is None:
            if not self.is_rolling and self._old_pods_remain(view):
                return self._scale_all_old_to_zero()
            return [self._create_new_replica_set()]
        if self.is_rolling:
            return self._rollout_rolling(self.new_set)
        return self._rollout_recreate(self.new_set, view)

    def _rollout_rolling(self, new: ReplicaSet) -> list[Write]:
        """Scale the new ReplicaSet if maxSurge allows it. Otherwise, scale down the old ones."""
        total = sum(rs.spec.replicas for rs in self.replica_sets)
        new_size = scaling.reconcile_new(
            scaling.ROLLING_UPDATE, self.desired, self.max_surge, new.spec.replicas, total
        )
        if new_size != new.spec.replicas:
            return [self._scale_replica_set(new, new_size, "rollout-scales-new")]
        active_sets = [rs for rs in self.old_sets if rs.spec.replicas > 0]
        current_sizes = [_size_of(rs) for rs in active_sets]
        sizes = scaling.reconcile_old(
            self.desired, self.max_unavailable, current_sizes, _size_of(new)
        )
        return [
            self._scale_replica_set(rs, sizes[rs.metadata.name], "rollout-scales-old")
            for rs in active_sets
            if sizes[rs.metadata.name] != rs.spec.replicas
        ]

    def _rollout_recreate(self, new: ReplicaSet, view: View) -> list[Write]:
        """Scale the old ReplicaSets to zero, and scale up the new one once their pods are gone."""
        writes = self._scale_all_old_to_zero()
        if writes or self._old_pods_remain(view):
            return writes
        if new.spec.replicas != self.desired:
            return [self._scale_replica_set(new, self.desired, "rollout-scales-new")]
        return []

    def _scale_all_old_to_zero(self) -> list[Write]:
        active_sets = [rs for rs in self.old_sets if rs.spec.replicas > 0]
        return [self._scale_replica_set(rs, 0, "rollout-scales-old") for rs in active_sets]

    def _old_pods_remain(self, view: View) -> bool:
        if any(rs.status.replicas for rs in self.old_sets):
            return True
        pods = (pod for rs in self.old_sets for pod in view.by(PODS_BY_OWNER, rs.metadata.uid))
        return any(not is_finished(pod) for pod in pods)

    def _is_scaling_event(self) -> bool:
        """Return whether spec.replicas has changed since an active ReplicaSet was last scaled."""
        desired = str(self.desired)
        return any(
            rs.spec.replicas > 0
            and rs.metadata.annotations.get(DESIRED_REPLICAS, desired) != desired
            for rs in self.replica_sets
        )

    def _scale_proportionally(self) -> list[Write]:
        """Distribute a change in spec.replicas over the active ReplicaSets (scale)."""
        active_sets = [rs for rs in self.replica_sets if rs.spec.replicas > 0]
        if len(active_sets) <= 1:
            # If none is active, scale the new ReplicaSet, or else the latest old one (FindActiveOrLatest).
            latest = active_sets or ([self.new_set] if self.new_set else self.old_sets[-1:])
            return [
                self._scale_replica_set(rs, self.desired, "deployment-scaled")
                for rs in latest
                if rs.spec.replicas != self.desired
            ]
        if self.new_set is not None and _is_saturated(self.new_set, self.desired):
            return self._scale_all_old_to_zero()
        if not self.is_rolling:
            return []
        current_sizes = [_size_of(rs) for rs in active_sets]
        status_replicas = self.deployment.status.replicas
        sizes = scaling.scale_proportionally(
            self.desired, self.max_surge, current_sizes, status_replicas
        )
        return [
            self._scale_replica_set(rs, sizes[rs.metadata.name], "deployment-scaled")
            for rs in active_sets
            if sizes[rs.metadata.name] != rs.spec.replicas or self._has_stale_size_annotations(rs)
        ]

    def _has_stale_size_annotations(self, replica_set: ReplicaSet) -> bool:
        annotations = replica_set.metadata.annotations
        return any(annotations.get(name) != size for name, size in self._size_annotations().items())

    # --- writes

    def _write(
        self, verb: str, obj: Deployment | ReplicaSet, key: str, fields: tuple[str, ...] = ()
    ) -> Write:
        because = Reason(
            key,
            {
                "deployment": self.deployment.metadata.name,
                "wanted": self.desired,
                "ready": self.deployment.status.ready_replicas,
            },
        )
        uid = obj.metadata.uid if verb == "patch" else ""
        return Write(verb, obj, because, fields, require_uid=uid)

    def _scale_replica_set(self, replica_set: ReplicaSet, size: int, key: str) -> Write:
        annotations = {**replica_set.metadata.annotations, **self._size_annotations()}
        updated = replace(
            replica_set,
            metadata=replace(replica_set.metadata, annotations=annotations),
            spec=replace(replica_set.spec, replicas=size),
        )
        old_size, name = replica_set.spec.replicas, replica_set.metadata.name
        if size != old_size:
            direction = "up" if size > old_size else "down"
            text = f"Scaled {direction} replica set {name} from {old_size} to {size}"
            self.ctx.record_event(self.deployment, "Normal", "ScalingReplicaSet", text)
        because = Reason(
            key,
            {
                "deployment": self.deployment.metadata.name,
                "replicaset": name,
                "from": old_size,
                "to": size,
            },
        )
        fields = ("spec.replicas", "metadata.annotations")
        version = replica_set.metadata.resource_version
        return Write("patch", updated, because, fields, require_version=version)

    def _size_annotations(self) -> dict[str, str]:
        return {
            DESIRED_REPLICAS: str(self.desired),
            MAX_REPLICAS: str(self.desired + self.max_surge),
        }

    def _template_hash(self) -> str:
        collisions = self.deployment.status.collision_count or 0
        # A stored shop gets its limit in place. Replays of its past only match if its pods keep their names.
        return pod_template_hash(without_limit(self.deployment.spec.template), collisions)

    def _create_new_replica_set(self) -> Write:
        spec, hash = self.deployment.spec, self._template_hash()
        labels = {**spec.template.metadata.labels, HASH_LABEL: hash}
        selector = {**spec.selector.match_labels, HASH_LABEL: hash}
        template = replace(spec.template, metadata=replace(spec.template.metadata, labels=labels))
        total = sum(rs.spec.replicas for rs in self.old_sets)
        size = scaling.new_replicas(spec.strategy.type, self.desired, self.max_surge, 0, total)
        meta = ObjectMeta(
            name=f"{self.deployment.metadata.name}-{hash}",
            namespace=self.deployment.metadata.namespace,
            labels=labels,
            annotations={
                **annotations_to_copy(self.deployment.metadata.annotations),
                **self._size_annotations(),
                REVISION: str(self._next_revision()),
            },
            owner_references=(controller_ref.new_controller_ref(self.deployment),),
        )
        obj = ReplicaSet(
            api_version="apps/v1",
            metadata=meta,
            spec=ReplicaSetSpec(
                size,
                LabelSelector(selector, spec.selector.match_expressions),
                template,
                spec.min_ready_seconds,
            ),
        )
        if size:
            text = f"Scaled up replica set {meta.name} from 0 to {size}"
            self.ctx.record_event(self.deployment, "Normal", "ScalingReplicaSet", text)
        because = Reason(
            "rollout-begins",
            {"deployment": self.deployment.metadata.name, "replicaset": meta.name, "to": size},
        )
        return Write("create", obj, because)

    def _next_revision(self) -> int:
        return max((revision_of(rs) for rs in self.replica_sets), default=0) + 1

    def _sync_new_replica_set(self) -> Write | None:
        """Copy the annotations, revision and minReadySeconds to the new ReplicaSet (getNewReplicaSet)."""
        if self.new_set is None:
            return None
        min_ready_seconds = self.deployment.spec.min_ready_seconds
        max_old_revision = max(map(revision_of, self.old_sets), default=0)
        meta = self.new_set.metadata
        annotations = new_replica_set_annotations(
            self.deployment.metadata.annotations, self.new_set, max_old_revision
        )
        if (
            annotations == meta.annotations
            and min_ready_seconds == self.new_set.spec.min_ready_seconds
        ):
            return None
        updated = replace(
            self.new_set,
            metadata=replace(meta, annotations=annotations),
            spec=replace(self.new_set.spec, min_ready_seconds=min_ready_seconds),
        )
        fields = ("metadata.annotations", "spec.min_ready_seconds")
        is_rollback = revision_of(self.new_set) <= max_old_revision
        return self._write(
            "patch", updated, "rollout-returns" if is_rollback else "rollout-revision", fields
        )

    def _record_revision(self, writes: list[Write]) -> list[Write]:
        """Copy the new ReplicaSet's revision to `self.deployment`, and return the patch that stores it, if any.

        If `writes` creates that ReplicaSet, it also becomes `self.new_set`, and the Deployment gets the
        condition that says so. The status is computed afterward, and has to include both.
        """
        fields: tuple[str, ...] = ("metadata.annotations",)
        if self.new_set is None and writes and writes[0].verb == "create":
            created = writes[0].object
            assert isinstance(created, ReplicaSet), "a rollout creates only ReplicaSets"
            self.new_set = created
            self.deployment = mark_replica_set_created(
                self.deployment, created.metadata.name, self.now
            )
            fields = ("metadata.annotations", "status.conditions")
        if self.new_set is None:
            return []
        meta, revision = self.deployment.metadata, str(revision_of(self.new_set))
        if meta.annotations.get(REVISION) == revision:
            return []
        annotations = {**meta.annotations, REVISION: revision}
        self.deployment = replace(self.deployment, metadata=replace(meta, annotations=annotations))
        return [self._write("patch", self.deployment, "rollout-revision", fields)]

    def clean_up(self) -> list[Write]:
        """Return the deletions of old ReplicaSets beyond the history limit."""
        limit = self.deployment.spec.revision_history_limit
        live_sets = [rs for rs in self.old_sets if rs.metadata.deletion_timestamp is None]
        excess_sets = sorted(live_sets, key=revision_of)[: max(0, len(live_sets) - limit)]
        empty_sets = [rs for rs in excess_sets if rs.spec.replicas == rs.status.replicas == 0]
        return [self._write("delete", rs, "rollout-history-cleaned") for rs in empty_sets]


def _creation_order(replica_set: ReplicaSet) -> tuple[Instant, str]:
    return replica_set.metadata.creation_timestamp or 0, replica_set.metadata.name


def _size_of(replica_set: ReplicaSet) -> scaling.ReplicaSetSize:
    return scaling.ReplicaSetSize(
        name=replica_set.metadata.name,
        replicas=replica_set.spec.replicas,
        available=replica_set.status.available_replicas,
        created=replica_set.metadata.creation_timestamp or 0,
        annotated_max=int_annotation(replica_set, MAX_REPLICAS),
    )


def _is_saturated(new: ReplicaSet, desired: int) -> bool:
    return (
        new.spec.replicas == desired
        and new.metadata.annotations.get(DESIRED_REPLICAS) == str(desired)
        and new.status.available_replicas == desired
    )
