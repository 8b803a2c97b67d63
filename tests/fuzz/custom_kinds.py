"""Terminal lines that define custom kinds and use them as owners and with a status."""

import json

from simulation.terminal import pipelines

KINDS = ("Gadget", "Widget")


def _apply(manifest: dict) -> str:
    """Return a line that applies a manifest, in which the shell expands $uid."""
    return f"kubectl apply -f - <<END\n{json.dumps(manifest)}\nEND"


def define(kind: str) -> str:
    """Return a line that defines a kind with a status subresource."""
    schema = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
    version = {"name": "v1", "served": True, "storage": True, "subresources": {"status": {}}}
    plural = f"{kind.lower()}s"
    return _apply(
        {
            "apiVersion": "apiextensions.k8s.io/v1",
            "kind": "CustomResourceDefinition",
            "metadata": {"name": f"{plural}.example.com"},
            "spec": {
                "group": "example.com",
                "scope": "Namespaced",
                "names": {"plural": plural, "kind": kind},
                "versions": [{**version, "schema": {"openAPIV3Schema": schema}}],
            },
        }
    )


def create(kind: str) -> str:
    """Return a line that creates an object named "owner"."""
    return _apply({"apiVersion": "example.com/v1", "kind": kind, "metadata": {"name": "owner"}})


def own(kind: str) -> str:
    """Return a line that creates a ConfigMap which that object owns."""
    owner = {"apiVersion": "example.com/v1", "kind": kind, "name": "owner", "uid": "$uid"}
    metadata = {"name": f"of-{kind.lower()}", "ownerReferences": [owner]}
    find = f"uid=$(kubectl get {kind} owner -o jsonpath={{.metadata.uid}})"
    return f"{find} && {_apply({'apiVersion': 'v1', 'kind': 'ConfigMap', 'metadata': metadata})}"


def report(kind: str) -> str:
    """Return a line that sets that object's status."""
    patch = json.dumps({"status": {"ready": True}})
    return f"kubectl patch {kind} owner --subresource=status --type=merge -p '{patch}'"


def setup(kind: str) -> tuple[str, ...]:
    """Return the lines that lead to an owner with a status and a dependent."""
    return define(kind), create(kind), own(kind), report(kind)


def deletions(kind: str) -> tuple[str, ...]:
    """Return each way to delete that owner."""
    cascades = ("background", "foreground", "orphan")
    return (
        *(f"kubectl delete {kind} owner --wait=false --cascade={each}" for each in cascades),
        f"kubectl delete crd {kind.lower()}s.example.com --wait=false",
    )


def command(line: str) -> dict:
    """Return the command that types a line."""
    return {"do": "kubectl", "argv": pipelines.split_line(line)}
