"""Types lines into an On call lab as the page does, and reports what each one showed."""

from typing import Any, NamedTuple

from simulation.kernel.units import SECOND, Duration
from simulation.lab import commands, queries
from simulation.lab.lab import Applied, Lab
from tests.support.engine.terminals import a_lab


class Looked(NamedTuple):
    """A line's output, the ids in its `shown`, and its `facts`."""

    text: str
    stdout: str
    shown: set[str]
    facts: dict[str, Any]


def on_call(lab: Lab | None = None) -> Lab:
    """Put a lab, or a new default lab, on call."""
    lab = lab or a_lab()
    lab.sessions.state.is_on_call = True
    return lab


def submit(lab: Lab, command: dict[str, Any]) -> str:
    """Submit a command that must be accepted, and return its id."""
    id = f"line-{lab.world.moves}"
    assert isinstance(lab.submit(commands.parse(command), id, "tester"), Applied), command
    return id


def look(
    lab: Lab, line: str, inside: tuple[str, ...] = (), patience: Duration = 70 * SECOND
) -> Looked:
    """Run a line, and press Ctrl-C if it's still running when the patience is over."""
    body = queries.answer(lab, {"ask": "line", "line": line, "inside": inside})
    for order in body.get("orders", ()):
        submit(lab, order)
    if not body["waits"] and not body.get("records"):
        text = body.get("before", "") + body["stdout"] + body["stderr"]
        return Looked(text, body["stdout"], set(body.get("shown", ())), body.get("facts", {}))
    id, end = submit(lab, {"do": "kubectl", "argv": body["argv"]}), lab.now + patience
    while lab.sessions.state.sessions[id].exit_code is None and lab.now < end:
        lab.advance(min(lab.now + 200, end))
    submit(lab, {"do": "cancel", "session": id})
    body = queries.answer(lab, {"ask": "session", "session": id})
    text = "".join(f"{each['text']}\n" for each in body["lines"])
    stdout = "".join(f"{each['text']}\n" for each in body["lines"] if each["stream"] == "stdout")
    return Looked(text, stdout, set(body.get("shown", ())), body.get("facts", {}))
