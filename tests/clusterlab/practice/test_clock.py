"""An exam's clock stops for the site's failures, but not for the learner's."""

import pytest
import redis

from clusterlab.practice import timing
from clusterlab.runtime import keys
from clusterlab.runtime.failover import availability, ownership
from clusterlab.runtime.failover.watchdog_process import ENDED, PENDING
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.models import Lab
from clusterlab.runtime.storage.database import Storage
from simulation.kernel.reasons import Refused
from tests.support.server.candidate import Candidate, host_all_labs, stay_up

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def exam(settings, monkeypatch) -> Candidate:
    settings.EXAM_MINUTES = 2
    monkeypatch.setattr("clusterlab.practice.selection.pick_exam", lambda _: ["fix-a-service"])
    return Candidate("exam").open()


def no_hosts() -> None:
    pass


def only_another_host() -> None:
    ownership.renew_leases([], "other")
    availability.report_working("other")


def shown(learner: Candidate) -> tuple[int, bool]:
    state = learner.state()
    return state["left_s"], state["is_paused"]


@pytest.mark.parametrize("hosts", [no_hosts, only_another_host])
def test_the_clock_stops_while_no_host_takes_the_lab(exam, clock, hosts) -> None:
    stay_up(clock, 280, hosts)
    assert shown(exam) == (120, True)

    stay_up(clock, 5)
    stay_up(clock, 20)

    assert shown(exam) == (100, False)
    assert exam.attempt.outage_s == pytest.approx(285)


def test_a_host_without_its_database_stops_only_its_own_learners(exam, clock, monkeypatch) -> None:
    host = Host("host")
    host._scan()
    neighbor = Candidate("exam").open()
    monkeypatch.setattr(Storage, "is_down", True)

    def hosts() -> None:
        only_another_host()
        keys.connection().set(keys.lease(neighbor.row.lab_id), "other", ex=600)
        host._scan()

    stay_up(clock, 42, hosts)

    assert (shown(exam), shown(neighbor)) == ((120, True), (78, False))


def test_the_clock_stops_while_redis_is_down(exam, clock, monkeypatch, tmp_path) -> None:
    down = redis.Redis.from_url(f"unix://{tmp_path}/none")
    for _ in range(15):
        clock.advance(10)
        with monkeypatch.context() as patch:
            patch.setattr(keys, "connection", lambda: down)
            latest = shown(exam)

    assert latest == (120, True)


def test_a_quick_failover_is_not_an_outage(exam, clock) -> None:
    stay_up(clock, 5, only_another_host)
    stay_up(clock, 5)

    assert (shown(exam), exam.attempt.outage_s) == ((110, False), 0)


@pytest.mark.parametrize("verdict", [PENDING, ENDED])
def test_overloading_the_only_host_stops_everyone_elses_clock(exam, clock, verdict) -> None:
    neighbor = Candidate("exam").open()
    ownership.renew_leases([], "host")
    availability.report_working("host")
    keys.connection().set(keys.current_work("host"), exam.row.lab_id, ex=600)
    keys.connection().set(keys.verdict("host"), verdict, ex=600)

    stay_up(clock, 42, no_hosts)

    assert (shown(exam), shown(neighbor)) == ((78, False), (120, True))


def test_crashing_your_own_lab_does_not_stop_the_clock(exam, clock) -> None:
    Lab.objects.update(trouble="quarantined")

    stay_up(clock, 42, only_another_host)

    assert shown(exam) == (78, False)


def test_a_busy_worker_and_a_closed_page_do_not_stop_the_clock(exam, clock, monkeypatch) -> None:
    monkeypatch.setattr("clusterlab.clock.sleep", clock.advance)
    for _ in range(20):
        host_all_labs()
        timing.beat_in_web_server()

    assert shown(exam) == (60, False)


def test_the_lab_refuses_commands_from_the_deadline_which_an_outage_moves(exam, clock) -> None:
    stay_up(clock, 116)
    stay_up(clock, 60, no_hosts)
    exam.send("kubectl create namespace during")
    stay_up(clock, 5)
    clock.advance(3.9)
    exam.send("kubectl create namespace in-time")
    clock.advance(0.2)

    with pytest.raises(Refused, match="time-is-up"):
        exam.send("kubectl create namespace late")
