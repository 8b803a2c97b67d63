"""`kubectl cluster-info` and `kubectl version`."""

import json
from typing import TYPE_CHECKING, Any

from simulation.kube.api.serialization.codec import to_yaml
from simulation.kubectl.cli.parser import Call
from simulation.kubectl.errors import API_ENDPOINT
from simulation.shell.errors import CommandError
from simulation.shell.output import Output

if TYPE_CHECKING:
    from simulation.kube.world import World

VERSION = "v1.36.2"
KUSTOMIZE = "v5.8.1"
CLIENT_VERSION = f"Client Version: {VERSION}\nKustomize Version: {KUSTOMIZE}\n"
DUMP_HINT = "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n"
"""The last words of cluster-info, with or without an answer."""


def version(world: "World", call: Call) -> Output:
    """Print the versions of client and server."""
    if call.args:
        raise CommandError(f"error: extra arguments: [{' '.join(call.args)}]")
    form = call.flag("output")
    if form not in ("", "json", "yaml"):
        raise CommandError("error: --output must be 'yaml' or 'json'")
    if form:
        named = {
            "major": "1",
            "minor": "36",
            "gitVersion": VERSION,
            "compiler": "gc",
            "platform": "linux/amd64",
        }
        content: dict[str, Any] = {"clientVersion": named, "kustomizeVersion": KUSTOMIZE}
        if not call.on("client"):
            content["serverVersion"] = named
        # The only JSON of kubectl that is indented by two.
        return Output(f"{json.dumps(content, indent=2)}\n" if form == "json" else to_yaml(content))
    return Output(
        CLIENT_VERSION if call.on("client") else f"{CLIENT_VERSION}Server Version: {VERSION}\n"
    )


def cluster_info(world: "World", call: Call) -> Output:
    """Print where the API servers are reached."""
    return Output(
        f"Kubernetes control plane is running at https://{API_ENDPOINT}\n"
        f"CoreDNS is running at https://{API_ENDPOINT}/api/v1/namespaces/kube-system/services/"
        f"kube-dns:dns/proxy\n{DUMP_HINT}"
    )
