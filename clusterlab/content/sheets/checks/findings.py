"""Compares a played lab with what a cue sheet expects. Each check returns its advice, or nothing if all is well."""

import re
from collections.abc import Iterator
from typing import Any

from django.utils.translation import gettext

from clusterlab.content.problems import Problem, warning
from clusterlab.content.sheets import limits
from clusterlab.content.sheets.cues import Cue, SheetQuestion
from clusterlab.content.sheets.engine_errors import translate_error
from clusterlab.content.sheets.language.draft import CueSource
from clusterlab.content.sheets.language.lines import Line
from clusterlab.content.sheets.language.mistakes import suggest
from clusterlab.content.sheets.language.screens import describe_missing_file
from clusterlab.runtime.mirror.mirror_store import TerminalCommand
from simulation.containers.docker_container import engine_of
from simulation.kernel.reasons import Reason
from simulation.kernel.units import MINUTE, Duration
from simulation.kube.objects.kinds import key_of
from simulation.lab.lab import Lab
from simulation.scenarios.story_format import format_reason

MISSING_FILE = re.compile(
    r'the path "([^"\n]+)" does not exist|(?<![^\s:\'])([^\s:\']+)\'?: [Nn]o such file or directory'
)


def check_result(lab: Lab, result: TerminalCommand, refusal: Reason | None) -> str:
    """Check how a command ended."""
    if refusal is not None and refusal.key == "machine-unknown":
        name = str(refusal.params["node"])
        text = gettext('The lab has no machine named "{name}".').format(name=name)
        # With numbered machines, a list helps more than the closest name.
        return f"{text} {suggest(name, sorted(lab.world.machines), lists_all=True)}"
    if not result.failed:
        return ""
    output = format_reason(refusal) if refusal else result.output.strip()
    if (missing := MISSING_FILE.search(output)) and " exec " not in result.line:
        return describe_missing_file(missing[1] or missing[2])
    if not output:
        return gettext("This command fails without a message. Fix it, unless that’s intended.")
    output = translate_error(output[-2 * limits.QUOTED_CHARACTERS_MAX :])
    if len(output) > limits.QUOTED_CHARACTERS_MAX:
        output = f"…{output[-limits.QUOTED_CHARACTERS_MAX :]}"
    text = gettext("This command fails. Fix it, unless that’s intended. It prints: {error}")
    return text.format(error=output)


def describe_timeout(line: Line, waited: Duration) -> str:
    """Return the message for a statement that waited in vain."""
    if line.word == "until":
        text = gettext(
            'This condition is still false after {minutes} minutes of lab time. Check the condition and the commands above it, or use "wait".'
        )
        return text.format(minutes=waited // MINUTE)
    return gettext(
        'This lesson step doesn’t reach its goal. Check that the earlier cues leave the lab as the step expects, or add "start-over".'
    )


def check_outcome(
    asked: SheetQuestion, source: CueSource, read: dict[str, Any], wait: Line
) -> Iterator[Problem]:
    """Check that exactly one answer came true, and that it's the one that the sheet expects."""
    true = [letter for letter in "abcd" if read.get(f"{asked.key}={letter}") is True]
    line = source.find("ask")[0]
    if not true:
        text = gettext(
            "None of this question’s conditions is true when line {line} ends, so the lab can’t decide it. Change the conditions, or wait longer."
        )
    elif len(true) > 1:
        text = gettext(
            "Answers {true} are all true when line {line} ends, so the lab can’t decide this question. Make the conditions exclude each other."
        )
    elif asked.right and asked.right != true[0]:
        line = source.find("ask", "right")[-1] if source.find("right") else line
        text = gettext(
            "The sheet expects answer {right}, but answer {true} comes true when line {line} ends. Change the expected answer, the conditions or the commands."
        )
    else:
        return
    yield warning(
        line.number, text.format(line=wait.number, true=", ".join(true), right=asked.right)
    )


def check_highlight(lab: Lab, cue: Cue) -> str:
    """Check that the object that a cue highlights exists."""
    return _check_object(lab, *cue.highlight) if cue.highlight else ""


def check_zoom(lab: Lab, cue: Cue) -> str:
    """Check that the object that a cue opens exists. A Deployment's name also opens its pod or its autoscaler."""
    kind, key = cue.zoom or ("", "")
    is_of_app = kind in ("Pod", "HorizontalPodAutoscaler") and key in _keys_of(lab, "Deployment")
    # An image can be opened before it's built.
    return "" if is_of_app or kind in ("", "Cluster", "Image") else _check_object(lab, kind, key)


def _check_object(lab: Lab, kind: str, key: str) -> str:
    keys = _keys_of(lab, kind)
    if key in keys:
        return ""
    name, *names = (each.removeprefix("default/") for each in (key, *sorted(keys)))
    if kind == "Pod":
        # A pod's generated suffix depends on its template, so its siblings are the useful suggestions.
        app = name.partition("-")[0]
        names = [each for each in names if each.partition("-")[0] == app] or names
    text = gettext('The lab has no {kind} named "{name}" during this cue.')
    return f"{text.format(kind=kind, name=name)} {suggest(name, names)}"


def _keys_of(lab: Lab, kind: str) -> list[str]:
    world = lab.world
    if kind == "Machine":
        return list(world.machines)
    if kind == "Container":
        return [
            f"{server}/{each.spec.name}"
            for server in world.servers()
            for each in engine_of(world.machines[server]).containers.values()
        ]
    return [key_of(each) for each in world.store.list(kind)]


def describe_missing_row(name: str, workloads: list[str]) -> str:
    """Return the message for a name in `rows` that matches no workload."""
    text = gettext('The lab has no workload named "{name}".').format(name=name)
    return f"{text} {suggest(name, workloads)}"


def check_mark(mark: str, output: str) -> str:
    """Check that `mark` matches a line of the output on the screen."""
    if any(row.startswith(mark) for row in output.split("\n")):
        return ""
    text = gettext(
        'No line that this cue’s last command prints starts with "{text}". Copy the start of the line that you want to mark.'
    )
    return text.format(text=mark)
