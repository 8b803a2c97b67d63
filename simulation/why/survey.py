"""The first pass over a story's history, which collects everything that its action caused."""

from collections.abc import Callable

from simulation.chaos.apps import workloads_by_service
from simulation.kernel.units import Instant
from simulation.kube.etcd.views import MessageRow
from simulation.kube.faults.lost_nodes import find_lost_nodes
from simulation.kube.network.traffic.failures import LOADS
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.pods import is_active, is_ready
from simulation.kube.store.ledger import Entry, Ledger
from simulation.kube.store.store import Change
from simulation.projection.frame import FrameFolder
from simulation.projection.rows import owner_of
from simulation.terminal.effects import Effects
from simulation.trace.history import History, Playback
from simulation.why.subject import AUTOSCALES, Subject


def short_name(key: str) -> str:
    """Return an object's name without its kind or namespace."""
    return key.rpartition("/")[2]


class Survey:
    """One action, its effects, and the app that suffered most from them."""

    def __init__(self, history: History, subject: Subject, now: Instant) -> None:
        self.outage, self.service, self.app = subject.outage, subject.service, subject.app
        self.end = (self.outage and self.outage.end) or now
        self.ledger = Ledger()
        """Unlike the lab's own ledger, it forgets nothing."""
        self.apps: dict[str, str] = {}
        """The app of every pod that existed during the story, by the pod's subject."""
        self.ballots: dict[int, MessageRow] = {}
        self._playback = Playback(history, self._collect)
        self._world = self._playback.lab.world
        self._world.observers.append(self._note_change)
        for pod in self._world.store.list(Pod):
            self._note_pod(pod)
        hosts = {each.id: self._play_action(each) for each in subject.actions}
        self._playback.play_to(self.end)
        self.action = next(
            (each for each in subject.actions if self._hits_app(each, hosts[each.id])),
            subject.actions[0],
        )
        self.nodes, self.effects = self._nodes_of(self.action), self._effects_of(self.action)
        self.hosts = hosts[self.action.id].get(self.app, [])
        """The node of each of the app's ready pods, just before the action."""

    def first(self, *keys: str, where: Callable[[Entry], bool] = lambda _: True) -> Entry | None:
        """Return the earliest effect whose key starts with one of these."""
        return next((e for e in self.effects if e.reason.key.startswith(keys) and where(e)), None)

    def is_about_app(self, entry: Entry) -> bool:
        """Return whether an entry is about the story's app. Without one, any of the user's apps counts."""
        if entry.subject in self.apps:
            app = self.apps[entry.subject]
            return app == self.app if self.app else app.partition("/")[0] not in SYSTEM_NAMESPACES
        names = {entry.reason.params.get(e) for e in ("deployment", "target", "service", "name")}
        return not names.isdisjoint({short_name(self.app), short_name(self.service)})

    def _play_action(self, action: Entry) -> dict[str, list[str]]:
        """Play up to an action, and return where each app's pods were."""
        world, hosts = self._world, dict[str, list[str]]()
        self._playback.play_to(action.at, before_commands=True)
        for pod in world.store.list(Pod):
            if is_ready(pod) and is_active(pod):
                hosts.setdefault(self.apps[f"Pod/{key_of(pod)}"], []).append(pod.spec.node_name)
        selected = workloads_by_service(world).get(self.service, [])
        self.app = self.app or (selected[0].key if selected else "")
        lab = self._playback.play_to(action.at)
        # The app that customers call may only fail because of one that it depends on.
        if find_lost_nodes(world) and not self._hits_app(action, hosts):
            harm = FrameFolder(lab).snapshot().get("harm", {}).get("node")
            routes = world.traffic.state.routes
            if harm and any(routes[name].service == self.service for name in harm["failed"]):
                self.app = self.app if self.app in harm["apps"] else harm["apps"][0]
        return hosts

    def _nodes_of(self, action: Entry) -> list[str]:
        machines = self._world.machines.values()
        return [
            e.name for e in machines if action.subject in (f"Machine/{e.name}", f"Zone/{e.zone}")
        ]

    def _hits_app(self, action: Entry, hosts: dict[str, list[str]]) -> bool:
        if nodes := self._nodes_of(action):
            return not set(nodes).isdisjoint(hosts.get(self.app, ()))
        route = self._world.traffic.state.routes.get(str(action.reason.params.get("route")))
        if route is not None:
            return route.service == self.service
        return any(map(self.is_about_app, self._effects_of(action)))

    def _effects_of(self, action: Entry) -> list[Entry]:
        effects, is_load = Effects(action), action.reason.key in LOADS
        for entry in self.ledger.since(action.id):
            if is_load and entry.reason.key.startswith(AUTOSCALES):
                effects.entries[entry.id] = entry
            else:
                effects.extend([entry])
        return list(effects.entries.values())[1:]

    def _collect(self) -> None:
        entries = self.ledger.entries
        entries |= {e.id: e for e in self._world.ledger.since(next(reversed(entries), 0))}
        messages = self._world.consensus.messages_since(next(reversed(self.ballots), 0))
        self.ballots |= {each[0]: each for each in messages if "vote" in each[3]}

    def _note_change(self, change: Change) -> None:
        if change.old is None and isinstance(change.new, Pod):
            self._note_pod(change.new)

    def _note_pod(self, pod: Pod) -> None:
        key = key_of(pod)
        self.apps[f"Pod/{key}"] = owner_of(self._world, pod) or key.replace("/", "/Pod/")
