"""Turns dials in a day's shop, to find the one that made a try lose."""

from collections.abc import Iterator, Mapping

from clusterlab.content import limits
from clusterlab.content.tasks.level import LevelTry
from clusterlab.content.tasks.shop_file import SHOP_FILE
from clusterlab.content.week.registry import all_days, known_shop
from clusterlab.content.week.shop_lab import reopen
from simulation.chaos.report import FAILED
from simulation.formats.yaml_editor import read_documents
from simulation.formats.yaml_loader import LoadError
from simulation.kernel.budget import BudgetExceeded, use_budget
from simulation.lab.pieces.catalog import REPLICAS, Value, read_dial
from simulation.lab.pieces.manifests import Manifests, name_of
from simulation.lab.pieces.query import edit_dial
from simulation.rematch.trial import Trial


def turn_dial(shop: str, piece: str, values: Mapping[str, Value]) -> str:
    """Return a shop after a piece's dial was turned on some apps."""
    for app, value in values.items():
        shop = edit_dial(shop, piece, [app], value).text
    return shop


def find_dial_to_blame(level: LevelTry, lost: Trial) -> tuple[str, list[str]] | None:
    """Return a piece and some apps, if that piece's known good setting survives the failure that was lost."""
    task, group = level.task, lost.failure.group
    shop = level.survival.lab.world.outside.files.get(SHOP_FILE, "")
    try:
        with use_budget():
            suspects = list(_list_differences(shop, task.definition.survival, group))
    except BudgetExceeded, RecursionError, LoadError:
        return None
    for piece, values in suspects[: limits.DIALS_TRIED_MAX]:
        lab = reopen(task, level.start.genesis, turn_dial(shop, piece, values), level.memo)
        other = lab and LevelTry(task, level.start, lab, level.memo)
        # The pods may be on other nodes now, so one node's failure could miss them.
        if other and other.survives(group):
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
