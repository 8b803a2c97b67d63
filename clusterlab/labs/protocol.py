"""WebSocket protocol: parsing, size limits, authorization and rate limiting of incoming messages."""

from typing import Any

import msgspec
from django.dispatch import Signal

from clusterlab.labs import examinee, limits
from clusterlab.labs.client_json import decode_json
from clusterlab.runtime.messaging.mailbox import Message
from clusterlab.runtime.models import Link
from clusterlab.runtime.token_bucket import TokenBucket
from simulation.kernel.reasons import Refused
from simulation.lab.commands import BUTTONS

MAY_COMMAND = (Link.OWNER, Link.OPERATOR, Link.EXAMINEE)
WITH_FILES = ("kubectl", "apply", "mirror", "save-file")
"""Messages that carry manifests."""
check_terminal_only = Signal()
"""Sent with an owner's `link`. A receiver returns True if the lab refuses the buttons that run kubectl."""
PLAIN_QUERIES = (
    *examinee.QUERIES,
    *("entry", "history", "kubectl", "moment", "new-app", "node", "object", "page", "subscribe"),
)
"""The queries that a protected lab answers. They report what's there, and not what's wrong with it."""


def id_of(message: dict[str, Any]) -> str:
    """Return the ID that a response to the message carries, or ""."""
    id = message.get("id", "")
    return id[: limits.ID_LENGTH_MAX] if isinstance(id, str) else ""


def parse_frame(text: str | None, raw: bytes | None) -> dict[str, Any]:
    """Decode a WebSocket frame into a message. Raise Refused if it's malformed or too large."""
    content = text.encode() if text is not None else raw or b""
    if len(content) > limits.MESSAGE_BYTES_MAX:
        raise Refused(
            "message-too-large", size_bytes=len(content), limit_bytes=limits.MESSAGE_BYTES_MAX
        )
    try:
        message = decode_json(content)
    except msgspec.DecodeError:
        raise Refused("message-malformed") from None
    if not isinstance(message, dict) or (b"\\u0000" in content and _has_nul(message)):
        raise Refused("message-malformed")
    return message


def check_question_size(message: dict[str, Any], text: str | None, raw: bytes | None) -> None:
    """Raise Refused if a message without manifests is too large. Read its ID first, or the page would keep waiting."""
    size = len(text.encode() if text is not None else raw or b"")
    if message.get("do") not in WITH_FILES and size > limits.QUESTION_BYTES_MAX:
        raise Refused("message-too-large", size_bytes=size, limit_bytes=limits.QUESTION_BYTES_MAX)


def _has_nul(message: Any) -> bool:
    """Return whether any string in a message contains a NUL, which Postgres can't store."""
    stack = [message]
    while stack:
        each = stack.pop()
        if isinstance(each, str):
            if "\0" in each:
                return True
        elif isinstance(each, dict):
            stack += [*each, *each.values()]
        elif isinstance(each, list):
            stack += each
    return False


def build_host_message(
    message: dict[str, Any], role: str, actor: str, socket: str, is_terminal_only: bool = False
) -> Message:
    """Convert a client's message into one for the lab's host. Raise Refused if it's forbidden or malformed."""
    converted = _convert(message, role, actor, socket)
    if role == Link.EXAMINEE:
        examinee.check_allowed(converted)
    if is_terminal_only and converted.kind == "command" and converted.body["do"] in BUTTONS:
        raise Refused("homework-terminal-only")
    return converted


def without_diagnosis(message: dict[str, Any]) -> dict[str, Any]:
    """Return a message whose answer names no cause. Raise Refused if that's all that it asks for.

    A task's protection can begin after its lab has opened, so the engine learns of it from each message.
    """
    if "ask" in message and message["ask"] not in PLAIN_QUERIES:
        raise Refused("homework-no-diagnosis")
    is_marked = "ask" in message or message.get("do") == "kubectl"
    return message | {"plain": True} if is_marked else message


def check_terminal_query(message: dict[str, Any]) -> None:
    """Raise Refused for a query that neither the terminal nor the editor needs."""
    if "ask" in message and message["ask"] not in (*examinee.QUERIES, "kubectl"):
        raise Refused("homework-no-diagnosis")


def _convert(message: dict[str, Any], role: str, actor: str, socket: str) -> Message:
    id = message.get("id", "")
    if not isinstance(id, str) or len(id) > limits.ID_LENGTH_MAX:
        raise Refused("message-malformed")
    if "ask" in message:
        return Message("query", id, actor, socket, message, is_viewer=role == Link.VIEWER)
    if "do" in message or "pace" in message:
        if role not in MAY_COMMAND:
            raise Refused("only-looking")
        if not id:
            raise Refused("message-malformed")
        if "do" in message:
            return Message("command", id, actor, socket, message)
        if not isinstance(message["pace"], dict):
            raise Refused("message-malformed")
        return Message("pace", id, actor, socket, message["pace"])
    raise Refused("message-unknown")


def message_bucket(now: float) -> TokenBucket:
    """Return the rate limiter for one socket's messages."""
    return TokenBucket(now, limits.MESSAGES_PER_SECOND, limits.MESSAGES_BURST)
