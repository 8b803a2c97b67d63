"""Commands that set external load and external metrics."""

import re
from typing import Literal, Self

from simulation.kernel.messages import message
from simulation.kernel.reasons import Refused
from simulation.kernel.units import SECOND
from simulation.kube.faults.declaration import BAD, INFO, FaultDeclaration, FaultEvent
from simulation.kube.network.dns import public_hosts
from simulation.kube.rules.ingress_class import LOAD_BALANCER_ADDRESS, SERVICE_ADDRESSES
from simulation.kube.world import World
from simulation.kubectl.cli.durations import parse_duration
from simulation.lab.commands.base import Fault
from simulation.lab.limits import LOAD_MAX_RPS, LOAD_SECONDS_MAX, METRICS_MAX
from simulation.shell.errors import CommandError
from simulation.terminal.programs.urls import parse_url

RATE = re.compile(r"([0-9]{1,9})(/s)?")
SHAPES = ("--ramp", "--spike", "--wave")
SLIDER_WINDOW = 2 * SECOND
"""Load changes within this time of each other count as one drag of the slider."""


class Load(Fault, frozen=True, tag="load", omit_defaults=True):
    route: str
    rps: int
    shape: Literal["", "ramp", "spike", "wave"] = ""
    over_s: int = 0
    """The duration of a ramp or a spike, or the period of a wave."""
    keeps: bool = False
    """Whether clients keep their connections open, which pins each client to one pod."""
    allows_404: bool = False

    declaration = FaultDeclaration(
        usage="load 500/s http://shop.local/ [--ramp=5m|--spike=5m|--wave=5m] [--keep] [--allow-404]",
        group="traffic",
        description="Set the rate of user requests: immediately, gradually (--ramp), temporarily (--spike) or up and down (--wave). --keep uses WebSocket-style connections, which stay with one pod. Ordinary HTTP keep-alive doesn't pin a pod behind an Ingress. --allow-404 counts an app's 404 as served, for a path that you've only guessed.",
        stories={
            "load-set": FaultEvent(
                "Traffic to {route} changed from {old} to {rps} requests per second",
                INFO,
                notable=False,
            ),
            "load-changes": FaultEvent(
                "Traffic to {route} started shifting from {old} to {rps} requests per second",
                INFO,
                notable=False,
            ),
            "load-unled": FaultEvent(
                "No Ingress rule matches {route}, so those requests get a 404", BAD, notable=False
            ),
        },
        refusals={
            "load-too-large": "A lab can handle up to {limit} requests per second, so {rps} is too many",
            "load-time-out-of-range": "A traffic change must last between 1 and {limit} s",
        },
        labs=("kubernetes", "docker"),
    )

    @classmethod
    def from_words(cls, usage: str, words: list[str]) -> Self:
        """Parse the rate and the URL in either order, and a shape with its duration."""
        names = []
        shape, duration_s = "", 0
        switches = set()
        words = list(words)
        while words:
            word, equals, time = words.pop(0).partition("=")
            if word in SHAPES and (equals or words) and not shape:
                time = time if equals else words.pop(0)
                shape, duration_s = word.removeprefix("--"), parse_duration(time, word) // SECOND
            elif word in ("--keep", "--allow-404"):
                switches.add(word)
            elif word.startswith("-"):
                raise CommandError(
                    message("unexpected-option", command="load", option=word, usage=usage), 2
                )
            else:
                names.append(f"{word}{equals}{time}")
        if len(names) != 2:
            raise CommandError(message("wrong-arguments", command="load", usage=usage), 2)
        rate, route = names if RATE.fullmatch(names[0]) else names[::-1]
        match = RATE.fullmatch(rate)
        if match is None:
            raise CommandError(
                message("invalid-rate", text=route, example="load 500/s http://shop.local/"), 2
            )
        url = parse_url(route)
        port = f":{url.port}" if url.host in SERVICE_ADDRESSES and url.port != 80 else ""
        return cls(
            url.host + port + url.path + url.query,
            int(match[1]),
            shape,  # type: ignore[arg-type]
            duration_s,
            "--keep" in switches,
            "--allow-404" in switches,
        )

    def to_words(self) -> list[str]:
        """Return the rate, the URL and the options."""
        words = [f"{self.rps}/s", f"http://{self.route}"]
        if self.shape:
            words.append(f"--{self.shape}={self.over_s}s")
        if self.keeps:
            words.append("--keep")
        if self.allows_404:
            words.append("--allow-404")
        return words

    def run(self, world: World, id: str, actor: str) -> None:
        if not 0 <= self.rps <= LOAD_MAX_RPS:
            raise Refused("load-too-large", rps=self.rps, limit=LOAD_MAX_RPS)
        if self.shape and not 1 <= self.over_s <= LOAD_SECONDS_MAX:
            raise Refused("load-time-out-of-range", limit=LOAD_SECONDS_MAX)
        # Record the change first, so that its effects can name it as their cause.
        self._record_change(world)
        world.set_load(self.route, self.rps, self.shape, self.over_s * SECOND, self.keeps)
        world.traffic.state.routes[self.route].allows_404 = self.allows_404
        if self.rps and not world.traffic.is_routed(world, self.route):
            world.add_to_ledger("load-unled", f"Route/{self.route}", route=self.route)

    def _record_change(self, world: World) -> None:
        """Add the old and new request rates to the story."""
        old, subject = world.traffic.requested_rps(self.route), f"Route/{self.route}"
        if self.rps == old and not self.shape:
            return
        key = "load-changes" if self.shape else "load-set"
        for entry in reversed(world.ledger.entries.values()):
            if entry.at < world.now - SLIDER_WINDOW:
                break
            if entry.subject == subject and entry.reason.key == "load-set":
                # The slider is still moving, so report the rate from before the drag.
                old = int(entry.reason.params["old"])
                break
        world.add_to_ledger(key, subject, route=self.route, rps=self.rps, old=old)


class PointDns(Fault, frozen=True, tag="point-dns"):
    host: str
    gateway: str
    """NAME, NAMESPACE/NAME or a load balancer's IP address."""

    declaration = FaultDeclaration(
        usage="point-dns HOST GATEWAY",
        group="traffic",
        description="Point a host name at a Gateway's address. Clients follow after 5 s. GATEWAY is NAME, NAMESPACE/NAME or a load balancer's IP address, such as 203.0.113.10 for the ingress controller.",
        stories={
            "host-pointed": FaultEvent(
                "The DNS record for {host} now points at {address}, and clients will follow in {ttl} s",
                INFO,
            ),
        },
        refusals={
            "gateway-without-address": "The Gateway {gateway} has no address yet; check its conditions with kubectl describe",
            "host-invalid": "{host} isn’t a public host name; use one such as shop.local",
            "too-many-hosts": "A lab can have DNS records for up to {limit} host names",
        },
    )

    def run(self, world: World, id: str, actor: str) -> None:
        host = self.host.lower()
        if not public_hosts.is_public_host(host):
            raise Refused("host-invalid", host=self.host)
        public_hosts.set_dns_record(world, host, self._address(world))

    def _address(self, world: World) -> str:
        if self.gateway in (LOAD_BALANCER_ADDRESS, *SERVICE_ADDRESSES):
            return self.gateway
        address = public_hosts.find_gateway_address(world, self.gateway)
        if not address:
            key = public_hosts.gateway_key(self.gateway)
            raise Refused("gateway-without-address", gateway=key)
        return address


class Metric(Fault, frozen=True, tag="metric"):
    name: str
    value: int
    """In thousandths."""

    declaration = FaultDeclaration(
        usage="metric queue_messages_ready 90",
        group="traffic",
        description="Set an external metric that an autoscaler can follow.",
        refusals={"too-many-metrics": "A lab can have up to {limit} external metrics"},
    )

    def run(self, world: World, id: str, actor: str) -> None:
        numbers = world.traffic.state.external_metrics
        if self.name not in numbers and len(numbers) >= METRICS_MAX:
            raise Refused("too-many-metrics", limit=METRICS_MAX)
        numbers[self.name] = self.value
