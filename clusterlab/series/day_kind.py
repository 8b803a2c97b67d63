"""A day of the week, as a kind of exercise."""

from typing import Any

from clusterlab.content.tasks import schema
from clusterlab.content.tasks.level import Disaster, LevelTry
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.tasks.shop_file import SHOP_FILE, with_shop
from clusterlab.content.week.shop_lab import reopen
from clusterlab.practice.kinds import Opened, register, restrict
from clusterlab.practice.models import AttemptTask
from clusterlab.practice.survival.kind import Survival
from clusterlab.practice.survival.shared_memo import SHARED_MEMO
from clusterlab.series import limits, next_steps, receipts, salvage, workspace
from clusterlab.series.catalog import WEEK, find_step
from simulation.kernel.records import Json
from simulation.kubectl.session import DONE
from simulation.lab.lab import Lab
from simulation.lab.pieces.stored_limits import limit_manifests
from simulation.scenarios.runner import Snapshot


@register
class Day(Survival):
    """A failure to survive in the learner's own shop, with a story around it."""

    name = "day"
    is_in_practice = False

    def claims(self, task: schema.Task) -> bool:
        """The week builds its days' tasks."""
        return task.source == schema.WEEK

    def open_lab(self, row: AttemptTask) -> Opened:
        """If a won day's lab has expired, the new one has the shop that won. It opens even if that doesn't apply."""
        task = with_shop(row.task, limit_manifests(row.won_shop or row.task.files[SHOP_FILE]))
        step = find_step(row.name)
        assert step is not None
        return restrict(row, salvage.open_shop(task, WEEK.known_shop(step)))

    def extend_page(self, row: AttemptTask, context: dict[str, Any]) -> None:
        """Add the day's story, and the strip of days."""
        if (step := find_step(row.name)) is None:
            return
        page = context["page"]
        page["task"] |= {"origin": workspace.describe_origin(step, row.task), "view": "nodes"}
        page["level"] |= workspace.describe_day(step, row)
        days = next_steps.list_days(next_steps.Place(row.attempt.person, WEEK))
        context |= {"days": days, "today": step.name}

    def prepare_try(self, row: AttemptTask, lab: Lab) -> Snapshot:
        """Test the shop that would open tomorrow. If none would, the lab itself shows what's wrong."""
        later = lab
        # A command that was still running when the try began counts too.
        if any(each.stage != DONE for each in lab.sessions.state.sessions.values()):
            later = open_sandbox(Snapshot.take_uncompressed(lab), {}).lab
            later.advance(lab.now + limits.COMMANDS_FINISH_MS)
        shop = salvage.describe_cluster(row.task, later)
        return reopen(row.task, lab.genesis, shop, SHARED_MEMO) or super().prepare_try(row, lab)

    def keep_win(self, row: AttemptTask, lab: Lab, level: LevelTry, disaster: Disaster) -> Json:
        """Save the shop and the receipt."""
        return receipts.keep_win(row, lab.world.outside.files.get(SHOP_FILE, ""), level, disaster)
