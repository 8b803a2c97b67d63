"""Kubernetes and Docker documentation pages that lessons may link to, with their Korean titles.

Keeping the list here lets lessons be checked without network access. Open a page before you add it. If you
list it as available in both languages, open the Korean version too.
"""

from collections.abc import Iterable

SITE = "https://kubernetes.io"
DOCKER_SITE = "https://docs.docker.com"

IN_BOTH = {
    "concepts/overview": "쿠버네티스란",
    "concepts/overview/components": "쿠버네티스 컴포넌트",
    "concepts/overview/working-with-objects/labels": "레이블과 셀렉터",
    "concepts/overview/working-with-objects/names": "오브젝트 이름과 ID",
    "concepts/overview/working-with-objects/namespaces": "네임스페이스",
    "concepts/overview/working-with-objects/finalizers": "파이널라이저",
    "concepts/overview/working-with-objects/owners-dependents": "소유자와 종속",
    "concepts/architecture": "클러스터 아키텍처",
    "concepts/architecture/nodes": "노드",
    "concepts/architecture/controller": "컨트롤러",
    "concepts/architecture/leases": "리스(Lease)",
    "concepts/architecture/self-healing": "자가 치유",
    "concepts/architecture/garbage-collection": "가비지 컬렉션",
    "concepts/containers": "컨테이너",
    "concepts/containers/images": "이미지",
    "concepts/containers/container-lifecycle-hooks": "컨테이너 라이프사이클 훅",
    "concepts/configuration/configmap": "컨피그맵(ConfigMap)",
    "concepts/configuration/secret": "시크릿(Secret)",
    "concepts/configuration/manage-resources-containers": "파드와 컨테이너의 리소스 관리",
    "concepts/configuration/liveness-readiness-startup-probes": "프로브: liveness, readiness, startup",
    "concepts/policy/resource-quotas": "리소스 쿼터",
    "concepts/policy/limit-range": "리밋 레인지",
}
"""Pages that exist in Korean as well; those can be older than the English ones."""

IN_ENGLISH = {
    "concepts/workloads/pods": "파드",
    "concepts/workloads/pods/pod-lifecycle": "파드 라이프사이클",
    "concepts/workloads/pods/init-containers": "초기화 컨테이너",
    "concepts/workloads/pods/disruptions": "파드 중단",
    "concepts/workloads/pods/pod-qos": "파드 서비스 품질(QoS) 클래스",
    "concepts/workloads/controllers/deployment": "디플로이먼트",
    "concepts/workloads/controllers/replicaset": "레플리카셋(ReplicaSet)",
    "concepts/workloads/controllers/statefulset": "스테이트풀셋(StatefulSet)",
    "concepts/workloads/controllers/daemonset": "데몬셋(DaemonSet)",
    "concepts/workloads/controllers/job": "잡(Job)",
    "concepts/workloads/controllers/cron-jobs": "크론잡(CronJob)",
    "concepts/services-networking/service": "서비스",
    "concepts/services-networking/endpoint-slices": "엔드포인트슬라이스(EndpointSlice)",
    "concepts/services-networking/ingress": "인그레스",
    "concepts/services-networking/ingress-controllers": "인그레스 컨트롤러",
    "concepts/services-networking/network-policies": "네트워크 폴리시",
    "concepts/services-networking/dns-pod-service": "서비스와 파드의 DNS",
    "concepts/scheduling-eviction/kube-scheduler": "쿠버네티스 스케줄러",
    "concepts/scheduling-eviction/assign-pod-node": "노드에 파드 배치하기",
    "concepts/scheduling-eviction/taint-and-toleration": "테인트와 톨러레이션",
    "concepts/scheduling-eviction/pod-priority-preemption": "파드 우선순위와 선점",
    "concepts/scheduling-eviction/api-eviction": "API로 하는 축출",
    "concepts/scheduling-eviction/node-pressure-eviction": "노드 압박과 축출",
    "tasks/run-application/configure-pdb": "중단 예산(PodDisruptionBudget) 정하기",
    "tasks/run-application/force-delete-stateful-set-pod": "스테이트풀셋 파드 강제 삭제",
    "concepts/workloads/autoscaling/horizontal-pod-autoscale": "파드 수평 오토스케일링",
    "tasks/run-application/horizontal-pod-autoscale-walkthrough": "파드 수평 오토스케일링 따라 하기",
    "tasks/debug/debug-application/debug-pods": "파드 디버깅",
    "tasks/debug/debug-application/debug-service": "서비스 디버깅",
    "tasks/debug/debug-application/debug-running-pod": "실행 중인 파드 디버깅",
    "tasks/debug/debug-cluster": "클러스터 문제 해결",
    "concepts/workloads/pods/probes": "프로브",
    "concepts/workloads/pods/sidecar-containers": "사이드카 컨테이너",
    "concepts/scheduling-eviction/topology-spread-constraints": "파드 토폴로지 분배 제약",
    "concepts/services-networking/gateway": "게이트웨이 API",
}

DOCKER_PAGES = {
    "docker/engine/containers/start-containers-automatically": "컨테이너 자동으로 시작하기",
    "docker/engine/storage": "컨테이너의 데이터 보관하기",
    "docker/get-started/docker-concepts/building-images/understanding-image-layers": "이미지 레이어 이해하기",
    "docker/get-started/docker-concepts/the-basics/what-is-a-container": "컨테이너란",
    "docker/get-started/docker-concepts/the-basics/what-is-an-image": "이미지란",
}
"""Pages of Docker's documentation, which is in English only."""

PAGES = (*IN_BOTH, *IN_ENGLISH, *DOCKER_PAGES)


NAMED = {
    "concepts/architecture": "Cluster architecture",
    "concepts/architecture/self-healing": "Self-healing",
    "concepts/configuration/liveness-readiness-startup-probes": "Liveness, readiness and startup probes",
    "concepts/configuration/manage-resources-containers": "Resources of pods and containers",
    "concepts/overview": "What Kubernetes is",
    "concepts/overview/components": "Kubernetes components",
    "concepts/overview/working-with-objects/labels": "Labels and selectors",
    "concepts/overview/working-with-objects/names": "Names and IDs of objects",
    "concepts/overview/working-with-objects/owners-dependents": "Owners and dependents",
    "concepts/scheduling-eviction/api-eviction": "Eviction by way of the API",
    "concepts/scheduling-eviction/assign-pod-node": "Assigning pods to nodes",
    "concepts/scheduling-eviction/kube-scheduler": "Kubernetes scheduler",
    "concepts/scheduling-eviction/node-pressure-eviction": "Eviction from nodes under pressure",
    "concepts/scheduling-eviction/pod-priority-preemption": "Priority of pods, and preemption",
    "concepts/services-networking/dns-pod-service": "DNS for Services and pods",
    "concepts/services-networking/endpoint-slices": "EndpointSlices",
    "concepts/services-networking/gateway": "Gateway API",
    "concepts/workloads/autoscaling/horizontal-pod-autoscale": "Horizontal pod autoscaling",
    "concepts/workloads/controllers/cron-jobs": "CronJobs",
    "concepts/workloads/controllers/daemonset": "DaemonSet",
    "concepts/workloads/controllers/replicaset": "ReplicaSet",
    "concepts/workloads/controllers/statefulset": "StatefulSet",
    "concepts/workloads/pods/pod-qos": "Quality of service of pods",
    "docker/engine/storage": "Keeping the data of containers",
    "tasks/debug/debug-application/debug-running-pod": "Debugging a running pod",
    "tasks/debug/debug-cluster": "Troubleshooting clusters",
    "tasks/run-application/configure-pdb": "Setting a disruption budget",
    "tasks/run-application/force-delete-stateful-set-pod": "Deleting a pod of a StatefulSet by force",
    "tasks/run-application/horizontal-pod-autoscale-walkthrough": "Horizontal pod autoscaling, step by step",
}
"""Pages whose addresses do not say it as one would."""


def address(page: str, language: str) -> str:
    """Return the address of a page, in a language if it exists there."""
    if page in DOCKER_PAGES:
        return f"{DOCKER_SITE}/{page.removeprefix('docker/')}/"
    prefix = f"/{language}" if language != "en" and page in IN_BOTH else ""
    return f"{SITE}{prefix}/docs/{page}/"


def build_links(pages: Iterable[str], language: str) -> list[dict[str, str]]:
    """Return the link data for these pages, for use in templates and scripts."""
    return [{"title": title(page, language), "href": address(page, language)} for page in pages]


def title(page: str, language: str) -> str:
    """Return what a page is about: in English as its address has it, Taint and toleration."""
    if language == "ko":
        known = IN_BOTH | IN_ENGLISH | DOCKER_PAGES
        return known[page] if page in IN_BOTH else f"{known[page]} (영어)"
    return NAMED.get(page) or page.rpartition("/")[2].replace("-", " ").capitalize()
