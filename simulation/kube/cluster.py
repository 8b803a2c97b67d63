"""Base cluster context: clock, randomness, machines, network links and stored API state.

Each package has a class like this one that adds its own components (`etcd/cluster.py`, `api/cluster.py` and
so on), so a function's signature shows what it may use. A component that others in its package depend on
declares its own dependencies in its own file. `World` combines them all.

The abstract methods in these classes are notifications: a component reports a change, and `World` routes it
to the components that are affected.
"""

from abc import abstractmethod

from simulation.kernel.reasons import Reason
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.settings import Settings
from simulation.kube.store.events import EventLog
from simulation.kube.store.ledger import Ledger
from simulation.kube.store.store import Change, Store
from simulation.machines.machine import CONTROL_PLANE, ON, WORKER
from simulation.machines.room import Room


class Cluster(Room):
    """Reality and belief, without any process that acts upon them."""

    settings: Settings
    store: Store
    ledger: Ledger
    events: EventLog
    quota: dict[str, int]
    last_fault: int
    """The number of the latest act upon reality in the ledger."""
    _control_plane: list[str] | None = None

    def is_up(self, name: str) -> bool:
        """Tell whether a machine runs programs; places that are no machine always do."""
        machine = self.machines.get(name)
        return machine is None or machine.power == ON

    def runs(self, node: str, process: str) -> bool:
        """Tell whether a process that belongs to a machine runs there."""
        machine = self.machines.get(node)
        return machine is not None and machine.is_on and process not in machine.stopped

    def control_plane(self) -> list[str]:
        """Return the names of the control plane machines."""
        if self._control_plane is None:
            named = sorted(self.machines.items())
            self._control_plane = [name for name, each in named if each.role == CONTROL_PLANE]
        return self._control_plane

    def workers(self) -> list[str]:
        """Return the names of the workers."""
        return sorted(n for n, each in self.machines.items() if each.role == WORKER)

    def machines_changed(self) -> None:
        """A machine was plugged in or taken away."""
        self._control_plane = None

    def story(
        self, key: str, subject: str, /, causes: tuple[int, ...] = (), **params: str | int
    ) -> int:
        """Write down in the ledger that something happened, and return its number."""
        return self.ledger.add(self.now, Reason(key, params), subject, causes)

    @abstractmethod
    def unstored(self, kind: str, key: str, verb: str) -> AnyObject | None:
        """Return an object that is there without lying in the store, if a verb can change it."""

    @abstractmethod
    def committed(self, change: Change) -> None:
        """The store has a new change."""
