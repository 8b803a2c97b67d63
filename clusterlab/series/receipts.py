"""What a won day keeps: the manifests that carry over, and the receipt that its page shows again."""

import msgspec
from django.utils.translation import get_language, gettext, override

from clusterlab.content.languages import LANGUAGES
from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.level import Disaster, LevelTry, cost_of
from clusterlab.content.tasks.shop_file import SHOP_FILE
from clusterlab.content.week.shops import list_new_lines
from clusterlab.practice.models import AttemptTask
from clusterlab.practice.survival.report import describe_result
from clusterlab.series import salvage
from clusterlab.series.shop_text import combine
from simulation.kernel.records import Json


def keep_win(row: AttemptTask, file: str, level: LevelTry, disaster: Disaster) -> Json:
    """Save a day's win. Return the manifests for the page to write to the lab's `file`, and their new lines."""
    reports = dict[str, Json]()
    # A lab that reopened from the winning shop loses nothing, so the first win's number stays.
    first = row.receipt["reports"][get_language()]["before"] if row.receipt else 0
    for language in LANGUAGES:
        with override(language):
            reports[language] = describe_result(level, disaster)
        reports[language]["before"] = max(first, disaster.worst_loss)
    shop = save_shop(row, salvage.describe_cluster(row.task, level.survival.lab), reports)
    return {"shop": shop, "saved": list_new_lines(file, shop)}


def save_shop(row: AttemptTask, tried: str, reports: dict[str, Json]) -> str:
    """Save the manifests of a winning try, with the lines of the attempt's earlier wins, and return them."""
    receipt = {"lab": row.link.lab_id, "tried": tried, "reports": reports}
    this, shop = AttemptTask.objects.filter(pk=row.pk), tried
    # Another tab's try may win while this one is being combined.
    while stored := this.values_list("won_shop", "receipt").first():
        earlier, last = stored[0], stored[1] or {}
        # The last try in this lab shows what the learner has removed since. Starting over removes nothing.
        base = last["tried"] if last.get("lab") == receipt["lab"] else row.task.files[SHOP_FILE]
        if earlier:
            shop = combine(salvage.make_readable(base), tried, salvage.make_readable(earlier))
        if this.filter(won_shop=earlier).update(won_shop=shop, receipt=receipt):
            break
    return shop


def describe_receipt(row: AttemptTask) -> Json | None:
    """Return the report of an attempt's latest win, if it has one."""
    if not row.won_shop:
        return None
    if row.receipt:
        return dict(row.receipt["reports"][get_language()])
    # An older win only kept its grade.
    grade = msgspec.convert(row.best_win, Grade | None)
    report = {"outcome": "won", "headline": gettext("Survived"), "detail": "", "trials": []}
    return report | {"cost": grade and cost_of(row.task.definition, grade)}
