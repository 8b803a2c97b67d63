"""An investigation's journal, which alone decides the order and the times of changes, and which of them still stand.

Each undo moves to a fork whose own journal is numbered from 1 again. A *position* also counts the commands that
the fork inherited, so a command has the same one in every lab that descends from it.
"""

from clusterlab.on_call.models import Investigation, Line
from clusterlab.runtime.models import JournalEntry


def position_of(investigation: Investigation, entry: JournalEntry) -> int:
    """Return an entry's position."""
    return investigation.inherited(entry.lab_id) + int(entry.seq)


def list_entries(line: Line) -> list[JournalEntry]:
    """Return a line's journal entries."""
    return list(JournalEntry.objects.filter(lab=line.lab_id, command_id__in=line.commands))


def place_line(investigation: Investigation, line: Line, commands: set[str]) -> None:
    """Give a new line its journaled commands, its position and its time. The learner may have undone them while the line ran."""
    found = JournalEntry.objects.filter(lab__in=investigation.labs.all(), command_id__in=commands)
    last = found.order_by("lab__created_at", "seq").defer("command").last() if commands else None
    if last is None:
        return
    line.commands = list(found.filter(lab=last.lab_id).values_list("command_id", flat=True))
    line.position = position_of(investigation, last)
    line.is_undone = not _is_standing(investigation, last)
    line.lab_id, line.at = last.lab_id, last.at


def _is_standing(investigation: Investigation, entry: JournalEntry) -> bool:
    """Return whether the current lab has an entry, or has inherited it through every fork in between."""
    parents = dict(investigation.labs.values_list("id", "parent"))
    lab, position = investigation.link.lab_id, position_of(investigation, entry)
    while lab != entry.lab_id:
        if lab not in parents or position > investigation.inherited(lab):
            return False
        lab = parents[lab]
    return True
