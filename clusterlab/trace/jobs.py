"""The Celery job that replays a hosted lab's history for a trace."""

from django.utils.translation import gettext, override

from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import INTERACTIVE
from clusterlab.runtime import keys
from clusterlab.runtime.labs.forks import find_ancestor_at
from clusterlab.runtime.models import JournalEntry, Lab
from clusterlab.runtime.storage import archive
from clusterlab.runtime.storage.lab_cache import new_lab
from clusterlab.trace import cache, limits
from simulation.chaos.wording import Wording
from simulation.kernel.messages import phrase
from simulation.kernel.records import Json
from simulation.kernel.units import SECOND
from simulation.lab import commands
from simulation.lab.genesis import ENGINE
from simulation.scenarios.runner import Snapshot
from simulation.trace.diagram import trace_action
from simulation.trace.limits import TRACE_SECONDS_MAX
from simulation.trace.replay import Journaled

LEAD = 10 * SECOND
"""A real client's line in the story can come this long after its request."""


@job("trace.trace", INTERACTIVE)
def trace(lab: str, entry: int, at: int, without: str, language: str) -> None:
    """Trace an action, and cache the result."""
    key = cache.result_key(lab, entry, at, without, language)
    if keys.connection().exists(key):
        return
    row = Lab.objects.get(id=lab)
    with override(language):
        cache.save(key, _trace(row, entry, at, without), row.head)


def _trace(lab: Lab, entry: int, at: int, without: str) -> Json:
    say, (source, _) = Wording(gettext).sentence, find_ancestor_at(lab, at)
    checkpoints = archive.readable_checkpoints(source.id)
    current = checkpoints.filter(engine=ENGINE)
    stored = current.filter(at__lte=at - LEAD).first()
    if not stored and (
        source.begins_at or source.engine != ENGINE or checkpoints.exclude(engine=ENGINE)
    ):
        stored = current.filter(at__lte=at).last()
        if not stored:
            return {"error": say(phrase("trace-gone"))}
    genesis = archive.genesis_of(source)
    universe = (
        archive.thaw(genesis, archive.to_cached_checkpoint(stored))
        if stored
        else new_lab(genesis).universe
    )
    rows = _list_commands(lab, source, stored.seq if stored else 0, at + TRACE_SECONDS_MAX * SECOND)
    if len(rows) > limits.TRACE_COMMANDS_MAX:
        return {"error": say(phrase("trace-too-long"))}
    journal = [Journaled(e.at, commands.parse(e.command), e.command_id, e.actor) for e in rows]
    return trace_action(Snapshot.of(universe), journal, entry, at, without, say)


def _list_commands(lab: Lab, source: Lab, after: int, until: int) -> list[JournalEntry]:
    """Return a lab's commands, starting in the journal of `source`, which may be an ancestor."""
    rows = lab.journal.filter(seq__gt=after if lab == source else 0, at__lte=until).order_by("seq")
    own = list(rows[: limits.TRACE_COMMANDS_MAX + 1])
    if lab == source or lab.parent is None:
        return own
    # What a parent did after the fork isn't part of this lab's history.
    return _list_commands(lab.parent, source, after, min(until, lab.begins_at - 1)) + own
