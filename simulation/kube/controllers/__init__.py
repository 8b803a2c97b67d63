"""Controllers of kube-controller-manager.

Each controller has its own module or package, and controllers don't import each other. Shared code is in
`framework/`.
"""

from simulation.kube.controllers.cronjob import CronJobController
from simulation.kube.controllers.daemonset.controller import DaemonSetController
from simulation.kube.controllers.deployment.controller import DeploymentController
from simulation.kube.controllers.disruption import DisruptionController
from simulation.kube.controllers.endpointslice.controller import EndpointSliceController
from simulation.kube.controllers.endpointslice_mirroring import EndpointSliceMirroringController
from simulation.kube.controllers.garbage_collector import GarbageCollector
from simulation.kube.controllers.ingress_status import IngressStatusWriter
from simulation.kube.controllers.job.controller import JobController
from simulation.kube.controllers.namespace import NamespaceController
from simulation.kube.controllers.node_lifecycle import NodeLifecycleController
from simulation.kube.controllers.pod_gc import PodGarbageCollector
from simulation.kube.controllers.podautoscaler import HorizontalPodAutoscalerController
from simulation.kube.controllers.replicaset import ReplicaSetController
from simulation.kube.controllers.replication_controller import ReplicationManager
from simulation.kube.controllers.resource_quota import ResourceQuotaController
from simulation.kube.controllers.root_ca_publisher import RootCertificatePublisher
from simulation.kube.controllers.service_lb import ServiceLoadBalancerController
from simulation.kube.controllers.serviceaccount.controller import ServiceAccountsController
from simulation.kube.controllers.serviceaccount.tokens_controller import TokensController
from simulation.kube.controllers.statefulset.controller import StatefulSetController
from simulation.kube.controllers.taint_eviction.controller import TaintEvictionController
from simulation.kube.controllers.ttl_after_finished import TtlAfterFinishedController
from simulation.kube.controllers.volume.attach_detach import AttachDetachController
from simulation.kube.controllers.volume.ephemeral import EphemeralVolumeController
from simulation.kube.controllers.volume.persistent_volume import PersistentVolumeController
from simulation.kube.controllers.volume.protection import StorageProtectionController
from simulation.kube.controllers.volume.provisioner import VolumeProvisioner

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
    ServiceLoadBalancerController(),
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
    AttachDetachController(),
)
"""All controllers, in the order in which they receive watch events."""
