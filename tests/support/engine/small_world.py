"""The smallest world that kubelets and a scheduler can live in.

One API server that is always there unless it is told otherwise, and that answers and notifies
within milliseconds. Real admission judges every write; nothing else is imitated.
"""

from types import SimpleNamespace
from typing import Any

import msgspec

from simulation.containers import exec_commands
from simulation.containers.apps.protocol import NO_NAME, Reply
from simulation.containers.images.catalog import ImageCatalog
from simulation.containers.scripts.host import Invocation
from simulation.kernel.calendar import Calendar
from simulation.kernel.dice import Dice
from simulation.kernel.reasons import Reason
from simulation.kernel.timeline import Timeline
from simulation.kernel.units import SECOND
from simulation.kube.api.registry.dispatch import commit
from simulation.kube.kubelet import kubelet, outages, recovery, timer_handlers
from simulation.kube.kubelet.programs import scripts
from simulation.kube.kubelet.state import Kubelets
from simulation.kube.kubelet.status.node_status import make_initial_node
from simulation.kube.kubelet.volumes import filesystem
from simulation.kube.objects.config import Namespace
from simulation.kube.objects.meta import ObjectMeta, Resources
from simulation.kube.objects.pod import Container, Pod, PodSpec, ResourceRequirements
from simulation.kube.scheduler import scheduler
from simulation.kube.settings import Settings
from simulation.kube.store.events import EventLog, EventLogState
from simulation.kube.store.ledger import Ledger
from simulation.kube.store.store import Change, Store
from simulation.kube.store.view import View
from simulation.kube.store.writes import Committed, Unreachable, Write
from simulation.machines.machine import Machine, Process, finish_boot, switch_off
from simulation.shell.errors import NotSimulatedError
from simulation.shell.host import FILE
from simulation.shell.output import Output
from simulation.shell.streams import Input

BECAUSE = Reason("asked", {"command": "a test"})


class RecordingEventLog(EventLog):
    """An event log that also keeps everything in the order in which it was said."""

    def __init__(self, recorded: list[tuple[str, str, str]]) -> None:
        super().__init__(EventLogState())
        self.event_history = recorded

    def add(
        self, now: int, source: str, host: str, pod: Any, kind: str, reason: str, message: str
    ) -> None:
        self.event_history.append((pod.metadata.name, reason, message))

    def end_series(self, name: str, now: int) -> None:
        series = self.state.series.pop(name, None)
        if series is not None:
            row = (series.row.name, series.row.reason, series.row.message)
            self.event_history += [row] * series.recurrence.occurrences_until(now)[0]


class BareContainer:
    """A container with only the file utilities, because there is no terminal here."""

    def __init__(self, world: SmallWorld, pod: Pod, name: str) -> None:
        run = world.kubelets.run_of(pod)
        self.found = world, world.kubelets.get(pod.spec.node_name), run, run.container(name)

    def read(self, path: str) -> str | None:
        return filesystem.make_exec_context(*self.found).files.get(path)

    def file_type(self, path: str) -> str:
        return "" if self.read(path) is None else FILE

    def execute(self, command: Invocation, stdin: Input) -> Output:
        result = exec_commands.run(filesystem.make_exec_context(*self.found), command.words)
        if result is None:
            raise NotSimulatedError(command.words[0])
        if result.written:
            filesystem.write_files(*self.found, result.written)
            recovery.on_files_written(*self.found, result.written)
        return Output(result.stdout, result.stderr, result.exit_code)


class SmallWorld:
    """Machines worker-1 to worker-n with 2 CPU and 4 GiB, each with a kubelet."""

    def __init__(self, workers: int = 1, seed: int = 1) -> None:
        self.now = 0
        self.timeline = Timeline()
        self.calendar = Calendar(0)
        self.dice = Dice(seed)
        self.images = ImageCatalog(self.dice)
        self.settings = Settings()
        self.store = Store()
        self.ledger = Ledger()
        self.quota: dict[str, int] = {}
        self.event_history: list[tuple[str, str, str]] = []
        self.events = RecordingEventLog(self.event_history)
        self.machines: dict[str, Machine] = {}
        self.cut: list[str] = []
        self.is_reachable = True
        self.links = SimpleNamespace(is_reachable=lambda a, b: a not in self.cut)
        self.api = SimpleNamespace(send=self.send)
        self.watches = SimpleNamespace(
            view=lambda world, name: View(self.store),
            is_connected=lambda name: name not in self.cut,
            add=lambda world, name, machine: SimpleNamespace(server="cp-1"),
            remove=lambda name: None,
        )
        self.kubelets = Kubelets()
        self.scheduler = scheduler.Scheduler()
        self.replies = {**kubelet.REPLIES, **scheduler.REPLIES}
        self.handlers = {**timer_handlers.HANDLERS, **scheduler.HANDLERS}
        self.answers: list[Any] = []
        self.pending: list[Change] = []
        self._put(Namespace(metadata=ObjectMeta(name="default")))
        for number in range(1, workers + 1):
            self.add_worker(f"worker-{number}", f"10.0.0.{number}", f"10.244.{number}.0/24")
        self.pending.clear()

    def lookup_virtual(self, kind: str, key: str, verb: str) -> None:
        """Return nothing: every object lies in the store."""

    def add_worker(self, name: str, address: str, pods: str) -> None:
        zone = "a" if len(self.machines) % 2 == 0 else "b"
        machine = Machine(name=name, zone=zone, address=address, pod_cidr=pods)
        self.machines[name] = machine
        self.kubelets.add(self, name, connected=True)
        self.kubelets.get(name).listed = True
        self._put(make_initial_node(machine, 0, 110))

    def _put(self, obj: Any) -> None:
        result = commit(self, Write("create", obj, BECAUSE), "test", ())
        assert isinstance(result, Committed), result

    def on_commit(self, change: Change) -> None:
        self.pending.append(change)
        self.timeline.at(self.now + 5, "test/heard", "", (change.version,))

    def add_to_ledger(self, key: str, subject: str, /, causes: Any = (), **params: Any) -> int:
        return self.ledger.add(self.now, Reason(key, params), subject, causes)

    def traffic_changed(self, cause: int) -> None:
        """Nobody asks for anything here."""

    def connect_from(self, pod, allow_side_effects=False):
        return lambda call: Reply(error=NO_NAME)

    def on_app_started(self, pod, container):
        pass

    def calls_stale_endpoints(self, process: str) -> bool:
        return False

    def close_ports(self, process: Process) -> None:
        process.ports = ()

    def on_listening_changed(self, pod: str) -> None:
        pass

    def on_container_exited(self, node: str, container: str) -> None:
        """No container has a part in the machine here."""

    def on_usage_increased(self, node: str, owner: str = "") -> None:
        """There is always enough here."""

    def on_container_started(self, node: str, container: str) -> None:
        """No container has a part in the machine here."""

    def is_up(self, name: str) -> bool:
        return name not in self.machines or self.machines[name].is_on

    def send(
        self, world: Any, client: str, machine: str, writes: Any, reply: Any, causes: Any = ()
    ) -> None:
        if machine in self.cut or not self.is_reachable:
            results: tuple[Any, ...] = tuple(Unreachable() for _ in writes)
        else:
            results = tuple(commit(self, write, client, causes) for write in writes)
        self.answers.append((reply, results))
        self.timeline.at(self.now + 4, "test/answer", "", (len(self.answers) - 1,))

    def apply(self, write: Write) -> Any:
        return commit(self, write, "test", ())

    def create(self, *pods: Pod) -> None:
        for pod in pods:
            self._put(pod)

    def delete(self, name: str, grace: int | None = None) -> None:
        pod = self.store.get("Pod", f"default/{name}")
        self.apply(Write("delete", pod, BECAUSE, grace_seconds=grace))

    def pod(self, name: str) -> Any:
        return self.store.get("Pod", f"default/{name}")

    def enter_container(self, pod: Pod, name: str, allow_side_effects: bool) -> BareContainer:
        return BareContainer(self, pod, name)

    def pending_files(self, *container: Any) -> dict[str, str]:
        return scripts.pending_files(self, *container)

    def advance(self, seconds: float) -> None:
        until = self.now + int(seconds * SECOND)
        while (due := self.timeline.next_due()) is not None and due <= until:
            event = self.timeline.pop()
            self.now = event.due
            if event.purpose == "test/heard":
                self._deliver(int(event.data[0]))
            elif event.purpose == "test/answer":
                reply, results = self.answers[int(event.data[0])]
                self.replies[reply.purpose](self, reply.subject, reply.data, results)
            else:
                self.handlers[event.purpose](self, event)
        self.now = until

    def _deliver(self, version: int) -> None:
        changes = [change for change in self.pending if change.version == version]
        self.scheduler.on_watch_events(self, changes)
        for name in sorted(self.machines):
            if name not in self.cut:
                kubelet.on_watch_events(self, name, changes)

    def disconnect(self, name: str) -> None:
        self.cut.append(name)
        kubelet.on_disconnected(self, name)

    def reconnect(self, name: str) -> None:
        self.cut.remove(name)
        kubelet.on_relist(self, name)
        kubelet.on_connected(self, name)

    def power_off(self, name: str) -> None:
        outages.on_power_off(self, name)
        switch_off(self.machines[name], self.now)

    def power_on(self, name: str) -> None:
        finish_boot(self.machines[name], self.now)
        outages.on_boot(self, name)

    def event_messages(self, reason: str) -> list[str]:
        """Return every message of a reason so far, as often as it was said."""
        messages = [message for _, what, message in self.event_history if what == reason]
        for each in self.events.state.series.values():
            if each.row.reason == reason:
                messages += [each.row.message] * each.recurrence.occurrences_until(self.now)[0]
        return messages


def a_pod(name: str, on: str = "worker-1", image: str = "nginx:1.27", **changes: Any) -> Pod:
    """Return a pod of one container; `container_` in front of a name changes the container."""
    for_container = {
        key.removeprefix("container_"): changes.pop(key)
        for key in list(changes)
        if key.startswith("container_")
    }
    requests = Resources(cpu=changes.pop("cpu", None), memory=changes.pop("memory", None))
    container = Container(
        name="main", image=image, resources=ResourceRequirements(requests=requests)
    )
    container = msgspec.structs.replace(container, **for_container)
    labels = changes.pop("labels", {})
    return Pod(
        metadata=ObjectMeta(name=name, namespace="default", labels=labels),
        spec=PodSpec(containers=(container,), node_name=on, **changes),
    )


def state_of(world: SmallWorld, name: str) -> str:
    status = world.pod(name).status.container_statuses[0]
    if status.state.waiting is not None:
        return status.state.waiting.reason
    if status.state.terminated is not None:
        return status.state.terminated.reason
    return "Running"
