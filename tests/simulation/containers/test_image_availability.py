"""Which images registries have, and what is said of those that they have not."""

import re
from pathlib import Path

import pytest

from simulation.containers.images.catalog import ImageCatalog
from simulation.containers.images.profiles import Reference, parse_reference
from simulation.kernel.dice import Dice
from simulation.scenarios.catalogue import FOLDER
from tests.support.engine.terminals import a_lab, typed

IMAGES = ImageCatalog(Dice(1))
DIGEST = "sha256:" + "0" * 64
NAMED = re.compile(r"\bimage:\s*\"?([^\s\"},]+)")


def reference_of(image: str) -> Reference:
    reference = parse_reference(image)
    assert reference is not None, image
    return reference


def bundled_images() -> list[str]:
    texts = [path.read_text() for path in sorted(Path(FOLDER).rglob("*.yaml"))]
    return sorted({image for text in texts for image in NAMED.findall(text)})


@pytest.mark.parametrize(
    "image",
    [
        "nginx", "nginx:latest", "nginx:1", "nginx:1.7.9", "nginx:1.14.2", "nginx:1.16.1", "nginx:1.27",
        "nginx:stable", "nginx:mainline-alpine", "nginx:alpine", "nginx:1.27-alpine-slim",
        "nginx:1.29.1-bookworm-perl", f"nginx@{DIGEST}", f"nginx:1.161@{DIGEST}",
        "redis:6.0.5", "redis:7-alpine3.20",
        "busybox:1.28", "busybox:1.36.1-musl", "httpd:2.4", "httpd:2.4-alpine", "mysql:5.7", "mysql:8.0.36",
        "mysql:9", "postgres:16.4-bookworm", "postgres:9.6.24", "python:3.12-slim", "python:3.11.9-slim-bookworm",
        "node:20-alpine", "node:lts", "node:22.11.0", "alpine:3.20.3", "alpine:edge", "ubuntu:24.04",
        "ubuntu:jammy-20240111", "debian:12-slim", "debian:bookworm-slim", "debian:bookworm", "memcached:1.6-alpine",
        "mongo:7.0-jammy", "rabbitmq:3-management", "rabbitmq:3.13-management-alpine", "traefik:v3.1",
        "tomcat:10.1-jdk21", "wordpress:6.2.1-apache", "wordpress:php8.3-fpm", "perl:5.34.0", "golang:1.22",
        "registry.k8s.io/kube-apiserver:v1.36.2", "registry.k8s.io/kube-proxy:v1.36.0-rc.1",
        "registry.k8s.io/etcd:3.5.1-0", "registry.k8s.io/pause:3.10",
        "somebody/something:v3", "gcr.io/my-project/app:7", "ghcr.io/me/it:main", "shop.local/web:1.5",
    ],
)  # fmt: skip
def test_an_existing_image_can_be_pulled(image):
    assert IMAGES.is_available(reference_of(image))


@pytest.mark.parametrize(
    "image",
    [
        "nginx:1.161", "nginx:1.91", "nginx:99", "nginx:1.14.99", "nginx:nosuchtag", "nginx:nope",
        "ubuntu:22.4", "alpine:3.200", "hello-world:2", "postgres:16.99",
        "registry.k8s.io/kube-apiserver:v1.99.0", "shop.local/web:does-not-exist", "shop.local/web:9.9",
    ],
)  # fmt: skip
def test_a_tag_that_does_not_exist_is_not_found(image):
    reference = reference_of(image)

    assert not IMAGES.is_available(reference)
    assert IMAGES.pull_error(reference) == (
        f'rpc error: code = NotFound desc = failed to pull and unpack image "{reference.name}": '
        f'failed to resolve reference "{reference.name}": {reference.name}: not found'
    )


@pytest.mark.parametrize(
    "image", ["ngnix", "busyboxx:1.36", "myapp:v1", "docker.io/library/mine", "shop.local/wbe"]
)
def test_a_repository_that_does_not_exist_is_denied(image):
    reference = reference_of(image)

    assert not IMAGES.is_available(reference)
    assert IMAGES.pull_error(reference).endswith(
        f'failed to resolve reference "{reference.name}": pull access denied, repository does not '
        "exist or may require authorization: server message: insufficient_scope: authorization failed"
    )


def test_a_registry_that_does_not_exist_is_not_looked_up():
    reference = reference_of("registry.example.com/team/app:1.2")

    assert not IMAGES.is_available(reference)
    assert IMAGES.pull_error(reference).endswith(
        "dial tcp: lookup registry.example.com: no such host"
    )


@pytest.mark.parametrize("image", bundled_images())
def test_every_image_of_the_scenarios_and_examples_is_there(image):
    assert IMAGES.is_available(reference_of(image))


@pytest.mark.parametrize(
    ("image", "exists"),
    [
        ("busybox:1.38.0", True),
        ("postgres:19-alpine", True),
        ("somebody/something:v3", True),
        ("registry.istio.io/release/pilot:1.20.3", True),
        ("europe-west1-docker.pkg.dev/team/apps/typo3:12", True),
        ("nginx:latst", False),
        ("nginx:latest-alpine", False),
        ("nginx:1.27-alpin", False),
        ("nginx:2", False),
        ("python:4", False),
        ("mysql:8.9", False),
        ("registry.k8s.io/pause:9", False),
        ("registry.k8s.io/kube-apiserver", False),
        ("registry.k8s.io/kube-apiserver:1.36.0", False),
        ("gcr.io/nosuch/x", False),
        ("somebody/something:broken", False),
        ("nginx:1.9.19", False),
        ("nginx:1.14.9", False),
        ("python:3.6.27", False),
        ("myregistry:5000/app", False),
        ("localhost:5000/app", False),
        ("192.168.0.7/app", False),
        ("quay.oii/team/app", False),
    ],
)
def test_a_guess_comes_with_a_note(image, exists):
    reference, guess = reference_of(image), IMAGES.existence_assumption(image)

    assert IMAGES.is_available(reference) == exists
    assert guess is not None
    assert exists or IMAGES.pull_error(reference).endswith(f"({guess})")


@pytest.mark.parametrize("image", ["nginx:1.27", "shop.local/web:1.4", "k8s.gcr.io/pause:3.9"])
def test_a_known_image_needs_no_note(image):
    assert IMAGES.existence_assumption(image) is None


def test_the_failed_rollout_of_the_documentation_is_stuck_until_it_is_undone():
    lab = a_lab()
    typed(lab, "kubectl create deployment nginx --image=nginx:1.16.1 --replicas=3")
    typed(lab, "kubectl rollout status deployment nginx")
    typed(lab, "kubectl set image deploy/nginx nginx=nginx:1.161")

    stuck = typed(lab, "kubectl rollout status deploy/nginx --timeout=30s")
    pods = typed(lab, "kubectl get pods -l app=nginx").stdout
    result = typed(lab, "kubectl get events").stdout
    typed(lab, "kubectl rollout undo deploy/nginx")

    assert "timed out" in stuck.stderr
    assert pods.count("1/1     Running") == 3
    assert "ImagePullBackOff" in pods or "ErrImagePull" in pods
    name = "docker.io/library/nginx:1.161"
    assert f'failed to resolve reference "{name}": {name}: not found' in result
    assert "successfully rolled out" in typed(lab, "kubectl rollout status deploy/nginx").stdout


@pytest.mark.parametrize(
    ("image", "is_withdrawn"),
    [
        ("bitnami/redis:7.2", True),
        ("docker.io/bitnami/kubectl:1.30", True),
        ("bitnami/kafka:3.7.0-debian-12-r1", True),
        ("bitnami/redis", False),
        ("bitnamilegacy/redis:7.2", False),
        ("bitnami/minideb:bookworm", False),
        ("bitnami/sealed-secrets-controller:0.31.0", False),
    ],
)
def test_a_versioned_bitnami_image_gets_a_warning(image, is_withdrawn):
    result = typed(a_lab(), f"kubectl run mine --image={image}")

    assert result.status == 0
    assert ("a real pull would fail" in result.stderr) == is_withdrawn
