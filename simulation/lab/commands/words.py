"""Parser for lab actions such as `power-off worker-3` and `delay cp-1 cp-2 200ms`.

Scripts and the browser terminal share this grammar. A line is first parsed without a world, so a script's
errors are found before it runs. The parsed action is then converted to commands.
"""

import re
from collections.abc import Callable
from typing import TYPE_CHECKING

from simulation.formats.quantities import int_value, milli_value
from simulation.kernel.messages import message
from simulation.kernel.records import Record
from simulation.kernel.units import SECOND
from simulation.kubectl.cli.durations import parse_duration
from simulation.lab.commands.base import CommandRecord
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
from simulation.lab.limits import NUMBER_DIGITS_MAX
from simulation.machines.cables import EVERYTHING, INTERNET
from simulation.shell.errors import CommandError
from simulation.terminal.programs.request import resolve_pod_key
from simulation.terminal.programs.urls import parse_url

if TYPE_CHECKING:
    from simulation.kube.world import World

ONE_WAY = "--one-way"
RATE = re.compile(r"([0-9]{1,9})(/s)?")


class Act(Record):
    """A line, understood: its verb, whom it is about, and how much."""

    verb: str
    names: tuple[str, ...] = ()
    amount: int = 0
    one_way: bool = False
    given: CommandRecord | None = None
    """What it means, if that needs no world."""

    def name(self, place: int) -> str:
        """Return a name, empty if it was left out."""
        return self.names[place] if place < len(self.names) else ""


class Form(Record):
    """How a verb is written, and what it means."""

    usage: str
    least: int
    most: int
    orders: Callable[["World", Act], list[CommandRecord]]
    amount: Callable[[str], int] | None = None
    """Reads the last word, if that is a number."""


def parse_action(words: list[str]) -> Act:
    """Parse a line into an action. Raise CommandError if the syntax is wrong."""
    verb, form = words[0], VERBS[words[0]]
    if verb == "load":
        return _load(words[1:])
    names = [word for word in words[1:] if word != ONE_WAY]
    one_way = ONE_WAY in words
    if one_way and ONE_WAY not in form.usage:
        raise CommandError(
            message("unexpected-option", command=verb, option=ONE_WAY, usage=form.usage), 2
        )
    if not form.least <= len(names) <= form.most:
        raise CommandError(message("wrong-arguments", command=verb, usage=form.usage), 2)
    amount = form.amount(names.pop()) if form.amount else 0
    return Act(verb, tuple(names), amount, one_way)


def to_commands(world: "World", act: Act) -> list[CommandRecord]:
    """Convert an action to commands. Each command checks that its targets exist."""
    return VERBS[act.verb].orders(world, act)


SHAPES = ("--ramp", "--spike", "--wave")
KEEP = "--keep"
LOAD = f"load 500/s http://shop.local/ [{'|'.join(f'{shape}=5m' for shape in SHAPES)}] [{KEEP}]"


def _load(words: list[str]) -> Act:
    """Read how much users ask for, and how they get there."""
    names, shape, over, keeps = [], "", 0, False
    words = list(words)
    while words:
        word, equals, time = words.pop(0).partition("=")
        if word in SHAPES and (equals or words) and not shape:
            time = time if equals else words.pop(0)
            shape, over = word.removeprefix("--"), parse_duration(time, word) // SECOND
        elif word == KEEP:
            keeps = True
        elif word.startswith("-"):
            raise CommandError(
                message("unexpected-option", command="load", option=word, usage=LOAD), 2
            )
        else:
            names.append(f"{word}{equals}{time}")
    if len(names) != 2:
        raise CommandError(message("wrong-arguments", command="load", usage=LOAD), 2)
    rate, route = names if RATE.fullmatch(names[0]) else names[::-1]
    found = RATE.fullmatch(rate)
    if found is None:
        raise CommandError(
            message("invalid-rate", text=route, example="load 500/s http://shop.local/"), 2
        )
    wanted = parse_url(route)
    load = Load(wanted.host + wanted.path, int(found[1]), shape, over, keeps)  # type: ignore[arg-type]
    return Act("load", (load.route,), load.rps, given=load)


def _number(text: str) -> int:
    try:
        return milli_value(text)
    except ValueError:
        raise CommandError(message("invalid-number", text=text, example=90), 2) from None


def _in(unit: str, example: str) -> Callable[[str], int]:
    """Return what reads a whole number with or without its unit."""

    def amount(text: str) -> int:
        number = text.removesuffix(unit)
        if not (number.isascii() and number.isdigit()) or len(number) > NUMBER_DIGITS_MAX:
            raise CommandError(message("invalid-amount", text=text, example=example), 2)
        return int(number)

    return amount


def _bytes(text: str) -> int:
    try:
        return int_value(text)
    except ValueError:
        raise CommandError(message("invalid-amount", text=text, example="2Gi"), 2) from None


def _heal(world: "World", act: Act) -> list[CommandRecord]:
    if act.names:
        return [Heal(act.name(0), act.name(1))]
    instances = world.consensus.state.instances
    slow = [SlowDisk(name, 0) for name, instance in instances.items() if instance.fsync]
    return [*slow, *(_healed(*pair) for pair in world.links.faulty_pairs())]


def _healed(a: str, b: str) -> CommandRecord:
    if EVERYTHING in (a, b):
        return Heal(b if a == EVERYTHING else a)
    return Heal(b, a) if a == INTERNET else Heal(a, b)


VERBS: dict[str, Form] = {
    "add-control-plane": Form("add-control-plane", 0, 0, lambda world, it: [AddControlPlane()]),
    "add-worker": Form("add-worker", 0, 0, lambda world, it: [AddWorker()]),
    "add-vm": Form(
        "add-vm SERVER IMAGE", 2, 2, lambda world, it: [AddVirtual(it.name(0), it.name(1))]
    ),
    "cut": Form(
        f"cut NODE [NODE] [{ONE_WAY}]",
        1,
        2,
        lambda world, it: [Cut(it.name(0), it.name(1), it.one_way)],
    ),
    "delay": Form(
        f"delay NODE [NODE] 200ms [{ONE_WAY}]",
        2,
        3,
        lambda world, it: [Delay(it.name(0), it.name(1), it.amount, it.one_way)],
        _in("ms", "200ms"),
    ),
    "fill": Form("fill SERVER IMAGE", 2, 2, lambda world, it: [Fill(it.name(0), it.name(1))]),
    "fill-disk": Form(
        "fill-disk NODE 95%",
        2,
        2,
        lambda world, it: [FillDisk(it.name(0), it.amount)],
        _in("%", "95%"),
    ),
    "heal": Form("heal [NODE] [NODE]", 0, 2, _heal),
    "hold": Form(
        f"hold NODE [NODE] [{ONE_WAY}]",
        1,
        2,
        lambda world, it: [Hold(it.name(0), it.name(1), it.one_way)],
    ),
    "kill-container": Form(
        "kill-container POD [CONTAINER]",
        1,
        2,
        lambda world, it: [KillContainer(resolve_pod_key(world, it.name(0)), it.name(1))],
    ),
    "kill-process": Form(
        "kill-process NODE PROCESS", 2, 2, lambda world, it: [KillProcess(it.name(0), it.name(1))]
    ),
    "leak": Form(
        "leak POD 2Gi",
        2,
        2,
        lambda world, it: [Leak(resolve_pod_key(world, it.name(0)), it.amount)],
        _bytes,
    ),
    "load": Form(LOAD, 2, 2, lambda world, it: [it.given] if it.given else []),
    "loss": Form(
        f"loss NODE [NODE] 20% [{ONE_WAY}]",
        2,
        3,
        lambda world, it: [Loss(it.name(0), it.name(1), it.amount, it.one_way)],
        _in("%", "20%"),
    ),
    "metric": Form(
        "metric queue_messages_ready 90",
        2,
        2,
        lambda world, it: [Metric(it.name(0), it.amount)],
        _number,
    ),
    "power-off": Form(
        "power-off NODE|zone/ZONE|pool/POOL", 1, 1, lambda world, it: [PowerOff(it.name(0))]
    ),
    "power-on": Form(
        "power-on NODE|zone/ZONE|pool/POOL", 1, 1, lambda world, it: [PowerOn(it.name(0))]
    ),
    "provoke-split-vote": Form("provoke-split-vote", 0, 0, lambda world, it: [ProvokeSplitVote()]),
    "release": Form(
        "release NODE [NODE]", 1, 2, lambda world, it: [Release(it.name(0), it.name(1))]
    ),
    "remove-control-plane": Form(
        "remove-control-plane NODE", 1, 1, lambda world, it: [RemoveControlPlane(it.name(0))]
    ),
    "remove-vm": Form("remove-vm VM", 1, 1, lambda world, it: [RemoveVirtual(it.name(0))]),
    "remove-worker": Form("remove-worker NODE", 1, 1, lambda world, it: [RemoveWorker(it.name(0))]),
    "shut-down": Form("shut-down NODE", 1, 1, lambda world, it: [ShutDown(it.name(0))]),
    "slow": Form(
        f"slow NODE [NODE] 200ms [{ONE_WAY}]",
        2,
        3,
        lambda world, it: [Delay(it.name(0), it.name(1), it.amount, it.one_way)],
        _in("ms", "200ms"),
    ),
    "slow-disk": Form(
        "slow-disk NODE 3000ms",
        2,
        2,
        lambda world, it: [SlowDisk(it.name(0), it.amount)],
        _in("ms", "3000ms"),
    ),
    "start-process": Form(
        "start-process NODE PROCESS",
        2,
        2,
        lambda world, it: [StartProcess(it.name(0), it.name(1))],
    ),
}
"""Every act upon reality that can be typed."""
