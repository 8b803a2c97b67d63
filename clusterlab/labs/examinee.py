"""What an examinee's socket may send: only the messages that the terminal and the editor need."""

from clusterlab.runtime.messaging.mailbox import Message
from simulation.kernel.reasons import Refused
from simulation.lab.commands import FAULTS

QUERIES = ("faults", "kinds", "line", "replacement", "session", "yaml")
COMMANDS = ("apply", "cancel", "kubectl", "save-file", *FAULTS)
"""Faults such as `load` and `power-on` are terminal commands too."""


def check_allowed(message: Message) -> None:
    """Raise Refused unless an examinee may send this message."""
    body = message.body
    if message.kind == "query" and body["ask"] in QUERIES:
        # Clients expect this reason for the plain command. The lab refuses every other way to run it.
        if str(body.get("line", "")).split()[:1] == ["request"]:
            raise Refused("exam-no-trace")
    elif message.kind != "command" or body["do"] not in COMMANDS:
        raise Refused("exam-terminal-only")
