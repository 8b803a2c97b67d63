"""Kubernetes and Docker documentation pages that lessons may link to, with their English and Korean titles.

Keeping the list here lets lessons be checked without network access. Check that a page exists before you add
it. If you list it as available in both languages, check the Korean version too.
"""

from collections.abc import Iterable

SITE = "https://kubernetes.io"
DOCKER_SITE = "https://docs.docker.com"

IN_BOTH = {
    "concepts/architecture": ("Cluster architecture", "클러스터 아키텍처"),
    "concepts/extend-kubernetes/api-extension/custom-resources": (
        "Custom resources",
        "커스텀 리소스",
    ),
    "concepts/extend-kubernetes/operator": ("Operator pattern", "오퍼레이터 패턴"),
    "concepts/architecture/controller": ("Controllers", "컨트롤러"),
    "concepts/architecture/garbage-collection": ("Garbage collection", "가비지 컬렉션"),
    "concepts/architecture/leases": ("Leases", "리스(Lease)"),
    "concepts/architecture/nodes": ("Nodes", "노드"),
    "concepts/architecture/self-healing": ("Self-healing", "자가 치유"),
    "concepts/configuration/configmap": ("ConfigMaps", "컨피그맵(ConfigMap)"),
    "concepts/configuration/liveness-readiness-startup-probes": (
        "Liveness, readiness and startup probes",
        "프로브: liveness, readiness, startup",
    ),
    "concepts/configuration/manage-resources-containers": (
        "Resource management for pods and containers",
        "파드와 컨테이너의 리소스 관리",
    ),
    "concepts/configuration/secret": ("Secrets", "시크릿(Secret)"),
    "concepts/containers": ("Containers", "컨테이너"),
    "concepts/containers/container-lifecycle-hooks": (
        "Container lifecycle hooks",
        "컨테이너 라이프사이클 훅",
    ),
    "concepts/containers/images": ("Images", "이미지"),
    "concepts/overview": ("Kubernetes overview", "쿠버네티스란"),
    "concepts/overview/components": ("Kubernetes components", "쿠버네티스 컴포넌트"),
    "concepts/overview/working-with-objects/finalizers": ("Finalizers", "파이널라이저"),
    "concepts/overview/working-with-objects/labels": ("Labels and selectors", "레이블과 셀렉터"),
    "concepts/overview/working-with-objects/names": ("Object names and IDs", "오브젝트 이름과 ID"),
    "concepts/overview/working-with-objects/namespaces": ("Namespaces", "네임스페이스"),
    "concepts/overview/working-with-objects/owners-dependents": (
        "Owners and dependents",
        "소유자와 종속",
    ),
    "concepts/policy/limit-range": ("Limit ranges", "리밋 레인지"),
    "concepts/policy/resource-quotas": ("Resource quotas", "리소스 쿼터"),
    "concepts/security/controlling-access": (
        "Controlling access to the Kubernetes API",
        "쿠버네티스 API 접근 제어",
    ),
    "concepts/security/rbac-good-practices": ("RBAC good practices", "RBAC 모범 사례"),
    "concepts/security/secrets-good-practices": ("Good practices for Secrets", "시크릿 모범 사례"),
    "concepts/security/pod-security-admission": (
        "Pod Security Admission",
        "파드 시큐리티 어드미션",
    ),
    "concepts/security/pod-security-standards": (
        "Pod Security Standards",
        "파드 시큐리티 스탠다드",
    ),
    "concepts/security/service-accounts": ("Service accounts", "서비스 어카운트"),
    "concepts/storage/dynamic-provisioning": (
        "Dynamic volume provisioning",
        "동적 볼륨 프로비저닝",
    ),
    "concepts/storage/persistent-volumes": ("Persistent volumes", "퍼시스턴트 볼륨"),
    "concepts/storage/storage-classes": ("Storage classes", "스토리지 클래스"),
    "concepts/storage/volumes": ("Volumes", "볼륨"),
    "concepts/workloads/autoscaling/horizontal-pod-autoscale": (
        "Horizontal pod autoscaling",
        "파드 수평 오토스케일링",
    ),
    "concepts/workloads/controllers/cron-jobs": ("CronJobs", "크론잡(CronJob)"),
    "concepts/workloads/controllers/daemonset": ("DaemonSets", "데몬셋(DaemonSet)"),
    "concepts/workloads/controllers/deployment": ("Deployments", "디플로이먼트"),
    "concepts/workloads/controllers/job": ("Jobs", "잡(Job)"),
    "concepts/workloads/controllers/replicaset": ("ReplicaSets", "레플리카셋(ReplicaSet)"),
    "concepts/workloads/controllers/statefulset": ("StatefulSets", "스테이트풀셋(StatefulSet)"),
    "concepts/workloads/management": ("Managing workloads", "워크로드 관리"),
    "concepts/workloads/pods": ("Pods", "파드"),
    "concepts/workloads/pods/disruptions": ("Disruptions", "파드 중단"),
    "concepts/workloads/pods/init-containers": ("Init containers", "초기화 컨테이너"),
    "concepts/workloads/pods/pod-lifecycle": ("Pod lifecycle", "파드 라이프사이클"),
    "concepts/workloads/pods/pod-qos": (
        "Pod quality of service classes",
        "파드 서비스 품질(QoS) 클래스",
    ),
    "concepts/workloads/pods/sidecar-containers": ("Sidecar containers", "사이드카 컨테이너"),
    "tasks/configure-pod-container/assign-cpu-resource": (
        "Assign CPU to containers and pods",
        "컨테이너와 파드에 CPU 할당",
    ),
    "tasks/configure-pod-container/assign-memory-resource": (
        "Assign memory to containers and pods",
        "컨테이너와 파드에 메모리 할당",
    ),
    "tasks/configure-pod-container/configure-liveness-readiness-startup-probes": (
        "Configure liveness, readiness and startup probes",
        "liveness, readiness, startup 프로브 설정",
    ),
    "tasks/debug/debug-application/debug-init-containers": (
        "Debug init containers",
        "초기화 컨테이너 디버깅",
    ),
    "tasks/debug/debug-application/debug-pods": ("Debug pods", "파드 디버깅"),
    "tasks/debug/debug-application/debug-running-pod": (
        "Debug running pods",
        "실행 중인 파드 디버깅",
    ),
    "tasks/debug/debug-application/debug-service": ("Debug Services", "서비스 디버깅"),
    "tasks/debug/debug-application/determine-reason-pod-failure": (
        "Determine the reason for pod failure",
        "파드 실패 원인 확인",
    ),
    "tasks/manage-kubernetes-objects/declarative-config": (
        "Declarative management with configuration files",
        "구성 파일을 이용한 선언형 관리",
    ),
    "tasks/manage-kubernetes-objects/kustomization": (
        "Declarative management with Kustomize",
        "Kustomize를 이용한 선언형 관리",
    ),
}
"""Pages that also exist in Korean. The Korean version can be older than the English one."""

IN_ENGLISH = {
    "reference/using-api/server-side-apply": ("Server-side apply", "서버 사이드 적용"),
    "concepts/scheduling-eviction/api-eviction": ("API-initiated eviction", "API를 이용한 축출"),
    "concepts/scheduling-eviction/assign-pod-node": (
        "Assigning pods to nodes",
        "노드에 파드 배치하기",
    ),
    "concepts/scheduling-eviction/kube-scheduler": ("Kubernetes scheduler", "쿠버네티스 스케줄러"),
    "concepts/scheduling-eviction/node-pressure-eviction": (
        "Node-pressure eviction",
        "노드 압박과 축출",
    ),
    "concepts/cluster-administration/node-autoscaling": ("Node autoscaling", "노드 오토스케일링"),
    "concepts/cluster-administration/node-shutdown": ("Node shutdowns", "노드 셧다운"),
    "concepts/scheduling-eviction/pod-priority-preemption": (
        "Pod priority and preemption",
        "파드 우선순위와 선점",
    ),
    "concepts/scheduling-eviction/taint-and-toleration": (
        "Taints and tolerations",
        "테인트와 톨러레이션",
    ),
    "concepts/scheduling-eviction/topology-spread-constraints": (
        "Pod topology spread constraints",
        "파드 토폴로지 분배 제약",
    ),
    "concepts/services-networking/dns-pod-service": (
        "DNS for Services and pods",
        "서비스와 파드의 DNS",
    ),
    "concepts/services-networking/endpoint-slices": (
        "EndpointSlices",
        "엔드포인트슬라이스(EndpointSlice)",
    ),
    "concepts/services-networking/gateway": ("Gateway API", "게이트웨이 API"),
    "concepts/services-networking/ingress": ("Ingress", "인그레스"),
    "concepts/services-networking/ingress-controllers": (
        "Ingress controllers",
        "인그레스 컨트롤러",
    ),
    "concepts/services-networking/network-policies": ("Network policies", "네트워크 폴리시"),
    "concepts/services-networking/service": ("Services", "서비스"),
    "reference/networking/virtual-ips": (
        "Virtual IPs and Service proxies",
        "가상 IP 및 서비스 프록시",
    ),
    "concepts/workloads/pods/probes": ("Probes", "프로브"),
    "reference/access-authn-authz/rbac": ("Using RBAC authorization", "RBAC 인가 사용하기"),
    "tasks/administer-cluster/declare-network-policy": (
        "Declare a network policy",
        "네트워크 폴리시 선언하기",
    ),
    "tasks/administer-cluster/encrypt-data": (
        "Encrypting confidential data at rest",
        "저장 데이터 암호화",
    ),
    "tasks/administer-cluster/safely-drain-node": (
        "Safely drain a node",
        "안전하게 노드 드레인하기",
    ),
    "tasks/debug/debug-cluster": ("Troubleshooting clusters", "클러스터 문제 해결"),
    "tasks/run-application/configure-pdb": (
        "Specifying a disruption budget",
        "중단 예산(PodDisruptionBudget) 정하기",
    ),
    "tasks/run-application/force-delete-stateful-set-pod": (
        "Force delete StatefulSet pods",
        "스테이트풀셋 파드 강제 삭제",
    ),
    "tasks/run-application/horizontal-pod-autoscale-walkthrough": (
        "HorizontalPodAutoscaler walkthrough",
        "파드 수평 오토스케일링 따라 하기",
    ),
    "tasks/run-application/run-replicated-stateful-application": (
        "Run a replicated stateful application",
        "복제되는 스테이트풀 애플리케이션 실행",
    ),
    "tutorials/configuration/updating-configuration-via-a-configmap": (
        "Updating configuration with a ConfigMap",
        "컨피그맵으로 설정 업데이트하기",
    ),
}

DOCKER_PAGES = {
    "docker/engine/containers/start-containers-automatically": (
        "Start containers automatically",
        "컨테이너 자동으로 시작하기",
    ),
    "docker/engine/storage": ("Container storage", "컨테이너의 데이터 보관하기"),
    "docker/get-started/docker-concepts/building-images/understanding-image-layers": (
        "Understanding image layers",
        "이미지 레이어 이해하기",
    ),
    "docker/get-started/docker-concepts/the-basics/what-is-a-container": (
        "What is a container?",
        "컨테이너란",
    ),
    "docker/get-started/docker-concepts/the-basics/what-is-an-image": (
        "What is an image?",
        "이미지란",
    ),
}
"""Pages of Docker's documentation, which is in English only."""

PAGES = IN_BOTH | IN_ENGLISH | DOCKER_PAGES


def address(page: str, language: str) -> str:
    """Return a page's URL, in the given language if the page is translated."""
    if page in DOCKER_PAGES:
        return f"{DOCKER_SITE}/{page.removeprefix('docker/')}/"
    prefix = f"/{language}" if language != "en" and page in IN_BOTH else ""
    return f"{SITE}{prefix}/docs/{page}/"


def build_links(pages: Iterable[str], language: str) -> list[dict[str, str]]:
    """Return the link data for these pages, for use in templates and scripts."""
    return [{"title": title(page, language), "href": address(page, language)} for page in pages]


def title(page: str, language: str) -> str:
    """Return a page's title. A Korean title says so if the page is only in English."""
    english, korean = PAGES[page]
    if language != "ko":
        return english
    return korean if page in IN_BOTH else f"{korean} (영어)"
