"""Built-in ConfigMaps that kubeadm and the ingress-nginx installation create.

They aren't stored until a client changes them, and a deleted one stays deleted. Follows
cmd/kubeadm/app/phases/addons (manifests.go) and the ClusterConfiguration that `kubeadm init` uploads.
"""

from simulation.kube.cluster import CoreCluster
from simulation.kube.objects.config import ConfigMap, Namespace
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.meta import ObjectMeta
from simulation.kube.rules import names
from simulation.kube.rules.corefile import DEFAULT_COREFILE

KIND = "ConfigMap"
_CLUSTER_CONFIGURATION = """\
apiServer: {}
apiVersion: kubeadm.k8s.io/v1beta4
caCertificateValidityPeriod: 87600h0m0s
certificateValidityPeriod: 8760h0m0s
certificatesDir: /etc/kubernetes/pki
clusterName: kubernetes
controlPlaneEndpoint: 10.0.0.10:6443
controllerManager: {}
dns: {}
encryptionAlgorithm: RSA-2048
etcd:
  local:
    dataDir: /var/lib/etcd
imageRepository: registry.k8s.io
kind: ClusterConfiguration
kubernetesVersion: v1.36.2
networking:
  dnsDomain: cluster.local
  podSubnet: 10.244.0.0/16
  serviceSubnet: 10.96.0.0/12
proxy: {}
scheduler: {}
"""
_KUBE_PROXY_CONFIGURATION = """\
apiVersion: kubeproxy.config.k8s.io/v1alpha1
bindAddress: 0.0.0.0
bindAddressHardFail: false
clientConnection:
  acceptContentTypes: ""
  burst: 0
  contentType: ""
  kubeconfig: /var/lib/kube-proxy/kubeconfig.conf
  qps: 0
clusterCIDR: 10.244.0.0/16
configSyncPeriod: 0s
conntrack:
  maxPerCore: null
  min: null
  tcpBeLiberal: false
  tcpCloseWaitTimeout: null
  tcpEstablishedTimeout: null
  udpStreamTimeout: 0s
  udpTimeout: 0s
detectLocal:
  bridgeInterface: ""
  interfaceNamePrefix: ""
detectLocalMode: ""
enableProfiling: false
healthzBindAddress: ""
hostnameOverride: ""
iptables:
  localhostNodePorts: null
  masqueradeAll: false
  masqueradeBit: null
  minSyncPeriod: 0s
  syncPeriod: 0s
ipvs:
  excludeCIDRs: null
  minSyncPeriod: 0s
  scheduler: ""
  strictARP: false
  syncPeriod: 0s
  tcpFinTimeout: 0s
  tcpTimeout: 0s
  udpTimeout: 0s
kind: KubeProxyConfiguration
logging:
  flushFrequency: 0
  options:
    json:
      infoBufferSize: "0"
    text:
      infoBufferSize: "0"
  verbosity: 0
metricsBindAddress: ""
mode: ""
nftables:
  masqueradeAll: false
  masqueradeBit: null
  minSyncPeriod: 0s
  syncPeriod: 0s
nodePortAddresses: null
oomScoreAdj: null
portRange: ""
showHiddenMetricsForVersion: ""
winkernel:
  enableDSR: false
  forwardHealthCheckVip: false
  networkName: ""
  rootHnsEndpointName: ""
  sourceVip: ""
"""
_KUBECONFIG = """\
apiVersion: v1
kind: Config
clusters:
- cluster:
    certificate-authority: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
    server: https://10.0.0.10:6443
  name: default
contexts:
- context:
    cluster: default
    namespace: default
    user: default
  name: default
current-context: default
users:
- name: default
  user:
    tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
"""
INGRESS_CONTROLLER = "ingress-nginx/ingress-nginx-controller"
BUILT_IN_DATA: dict[str, dict[str, str]] = {
    INGRESS_CONTROLLER: {},
    "kube-system/coredns": {"Corefile": DEFAULT_COREFILE},
    "kube-system/kube-proxy": {
        "config.conf": _KUBE_PROXY_CONFIGURATION,
        "kubeconfig.conf": _KUBECONFIG,
    },
    "kube-system/kubeadm-config": {"ClusterConfiguration": _CLUSTER_CONFIGURATION},
}
NAMESPACES = sorted({key.partition("/")[0] for key in BUILT_IN_DATA})
LABELS = {"kube-system/kube-proxy": {"app": "kube-proxy"}}


def built_in_config_maps(cluster: CoreCluster) -> dict[str, ConfigMap]:
    """Return the built-in ConfigMaps that haven't been deleted, by "namespace/name"."""
    existing = [name for name in NAMESPACES if cluster.store.get(Namespace, name)]
    return {
        key_of(each): each for name in existing for each in built_in_config_maps_in(cluster, name)
    }


def built_in_config_maps_in(cluster: CoreCluster, namespace: str) -> list[ConfigMap]:
    """Return the built-in ConfigMaps that a namespace has for as long as it exists."""
    return [
        build_config_map(cluster, key)
        for key in BUILT_IN_DATA
        if key.startswith(f"{namespace}/") and cluster.store.deleted_at(KIND, key) is None
    ]


def build_config_map(cluster: CoreCluster, key: str) -> ConfigMap:
    """Return a built-in ConfigMap as it is before any change."""
    namespace, _, name = key.partition("/")
    meta = ObjectMeta(
        name=name,
        namespace=namespace,
        uid=names.generate_uid(cluster.dice, KIND, namespace, name, 0),
        labels=LABELS.get(key, {}),
        creation_timestamp=0,
        resource_version=1,
    )
    data = BUILT_IN_DATA[key]
    if key == INGRESS_CONTROLLER and (seconds := cluster.settings.proxy_connect_timeout_s):
        data = {"proxy-connect-timeout": str(seconds)}
    return ConfigMap(metadata=meta, data=data)
