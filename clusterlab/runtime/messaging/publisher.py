"""Publisher for labs' frames and responses. It writes the channel layer's format, many per round trip."""

import zlib
from functools import cache
from typing import Any

import msgspec
from channels.layers import get_channel_layer

from clusterlab.runtime import keys, limits

LARGE = ("snapshot", "moment", "answer")
"""Messages that hold a whole picture, a history, or what kubectl prints."""

EncodedMessage = tuple[str, bytes]
"""A channel, and what is to be published on it."""

_JSON = msgspec.json.Encoder()


@cache
def _layer() -> Any:
    return get_channel_layer()


def encode_message(lab: str, content: dict[str, Any]) -> EncodedMessage:
    """Encode a message to a lab's viewers; content["t"] is its kind."""
    text = _JSON.encode(content)
    message: dict[str, Any] = {"type": "lab.told", "lab": lab}
    if content["t"] in LARGE and len(text) > limits.PICTURE_TEXT_BYTES_MAX:
        said = message["bytes"] = zlib.compress(text, 1)
    else:
        said, message["text"] = text, text.decode()
    if len(said) > limits.FRAME_BYTES_MAX:
        return encode_message(lab, _instead(content, len(said)))
    for name in ("t", "seq", "base", "epoch", "socket"):
        if name in content:
            message[name] = content[name]
    return keys.group_channel(lab), _layer().serialize(message)


def _instead(content: dict[str, Any], size: int) -> dict[str, Any]:
    """Return what is sent in place of something that is too large for a socket.

    After a missing delta the hub asks for a snapshot. If the snapshot itself is too large, viewers get the
    reason, and so does the sender of a question whose answer is too large.
    """
    if content["t"] == "delta":
        return {name: content[name] for name in ("epoch", "base", "seq")} | {"t": "gap"}
    reason = {"key": "frame-too-large", "params": {"size": size, "limit": limits.FRAME_BYTES_MAX}}
    if content["t"] == "snapshot":
        return {"t": "trouble", "reason": reason}
    asker = {name: content[name] for name in ("id", "socket") if name in content}
    return {"t": "refused", **asker, "reason": reason}


def encode_trouble(lab: str, key: str) -> EncodedMessage:
    """Encode the message that says why a lab is stopped. An empty key means that it's running again."""
    reason = {"key": key, "params": {}} if key else None
    return encode_message(lab, {"t": "trouble", "reason": reason})


def encode_moved(lab: str, to: str) -> EncodedMessage:
    """Encode the message that a lab's links now open another lab."""
    return encode_message(lab, {"t": "moved", "to": to})


def publish(out: list[EncodedMessage], reached: dict[str, int] | None = None) -> None:
    """Send everything in one round trip, and store which instants of labs viewers have seen."""
    if not out:
        return
    pipe = keys.connection().pipeline(transaction=False)
    for lab, at in (reached or {}).items():
        pipe.set(keys.lab_time(lab), at, ex=limits.FORGET_S)
    for channel, content in out:
        pipe.publish(channel, content)
    pipe.execute()
