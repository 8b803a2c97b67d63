"""Cluster settings: the periods and limits that a scenario can override.

The defaults are those of kube-controller-manager, kubelet, kube-scheduler and etcd v1.36, and the fields are
named after their flags.
"""

from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Duration


class Settings(Record, forbid_unknown_fields=True):
    """Periods, rates and limits. A scenario that sets an unknown field is rejected."""

    node_monitor_period: Duration = 5 * SECOND
    node_monitor_grace: Duration = 50 * SECOND
    node_startup_grace: Duration = 60 * SECOND
    lease_renew_interval: Duration = 10 * SECOND
    toleration_seconds: int = 300
    """How long the DefaultTolerationSeconds admission plugin lets pods tolerate not-ready and unreachable."""
    node_eviction_interval: Duration = 10 * SECOND
    """The inverse of --node-eviction-rate (0.1 nodes per second in each zone)."""
    secondary_node_eviction_interval: Duration = 100 * SECOND
    large_cluster_size_threshold: int = 50
    unhealthy_zone_percent: int = 55
    leader_lease_duration: Duration = 15 * SECOND
    leader_renew_deadline: Duration = 10 * SECOND
    leader_retry_period: Duration = 2 * SECOND
    raft_tick: Duration = 100
    etcd_request_timeout: Duration = 7 * SECOND
    api_batch_window: Duration = 3
    """Writes that reach an API server within this time share a log entry."""
    watch_latency: Duration = 5
    """The delay from an API server applying a write until its watchers see it."""
    controller_latency: Duration = 20
    """The delay from an informer seeing a change until the controller syncs its key."""
    controller_qps: int = 20
    controller_burst: int = 30
    scheduler_qps: int = 50
    scheduler_burst: int = 100
    scheduler_cycle: Duration = 8
    kubelet_latency: Duration = 30
    boot_duration: Duration = 20 * SECOND
    node_provision_duration: Duration = 210 * SECOND
    """How long a machine that the node autoscaler requests takes to boot."""
    pod_gc_period: Duration = 20 * SECOND
    terminated_pods_max: int = 12_500
    """--terminated-pod-gc-threshold: how many terminated pods the cluster keeps."""
    image_bandwidth: int = 25 * 1024 * 1024
    """The image pull speed, in bytes per second."""
    max_pods_per_node: int = 110
    metrics_resolution: Duration = 15 * SECOND
    """metrics-server's --metric-resolution, as set in its release manifest."""
    autoscaler_period: Duration = 15 * SECOND
    """--horizontal-pod-autoscaler-sync-period."""
    shutdown_grace: Duration = 0
    """The kubelet's shutdownGracePeriod. The default, 0, disables graceful node shutdown."""
    shutdown_grace_critical: Duration = 0
    """shutdownGracePeriodCriticalPods: the part of the grace period that is reserved for critical pods."""
    load_balancers: bool = False
    """Whether LoadBalancer Services get addresses, and ingress-nginx has its standard Service and labels."""
    endpoint_removal_delay: Duration = 0
    """How much longer than usual the proxies keep sending requests to a deleted pod."""
    proxy_connect_timeout_s: int = 1
    """The proxy-connect-timeout that the ingress controller's ConfigMap starts with. 0 leaves the key out.

    Stored labs don't have this field, and their exercises rely on a retry after one second.
    """
    records_shutdowns: bool = False
    """Whether the lab keeps the timing of its latest pod shutdowns, for figures and conditions."""

    def has_custom_eviction_timing(self) -> bool:
        """Return whether the node grace period or the default toleration differs from Kubernetes' own."""
        defaults = Settings()
        return (self.node_monitor_grace, self.toleration_seconds) != (
            defaults.node_monitor_grace,
            defaults.toleration_seconds,
        )
