"""Limits for the simulated cluster."""

from simulation.kernel.units import MINUTE, SECOND, Duration

LEDGER_ENTRIES_MAX = 1_500
"""Ledger entries that "Why?" can trace back through. The default lab writes about 40 a minute."""

COMPONENT_LOG_LINES_MAX = 100
"""Lines stored in the log of a cluster component, such as the scheduler. Every checkpoint includes them."""

QUEUE_DELAY_MAX: Duration = 883
"""A pod drops the requests that it has no room to queue, so even an overloaded one responds within 900 ms."""

CAUSES_MAX = 4
"""Causes per ledger entry: the trigger, then its conditions. Readers can't follow more."""

CHANGES_KEPT_MAX = 20_000
"""Changes kept for watches. A watch from an older version gets 410 Gone."""

WRITTEN_FIELDS_MAX = 256
"""Size of the cache that records whether a set of fields written by a controller or kubelet is
small."""

CACHED_OWNERS_MAX = 1_000
"""Owners whose latest pod is remembered, so that their next pods can share its identical parts."""

TOMBSTONES_MAX = 2_000
"""Deleted objects whose names and deletion times are remembered."""

EVENTS_KEPT_MAX = 1_000
"""Kubernetes Event objects in a lab. A real cluster expires them after an hour."""

SIMILAR_EVENTS_MAX = 10
"""Events with the same reason before they are combined into one (client-go's
defaultAggregateMaxEvents)."""

EVENT_SUBJECTS_MAX = 1_000
"""Objects tracked for combining events. A real Kubernetes component tracks 4,096."""

REVISION_HISTORY_CHARS_MAX = 2_000
"""Length of a ReplicaSet's revision history annotation (maxRevHistoryLengthInChars in
Kubernetes)."""

VISITS_PER_TURN_MAX = 500
"""Keys that a controller reconciles at one instant, so that a burst can't starve other
controllers."""

SHUTDOWNS_KEPT = 20
"""Pods in the shutdown log. Enough for several rollouts of a lesson's app."""

MACHINES_REMEMBERED_MAX = 100
"""Removed machines whose removal time is remembered. Enough to replace every worker of a small lab
eight times."""

REQUESTS_PENDING_MAX = 5_000
"""API requests waiting for a response. Further requests get 429, as they do from a real API
server."""

PODS_PER_NAMESPACE_MAX = 200
"""The default pod quota for a namespace. A scenario can raise it."""

PODS_MAX = 1_000
"""The default pod quota for a lab, because a small lab sends every pod to the page. A scenario can
raise it."""

OBJECTS_MAX = 10_000
"""Objects of all kinds in a small lab. Past this, etcd reports that it's full."""

AUTOSCALER_CHECKS_MAX = 20_000
"""Pod and node pairs that the node autoscaler tries in one scan. The rest wait until the cluster changes."""

EMPTY_NODE_GROUPS_MAX = 12
"""Node groups with no nodes that the autoscaler can still grow. Each Pending pod is tried against every group."""

WORKERS_MAX = 1_000
"""Workers in a lab. At this size, with 10,000 pods, a lab loads in one second of CPU, is stored in half a second
and survives losing a zone. Its diagram data takes 0.5 MB of the 0.9 MB frame limit.
"""

LATE_WRITES_MAX = 500
"""Writes whose clients gave up before the outcome was known. Without a quorum, they can stay
undecided for a long time."""

BATCHES_KEPT_MAX = 200
"""etcd log entries whose contents are kept, for the inspector and for lagging members."""

PRINTER_COLUMN_WORK_MAX = 10_000
"""Work for one cell of a custom resource's table. A costlier path leaves the cell empty, so that a
bad CRD doesn't keep anyone from listing its objects."""

RULE_WORK_MAX = 100_000
"""Work for one CEL evaluation or regular expression match. These run in native code and can't be
interrupted, so each must finish in a tenth of a second and 25 MB."""

RULES_WORK_MAX = 1_000_000
"""Work for all CEL rules of one object. Kubernetes also allows ten times the cost of one call."""

RULE_CHARACTERS_MAX = 4_000
"""Length of a CEL expression. The longest rules in well-known CRDs have about a thousand characters."""

RULE_BRACKETS_MAX = 32
"""Nested brackets and conditionals in a CEL expression, as in Kubernetes. The native parser recurses on each."""

RULE_DEPTH_MAX = 100
"""Depth of a CEL syntax tree, and of the values that it builds. The native interpreter recurses on both."""

REGEX_CHARACTERS_MAX = 10_000
"""Length of a regular expression in a CRD. A full pattern for IPv6 addresses has about a thousand characters."""

RULE_MESSAGE_CHARACTERS_MAX = 5 * 1024
"""Length of a messageExpression's result (MaxEvaluatedMessageExpressionSizeBytes in Kubernetes)."""

CACHED_RULE_CHARACTERS_MAX = 500
"""Longer CEL rules are compiled again for each object, which keeps the cache under 50 MB."""

RULES_COMPILED_MAX = 500
"""Compiled CEL rules cached per process. Enough for a few large CRDs."""

MANIFEST_DOCUMENTS_MAX = 500
"""YAML documents in one file, including empty ones."""

TERMINATION_MESSAGE_BYTES_MAX = 4_096
"""Size of a container's termination message (MaxContainerTerminationMessageLength in
Kubernetes)."""
WRITTEN_BYTES_MAX = 512 * 1024
"""Total size of the files that a lab's containers write. They are saved in every checkpoint."""

DURATION_SECONDS_MAX = 100 * 365 * 24 * 3_600
"""The longest grace period or toleration that the lab uses. The API accepts 64-bit seconds, but the
lab's milliseconds have to fit in 64 bits too."""

POD_BYTES_MAX = 96 * 1024
"""Size of a pod or pod template, because each of a namespace's 200 pods is written, scheduled and
stored separately. A pod with a service mesh sidecar takes about 20 KB."""

AFFINITY_TERMS_MAX = 50
"""Terms in one inter-pod affinity list. The scheduler compares each term with every pod."""

ANNOTATIONS_BYTES_MAX = 256 * 1024
"""Total size of an object's annotations (TotalAnnotationSizeLimitB in Kubernetes)."""

OBJECT_BYTES_MAX = 1_536 * 1024
"""Size of one object (etcd's --max-request-bytes). Patches can grow an object past the manifest
limit."""

SERVICES_MAX = 500
"""Services in a lab. Every pod that starts or stops is matched against all the Services in its
namespace."""

INGRESSES_MAX = 200
"""Ingresses in a lab. Every external request is matched against all of their rules."""

AUTOSCALERS_MAX = 100
"""HorizontalPodAutoscalers in a lab. Every 15 s, each one checks its target's pods and looks for
competing autoscalers."""

DISRUPTION_BUDGETS_MAX = 200
"""PodDisruptionBudgets in a lab. Every pod change is matched against their selectors."""

DAEMON_SETS_MAX = 50
"""DaemonSets in a lab. Each adds a pod per node, and those pods don't count toward the pod
quota."""

NETWORK_POLICIES_MAX = 100
"""NetworkPolicies in a lab. Every endpoint of every route is checked against all of them."""

NETWORK_POLICY_BYTES_MAX = 8 * 1024
"""Size of a NetworkPolicy, about 100 peers. Every connection is compared with each peer."""

CONFIGS_MAX = 1_000
"""ConfigMaps in a lab, and separately, Secrets. They are cheap to process but can be large."""

INT32_MAX = 2**31 - 1
"""The largest value of a 32-bit API field, such as a replica count."""

LABEL_VALUE_LENGTH_MAX = 63
"""Length of a label value, as in Kubernetes."""

CRONJOB_NAME_MAX = 52
"""Length of a CronJob's name. Its Jobs add 11 characters and have to fit in 63."""

INDEXED_PARALLELISM_MAX = 100_000
"""Parallelism of an indexed Job (pkg/apis/batch/validation in Kubernetes)."""

SYSCTL_NAME_MAX = 253
"""Length of a sysctl name, as in Kubernetes."""

NAME_PREFIX_MAX = 58
"""Length of a generated name before its five-character suffix (maxGeneratedNameLength in
Kubernetes)."""

MISSED_SCHEDULES_MAX = 100
"""Missed start times before a CronJob emits a warning."""

CONFIG_BYTES_MAX = 1024 * 1024
"""Total size of the values in a ConfigMap or Secret (MaxSecretSize in Kubernetes)."""

USER_PRIORITY_MAX = 1_000_000_000
"""The highest priority that users can define. Higher values are reserved
(HighestUserDefinablePriority in Kubernetes)."""

AFFINITY_SECONDS_MAX = 86_400
"""The longest session affinity timeout: one day, as in Kubernetes."""

REQUEUE_BACKOFF_MAX: Duration = 1_000 * SECOND
"""The longest that a controller waits before retrying a key, as in client-go."""

DECISIONS_KEPT_MAX = 100
"""Scheduling decisions that the inspector can explain. The default lab has room for fewer pods."""

DECISIONS_KEPT_MIN: Duration = MINUTE
"""How long a scheduling decision is kept before a new one can replace it. During a large burst, most
decisions are never recorded, so they cost nothing."""

DECISION_SCORES_MAX = 4
"""Nodes whose scores a scheduling decision keeps: the winner and its closest rivals."""

REJECTION_NODES_MAX = 16
"""Rejected nodes that are explained one by one. It covers every node that the diagram can draw."""

REJECTION_GROUPS_MAX = 12
"""Groups of rejected nodes in an explanation. Smaller groups are only counted."""

REJECTION_REASONS_MAX = 4
"""Reasons given for one rejected node. A pod can require any number of labels."""

REJECTION_TEXT_MAX = 160
"""Characters of a selector or taint in a rejection. Decisions are stored in checkpoints."""

TEMPLATES_KEPT_MAX = 32
"""Pod templates for which the scheduler caches node equivalence classes. Each takes one number per
node."""

EQUIVALENCE_CLASSES_PER_NODE_MAX = 4
"""Equivalence classes that a template may accumulate per node. Past this, its cache is rebuilt,
which drops the unused ones."""

STALE_QUEUE_ENTRIES_MAX = 64
"""Extra stale entries allowed in the scheduling queue, beyond one per waiting pod, before the queue
is rebuilt."""

POD_BACKOFF_MAX: Duration = 10 * SECOND
"""The scheduler's longest backoff before retrying a pod (podMaxBackoffSeconds in Kubernetes)."""

UNSCHEDULABLE_TIME_MAX: Duration = 5 * MINUTE
"""Time until an unschedulable pod is retried even if nothing changed
(podMaxInUnschedulablePodsDuration in Kubernetes)."""

CACHED_POD_STATUSES_MAX = 20_000
"""Pods for which kubelets cache that the status hasn't changed. Other pods have their status
recomputed."""

PULL_BACKOFF_MAX: Duration = 5 * MINUTE
"""A kubelet's longest backoff before retrying an image pull."""

IMAGES_REPORTED_MAX = 50
"""Images listed in a node's status, largest first (nodeStatusMaxImages in Kubernetes)."""

IMMEDIATE_SOLVE_PODS_MAX = 400
"""Maximum pod count at which traffic is recomputed on every pod change. Larger labs recompute it within a second.
An app that calls other apps counts as 50 pods.
"""

BALANCED_NODES_MAX = 20
"""Nodes that a load balancer uses under externalTrafficPolicy Local. Each needs its own copy of the endpoints."""

UPSTREAM_TRIES_MAX = 3
"""Endpoints that ingress-nginx tries for one request (proxy-next-upstream-tries)."""

WATCH_CACHE_KEPT: Duration = 30 * SECOND
"""How long an API server serves from its watch cache without etcd (MaxInternalErrorRetryDuration in
Kubernetes)."""

ENTRIES_KEPT = 25
"""Applied log entries kept for lagging followers. Real etcd keeps 5,000, but these are saved in
every checkpoint."""

LOG_ROWS_MAX = 6
"""Entries of an etcd member's log that the diagram shows."""

RECENT_MESSAGES_MAX = 64
"""Recent messages between etcd members that are kept for the diagram. Election messages have a separate limit of
the same size. An idle cluster's heartbeats are computed instead.
"""

HELD_MESSAGES_MAX = 64
"""Messages waiting on a held link. After that, the sender's buffer is full."""

LINK_DELAY_MAX: Duration = 4 * SECOND
"""The longest delay on a link. A longer one would break connections, which is the same as cutting
the link."""

FSYNC_MAX: Duration = 10 * SECOND
"""The longest fsync on a slow disk. A slower disk has effectively failed, so power off the machine
instead."""

DNS_RECORDS_MAX = 50
"""Host names that `point-dns` has changed. Every checkpoint holds them."""

ROUTE_HOSTNAMES_MAX = 16
"""Hostnames in an HTTPRoute, as in the Gateway API."""

ROUTE_MATCHES_MAX = 128
"""Matches in all the rules of an HTTPRoute, as in the Gateway API."""

ROUTE_BACKENDS_MAX = 16
"""Backends in one rule of an HTTPRoute, as in the Gateway API."""

AFFINITIES_MAX = 1_000
"""Session affinity entries in a lab. The least recently used entry is evicted first."""

REGEX_PATHS_MAX = 300
"""Regular expression paths that a request is matched against, per host."""

CERTIFICATE_CHARACTERS_MAX = 64 * 1024
"""Length of a certificate chain. A typical one has a few thousand characters."""

PASSWORD_BYTES_MAX = 256
"""Size of a password checked by `auth_basic`, which hashes it a thousand times."""

STALE_VOLUME_VERSIONS_MAX = 8
"""Earlier versions of a pod's ConfigMaps and Secrets that are kept, for its logs and its subPath
mounts."""

STALE_VOLUME_CHARACTERS_MAX = 100_000
"""Size of an old ConfigMap or Secret version that is kept after the pod's files are updated. It's saved in every
checkpoint.
"""

INVALID_VALUES_MAX = 20
"""Invalid values that are dropped one by one when reading a stored object. If there are more, only
its metadata is read."""

MEMORY_SAMPLES_MAX = 30
"""Changes in memory usage that a container remembers for its chart. A crash adds two or three."""

EXITS_KEPT_MAX = 8
"""Exits that a container remembers besides the two in its status. A crash loop needs about seven to
reach the longest back-off."""

PROBE_STREAKS_MAX = 12
"""Streaks of equal results that a container remembers for each probe. It's enough for the
inspector's row of results even if every result differs from the one before."""

CALL_DEPTH_MAX = 10
"""How deeply calls between apps can nest. A deeper call fails as part of a loop. Online Boutique needs three levels."""

CALLS_PER_REQUEST_MAX = 200
"""Calls between apps that one request can cause. Further calls fail as part of a loop."""

PREDICTED_REQUESTS_MAX = 100_000
"""Distinct requests to pods that one traffic update follows. It stops proxies that forward ever longer paths to each other."""

CALLER_SAMPLES_MAX = 16
"""Nodes from which one workload's calls are followed to predict their rates. Its replicas on other nodes share those results.
Otherwise, the cost would be the number of nodes times the number of endpoints."""

OVERLOAD_PASSES_MAX = 3
"""Times that traffic is recomputed to share out the capacity of overloaded backends. Each pass settles one tier."""

CROWDED_PASSES_MAX = 8
"""The same, while pods compete for a node's CPU. A caller and its callee on one node take about five passes to settle."""

RESPONSES_KEPT_MAX = 200
"""Responses to real clients that haven't been collected yet. During a replay, they are never collected."""

ENCODED_BYTES_KEPT = 16 * 1024 * 1024
"""JSON of API objects that a process caches for real clients. The pods of the large lab take about 5 MB."""

LIST_PART_WORK_MAX = 20_000
"""Work for one part of a list, so that a long list doesn't hold up a host's other labs."""

LIST_PART_BYTES_MAX = 256 * 1024
"""Size at which a list response is split into another part. The last object of a part can exceed it."""

WATCH_PART_BYTES_MAX = 128 * 1024
"""Events in one part of a watch, about 40 pods. A host serves its other labs between parts."""

VIRTUAL_CHANGES_KEPT_MAX = 5_000
"""Changes kept for watches of each kind that is computed on read. In the large lab, that's about a minute of
Lease renewals."""


JOB_RULES_MAX = 20
EXIT_CODES_MAX = 255
"""Rules in a Job's failure or success policy, and exit codes in one rule, as in Kubernetes."""
UNLIMITED_INDEXES_MAX = 100_000
"""Completions of a Job that has backoffLimitPerIndex but no maxFailedIndexes, as in Kubernetes."""
TOKEN_EXPIRATION_MAX = 2**32
"""The expirationSeconds of a volume's service account token, as in Kubernetes."""
ERROR_DIFF_LINES_MAX = 60
"""Lines of the diff in an error about an immutable spec. More would push the error off the screen."""

OBSTACLE_PODS_MAX = 200
"""Pods listed for each cause of a route's failures."""

PILES_MAX = 48
"""Places whose failed requests are counted separately. Beyond this, a Service's other pods share one count."""

OUTAGES_KEPT_MAX = 20
"""Recent outages that a lab keeps."""

OUTAGE_STEPS_MAX = 30
"""Actions listed for one outage. Its phases have the same limit."""

PERIODS_KEPT_MAX = 400
"""Recent color changes kept for the timeline."""

PARTITION_LINKS_MAX = 100
"""Links that one `partition` can cut. That's enough for any split of a lab small enough to be drawn in full."""
