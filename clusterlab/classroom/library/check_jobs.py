"""Runs an instructor's checks as heavy jobs, away from web processes and lab hosts. A page starts one and polls."""

import logging
import secrets

import msgspec
from django.utils import translation
from django.utils.translation import gettext

from clusterlab.accounts.rate_limits import try_consume_as
from clusterlab.content.problems import Problem, warning
from clusterlab.content.sheets import attachments, checker, headers, limits
from clusterlab.jobs import queues
from clusterlab.jobs.kinds import Kind, job
from clusterlab.jobs.models import CANCELED, HEAVY, WORKER_LOST, Job
from simulation.kernel.reasons import Refused

log = logging.getLogger(__name__)


def start(owner_id: int, text: str, manifests: dict[str, str]) -> str:
    """Queue the check of a cue sheet, and return its ID. Raise Refused if there are too many."""
    used = attachments.used_manifests(headers.normalize(text), manifests)
    return enqueue(run_check, owner_id, text, used)


def enqueue(kind: Kind, owner_id: int, *args: object) -> str:
    """Queue `kind(owner_id, job, *args, language)`, and return the job's ID. Raise Refused if there are too many."""
    owner, id = f"account-{owner_id}", secrets.token_hex(8)
    is_full = Job.objects.filter(owner=owner, ended_at=None).count() >= limits.CHECKS_WAITING_MAX
    if is_full or not try_consume_as(owner, "sheet-check", limits.CHECKS_PER_HOUR):
        raise Refused("too-frequent")
    kind.enqueue(owner_id, id, *args, translation.get_language(), id=id, owner=owner)
    return id


def find(owner_id: int, id: str) -> Job | None:
    """Return one of an account's jobs, if it's still kept."""
    found = queues.find(id)
    return found if found and found.owner == f"account-{owner_id}" else None


def why_unfinished(found: Job | None) -> str:
    """Return why a check has no result."""
    if found and found.error == CANCELED:
        return gettext("An administrator canceled this check.")
    if found and found.error == WORKER_LOST:
        return gettext("This check kept stopping its worker, which may have run out of memory.")
    return gettext("The check didn’t finish. Try again.")


def problems_of(found: Job | None) -> list[Problem]:
    """Return the problems that a cue sheet's check ended with."""
    if found is None or found.task != run_check.name or found.result is None:
        return [warning(0, why_unfinished(found))]
    return [Problem("", *each) for each in msgspec.json.decode(found.result)]


@job("classroom.check_sheet", HEAVY, is_serial=True)
def run_check(
    owner_id: int, id: str, text: str, manifests: dict[str, str], language: str
) -> object:
    """Check a cue sheet."""
    with translation.override(language):
        try:
            problems = checker.check(text, manifests)
        except Exception:
            log.exception("Could not play a cue sheet")
            problems = [warning(0, why_unfinished(None)), *checker.quick_check(text, manifests)]
    return [each[1:] for each in problems]
