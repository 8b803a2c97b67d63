"""Validating admission chain: runs the plugins that only accept or reject, in the API server's order.

They see the object as it would be stored, with its name and the mutating plugins' changes.
"""

from simulation.kube.api.admission import limit_ranger, pod_security, resource_quotas
from simulation.kube.cluster import CoreCluster
from simulation.kube.objects.config import Unsimulated
from simulation.kube.objects.field_errors import invalid_value
from simulation.kube.objects.kinds import KINDS, AnyObject, kind_of
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Ingress
from simulation.kube.rules import signing
from simulation.kube.rules.ingress_class import CLASS_ANNOTATION
from simulation.kube.store.writes import Refused, invalid

CLIENT_SIGNER, MASTERS = "kubernetes.io/kube-apiserver-client", "system:masters"


def validate_admission(
    cluster: CoreCluster, obj: AnyObject, before: AnyObject | None = None
) -> Refused | None:
    """Return the error if a plugin rejects an object, or None.

    before: the object that it replaces.
    """
    store, name = cluster.store, obj.metadata.name
    wrong = pod_security.validate_namespace_labels(obj, before)
    if isinstance(obj, Ingress) and before is None:
        wrong += _two_classes(obj)
    if isinstance(obj, Pod) and before is None:
        wrong += limit_ranger.validate_defaulted_limits(obj)
    if wrong:
        return invalid(kind_of(obj), name, *wrong)
    why = _asks_for_everything(obj) if before is None else ""
    is_other = before is None or _has_other_containers(obj, before)
    if is_other and not why:
        why = limit_ranger.check_limit_ranges(obj, store)
    if is_other or _was_added_to(obj, before):
        why = why or pod_security.check_pod_security(obj, store)
    if before is None or kind_of(obj) in resource_quotas.KINDS_CHARGED_ON_UPDATE:
        why = why or resource_quotas.check_quotas(obj, store, cluster.now, before)
    text = f'{KINDS[kind_of(obj)].full} "{name}" is forbidden: {why}'
    return Refused(403, "Forbidden", text) if why else None


def _asks_for_everything(obj: AnyObject) -> str:
    """Refuse who asks for a certificate of an administrator (CertificateSubjectRestriction)."""
    if kind_of(obj) != "CertificateSigningRequest" or not isinstance(obj, Unsimulated):
        return ""
    spec = obj.rest.get("spec") or {}
    paper, signer = signing.parse_csr(str(spec.get("request"))), str(spec.get("signerName"))
    if paper is None or signer != CLIENT_SIGNER or MASTERS not in paper.names("O"):
        return ""
    return f"use of {signer} signer with {MASTERS} group is not allowed"


def _two_classes(ingress: Ingress) -> list[str]:
    """Refuse a new Ingress that names one class in its annotation and another in its spec."""
    told, named = (
        ingress.metadata.annotations.get(CLASS_ANNOTATION),
        ingress.spec.ingress_class_name,
    )
    if told is None or named is None or told == named:
        return []
    text = "must match `ingressClassName` when both are specified"
    return [invalid_value(f"annotations.{CLASS_ANNOTATION}", told, text)[1]]


def _has_other_containers(obj: AnyObject, before: AnyObject) -> bool:
    if not isinstance(obj, Pod) or not isinstance(before, Pod):
        return kind_of(obj) == "PersistentVolumeClaim"
    return obj.spec.containers != before.spec.containers


def _was_added_to(obj: AnyObject, before: AnyObject | None) -> bool:
    return isinstance(obj, Pod) and (
        not isinstance(before, Pod) or obj.spec.ephemeral != before.spec.ephemeral
    )
