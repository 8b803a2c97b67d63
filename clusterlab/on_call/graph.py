"""The graph of an alert: what customers got from before it began, and when they recovered.

The time since the alert is replayed from the journal, so it's the same on every device and follows an undo.
"""

from itertools import pairwise

import msgspec
from django.db import transaction

from clusterlab.content.alerts.judge import RECOVERS_WITHIN
from clusterlab.content.alerts.timing import is_hurting
from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import INTERACTIVE
from clusterlab.labs import results
from clusterlab.on_call import limits
from clusterlab.on_call.effects import read_history
from clusterlab.on_call.models import Investigation
from clusterlab.on_call.review import Review
from clusterlab.runtime.labs.forks import find_ancestor_at, present_time
from simulation.kernel.reasons import Refused
from simulation.kernel.records import Json
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.scenarios.monitor import Sample, Series
from simulation.scenarios.runner import Runner
from simulation.trace.history import Playback

BLIP: Duration = 10 * SECOND
"""A shorter spell of errors, such as a rollout's, doesn't undo a recovery."""


@job("on_call.graph", INTERACTIVE)
def draw(name: str, id: str, language: str, is_final: bool) -> None:
    """Publish an investigation's graph up to now, or the one for its review."""
    if investigation := Investigation.objects.filter(pk=id).defer("opening").first():
        results.publish(name, language, lambda: (_finish if is_final else _replay)(investigation))


def _replay(investigation: Investigation, plays_on: bool = False) -> Json:
    """Return each route's samples since the alert. With `plays_on`, wait for customers who are still hurt."""
    if investigation.link is None:
        raise Refused("why-history-gone")
    lab, since = investigation.link.lab, investigation.facts["opened_at"]
    until = max(
        since, present_time(lab), *investigation.lines.values_list("at", flat=True).filter(lab=lab)
    )
    playback = Playback(read_history(lab, since, until))
    runner = Runner(playback.play_to(since, before_commands=True))
    monitor = runner.monitor(max(SECOND, (until - since) // limits.SCRAPES_MAX))
    playback.play_to(until)
    monitor.scrape()
    while plays_on and playback.lab.now < until + RECOVERS_WITHIN:
        is_over = not any(is_hurting(samples[-1]) for samples in monitor.series.values())
        playback.play_to(playback.lab.now + BLIP)
        plays_on = not is_over
    return {"routes": monitor.series, "until": playback.lab.now}


def _finish(investigation: Investigation) -> Json:
    """Return the review's graph, which is stored because it outlasts the lab."""
    outcome = investigation.head.outcome
    graph = _replay(investigation, plays_on=bool(outcome and outcome.is_restored))
    spells = list_harm(graph["routes"], graph["until"])
    recovered_at = spells[-1][1] if spells and spells[-1][1] < graph["until"] else None
    graph["was_hurt"] = bool(spells)
    if recovered_at is not None and not (outcome and outcome.is_misdirected):
        recovered_at = max([recovered_at, *_list_redirections(investigation)])
        lab, _ = find_ancestor_at(investigation.link.lab, recovered_at)
        since_alert = recovered_at - investigation.facts["opened_at"]
        graph["recovered_after"] = since_alert + investigation.rewound(lab.pk)
    with transaction.atomic():
        row = Investigation.objects.filter(pk=investigation.pk)
        if facts := row.select_for_update().values_list("facts", flat=True).first():
            row.update(facts=facts | {"graph": msgspec.to_builtins(graph)})
    return graph


def _list_redirections(investigation: Investigation) -> list[Instant]:
    """Return when each change took requests away from the wrong app, whose responses had only hidden the errors."""
    return [
        each.at
        for each in Review(investigation).changes
        if each.effect and each.effect.before.is_misdirected > each.effect.after.is_misdirected
    ]


def list_harm(series: Series, until: Instant) -> list[tuple[Instant, Instant]]:
    """Return when each spell of harm on any route began and ended, apart from blips that came after the alert."""
    spans = sorted(
        (sample.at, end.at)
        for samples in series.values()
        for sample, end in pairwise([*samples, Sample(until, 0, 0)])
        if is_hurting(sample)
    )
    spells: list[tuple[Instant, Instant]] = []
    for start, end in spans:
        if spells and start <= spells[-1][1]:
            start, end = spells[-1][0], max(end, spells.pop()[1])
        spells.append((start, end))
    opened_at = min((samples[0].at for samples in series.values()), default=until)
    return [(a, b) for a, b in spells if b - a >= BLIP or a == opened_at]
