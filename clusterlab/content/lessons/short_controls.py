"""Converts a task's `control:` line, such as "power worker-3", into ordinary controls (controls.py)."""

import json
from functools import lru_cache
from typing import NamedTuple

from django.utils.translation import gettext, gettext_noop

from clusterlab.content.lessons.schema import Control

LOAD_STEP = 50
"""Requests per second."""


class ShortControl(NamedTuple):
    """A control with a built-in label."""

    control: Control
    label: str
    subject: str = ""

    def translate_label(self) -> str:
        """Return the label in the active language. The page fills in {item}."""
        return gettext(self.label).replace("{name}", self.subject)


def _button(line: str, label: str, subject: str = "", each: str = "") -> ShortControl:
    return ShortControl(Control("button", run=[line], each=each), label, subject)


def _changed_by(number: str, change: int) -> str:
    """Return an expression for a list with the changed number. It's empty if the number would be negative."""
    return f"[{number} + ({change})].filter(n, n >= 0).map(n, string(n))"


@lru_cache(maxsize=1024)
def convert(line: str) -> dict[str, ShortControl]:
    """Return the controls that a line stands for. A line that only chooses a tool has none."""
    verb, name, other, *_ = [*line.split(), "", "", ""]
    quoted = json.dumps(name)
    match verb:
        case "power":
            label = gettext_noop("Use the power button on {name}.")
            found = [ShortControl(Control("power", each=f"[{quoted}]"), label, name)]
        case "cut":
            runs = {"off": [f"cut {name}"], "on": [f"heal {name}"]}
            switch = Control("switch", value=f"!machine({quoted}).cut", runs=runs)
            found = [ShortControl(switch, gettext_noop("Network cable of {name}"), name)]
        case "scale":
            scale = f"kubectl scale deployment {name} --replicas={{item}}"
            label, count = gettext_noop("Scale {name} to {item}"), f"deployment({quoted}).replicas"
            changes = (-1, 1) if other == "down" else (1, -1)
            found = [_button(scale, label, name, _changed_by(count, each)) for each in changes]
        case "load":
            load, rate = f"load {{item}}/s http://{name}", f"asked({quoted})"
            labels = (
                gettext_noop("More customers: {item}/s"),
                gettext_noop("Fewer customers: {item}/s"),
            )
            found = [
                _button(load, label, each=_changed_by(rate, change))
                for label, change in zip(labels, (LOAD_STEP, -LOAD_STEP), strict=True)
            ]
        case "delete-pod":
            names = f'pods({quoted}).filter(p, p.status != "Terminating").map(p, p.name)'
            oldest = f"{names}.filter(n, n == {names}[0])"
            delete = "kubectl delete pod {item} --wait=false"
            found = [_button(delete, gettext_noop("Delete {item}"), each=oldest)]
        case "kill-container":
            label = gettext_noop("Kill the {name} container")
            found = [_button(f"kill-container {name} {other}".strip(), label, other or name)]
        case "fill":
            found = [_button(f"fill {name} {other}", gettext_noop("Fill {name}"), name)]
        case "add-worker":
            found = [_button(verb, gettext_noop("Add a worker"))]
        case "add-control-plane":
            found = [_button(verb, gettext_noop("Add a control plane node"))]
        case _:
            found = []
    return {f"{verb}:{number}": each for number, each in enumerate(found, 1)}
