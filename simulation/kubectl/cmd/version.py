"""`kubectl version`."""

import json
from typing import Any

from simulation.formats.yaml_emitter import to_yaml
from simulation.kube.api.rest.discovery import SERVER_VERSION
from simulation.kube.world import World
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.shell.errors import CommandError
from simulation.shell.output import Output

VERSION = SERVER_VERSION["gitVersion"]
KUSTOMIZE = "v5.8.1"
CLIENT_VERSION = f"Client Version: {VERSION}\nKustomize Version: {KUSTOMIZE}\n"


def version(world: World, call: ParsedCommand) -> Output:
    """Print the versions of client and server."""
    if call.args:
        raise CommandError(f"error: extra arguments: [{' '.join(call.args)}]")
    form = call.flag("output")
    if form not in ("", "json", "yaml"):
        raise CommandError("error: --output must be 'yaml' or 'json'")
    if form:
        shown = ("major", "minor", "gitVersion", "compiler", "platform")
        named = {name: SERVER_VERSION[name] for name in shown}
        content: dict[str, Any] = {"clientVersion": named, "kustomizeVersion": KUSTOMIZE}
        if not call.on("client"):
            content["serverVersion"] = named
        # The only JSON of kubectl that is indented by two.
        return Output(f"{json.dumps(content, indent=2)}\n" if form == "json" else to_yaml(content))
    return Output(
        CLIENT_VERSION if call.on("client") else f"{CLIENT_VERSION}Server Version: {VERSION}\n"
    )
