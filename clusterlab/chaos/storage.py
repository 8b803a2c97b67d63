"""Keeps each lab's current and previous chaos test."""

import secrets
from collections.abc import Iterable
from functools import lru_cache
from typing import NamedTuple

import msgspec
from django.db import transaction
from django.db.models import QuerySet

from clusterlab import clock
from clusterlab.chaos import limits
from clusterlab.chaos.models import StoredTest
from clusterlab.content.tasks.schema import Budget
from clusterlab.practice.snapshots import Cutoff
from clusterlab.runtime.models import Lab
from simulation.chaos.report import SURVIVED, Plan, Result, Rules, overall_status
from simulation.scenarios.runner import Snapshot


class ChaosTest(msgspec.Struct):
    """A test and its results so far."""

    id: str
    lab: str
    """The lab whose links show the results. In a class, the cutoff may be from a student's lab."""
    cutoff: Cutoff
    rules: Rules
    plan: Plan | None = None
    results: list[Result] = []
    is_canceled: bool = False
    author: str = ""
    """That student's name."""
    budget: Budget | None = None
    cost: int | None = None
    owner: str = ""
    """Whose turn its jobs use."""

    @property
    def step(self) -> int:
        """The number of jobs that are done: one for the plan, and one for each failure."""
        return len(self.results) + (self.plan is not None)

    @property
    def is_running(self) -> bool:
        """Whether it needs another job."""
        is_complete = self.plan is not None and len(self.results) == len(self.plan.failures)
        return not is_complete and not self.is_canceled


class Tests(NamedTuple):
    """A lab's latest test, and the complete one before it."""

    current: ChaosTest | None = None
    previous: ChaosTest | None = None

    def find(self, id: str) -> ChaosTest | None:
        """Return the test with this ID, if it's still kept."""
        return next((each for each in self if each and each.id == id), None)


def _rows(lab: str) -> QuerySet[StoredTest]:
    return StoredTest.objects.filter(lab=lab).defer("start").order_by("-number")


def _decode(row: StoredTest) -> ChaosTest:
    test = msgspec.msgpack.decode(row.content, type=ChaosTest)
    test.is_canceled = row.is_canceled
    return test


def load(lab: str) -> Tests:
    """Return a lab's tests."""
    return Tests(*map(_decode, _rows(lab)[:2]))


def find_passed(labs: Iterable[str]) -> set[str]:
    """Return the labs whose latest complete test survived every failure within its budget."""
    rows = StoredTest.objects.filter(lab__in=labs, is_canceled=False).order_by("number")
    verdicts = (
        (lab, _verdict(id, step)) for lab, id, step in rows.values_list("lab", "id", "step")
    )
    latest = {lab: verdict for lab, verdict in verdicts if verdict is not None}
    return {lab for lab, has_passed in latest.items() if has_passed}


@lru_cache(maxsize=limits.CHAOS_VERDICTS_CACHED)
def _verdict(id: str, step: int) -> bool | None:
    """Return whether a test passed, or None while it runs. A test only changes with its step."""
    row = StoredTest.objects.filter(id=id, step=step).defer("start").first()
    test = _decode(row) if row else None
    if test is None or test.plan is None or len(test.results) < len(test.plan.failures):
        return None
    is_over_budget = test.budget is not None and (test.cost or 0) > test.budget.limit
    return overall_status(test.plan, test.results) == SURVIVED and not is_over_budget


def load_start(lab: str, id: str) -> Snapshot | None:
    """Return the checkpoint that a test's failures start from."""
    content = _rows(lab).filter(id=id).values_list("start", flat=True).first()
    return msgspec.msgpack.decode(content, type=Snapshot) if content else None


@transaction.atomic
def begin(
    lab: str, cutoff: Cutoff, rules: Rules, budget: Budget | None, owner: str, author: str = ""
) -> None:
    """Give a lab a new test, unless one is running. Only tests of the same lab are compared."""
    Lab.objects.select_for_update().filter(id=lab).only("id").first()
    kept, previous = load(lab)
    if kept and kept.is_running:
        return
    if kept and (kept.is_canceled or not kept.results):
        kept = previous
    _rows(lab).exclude(id=kept.id if kept and kept.cutoff.lab == cutoff.lab else "").delete()
    test = ChaosTest(
        secrets.token_hex(8), lab, cutoff, rules, author=author, budget=budget, owner=owner
    )
    StoredTest.objects.create(
        id=test.id,
        lab_id=lab,
        number=1 + (_rows(lab).values_list("number", flat=True).first() or 0),
        content=msgspec.msgpack.encode(test),
        changed_at=clock.time(),
    )


def cancel(test: ChaosTest) -> None:
    """Stop a test, and keep its results so far."""
    _rows(test.lab).filter(id=test.id).update(is_canceled=True)


def save_step(test: ChaosTest, start: Snapshot | None = None) -> bool:
    """Save a test that is one step further. Return False if it was canceled or replaced in the meantime."""
    fields = {
        "step": test.step,
        "content": msgspec.msgpack.encode(test),
        "changed_at": clock.time(),
    }
    if start:
        fields["start"] = msgspec.msgpack.encode(start)
    unchanged = _rows(test.lab).filter(id=test.id, step=test.step - 1, is_canceled=False)
    return bool(unchanged.update(**fields))


def forget_old_tests() -> None:
    """Delete the tests of labs that haven't had one for a while."""
    recent = StoredTest.objects.filter(changed_at__gte=clock.time() - limits.CHAOS_KEPT_S)
    StoredTest.objects.exclude(lab__in=recent.values("lab")).only("id").delete()
