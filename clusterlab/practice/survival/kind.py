"""The kind of task in which an app has to survive a failure within a budget."""

from clusterlab.content.tasks.level import is_level
from clusterlab.content.tasks.schema import WEEK, Task
from clusterlab.practice.kinds import Kind, register


@register
class Survival(Kind):
    """Its checks run the chaos test, which takes too long for a practice exam."""

    name = "survival"
    fits_exam = has_variants = False
    opens_file = True

    def claims(self, task: Task) -> bool:
        """A day of the week has the same rules, and a kind of its own."""
        return bool(task.definition.survival) and task.source != WEEK

    def has_stage(self, task: Task) -> bool:
        """It needs a chaos test to play."""
        return is_level(task.definition)
