"""Which cause a learner gets next, and what's stored of a line's output."""

import random
from itertools import pairwise

import pytest
from django.utils import timezone

from clusterlab.accounts.models import Person
from clusterlab.content.alerts.registry import cause_for, find_seed, list_alerts
from clusterlab.content.week.registry import all_days, build_task
from clusterlab.on_call.excerpts import shorten
from clusterlab.on_call.selection import Wish, has_new_cause, pick_cause
from clusterlab.practice.attempts import start_attempt

pytestmark = pytest.mark.django_db
CAUSES = {(alert.name, each.name): each for alert in list_alerts() for each in alert.causes}
EASY = {pair for pair, each in CAUSES.items() if each.is_easy}


def take(person, request, count):
    for _ in range(count):
        alert, cause = pick_cause(person, request)
        person.investigations.create(alert=alert, cause=cause, seed=1)
        yield alert, cause


def test_a_learner_gets_the_easy_causes_and_those_of_their_lessons_in_turn():
    person = Person.new()[0]
    assert set(take(person, Wish(), 3 * len(EASY))) == EASY
    lesson = next(each.lesson for each in CAUSES.values() if not each.is_easy)
    person.runs.create(lesson=lesson, done_at=timezone.now())

    covered = EASY | {pair for pair, each in CAUSES.items() if each.lesson == lesson}

    assert set(take(person, Wish(), len(covered))) == covered


def test_a_learner_who_asks_for_all_gets_each_cause_once_before_any_repeats():
    assert set(take(Person.new()[0], Wish(includes_all=True), len(CAUSES))) == set(CAUSES)


@pytest.mark.parametrize("alert", list_alerts(), ids=lambda alert: alert.name)
def test_the_same_alert_never_comes_with_the_same_cause_twice_in_a_row(alert):
    taken = list(take(Person.new()[0], Wish(alert.name, includes_all=True), 4))

    assert {name for name, _ in taken} == {alert.name}
    assert all(first != second for first, second in pairwise(taken))


@pytest.mark.parametrize("pair", [*sorted(EASY), ("no-effect", "all-cordoned")], ids="/".join)
def test_the_same_alert_again_never_brings_an_untaught_cause(pair):
    person = Person.new()[0]
    latest = person.investigations.create(alert=pair[0], cause=pair[1], seed=1)

    picked = pick_cause(person, Wish(pair[0], after=latest.pk))

    assert picked in EASY - {pair}
    assert has_new_cause(latest) == (picked[0] == pair[0])


def test_a_chosen_alert_only_has_an_untaught_cause_if_it_has_no_other():
    person = Person.new()[0]

    assert set(take(person, Wish("unhealthy-node"), 3)) == {("unhealthy-node", "no-power")}
    assert pick_cause(person, Wish("no-effect"))[0] == "no-effect"


def test_winning_a_day_of_the_week_teaches_its_lessons_causes():
    person, day = Person.new()[0], all_days()[0]
    taught = {pair for pair, each in CAUSES.items() if each.lesson == day.lesson} - EASY
    attempt = start_attempt(person, "practice", [build_task(day)])
    assert taught and set(take(person, Wish(), 2 * len(EASY))) == EASY

    attempt.tasks.update(won_shop="kind: List")

    assert set(take(person, Wish(), len(taught))) == taught


def test_every_cause_has_a_link():
    assert all(cause_for(alert, find_seed(alert, cause)) == cause for alert, cause in CAUSES)


@pytest.mark.parametrize("seed", range(30))
def test_a_shortened_output_keeps_its_ends_and_its_clues(seed):
    dice = random.Random(seed)
    rows = [f"{n}:{'.' * dice.choice([0, 30, 900])}\n" for n in range(dice.choice([3, 90, 800]))]
    output = "".join(rows)
    starts = [dice.randrange(len(output)) for _ in range(3)]
    clues = {
        str(n): (each, min(len(output), each + dice.randint(1, 300)))
        for n, each in enumerate(starts)
    }

    text, moved = shorten(output, clues)

    assert (text[:20], text[-20:], len(text) < 20_000) == (output[:20], output[-20:], True)
    assert {n: text[a:b] for n, (a, b) in moved.items()} == {
        n: output[a:b] for n, (a, b) in clues.items()
    }


def test_an_older_review_leads_to_another_cause_than_its_own():
    person = Person.new()[0]
    first, _ = take(person, Wish("cant-pay"), 2)

    assert pick_cause(person, Wish("cant-pay", after=person.investigations.first().pk)) != first
