"""Finds a case's clues in what a command printed, whatever its format. See docs/alerts.md."""

from collections.abc import Iterator
from functools import lru_cache
from itertools import islice

from msgspec.structs import replace

from clusterlab.content import limits
from clusterlab.content.alerts.schema import Case, Witness
from clusterlab.content.alerts.subjects import Printout, Subject, find_subject
from clusterlab.content.alerts.wordings import Wording, list_wordings
from clusterlab.content.tasks.sandbox import open_sandbox
from simulation.scenarios.runner import Snapshot

Span = tuple[int, int]
Search = tuple[Subject | None, list[Wording]]


def print_lines(lab: Snapshot, lines: list[str]) -> list[Printout]:
    """Return what some lines print in a copy of a lab."""
    results = zip(lines, open_sandbox(lab, {}).run(lines), strict=True)
    # The player echoes each command first.
    return [Printout(line, output.partition("\n")[2]) for line, (_, output) in results]


def find_clues(case: Case, opening: Snapshot, printout: Printout) -> dict[str, Span]:
    """Return where each clue appears in a command's output. A field counts with the value that it had in `opening`."""
    searches = _prepare(tuple(e for each in case.witnesses.values() for e in each), opening)
    found = {}
    for name, witnesses in case.witnesses.items():
        spans = (span for each in witnesses for span in _find(each, *searches[each], printout))
        if span := next(spans, None):
            found[name] = span
    return found


def list_sightings(
    case: Case, opening: Snapshot, printout: Printout
) -> Iterator[tuple[Witness, Span]]:
    """Yield every place in a command's output that shows a clue. All of a listing shows what it lacks."""
    searches = _prepare(tuple(e for each in case.witnesses.values() for e in each), opening)
    for witness, search in searches.items():
        if not any(_find(witness, *search, printout)):
            continue
        if witness.without:
            yield witness, (0, len(printout.output))
        else:
            yield from ((witness, e) for e in _find(replace(witness, times=1), *search, printout))


@lru_cache(maxsize=limits.CACHED_BASELINES_MAX)
def _prepare(witnesses: tuple[Witness, ...], opening: Snapshot) -> dict[Witness, Search]:
    world = opening.thaw().world
    return {
        each: (find_subject(world, each) if each.of else None, list_wordings(world, each))
        for each in witnesses
    }


def _find(
    witness: Witness, subject: Subject | None, wordings: list[Wording], printout: Printout
) -> Iterator[Span]:
    if witness.without and not _lacks(witness, printout):
        return
    has_rows = not (witness.log or witness.printed)
    for wording in wordings:
        if wording.asked_by.lower() not in printout.text.lower():
            continue
        matches = islice(wording.pattern.finditer(printout.output), limits.CLUE_MATCHES_MAX)
        spans = (
            each.span()
            for each in matches
            if all(float(number) >= witness.at_least for number in each.groups())
            and (subject is None or printout.is_about(subject, each.start(), has_rows=has_rows))
        )
        yield from islice(spans, witness.times - 1, None)


def _lacks(witness: Witness, printout: Printout) -> bool:
    """Return whether something is missing from a listing, which wasn't narrowed down in a way that leaves it out."""
    is_narrowed = "|" in printout.text or witness.phrase in printout.text
    return not is_narrowed and witness.without not in printout.output
