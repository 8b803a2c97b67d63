"""The week's content: each day needs its piece, and the owner's changes reach the learner's own file."""

import shutil

import pytest
from msgspec.structs import replace

from clusterlab.content.problems import InvalidContent
from clusterlab.content.tasks.level import LevelTry
from clusterlab.content.tasks.shop_file import SHOP_FILE, merge_manifests
from clusterlab.content.week import proof, registry, shops
from clusterlab.content.week.loader import load_week
from clusterlab.content.week.schema import Move
from clusterlab.content.week.shop_lab import reopen
from simulation.lab.genesis import Genesis
from simulation.scenarios.player import CREATED_AT

DAYS = ("saturday", "sunday", "monday", "tuesday", "wednesday", "thursday", "friday")


@pytest.mark.slow
@pytest.mark.parametrize("name", DAYS)
def test_a_day_needs_its_piece_and_wins_with_it(name):
    day, seed = registry.find_day(name), proof.SEEDS[0]

    assert [*proof.find_mistakes(day, seed), *proof.find_night_mistakes(day.name, seed)] == []


def test_the_proof_notices_a_solution_that_loses():
    day = registry.find_day("saturday")
    file = replace(day.file, solution=[Move("replicas", ["web"], "3")])

    [mistake] = proof.find_mistakes(replace(day, file=file), proof.SEEDS[0])

    assert mistake.startswith("The solution fails survives")


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("httpGet: {path: /ready, port: 8080}", 'exec: {command: ["true"]}', "weakened"),
        ("readinessProbe:", "startupProbe:", "protection"),
        (
            "containers:",
            "tolerations: [{effect: NoExecute, operator: Exists}]\n      containers:",
            "tolerates",
        ),
        ("  replicas: 2\n", "  replicas: 2\n  paused: true\n", "chaos-paused-rollout"),
    ],
)
def test_a_harmful_shop_loses_a_day_and_is_told_why(old, new, expected):
    task = registry.build_task(registry.find_day("saturday"))
    genesis = Genesis(7, task.definition.lab.scenario, task.scenario, CREATED_AT)
    texts = task.files[SHOP_FILE], registry.known_shop(1).replace(old, new, 1)

    graded = LevelTry(task, *(reopen(task, genesis, each) for each in texts)).grade

    failed = next(each for each in graded.checks.values() if not each.passed)
    assert (failed.defeat[-1].key if failed.defeat else failed.found) == expected


def test_the_owners_changes_keep_the_learners_own_lines():
    mine = registry.known_shop(5).replace("- name: pay\n", "- name: pay  # Mine\n")

    merged = merge_manifests(mine, registry.find_day("thursday").changes)

    assert "# Mine" in merged
    assert [text.strip() for _, text in shops.list_new_lines(mine, merged)] == [
        "image: shop.local/new/pay:2.0",
        "annotations:",
        'nginx.ingress.kubernetes.io/proxy-next-upstream: "off"',
    ]


@pytest.mark.parametrize(
    ("file", "old", "new", "message"),
    [
        ("day.yaml", "piece: replicas\n", "piece: replica\n", '"replica" is not a valid value'),
        ("day.yaml", "dial: 2", "dial: 99", '"99" is not a valid value'),
        ("en.md", "## beats\n", "## beats\n1. One more.\n", "one list item for each beat"),
        ("ko.md", "## owner", "## boss", 'Write one paragraph under "## owner"'),
    ],
)
def test_a_mistake_in_a_day_is_reported_with_its_file(tmp_path, file, old, new, message):
    path = shutil.copytree(registry.WEEK_DIR, tmp_path / "week") / "1-saturday" / file
    path.write_text(path.read_text().replace(old, new))

    with pytest.raises(InvalidContent) as invalid:
        load_week(tmp_path / "week")

    found = [each.file for each in invalid.value.problems if message in each.text]
    assert found == [f"1-saturday/{file}"]
