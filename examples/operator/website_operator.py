"""An operator that runs a Deployment and a Service for each Website."""

from contextlib import suppress
from typing import Any

import kopf
from kubernetes import client, config
from kubernetes.client.exceptions import NotFoundException

WEBSITES = {"group": "example.com", "version": "v1", "plural": "websites"}
LABEL = "example.com/website"
# Server-side apply creates an object if it's missing, and updates it otherwise.
APPLY = {"_content_type": "application/apply-patch+yaml", "field_manager": "website", "force": True}

config.load_kube_config()
apps, core, custom = client.AppsV1Api(), client.CoreV1Api(), client.CustomObjectsApi()


@kopf.on.create(**WEBSITES)
@kopf.on.update(**WEBSITES)
@kopf.on.resume(**WEBSITES)
def reconcile(name: str, namespace: str, spec: kopf.Spec, **_: Any) -> None:
    """Make the Deployment and the Service match the Website."""
    labels = {LABEL: name}
    deployment = {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name, "labels": labels},
        "spec": {
            "replicas": spec["replicas"],
            "selector": {"matchLabels": labels},
            "template": {
                "metadata": {"labels": labels},
                "spec": {"containers": [{"name": "web", "image": spec["image"]}]},
            },
        },
    }
    service = {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": name},
        "spec": {"selector": labels, "ports": [{"port": 80}]},
    }
    # The Website owns both objects, so Kubernetes deletes them when you delete the Website.
    kopf.append_owner_reference([deployment, service])
    apps.patch_namespaced_deployment(name, namespace, deployment, **APPLY)
    core.patch_namespaced_service(name, namespace, service, **APPLY)


@kopf.on.event("apps", "v1", "deployments", labels={LABEL: kopf.PRESENT})
def report(name: str, namespace: str, status: kopf.Status, **_: Any) -> None:
    """Copy the Deployment's number of ready pods into the Website's status."""
    body = {"status": {"readyReplicas": status.get("readyReplicas", 0)}}
    with suppress(NotFoundException):  # The Website may be gone already.
        custom.patch_namespaced_custom_object_status(
            **WEBSITES, namespace=namespace, name=name, body=body
        )
