"""Runs cue sheet checks in the task worker, away from web processes and lab hosts. A page starts one and polls."""

import logging
import secrets

import msgspec
from celery import shared_task
from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext

from clusterlab.accounts.rate_limits import try_consume_as
from clusterlab.content.problems import Problem, warning
from clusterlab.content.sheets import attachments, checker, headers, limits
from clusterlab.runtime import keys
from simulation.kernel.reasons import Refused

log = logging.getLogger(__name__)
RUNNING = b"running"


def start(owner_id: int, text: str, manifests: dict[str, str]) -> str:
    """Queue a check in the active language, and return its ID. Raise Refused if there are too many."""
    client = keys.connection()
    queue = f"{settings.REDIS_PREFIX}{settings.CELERY_TASK_DEFAULT_QUEUE}"
    if client.llen(queue) >= limits.CHECKS_WAITING_MAX or not try_consume_as(
        f"account-{owner_id}", "sheet-check", limits.CHECKS_PER_HOUR
    ):
        raise Refused("too-frequent")
    job, used = secrets.token_hex(8), attachments.used_manifests(headers.normalize(text), manifests)
    client.set(keys.sheet_check(owner_id, job), RUNNING, ex=limits.CHECK_KEPT_S)
    run_check.apply_async((owner_id, job, text, used, translation.get_language()), retry=False)
    return job


def poll(owner_id: int, job: str) -> list[Problem] | None:
    """Return a check's problems, or None while it's running."""
    result = keys.connection().get(keys.sheet_check(owner_id, job))
    if result is None:
        return [_unfinished()]
    if result == RUNNING:
        return None
    return [Problem("", *each) for each in msgspec.json.decode(result)]


@shared_task(name="classroom.check_sheet", ignore_result=True)
def run_check(owner_id: int, job: str, text: str, manifests: dict[str, str], language: str) -> None:
    """Check a sheet and store the result, unless the check expired in the queue."""
    client, key = keys.connection(), keys.sheet_check(owner_id, job)
    if not client.expire(key, limits.CHECK_KEPT_S):
        return
    with translation.override(language):
        try:
            problems = checker.check(text, manifests)
        except Exception:
            log.exception("Could not play a cue sheet")
            problems = [_unfinished(), *checker.quick_check(text, manifests)]
    client.set(key, msgspec.json.encode([each[1:] for each in problems]), ex=limits.CHECK_KEPT_S)


def _unfinished() -> Problem:
    return warning(0, gettext("The check didn’t finish. Try again."))
