"""Lab commands: one module per group of verbs, and one record per command.

A command is parsed into a record before it is journaled, so the journal holds only valid commands.
Anything that goes through the cluster's API is a kubectl session. Each action on the machines themselves
has a separate verb.
"""

from typing import Any

import msgspec

from simulation.kernel.reasons import Refused
from simulation.lab.commands.cables import Cut, Delay, Heal, Hold, Loss, Release
from simulation.lab.commands.clients import Load, Metric
from simulation.lab.commands.containers import KillContainer, Leak
from simulation.lab.commands.machines import (
    AddControlPlane,
    AddWorker,
    FillDisk,
    PowerOff,
    PowerOn,
    ProvokeSplitVote,
    RemoveControlPlane,
    RemoveWorker,
    ShutDown,
    SlowDisk,
)
from simulation.lab.commands.processes import KillProcess, StartProcess
from simulation.lab.commands.servers import AddVirtual, Fill, RemoveVirtual
from simulation.lab.commands.terminal import Cancel, Kubectl, from_button
from simulation.lab.input_validation import require_serializable

Command = (
    AddControlPlane
    | AddVirtual
    | AddWorker
    | Cancel
    | Cut
    | Delay
    | Fill
    | FillDisk
    | Heal
    | Hold
    | KillContainer
    | KillProcess
    | Kubectl
    | Leak
    | Load
    | Loss
    | Metric
    | PowerOff
    | PowerOn
    | ProvokeSplitVote
    | Release
    | RemoveControlPlane
    | RemoveVirtual
    | RemoveWorker
    | ShutDown
    | SlowDisk
    | StartProcess
)


BUTTONS = ("apply", "delete", "delete-pod", "scale")
"""Verbs of buttons that are kubectl commands in disguise; the page shows the command."""


def parse(given: dict[str, Any]) -> Command:
    """Return the command that a JSON object means; raise Refused if it means none."""
    require_serializable(given)
    content = {key: value for key, value in given.items() if key != "id"}
    if content.get("do") in BUTTONS:
        return from_button(content)
    try:
        return msgspec.convert(content, Command, strict=True)
    except msgspec.ValidationError as problem:
        raise Refused("command-malformed", detail=str(problem)) from None


def to_json(command: Command) -> dict[str, Any]:
    """Return the JSON object of a command."""
    return dict(msgspec.to_builtins(command))


__all__ = ["BUTTONS", "Command", "parse", "to_json"]
