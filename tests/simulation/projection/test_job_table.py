"""The table behind the `job` figure."""

from simulation.kernel.units import MINUTE, SECOND
from simulation.projection.subjects import job
from tests.support.engine.blog import run
from tests.support.engine.terminals import a_lab


def row_after(lab, duration, key):
    lab.advance(lab.now + duration)
    return job.read(lab.world)[key]


def test_a_failing_job_shows_each_attempt_and_when_the_next_one_is_due():
    lab = a_lab()
    run(lab, "kubectl create job mug --image=busybox -- false")
    run(lab, """kubectl patch job mug -p '{"spec":{"backoffLimit":2}}'""")
    waiting = row_after(lab, 25 * SECOND, "default/Job/mug")
    assert [each["result"] for each in waiting["runs"]] == ["failed", "failed"]
    assert waiting["retries"] == 1
    finished = row_after(lab, 30 * SECOND, "default/Job/mug")
    assert abs(finished["runs"][2]["start"] - waiting["retry_at"]) < SECOND
    assert (finished["result"], finished["retries"], finished["retry_at"]) == ("failed", 2, None)


def test_a_cron_job_shows_overlapping_jobs_from_the_top_of_a_minute():
    lab = a_lab()
    run(lab, "kubectl create cronjob renew --image=busybox --schedule='* * * * *' -- sleep 150")
    row = row_after(lab, 2 * MINUTE + SECOND, "default/CronJob/renew")
    assert row["active"] == 2
    assert [round((each["start"] - row["start"]) / MINUTE, 1) for each in row["runs"]] == [0, 1]
    assert [each["end"] for each in row["runs"]] == [None, None]
    assert [each["pods"] for each in row["runs"]] == [1, 1]


def replacing_lab(seconds):
    lab = a_lab()
    run(
        lab,
        f"kubectl create cronjob renew --image=busybox --schedule='* * * * *' -- sleep {seconds}",
    )
    run(lab, """kubectl patch cronjob renew -p '{"spec":{"concurrencyPolicy":"Replace"}}'""")
    return lab


def test_a_cron_job_still_shows_the_jobs_that_it_replaced():
    runs = row_after(replacing_lab(150), 3 * MINUTE + SECOND, "default/CronJob/renew")["runs"]
    assert [each["status"] for each in runs] == ["Replaced", "Replaced", "Running"]
    assert abs(runs[0]["end"] - runs[1]["start"]) <= SECOND


def test_a_finished_job_that_left_the_history_was_not_replaced():
    runs = row_after(replacing_lab(1), 6 * MINUTE, "default/CronJob/renew")["runs"]
    assert [each["status"] for each in runs] == ["Complete"] * 3
