"""Cue sheet checker. It reports every mistake with its line, in the reader's language."""

from collections.abc import Mapping

from django.utils.translation import gettext

from clusterlab.content.problems import Problem, warning
from clusterlab.content.sheets import attachments, headers, limits
from clusterlab.content.sheets.checks import reading
from clusterlab.content.sheets.checks.playing import SheetPlayer
from clusterlab.content.sheets.language.draft import Draft
from clusterlab.content.sheets.language.parser import read_draft


def quick_check(text: str, manifests: Mapping[str, str]) -> list[Problem]:
    """Return all errors, and the warnings that need no lab. This is fast enough for a request."""
    return _in_order(_read(text, manifests)[1])


def check(text: str, manifests: Mapping[str, str]) -> list[Problem]:
    """Also play the sheet's valid lines. This takes seconds, so requests use classroom/library/check_jobs.py."""
    draft, problems = _read(text, manifests)
    if draft.has_lab:
        # Playing would only find the same mistakes again on these lines.
        known = {each.line for each in problems}
        player = SheetPlayer(draft)
        problems += [each for each in player.play() if each.line not in known]
        if player.stopped_at:
            message = gettext(
                "The check reached its limit here, so it didn’t play the rest. Use shorter waits and fewer commands, or rehearse the rest yourself."
            )
            problems.append(warning(player.stopped_at, message))
    return _in_order(problems)


def _read(text: str, manifests: Mapping[str, str]) -> tuple[Draft, list[Problem]]:
    text = headers.normalize(text)
    used = attachments.used_manifests(text, manifests)
    draft = read_draft(text, used)
    problems = [Problem("", each.line, each.text) for each in draft.errors]
    if used and not problems:
        # The manifests count toward the limits once they're attached.
        attached = read_draft(attachments.attach(text, used))
        problems = [Problem("", 0, each.text) for each in attached.errors[:1]]
    return draft, [*problems, *reading.find_warnings(draft)]


def _in_order(problems: list[Problem]) -> list[Problem]:
    """Sort problems by line. If there are too many, keep the errors first."""
    unique = sorted(set(problems), key=lambda each: (each.severity != "error", each))
    kept = sorted(unique[: limits.PROBLEMS_MAX])
    if len(unique) > len(kept):
        text = gettext(
            "Only {limit} of the {count} problems are listed. Fix these and check again."
        )
        kept.insert(0, warning(0, text.format(limit=len(kept), count=len(unique))))
    return kept
