"""A scheduler that puts each pod on the Ready node that has the fewest pods."""

import time
from collections import Counter

from kubernetes import client, config, watch
from urllib3.exceptions import HTTPError

WAITING = "spec.schedulerName=fewest-pods,spec.nodeName="

config.load_kube_config()
api = client.CoreV1Api()


def is_usable(node: client.V1Node) -> bool:
    """Return whether a node can take new pods."""
    ready = any(c.type == "Ready" and c.status == "True" for c in node.status.conditions or [])
    return ready and not node.spec.taints  # Control plane nodes and cordoned nodes have taints.


def schedule(pod: client.V1Pod) -> None:
    """Choose a node for a pod, and bind the pod to it."""
    pods_on = Counter(p.spec.node_name for p in api.list_pod_for_all_namespaces().items)
    nodes = [node.metadata.name for node in api.list_node().items if is_usable(node)]
    if not nodes:
        return
    node = min(nodes, key=lambda name: pods_on[name])
    binding = {"metadata": {"name": pod.metadata.name}, "target": {"kind": "Node", "name": node}}
    # The server responds with a Status, which the client would try to parse as a Binding.
    api.create_namespaced_binding(pod.metadata.namespace, binding, _preload_content=False)
    print(f"Bound {pod.metadata.name} to {node}")


# Every new watch starts with the pods that are still waiting, so starting over is always safe.
while True:
    try:
        pods = api.list_pod_for_all_namespaces
        for event in watch.Watch().stream(pods, field_selector=WAITING, timeout_seconds=30):
            if event["type"] == "ADDED":
                schedule(event["object"])
    except (client.ApiException, HTTPError) as error:
        print(f"Starting over: {error}")
        time.sleep(1)
