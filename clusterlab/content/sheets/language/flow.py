"""Keywords that switch labs: self-paced work, copies, bookmarks and starting over."""

import re

from django.utils.translation import gettext

from clusterlab.content.lessons.schema import FIRST, NEW
from clusterlab.content.sheets import limits
from clusterlab.content.sheets.cues import SelfPacedRange
from clusterlab.content.sheets.language.draft import Draft
from clusterlab.content.sheets.language.lines import Line
from clusterlab.content.sheets.language.mistakes import check_length, mistake, suggest
from clusterlab.content.sheets.language.screens import with_paragraph


def own(draft: Draft, line: Line) -> None:
    """Handle `own [STEP] [until STEP/PHASE]`."""
    cue, rest = draft.cue, " ".join(line.rest.split())
    found = re.fullmatch(r"(?!until\b)(\S*) *(?:until (\S+))?", rest) or re.fullmatch(
        r"()until (\S+)", rest
    )
    if found is None:
        raise mistake(
            line.number, gettext('Write "own STEP until STEP/PHASE". Both parts are optional.')
        )
    step, until = found[1], found[2] or ""
    if step and draft.step(line, step).start in (FIRST, NEW):
        # Students' labs restart at this step, so the shared lab on the projector does too.
        cue.restart = step
    if until:
        draft.place(line, until)
    cue.own, cue.step = SelfPacedRange(step, until), step or cue.step


def together(draft: Draft, line: Line) -> None:
    """Handle `together`."""
    draft.cue.together = True


def copy(draft: Draft, line: Line) -> None:
    """Handle `copy TASK`."""
    check_length(line, limits.TASK_LETTERS_MAX)
    cue = draft.cue
    cue.show, cue.own, cue.is_copy = with_paragraph(cue.show, line), SelfPacedRange(), True


def start_over(draft: Draft, line: Line) -> None:
    """Handle `start-over [STEP]`."""
    if line.rest:
        draft.cue.step = draft.step(line, line.rest).id
    draft.cue.restart = line.rest


def bookmark(draft: Draft, line: Line) -> None:
    """Handle `bookmark NAME`."""
    if draft.cue.bookmark:
        raise mistake(
            line.number, gettext("This cue already has a bookmark. Move this line to a new cue.")
        )
    if sum(bool(cue.bookmark) for cue in draft.sheet.cues) >= limits.BOOKMARKS_MAX:
        text = gettext("Too many bookmarks. Use at most {limit}.")
        raise mistake(line.number, text.format(limit=limits.BOOKMARKS_MAX))
    draft.cue.bookmark = " ".join(check_length(line, limits.BOOKMARK_LETTERS_MAX).split())


def revisit(draft: Draft, line: Line) -> None:
    """Handle `revisit NAME`."""
    name, known = (
        " ".join(line.rest.split()),
        [cue.bookmark for cue in draft.earlier_cues if cue.bookmark],
    )
    if name not in known:
        text = gettext('No earlier cue has a bookmark named "{name}".').format(name=name)
        raise mistake(line.number, text, suggest(name, known))
    draft.cue.revisit = name
