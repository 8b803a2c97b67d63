"""Patterns that find glossary terms in sentences, so that the page can highlight them.

Each pattern is a JavaScript regular expression without capturing groups. The page tries the longest first,
matches at the start of a word, and allows a Korean particle to follow. A term that has no pattern in a
language only gets a tooltip on its label.
"""

# The catalogue keeps a bracket at its word with a joiner that nobody sees.
_LEASE = r"리스\u2060?\(Lease\)"
_QUORUM = r"정족수(?:\u2060?\(quorum\))?"
_REPLICASET = r"레플리카셋(?:\u2060?\(ReplicaSet\))?|ReplicaSet"
_TAINT = r"테인트(?:\u2060?\(taint\))?"
# Behind a name it only says what that is: worker-3 노드.
_NODE = r"(?<![\w-] )노드"
_TERM = r"임기(?:\u2060?\(term\))?"

TERM_PATTERNS: dict[str, dict[str, str]] = {
    "api": {"en": r"API servers?|the API", "ko": r"API 서버"},
    "autoscaler": {"en": r"autoscalers?|HorizontalPodAutoscalers?", "ko": r"오토스케일러"},
    "bare-pod": {"en": r"bare pods?", "ko": r"베어(?:\u2060?\(bare\))? 파드"},
    "cluster": {"en": r"clusters?", "ko": r"클러스터"},
    "cluster-ip": {"en": r"ClusterIP|cluster IP", "ko": r"ClusterIP|클러스터 IP"},
    "committed": {"en": r"committed", "ko": r"커밋"},
    "container": {"en": r"containers?", "ko": r"컨테이너"},
    "control-plane": {"en": r"control plane(?: nodes?)?", "ko": r"컨트롤 플레인(?: 노드)?"},
    "controller": {"en": r"controllers?", "ko": r"컨트롤러"},
    "daemonset": {"en": r"DaemonSets?", "ko": r"데몬셋"},
    "deployment": {"en": r"Deployments?", "ko": r"디플로이먼트"},
    "endpoint": {"en": r"endpoints?", "ko": r"엔드포인트"},
    "etcd": {"en": r"etcd", "ko": r"etcd"},
    "evicted": {"en": r"evicted|evictions?|evicts?", "ko": r"축출"},
    "heartbeat": {"en": r"heartbeats?", "ko": r"하트비트"},
    "image": {"en": r"images?", "ko": r"이미지"},
    "ingress": {"en": r"Ingress(?:es)?", "ko": r"인그레스"},
    "kubelet": {"en": r"kubelets?", "ko": r"kubelet"},
    "label": {"en": r"labels?", "ko": r"레이블"},
    "lease": {"en": r"Leases?", "ko": _LEASE},
    "millicores": {"en": r"\d+m(?= (?:CPU|/))", "ko": r"\d+m(?= (?:CPU|/))"},
    "node": {"en": r"nodes?", "ko": _NODE},
    "noexecute": {"en": r"NoExecute", "ko": r"NoExecute"},
    "notready": {"en": r"NotReady", "ko": r"NotReady"},
    "phase-gone": {"en": r"Terminating", "ko": r"Terminating"},
    "pod": {"en": r"pods?", "ko": r"파드"},
    "quorum": {"en": r"quorum", "ko": _QUORUM},
    "registry": {"en": r"registry|registries", "ko": r"레지스트리"},
    "replicaset": {"en": r"ReplicaSets?", "ko": _REPLICASET},
    "role-leader": {"en": r"leaders?", "ko": r"리더"},
    "rollout": {"en": r"rollouts?", "ko": r"롤아웃"},
    "scheduler": {"en": r"schedulers?", "ko": r"스케줄러"},
    "selector": {"en": r"selectors?", "ko": r"셀렉터"},
    "service": {"en": r"Services?", "ko": r"서비스"},
    "taint": {"en": r"taints?", "ko": _TAINT},
    "term": {"en": r"term(?= \d)", "ko": _TERM},
    "toleration": {
        "en": r"tolerationSeconds|tolerations?|tolerates?|tolerated",
        "ko": r"tolerationSeconds|톨러레이션(?:\u2060?\(toleration\))?",
    },
    "worker": {"en": r"worker nodes?|workers?", "ko": r"워커(?: 노드)?"},
    "workload": {"en": r"workloads?", "ko": r"워크로드"},
    "zone": {"en": r"zones?", "ko": r"영역\u2060?\(zone\)"},
}
