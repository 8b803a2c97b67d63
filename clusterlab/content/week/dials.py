"""Turns dials in a copy of a day's lab, to find the one that made a try lose."""

from collections.abc import Iterator, Mapping

from clusterlab.content import limits
from clusterlab.content.tasks.level import LevelTry
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.tasks.shop_file import SHOP_FILE
from clusterlab.content.week.registry import all_days, known_shop
from simulation.chaos.report import FAILED
from simulation.formats.yaml_editor import read_documents
from simulation.formats.yaml_loader import LoadError
from simulation.kernel.budget import BudgetExceeded, use_budget
from simulation.kernel.units import SECOND
from simulation.lab import commands
from simulation.lab.pieces.catalog import REPLICAS, Value, read_dial
from simulation.lab.pieces.drift import save_drift
from simulation.lab.pieces.manifests import Manifests, name_of
from simulation.lab.pieces.query import edit_dial
from simulation.rematch.trial import Trial
from simulation.scenarios.runner import Snapshot, TooMuchWork


def _describe_shop(level: LevelTry) -> str:
    """Return the learner's file, with whatever they typed straight into the cluster. Raise TooMuchWork."""
    # A command that was still running when the try began has finished by the time it's tested.
    world = level.survival.prepared[0].thaw().world
    try:
        with use_budget():
            try:
                return save_drift(world, world.outside.files[SHOP_FILE])
            except KeyError, LoadError:
                return save_drift(world, level.task.files[SHOP_FILE])
    except BudgetExceeded, RecursionError:
        raise TooMuchWork from None


def turn_dial(lab: Snapshot, piece: str, values: Mapping[str, Value], shop: str = "") -> Snapshot:
    """Return a lab after a piece's dial was turned on some apps, with the page's own commands."""
    sandbox = open_sandbox(lab, {})
    outside = sandbox.lab.world.outside
    for app, value in values.items():
        edit = edit_dial(shop or outside.files[SHOP_FILE], piece, [app], value)
        outside.files[SHOP_FILE] = shop = edit.text
        for number, command in enumerate(edit.list_commands(SHOP_FILE)):
            sandbox.lab.submit(commands.parse(command), f"{piece} {app} {number}", "")
            sandbox.lab.advance(sandbox.lab.now + SECOND)
    return Snapshot.take_uncompressed(sandbox.lab)


def find_dial_to_blame(level: LevelTry, lost: Trial) -> tuple[str, list[str]] | None:
    """Return a piece and some apps, if that piece's known good setting survives the failure that was lost."""
    shop = _describe_shop(level)
    suspects = list(_list_differences(shop, level.task.definition.survival, lost.failure.group))
    for piece, values in suspects[: limits.DIALS_TRIED_MAX]:
        other = LevelTry(
            level.task, level.start, turn_dial(level.survival.prepared[0], piece, values, shop)
        )
        # A rollout moves the pods, so one node's failure may now miss them.
        trials = other.run_trials(other.list_failures(lost.failure.group))
        if trials and all(each.result.status != FAILED for each in trials):
            failed = [e.name for e in lost.apps if lost.result.cells[e.key].status == FAILED]
            return piece, [app for app in values if app in failed] or list(values)
    return None


def _list_differences(shop: str, number: int, lost: str) -> Iterator[tuple[str, dict[str, Value]]]:
    """Yield the known good dials that a shop lacks, starting with the piece of the day that was lost."""
    ours, known = Manifests(read_documents(shop)), Manifests(read_documents(known_shop(number)))
    for day in sorted(all_days()[:number], key=lambda each: (each.name != lost, -each.number)):
        piece, values = day.file.piece, dict[str, Value]()
        for app in known.list_apps():
            if own := ours.find_app(name_of(app)):
                has, wanted = read_dial(ours, piece, own), read_dial(known, piece, app)
                is_spare = piece == REPLICAS and isinstance(has, int) and has > int(wanted or 0)
                if has != wanted and not is_spare:
                    values[name_of(app)] = wanted
        if values:
            yield piece, values
