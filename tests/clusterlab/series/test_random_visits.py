"""Random visits to a series. Every line that a learner won with stays in their shop, and the next step always opens.

Requests, labs and files are real. A day's win skips its trials, which take seconds and don't touch the file.
"""

import random
from contextlib import suppress

import pytest
from django.test import Client

from clusterlab.content.lessons.parts import SHOP_JOB_NAMES
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.week import registry, shops
from clusterlab.content.week.shop_job_proof import build_other_shop
from clusterlab.practice import task_labs
from clusterlab.series import progress, receipts, salvage
from clusterlab.series.catalog import SHOP_JOBS
from clusterlab.series.shop_text import read_objects
from simulation.scenarios.script import ScriptError
from tests.support.server.candidate import Candidate, run_jobs

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SEEDS = [1, *(pytest.param(seed, marks=pytest.mark.soak) for seed in (0, 2))]
VISITS = 12
JOB_VISITS = 8
REPORTS = {"en": {"headline": "Won"}}
TYPED = (
    lambda text, word: f"# {word}\n{text}",
    lambda text, word: text.replace("  name: cart\n", f"  name: cart  # {word}\n", 1),
    lambda text, word: f"{text}---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {word}\n",
    lambda text, word: text.replace(
        "      labels: {app: pay", f"      labels: {{app: pay, {word}: x", 1
    ),
)
BROKEN = (
    lambda text, word: f"{text}---\nTODO {word}\n",
    lambda text, word: f"{text}---\nkind: [{word}\n\tname: \x07\n",
    lambda text, word: f"{text}---\napiVersion: v1\nkind: Pod\nmetadata: {{name: {word}}}\n",
    lambda text, word: text.replace("apps/v1\n", f"apps/v0{word}\n", 1),
    lambda text, word: text.replace("  name: web\n", f"  name: web\n {word}: [\n", 1),
)


class Tab:
    """An open day, with its lab and the words that the learner has typed into its file."""

    def __init__(self, client: Client, name: str, **form: str) -> None:
        self.page, self.day = Candidate(day=name, client=client, **form), registry.find_day(name)
        self.load()

    def load(self) -> None:
        assert self.page.open().state()["lab"], f"{self.day.name} didn't open"
        self.lab_id, self.words = self.page.row.lab_id, set()
        self.lab = open_sandbox(self.page.row.work.start_snapshot, {})
        self.files = self.lab.lab.world.outside.files
        self.files["shop.yaml"] = shops.add_missing_pieces(self.day, self.files["shop.yaml"])

    def follow(self) -> None:
        """Another tab may have started the day over."""
        if self.page.row.lab_id != self.lab_id:
            self.load()

    def type(self, edit, word: str) -> None:
        self.files["shop.yaml"] = edit(self.files["shop.yaml"], word)
        self.words |= {word} if word in self.files["shop.yaml"] else set()
        self.page.act("command", line="kubectl apply -f shop.yaml")
        with suppress(ScriptError):
            self.lab.run(["kubectl apply -f shop.yaml"])

    def win(self, stays: bool) -> None:
        """The page writes the saved shop to the lab's file, unless the learner has left."""
        row = self.page.row
        shop = receipts.save_shop(row, salvage.describe_cluster(row.task, self.lab.lab), REPORTS)
        if stays:
            self.files["shop.yaml"] = shop


@pytest.mark.parametrize("seed", SEEDS)
def test_no_visit_loses_a_winning_line_or_closes_the_next_day(client, settings, seed):
    settings.LABS_PER_HOUR, dice = 1000, random.Random(seed)
    names = [each.name for each in registry.all_days()]
    tabs, won_words, furthest = {}, set(), -1

    for visit in range(VISITS):
        # Going on, replaying and skipping ahead.
        place = dice.choice([furthest + 1, dice.randint(0, max(furthest, 0)), furthest + 2])
        known = {"shop": "known"} if dice.random() < 0.15 else {}
        tab = Tab(client, names[min(place, 6)], **known)
        tab = tabs.setdefault(tab.page.id, tab)
        # A tab that was left open earlier is as good as the new one.
        tab = dice.choice([tab, tab, dice.choice(list(tabs.values()))])
        match dice.choice(["reset", "expire", *["continue"] * 4]):
            case "reset":
                tab.page.act("reset")
            case "expire":
                task_labs.delete_task_labs([tab.page.id])
        tab.follow()
        for number in range(2):
            tab.type(dice.choice(dice.choice([TYPED, TYPED, BROKEN])), f"mine-{visit}-{number}-x")
        if dice.random() < 0.3:
            continue

        tab.win(stays=dice.random() < 0.7)
        won_words |= tab.words
        furthest = max(furthest, tab.day.number - 1)

        shop = client.get("/week/shop.yaml").text
        assert {each for each in won_words if each not in shop} == set(), f"Visit {visit}"
        assert read_objects(registry.known_shop(0)).keys() <= read_objects(shop).keys()
        assert client.get(f"{tab.page.url}/1").context["page"]["level"]["day"]["receipt"]
        Tab(client, names[min(furthest + 1, 6)])


def open_job(client: Client, place: int, **form: str) -> Candidate:
    page = Candidate(client=client, task=SHOP_JOB_NAMES[min(place, 3)], **form).open()
    assert page.state()["lab"], f"{page.row.name} didn't open"
    return page


def solve_job(page: Candidate) -> str:
    """Return the file that an attempt started from, with its job done."""
    task = page.row.task
    step = SHOP_JOBS.list_steps()[task.shop_job - 1]
    return (
        SHOP_JOBS.complete(step, task.files["shop.yaml"])
        if step.number > 1
        else build_other_shop(1)
    )


@pytest.mark.parametrize("seed", SEEDS)
def test_no_visit_loses_a_passing_line_or_closes_the_next_job(client, settings, seed):
    settings.LABS_PER_HOUR, dice = 1000, random.Random(seed)
    tabs, won_words, furthest = {}, set(), -1

    for visit in range(JOB_VISITS):
        place = dice.choice([furthest + 1, dice.randint(0, max(furthest, 0)), furthest + 2])
        page = open_job(client, place, **({"known": "on"} if dice.random() < 0.15 else {}))
        tabs[page.id] = page
        page = dice.choice([page, dice.choice(list(tabs.values()))])
        if dice.random() < 0.3:
            continue
        match dice.choice(["reset", "expire", *["continue"] * 4]):
            case "reset":
                page.act("reset")
            case "expire":
                task_labs.delete_task_labs([page.id])
        text, words = solve_job(page), [f"mine-{visit}-{number}-x" for number in range(2)]
        edits = [dice.choice(TYPED), dice.choice(dice.choice([TYPED, TYPED, BROKEN]))]
        for edit, word in zip(edits, words, strict=True):
            text = edit(text, word)

        page.open().save("shop.yaml", text)
        tabs.pop(page.id).act("submit")
        run_jobs("tasks")

        row = page.row
        assert row.won_shop or edits[1] in BROKEN, f"Visit {visit} didn't pass"
        if row.won_shop:
            won_words |= {each for each in words if each in text}
            furthest = max(furthest, row.task.shop_job - 1)
        if furthest >= 0:
            shop = client.get(f"/tasks/jobs/{SHOP_JOB_NAMES[furthest]}/shop.yaml").text
            assert {each for each in won_words if each not in shop} == set(), f"Visit {visit}"
        start = open_job(client, furthest + 1).row.task
        if furthest < 3 and start.origin != progress.CHOSEN:
            assert {each for each in won_words if each not in start.files["shop.yaml"]} == set()
