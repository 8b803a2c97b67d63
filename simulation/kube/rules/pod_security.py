"""Pod Security Standards: the checks for the baseline and restricted levels.

Follows staging/src/k8s.io/pod-security-admission/policy, with one function per check. Each returns
upstream's reason and detail for a violation, or nothing.
"""

from collections.abc import Callable
from typing import Any

from simulation.kernel.records import Record
from simulation.kube.objects.pod import Container, PodSpec, Probe

PRIVILEGED, BASELINE, RESTRICTED = "privileged", "baseline", "restricted"
LEVELS = (PRIVILEGED, BASELINE, RESTRICTED)
"""From the one that allows everything to the strictest."""
LATEST_MINOR_VERSION = 36
"""The minor version of Kubernetes whose standards "latest" means."""

CAPABILITIES = (
    *("AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD"),
    *("NET_BIND_SERVICE", "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT"),
)
"""What baseline lets a container add."""
SAFE_SYSCTLS = {
    "kernel.shm_rmid_forced": 0,
    "net.ipv4.ip_local_port_range": 0,
    "net.ipv4.ip_unprivileged_port_start": 0,
    "net.ipv4.ping_group_range": 0,
    "net.ipv4.tcp_syncookies": 0,
    "net.ipv4.ip_local_reserved_ports": 27,
    "net.ipv4.tcp_fin_timeout": 29,
    "net.ipv4.tcp_keepalive_intvl": 29,
    "net.ipv4.tcp_keepalive_probes": 29,
    "net.ipv4.tcp_keepalive_time": 29,
    "net.ipv4.tcp_rmem": 32,
    "net.ipv4.tcp_wmem": 32,
}
"""Safe sysctls, and since which minor version they are allowed."""
PROFILES = ("RuntimeDefault", "Localhost")
SELINUX_TYPES = ("", "container_t", "container_init_t", "container_kvm_t", "container_engine_t")
VOLUMES = (
    *("configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "image"),
    *("persistentVolumeClaim", "projected", "secret"),
)
"""Volumes that restricted allows."""
APPARMOR = "container.apparmor.security.beta.kubernetes.io/"

Told = tuple[str, str]
"""Why something is forbidden, in general and in this pod."""


class CheckInput(Record):
    """A pod or pod template, and the version of the standards to check it against."""

    spec: PodSpec
    annotations: dict[str, str]
    minor: int = LATEST_MINOR_VERSION

    @property
    def containers(self) -> tuple[Container, ...]:
        """All containers, in the order in which upstream visits them."""
        return self.spec.every_container

    @property
    def has_own_users(self) -> bool:
        """Tell whether root inside is nobody on the node (relaxPolicyForUserNamespacePod)."""
        return self.minor >= 35 and self.spec.rest.get("hostUsers") is False

    @property
    def is_for_windows(self) -> bool:
        """Tell whether what only Linux knows does not concern the pod."""
        return self.minor >= 25 and (self.spec.rest.get("os") or {}).get("name") == "windows"


def _context(of: PodSpec | Container) -> dict[str, Any]:
    return of.rest.get("securityContext") or {}


def _quoted(texts: list[str]) -> str:
    return ", ".join(f'"{each}"' for each in texts)


def _named(thing: str, names: list[str]) -> str:
    """Return 'container "a"' or 'containers "a", "b"'."""
    return f"{thing}{'s' if len(names) > 1 else ''} {_quoted(names)}"


def _setters(asked: CheckInput, is_bad: Callable[[dict[str, Any]], bool]) -> str:
    """Return which contexts set something bad: 'pod and container "a"'."""
    found = ["pod"] if is_bad(_context(asked.spec)) else []
    names = [each.name for each in asked.containers if is_bad(_context(each))]
    return " and ".join([*found, *([_named("container", names)] if names else [])])


# --- baseline


def _apparmor(asked: CheckInput) -> Told | None:
    values: set[str] = set()

    def is_bad(context: dict[str, Any]) -> bool:
        sort = (context.get("appArmorProfile") or {}).get("type")
        if sort is None or sort in PROFILES:
            return False
        values.add(str(sort))
        return True

    setters = _setters(asked, is_bad)
    noted = [
        f'{key}="{value}"'
        for key, value in sorted(asked.annotations.items())
        if key.startswith(APPARMOR)
        and not (value in ("", "runtime/default") or value.startswith("localhost/"))
    ]
    if noted:
        words = "annotations" if len(noted) > 1 else "annotation"
        setters = f"{setters} and {words}" if setters else words
    if not setters:
        return None
    listed = [*sorted(values), *noted]
    reason = f"forbidden AppArmor profile{'s' if len(listed) > 1 else ''}"
    return reason, f"{setters} must not set AppArmor profile type to {_quoted(listed)}"


def _capabilities(asked: CheckInput) -> Told | None:
    names, added = _added(asked, CAPABILITIES)
    if not names:
        return None
    detail = f"must not include {_quoted(added)} in securityContext.capabilities.add"
    return "non-default capabilities", f"{_named('container', names)} {detail}"


def _added(asked: CheckInput, allowed: tuple[str, ...]) -> tuple[list[str], list[str]]:
    """Return which containers add capabilities beyond some, and which these are."""
    names: list[str] = []
    added: set[str] = set()
    for each in asked.containers:
        given = (_context(each).get("capabilities") or {}).get("add") or ()
        beyond = [str(one) for one in given if one not in allowed]
        added.update(beyond)
        if beyond:
            names.append(each.name)
    return names, sorted(added)


def _host_namespaces(asked: CheckInput) -> Told | None:
    rest = asked.spec.rest
    shared = {
        "hostNetwork": asked.spec.host_network,
        "hostPID": rest.get("hostPID"),
        "hostIPC": rest.get("hostIPC"),
    }
    found = [f"{name}=true" for name, is_shared in shared.items() if is_shared]
    return ("host namespaces", ", ".join(found)) if found else None


def _volumes(asked: CheckInput) -> list[dict[str, Any]]:
    return list(asked.spec.rest.get("volumes") or ())


def _host_paths(asked: CheckInput) -> Told | None:
    names = [str(each.get("name")) for each in _volumes(asked) if "hostPath" in each]
    return ("hostPath volumes", _named("volume", names)) if names else None


def _host_ports(asked: CheckInput) -> Told | None:
    names = [each.name for each in asked.containers if any(one.host_port for one in each.ports)]
    ports = sorted({str(one.host_port) for each in asked.containers for one in each.ports} - {"0"})
    if not names:
        return None
    uses = "use" if len(names) > 1 else "uses"
    what = "hostPorts" if len(ports) > 1 else "hostPort"
    return "hostPort", f"{_named('container', names)} {uses} {what} {', '.join(ports)}"


def _host_probes(asked: CheckInput) -> Told | None:
    names: list[str] = []
    hosts: set[str] = set()
    for each in asked.containers:
        found = {host for host in _hosts(each) if host}
        hosts |= found
        if found:
            names.append(each.name)
    if not names:
        return None
    uses = "use" if len(names) > 1 else "uses"
    what = "probe or lifecycle hosts" if len(hosts) > 1 else "probe or lifecycle host"
    detail = f"{_named('container', names)} {uses} {what} {_quoted(sorted(hosts))}"
    return "probe or lifecycle host", detail


def _hosts(container: Container) -> list[str]:
    """Return which machines a container's probes and hooks ask."""
    probes = (container.liveness_probe, container.readiness_probe, container.startup_probe)
    asked = [_actions(each) for each in probes if each is not None]
    asked += [each or {} for each in (container.rest.get("lifecycle") or {}).values()]
    return [
        str((action.get(sort) or {}).get("host") or "")
        for action in asked
        for sort in ("httpGet", "tcpSocket")
    ]


def _actions(probe: Probe) -> dict[str, Any]:
    return {**probe.rest, "httpGet": probe.http_get.rest if probe.http_get is not None else {}}


def _privileged(asked: CheckInput) -> Told | None:
    names = [each.name for each in asked.containers if _context(each).get("privileged")]
    detail = "must not set securityContext.privileged=true"
    return ("privileged", f"{_named('container', names)} {detail}") if names else None


def _proc_mount(asked: CheckInput) -> Told | None:
    return None if asked.has_own_users else _default_proc_mount(asked)


def _default_proc_mount(asked: CheckInput) -> Told | None:
    found = {
        each.name: str(_context(each)["procMount"])
        for each in asked.containers
        if _context(each).get("procMount") not in (None, "Default")
    }
    if not found:
        return None
    detail = f"must not set securityContext.procMount to {_quoted(sorted(set(found.values())))}"
    return "procMount", f"{_named('container', list(found))} {detail}"


def _selinux(asked: CheckInput) -> Told | None:
    types: set[str] = set()
    fields: set[str] = set()

    def is_bad(context: dict[str, Any]) -> bool:
        options = context.get("seLinuxOptions") or {}
        sort = options.get("type") or ""
        beyond = {sort} - {*SELINUX_TYPES}
        own = {name for name in ("user", "role") if options.get(name)}
        types.update(beyond)
        fields.update(own)
        return bool(beyond or own)

    setters = _setters(asked, is_bad)
    if not setters:
        return None
    wrong = [_named("type", sorted(types))] if types else []
    wrong += [f"{name} may not be set" for name in ("user", "role") if name in fields]
    detail = f"{setters} set forbidden securityContext.seLinuxOptions: {'; '.join(wrong)}"
    return "seLinuxOptions", detail


def _seccomp(asked: CheckInput) -> Told | None:
    values: set[str] = set()

    def is_bad(context: dict[str, Any]) -> bool:
        sort = (context.get("seccompProfile") or {}).get("type")
        if sort is None or sort in PROFILES:
            return False
        values.add(str(sort))
        return True

    setters = _setters(asked, is_bad)
    if not setters:
        return None
    detail = f"must not set securityContext.seccompProfile.type to {_quoted(sorted(values))}"
    return "seccompProfile", f"{setters} {detail}"


def _sysctls(asked: CheckInput) -> Told | None:
    names = [str(each.get("name")) for each in _context(asked.spec).get("sysctls") or ()]
    found = [
        each for each in names if SAFE_SYSCTLS.get(each, LATEST_MINOR_VERSION + 1) > asked.minor
    ]
    return ("forbidden sysctls", ", ".join(found)) if found else None


def _host_process(asked: CheckInput) -> Told | None:
    setters = _setters(
        asked, lambda context: bool((context.get("windowsOptions") or {}).get("hostProcess"))
    )
    detail = "must not set securityContext.windowsOptions.hostProcess=true"
    return ("hostProcess", f"{setters} {detail}") if setters else None


# --- restricted


def _escalation(asked: CheckInput) -> Told | None:
    contexts = {each.name: _context(each) for each in asked.containers}
    names = [
        name
        for name, context in contexts.items()
        if context.get("allowPrivilegeEscalation") is not False
    ]
    if not names or asked.is_for_windows:
        return None
    detail = "must set securityContext.allowPrivilegeEscalation=false"
    return "allowPrivilegeEscalation != false", f"{_named('container', names)} {detail}"


def _all_dropped(asked: CheckInput) -> Told | None:
    if asked.is_for_windows:
        return None
    found: list[str] = []
    keeping = [
        each.name
        for each in asked.containers
        if "ALL" not in ((_context(each).get("capabilities") or {}).get("drop") or ())
    ]
    if keeping:
        detail = 'must set securityContext.capabilities.drop=["ALL"]'
        found.append(f"{_named('container', keeping)} {detail}")
    names, added = _added(asked, ("NET_BIND_SERVICE",))
    if names:
        detail = f"must not include {_quoted(added)} in securityContext.capabilities.add"
        found.append(f"{_named('container', names)} {detail}")
    return ("unrestricted capabilities", "; ".join(found)) if found else None


def _volume_types(asked: CheckInput) -> Told | None:
    found: dict[str, str] = {}
    for each in _volumes(asked):
        sort = next((key for key in each if key != "name"), "emptyDir")
        if sort not in VOLUMES:
            found[str(each.get("name"))] = sort
    if not found:
        return None
    uses = "use" if len(found) > 1 else "uses"
    types = _named("restricted volume type", sorted(set(found.values())))
    return "restricted volume types", f"{_named('volume', list(found))} {uses} {types}"


def _root(asked: CheckInput) -> Told | None:
    if asked.has_own_users:
        return None
    setters = _setters(asked, lambda context: context.get("runAsNonRoot") is False)
    reason = "runAsNonRoot != true"
    if setters:
        return reason, f"{setters} must not set securityContext.runAsNonRoot=false"
    silent = _silent(asked, "runAsNonRoot")
    detail = "must set securityContext.runAsNonRoot=true"
    return (reason, f"pod or {_named('container', silent)} {detail}") if silent else None


def _silent(asked: CheckInput, field: str) -> list[str]:
    """Return the containers for which neither they nor the pod say something."""
    if _context(asked.spec).get(field) is not None:
        return []
    return [each.name for each in asked.containers if _context(each).get(field) is None]


def _user_zero(asked: CheckInput) -> Told | None:
    if asked.has_own_users:
        return None
    setters = _setters(asked, lambda context: context.get("runAsUser") == 0)
    return ("runAsUser=0", f"{setters} must not set runAsUser=0") if setters else None


def _seccomp_set(asked: CheckInput) -> Told | None:
    silent = _silent(asked, "seccompProfile")
    wrong = _seccomp(asked)
    if wrong is not None or not silent or asked.is_for_windows:
        return wrong
    detail = 'must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"'
    return "seccompProfile", f"pod or {_named('container', silent)} {detail}"


Check = Callable[[CheckInput], Told | None]

_BASELINE: dict[Check, int] = {
    _apparmor: 0,
    _capabilities: 0,
    _host_namespaces: 0,
    _host_paths: 0,
    _host_ports: 0,
    _host_probes: 34,
    _privileged: 0,
    _proc_mount: 0,
    _selinux: 0,
    _seccomp: 19,
    _sysctls: 0,
    _host_process: 0,
}
"""Check to the minor version that brought it, in the order in which they are told."""
_RESTRICTED: dict[Check, int] = {
    _escalation: 8,
    _all_dropped: 22,
    _default_proc_mount: 35,
    _volume_types: 0,
    _root: 0,
    _user_zero: 23,
    _seccomp_set: 19,
}
_STRICTER: dict[Check, Check] = {
    _capabilities: _all_dropped,
    _host_paths: _volume_types,
    _proc_mount: _default_proc_mount,
    _seccomp: _seccomp_set,
}
"""Checks that are not made beside the stricter one of the same thing."""


def find_violations(level: str, asked: CheckInput) -> list[Told]:
    """Return all of a pod's violations of a level."""
    if level == PRIVILEGED:
        return []
    checks = [check for check, since in _BASELINE.items() if since <= asked.minor]
    if level == RESTRICTED:
        strict = [check for check, since in _RESTRICTED.items() if since <= asked.minor]
        checks = [each for each in checks if _STRICTER.get(each) not in strict] + strict
    return [told for told in (check(asked) for check in checks) if told is not None]
