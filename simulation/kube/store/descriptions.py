"""Looks up the description of a pod's app, in the annotations of the pod and its workload, and the hosts in it."""

from simulation.kube.objects.config import Namespace
from simulation.kube.objects.pod import Pod
from simulation.kube.objects.service import Service
from simulation.kube.rules.app_addresses import LOCALHOST, Address
from simulation.kube.rules.app_description import Description, parse_description, read_annotations
from simulation.kube.rules.pods import is_sidecar
from simulation.kube.store.owners import top_level_of
from simulation.kube.store.store import Store


def described_fields(store: Store, pod: Pod) -> dict[str, str]:
    """Return the annotations that describe a pod's app. The workload's override the pod's."""
    workload = top_level_of(store, pod)
    return read_annotations(pod.metadata.annotations) | read_annotations(
        workload.metadata.annotations
    )


def description_of(store: Store, pod: Pod) -> Description:
    """Return the description of a pod's app."""
    return parse_description(described_fields(store, pod))


def leads_nowhere(store: Store, pod: Pod, address: Address) -> bool:
    """Return whether an address that matches no Service can't mean anything else either."""
    if address.host == LOCALHOST:
        sidecars = (each for each in pod.spec.init_containers if is_sidecar(each))
        app, *others = (*pod.spec.containers, *sidecars)
        is_own = any(each.container_port == address.port for each in app.ports)
        return address.is_host and not (others or is_own or pod.spec.host_network)
    namespace, _, name = address.locate(pod.metadata.namespace)[0].partition("/")
    # A known Service's name in an unknown namespace is a typo, unless that namespace could be a country's domain.
    is_typo = len(namespace) > 2 and store.get(Service, f"{pod.metadata.namespace}/{name}")
    return bool(name) and address.is_internal(bool(is_typo or store.get(Namespace, namespace)))
