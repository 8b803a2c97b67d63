"""Celery application. Its workers host the labs (see runtime/host/loop.py)."""

import os
import warnings

from celery import Celery
from celery.platforms import SecurityWarning

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clusterlab.settings")

# Containers run as root, and what Celery warns of is unpickling, which is switched off.
warnings.simplefilter("ignore", SecurityWarning)

app = Celery("clusterlab")
app.config_from_object("django.conf:settings", namespace="CELERY")
app.autodiscover_tasks(
    [
        "clusterlab.accounts.retention",
        "clusterlab.classroom.library.check_jobs",
        "clusterlab.classroom.retention",
        "clusterlab.courses.assignments.unchecked_work",
        "clusterlab.courses.lifecycle.retention",
        "clusterlab.lessons.runs.jobs",
        "clusterlab.lti.jobs",
        "clusterlab.practice.grading",
        "clusterlab.practice.task_labs",
        "clusterlab.practice.upkeep",
        "clusterlab.runtime.host.tasks",
        "clusterlab.runtime.labs.lookback",
        "clusterlab.runtime.storage.retention",
    ],
    related_name=None,
)
