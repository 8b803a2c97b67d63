"""Bounds of the cluster, each with its reason."""

from simulation.kernel.units import MINUTE, SECOND, Duration

LEDGER_ENTRIES_MAX = 1_500
"""What "why?" can look back on; a default lab writes about 40 entries a minute."""

CAUSES_MAX = 4
"""First the trigger, then conditions: a reader follows no more than that."""

CHANGES_KEPT_MAX = 20_000
"""The ring that serves watches; an older version is answered with 410 Gone."""

WRITTEN_FIELDS_MAX = 256
"""Sets of fields that controllers and kubelets write, as far as is remembered whether they are small."""

OWNERS_REMEMBERED_MAX = 1_000
"""Owners whose next pods share what is equal in them with the latest one."""

TOMBSTONES_MAX = 2_000
"""Deleted names that can still say since when they are gone."""

EVENTS_KEPT_MAX = 1_000
"""Kubernetes Event objects; the real ones expire after an hour."""

SIMILAR_EVENTS_MAX = 10
"""Messages of one reason from which on they are one event (defaultAggregateMaxEvents of client-go)."""

SUBJECTS_HEARD_MAX = 1_000
"""Objects whose events are combined; a component of Kubernetes remembers 4,096."""

REVISION_HISTORY_CHARS_MAX = 2_000
"""The list of the revisions a ReplicaSet had before: maxRevHistoryLengthInChars of upstream."""

VISITS_PER_TURN_MAX = 500
"""Keys a controller visits at one instant: a burst must not starve the others."""

MACHINES_REMEMBERED_MAX = 100
"""Machines that were taken away and can still say since when: every worker of a lab eight times over."""

REQUESTS_PENDING_MAX = 5_000
"""Requests that wait for an answer; more are refused as the real API server does (429)."""

PODS_PER_NAMESPACE_MAX = 200
"""The quota of a namespace; a scenario may raise it."""

PODS_MAX = 1_000
"""The quota of a lab without a larger one in its scenario: each of its pods is told by itself."""

OBJECTS_MAX = 10_000
"""Objects of all kinds in a small lab; etcd says when it is full."""

WORKERS_MAX = 1_000
"""With so many, and ten thousand pods, a lab was played in a host: a copy of it stands after one second of CPU, is
stored in half of one, and goes on while a zone is lost. All workers in one picture are half a megabyte, and a
frame may have 0.9."""

LATE_WRITES_MAX = 500
"""Writes whose clients gave up and whose fate is open; without a quorum it may stay so for long."""

BATCHES_KEPT_MAX = 200
"""Contents of log entries that can still be opened or applied by a member that lags."""

MANIFEST_BYTES_MAX = 512 * 1024
"""A file of manifests; the API server itself takes 3 MB, etcd 1.5 MB an object."""

MANIFEST_NODES_MAX = 50_000
"""Values in one file, read or reached again: aliases of YAML can make billions of a few lines."""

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
"""Rules in CEL that a process keeps compiled: as many as a few large definitions have."""

MANIFEST_DEPTH_MAX = 60
"""Levels of nesting; the deepest field of the API lies at about fifteen."""

MANIFEST_DOCUMENTS_MAX = 500
"""Objects in one file, empty documents counted too."""

LAST_WORDS_BYTES_MAX = 4_096
"""Of what a container says at its end: MaxContainerTerminationMessageLength."""
WRITTEN_BYTES_MAX = 512 * 1024
"""What the containers of a lab may write into files, all together: it lies in every checkpoint."""

SECONDS_MAX = 100 * 365 * 24 * 3_600
"""A grace period or a toleration that the API takes as 64 bits; no lab lives for a hundred years, and
milliseconds have to fit into 64 bits too."""

POD_BYTES_MAX = 96 * 1024
"""A pod, or the template of many: a namespace has two hundred, and each is written, scheduled and
stored by itself. Those with a service mesh have 20,000 bytes."""

AFFINITY_TERMS_MAX = 50
"""Terms of one list of a pod's affinity to other pods: the scheduler compares each with every pod."""

ANNOTATIONS_BYTES_MAX = 256 * 1024
"""All annotations of an object together (TotalAnnotationSizeLimitB)."""

OBJECT_BYTES_MAX = 1_536 * 1024
"""etcd's --max-request-bytes: patches can make an object grow that no file could hold."""

SERVICES_MAX = 500
"""Every pod that comes or goes is looked up in the selectors of all Services of its namespace."""

INGRESSES_MAX = 200
"""Every request of the users outside is looked up in the rules of all Ingresses."""

AUTOSCALERS_MAX = 100
"""Each looks at all pods of its target every 15 s, and at who else scales them."""

BUDGETS_MAX = 200
"""Disruption budgets: every change of a pod is looked up in their selectors."""

DAEMON_SETS_MAX = 50
"""Their pods do not count against the quota of pods, for there are as many as nodes."""

NETWORK_POLICIES_MAX = 100
"""Each endpoint of each route is looked up in all of them."""

NETWORK_POLICY_BYTES_MAX = 8 * 1024
"""About a hundred peers: each connection is compared with all."""

CONFIGS_MAX = 1_000
"""ConfigMaps, and as many Secrets: nothing looks at them, but they are large."""

INT32_MAX = 2**31 - 1
"""What the API holds in 32 bits: replicas, seconds, counts."""

LABEL_VALUE_LENGTH_MAX = 63
"""As the API server checks it."""

CRONJOB_NAME_MAX = 52
"""A CronJob's Jobs get eleven characters more, and must stay within 63."""

INDEXED_PARALLELISM_MAX = 100_000
"""Pods at once of a Job whose pods are numbered (pkg/apis/batch/validation)."""

SYSCTL_NAME_MAX = 253
"""Characters of a kernel parameter's name, as upstream."""

NAME_PREFIX_MAX = 58
"""What comes before the five letters of a generated name (maxGeneratedNameLength)."""

MISSED_MAX = 100
"""A CronJob that missed more times than that warns of it."""

CONFIG_BYTES_MAX = 1024 * 1024
"""All values of a ConfigMap or a Secret together (MaxSecretSize)."""

USER_PRIORITY_MAX = 1_000_000_000
"""Priorities above it are the system's own (HighestUserDefinablePriority)."""

AFFINITY_SECONDS_MAX = 86_400
"""A client stays with a pod for a day at most."""

REQUEUE_BACKOFF_MAX: Duration = 1_000 * SECOND
"""How long a controller waits at most before it tries a key again, as client-go has it."""

TEMPLATES_KEPT_MAX = 32
"""Templates of pods for which the scheduler keeps its nodes sorted; each has a number a node."""

SORTS_PER_NODE_MAX = 4
"""Sorts of nodes that a template remembers; those that no node has any more are forgotten with the rest."""

STALE_TURNS_MAX = 64
"""Turns of pods that wait for a node no more, beyond as many as wait: then the scheduler lists them anew."""

POD_BACKOFF_MAX: Duration = 10 * SECOND
"""How long the scheduler waits at most before it tries a pod again (podMaxBackoffSeconds)."""

UNSCHEDULABLE_TIME_MAX: Duration = 5 * MINUTE
"""A pod that found no node is tried again then, whatever happened (podMaxInUnschedulablePodsDuration)."""

REPORTS_REMEMBERED_MAX = 20_000
"""Pods whose kubelets remember that there is nothing new to report; without it they work it out again."""

PULL_BACKOFF_MAX: Duration = 5 * MINUTE
"""How long a kubelet waits at most before it pulls an image again."""

IMAGES_REPORTED_MAX = 50
"""Images in a node's status, the largest first (nodeStatusMaxImages)."""

SOLVED_AT_ONCE_MAX = 400
"""Pods of a lab in which each that starts or ends shows at once in how requests fare; of more, within a second."""

TRIES_MAX = 3
"""Endpoints that ingress-nginx tries for one request (proxy-next-upstream-tries)."""

CACHE_KEPT: Duration = 30 * SECOND
"""How long an API server's watch cache answers without etcd (MaxInternalErrorRetryDuration)."""

ENTRIES_KEPT = 25
"""Applied entries kept for followers that lag; etcd keeps 5,000, but every checkpoint holds these."""

LOG_ROWS_MAX = 6
"""Entries of a member's log that the picture shows."""

RECENT_MESSAGES_MAX = 64
"""Messages between members remembered for the picture; at rest they are computed instead."""

HELD_MESSAGES_MAX = 64
"""Messages that wait on one held cable; what comes later finds the sender's buffer full."""

DELAY_MAX: Duration = 4 * SECOND
"""Beyond it connections break, and then a cable is as good as cut."""

FSYNC_MAX: Duration = 10 * SECOND
"""A disk as slow as that has failed; then switch the machine off."""

PATTERNS_MAX = 300
"""Regular expressions of one host that a request is compared with."""

CERTIFICATE_CHARACTERS_MAX = 64 * 1024
"""A chain of certificates has a few thousand characters."""

PASSWORD_BYTES_MAX = 256
"""Of one that is checked by `auth_basic`: it is hashed a thousand times over."""

SHOWN_BEFORE_MAX = 8
"""Earlier texts of a pod's ConfigMaps and Secrets: a log shows them, and what is mounted by subPath."""

SHOWN_CHARS_MAX = 100_000
"""Signs of an earlier text that is kept after its files have followed: each would make checkpoints larger."""

WRONG_VALUES_MAX = 20
"""Values of a stored object that are left out one by one; of one with more only the metadata is read."""
