"""Keywords that choose what the screens show: text, views, files, highlights and pages."""

import re

from django.utils.translation import gettext

from clusterlab.content.languages import LANGUAGES
from clusterlab.content.lessons.schema import APPS, COLUMNS, EXPLANATIONS, VIEWS
from clusterlab.content.sheets import limits
from clusterlab.content.sheets.cues import Display, LocalizedText
from clusterlab.content.sheets.language.draft import Draft, UnknownLesson, parse_inline
from clusterlab.content.sheets.language.files import NAME, plain_name
from clusterlab.content.sheets.language.lines import PROMPT, Line, split_word
from clusterlab.content.sheets.language.mistakes import mistake, suggest
from simulation.kubectl.cli.resources import RESOURCES_BY_NAME
from simulation.lab.browser import InvalidRequest, parse_address
from simulation.replay.script import CLOSE_UP_KINDS, parse_close_up

DISPLAYED = re.compile(rf"{NAME}(?:\s+at\s+(.+))?")
HIGHLIGHTED = re.compile(
    r"([^\s/]+)(?:/|\s+)([^\s-]\S*)(?:\s+(?:-n|--namespace)(?:=|\s+)([^\s/]+))?"
)
DOCKER_KINDS = {"machine": "Machine", "container": "Container"}
"""What can be selected in a lab of plain servers. A container's key is SERVER/NAME."""


def add_text(draft: Draft, line: Line) -> None:
    """Handle `note` and `show`. A note below a cue's actions is for afterward."""
    field = "after" if line.word == "note" and not draft.cue.is_empty else line.word
    setattr(draft.cue, field, with_paragraph(getattr(draft.cue, field), line))


def owner(draft: Draft, line: Line) -> None:
    """Handle `owner TEXT`, which shows the text as the shop's owner's words."""
    draft.cue.show, draft.cue.is_owner = with_paragraph(draft.cue.show, line), True


def with_paragraph(text: LocalizedText, line: Line) -> LocalizedText:
    """Return text with a line added as a paragraph in the line's language."""
    return {**text, line.language: text.get(line.language, []) + parse_inline(line.rest)}


def picture(draft: Draft, line: Line) -> None:
    """Handle `picture STEP/PHASE`, which shows the lesson's diagram."""
    step, phase = draft.place(line, line.rest)
    draft.cue.step, draft.cue.phase = step.id, phase
    draft.cue.light = getattr(getattr(step, phase), "light", [])


def quote(draft: Draft, line: Line) -> None:
    """Handle `quote STEP/PHASE`, which shows the lesson's diagram and text."""
    picture(draft, line)
    cue, (step, phase) = draft.cue, draft.place(line, line.rest)
    for language in LANGUAGES:
        section = draft.section(step, phase, language)
        cue.show = {**cue.show, language: section.text or section.items}


def mark(draft: Draft, line: Line) -> None:
    """Handle `mark TEXT`."""
    draft.cue.mark = line.rest


def set_output(draft: Draft, line: Line) -> None:
    """Handle `output keep` and `output hide`."""
    draft.cue.output = _choice(line, line.rest, ("keep", "hide"))


def set_view(draft: Draft, line: Line) -> None:
    """Handle `view`, `rows`, `columns` and `explanations`."""
    value: str | tuple[str, ...]
    names = tuple(line.rest.replace(",", " ").split())
    if line.word == "rows":
        value = () if names == ("all",) else names
    elif line.word == "columns":
        value = _columns(line, names)
    else:
        value = _choice(line, line.rest, VIEWS if line.word == "view" else EXPLANATIONS)
    # Only the Apps view has rows, columns and explanations.
    draft.cue.view = {"view": APPS, **draft.cue.view, line.word: value}


def _choice(line: Line, name: str, known: tuple[str, ...]) -> str:
    if name not in known:
        text = gettext('"{name}" is not a valid value for {word}.')
        raise mistake(line.number, text.format(name=name, word=line.word), suggest(name, known))
    return name


def _columns(line: Line, names: tuple[str, ...]) -> tuple[str, ...]:
    if names in (("all",), ("none",)):
        return COLUMNS if names == ("all",) else ()
    columns = tuple(_choice(line, name, COLUMNS) for name in names)
    if "sources" in columns and "services" not in columns:
        raise mistake(line.number, gettext("Sources lead to Services. Add services to columns."))
    return columns


def display(draft: Draft, line: Line) -> None:
    """Handle `display FILE [at TEXT]` and `display $ COMMAND`. Several commands, or parts of one file, add up."""
    is_command = split_word(line.rest)[0] == PROMPT and line.command
    new, old = (
        Display(line.command) if is_command else _display_file(draft, line),
        draft.cue.display,
    )
    if old is None:
        draft.cue.display = new
    elif old.name != new.name:
        raise mistake(
            line.number,
            gettext("A cue can display either one file or commands. Move this line to a new cue."),
        )
    elif is_command:
        old.text += f"\n{new.text}"
    else:
        old.text, old.lines = new.text, sorted({*old.lines, *new.lines})
    shown = old or new
    shown.text = shown.text[: limits.DISPLAYED_CHARACTERS_MAX]


def displayed_file(line: Line) -> tuple[str, str]:
    """Return the file's name and the text to point out in a `display` statement. Both are empty if it has no file."""
    found = DISPLAYED.fullmatch(line.rest)
    return (plain_name(found[1]), found[2] or "") if found and found[1] != PROMPT else ("", "")


def _display_file(draft: Draft, line: Line) -> Display:
    name, wanted = displayed_file(line)
    if not name:
        raise mistake(
            line.number,
            gettext('Write "display FILE", "display FILE at TEXT" or "display $ COMMAND".'),
        )
    if name not in draft.files:
        if draft.lesson is None and draft.sheet.lesson:
            raise UnknownLesson
        raise mistake(line.number, describe_missing_file(name))
    count = limits.DISPLAYED_LINES_MAX
    rows = draft.files[name][: limits.DISPLAYED_CHARACTERS_MAX].split("\n", count)[:count]
    numbers = [n for n, row in enumerate(rows, 1) if wanted and wanted in row]
    return Display("\n".join(rows), name, numbers)


def describe_missing_file(name: str) -> str:
    """Return the message for a file that neither the sheet nor the lab has."""
    return gettext(
        'There is no file named "{name}". Add it to your library, or define it above this line with "file {name} <<END".'
    ).format(name=name)


def highlight(draft: Draft, line: Line) -> None:
    """Handle `highlight KIND/NAME [-n NAMESPACE]`."""
    found = HIGHLIGHTED.fullmatch(line.rest)
    if found is None:
        raise mistake(
            line.number,
            gettext('Write "highlight KIND/NAME", as in "highlight deployment/web -n default".'),
        )
    kind, name = found[1].lower().partition(".")[0], found[2]
    if kind in DOCKER_KINDS:
        draft.cue.highlight = DOCKER_KINDS[kind], name
    elif kind in RESOURCES_BY_NAME:
        key = f"{found[3] or 'default'}/{name}" if RESOURCES_BY_NAME[kind].namespaced else name
        draft.cue.highlight = RESOURCES_BY_NAME[kind].kind, key
    else:
        text = gettext('Unknown kind "{kind}".').format(kind=found[1])
        raise mistake(line.number, text, suggest(kind, [*RESOURCES_BY_NAME, *DOCKER_KINDS]))


def zoom(draft: Draft, line: Line) -> None:
    """Handle `zoom KIND NAME` and `zoom out`."""
    draft.cue.zoom = ("", "") if line.rest == "out" else parse_close_up(line.rest)
    if draft.cue.zoom is None:
        text = gettext('Write "zoom KIND NAME" or "zoom out". The kinds are {kinds}.')
        raise mistake(line.number, text.format(kinds=", ".join(CLOSE_UP_KINDS)))


def open_page(draft: Draft, line: Line) -> None:
    """Handle `open URL`."""
    try:
        parse_address(line.rest)
    except InvalidRequest:
        raise mistake(
            line.number,
            gettext('This is not a valid URL. Write one such as "open http://shop.local/".'),
        ) from None
    draft.cue.url = line.rest
