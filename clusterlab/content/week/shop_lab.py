"""Opens a shop on a new cluster. A day tests that lab, so its verdict depends on nothing but the shop's manifests."""

from clusterlab.content.tasks.memo import NO_MEMO, Memo
from clusterlab.content.tasks.sandbox import SetupFailed, prepare_lab
from clusterlab.content.tasks.schema import Task
from clusterlab.content.tasks.shop_file import with_shop
from simulation.lab.genesis import Genesis
from simulation.scenarios.player import CREATED_AT
from simulation.scenarios.runner import Snapshot, first_snapshot
from simulation.scenarios.script import ScriptError


def reopen(task: Task, like: Genesis, shop: str, memo: Memo = NO_MEMO) -> Snapshot | None:
    """Return a day's lab as it would open with some manifests, or None if they don't start a shop.

    like: has the cluster's seed and scenario, with the school's images.
    """
    genesis = Genesis(like.seed, like.scenario, like.content, CREATED_AT)
    task = with_shop(task, shop)

    def open_lab() -> Snapshot:
        return Snapshot.take_uncompressed(prepare_lab(task, first_snapshot(genesis)))

    inputs = "shop", genesis, task.definition, task.files, task.notes_opening
    try:
        return memo.recall(inputs, Snapshot, open_lab)
    except SetupFailed, ScriptError:
        return None
