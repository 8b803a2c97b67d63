"""Commands and lines for the tests that look for memory leaks."""

from typing import Any

MANIFEST = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: probe}
spec:
  replicas: 3
  selector: {matchLabels: {app: probe}}
  template:
    metadata: {labels: {app: probe}}
    spec: {containers: [{name: probe, image: "nginx:1.27"}]}
"""
ACTS: list[dict[str, Any]] = [
    {"do": "kubectl", "argv": ["kubectl", "apply", "-f", "a"], "files": {"a": MANIFEST}},
    {"do": "kubectl", "argv": ["kubectl", "apply", "-f", "a"], "files": {"a": "a: [b\nc: {"}},
    {"do": "kubectl", "argv": ["kubectl", "rollout", "status", "deployment/probe"]},
    {"do": "kubectl", "argv": ["kubectl", "get", "pods", "-w"]},
    {"do": "kubectl", "argv": ["kubectl", "logs", "-f", "deployment/web"]},
    {"do": "kubectl", "argv": ["kubectl", "patch", "deploy", "web", "-p", "{}\n---\n{}"]},
    {"do": "kubectl", "argv": ["kubectl", "no-such-verb"]},
    {"do": "power-off", "node": "worker-3"},
    {"do": "power-off", "node": "no-such-machine"},
    {"do": "kubectl", "argv": ["kubectl", "drain", "worker-1", "--ignore-daemonsets"]},
    {"do": "cut", "a": "cp-1"},
    {"do": "power-off", "node": "cp-2"},
    {"do": "kubectl", "argv": ["kubectl", "scale", "deployment/web", "--replicas=9"]},
    {"do": "heal", "a": "cp-1"},
    {"do": "power-on", "node": "cp-2"},
]
LINES = [
    "kubectl describe pods",
    "kubectl get pods -o yaml | grep name",
    "kubectl get nothing",
    "kubectl get pods -o jsonpath={.items[",
    "kubectl logs deployment/web --tail=3",
    "power-off",
]
