"""Short descriptions for `kubectl explain`, written for learners. Other fields get the schema's description.

Each line is `field: description`, listed under its structure. Lines under * apply to any structure that
has no line for that field.
"""

from functools import cache

DESCRIPTIONS = """
*
apiVersion: The API group and version of this object.
kind: The type of this object.
metadata: The object's name, namespace, labels and annotations, plus fields that the API server sets.
spec: The desired state, which you specify.
status: The observed state, which controllers report. Read-only.
selector: Selects the pods that belong to this object by their labels.
template: The template for new pods.
replicas: The desired number of pods.
rules: The permission rules or routing rules of this object.
ports: The exposed ports.
ObjectMeta
annotations: Arbitrary metadata for people and tools. Selectors don't match annotations.
creationTimestamp: When the API server created the object.
deletionGracePeriodSeconds: How long the object has to shut down after it is deleted.
deletionTimestamp: The time by which the object should be gone. Deleting the object sets it, and it can't be unset.
finalizers: Cleanup tasks that must finish before the object is removed.
generateName: A prefix from which the API server generates a unique name. Only used if name is empty.
generation: A counter that increases whenever the desired state changes.
labels: Key-value pairs for grouping and selecting objects.
managedFields: Records which client set each field. Intended for tools.
name: The object's name, which is unique for its kind within a namespace. Can't be changed.
namespace: The namespace that contains the object. Empty means default.
ownerReferences: The object's owners. When all of them are deleted, the garbage collector deletes this object too.
resourceVersion: The version of the latest change. The API server rejects updates based on an older version.
uid: A unique ID that distinguishes this object from all others, including deleted objects with the same name.
PodSpec
activeDeadlineSeconds: How long the pod can run before it is stopped and marked as failed.
affinity: Scheduling rules that attract the pod to some nodes or pods, or keep it away from them.
automountServiceAccountToken: Whether to mount the service account's token in the containers.
containers: The pod's containers. At least one is required, and you can't add or remove containers later.
dnsPolicy: How the containers resolve DNS names.
enableServiceLinks: Whether to add environment variables for the Services in the namespace.
ephemeralContainers: Containers added to the running pod, usually for debugging.
hostAliases: Entries to add to /etc/hosts.
hostNetwork: Whether the pod uses the node's network instead of getting its own IP address.
hostname: The pod's hostname.
imagePullSecrets: Secrets for pulling images from private registries.
initContainers: Containers that run to completion, one at a time, before the main containers start.
nodeName: The node that runs the pod. The scheduler normally sets it. Setting it yourself bypasses the scheduler.
nodeSelector: Labels that a node must have to run the pod.
os: The operating system that the containers need.
overhead: The resources that the pod uses in addition to its containers.
preemptionPolicy: Whether this pod can preempt pods with a lower priority.
priority: The value of the pod's priority class. Higher values are more important.
priorityClassName: The pod's priority class, which decides whether it can preempt other pods.
readinessGates: Extra conditions that must be true for the pod to be ready.
restartPolicy: When to restart containers that exit.
runtimeClassName: The RuntimeClass to run the containers with.
schedulerName: The scheduler that places this pod.
schedulingGates: Gates that block scheduling until they are removed.
securityContext: The user, group and privileges for all containers in the pod.
serviceAccount: A deprecated alias for serviceAccountName.
serviceAccountName: The ServiceAccount that the pod uses to authenticate to the API server.
subdomain: The Service under which the pod's hostname gets a DNS record.
terminationGracePeriodSeconds: How long the pod has to shut down before it is killed. Defaults to 30.
tolerations: The node taints that the pod tolerates.
topologySpreadConstraints: Rules for spreading pods evenly across zones or nodes.
volumes: The volumes that the pod's containers can mount.
Container
args: The arguments to the command. Defaults to the image's CMD.
command: The command to run. Defaults to the image's ENTRYPOINT.
env: Environment variables.
envFrom: ConfigMaps and Secrets whose keys all become environment variables.
image: The container image, including its registry and tag.
imagePullPolicy: When to pull the image. Defaults to Always for the latest tag, and IfNotPresent otherwise.
lifecycle: Hooks that run right after the container starts and right before it stops.
livenessProbe: A health check. If it fails, the container is restarted.
name: The container's name, which is unique within the pod.
ports: The ports that the container listens on. This list is informational and doesn't open any ports.
readinessProbe: A health check that decides whether the pod gets traffic from Services.
resources: The container's resource requests and limits.
restartPolicy: Set this to Always on an init container to keep it running as a sidecar.
securityContext: The user, group and privileges for this container. Overrides the pod's settings.
startupProbe: A health check that must succeed before the liveness and readiness probes start.
stdin: Whether to keep the container's standard input open.
terminationMessagePath: The file from which the container's termination message is read.
terminationMessagePolicy: Whether the termination message comes only from that file, or can fall back to the logs.
tty: Whether to allocate a TTY for the container.
volumeDevices: The block devices available to the container.
volumeMounts: The pod volumes to mount, and their paths in the container.
workingDir: The container's working directory.
ContainerPort
containerPort: The port on the pod's IP address.
hostIP: The node IP address to bind hostPort to.
hostPort: A port on the node that forwards to this port. Only one pod per node can use it.
name: A name that Services and probes can use to refer to this port.
protocol: The port's protocol. Defaults to TCP.
EnvVar
name: The name of the variable.
value: The value of the variable.
valueFrom: Reads the value from a pod field, or from a key in a ConfigMap or Secret.
VolumeMount
mountPath: The path in the container where the volume is mounted.
name: The name of the volume.
readOnly: Whether to mount the volume read-only.
subPath: A path inside the volume to mount instead of its root.
Probe
exec: A command to run in the container. Exit code 0 means success.
failureThreshold: The number of consecutive failures after which the probe fails. Defaults to 3.
grpc: A gRPC health check.
httpGet: An HTTP request. A status from 200 to 399 means success.
initialDelaySeconds: How long to wait after the container starts before the first probe.
periodSeconds: How often to run the probe. Defaults to 10 seconds.
successThreshold: The number of consecutive successes needed after a failure. Defaults to 1.
tcpSocket: A TCP port that must accept a connection.
terminationGracePeriodSeconds: How long the container has to shut down when this probe fails.
timeoutSeconds: How long to wait for a response before the probe fails. Defaults to 1 second.
HTTPGetAction
host: The host to connect to. Defaults to the pod's IP address.
httpHeaders: Headers to send with the request.
path: The path to request.
port: The port's number or name.
scheme: The scheme to connect with. Defaults to HTTP.
ResourceRequirements
claims: The resource claims that the container uses.
limits: The most that the container can use. It is throttled above its CPU limit and killed above its memory limit.
requests: The resources reserved for the container. The scheduler looks at requests, not at actual usage.
DeploymentSpec
minReadySeconds: How long a new pod must be ready before it counts as available.
paused: Whether rollouts are paused.
progressDeadlineSeconds: How long a rollout can go without progress before it is reported as failed. Defaults to 600.
replicas: The desired number of pods. Defaults to 1.
revisionHistoryLimit: The number of old ReplicaSets to keep for rollbacks. Defaults to 10.
selector: Selects the Deployment's pods. Must match the template's labels, and can't be changed.
strategy: How to replace old pods with new ones.
template: The template for new pods. Changing it starts a rollout.
DeploymentStrategy
rollingUpdate: Controls the pace of a rolling update.
type: Whether to replace pods gradually, or delete all old pods before creating new ones.
RollingUpdateDeployment
maxSurge: The number or percentage of extra pods allowed during a rollout. Defaults to 25%.
maxUnavailable: The number or percentage of pods that can be unavailable during a rollout. Defaults to 25%.
ReplicaSetSpec
minReadySeconds: How long a new pod must be ready before it counts as available.
selector: Selects the ReplicaSet's pods. Can't be changed.
DaemonSetSpec
minReadySeconds: How long a new pod must be ready before it counts as available.
revisionHistoryLimit: The number of old revisions to keep for rollbacks.
selector: Selects the DaemonSet's pods. Can't be changed.
template: The template for the pod on each node.
updateStrategy: How to replace old pods with new ones.
StatefulSetSpec
minReadySeconds: How long a new pod must be ready before it counts as available.
ordinals: The number of the first pod. Defaults to 0.
persistentVolumeClaimRetentionPolicy: What happens to the claims when the StatefulSet is deleted or scaled down.
podManagementPolicy: Whether pods start in order or in parallel.
replicas: The desired number of pods. Defaults to 1.
revisionHistoryLimit: The number of old revisions to keep. Defaults to 10.
selector: Selects the StatefulSet's pods. Can't be changed.
serviceName: The headless Service that gives each pod its own DNS name.
template: The template for new pods.
updateStrategy: How to update pods when the template changes.
volumeClaimTemplates: Templates for the claims that each pod gets and keeps across restarts.
RollingUpdateStatefulSetStrategy
partition: Only pods with this ordinal or higher are updated. The others keep the old template.
JobSpec
activeDeadlineSeconds: How long the Job can run before its pods are stopped and it is marked as failed.
backoffLimit: The number of retries before the Job is marked as failed. Defaults to 6.
backoffLimitPerIndex: The number of retries for each index before that index is marked as failed.
completionMode: Whether each pod gets an index that identifies its share of the work.
completions: The number of pods that must succeed. If unset, the Job is a work queue, and one success is enough.
manualSelector: Whether you provide the selector yourself. By default, the Job selects pods by its UID.
maxFailedIndexes: The number of indexes that can fail before the Job is marked as failed.
parallelism: The number of pods that can run at the same time. Defaults to 1.
podFailurePolicy: How to handle a failed pod, based on its exit code or conditions.
podReplacementPolicy: Whether to replace a pod while it is still terminating.
successPolicy: Which indexes must succeed for the Job to complete.
suspend: Whether the Job is suspended. A suspended Job has no running pods.
template: The template for new pods. Its restartPolicy must be Never or OnFailure.
ttlSecondsAfterFinished: How long to keep the Job after it finishes. If unset, the Job isn't deleted automatically.
CronJobSpec
concurrencyPolicy: What to do if the previous Job is still running when the next one is due.
failedJobsHistoryLimit: The number of failed Jobs to keep. Defaults to 1.
jobTemplate: The template for new Jobs.
schedule: The schedule in cron format: minute, hour, day, month and day of the week.
startingDeadlineSeconds: How late a Job can start after its scheduled time. If unset, there is no deadline.
successfulJobsHistoryLimit: The number of successful Jobs to keep. Defaults to 3.
suspend: Whether to stop creating new Jobs.
timeZone: The schedule's time zone, such as Asia/Seoul. Defaults to UTC.
ServiceSpec
allocateLoadBalancerNodePorts: Whether a LoadBalancer Service also gets node ports.
clusterIP: The Service's IP address. None makes it headless, so its name resolves directly to the pods.
clusterIPs: The Service's IP addresses, one for each IP family.
externalIPs: Additional IP addresses, not managed by Kubernetes, on which the Service accepts traffic.
externalName: The DNS name that an ExternalName Service points to.
externalTrafficPolicy: Whether external traffic can be forwarded to pods on other nodes.
healthCheckNodePort: The port where a load balancer checks whether a node has pods for this Service.
internalTrafficPolicy: Whether internal traffic can be forwarded to pods on other nodes.
ipFamilies: The Service's IP families: IPv4, IPv6 or both.
ipFamilyPolicy: Whether the Service is single-stack or dual-stack.
loadBalancerClass: The load balancer implementation to use.
loadBalancerSourceRanges: The client IP ranges that the load balancer accepts.
ports: The ports that the Service exposes.
publishNotReadyAddresses: Whether pods get traffic even if they aren't ready.
selector: The labels of the pods that receive the traffic. Without a selector, you manage the endpoints yourself.
sessionAffinity: Whether to keep sending a client to the same pod.
trafficDistribution: Whether to prefer pods in the same zone or on the same node.
type: How the Service is exposed.
ServicePort
appProtocol: The application protocol on this port.
name: The port's name. Required if the Service has more than one port.
nodePort: The port that exposes the Service on every node, from 30000 to 32767. Assigned automatically if unset.
port: The port that the Service exposes.
protocol: The port's protocol. Defaults to TCP.
targetPort: The number or name of the port on the pods. Defaults to the value of port.
IngressSpec
defaultBackend: The backend for requests that match no rule.
ingressClassName: The IngressClass, which decides which controller serves this Ingress.
rules: Rules that route hosts and paths to Services.
tls: The hosts to serve over TLS, and the Secrets that hold their certificates.
IngressRule
host: The host that the rule applies to. If unset, the rule applies to all hosts.
http: The paths for this host.
HTTPIngressPath
backend: The Service that receives requests for this path.
path: The request path to match.
pathType: Whether the path must match exactly or by prefix, one segment at a time.
NodeSpec
podCIDR: The IP range for the node's pods.
podCIDRs: The IP ranges for the node's pods, one for each IP family.
providerID: The cloud provider's ID for the machine.
taints: Taints that keep pods off the node unless they tolerate them.
unschedulable: Whether new pods are kept off the node. kubectl cordon sets this field.
Taint
effect: Whether the taint only blocks new pods, or also evicts running ones.
key: The taint's key.
timeAdded: When a NoExecute taint was added.
value: The taint's value.
Toleration
effect: The taint effect to tolerate. If unset, all effects are tolerated.
key: The taint key to tolerate. If unset, all taints are tolerated.
operator: Whether the taint's value must match, or the key only has to exist.
tolerationSeconds: How long the pod stays on a node with this NoExecute taint, such as an unreachable node, before it's evicted. If unset, it stays forever.
value: The taint value to tolerate.
RuntimeClass
handler: The name of the container runtime configuration on the node. Can't be changed.
overhead: The resources that a pod uses in addition to its containers.
scheduling: Which nodes can run pods of this class.
Overhead
podFixed: The fixed overhead for each pod, on top of its containers' requests.
Scheduling
nodeSelector: Labels that a node must have. They are merged with the pod's own nodeSelector.
tolerations: Tolerations that are added to pods of this class.
PodTemplateSpec
metadata: The labels and annotations for the pods. Their names are generated.
spec: The desired state of each pod.
LabelSelector
matchExpressions: Label requirements, all of which must be met.
matchLabels: Labels that must have exactly these values.
PodDisruptionBudgetSpec
maxUnavailable: The number or percentage of pods that can be unavailable after an eviction.
minAvailable: The number or percentage of pods that must still be available after an eviction.
selector: Selects the pods that this budget protects.
Secret
data: Key-value pairs with base64-encoded values.
immutable: Whether to prevent changes to the data.
stringData: Key-value pairs in plain text. Write-only: the API server merges them into data.
type: The Secret's type, which determines its required keys.
ConfigMap
binaryData: Key-value pairs with base64-encoded binary values.
data: Key-value pairs of configuration data.
immutable: Whether to prevent changes to the data.
PersistentVolumeClaimSpec
accessModes: How many nodes or pods can mount the volume, and whether they can write to it.
dataSource: A snapshot or another claim to fill the new volume from.
resources: The requested size, in requests.storage. You can increase it if the storage class allows expansion.
selector: Labels that a volume must have to be bound to this claim.
storageClassName: The storage class to use. If unset, the default class is used. An empty string means no class.
volumeMode: Whether the container gets a file system or a raw block device.
volumeName: The volume bound to this claim. If you set it yourself, the claim only binds to that volume.
PersistentVolumeSpec
accessModes: How many nodes or pods can mount the volume, and whether they can write to it.
capacity: The size of the volume.
claimRef: The claim bound to this volume. It remains after the claim is deleted, which keeps other claims from binding.
csi: A volume provided by a CSI driver.
hostPath: A directory on whichever node runs the pod. Intended for testing.
local: A disk or directory on the node that nodeAffinity selects.
mountOptions: The options for mounting the volume.
nfs: A directory on an NFS server.
nodeAffinity: The nodes that can access the volume. The scheduler takes this into account.
persistentVolumeReclaimPolicy: What happens to the volume and its data when its claim is deleted.
storageClassName: The volume's storage class. Only claims of the same class can bind to it.
volumeMode: Whether the container gets a file system or a raw block device.
StorageClass
allowVolumeExpansion: Whether claims can be resized later.
allowedTopologies: The zones or nodes where volumes can be provisioned.
mountOptions: The options for mounting volumes of this class.
parameters: Settings for the provisioner. Each provisioner defines its own.
provisioner: The provisioner that creates the volumes.
reclaimPolicy: What happens to a volume when its claim is deleted.
volumeBindingMode: Whether to provision a volume immediately, or wait until a pod that uses it is scheduled.
Volume
configMap: A volume with one file for each key of a ConfigMap.
emptyDir: A scratch directory that survives container restarts, and is deleted with the pod.
hostPath: A file or directory on whichever node runs the pod.
name: The name that volumeMounts use to refer to this volume.
persistentVolumeClaim: Storage from a PersistentVolumeClaim, which outlives the pod.
secret: A volume with one file for each key of a Secret.
EnvVarSource
configMapKeyRef: Reads the value from a key in a ConfigMap when the container starts.
secretKeyRef: Reads the value from a key in a Secret when the container starts.
ConfigMapKeySelector
key: The key whose value the variable gets.
name: The name of the ConfigMap.
ConfigMapEnvSource
name: The name of the ConfigMap. Each of its keys becomes a variable.
SecretKeySelector
key: The key whose value the variable gets.
name: The name of the Secret.
SecretEnvSource
name: The name of the Secret. Each of its keys becomes a variable.
ConfigMapVolumeSource
name: The name of the ConfigMap.
NetworkPolicySpec
egress: The outgoing connections that the selected pods are allowed to make.
ingress: The incoming connections that the selected pods accept.
podSelector: The pods that this policy applies to. An empty selector selects all pods in the namespace.
policyTypes: The directions that this policy restricts: Ingress, Egress or both.
NetworkPolicyIngressRule
from: The allowed sources. Traffic has to match one item. If unset, all sources are allowed.
ports: The allowed ports on the selected pods. If unset, all ports are allowed.
NetworkPolicyEgressRule
ports: The allowed destination ports. If unset, all ports are allowed.
to: The allowed destinations. Traffic has to match one item. If unset, all destinations are allowed.
PolicyRule
apiGroups: The API groups of the resources. "" is the core group, which has pods and Services.
resources: The resource types that the rule covers, such as pods or pods/log.
verbs: The allowed actions, such as get, list and delete.
RoleRef
kind: Role or ClusterRole.
Subject
kind: User, Group or ServiceAccount.
CrossVersionObjectReference
apiVersion: The API group and version of the referenced object.
kind: The kind of the referenced object, such as Deployment.
GatewaySpec
gatewayClassName: The GatewayClass, which decides which controller serves this Gateway.
listeners: The ports, protocols and hostnames on which the Gateway accepts traffic.
Listener
allowedRoutes: Which routes can attach to this listener. Defaults to routes in the same namespace.
hostname: The hostname that this listener accepts. If unset, it accepts all hostnames.
name: The listener's name, which is unique within the Gateway.
port: The port to listen on.
protocol: The protocol to accept, such as HTTP or HTTPS.
HTTPRouteSpec
hostnames: The hostnames that this route applies to.
parentRefs: The Gateways that this route attaches to.
rules: Rules that match requests and send them to Services.
RouteParentReference
name: The name of the Gateway.
HTTPRouteRule
backendRefs: The Services that receive the matching requests.
filters: Changes to make to a request or its response, such as a redirect.
matches: The requests that this rule applies to. A request has to match one item.
HTTPRouteMatch
headers: Headers that the request must have.
path: The request path to match.
HTTPBackendRef
name: The name of the Service.
port: The Service's port.
weight: This Service's share of the requests, relative to the other weights. Defaults to 1.
"""

KIND_DESCRIPTIONS = {
    "CertificateSigningRequest": "A request for a certificate, which someone has to approve.",
    "ClusterRole": "A set of permissions that can be granted cluster-wide, or in one namespace by a RoleBinding.",
    "ClusterRoleBinding": "Grants a ClusterRole to users, groups and service accounts across the cluster.",
    "ComponentStatus": "The health of a control plane component. Deprecated.",
    "ConfigMap": "Configuration data for pods.",
    "ControllerRevision": "A saved revision of a DaemonSet or StatefulSet, used for rollbacks.",
    "CronJob": "Creates Jobs on a schedule.",
    "CustomResourceDefinition": "Adds a custom resource type to the API.",
    "DaemonSet": "Runs one pod on every eligible node.",
    "Deployment": "Keeps a set of identical pods running and rolls out changes to them.",
    "EndpointSlice": "A group of a Service's endpoints, up to 100 by default.",
    "Endpoints": "The addresses behind a Service. Replaced by EndpointSlice.",
    "Event": "A report of something that happened to an object.",
    "Gateway": "An entry point for external traffic, which routes attach to.",
    "GatewayClass": "Identifies the controller that serves a class of Gateways.",
    "HTTPRoute": "Routes HTTP requests from a Gateway to Services.",
    "ReferenceGrant": "Lets routes or Gateways in other namespaces refer to objects in this one.",
    "HorizontalPodAutoscaler": "Adjusts a workload's number of replicas to its load.",
    "Ingress": "Routes external requests to Services by host and path.",
    "IngressClass": "Identifies the controller that serves a class of Ingresses.",
    "Job": "Runs pods until a task is complete.",
    "Lease": "A lock that expires unless it is renewed. Used for node heartbeats and leader election.",
    "LimitRange": "Sets the default, minimum and maximum resources for containers, pods and claims in a namespace.",
    "Namespace": "A scope for resource names, which divides a cluster between teams or apps.",
    "NetworkPolicy": "Controls which traffic is allowed to and from the selected pods.",
    "Node": "A machine in the cluster.",
    "PersistentVolume": "Storage that outlives the pods that use it.",
    "PersistentVolumeClaim": "A request for storage.",
    "Pod": "One or more containers that run together on a node. The smallest unit that Kubernetes schedules.",
    "PodDisruptionBudget": "Limits how many pods can be unavailable because of voluntary disruptions, such as a drain.",
    "PriorityClass": "A named scheduling priority for pods.",
    "ReplicaSet": "Keeps a set number of identical pods running.",
    "ReplicationController": "Keeps a set number of identical pods running. The predecessor of ReplicaSet.",
    "ResourceQuota": "Limits the total resources that a namespace can use.",
    "Role": "A set of permissions in one namespace.",
    "RoleBinding": "Grants a Role or ClusterRole to users, groups and service accounts in one namespace.",
    "RuntimeClass": "A container runtime configuration that pods can select.",
    "Secret": "Sensitive data, such as passwords, tokens and keys.",
    "Service": "A stable name and IP address for a set of pods.",
    "ServiceAccount": "An identity that pods use to authenticate to the API server.",
    "StatefulSet": "Runs pods that each keep a stable name and their own storage.",
    "StorageClass": "A type of storage and the provisioner that creates its volumes.",
}
"""The description of each kind."""


def field_description(owner: str, field: str) -> str:
    """Return the description of a structure's field, or "" if it has none."""
    table = _table()
    return table.get((owner, field)) or table.get(("*", field)) or ""


@cache
def _table() -> dict[tuple[str, str], str]:
    return parse_descriptions(DESCRIPTIONS)


def parse_descriptions(table: str) -> dict[tuple[str, str], str]:
    """Return the descriptions in a text like DESCRIPTIONS, by structure and field."""
    found: dict[tuple[str, str], str] = {}
    owner = ""
    for line in table.strip().splitlines():
        field, colon, text = line.partition(": ")
        if colon:
            found[owner, field] = text
        else:
            owner = line
    return found
