"""Jobs that were queued before an update still run."""

import pytest

from clusterlab.celery import app
from clusterlab.jobs import queues, worker
from clusterlab.jobs.kinds import KINDS
from clusterlab.jobs.models import GRADING, INTERACTIVE, Job
from tests.support.server.migrations import migrate_again

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_queued_jobs_get_names_and_arguments_that_a_worker_knows() -> None:
    queues.enqueue("practice.grade_next", queue=GRADING)
    queues.enqueue("practice.grade_next", 7, 1, queue=GRADING)
    queues.enqueue("on_call.check", "gone", 3, queue=GRADING)
    queues.enqueue("outages.work", "name", "why", "lab", 0, "", "en", queue=INTERACTIVE)

    migrate_again("jobs", "0002_job_names")

    app.loader.import_default_modules()
    names = list(Job.objects.values_list("task", flat=True))
    assert len(names) == 3 and set(names) <= KINDS.keys()
    for _ in range(2):
        worker.run_next(GRADING)
    assert not Job.objects.filter(queue=GRADING).exists()
