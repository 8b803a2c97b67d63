"""Celery application. Its workers host the labs (see runtime/host/loop.py)."""

import os
import warnings
from typing import Any

from celery import Celery
from celery.platforms import SecurityWarning
from celery.signals import celeryd_init, task_received, worker_ready
from celery.worker.state import reserved_requests

from clusterlab.garbage import collect_less_often

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clusterlab.settings")

# Containers run as root, and what Celery warns of is unpickling, which is switched off.
warnings.simplefilter("ignore", SecurityWarning)

app = Celery("clusterlab")
app.config_from_object("django.conf:settings", namespace="CELERY")
app.autodiscover_tasks(
    [
        "clusterlab.accounts.retention",
        "clusterlab.authoring.jobs",
        "clusterlab.chaos.jobs",
        "clusterlab.classroom.library.check_jobs",
        "clusterlab.classroom.library.option_jobs",
        "clusterlab.classroom.live.last_tests",
        "clusterlab.classroom.live.goals",
        "clusterlab.classroom.retention",
        "clusterlab.courses.assignments.unchecked_work",
        "clusterlab.courses.grades.regrades",
        "clusterlab.courses.lifecycle.retention",
        "clusterlab.jobs.worker",
        "clusterlab.lessons.runs.jobs",
        "clusterlab.lti.jobs",
        "clusterlab.on_call.effects",
        "clusterlab.on_call.graph",
        "clusterlab.on_call.labs",
        "clusterlab.on_call.replays",
        "clusterlab.practice.grading",
        "clusterlab.practice.task_labs",
        "clusterlab.practice.upkeep",
        "clusterlab.replays.jobs",
        "clusterlab.runtime.host.tasks",
        "clusterlab.runtime.labs.lookback",
        "clusterlab.runtime.site.automatic_backups",
        "clusterlab.runtime.storage.retention",
        "clusterlab.why.jobs",
        "clusterlab.practice.survival.tries",
        "clusterlab.series.pages",
        "clusterlab.trace.jobs",
    ],
    related_name=None,
)

FREE_THREAD_POLL_S = 0.02

celeryd_init.connect(collect_less_often)
worker_ready.connect(collect_less_often)


@task_received.connect
def notice_when_finished(sender: Any, request: Any, **_: object) -> None:
    """Keep a worker's event loop awake while a job runs. A host's job never ends, so it's left alone.

    A worker only fetches a job when it has a free thread, but a thread that finishes doesn't wake the loop. A
    backlog of short jobs would otherwise spend most of its time waiting for the loop's next timeout.
    """

    def look_again() -> None:
        if request in reserved_requests:
            sender.timer.call_after(FREE_THREAD_POLL_S, look_again)

    if not request.delivery_info["routing_key"].startswith("host@"):
        sender.timer.call_after(FREE_THREAD_POLL_S, look_again)
