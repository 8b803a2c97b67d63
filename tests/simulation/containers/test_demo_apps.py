"""Well-known demo apps start, serve a page, and report a dependency that they can't reach."""

import json
from functools import cache
from typing import Any

import pytest

from simulation.lab.lab import Lab
from tests.support.engine.terminals import a_lab, typed

pytestmark = pytest.mark.slow

GKE = "us-docker.pkg.dev/google-samples/containers/gke"
BOOKINFO = "registry.istio.io/release/examples-bookinfo"
BOUTIQUE = "us-central1-docker.pkg.dev/google-samples/microservices-demo"
GRPC_PORTS = {
    "productcatalog": 3550, "currency": 7000, "cart": 7070, "recommendation": 8080, "checkout": 5050,
    "shipping": 50051, "ad": 9555, "payment": 50051, "email": 8080,
}  # fmt: skip
ADDRESSES = {
    f"{name.upper().replace('TCAT', 'T_CAT')}_SERVICE_ADDR": f"{name}service:{port}"
    for name, port in GRPC_PORTS.items()
}
WORDPRESS = {
    "WORDPRESS_DB_HOST": "blog-db",
    "WORDPRESS_DB_USER": "wp",
    "WORDPRESS_DB_PASSWORD": "pw",
}
MYSQL = {
    "MYSQL_ROOT_PASSWORD": "root", "MYSQL_DATABASE": "wordpress", "MYSQL_USER": "wp", "MYSQL_PASSWORD": "pw",
}  # fmt: skip


def app(name: str, image: str, port: int, probe: Any = None, **env: str) -> list[dict[str, Any]]:
    """Return a pod and its Service."""
    container = {
        "name": "main",
        "image": image,
        "env": [{"name": key, "value": value} for key, value in env.items()],
        **({"readinessProbe": probe} if probe else {}),
    }
    meta = {"name": name, "labels": {"app": name}}
    service = {"selector": {"app": name}, "ports": [{"port": port}]}
    return [
        {"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": {"containers": [container]}},
        {"apiVersion": "v1", "kind": "Service", "metadata": meta, "spec": service},
    ]


APPS = {
    "wordpress": [
        *app("blog-db", "mysql:8.0", 3306, **MYSQL),
        *app("blog", "wordpress:6.2.1-apache", 80, **WORDPRESS),
        *app("no-login", "wordpress", 80, **{**WORDPRESS, "WORDPRESS_DB_PASSWORD": "wrong"}),
        *app("no-database", "wordpress", 80, **WORDPRESS, WORDPRESS_DB_NAME="other"),
    ],
    "guestbook": [
        *app("redis-leader", "docker.io/redis:6.0.5", 6379),
        *app("redis-follower", f"{GKE}/gb-redis-follower:v2", 6379),
        *app("guestbook", f"{GKE}/gb-frontend:v5", 80, GET_HOSTS_FROM="dns"),
    ],
    "voting": [
        *app("redis", "redis:alpine", 6379),
        *app("db", "postgres:15-alpine", 5432, POSTGRES_PASSWORD="postgres"),
        *app("vote", "dockersamples/examplevotingapp_vote", 80),
        *app("result", "dockersamples/examplevotingapp_result", 80),
        *app("worker", "dockersamples/examplevotingapp_worker", 80),
    ],
    "bookinfo": [
        *app("productpage", f"{BOOKINFO}-productpage-v1:1.20.3", 9080),
        *app("details", f"{BOOKINFO}-details-v1:1.20.3", 9080),
        *app("reviews", "docker.io/istio/examples-bookinfo-reviews-v3:1.20.2", 9080),
        *app("ratings", f"{BOOKINFO}-ratings-v1:1.20.3", 9080),
    ],
    "boutique": [
        *app("redis-cart", "redis:alpine", 6379),
        *app(
            "frontend",
            f"{BOUTIQUE}/frontend:v0.10.2",
            8080,
            {"httpGet": {"path": "/_healthz", "port": 8080}},
            **ADDRESSES,
        ),
        *app(
            "loadgenerator", f"{BOUTIQUE}/loadgenerator:v0.10.2", 80, FRONTEND_ADDR="frontend:8080"
        ),
        *(
            each
            for name, port in GRPC_PORTS.items()
            for each in app(
                f"{name}service",
                f"{BOUTIQUE}/{name}service:v0.10.2",
                port,
                {"grpc": {"port": port}},
                REDIS_ADDR="redis-cart:6379",
                **ADDRESSES,
            )
        ),
    ],
}


def apply(lab: Lab, objects: list[dict[str, Any]]) -> None:
    text = json.dumps({"apiVersion": "v1", "kind": "List", "items": objects})
    assert typed(lab, "kubectl apply -f app.json", {"app.json": text}).status == 0


@cache
def _started(name: str) -> tuple[Lab, bytes]:
    lab = a_lab()
    apply(lab, [*APPS[name], app("client", "nginx", 80)[0]])
    lab.advance(lab.now + 90_000)
    return lab, lab.freeze()


def started(name: str) -> Lab:
    lab, checkpoint = _started(name)
    return Lab.thaw(lab.genesis, checkpoint)


def curl(lab: Lab, arguments: str) -> str:
    return typed(lab, f"kubectl exec client -- curl -si {arguments}").text


def not_ready(lab: Lab) -> list[str]:
    rows = typed(lab, "kubectl get pods --no-headers").stdout.splitlines()
    return [row for row in rows if row.split()[1:4] != ["1/1", "Running", "0"]]


@pytest.mark.parametrize("fault", ["name", "policy"])
@pytest.mark.parametrize(
    ("name", "request_", "page", "dependency", "caller", "failure"),
    [
        ("wordpress", "blog", "Your new blog", "blog-db", "blog", "Error establishing a database"),
        ("guestbook", "guestbook/guestbook.php", "reachable", "redis-leader", "redis-follower", " 500 "),
        ("voting", "vote -d vote=a", "Cats vs Dogs", "redis", "worker", " 500 "),
        ("bookinfo", "productpage:9080/productpage", "Reviewer1", "ratings", "reviews", "currently unavailable"),
        ("boutique", "frontend:8080", "Hot Products", "redis-cart", "cartservice", " 500 "),
    ],
)  # fmt: skip
def test_an_app_works_until_a_dependency_is_unreachable(
    name, request_, page, dependency, caller, failure, fault
):
    lab = started(name)
    assert not_ready(lab) == []
    assert page in curl(lab, request_)

    if fault == "name":
        typed(lab, f"kubectl delete service {dependency}")
    else:
        spec = {"podSelector": {"matchLabels": {"app": dependency}}, "policyTypes": ["Ingress"]}
        policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "spec": spec}
        apply(lab, [{**policy, "metadata": {"name": "deny"}}])
    lab.advance(lab.now + 40_000)

    reason = "Name or service not known" if fault == "name" else "timed out"
    log = typed(lab, f"kubectl logs {caller}").stdout
    assert ("RedisConnectionException" if name == "boutique" else reason) in log
    assert "dial tcp" not in log
    assert failure in curl(lab, request_)
    assert not_ready(lab) == []


@pytest.mark.parametrize(
    ("pod", "reason"), [("no-login", "Access denied for user 'wp'"), ("no-database", "'other'")]
)
def test_wordpress_fails_with_a_wrong_password_or_database(pod, reason):
    lab = started("wordpress")

    assert curl(lab, pod).startswith("HTTP/1.1 500")
    assert reason in typed(lab, f"kubectl logs {pod}").stdout


def test_the_bootcamp_image_has_one_port_and_few_tags():
    lab = a_lab()
    apply(lab, app("client", "jocatalin/kubernetes-bootcamp:v2", 80))
    typed(lab, "kubectl run next --image=gcr.io/google-samples/kubernetes-bootcamp:v10")
    lab.advance(lab.now + 30_000)

    assert "Running on: client | v=2" in curl(lab, "localhost:8080")
    assert "Total Requests: 1 " in typed(lab, "kubectl logs client").stdout
    assert typed(lab, "kubectl exec client -- curl localhost").status == 7
    assert "Image" in typed(lab, "kubectl get pod next").stdout


def test_wordpress_creates_its_files_and_says_when_a_page_is_unknown():
    lab = started("wordpress")

    assert "wp-config.php" in typed(lab, "kubectl exec blog -- ls").stdout
    assert "assumes status 200" in curl(lab, "blog/feed")
    assert "assumes" not in typed(lab, "curl -s http://shop.local/").text


def test_the_guestbook_has_no_other_pages_or_far_off_tags():
    lab = started("guestbook")
    typed(lab, f"kubectl run typo --image={GKE}/gb-frontend:v55")
    lab.advance(lab.now + 10_000)

    assert curl(lab, "guestbook/nonsense").startswith("HTTP/1.1 404")
    assert "Image" in typed(lab, "kubectl get pod typo").stdout
