"""Controllers of kube-controller-manager.

Each controller has its own module or package, and controllers don't import each other. Shared code is in
`framework/`.
"""

from simulation.kube.controllers.cronjob import CronJobController
from simulation.kube.controllers.daemonset import DaemonSetController
from simulation.kube.controllers.deployment import DeploymentController
from simulation.kube.controllers.disruption import DisruptionController
from simulation.kube.controllers.endpointslice import EndpointSliceController
from simulation.kube.controllers.endpointslice_mirroring import EndpointSliceMirroringController
from simulation.kube.controllers.ephemeral_volume import EphemeralVolumeController
from simulation.kube.controllers.garbage import GarbageCollector
from simulation.kube.controllers.horizontal_pod_autoscaler import (
    HorizontalPodAutoscalerController,
)
from simulation.kube.controllers.ingress_status import IngressStatusWriter
from simulation.kube.controllers.job import JobController
from simulation.kube.controllers.namespace import NamespaceController
from simulation.kube.controllers.node_lifecycle import NodeLifecycleController
from simulation.kube.controllers.persistent_volume import PersistentVolumeController
from simulation.kube.controllers.pod_gc import PodGarbageCollector
from simulation.kube.controllers.provisioner import VolumeProvisioner
from simulation.kube.controllers.replicaset import ReplicaSetController
from simulation.kube.controllers.replication_controller import ReplicationManager
from simulation.kube.controllers.resource_quota import ResourceQuotaController
from simulation.kube.controllers.root_certificate import RootCertificatePublisher
from simulation.kube.controllers.service_account_tokens import TokensController
from simulation.kube.controllers.serviceaccounts import ServiceAccountsController
from simulation.kube.controllers.statefulset import StatefulSetController
from simulation.kube.controllers.storage_protection import StorageProtectionController
from simulation.kube.controllers.taint_eviction import TaintEvictionController
from simulation.kube.controllers.ttl_after_finished import TtlAfterFinishedController

RECONCILERS = (
    DeploymentController(),
    ReplicaSetController(),
    DaemonSetController(),
    EndpointSliceController(),
    NodeLifecycleController(),
    TaintEvictionController(),
    PodGarbageCollector(),
    DisruptionController(),
    GarbageCollector(),
    NamespaceController(),
    ServiceAccountsController(),
    RootCertificatePublisher(),
    IngressStatusWriter(),
    ReplicationManager(),
    HorizontalPodAutoscalerController(),
    ResourceQuotaController(),
    JobController(),
    TtlAfterFinishedController(),
    CronJobController(),
    StatefulSetController(),
    PersistentVolumeController(),
    VolumeProvisioner(),
    StorageProtectionController(),
    EphemeralVolumeController(),
    TokensController(),
    EndpointSliceMirroringController(),
)
"""All controllers, in the order in which they receive watch events."""
