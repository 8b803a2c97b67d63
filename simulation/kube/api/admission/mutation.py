"""Mutating admission.

Static defaults are applied when a manifest is decoded. The values here depend on cluster state or come from an
admission plugin: DefaultTolerationSeconds, ServiceAccount, Priority, DefaultIngressClass and the IP allocators.
"""

from typing import TYPE_CHECKING

from msgspec.structs import replace

from simulation.kernel.dice import Dice
from simulation.kernel.units import SECOND
from simulation.kube.api.admission import service_allocator
from simulation.kube.api.defaults import pods
from simulation.kube.api.validation.batch import CONTROLLER_UID_LABEL
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.field_errors import ErrorList
from simulation.kube.objects.meta import LabelSelector
from simulation.kube.objects.pod import Pod, Toleration
from simulation.kube.objects.service import Ingress, IngressClass, Service
from simulation.kube.objects.workload import DaemonSet, Job, JobStatus
from simulation.kube.rules.ingress_class import CLASS_ANNOTATION, DEFAULT_CLASS
from simulation.kube.rules.taints import NOT_READY, UNREACHABLE
from simulation.kube.settings import Settings

if TYPE_CHECKING:
    from simulation.kube.objects.kinds import AnyObject
    from simulation.kube.store.store import Store


PREEMPT_LOWER_PRIORITY = "PreemptLowerPriority"
PRIORITY_CLASS = "PriorityClass"
UID_LABEL, NAME_LABEL = CONTROLLER_UID_LABEL, "batch.kubernetes.io/job-name"
"""Labels of a Job's pods."""
SYSTEM_PRIORITY_CLASSES = {
    "system-cluster-critical": 2_000_000_000,
    "system-node-critical": 2_000_001_000,
}
"""The built-in PriorityClasses and their values."""


TEMPLATE_GENERATION = "deprecated.daemonset.template.generation"
"""The annotation that numbers a DaemonSet's templates from 1. It was a field before apps/v1."""


def mutate_object(obj: AnyObject, store: Store, settings: Settings, dice: Dice) -> AnyObject:
    """Return the object as the API server stores it."""
    if isinstance(obj, Pod):
        return _mutate_pod(obj, store, settings)
    if isinstance(obj, Service):
        return service_allocator.allocate(obj, store, dice)
    return obj


def with_template_generation(new: DaemonSet, current: DaemonSet | None) -> DaemonSet:
    """Record a DaemonSet's template generation (registry/apps/daemonset/strategy.go)."""
    generation = 1
    if current is not None:
        generation = int(current.metadata.annotations.get(TEMPLATE_GENERATION, "1"))
        if new.spec.template != current.spec.template:
            generation += 1
    annotations = {**new.metadata.annotations, TEMPLATE_GENERATION: str(generation)}
    return replace(new, metadata=replace(new.metadata, annotations=annotations))


def with_default_ingress_class(ingress: Ingress, store: Store) -> Ingress:
    """Give a new Ingress the default class, or the newest of several defaults (DefaultIngressClass)."""
    has_annotation = CLASS_ANNOTATION in ingress.metadata.annotations
    if ingress.spec.ingress_class_name is not None or has_annotation:
        return ingress
    classes = [
        each
        for each in store.list(IngressClass)
        if each.metadata.annotations.get(DEFAULT_CLASS) == "true"
    ]
    if not classes:
        return ingress
    classes.sort(key=lambda each: each.metadata.name)
    newest = max(classes, key=lambda each: (each.metadata.creation_timestamp or 0) // SECOND)
    spec = replace(ingress.spec, ingress_class_name=newest.metadata.name)
    return replace(ingress, spec=spec)


def with_generated_selector(job: Job) -> Job:
    """Make a new Job select the pods that carry its own uid (registry/batch/job/strategy.go)."""
    spec, template = job.spec, job.spec.template
    if spec.manual_selector:
        return replace(job, status=JobStatus())
    meta = job.metadata
    generated_labels = {
        UID_LABEL: meta.uid,
        NAME_LABEL: meta.name,
        "controller-uid": meta.uid,
        "job-name": meta.name,
    }
    labels = {**generated_labels, **template.metadata.labels}
    template = replace(template, metadata=replace(template.metadata, labels=labels))
    selector = spec.selector or LabelSelector({UID_LABEL: meta.uid})
    return replace(
        job,
        # A Job without labels gets its template's labels.
        metadata=replace(meta, labels=meta.labels or labels),
        spec=replace(spec, selector=selector, template=template, manual_selector=False),
        status=JobStatus(),
    )


def check_job_selector(obj: AnyObject) -> str:
    """Return the error message if a new Job was copied along with another Job's selector."""
    if not isinstance(obj, Job) or obj.spec.manual_selector:
        return ""
    uid_label = obj.spec.template.metadata.labels.get(UID_LABEL, "")
    if not uid_label and obj.spec.selector is None:
        return ""
    path = f"spec.template.metadata.labels[{UID_LABEL}]"
    return f"{path}: Invalid value: \"{uid_label}\": must be '{obj.metadata.uid}'"


def check_priority_class(obj: AnyObject, store: Store) -> str:
    """Return the error message if a pod's PriorityClass doesn't exist."""
    name = obj.spec.priority_class_name if isinstance(obj, Pod) else ""
    if not name or name in SYSTEM_PRIORITY_CLASSES or store.get("PriorityClass", name) is not None:
        return ""
    # Upstream runs this plugin before generating a name, so the message only has the prefix.
    pod = obj.metadata.generate_name or obj.metadata.name
    return f'pods "{pod}" is forbidden: no PriorityClass with name {name} was found'


def check_pod_priority(obj: AnyObject, store: Store) -> str:
    """Return the error message if a pod sets a priority that differs from its class."""
    if not isinstance(obj, Pod) or obj.spec.priority is None:
        return ""
    requested_priority = obj.spec.priority
    without_priority = replace(obj, spec=replace(obj.spec, priority=None))
    class_priority = _with_priority(without_priority, store).spec.priority
    if requested_priority == class_priority:
        return ""
    pod = obj.metadata.generate_name or obj.metadata.name
    return (
        f'pods "{pod}" is forbidden: the integer value of priority ({requested_priority}) must not be provided in '
        f"pod spec; priority admission controller computed {class_priority} from the given PriorityClass name"
    )


def check_preemption_policy(obj: AnyObject, store: Store) -> ErrorList:
    """Return an error if a pod sets a preemptionPolicy that differs from its class's."""
    if (
        not isinstance(obj, Pod)
        or not obj.spec.preemption_policy
        or check_priority_class(obj, store)
    ):
        return []
    without_policy = replace(obj, spec=replace(obj.spec, priority=None, preemption_policy=None))
    requested_policy = obj.spec.preemption_policy
    class_policy = _with_priority(without_policy, store).spec.preemption_policy
    text = (
        f'pods "{obj.metadata.name or obj.metadata.generate_name}" is forbidden: the string value of '
        f"PreemptionPolicy ({requested_policy}) must not be provided in pod spec; priority admission controller "
        f"computed {class_policy} from the given PriorityClass name"
    )
    return [] if requested_policy == class_policy else [("spec.preemptionPolicy", text)]


def check_single_default_priority(obj: AnyObject, store: Store) -> str:
    """Return the error message if a PriorityClass would be a second global default."""
    if not isinstance(obj, Unsimulated) or obj.actual_kind != "PriorityClass":
        return ""
    names = [
        each.metadata.name for each in store.list(PRIORITY_CLASS) if each.rest.get("globalDefault")
    ]
    if not obj.rest.get("globalDefault") or not names or obj.metadata.name in names:
        return ""
    return (
        f'priorityclasses.scheduling.k8s.io "{obj.metadata.name}" is forbidden: PriorityClass '
        f"{names[0]} is already marked as default. Only one default can exist"
    )


def with_service_account(pod: Pod, store: Store) -> Pod:
    """Apply a ServiceAccount's settings where a new pod omits them (serviceaccount/admission.go)."""
    account = store.get(
        "ServiceAccount", f"{pod.metadata.namespace}/{pod.spec.service_account_name or 'default'}"
    )
    account_fields = account.rest if account is not None else {}
    rest = dict(pod.spec.rest)
    if account_fields.get("imagePullSecrets") and not rest.get("imagePullSecrets"):
        rest["imagePullSecrets"] = account_fields["imagePullSecrets"]
    if account_fields.get("automountServiceAccountToken") is False:
        rest.setdefault("automountServiceAccountToken", False)
    return pod if rest == pod.spec.rest else replace(pod, spec=replace(pod.spec, rest=rest))


def check_service_account(obj: AnyObject, store: Store) -> str:
    """Return the error message if a pod's ServiceAccount doesn't exist.

    The "default" account is assumed to exist, because a controller creates it with each namespace.
    """
    name = obj.spec.service_account_name if isinstance(obj, Pod) else ""
    namespace = obj.metadata.namespace
    if name in ("", "default") or store.get("ServiceAccount", f"{namespace}/{name}") is not None:
        return ""
    pod = obj.metadata.generate_name or obj.metadata.name
    return (
        f'pods "{pod}" is forbidden: error looking up service account {namespace}/{name}: '
        f'serviceaccount "{name}" not found'
    )


def _mutate_pod(pod: Pod, store: Store, settings: Settings) -> Pod:
    """Apply a pod's defaults, its priority and the default tolerations (DefaultTolerationSeconds)."""
    pod = _with_priority(pods.default_pod(pod), store)
    tolerations = list(pod.spec.tolerations)
    for key in (NOT_READY, UNREACHABLE):
        if not any(_tolerates(each, key) for each in tolerations):
            seconds = settings.toleration_seconds
            tolerations.append(
                Toleration(
                    key=key, operator="Exists", effect="NoExecute", toleration_seconds=seconds
                )
            )
    if len(tolerations) == len(pod.spec.tolerations):
        return pod
    return replace(pod, spec=replace(pod.spec, tolerations=tuple(tolerations)))


def _with_priority(pod: Pod, store: Store) -> Pod:
    """Set a pod's priority and preemption policy from its PriorityClass (the Priority plugin)."""
    if pod.spec.priority is not None:
        return pod
    name = pod.spec.priority_class_name
    value = 0
    policy = PREEMPT_LOWER_PRIORITY
    if name in SYSTEM_PRIORITY_CLASSES:
        value = SYSTEM_PRIORITY_CLASSES[name]
    else:
        for each in store.list("PriorityClass"):
            if each.metadata.name == name or (not name and each.rest.get("globalDefault")):
                value = int(each.rest.get("value") or 0)
                policy = each.rest.get("preemptionPolicy") or PREEMPT_LOWER_PRIORITY
                name = each.metadata.name
    policy = pod.spec.preemption_policy or policy
    spec = replace(pod.spec, priority=value, priority_class_name=name, preemption_policy=policy)
    return replace(pod, spec=spec)


def _tolerates(toleration: Toleration, key: str) -> bool:
    covers_key = toleration.key in (key, "", None)
    covers_effect = toleration.effect in ("NoExecute", "", None)
    return covers_key and covers_effect
