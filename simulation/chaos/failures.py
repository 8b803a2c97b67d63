"""Lists the failure scenarios that apply to a lab. Each scenario is a script of ordinary commands."""

from collections import Counter
from collections.abc import Callable, Iterator
from shlex import quote

from simulation.chaos import limits
from simulation.chaos.apps import find_workload, pods_of
from simulation.chaos.blame import list_voters
from simulation.chaos.light_traffic import SURGE_FACTOR
from simulation.chaos.report import (
    CONTROL_PLANE,
    DRAIN,
    NODE,
    ROLLOUT,
    TRAFFIC,
    ZONE,
    Failure,
    Plan,
    Rules,
    reason,
)
from simulation.kube.objects.node import Node
from simulation.kube.objects.workload import DaemonSet, Deployment, StatefulSet
from simulation.kube.world import World
from simulation.lab.limits import LOAD_MAX_RPS
from simulation.machines.machine import WORKER

RECOVERY = "wait 10m"
"""Long enough for pods to be evicted from a dead node and replaced."""
DRAIN_FLAGS = "--ignore-daemonsets --delete-emptydir-data --force --timeout=10m"


def list_failures(world: World, plan: Plan, rules: Rules, steady: list[str]) -> list[Failure]:
    """Return the failures that the rules request, and record any skipped ones in the plan.

    steady: routes to exclude from the traffic surge.
    """
    planner = _Planner(world, plan, rules)
    listers: dict[str, Callable[[], Iterator[Failure]]] = {
        NODE: planner.nodes,
        ZONE: planner.zones,
        DRAIN: planner.drain,
        ROLLOUT: planner.rollouts,
        TRAFFIC: lambda: planner.traffic(steady),
        CONTROL_PLANE: planner.control_plane,
    }
    return [each for kind, lister in listers.items() if kind in rules.kinds for each in lister()]


def script_failure(script: str, kind: str, target: str, commands: list[str]) -> Failure:
    """Return a failure that an author wrote. Its target is the node, the zone or the Deployment that it hits."""
    subject = {NODE: "node", ZONE: "zone", ROLLOUT: "app"}.get(kind)
    title = reason(
        f"title-{'rush' if kind == TRAFFIC else kind}", **({subject: target} if subject else {})
    )
    # A trial finds the app that holds up a rollout by this ID.
    id = f"rollout/default/Deployment/{target}" if kind == ROLLOUT else f"{script}/{target}"
    return Failure(id, kind, title, tuple(commands), script)


def load_command(route: str, rps: int, is_guessed: bool = False) -> str:
    """Return the command that sets a route's traffic. The app may not have the page that a guess asks for."""
    command = f"load {min(rps, LOAD_MAX_RPS)}/s {quote(f'http://{route}')}"
    return f"{command} --allow-404" if is_guessed else command


def rate_command(world: World, route: str, rps: int) -> str:
    """Return the command that changes a route's rate, but not whether its 404s count as served."""
    current = world.traffic.state.routes.get(route)
    return load_command(route, rps, current is not None and current.allows_404)


class _Planner:
    def __init__(self, world: World, plan: Plan, rules: Rules) -> None:
        self._world, self._apps = world, [each for each in plan.apps if not each.broken]
        self._notes, self._untested, self._is_limited = plan.notes, plan.untested, rules.is_limited
        self._running = [each for each in world.machines.values() if each.is_on]
        self._reboots = rules.reboots

    def _sample[T](self, items: list[T], limit: int, note: str) -> list[T]:
        if len(items) > limit:
            self._notes.append(reason(note, tested=limit, total=len(items)))
        return items[:limit]

    def _workers(self) -> list[str]:
        """Return the running workers. If there are too many, keep those that run the largest share of any app."""
        shares: Counter[str] = Counter()
        for app in self._apps:
            nodes = Counter(each.spec.node_name for each in pods_of(self._world, app.key))
            total = nodes.total()
            shares |= Counter({name: count * 1_000_000 // total for name, count in nodes.items()})
        names = sorted(each.name for each in self._running if each.role == WORKER)
        names.sort(key=lambda name: -shares[name])
        sample = self._sample(names, limits.CHAOS_NODES_MAX, "sampled-nodes")
        return sorted(sample, key=lambda name: (len(name), name))

    def nodes(self) -> Iterator[Failure]:
        for name in self._workers():
            title = reason("title-node", node=name)
            yield Failure(f"node/{name}", NODE, title, (f"power-off {name}", RECOVERY))

    def zones(self) -> Iterator[Failure]:
        zones = sorted({each.zone for each in self._running if each.zone})
        if len(zones) < 2:
            self._notes.append(reason("one-zone"))
            return
        for zone in self._sample(zones, limits.CHAOS_NODES_MAX, "sampled-zones"):
            commands = (f"power-off {quote(f'zone/{zone}')}", RECOVERY)
            yield Failure(f"zone/{zone}", ZONE, reason("title-zone", zone=zone), commands)

    def drain(self) -> Iterator[Failure]:
        commands = []
        for name in self._workers():
            if node := self._world.store.get(Node, name):
                reboot = [f"reboot {name}"] if self._reboots else []
                commands += [f"kubectl drain {name} {DRAIN_FLAGS}", *reboot, "wait 30s"]
                if not node.spec.unschedulable:
                    commands.append(f"kubectl uncordon {name}")
        if commands:
            yield Failure(DRAIN, DRAIN, reason("title-drain"), (*commands, "wait 5m"))

    def rollouts(self) -> Iterator[Failure]:
        """Yield a rolling restart for each app that can have one. Paused and OnDelete workloads only get a note."""
        apps = self._apps[: limits.CHAOS_ROLLOUTS_MAX] if self._is_limited else self._apps
        if len(apps) < len(self._apps):
            self._untested.append(
                reason("sampled-rollouts", tested=len(apps), total=len(self._apps))
            )
        for app in apps:
            workload = find_workload(self._world, app.key)
            obj = workload and workload.obj
            if not workload or not isinstance(obj, DaemonSet | Deployment | StatefulSet):
                continue
            if not isinstance(obj, Deployment) and obj.spec.update_strategy.type == "OnDelete":
                self._notes.append(reason("on-delete", app=app.name))
                continue
            if isinstance(obj, Deployment) and obj.spec.paused:
                destination = self._notes if ROLLOUT in app.accepts else self._untested
                destination.append(reason("paused", app=app.name))
                continue
            target = f"{workload.kind.lower()}/{workload.name}"
            if workload.namespace != "default":
                target += f" -n {workload.namespace}"
            commands = (
                f"kubectl rollout restart {target}",
                f"kubectl rollout status {target} --timeout=55m",
                "wait 2m",
            )
            title = reason("title-rollout", app=app.name)
            yield Failure(f"rollout/{app.key}", ROLLOUT, title, commands)

    def traffic(self, steady: list[str]) -> Iterator[Failure]:
        routes = self._world.traffic.state.routes
        commands = [
            rate_command(self._world, name, routes[name].rps * SURGE_FACTOR)
            + " --ramp=5m"
            + (" --keep" if routes[name].keep_alive else "")
            for name in dict.fromkeys(name for app in self._apps for name in app.routes)
            if name not in steady
        ]
        if steady:
            self._notes.append(reason("steady-routes", routes=", ".join(steady)))
        if commands:
            yield Failure(TRAFFIC, TRAFFIC, reason("title-traffic"), (*commands, RECOVERY))
        elif not steady:
            self._notes.append(reason("no-traffic"))

    def control_plane(self) -> Iterator[Failure]:
        consensus = self._world.consensus
        leader, voters = consensus.leader(), list_voters(self._world)
        running = sorted(filter(consensus.is_running, voters), key=lambda name: name != leader)
        breaks_quorum = running[: len(running) - len(voters) // 2]
        cases = {"leader": [leader]} if len(breaks_quorum) > 1 else {}
        for case, names in (cases | {"quorum": breaks_quorum}).items():
            commands = (*(f"power-off {name}" for name in names), "wait 2m")
            title = reason(f"title-{case}")
            yield Failure(f"{CONTROL_PLANE}/{case}", CONTROL_PLANE, title, commands)
