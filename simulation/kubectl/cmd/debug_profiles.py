"""Debugging profiles for `kubectl debug --profile`. Follows kubectl's pkg/cmd/debug/profiles.go."""

from typing import Any

from simulation.kubectl.cli.parser import ParsedCommand
from simulation.shell.errors import CommandError

Content = dict[str, Any]

LEGACY, DEFAULT = "legacy", "general"
CONTEXTS: dict[str, Content] = {
    "baseline": {},
    DEFAULT: {"capabilities": {"add": ["SYS_PTRACE"]}},
    LEGACY: {},
    "netadmin": {"capabilities": {"add": ["NET_ADMIN", "NET_RAW"]}},
    "restricted": {
        "allowPrivilegeEscalation": False,
        "capabilities": {"drop": ["ALL"]},
        "runAsNonRoot": True,
        "seccompProfile": {"type": "RuntimeDefault"},
    },
    "sysadmin": {"privileged": True},
}
"""The container's securityContext for each profile."""
AS_NODE = (DEFAULT, LEGACY, "netadmin", "sysadmin")
"""Profiles with which a container beside a node has the node's processes and network …"""
WITH_FILES = (DEFAULT, LEGACY, "sysadmin")
"""… and those with which it sees the node's files."""
PROBES = {"liveness": "livenessProbe", "readiness": "readinessProbe", "startup": "startupProbe"}


def parse_profile(call: ParsedCommand) -> str:
    """Return the requested profile. Raise CommandError if it is unknown."""
    name = call.flag("profile") or DEFAULT
    if name not in CONTEXTS:
        raise CommandError(f"error: unknown profile: {name}")
    return name


def apply_to_container(call: ParsedCommand, container: Content) -> None:
    """Let a container do what the profile says."""
    context = CONTEXTS[parse_profile(call)]
    if context:
        container["securityContext"] = {**(container.get("securityContext") or {}), **context}


def apply_to_node_pod(call: ParsedCommand, spec: Content) -> None:
    """Let a pod beside a node see of that node what the profile says."""
    profile, container = parse_profile(call), spec["containers"][0]
    if profile != DEFAULT:
        apply_to_container(call, container)
    if profile in AS_NODE:
        spec |= {"hostIPC": True, "hostNetwork": True, "hostPID": True}
    if profile in WITH_FILES:
        spec["volumes"] = [{"hostPath": {"path": "/"}, "name": "host-root"}]
        container["volumeMounts"] = [{"mountPath": "/host", "name": "host-root"}]


def apply_to_copy(call: ParsedCommand, meta: Content, spec: Content, container: Content) -> None:
    """Take from a copy of a pod what would make others take it for the pod itself."""
    for field in ("labels", "annotations"):
        if not call.on(f"keep-{field}") and (field, parse_profile(call)) != ("annotations", LEGACY):
            meta.pop(field, None)
    if parse_profile(call) == LEGACY:
        return
    for each in spec["containers"]:
        for flag, probe in PROBES.items():
            if not call.on(f"keep-{flag}"):
                each.pop(probe, None)
    if not call.on("keep-init-containers", default=True):
        spec.pop("initContainers", None)
    spec.setdefault("shareProcessNamespace", True)
    apply_to_container(call, container)
