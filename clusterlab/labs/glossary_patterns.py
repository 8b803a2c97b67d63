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
# With these endings, the word is the verb "to serve".
_SERVICE = r"서비스(?![하할한해했합되된돼])"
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
    "custom-metric": {"en": r"custom metrics?", "ko": r"커스텀 메트릭"},
    "daemonset": {"en": r"DaemonSets?", "ko": r"데몬셋"},
    "deployment": {"en": r"Deployments?", "ko": r"디플로이먼트"},
    "endpoint": {"en": r"endpoints?", "ko": r"엔드포인트"},
    "etcd": {"en": r"etcd", "ko": r"etcd"},
    "event": {"en": r"events?", "ko": r"이벤트"},
    "evicted": {"en": r"evicted|evictions?|evicts?", "ko": r"축출"},
    "heartbeat": {"en": r"heartbeats?", "ko": r"하트비트"},
    "image": {"en": r"images?", "ko": r"이미지"},
    "ingress": {"en": r"Ingress(?:es)?", "ko": r"인그레스"},
    "ingress-controller": {"en": r"ingress controllers?", "ko": r"인그레스 컨트롤러"},
    "kernel": {"en": r"kernels?", "ko": r"커널"},
    "kubelet": {"en": r"kubelets?", "ko": r"kubelet"},
    "label": {"en": r"labels?", "ko": r"레이블"},
    "layer": {"en": r"layers?", "ko": r"레이어"},
    "lease": {"en": r"Leases?", "ko": _LEASE},
    "library": {"en": r"library|libraries", "ko": r"라이브러리"},
    "load-balancing": {"en": r"load balanc(?:ing|ers?)", "ko": r"로드 밸런[싱서]"},
    "master-node": {"en": r"master nodes?", "ko": r"마스터 노드"},
    "millicores": {"en": r"\d+m(?= (?:CPU|/))", "ko": r"\d+m(?= (?:CPU|/))"},
    "node": {"en": r"nodes?", "ko": _NODE},
    "noexecute": {"en": r"NoExecute", "ko": r"NoExecute"},
    "notready": {"en": r"NotReady", "ko": r"NotReady"},
    "phase-gone": {"en": r"Terminating", "ko": r"Terminating"},
    "pod": {"en": r"pods?", "ko": r"파드"},
    "pod-template": {"en": r"pod templates?", "ko": r"파드 템플릿"},
    "quorum": {"en": r"quorum", "ko": _QUORUM},
    "registry": {"en": r"registry|registries", "ko": r"레지스트리"},
    "replica": {"en": r"replicas?", "ko": r"레플리카(?!셋)"},
    "replicaset": {"en": r"ReplicaSets?", "ko": _REPLICASET},
    "role-leader": {"en": r"leaders?", "ko": r"리더"},
    "rollback": {"en": r"rollbacks?|roll(?:s|ed)? back", "ko": r"롤백"},
    "rollout": {"en": r"rollouts?", "ko": r"롤아웃"},
    "scheduler": {"en": r"schedulers?", "ko": r"스케줄러"},
    "selector": {"en": r"selectors?", "ko": r"셀렉터"},
    "service": {"en": r"Services?", "ko": _SERVICE},
    "taint": {"en": r"taints?", "ko": _TAINT},
    "target-port": {"en": r"target ports?|targetPort", "ko": r"대상 포트|targetPort"},
    "term": {"en": r"term(?= \d)", "ko": _TERM},
    "tls-certificate": {
        "en": r"TLS certificates?|certificates?(?! authorit)",
        "ko": r"(?:TLS )?인증서",
    },
    "toleration": {
        "en": r"tolerationSeconds|tolerations?|tolerates?|tolerated",
        "ko": r"tolerationSeconds|톨러레이션(?:\u2060?\(toleration\))?",
    },
    "virtual-machine": {"en": r"virtual machines?|VMs?", "ko": r"가상 머신"},
    "volume": {"en": r"volumes?", "ko": r"볼륨"},
    "worker": {"en": r"worker nodes?|workers?", "ko": r"워커(?: 노드)?"},
    "workload": {"en": r"workloads?", "ko": r"워크로드"},
    "zone": {"en": r"zones?", "ko": r"영역\u2060?\(zone\)"},
}
