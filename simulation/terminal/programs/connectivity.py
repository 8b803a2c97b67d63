"""Connectivity tools in a container: `nc -z`, `ping`, `telnet` and `ip`."""

import re
from collections.abc import Callable, Sequence
from functools import partial
from ipaddress import IPv4Interface
from typing import NamedTuple

from msgspec.structs import replace

from simulation.containers.apps.protocol import TCP
from simulation.kube.network.hops import (
    EMPTY_REPLY,
    NO_RESPONSE,
    NO_TLS,
    REFUSED,
    UNRESOLVED_HOST,
    Request,
    Trace,
)
from simulation.kube.network.proxy_cache import get_service_map
from simulation.kube.network.trace import trace_from_pod
from simulation.kube.objects.field_errors import PORT_MAX
from simulation.kube.objects.pod import Pod
from simulation.kube.world import World
from simulation.machines.machine import process_pod_ip
from simulation.shell.errors import not_simulated_error
from simulation.shell.integers import is_unsigned_int
from simulation.shell.output import Output
from simulation.terminal.limits import PINGS_MAX
from simulation.terminal.programs.port_notes import port_note

DISCARD = 9
"""A port at which nobody listens: who refuses there is alive."""
ANSWERED = (EMPTY_REPLY, NO_TLS)
"""What goes wrong after a connection was made."""
Dial = Callable[[str, int], Trace]
"""Opens a TCP connection to a host and port."""


def actual_pod_ip(world: World, pod: Pod) -> str:
    """Return a pod's real IP address, as its processes see it."""
    return process_pod_ip(world.machines[pod.spec.node_name], pod.metadata.uid)


def _no_port(program: str, port: str) -> Output | None:
    """Return what BusyBox says of a number that is no port (bb_lookup_port), None if it is one."""
    if is_unsigned_int(port) and int(port) <= PORT_MAX:
        return None
    return Output("", f"{program}: bad port '{port}'\n", 1)


def nc(dial: Dial, words: list[str]) -> Output:
    """Try whether somebody listens, as BusyBox does it: nc -zv HOST PORT."""
    flags = "".join(word[1:] for word in words[1:] if word.startswith("-"))
    plain = [word for word in words[1:] if not word.startswith("-")]
    if "w" in flags and len(plain) > 2:
        # What follows -w is how long it waits.
        plain = plain[1:] if plain[0].isdecimal() else plain
    if "z" not in flags or len(plain) != 2 or not plain[1].isdecimal():
        raise not_simulated_error(" ".join(words), "nc -zv HOST PORT")
    host, port = plain
    if refused := _no_port("nc", port):
        return refused
    done = dial(host, int(port))
    if done.trouble == UNRESOLVED_HOST and not done.code:
        return Output("", f"nc: bad address '{host}'\n", 1, took_ms=done.duration_ms)
    where = f"{host} ({done.address or host}:{port})"
    if done.code or done.trouble in ANSWERED:
        return Output("", f"{where} open\n" if "v" in flags else "", 0, took_ms=done.duration_ms)
    return Output("", f"nc: {where}: {_why(done)}\n", 1, took_ms=done.duration_ms)


def _why(done: Trace) -> str:
    return "Connection refused" if done.trouble == REFUSED else "Connection timed out"


def telnet(dial: Dial, words: list[str]) -> Output:
    """Open a connection and end it, since nobody types into it."""
    plain = [word for word in words[1:] if not word.startswith("-")]
    host, port = (*plain, "23")[:2] if plain else ("", "")
    if not port.isdecimal():
        raise not_simulated_error(" ".join(words), "telnet HOST PORT")
    if refused := _no_port("telnet", port):
        return refused
    done = dial(host, int(port))
    if done.trouble == UNRESOLVED_HOST and not done.code:
        return Output("", f"telnet: bad address '{host}'\n", 1, took_ms=done.duration_ms)
    if done.code or done.trouble in ANSWERED:
        return Output(f"Connected to {host}\nConnection closed by foreign host\n", "", 1)
    text = f"telnet: can't connect to remote host ({done.address or host}): {_why(done)}\n"
    return Output("", text, 1, took_ms=done.duration_ms)


def ping(dial: Dial, words: list[str], ttl: int = 62) -> Output:
    """Run `ping -c COUNT HOST`. A host is alive if it accepts or refuses a connection."""
    count = re.search(r" -c ?([0-9]{1,9})\b", " ".join(words))
    plain = re.sub(r" -[cwWis] ?[0-9.]+", "", " ".join(words)).split()[1:]
    names = [each for each in plain if not each.startswith("-")]
    if count is None or len(names) != 1:
        raise not_simulated_error(" ".join(words), "ping -c 3 HOST")
    host, sent = names[0], min(int(count[1]), PINGS_MAX)
    done = dial(host, DISCARD)
    if done.trouble == UNRESOLVED_HOST and not done.code:
        return Output("", f"ping: bad address '{host}'\n", 1, took_ms=done.duration_ms)
    address = done.address or host
    is_alive = done.trouble != NO_RESPONSE
    lines = [f"PING {host} ({address}): 56 data bytes"]
    if is_alive:
        lines += [f"64 bytes from {address}: seq={n} ttl={ttl} time=0.5 ms" for n in range(sent)]
    received, lost = (sent, 0) if is_alive else (0, 100)
    lines += [
        f"\n--- {host} ping statistics ---",
        f"{sent} packets transmitted, {received} packets received, {lost}% packet loss",
    ]
    if is_alive:
        lines.append("round-trip min/avg/max = 0.5/0.5/0.5 ms")
    return Output("\n".join(lines) + "\n", "", int(not is_alive))


class Interface(NamedTuple):
    """A container's network interface."""

    address: IPv4Interface
    mac_address: str


def ip(interfaces: Sequence[Interface], words: list[str]) -> Output:
    """Run `ip addr` or `ip route`."""
    asked = next((word for word in words[1:] if not word.startswith("-")), "")
    is_change = not {"add", "del", "delete", "flush"}.isdisjoint(words)
    if is_change or not asked or not ("route".startswith(asked) or "address".startswith(asked)):
        raise not_simulated_error(" ".join(words), "ip addr, ip route")
    if "route".startswith(asked):
        default = [f"default via {each.address.network[1]} dev eth0 \n" for each in interfaces[:1]]
        direct = (
            f"{each.address.network} dev eth{number} scope link  src {each.address.ip} \n"
            for number, each in enumerate(interfaces)
        )
        return Output("".join((*default, *direct)))
    lasts = "       valid_lft forever preferred_lft forever\n"
    devices = {
        "lo": "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN qlen 1000\n"
        "    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00\n"
        f"    inet 127.0.0.1/8 scope host lo\n{lasts}"
    }
    for number, (address, mac_address) in enumerate(interfaces):
        name = f"eth{number}"
        devices[name] = (
            f"{number + 2}: {name}@if{number + 3}: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP \n"
            f"    link/ether {mac_address} brd ff:ff:ff:ff:ff:ff\n"
            f"    inet {address} brd {address.network.broadcast_address} scope global {name}\n{lasts}"
        )
    return Output("".join([devices[name] for name in devices if name in words] or devices.values()))


def _ip_in_pod(world: World, pod: Pod, words: list[str]) -> Output:
    address = actual_pod_ip(world, pod)
    if pod.spec.host_network or not address:
        raise not_simulated_error(" ".join(words), "ip addr, ip route")
    interface = IPv4Interface(f"{address}/24")
    return ip([Interface(interface, f"0a:58:{interface.packed.hex(':')}")], words)


def _dial_from(world: World, pod: Pod) -> Dial:
    return lambda host, port: trace_from_pod(world, pod, Request(host, port=port, app_protocol=TCP))


def _connect_from_pod(
    program: Callable[[Dial, list[str]], Output], world: World, pod: Pod, words: list[str]
) -> Output:
    notes: list[str] = []

    def dial(host: str, port: int) -> Trace:
        done = _dial_from(world, pod)(host, port)
        notes.append(port_note(world, done))
        return done

    output = program(dial, words)
    return replace(output, stderr=output.stderr + "".join(notes))


def _ping_from_pod(world: World, pod: Pod, words: list[str]) -> Output:
    def dial(host: str, port: int) -> Trace:
        done = _dial_from(world, pod)(host, port)
        # A Service's address responds only on the Service's ports.
        is_service = get_service_map(world, pod.spec.node_name).at(done.address or host) is not None
        return replace(done, trouble=NO_RESPONSE) if is_service else done

    return ping(dial, words)


PROGRAMS: dict[str, Callable[[World, Pod, list[str]], Output]] = {
    "ip": _ip_in_pod,
    "nc": partial(_connect_from_pod, nc),
    "ping": _ping_from_pod,
    "telnet": partial(_connect_from_pod, telnet),
}
