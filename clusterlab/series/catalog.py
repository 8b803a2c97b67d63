"""The two series, and what each step does to a shop. Nothing here knows a learner."""

from abc import ABC, abstractmethod
from typing import NamedTuple

from django.utils.translation import get_language, gettext

from clusterlab.content.lessons.parts import SHOP_JOB_NAMES
from clusterlab.content.tasks.registry import find_shop_job
from clusterlab.content.tasks.schema import Task
from clusterlab.content.tasks.shop_file import CHANGES_FILE, SHOP_FILE, merge_manifests
from clusterlab.content.week import registry, shops
from clusterlab.content.week.schema import Day
from clusterlab.practice import selection
from clusterlab.series.shop_text import combine


class Step(NamedTuple):
    """A day or a job."""

    series: Series
    number: int
    name: str
    """How forms and nights name it."""
    task_name: str
    """How attempts name it."""


class Series(ABC):
    """Exercises that each start from the shop that won the one before."""

    has_one_design: bool
    """Whether all shops grow from one file. Otherwise, mixing the fields of two shops' objects could break both."""

    @abstractmethod
    def list_steps(self) -> list[Step]:
        """Return the steps in order."""

    @abstractmethod
    def build_task(self, step: Step) -> Task:
        """Return a step's task, with the known good shop."""

    @abstractmethod
    def known_shop(self, step: Step) -> str:
        """Return the known good manifests that a step starts from."""

    @abstractmethod
    def begin(self, step: Step, shop: str) -> str:
        """Return a shop with what changes before a step starts."""

    @abstractmethod
    def complete(self, step: Step, shop: str) -> str:
        """Return a shop with what it lacks of a skipped step's solution."""

    @abstractmethod
    def name_night(self, step: Step) -> str:
        """Return the title of the night that follows a step."""


class Week(Series):
    """Seven days to Black Friday."""

    has_one_design = True

    def list_steps(self) -> list[Step]:
        """Return the days."""
        return [Step(self, e.number, e.name, e.task_name) for e in registry.all_days()]

    def day_of(self, step: Step) -> Day:
        """Return a step's content."""
        return registry.all_days()[step.number - 1]

    def build_task(self, step: Step) -> Task:
        """Return a day as a level."""
        return registry.build_task(self.day_of(step))

    def known_shop(self, step: Step) -> str:
        """Return the shop that the days before have solved, with the owner's change."""
        return registry.open_day(self.day_of(step), registry.known_shop(step.number - 1))

    def begin(self, step: Step, shop: str) -> str:
        """Make the owner's change."""
        changes = self.day_of(step).changes
        return merge_manifests(shop, changes) if changes else shop

    def complete(self, step: Step, shop: str) -> str:
        """Add the day's pieces."""
        return shops.add_missing_pieces(self.day_of(step), shop)

    def name_night(self, step: Step) -> str:
        """Name a night after its day."""
        return gettext("%(day)s night") % {"day": self.day_of(step).texts[get_language()].title}


class Jobs(Series):
    """The jobs of the second course."""

    has_one_design = False

    def list_steps(self) -> list[Step]:
        """Return the jobs."""
        return [Step(self, number, name, name) for number, name in enumerate(SHOP_JOB_NAMES, 1)]

    def is_offered(self, step: Step) -> bool:
        """A school's own task can take a job's name."""
        return find_shop_job(step.name) is not None

    def task_of(self, step: Step) -> Task:
        """Return a step's content."""
        task = find_shop_job(step.name)
        assert task is not None
        return task

    def build_task(self, step: Step) -> Task:
        """Return a variant of a job."""
        return selection.pick_variant(step.name) or self.task_of(step)

    def known_shop(self, step: Step) -> str:
        """Return the solution of the job before."""
        return self.task_of(step).files[SHOP_FILE]

    def begin(self, step: Step, shop: str) -> str:
        """A job starts where the last one ended."""
        return shop

    def complete(self, step: Step, shop: str) -> str:
        """Add the job's solution. It replaces whole lists, so put back the learner's own items."""
        if not self.is_offered(step):
            return shop
        solved = merge_manifests(shop, self.task_of(step).files[CHANGES_FILE])
        return combine(self.known_shop(step), solved, shop)

    def name_night(self, step: Step) -> str:
        """All jobs' nights share a title."""
        return gettext("An alert in your shop")


WEEK, SHOP_JOBS = Week(), Jobs()


def find_step(name: str) -> Step | None:
    """Return a day or a job by its own name, or by its task's."""
    series = SHOP_JOBS if find_shop_job(name) else WEEK
    return next((each for each in series.list_steps() if name in (each.name, each.task_name)), None)
