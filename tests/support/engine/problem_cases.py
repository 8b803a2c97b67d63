"""Ways to break the default lab, each with the one problem that it causes and a fix.

A step is a terminal line that starts with "kubectl", a manifest to apply, a lab command as a dict, or a number of
seconds to wait. Browser tests use these cases too.
"""

import json
from dataclasses import dataclass

from simulation.kernel.units import SECOND
from simulation.lab import commands
from simulation.lab.lab import Applied
from tests.support.engine.ingresses import NGINX_CLASS
from tests.support.engine.terminals import typed


@dataclass(frozen=True)
class Case:
    breaks: list
    fixes: list
    at: str
    object: str
    """Kind and key, as in "Service default/cart". A generated name ends with *."""
    app: str
    symptom: str
    says: str
    """The English sentence. A generated name is a *."""
    service: str = ""
    level: str = "bad"


def play(lab, steps, after_each=lambda: None):
    """Run steps in a lab. `after_each` is called after each command and each second of waiting."""
    for step in steps:
        if isinstance(step, int):
            for _ in range(step):
                lab.advance(lab.now + SECOND)
                after_each()
            continue
        if isinstance(step, dict):
            result = lab.submit(commands.parse(step), f"{lab.now} {step}", "tester")
            assert isinstance(result, Applied), result
        else:
            line = step if step.startswith("kubectl") else "kubectl apply -f case.yaml"
            result = typed(lab, line, {"case.yaml": step})
            assert result.status == 0, result.text
        after_each()


def manifest(api, kind, name, **fields):
    return json.dumps({"apiVersion": api, "kind": kind, "metadata": {"name": name}, **fields})


def template(name, pod=None, **container):
    containers = [{"name": "app", "image": "nginx:1.27", **container}]
    return {
        "metadata": {"labels": {"app": name}},
        "spec": {"containers": containers, **(pod or {})},
    }


def deployment(name="demo", replicas=2, pod=None, spec=None, **container):
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, **(spec or {})}
    spec["template"] = template(name, pod, **container)
    return manifest("apps/v1", "Deployment", name, spec=spec)


def script(text):
    return {"image": "busybox:1.36", "command": ["sh", "-c", text]}


def job_spec(text, **spec):
    return {"template": template("demo", {"restartPolicy": "Never"}, **script(text)), **spec}


def caller(url):
    loop = f"while true; do wget -q -O- {url}; sleep 1; done"
    return deployment("caller", 1, **script(loop))


def policy(app, **spec):
    spec = {"podSelector": {"matchLabels": {"app": app}}, **spec}
    return manifest("networking.k8s.io/v1", "NetworkPolicy", "lock", spec=spec)


def pods(app):
    return [{"podSelector": {"matchLabels": {"app": app}}}]


def claim(size="1Gi", mode="ReadWriteOnce", **spec):
    spec = {"accessModes": [mode], "resources": {"requests": {"storage": size}}, **spec}
    return manifest("v1", "PersistentVolumeClaim", "data", spec=spec)


def volume(name, size):
    spec = {
        "storageClassName": "manual",
        "capacity": {"storage": size},
        "accessModes": ["ReadWriteOnce"],
        "hostPath": {"path": "/mnt/data"},
    }
    return manifest("v1", "PersistentVolume", name, spec=spec)


def gateway(class_name="nginx"):
    listeners = [{"name": "http", "port": 80, "protocol": "HTTP"}]
    spec = {"gatewayClassName": class_name, "listeners": listeners}
    return manifest("gateway.networking.k8s.io/v1", "Gateway", "main", spec=spec)


def gateway_class():
    return manifest("gateway.networking.k8s.io/v1", "GatewayClass", "nginx", spec=NGINX_CLASS)


def route(backend="cart", **reference):
    rules = [{"backendRefs": [{"name": backend, "port": 80, **reference}]}]
    spec = {"parentRefs": [{"name": "main"}], "hostnames": ["new.local"], "rules": rules}
    return manifest("gateway.networking.k8s.io/v1", "HTTPRoute", "new", spec=spec)


def patch(target, **spec):
    return f"kubectl patch {target} --type=merge -p '{json.dumps({'spec': spec})}'"


def ingress(rule, flags=""):
    return f"kubectl create ingress extra --rule={rule} {flags}"


def http_probe(port, path="/"):
    return {"httpGet": {"path": path, "port": port}, "periodSeconds": 2}


def requests(**amounts):
    return {"resources": {"requests": amounts}}


DEMO, CALLER = "default/Deployment/demo", "default/Deployment/caller"
CART, PAY = "default/Deployment/cart", "default/Deployment/pay"
DEMO_POD = "Pod default/demo-*"
DELETE_INGRESS, DELETE_POLICY = "kubectl delete ingress extra", "kubectl delete networkpolicy lock"
WITH_CLAIM = deployment(
    replicas=1, pod={"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}
)
ALLOW_DNS = {"ports": [{"port": 53, "protocol": "UDP"}]}
CONTROLLER = [
    {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "ingress-nginx"}}}
]


TAINT = "kubectl taint node worker-1 gpu=yes:NoSchedule"


def tolerating(nodes=None, **fields):
    toleration = {"key": "gpu", "value": "yes", "effect": "NoSchedule"} | fields
    return deployment(pod={"tolerations": [toleration], "nodeSelector": nodes or {}})


def in_namespace(name, key="kubernetes.io/metadata.name"):
    return {"namespaceSelector": {"matchLabels": {key: name}}}


def dns_case(rule, says):
    """Return a case of an egress rule that was meant to allow DNS lookups."""
    return Case(
        [caller("http://pay"), policy("caller", egress=[{"to": pods("pay")}, rule]), 10],
        [policy("caller", egress=[ALLOW_DNS, {"to": pods("pay")}]), 1],
        "policy",
        "NetworkPolicy default/lock",
        CALLER,
        "Connections time out",
        says,
        "default/pay",
    )


def pod_case(broken, seconds, symptom, says, level="bad"):
    """Return a case of a Deployment whose pods fail, and that a plain nginx fixes."""
    return Case(
        [broken, seconds],
        [deployment(), 50],
        "workload",
        DEMO_POD,
        DEMO,
        symptom,
        says,
        level=level,
    )


CASES = {
    "selector": Case(
        [patch("service cart", selector={"app": "crat"}), 1],
        [patch("service cart", selector={"app": "cart"}), 1],
        "service", "Service default/cart", CART, "No endpoints",
        "The Service selects `app=crat`. These pods have `app=cart`.", "default/cart",
    ),
    "selector without a match": Case(
        [manifest("v1", "Service", "lone", spec={"selector": {"tier": "x"}, "ports": [{"port": 80}]}), 1],
        ["kubectl delete service lone", 1],
        "service", "Service default/lone", "", "No endpoints",
        "The Service selects `tier=x`, but no pod in the `default` namespace has those labels.",
        "default/lone", "warn",
    ),
    "selector with an unknown value": Case(
        [manifest("v1", "Service", "lone", spec={"selector": {"app": "payments"}, "ports": [{"port": 80}]}), 1],
        ["kubectl delete service lone", 1],
        "service", "Service default/lone", "", "No endpoints",
        "*no pod in the `default` namespace has `app=payments`. The closest labels are `app=pay, *",
        "default/lone", "warn",
    ),
    "selector in another namespace": Case(
        ["kubectl create namespace test", "kubectl -n test create service clusterip pay --tcp=80", 1],
        ["kubectl -n test delete service pay", 1],
        "service", "Service test/pay", "", "No endpoints",
        "The Service is in the `test` namespace, but the pods with `app=pay` are in `default`.*",
        "test/pay", "warn",
    ),
    "no replicas": Case(
        ["kubectl scale deployment pay --replicas=0", 2],
        ["kubectl scale deployment pay --replicas=1", 45],
        "service", "Service default/pay", PAY, "No endpoints",
        "Deployment `pay` is scaled to 0, so the Service has no pods to send requests to.", "default/pay",
    ),
    "no ready pods": Case(
        [deployment(readinessProbe={**http_probe(80), "initialDelaySeconds": 30}),
         "kubectl expose deployment demo --port=80 --type=NodePort", 15],
        [40],
        "service", "Service default/demo", DEMO, "No endpoints",
        "The Service selects `app=demo`, but none of those pods is ready yet. Only ready pods get requests.",
        "default/demo", "warn",
    ),
    "target port": Case(
        [patch("service cart", ports=[{"port": 80, "targetPort": 3000}]), 1],
        [patch("service cart", ports=[{"port": 80, "targetPort": 8080}]), 1],
        "service", "Service default/cart", CART, "Connection refused",
        "The Service’s `targetPort` is `3000`, but these pods listen on `8080`.", "default/cart",
    ),
    "selector that matches another app": Case(
        ["kubectl run stray --image=redis:7 --labels=app=cart", 30],
        ["kubectl label pod stray app-", 1],
        "service", "Service default/cart", "default/Pod/stray", "Connection refused",
        "The Service’s selector also matches `stray`, whose pods listen on `6379` instead of `8080`.", "default/cart",
    ),
    "loopback port": Case(
        [deployment(image="redis:7", args=["--bind", "127.0.0.1"]),
         "kubectl expose deployment demo --port=6379", 20],
        [deployment(image="redis:7"), 20],
        "service", "Service default/demo", DEMO, "Connection refused",
        "These pods listen on `127.0.0.1:6379`, which only the pod itself can reach. Make the app listen on `0.0.0.0`.",
        "default/demo",
    ),
    "named port": Case(
        [deployment(ports=[{"name": "web", "containerPort": 80}]),
         "kubectl expose deployment demo --port=80 --target-port=http", 15],
        [patch("service demo", ports=[{"port": 80, "targetPort": "web"}]), 1],
        "service", "Service default/demo", DEMO, "No endpoints",
        "The Service’s `targetPort` is the name `http`, but these pods only have ports named `web`.", "default/demo",
    ),
    "ingress backend": Case(
        [ingress("new.local/=crat:80"), 1],
        ["kubectl expose deployment cart --name=crat --port=80 --target-port=8080", 1],
        "source", "Ingress default/extra", "", "Service not found",
        "`new.local/` routes to Service `crat`, which doesn’t exist. This namespace has `cart, pay, web`.",
        "default/crat",
    ),
    "ingress port": Case(
        [ingress("new.local/=cart:8080"), 1], [DELETE_INGRESS, ingress("new.local/=cart:80"), 1],
        "source", "Ingress default/extra", CART, "No endpoints",
        "`new.local/` routes to port `8080` of Service `cart`, but the Service only has `80`.", "default/cart",
    ),
    "ingress class": Case(
        [ingress("new.local/=cart:80", "--class=traefik"), 1],
        [patch("ingress extra", ingressClassName="nginx"), 1],
        "source", "Ingress default/extra", CART, "No address",
        "No controller serves the Ingress class `traefik`. This cluster serves `nginx`.", "default/cart",
    ),
    "tls secret": Case(
        [ingress("new.local/=cart:80,tls=cert"), 1], [patch("ingress extra", tls=None), 1],
        "use", "Secret default/cert", CART, "Does not exist",
        "The TLS Secret `cert` doesn’t exist, so HTTPS clients get a fake certificate that they don’t trust.",
        "default/cart",
    ),
    "route backend": Case(
        [gateway_class(), gateway(), route("basket"), 1], [route(), 1],
        "source", "HTTPRoute default/new", "", "Service not found",
        "`new.local/` routes to Service `basket`, which doesn’t exist. This namespace has `*`.", "default/basket",
    ),
    "route grant": Case(
        [gateway_class(), gateway(), route(namespace="billing"), 1], [route(), 1],
        "source", "HTTPRoute default/new", "", "No ReferenceGrant",
        "`new.local/` routes to Service `cart` in another namespace. Create a ReferenceGrant in `billing` to allow that.",
        "billing/cart",
    ),
    "gateway": Case(
        [route(), 1], [gateway_class(), gateway(), 1],
        "source", "HTTPRoute default/new", CART, "No address",
        "The route attaches to Gateway `default/main`, which doesn’t exist.", "default/cart",
    ),
    "no gateway class": Case(
        [gateway(), route(), 1], [gateway_class(), 1],
        "source", "HTTPRoute default/new", CART, "No address",
        "Gateway `default/main` has the class `nginx`, but this cluster has no GatewayClass with a controller."
        " Install Envoy Gateway, and create a class for it.",
        "default/cart",
    ),
    "gateway class": Case(
        [gateway_class(), gateway("istio"), route(), 1], [gateway_class(), gateway(), 1],
        "source", "HTTPRoute default/new", CART, "No address",
        "Gateway `default/main` has the class `istio`, which no controller serves. This cluster serves `nginx`.",
        "default/cart",
    ),
    "policy": Case(
        [policy("pay", ingress=[{"from": pods("cart")}]), 1], [policy("pay", ingress=[{"from": CONTROLLER}]), 1],
        "policy", "NetworkPolicy default/lock", PAY, "Connections time out",
        "NetworkPolicy `lock` only allows traffic from `app=cart`, so it blocks the ingress controller.",
        "default/pay",
    ),
    "policy port": Case(
        [policy("pay", ingress=[{"ports": [{"port": 80}]}]), 1],
        [policy("pay", ingress=[{"ports": [{"port": 8080}]}]), 1],
        "policy", "NetworkPolicy default/lock", PAY, "Connections time out",
        "NetworkPolicy `lock` only allows port `80/TCP`, but the requests go to the pod’s port `8080/TCP`.",
        "default/pay",
    ),
    "policy namespace": Case(
        [policy("pay", ingress=[{"from": [{"podSelector": {}}]}]), 1], [DELETE_POLICY, 1],
        "policy", "NetworkPolicy default/lock", PAY, "Connections time out",
        "NetworkPolicy `lock` allows pods in the `default` namespace, but the ingress controller is in `ingress-nginx`.",
        "default/pay",
    ),
    "policy node port": Case(
        ["kubectl expose pod report --port=8080 --type=NodePort", policy("report"), 1], [DELETE_POLICY, 1],
        "policy", "NetworkPolicy default/lock", "default/Pod/report", "Connections time out",
        "NetworkPolicy `lock` allows no incoming traffic, so it blocks requests from outside the cluster.",
        "default/report",
    ),
    "policy caller": Case(
        [caller("http://pay"), policy("pay", ingress=[{"from": CONTROLLER + pods("cart")}]), 10],
        [policy("pay", ingress=[{"from": CONTROLLER + pods("caller")}]), 1],
        "policy", "NetworkPolicy default/lock", PAY, "Connections time out",
        "NetworkPolicy `lock` only allows traffic from `*, app=cart`, so it blocks `caller`, which has `app=caller`.",
        "default/pay",
    ),
    "policy egress": Case(
        [caller("http://pay"), policy("caller", egress=[ALLOW_DNS, {"to": pods("cart")}]), 10],
        [policy("caller", egress=[ALLOW_DNS, {"to": pods("pay")}]), 1],
        "policy", "NetworkPolicy default/lock", CALLER, "Connections time out",
        "NetworkPolicy `lock` only lets these pods connect to `app=cart`, so it blocks their requests to `default/pay`.",
        "default/pay",
    ),
    "policy dns": Case(
        [caller("http://pay"), policy("caller", egress=[{"to": pods("pay")}]), 10],
        [policy("caller", egress=[ALLOW_DNS, {"to": pods("pay")}]), 1],
        "policy", "NetworkPolicy default/lock", CALLER, "Connections time out",
        "NetworkPolicy `lock` blocks these pods’ DNS lookups. Allow egress to cluster DNS on UDP port 53.",
        "default/pay",
    ),
    "policy dns label": dns_case(
        {"to": [in_namespace("kube-system") | pods("coredns")[0]], **ALLOW_DNS},
        "No pod in `kube-system` has `app=coredns`, which NetworkPolicy `lock` asks for. `coredns-*` has `k8s-app=kube-dns`.",
    ),
    "policy dns namespace": dns_case(
        {"to": [in_namespace("default")], **ALLOW_DNS},
        "*only allows DNS lookups to `*=default`. The DNS pods are in the `kube-system` namespace, and have `k8s-app=kube-dns`.",
    ),
    "policy dns without a namespace": dns_case(
        {"to": [{"podSelector": {"matchLabels": {"k8s-app": "kube-dns"}}}], **ALLOW_DNS},
        "NetworkPolicy `lock` looks for `k8s-app=kube-dns` in the `default` namespace, but `coredns-*` is in `kube-system`.*",
    ),
    "policy dns protocol": dns_case(
        {"ports": [{"port": 53}]},
        "NetworkPolicy `lock` only allows port `53/TCP`, but the requests go to the pod’s port `53/UDP`.",
    ),
    "policy namespace label": Case(
        [policy("pay", ingress=[{"from": [in_namespace("ingress-nginx", "name")]}]), 1],
        [policy("pay", ingress=[{"from": CONTROLLER}]), 1],
        "policy", "NetworkPolicy default/lock", PAY, "Connections time out",
        "No namespace has `name=ingress-nginx`, *The `ingress-nginx` namespace has `*kubernetes.io/metadata.name=ingress-nginx*",
        "default/pay",
    ),
    "policy without pods": Case(
        [policy("pya"), 1], [DELETE_POLICY, 1],
        "policy", "NetworkPolicy default/lock", "", "No pods selected",
        "NetworkPolicy `lock` has no effect, because no pod * has `app=pya`. The closest labels are `app=pay, *",
        level="warn",
    ),
    "path with a wildcard": Case(
        [ingress("'shop.local/win/**=pay:80'"), 1], [DELETE_INGRESS, 1],
        "source", "Ingress default/extra", PAY, "Rule not used",
        "In the path `/win/[*]`, * Use `/win` with `pathType: Prefix`*", "default/pay", "warn",
    ),
    "path of another ingress": Case(
        [2, ingress("'shop.local/cart*=pay:80'"), 1], [DELETE_INGRESS, 1],
        "source", "Ingress default/extra", PAY, "Rule not used",
        "Ingresses `shop` and `extra` both have a rule for `shop.local/cart`. `shop` wins, so the requests go to `cart:*",
        "default/pay", "warn",
    ),
    "path twice": Case(
        [ingress("new.local/=cart:80", "--rule=new.local/=pay:80"), 1], [DELETE_INGRESS, 1],
        "source", "Ingress default/extra", PAY, "Rule not used",
        "Ingress `extra` has two rules for `new.local/`. * go to `cart:80`.", "default/pay", "warn",
    ),
    "caller name": Case(
        [caller("http://payment"), 10],
        ["kubectl expose deployment pay --name=payment --port=80 --target-port=8080", 2],
        "workload", "Deployment default/caller", CALLER, "Name not found",
        "These pods call `payment`, but no Service has that name.",
    ),
    "caller namespace": Case(
        [caller("http://pay.kube-system"), 10], [caller("http://pay.default"), 10],
        "workload", "Deployment default/caller", CALLER, "Name not found",
        "These pods call `pay.kube-system`, but that Service is in the `default` namespace. Use `pay.default`.",
    ),
    "caller port": Case(
        [caller("http://pay:8080"), 10], [caller("http://pay"), 10],
        "workload", "Deployment default/caller", CALLER, "Connections time out",
        "These pods call port `8080` of Service `pay`, but the Service only has `80`.",
    ),
    "config map": Case(
        [deployment(envFrom=[{"configMapRef": {"name": "settings"}}]),
         "kubectl expose deployment demo --port=80 --type=NodePort", 15],
        ["kubectl create configmap settings", 20],
        "use", "ConfigMap default/settings", DEMO, "Does not exist",
        "The pods need ConfigMap `settings` to start, but it doesn’t exist in the `default` namespace.",
    ),
    "deleted config map": Case(
        ["kubectl create configmap settings", deployment(envFrom=[{"configMapRef": {"name": "settings"}}]), 15,
         "kubectl delete configmap settings", 1],
        ["kubectl create configmap settings", 1],
        "use", "ConfigMap default/settings", DEMO, "Does not exist",
        "ConfigMap `settings` doesn’t exist in the `default` namespace, so the next pod won’t start.", level="warn",
    ),
    "secret volume": Case(
        [deployment(pod={"volumes": [{"name": "keys", "secret": {"secretName": "keys"}}]}), 3],
        ["kubectl create secret generic keys", 1],
        "use", "Secret default/keys", DEMO, "Does not exist",
        "The pods need Secret `keys` to start, but it doesn’t exist in the `default` namespace.",
    ),
    "key": Case(
        ["kubectl create secret generic db --from-literal=password=hunter2 --from-literal=user=me",
         deployment(env=[{"name": "PW", "valueFrom": {"secretKeyRef": {"name": "db", "key": "passwd"}}}]), 10],
        ["""kubectl patch secret db -p '{"stringData": {"passwd": "hunter2"}}'""", 1],
        "use", "Secret default/db", DEMO, "Key not found",
        "The pods need the key `passwd`, but Secret `db` only has `password, user`.",
    ),
    "service account": Case(
        [deployment(pod={"serviceAccountName": "robot"}), 2], ["kubectl create serviceaccount robot", 10],
        "use", "ServiceAccount default/robot", DEMO, "Does not exist",
        "The pods need ServiceAccount `robot` to start, but it doesn’t exist in the `default` namespace.",
    ),
    "missing claim": Case(
        [WITH_CLAIM, 2], [claim(), 15],
        "use", "PersistentVolumeClaim default/data", DEMO, "Does not exist",
        "The pods need PersistentVolumeClaim `data` to start, but it doesn’t exist in the `default` namespace.",
    ),
    "storage class": Case(
        [claim(storageClassName="fast"), WITH_CLAIM, 2],
        ["kubectl delete pvc data", claim(), 15],
        "use", "PersistentVolumeClaim default/data", DEMO, "Pending",
        "The claim asks for StorageClass `fast`, which doesn’t exist. This cluster has `*`.",
    ),
    "volume too small": Case(
        [volume("small", "1Gi"), claim("5Gi", storageClassName="manual"), 2], [volume("large", "5Gi"), 2],
        "use", "PersistentVolumeClaim default/data", "", "Pending",
        "The claim asks for 5Gi, but PersistentVolume `small` only holds 1Gi.", level="warn",
    ),
    "access mode": Case(
        [claim(mode="ReadWriteMany"), WITH_CLAIM, 5], ["kubectl delete pvc data", claim(), 15],
        "use", "PersistentVolumeClaim default/data", DEMO, "Pending",
        "The claim asks for `ReadWriteMany`, but StorageClass `*` only creates `ReadWriteOnce` volumes.",
    ),
    "quota": Case(
        ["kubectl create quota compute --hard=requests.cpu=4500m", "kubectl scale deployment pay --replicas=2", 2],
        [patch("quota compute", hard={"requests.cpu": "5"}), 10],
        "namespace", "ResourceQuota default/compute", PAY, "Quota exceeded",
        "A new pod needs 250m of `requests.cpu`, but quota `compute` allows 4500m, with 4350m already in use.",
    ),
    "pod quota": Case(
        ["kubectl create quota team --hard=pods=13", deployment(), 2], ["kubectl delete quota team", 10],
        "namespace", "ResourceQuota default/team", DEMO, "Quota exceeded",
        "The workload needs another pod, but quota `team` allows 13, and the namespace already has 13.",
    ),
    "claim quota": Case(
        ["kubectl create quota disks --hard=requests.storage=1Gi",
         manifest("apps/v1", "StatefulSet", "db", spec={
             "selector": {"matchLabels": {"app": "db"}}, "template": template("db"),
             "volumeClaimTemplates": [json.loads(claim("2Gi"))]}), 2],
        ["kubectl delete quota disks", 10],
        "namespace", "ResourceQuota default/disks", "default/StatefulSet/db", "Quota exceeded",
        "A new claim needs 2Gi of `requests.storage`, but quota `disks` allows 1Gi, with 0 already in use.",
    ),
    "quota needs requests": Case(
        ["kubectl create quota compute --hard=requests.cpu=8", deployment(), 2],
        [deployment(**requests(cpu="10m")), 30],
        "workload", "Deployment default/demo", DEMO, "FailedCreate",
        "Quota `compute` requires every container to set `requests.cpu`, but these pods don’t.",
    ),
    "limit range": Case(
        [manifest("v1", "LimitRange", "small", spec={"limits": [{"type": "Container", "max": {"memory": "256Mi"}}]}),
         deployment(resources={"limits": {"memory": "1Gi"}}), 2],
        ["kubectl delete limitrange small", 10],
        "workload", "Deployment default/demo", DEMO, "FailedCreate",
        "These pods ask for 1Gi of `memory`, but the namespace’s LimitRange allows at most 256Mi.",
    ),
    "pod security": Case(
        ["kubectl label namespace default pod-security.kubernetes.io/enforce=baseline",
         deployment(securityContext={"privileged": True}), 2],
        ["kubectl label namespace default pod-security.kubernetes.io/enforce-", 10],
        "workload", "Deployment default/demo", DEMO, "FailedCreate",
        "The namespace enforces the `baseline` Pod Security level, and these pods violate it: `privileged`.",
    ),
    "image tag": pod_case(
        deployment(image="nginx:9.9"), 5, "ImagePullBackOff",
        "The image `nginx:9.9` can’t be pulled. The repository exists, but it has no tag `9.9`.",
    ),
    "image name": pod_case(
        deployment(image="ngnix"), 5, "ImagePullBackOff",
        "The image `ngnix` can’t be pulled. `docker.io` has no such repository, or it’s private.",
    ),
    "root user": pod_case(
        deployment(securityContext={"runAsNonRoot": True}), 15, "CreateContainerConfigError",
        "Container `app` would run as root, but `runAsNonRoot` forbids that. Set `runAsUser` to a non-zero ID.",
    ),
    "crash": pod_case(
        deployment(**script("sleep 5; exit 3")), 25, "CrashLoopBackOff",
        "Container `app` runs `sh -c 'sleep 5; exit 3'`, which exits with code 3.",
    ),
    "nothing to do": pod_case(
        deployment(image="busybox:1.36"), 15, "CrashLoopBackOff",
        "Container `app` finishes with code 0 and is restarted each time. *",
    ),
    "missing variable": pod_case(
        deployment(image="postgres:16"), 30, "CrashLoopBackOff",
        "Container `app` exits because its image needs the environment variable `POSTGRES_PASSWORD`, which isn’t set.",
    ),
    "missing program": pod_case(
        deployment(image="busybox:1.36", command=["bash"]), 15, "CrashLoopBackOff",
        "Container `app` runs `bash`, but its image has no such program.",
    ),
    "out of memory": pod_case(
        deployment(image="polinux/stress", command=["stress", "--vm", "1", "--vm-bytes", "250M"],
                   resources={"limits": {"memory": "100Mi"}}), 25, "OOMKilled",
        "Container `app` ran out of memory and was killed. Its memory limit is 100Mi.",
    ),
    "memory limit in the wrong unit": pod_case(
        deployment(resources={"limits": {"memory": "256m"}}), 25, "ContainerCreating",
        "The pod’s memory limit is too small to start a container. Check its unit: mebibytes are `Mi`, "
        "and `m` means thousandths of a byte.",
    ),
    "init container": pod_case(
        deployment(pod={"initContainers": [{"name": "setup", **script("exit 2")}]}), 15, "Init:CrashLoopBackOff",
        "Init container `setup` exits with code 2. The app can’t start until it succeeds.",
    ),
    "init container waits": pod_case(
        deployment(pod={"initContainers": [{"name": "wait", **script("until nslookup db; do sleep 2; done")}]}),
        25, "Still initializing",
        "Init container `wait` is still waiting for `nslookup db` to succeed. The app can’t start until then.", "warn",
    ),
    "liveness": pod_case(
        deployment(livenessProbe=http_probe(8080)), 25, "Keeps restarting",
        "The `livenessProbe` checks `:8080/`, but the container listens on `80`, so the kubelet keeps restarting it.",
    ),
    "liveness path": pod_case(
        deployment(livenessProbe=http_probe(80, "/healthz")), 25, "Keeps restarting",
        "The `livenessProbe` gets HTTP 404 from `/healthz` on port 80, so the kubelet keeps restarting the container.",
    ),
    "slow start": pod_case(
        deployment(image="shop.local/pay:1.4",
                   startupProbe={**http_probe(8080), "periodSeconds": 1, "failureThreshold": 3}),
        45, "Keeps restarting",
        "The app needs * s to start, but its `startupProbe` gives up after 2 s, so the kubelet keeps restarting it.",
    ),
    "post-start hook": pod_case(
        deployment(lifecycle={"postStart": {"exec": {"command": ["false"]}}}), 15, "Keeps restarting",
        "The `postStart` hook of container `app` fails, so the kubelet kills the container.",
    ),
    "readiness": pod_case(
        deployment(readinessProbe=http_probe(8080, "/ready")), 15, "Not ready",
        "The readiness probe checks `:8080/ready`, but the container listens on `80`. The pod gets no requests.",
    ),
    "readiness of a frozen app": pod_case(
        deployment(image="shop.local/v2/cart:2.0", env=[{"name": "HANG_AFTER", "value": "10s"}], readinessProbe=http_probe(8080, "/ready")),
        60, "Not ready",
        "The readiness probe checks `:8080/ready`. The port is right, but the app doesn’t respond to the probe, so the pod gets no requests.",
    ),
    "readiness path": pod_case(
        deployment(readinessProbe={**http_probe(80, "/healthz"), "initialDelaySeconds": 20}), 35, "Not ready",
        "The readiness probe gets HTTP 404 from `/healthz` on port 80. The pod gets no requests until it passes.",
    ),
    "too large": pod_case(
        deployment(**requests(cpu="3")), 2, "Pending",
        "The pod requests 3 CPU, but no node that it can use has more than 1 free.",
    ),
    "node selector": pod_case(
        deployment(pod={"nodeSelector": {"disk": "ssd"}}), 2, "Pending",
        "The pod’s `nodeSelector` asks for `disk=ssd`, but no node has those labels.",
    ),
    "taint": Case(
        ["kubectl taint node worker-1 gpu=yes:NoSchedule",
         deployment(pod={"nodeSelector": {"kubernetes.io/hostname": "worker-1"}}), 2],
        ["kubectl taint node worker-1 gpu-", 2],
        "workload", DEMO_POD, DEMO, "Pending",
        "No node accepts the pod. `worker-1` has the taint `gpu=yes:NoSchedule`, which the pod doesn’t tolerate.",
    ),
    "toleration effect": Case(
        [TAINT, tolerating(effect="NoExecute"), 2], [tolerating(), 2],
        "workload", "Deployment default/demo", DEMO, "Can’t use a node",
        "The toleration has `effect: NoExecute`, but the taint on `worker-1` is `gpu=yes:NoSchedule`.*",
        level="warn",
    ),
    "toleration value of a pending pod": Case(
        [TAINT, tolerating({"kubernetes.io/hostname": "worker-1"}, value="no"), 2],
        ["kubectl taint node worker-1 gpu-", 2],
        "workload", DEMO_POD, DEMO, "Pending", "The toleration has `value: no`, but the taint on `worker-1` is*",
    ),
    "cordon": Case(
        ["kubectl cordon worker-1 worker-2 worker-3 worker-4", deployment(), 2], ["kubectl uncordon worker-2", 2],
        "workload", DEMO_POD, DEMO, "Pending",
        "No node accepts the pod. `worker-1` is cordoned, so it takes no new pods until you uncordon it.",
    ),
    "anti-affinity": pod_case(
        deployment(replicas=5, pod={"affinity": {"podAntiAffinity": {
            "requiredDuringSchedulingIgnoredDuringExecution": [
                {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "demo"}}}]}}}),
        2, "Pending", "A `podAntiAffinity` rule keeps this pod away from others, *",
    ),
    "evicted": Case(
        [manifest("v1", "Pod", "demo", spec=template(
            "demo", resources={"limits": {"ephemeral-storage": "10Mi"}},
            **script("dd if=/dev/zero of=/tmp/big bs=1M count=50; sleep 3600"))["spec"]), 40],
        ["kubectl delete pod demo", 1],
        "workload", "Pod default/demo", "default/Pod/demo", "Evicted",
        "The pod was evicted for using too much storage: `*10Mi*`",
    ),
    "stuck rollout": Case(
        [deployment(spec={"progressDeadlineSeconds": 10}, pod={"readinessGates": [{"conditionType": "a.b/c"}]}), 20],
        [deployment(), 20],
        "workload", "Deployment default/demo", DEMO, "Not progressing",
        "The rollout made no progress for 10 s, and its new pods still aren’t available. Fix them or roll back.",
    ),
    "job": Case(
        [manifest("batch/v1", "Job", "demo", spec=job_spec("exit 7", backoffLimit=1)), 30],
        ["kubectl delete job demo", manifest("batch/v1", "Job", "demo", spec=job_spec("true")), 10],
        "workload", "Job default/demo", "default/Job/demo", "Job failed",
        "Container `app` runs `sh -c 'exit 7'`, which exits with code 7.",
    ),
    "cron job": Case(
        [manifest("batch/v1", "CronJob", "demo", spec={"schedule": "* * * * *", "jobTemplate": {
            "spec": job_spec("sleep 60", activeDeadlineSeconds=5)}}), 110],
        [manifest("batch/v1", "CronJob", "demo", spec={"schedule": "* * * * *", "jobTemplate": {
            "spec": job_spec("true")}}), 70],
        "workload", "Job default/demo-*", "default/CronJob/demo", "Job failed",
        "The Job was stopped because it ran longer than its `activeDeadlineSeconds` of 5 s.",
    ),
    "autoscaler target": Case(
        [deployment(), "kubectl autoscale deployment demo --max=3", "kubectl delete deployment demo", 1],
        [deployment(**requests(cpu="50m")), 20],
        "workload", "HorizontalPodAutoscaler default/demo", "", "FailedGetScale",
        "The autoscaler targets Deployment `demo`, which doesn’t exist.",
    ),
    "autoscaler request": Case(
        [deployment(), "kubectl autoscale deployment demo --max=3", 70], [deployment(**requests(cpu="50m")), 70],
        "workload", "HorizontalPodAutoscaler default/demo", DEMO, "No metrics",
        "The autoscaler compares `cpu` usage with the request, but container `app` has no `cpu` request.",
        level="warn",
    ),
    "node": Case(
        [{"do": "power-off", "node": "worker-2"}, 60], [{"do": "power-on", "node": "worker-2"}, 90],
        "node", "Node worker-2", "", "NotReady", "The kubelet on `worker-2` stopped sending heartbeats. *",
    ),
    "dns": Case(
        ["kubectl -n kube-system scale deployment coredns --replicas=0", 2],
        ["kubectl -n kube-system scale deployment coredns --replicas=1", 20],
        "workload", "Deployment kube-system/coredns", "kube-system/Deployment/coredns", "No ready pods",
        "CoreDNS is scaled to 0, so pods can’t look up Services by name.",
    ),
    "ingress controller": Case(
        ["kubectl -n ingress-nginx scale deployment ingress-nginx-controller --replicas=0", 2],
        ["kubectl -n ingress-nginx scale deployment ingress-nginx-controller --replicas=1", 30],
        "workload", "Deployment ingress-nginx/ingress-nginx-controller",
        "ingress-nginx/Deployment/ingress-nginx-controller", "No ready pods",
        "The ingress controller is scaled to 0, so nothing serves Ingresses or routes.",
    ),
}  # fmt: skip
