"""What the page of a survival level needs besides its task."""

from collections.abc import Sequence

from msgspec.structs import asdict

from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.tasks.level import find_budget
from clusterlab.content.tasks.schema import Task
from simulation.kernel.records import Json
from simulation.lab.pieces.catalog import PIECES


def describe_level(task: Task, language: str) -> Json:
    """Return a level's goal, rules, budget and pieces."""
    text, found = task.texts[language], find_budget(task.definition)
    rules = (name for name, each in task.definition.checks.items() if not each.budget)
    return {
        "goal": text.summary,
        "lesson": task.definition.lesson if task.definition.lesson in all_lessons() else "",
        "rules": [
            text.checks[name].text[0] for name in rules if not task.definition.checks[name].survives
        ],
        "budget": found and asdict(found[1]),
        "pieces": [describe_piece(name) for name in PIECES],
    }


def describe_piece(name: str, offered: Sequence[str] = ()) -> Json:
    """Return a piece's dial. `offered` limits its positions."""
    stops = [each for each in PIECES[name].stops if not offered or str(each) in offered]
    return {"name": name, "stops": stops, "initial": PIECES[name].initial}
