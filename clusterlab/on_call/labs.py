"""An investigation's lab: preparing it, and undoing a change."""

import logging
from typing import Any

import msgspec
from django.db import transaction

from clusterlab.accounts.models import Person
from clusterlab.classroom.live import lab_control
from clusterlab.content.alerts.judge import judge
from clusterlab.content.alerts.opening import Opening, open_case
from clusterlab.content.week import nights
from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import INTERACTIVE
from clusterlab.jobs.worker import OUTAGES
from clusterlab.on_call import class_rules
from clusterlab.on_call.journal import list_entries, position_of
from clusterlab.on_call.models import Investigation, Line
from clusterlab.on_call.rematch import has_rematch
from clusterlab.practice.snapshots import encode_snapshot
from clusterlab.practice.task_labs import create_lab
from clusterlab.runtime.labs import forks, lifecycle, what_if
from clusterlab.runtime.models import Link
from simulation.scenarios.runner import Snapshot

log = logging.getLogger(__name__)

REAL_TIME = {"mode": "manual", "speed": 1.0, "paused": False}


def start_investigation(
    person: Person, alert: str, cause: str, seed: int, variables: dict[str, str], **more: object
) -> str:
    """Start an alert that no course has assigned, and return the investigation's ID."""
    made = person.investigations.create(
        alert=alert, cause=cause, seed=seed, variables=variables, **more
    )
    prepare.enqueue(made.pk, priority=-1)
    return str(made.pk)


@job("on_call.prepare", INTERACTIVE)
def prepare(id: str) -> None:
    """Break a cluster, and open its lab once the symptom is there."""
    waiting = Investigation.objects.filter(pk=id, facts={})
    investigation = waiting.first()
    if investigation is None:
        return
    opening = _open_own_shop(investigation) or open_case(investigation.case)
    fields = describe_opening(investigation, opening)
    snapshot = msgspec.msgpack.decode(fields["opening"], type=Snapshot)
    with transaction.atomic():
        if waiting.select_for_update().exists():
            lab = create_lab(snapshot, opening.lab.now)
            investigation.labs.add(lab)
            waiting.update(link=lifecycle.create_links(lab), shop=investigation.shop, **fields)
            class_rules.mark_opened(investigation)


def describe_opening(investigation: Investigation, opening: Opening) -> dict[str, Any]:
    """Return an investigation's `opening` and `facts`."""
    content = encode_snapshot(opening.lab)
    snapshot = msgspec.msgpack.decode(content, type=Snapshot)
    facts = {
        "opened_at": opening.lab.now,
        "changes": msgspec.to_builtins(opening.changes),
        "routes": msgspec.to_builtins(opening.routes),
        "has_rematch": not (investigation.night or investigation.task_id)
        and has_rematch(investigation.case, opening.healthy),
        "outcome": msgspec.to_builtins(judge(investigation.case, snapshot, snapshot)),
    }
    return {"opening": content, "facts": facts}


def _open_own_shop(investigation: Investigation) -> Opening | None:
    """Return a night's opening if its fault shows in the learner's shop. Otherwise, switch to the known good one."""
    if not investigation.shop:
        return None
    try:
        opening = open_case(investigation.case)
        if not nights.find_mistake(investigation.night, investigation.case, opening):
            return opening
    except OUTAGES:
        raise
    except Exception as problem:
        # A scenario is stricter than kubectl, and fails in many ways on manifests that kubectl accepts.
        log.info("A night can't use its learner's shop: %r", problem)
    investigation.shop = ""
    return None


def undo(investigation: Investigation, line: Line) -> bool:
    """Move the investigation to a fork from just before a change. Return False if that moment is gone."""
    entries = list_entries(line)
    fork = what_if.fork_before(entries[0]) if entries else None
    link: Link | None = investigation.link
    if fork is None or link is None:
        return False
    investigation.labs.add(fork.lab)
    rewound = investigation.rewound(link.lab_id) + max(
        0, forks.present_time(link.lab) - entries[0].at
    )
    investigation.facts.setdefault("rewound", {})[fork.lab_id] = rewound
    first_undone = position_of(investigation, entries[0])
    investigation.facts.setdefault("inherited", {})[fork.lab_id] = first_undone - 1 - fork.lab.head
    investigation.save(update_fields=["facts"])
    investigation.lines.filter(position__gte=first_undone).update(is_undone=True)
    lab_control.send_scene(fork, {"pace": REAL_TIME})
    lifecycle.replace_lab(link.lab_id, fork.lab)
    link.refresh_from_db()
    return True
