"""Lines can end in any order, so the journal decides what came last, what an undo took back, and the verdicts."""

import pytest
from django.db import OperationalError

from clusterlab.jobs import limits as job_limits
from clusterlab.jobs import queues
from clusterlab.jobs.models import Job
from clusterlab.on_call import effects
from tests.support.server.candidate import run_jobs
from tests.support.server.on_call import Responder, link_to

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
REPAIR = "kubectl set selector service pay app=pay"
RESTART = "kubectl rollout restart deploy/web && kubectl rollout status deploy/web"
SERVICE = "{apiVersion: v1, kind: Service, metadata: {name: pay}, spec: {selector: {app: pay}}}"


@pytest.fixture
def learner():
    return Responder(link_to("cant-pay", "selector-typo"))


def repair_during_a_restart(learner):
    restart = learner.execute(RESTART)
    learner.end(learner.apply_in_editor(SERVICE))
    assert learner.state()["status"] == "restored"
    learner.end(restart)


def test_a_repair_in_the_editor_stands_when_an_earlier_line_ends_after_it(learner):
    repair_during_a_restart(learner)

    assert learner.state()["status"] == "restored"
    review = learner.review()
    assert [each["marks"] for each in review["lines"]] == [["repair"], []]
    assert (review["verdicts"]["restored"], review["repair"]) == (True, review["lines"][0]["key"])


def test_undo_takes_back_the_journals_last_change(learner):
    repair_during_a_restart(learner)

    learner.undo()

    review = learner.review()
    assert [each["is_undone"] for each in review["lines"]] == [True, False]
    assert (review["verdicts"]["restored"], review["repair"]) == (False, None)


def test_a_line_that_ends_after_an_undo_is_undone_only_if_the_undo_took_it_back(learner):
    kept = learner.execute("kubectl scale deploy/cart --replicas=0")
    learner.save_checkpoint()
    learner.enter("kubectl label service web mine=yes")
    lost = learner.execute(REPAIR)

    learner.undo()
    review = learner.end(lost).end(kept).review()

    assert [(each["marks"], each["is_undone"]) for each in review["lines"]] == [
        ([], True),
        (["repair"], True),
        (["harm"], False),
    ]
    assert not review["verdicts"]["restored"]
    assert "cart" in " ".join(review["damage"])


def test_a_change_is_measured_against_an_earlier_line_that_is_still_running(learner):
    harm = learner.enter(REPAIR).execute("kubectl scale deploy/cart --replicas=0")
    learner.enter("kubectl scale deploy/cart --replicas=3").state()

    review = learner.end(harm).review()

    assert [each["marks"] for each in review["lines"]] == [["repair"], ["repair"], ["harm"]]


def test_a_needed_step_gets_its_credit_although_it_ended_after_the_repair(learner):
    step = learner.execute("kubectl label service pay mine=yes")
    learner.enter("kubectl set selector service -l mine=yes app=pay").state()

    review = learner.end(step).review()

    assert [each["marks"] for each in review["lines"]] == [["repair"], ["repair"]]


def test_a_repair_that_was_canceled_before_it_ran_earns_nothing(learner):
    line = learner.execute(f"sleep 30; {REPAIR}")
    learner.send({"do": "cancel", "session": line["commands"][0]})

    assert learner.end(line).state()["status"] == "firing"
    assert not learner.review()["verdicts"]["restored"]


def test_a_check_outlasts_more_database_errors_than_other_jobs_get(learner, monkeypatch, clock):
    def fail(*_):
        raise OperationalError("database is locked")

    learner.enter(REPAIR).answer()
    with monkeypatch.context() as patch:
        patch.setattr(effects, "load_history", fail)
        for _ in range(job_limits.TRIES_MAX + 1):
            assert learner.state()["phase"] == "answered"
            clock.advance(job_limits.RETRY_S_MAX)

    assert learner.state()["review"]["verdicts"]["restored"]


def test_a_check_whose_job_was_canceled_is_queued_again(learner):
    learner.enter(REPAIR).answer()
    for each in Job.objects.all():
        queues.cancel(each.id)

    learner.act("poll")

    assert learner.state()["review"]["verdicts"]["restored"]


def test_a_check_that_fails_by_itself_ends_and_can_be_asked_for_again(learner, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(effects, "judge", lambda *_: 1 / 0)
        learner.enter(REPAIR)
        run_jobs("tasks")

    assert (learner.state()["status"], learner.state()["is_pending"]) == ("unchecked", False)
    learner.act("check")
    assert learner.state()["status"] == "restored"


def test_a_repair_that_fails_requests_needlessly_is_also_harm():
    learner = Responder(link_to("stuck-release", "full-quota"))
    recreate = '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'

    learner.end(learner.execute(f"kubectl patch deployment web -p '{recreate}'"))

    [line] = learner.review()["lines"]
    assert line["marks"] == ["repair", "harm"]
    assert "This made requests fail that a gentler repair would have served." in line["notes"]
