"""ingress-nginx's connect timeout: an Ingress's annotation, then the controller's ConfigMap, then the default."""

from simulation.kernel.units import SECOND, Duration
from simulation.kube.cluster import CoreCluster
from simulation.kube.network.ingress.annotations.options import Options
from simulation.kube.network.ingress.ingresses import CONTROLLER_CONFIG_MAP

DEFAULT: Duration = 5 * SECOND
"""The default of proxy-connect-timeout. It's longer than the lab's users wait, so they never see the retry."""


def connect_timeout_of(cluster: CoreCluster, options: Options) -> Duration:
    """Return how long the controller waits for a connection to one of an Ingress's endpoints."""
    if options.connect_timeout:
        return options.connect_timeout
    # The options only include a stored ConfigMap, and the built-in one isn't stored until it changes.
    store = cluster.store
    is_built_in = (
        store.get("ConfigMap", CONTROLLER_CONFIG_MAP) is None
        and store.deleted_at("ConfigMap", CONTROLLER_CONFIG_MAP) is None
    )
    return (cluster.settings.proxy_connect_timeout_s * SECOND if is_built_in else 0) or DEFAULT
