"""Slow work stays out of transactions, and polls don't take the write lock."""

import pytest
from django.db import connection, transaction
from django.template import Context, Template
from django.test.utils import CaptureQueriesContext

from clusterlab import limits
from clusterlab.accounts.models import Person
from clusterlab.runtime import keys
from clusterlab.runtime.labs.lifecycle import open_lab
from clusterlab.runtime.storage import archive
from clusterlab.transactions import restartable, unlocked
from simulation.formats import scenario_yaml
from tests.support.server.candidate import Candidate
from tests.support.server.learner import Learner

pytestmark = pytest.mark.django_db(transaction=True)


@unlocked
def is_locked(_: object = None) -> bool:
    return bool(connection.in_atomic_block)


def test_a_transaction_restarts_after_its_slow_work_and_commits_once() -> None:
    committed = []

    @restartable
    @transaction.atomic
    def inner() -> bool:
        return is_locked("inner")

    @restartable
    @transaction.atomic
    def outer() -> list[bool]:
        Person.new()
        transaction.on_commit(lambda: committed.append(True))
        return [is_locked(), inner()]

    assert (outer(), Person.objects.count(), committed) == ([False, False], 1, [True])


def test_work_that_is_done_before_the_transaction_causes_no_restart() -> None:
    tries = []

    @restartable
    def act() -> None:
        tries.append(is_locked())
        with transaction.atomic():
            is_locked()

    act()

    assert len(tries) == 1


def test_an_error_in_slow_work_is_raised_where_the_work_was_called() -> None:
    parse = unlocked(int)

    @restartable
    @transaction.atomic
    def act() -> str:
        try:
            return str(parse("x"))
        except Exception as error:
            return type(error).__name__

    assert act() == "ValueError"


def test_a_transaction_ends_even_if_it_needs_new_work_every_time() -> None:
    @restartable
    @transaction.atomic
    def act() -> bool:
        tries.append(object())
        return is_locked(tries[-1])

    tries: list[object] = []

    assert (act(), len(tries)) == (True, limits.RESTARTS_MAX + 1)


@pytest.mark.slow
def test_the_guard_reports_each_kind_of_slow_work(slow_work_in_transactions: list[str]) -> None:
    lab = open_lab().lab

    def work() -> None:
        scenario_yaml.load("a: 1")
        Template("").render(Context())
        keys.connection().ping()
        archive.restore(lab).universe.freeze()

    work()
    with transaction.atomic():
        work()
    assert slow_work_in_transactions == []

    transaction.atomic(work)()
    kinds = {each.split()[2] for each in slow_work_in_transactions}
    slow_work_in_transactions.clear()
    assert kinds == {"loads", "renders", "calls", "thaws", "freezes"}


@pytest.mark.slow
def test_polls_only_read() -> None:
    learner, candidate = Learner(), Candidate().open()
    learner.begin(challenge="1")

    with CaptureQueriesContext(connection) as queries:
        assert learner.act("poll", serve=False).status_code == 200
        assert candidate.client.get(f"{candidate.url}/1/state").status_code == 200

    assert {each["sql"].split()[0] for each in queries} == {"SELECT"}
