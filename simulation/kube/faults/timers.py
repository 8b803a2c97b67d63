"""Timer handlers of all faults, collected from the `HANDLERS` of every module in this package."""

from collections.abc import Callable
from importlib import import_module
from pkgutil import iter_modules

from simulation.kernel.timeline import Event
from simulation.kube import faults
from simulation.kube.faults.cluster import FaultsCluster

FAULT_HANDLERS: dict[str, Callable[[FaultsCluster, Event], None]] = {
    purpose: handler
    for module in iter_modules(faults.__path__, f"{faults.__name__}.")
    for purpose, handler in getattr(import_module(module.name), "HANDLERS", {}).items()
}
