"""Chooses the tasks for an attempt."""

from collections.abc import Callable, Iterable

from django.conf import settings

from clusterlab import chance
from clusterlab.accounts.models import Person
from clusterlab.content.tasks.registry import all_tasks, find_task, listed_tasks, new_seed
from clusterlab.content.tasks.schema import BUNDLED, TOPICS, Task
from clusterlab.practice import history, limits
from clusterlab.practice.kinds import KINDS, kind_for
from clusterlab.practice.models import Attempt, AttemptTask

Turn = Callable[[str, int], float]
EXAM_WEIGHTS = {
    "configuration": 4,
    "workloads": 3,
    "deployment": 3,
    "networking": 3,
    "troubleshooting": 3,
}
"""Tasks per topic in an exam of 16. The CKAD curriculum weights these topics 25, 20, 20, 20 and 15 percent."""
UNTRIED_SCORE = 0.5
"""A topic without a score ranks after the topics that went badly, and before those that went well."""


def pick_variant(name: str) -> Task | None:
    """Return a new variant of a task. Some bundled kinds have only one, so that costs can be compared."""
    sample = all_tasks().get(name)
    if sample and not kind_for(sample).has_variants and sample.source == BUNDLED:
        return sample
    return find_task(name, new_seed())


def pick_exam(person: Person | None) -> list[str]:
    """Return the tasks for an exam, in random order."""
    tasks = {name: task for name, task in listed_tasks().items() if task.source == BUNDLED}
    # Each topic gets turns in proportion to its weight, so an exam of any length is balanced.
    names = _take_turns(
        person, tasks, EXAM_WEIGHTS, lambda topic, n: (n + 0.5) / EXAM_WEIGHTS[topic]
    )
    chosen = names[: settings.EXAM_TASKS]
    return chance.source.sample(chosen, len(chosen))


def pick_short_exam(person: Person | None) -> list[str]:
    """Return the tasks for a short exam: two from each topic, starting with the weakest."""
    scores = history.topic_scores(person) if person else {}
    shares = {topic: points / most for topic, (points, most) in scores.items() if most}
    weakest = chance.source.sample(list(TOPICS), len(TOPICS))
    weakest.sort(key=lambda topic: shares.get(topic, UNTRIED_SCORE))
    names = _take_turns(person, listed_tasks(), weakest, lambda _, n: n // 2)
    return names[: limits.SHORT_EXAM_TASKS]


def _take_turns(
    person: Person | None, tasks: dict[str, Task], topics: Iterable[str], turn: Turn
) -> list[str]:
    """Order tasks so that topics alternate. `turn(topic, n)` ranks a topic's nth freshest task."""
    short = (name for name, task in tasks.items() if kind_for(task).fits_exam)
    names = _freshest_first(person, short)
    turns = {
        name: turn(topic, n)
        for topic in topics
        for n, name in enumerate(each for each in names if tasks[each].definition.topic == topic)
    }
    return sorted(turns, key=turns.__getitem__)


def pick_missed(attempt: Attempt) -> list[str]:
    """Return the tasks that lost the most points in an attempt."""
    short = attempt.tasks.filter(kind__in=[name for name, each in KINDS.items() if each.fits_exam])
    scores = short.values_list("name", "points", "max_points")
    lost = {name: points - most for name, points, most in scores if points not in (None, most)}
    return sorted(lost, key=lost.__getitem__)[: limits.SHORT_EXAM_TASKS]


def _freshest_first(person: Person | None, names: Iterable[str]) -> list[str]:
    """Return the tasks that a person has never opened in random order, and then the others, oldest first."""
    opened = AttemptTask.objects.filter(attempt__person=person, opened_at__isnull=False)
    seen = dict(opened.order_by("opened_at").values_list("name", "opened_at")) if person else {}
    return sorted(names, key=lambda name: (seen.get(name) or 0, chance.source.random()))
