"""Descriptions of kubectl's flags, in ClusterLab's own words.

Each line is `name=default: description`. The default is omitted when the flag's type implies it. A verb
before the name, as in `expose type`, limits the line to that verb.
"""

from functools import cache

DESCRIPTIONS = """
address=[localhost]: The local addresses to listen on.
aggregation-rule=: A label selector for the cluster roles to combine into this one.
all: Select all resources of this type in the namespace.
all-containers: Print the logs of all containers in the pod.
all-namespaces: Include all namespaces.
allow-missing-template-keys: Ignore missing fields in a template instead of failing.
annotation: An annotation for the new resource, as key=value.
annotations: Annotations for the new pod, as key=value.
api-group: Only list resource types in this API group.
api-version: The API version to use.
append-hash: Append a hash of the contents to the name.
as: The user to impersonate.
as-group: The groups to impersonate.
attach: Attach to the container as soon as it starts.
cascade='background': How to delete dependent resources: background, foreground or orphan.
categories=[]: Only list resource types in these categories.
cert: The path to the certificate file.
chunk-size=500: The number of resources to fetch per request.
class: The ingress class to use.
client: Only show the client version, without contacting the server.
cluster-ip: The Service's IP address. Use None for a headless Service.
clusterip: The Service's IP address. Use None for a headless Service.
clusterrole: The ClusterRole to grant.
cluster: The kubeconfig cluster to use.
command: Use the arguments after -- as the container's command instead of its args.
container: The container to use, if the pod has more than one.
containers: Show usage for each container.
set env containers='*': The containers to change. Accepts * as a wildcard.
set resources containers='*': The containers to change. Accepts * as a wildcard.
context: The kubeconfig context to use.
copy-to: Debug a copy of the pod with this name.
cpu: The target CPU usage, as a percentage of the request (80%) or an amount (500m).
current: Change the current context.
current-replicas=-1: Only scale if this is the current number of replicas.
default-backend: The Service for requests that match no rule, as name:port.
delete-emptydir-data: Continue even if pods use emptyDir volumes. Their data will be lost.
description: A description of when to use this priority class.
disable-eviction: Delete pods instead of evicting them, which bypasses disruption budgets.
docker-email: The email address for the registry.
docker-password: The password for the registry.
docker-server: The address of the registry.
docker-username: The username for the registry.
dry-run='none': Preview the change. With client, it isn't sent. With server, it is checked but not saved.
duration=0s: How long the token is valid.
env: Environment variables for the container, as NAME=value.
expose: Also create a Service for the pod.
external-ip: An additional IP address for the Service.
external-name: The DNS name that the Service points to.
field-manager: The name to record as the manager of the changed fields.
field-selector: Filter by field values, such as status.phase=Running.
filename: Manifest files, directories or URLs.
follow: Keep streaming new log lines.
for: Only show events for this resource.
wait for: The condition to wait for: create, delete, condition=NAME or jsonpath='{…}'=value.
force: Force the operation instead of waiting for a graceful shutdown.
create-annotation: Create the last-applied-configuration annotation if it is missing.
force-conflicts: Take ownership of fields that have another manager.
from: The resource to copy from.
from-env-file: Read NAME=value lines from a file.
from-file: Read a value from a file, using the file name as the key.
from-literal: A key and its value, as key=value.
global-default: Use this class for pods that don't specify one.
grace-period=-1: The seconds that a pod gets to shut down. -1 uses the pod's own setting.
group: The groups to grant the role to.
insecure-skip-tls-verify: Don't verify the server's certificate.
kubeconfig: The path to the kubeconfig file.
hard: The limits to enforce, such as pods=10,cpu=4.
ignore-daemonsets: Skip DaemonSet pods, which would be recreated immediately.
ignore-not-found: Don't report an error if the resource doesn't exist.
image: The container image to run.
create deployment image=[]: The container images to run.
image-pull-policy: When to pull the image: Always, IfNotPresent or Never.
key: The path to the private key file.
keys=[]: Only import these keys.
kustomize: A directory that contains a kustomization.yaml file.
label-columns=[]: Labels to show as columns.
labels: Labels for the new resource, as key=value.
limits: Resource limits for the containers, such as cpu=200m,memory=512Mi.
list: Print the current values without changing them.
auth can-i list: List all allowed actions in the namespace.
local: Change the given manifest without contacting the server.
max=-1: The maximum number of pods.
max-unavailable: The number or percentage of pods that can be unavailable.
memory: The target memory usage, as a percentage of the request (80%) or an amount (500Mi).
merge: Merge the files listed in KUBECONFIG.
min=-1: The minimum number of pods.
min-available: The number or percentage of pods that must stay available.
minify: Only show what the current context uses.
name: The name of the new resource.
namespace: The namespace to use.
namespaced: Only list namespaced resource types. Use =false for cluster-scoped ones.
no-headers: Don't print column headers.
node-port=0: The port that exposes the Service on each node.
non-resource-url: API server paths that aren't resources, such as /healthz.
now: Shut down with a grace period of one second.
output: The output format, such as wide, yaml, json, name or jsonpath='{…}'.
overrides: Inline JSON that overrides fields of the generated manifest.
overwrite=false: Allow existing values to be overwritten.
patch: The patch to apply, in JSON or YAML.
patch-file: A file that contains the patch.
pod-running-timeout=1m0s: How long to wait for a running pod.
pod-selector: Only evict pods with these labels.
port: The port that the container or Service exposes.
preemption-policy='PreemptLowerPriority': Whether these pods can preempt pods with a lower priority.
prefix: Prefix each line with its pod and container name.
set env prefix: A prefix to add to the variable names.
previous: Print the logs from before the container's last restart.
privileged: Run the container in privileged mode.
protocol: TCP, UDP or SCTP.
prune: Delete previously applied resources that are no longer in the manifests.
quiet: Print less, or only set the exit code.
raw: Send a request to this API server path.
config view raw: Include certificates and passwords.
recursive: Also read manifests from subdirectories.
explain recursive: List all nested fields, without descriptions.
replicas=1: The desired number of pods.
scale replicas=0: The desired number of pods.
request-timeout='0': How long to wait for a response. 0 means no timeout.
requests: Resource requests for the containers, such as cpu=100m,memory=256Mi.
resource: The resource types that the rule applies to.
resource-name: Limit the rule to resources with these names.
resource-version: Only make the change if this is the current resource version.
restart: The restart policy: Always, OnFailure or Never.
run restart='Always': The restart policy: Always, OnFailure or Never.
revision=0: The revision to use.
rm: Delete the pod after it exits.
role: The Role to grant.
rule: A routing rule, as host/path=service:port[,tls=secret].
save-config: Save the manifest in an annotation so that you can use apply later.
schedule: The schedule in cron format: minute, hour, day, month and day of the week.
scopes: Only count pods that match these scopes.
selector: Filter by labels, such as app=web,tier!=back.
server: The address of the API server.
server-print: Let the server format the table.
server-side: Merge the manifest on the server instead of in kubectl.
serviceaccount: The service accounts to grant the role to, as namespace:name.
session-affinity: Whether to keep sending a client to the same pod: None or ClientIP.
show-events: Include the resource's events.
show-kind: Prefix each name with its resource type.
show-labels: Add a column with all labels.
show-managed-fields: Include managedFields in the output.
since=0s: Only print logs newer than this duration, such as 5m.
since-time: Only print logs after this timestamp.
sort-by: The field to sort by, as a JSONPath expression.
stdin: Pass stdin to the container.
subresource: The subresource to use, such as status or scale.
sum: Add a row with the totals.
tail=-1: The number of recent lines to print. -1 prints all of them.
target: The container whose processes you want to see.
target-port: The port on the pods that receives the traffic.
tcp: Port pairs, as port:targetPort.
template: The template for -o go-template or -o jsonpath.
timeout=0s: How long to wait. 0 means no timeout.
wait timeout=30s: How long to wait. 0 checks once.
timestamps: Add a timestamp to each line.
to-revision=0: The revision to roll back to. 0 means the previous one.
tty: Allocate a TTY.
type: The type of the new resource.
expose type: The Service type: ClusterIP, NodePort, LoadBalancer or ExternalName.
patch type='strategic': The patch type: strategic, merge or json.
types=[]: Only show events of these types: Normal or Warning.
options user: The kubeconfig user to use.
token: A bearer token for authentication.
user: The users to grant the role to.
v=0: The log verbosity level.
validate='strict': How to handle unknown fields: strict, warn or ignore.
value=0: The priority. Pods with higher values are scheduled first.
verb: The allowed verbs, such as get,list,watch.
verbs=[]: Only list resource types that support these verbs.
wait: Wait until the resource is gone.
watch: Keep watching for changes.
watch-only: Watch for changes without listing the resources first.
"""


@cache
def _flag_table() -> dict[str, tuple[str | None, str]]:
    """Return the default value and description of each flag, keyed by "flag" or "verb flag"."""
    found: dict[str, tuple[str | None, str]] = {}
    for line in DESCRIPTIONS.strip().splitlines():
        name, _, description = line.partition(": ")
        flag, equals, value = name.partition("=")
        found[flag] = (value if equals else None, description)
    return found


TYPE_DEFAULTS = {"": "false", "=": "''", "=*": "[]", "=?": "true"}
"""The default value for each type of flag in the verb table."""


def format_flag_help(verb: str, word: str) -> str:
    """Return the help text for a flag. `word` is the flag's entry in the verb table."""
    name, equals, mark = word.partition("=")
    long, _, short = name.partition(":")
    value, description = (
        _flag_table().get(f"{verb} {long}") or _flag_table().get(long) or (None, "")
    )
    header = f"-{short}, " if short else ""
    if value is None:
        value = TYPE_DEFAULTS[equals + mark]
    line = f"    {header}--{long}={value}:\n"
    return f"{line}\t{description}\n" if description else line
