"""Apps with one weakness each, and their fixed versions."""

from typing import NamedTuple

import yaml

LABELS = {"app": "app"}
SELECTOR = {"matchLabels": LABELS}
SLOW_START = "shop.local/pay:1.4"
PRE_STOP = {"lifecycle": {"preStop": {"sleep": {"seconds": 5}}}}
NO_RETRIES = {"nginx.ingress.kubernetes.io/proxy-next-upstream": "off"}


def manifest(version, kind, spec, **metadata):
    return {
        "apiVersion": version,
        "kind": kind,
        "metadata": {"name": "app", **metadata},
        "spec": spec,
    }


def deployment(replicas=3, image="shop.local/web:1.4", container={}, pod={}, **spec):
    container = {
        "name": "app",
        "image": image,
        "ports": [{"containerPort": 8080}],
        "resources": {"requests": {"cpu": "200m"}},
        "readinessProbe": {"tcpSocket": {"port": 8080}, "periodSeconds": 2},
    } | container
    template = {"metadata": {"labels": LABELS}, "spec": {"containers": [container], **pod}}
    spec |= {"replicas": replicas, "selector": SELECTOR, "template": template}
    return manifest("apps/v1", "Deployment", spec)


def service(**spec):
    ports = [{"port": 80, "targetPort": 8080}]
    return manifest("v1", "Service", {"selector": LABELS, "ports": ports} | spec)


def site(*more, annotations={}, path="/", ingress={}, **options):
    backend = {"service": {"name": "app", "port": {"number": 80}}}
    paths = [{"path": path, "pathType": "Prefix", "backend": backend}]
    spec = {"rules": [{"host": "app.test", "http": {"paths": paths}}]} | ingress
    ingress = manifest("networking.k8s.io/v1", "Ingress", spec, annotations=annotations)
    return [deployment(**options), service(), ingress, *more]


def budget(**spec):
    return manifest("policy/v1", "PodDisruptionBudget", {"selector": SELECTOR, **spec})


def autoscaler(most):
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "app"}
    spec = {"scaleTargetRef": target, "maxReplicas": most, "targetCPUUtilizationPercentage": 50}
    return manifest("autoscaling/v1", "HorizontalPodAutoscaler", spec)


def redis(volume, *more):
    container = {"readinessProbe": None, "volumeMounts": [{"name": "data", "mountPath": "/data"}]}
    return [deployment(1, "redis:7", container, {"volumes": [{"name": "data", **volume}]}), *more]


def write(folder, objects):
    path = folder / "app.yaml"
    path.write_text(yaml.safe_dump_all(objects, sort_keys=False))
    return str(path)


class Weakness(NamedTuple):
    kind: str
    weak: list
    fixed: list
    load: str = ""


CLAIM = manifest(
    "v1",
    "PersistentVolumeClaim",
    {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
)
ONE_ZONE = {"nodeSelector": {"topology.kubernetes.io/zone": "a"}}
SMALL = {"replicas": 1, "container": {"resources": {"limits": {"cpu": "60m"}}}}
LOAD = "10/s http://app.test/"
ON_WORKER_2 = {"key": "kubernetes.io/hostname", "operator": "In", "values": ["worker-2"]}
PREFERENCE = {"weight": 100, "preference": {"matchExpressions": [ON_WORKER_2]}}
PACKED = {
    "affinity": {"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [PREFERENCE]}}
}
APART = {"labelSelector": SELECTOR, "topologyKey": "kubernetes.io/hostname"}
ONE_PER_NODE = {
    "affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [APART]}}
}
ABRUPT = {"image": "shop.local/v2/booking:2.0", "annotations": NO_RETRIES}

WEAKNESSES = {
    "only-pod": Weakness("node", site(replicas=1), site(replicas=2)),
    "one-node": Weakness("node", site(replicas=2, pod=PACKED), site(replicas=2, pod=ONE_PER_NODE)),
    "one-zone-app": Weakness("zone", site(pod=ONE_ZONE), site()),
    "bare-pod": Weakness(
        "node", [manifest("v1", "Pod", deployment()["spec"]["template"]["spec"])], [deployment()]
    ),
    "no-budget": Weakness(
        "drain",
        site(replicas=2, pod=PACKED),
        site(budget(maxUnavailable=1), replicas=2, pod=PACKED),
    ),
    "strict-budget": Weakness("drain", site(budget(minAvailable=3)), site(budget(minAvailable=2))),
    "waiting-budget": Weakness(
        "drain",
        site(
            budget(maxUnavailable=1), pod={"nodeSelector": {"kubernetes.io/hostname": "worker-2"}}
        ),
        site(budget(maxUnavailable=1), pod=ONE_ZONE),
    ),
    "recreate": Weakness("rollout", site(strategy={"type": "Recreate"}), site()),
    "max-unavailable": Weakness(
        "rollout",
        site(strategy={"rollingUpdate": {"maxUnavailable": "100%"}}),
        site(strategy={"rollingUpdate": {"maxUnavailable": 1}}),
    ),
    "starting": Weakness(
        "rollout",
        site(image=SLOW_START, container={"readinessProbe": None}),
        site(image=SLOW_START),
    ),
    "stopping": Weakness("rollout", site(**ABRUPT), site(**ABRUPT, container=PRE_STOP)),
    "stuck-rollout": Weakness(
        "rollout",
        site(replicas=6, pod=ONE_PER_NODE, strategy={"rollingUpdate": {"maxUnavailable": 0}}),
        site(replicas=6, pod=ONE_PER_NODE),
    ),
    "data-lost": Weakness(
        "rollout",
        redis({"emptyDir": {}}),
        redis({"persistentVolumeClaim": {"claimName": "app"}}, CLAIM),
    ),
    "no-autoscaler": Weakness("traffic", site(**SMALL), site(autoscaler(8), **SMALL), LOAD),
    "max-replicas": Weakness(
        "traffic", site(autoscaler(2), **SMALL), site(autoscaler(5), **SMALL), LOAD
    ),
}


def causes(table, status="failed"):
    cells = (cell for row in table["failures"] for cell in row["cells"].values())
    return {cell["cause"]["key"] for cell in cells if cell["status"] == status and cell["cause"]}


def named(obj, name, **metadata):
    """Return a copy of a workload or a Service with its own name and labels."""
    text = yaml.safe_dump(obj).replace("app: app", f"app: {name}")
    return yaml.safe_load(text) | {"metadata": {"name": name, **metadata}}


def stateful_set(replicas, image, container={}, pod={}, **metadata):
    container = {"readinessProbe": None} | container
    spec = deployment(replicas, image, container, pod, serviceName="app")["spec"]
    return manifest("apps/v1", "StatefulSet", spec, **metadata)


UNKNOWN = "ghcr.io/example/ledger:2"


def database(replicas=1, image="example/mongo:7", path="/data/db", container={}, **spec):
    mounts = {"readinessProbe": None, "volumeMounts": [{"name": "d", "mountPath": path}]}
    pod = {"volumes": [{"name": "d", "persistentVolumeClaim": {"claimName": "app"}}]}
    return [deployment(replicas, image, mounts | container, pod, **spec), CLAIM]
