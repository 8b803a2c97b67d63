"""An attempt from before CPU limits gets them from its owner, and is as hard as it was."""

import re

import msgspec
import pytest
from msgspec.structs import replace

from clusterlab.accounts.models import Person
from clusterlab.content.tasks import proof, registry
from clusterlab.content.tasks.schema import Task
from clusterlab.content.tasks.shop_file import SHOP_FILE
from clusterlab.content.week import registry as week
from clusterlab.practice.models import PRACTICE, Attempt, AttemptTask
from simulation.lab.pieces.stored_limits import limit_manifests
from tests.support.server.migrations import migrate_again

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

HAS_LIMIT = "has(c.resources.limits) && has(c.resources.limits.cpu)"


def without_limits(shop: str) -> str:
    return re.sub(r" +limits:\n +cpu: \d+m\n", "", shop)


def test_an_open_attempt_still_needs_its_solution() -> None:
    today = registry.find_task("survive-a-flash-sale", 1)
    assert today is not None
    text = msgspec.json.encode(
        replace(today, files={SHOP_FILE: without_limits(today.files[SHOP_FILE])})
    ).decode()
    text = text.replace(rf"{HAS_LIMIT} && c.resources.limits.cpu == \"325m\"", f"!({HAS_LIMIT})")
    old = msgspec.json.decode(text, type=Task)
    start = proof.open_task(old)
    start = start._replace(genesis=replace(start.genesis, engine=15))
    attempt = Attempt.objects.create(person=Person.objects.create(), mode=PRACTICE)
    variant, shop = msgspec.to_builtins(old), old.files[SHOP_FILE]
    AttemptTask.objects.create(
        attempt=attempt, number=1, variant=variant, max_points=4, won_shop=shop
    )

    migrate_again("practice", "0013_shop_cpu_limits")

    row = AttemptTask.objects.get()
    assert (row.task.files[SHOP_FILE], row.won_shop) == (today.files[SHOP_FILE], shop)
    untouched, _ = proof.try_commands(row.task, start, [])
    assert untouched.checks["rules"].passed and not untouched.checks["traffic"].passed
    solved, _ = proof.try_commands(
        row.task, start, [f"kubectl apply -f {SHOP_FILE}", *today.definition.solution]
    )
    assert solved.has_passed
    raised, _ = proof.try_commands(
        row.task, start, ["kubectl set resources deploy web --limits=cpu=1"]
    )
    assert not raised.checks["rules"].passed


def test_a_stored_known_shop_becomes_todays() -> None:
    for days_won in range(len(week.all_days()) + 1):
        shop = week.known_shop(days_won)
        assert limit_manifests(without_limits(shop)) == shop
