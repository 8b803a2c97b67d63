"""The `mirror` action, with which the console reports what the instructor does in the shared lab.

It arrives with every keystroke, so it doesn't lock the class or advance its step number. Sending the same
report twice has no further effect.
"""

from typing import Annotated, Any

import msgspec
from django.db import transaction
from msgspec import UNSET, UnsetType

from clusterlab.classroom import permissions
from clusterlab.classroom.live import recording
from clusterlab.classroom.models import Classroom
from clusterlab.labs.limits import ID_LENGTH_MAX
from clusterlab.runtime import limits
from clusterlab.runtime.mirror import mirror_store
from clusterlab.runtime.mirror.mirror_store import (
    Browser,
    Editor,
    Mirror,
    Overlay,
    Panel,
    Target,
    TerminalCommand,
    View,
)
from clusterlab.runtime.mirror.secret_masking import mask_command
from simulation.kernel.reasons import Refused
from simulation.lab.limits import URL_CHARACTERS_MAX

ACTION = "mirror"
Step = tuple[str, dict[str, Any]]
"""The kind and the fields of a step to record."""


class CommandReport(TerminalCommand):
    """A command in the instructor's terminal."""

    is_new: bool = False
    """Without this, the report is ignored if the command has left the mirror."""
    is_read_only: bool = False
    """The command doesn't appear in the lab's journal."""


class Report(msgspec.Struct):
    """The changes that the console reports."""

    view: View | UnsetType = UNSET
    overlay: Overlay | UnsetType | None = UNSET
    selection: Target | UnsetType | None = UNSET
    highlight: Target | UnsetType | None = UNSET
    close_up: Target | UnsetType | None = UNSET
    why: Annotated[str, msgspec.Meta(pattern=r"^(selection|[0-9]{0,15})\Z")] | UnsetType = UNSET
    details: bool | UnsetType = UNSET
    hides_forecasts: bool | UnsetType = UNSET
    panel: Panel | UnsetType = UNSET
    typing: str | UnsetType = UNSET
    prompt: str | UnsetType = UNSET
    editor: Editor | UnsetType | None = UNSET
    browser: Browser | UnsetType | None = UNSET
    past: int | UnsetType | None = UNSET
    past_by: str | UnsetType = UNSET
    clear: bool = False
    """Clears the terminal before `commands` are added."""
    commands: list[CommandReport] = []


def read(room_id: str) -> dict[str, Any]:
    """Return the fields of a class's mirror, as its screens receive them."""
    fields: dict[str, Any] = msgspec.to_builtins(mirror_store.load(room_id))
    del fields["generation"]
    return fields


def update(room_id: str, visitor: permissions.Visitor, role: str, fields: dict[str, Any]) -> None:
    """Apply a report from the console, or raise Refused."""
    room = Classroom.objects.select_related("link__lab").filter(id=room_id).first()
    if room is None:
        raise Refused("class-gone")
    permissions.authorize(room, visitor, role, ACTION)
    if room.ended_at is not None:
        raise Refused("class-ended")
    report = _parse(fields)
    for kind, step in mirror_store.change(room_id, lambda mirror: _apply(report, mirror)):
        recording.record(room, kind, **step)
    shown = report.view, report.overlay, report.selection, report.highlight, report.panel
    if room.poster and (any(shown) or report.close_up or report.past or report.why):
        # The instructor has started to show something, and the join code would cover it.
        Classroom.objects.filter(id=room_id).update(poster=False)


def show_overlay(room_id: str, overlay: Overlay | None) -> None:
    """Give an overlay the whole screen, or remove it."""
    report = Report(overlay=overlay, panel="" if overlay else UNSET)
    transaction.on_commit(
        lambda: mirror_store.change(room_id, lambda mirror: _apply(report, mirror)), robust=True
    )


def _parse(fields: dict[str, Any]) -> Report:
    """Validate a report. Text that is too long is shortened, but an identifier can't be."""
    try:
        report = msgspec.convert(fields, Report)
    except msgspec.ValidationError:
        raise Refused("message-malformed") from None
    named = report.selection, report.highlight, report.close_up
    targets = [each for each in named if isinstance(each, Target)]
    browser = report.browser
    if (
        any(len(each.kind + each.key) > limits.MIRROR_LABEL_CHARACTERS_MAX for each in targets)
        or (report.overlay and len(str(report.overlay)) > limits.MIRROR_OVERLAY_CHARACTERS_MAX)
        or len(report.commands) > limits.MIRROR_COMMANDS_MAX
        or any(len(each.id) > ID_LENGTH_MAX for each in report.commands)
        or (browser and (len(browser.url) > URL_CHARACTERS_MAX or not 0 <= browser.n <= 2**53))
        or (report.past and not 0 <= report.past <= 2**53)
        or (report.past_by and len(report.past_by) > ID_LENGTH_MAX)
    ):
        raise Refused("message-malformed")
    if report.typing:
        report.typing = mirror_store.shorten(mask_command(report.typing))
    if report.prompt:
        report.prompt = mirror_store.shorten_label(report.prompt)
    if report.editor:
        report.editor = mirror_store.prepare_editor(report.editor)
    return report


def _apply(report: Report, mirror: Mirror) -> list[Step]:
    """Change the mirror, and return the steps to record for "Save this demo"."""
    steps: list[Step] = []
    if report.view and report.view != mirror.view:
        steps.append(("view", {"view": report.view}))
    if report.highlight and report.highlight != mirror.highlight:
        steps.append(("highlight", {"kind_": report.highlight.kind, "key": report.highlight.key}))
    if report.browser and report.browser != mirror.browser:
        steps.append(("open", {"url": report.browser.url}))
    for name in Mirror.__struct_fields__:
        if (value := getattr(report, name, UNSET)) is not UNSET:
            setattr(mirror, name, value)
    return steps + _update_terminal(report, mirror)


def _update_terminal(report: Report, mirror: Mirror) -> list[Step]:
    steps: list[Step] = []
    if report.clear:
        mirror.terminal = []
    for each in report.commands:
        known = mirror.find_command(each.id)
        if not (known.running if known else each.is_new):
            continue
        command = TerminalCommand(
            each.id, each.line, each.output, each.failed, each.running, each.prompt
        )
        mirror.show_command(mirror_store.prepare_command(command))
        is_short = len(each.line) <= limits.MIRROR_TEXT_CHARACTERS_MAX
        if each.is_read_only and is_short and not each.running:
            steps.append(("line", {"line": each.line, "failed": each.failed}))
    if report.typing:
        # The prompt is free. A console that was reloaded never reported the end of its command.
        for command in mirror.terminal:
            command.running = False
    return steps
