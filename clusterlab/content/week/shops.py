"""How a shop's manifests get from one day to the next."""

from difflib import SequenceMatcher

from clusterlab.content.week.schema import Day, Move
from simulation.formats.yaml_editor import read_documents
from simulation.lab.pieces.catalog import PIECES, REPLICAS, read_dial
from simulation.lab.pieces.manifests import Manifests, name_of
from simulation.lab.pieces.query import edit_dial


def dial_of(move: Move) -> int | str:
    """Return the position that a solution turns a dial to."""
    return next(each for each in PIECES[move.piece].stops if str(each) == move.dial)


def solve(day: Day, shop: str) -> str:
    """Return a shop with a day's intended pieces."""
    for move in day.file.solution:
        shop = edit_dial(shop, move.piece, move.apps, dial_of(move)).text
    return shop


def add_missing_pieces(day: Day, shop: str) -> str:
    """Return a shop with those of a day's intended pieces that it lacks. The dials that it has stay where they are."""
    for move in day.file.solution:
        file, wanted = Manifests(read_documents(shop)), dial_of(move)
        apps = filter(None, map(file.find_app, move.apps))
        dials = {name_of(each): read_dial(file, move.piece, each) for each in apps}
        # Every app has replicas, so it lacks that piece if it has too few.
        too_few = range(int(wanted)) if move.piece == REPLICAS else ()
        if lacking := [app for app, dial in dials.items() if dial is None or dial in too_few]:
            shop = edit_dial(shop, move.piece, lacking, wanted).text
    return shop


def list_new_lines(old: str, new: str) -> list[tuple[int, str]]:
    """Return the number and the text of each line that an edit added or changed."""
    lines = new.splitlines()
    changes = SequenceMatcher(None, old.splitlines(), lines).get_opcodes()
    return [
        (index + 1, lines[index])
        for verb, _, _, start, end in changes
        if verb != "equal"
        for index in range(start, end)
    ]
