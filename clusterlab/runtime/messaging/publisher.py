"""Publisher for labs' frames and responses. It writes the channel layer's format, many per round trip."""

import zlib
from functools import cache
from typing import Any, Protocol

import msgspec
from channels.layers import get_channel_layer

from clusterlab.runtime import keys, limits
from simulation.kernel.meter import TooMuchWork

LARGE = ("snapshot", "moment", "answer")
"""Message types that can be large enough to compress: full frames, histories and kubectl output."""
FRAMES = ("snapshot", "moment", "delta")

EncodedMessage = tuple[str, bytes]
"""A Redis channel and the payload to publish on it."""

_JSON = msgspec.json.Encoder()


class Mask(Protocol):
    """Hides a lab's Secrets (masking/lab_mask.py)."""

    def mask_json(self, encoded: bytes, is_frame: bool = False) -> Any:
        """Return a JSON document with its values masked, or None if it has none."""


@cache
def _layer() -> Any:
    return get_channel_layer()


def encode_message(lab: str, content: dict[str, Any], mask: Mask | None = None) -> EncodedMessage:
    """Encode a message to a lab's viewers; content["t"] is its kind.

    If the message shows a Secret, it carries a second version, "masked", for those who may only watch.
    """
    text = _JSON.encode(content)
    payloads = [_pack(content["t"], text)]
    if mask and (masked := _apply(mask, content, text)):
        payloads.append(_pack(content["t"], _JSON.encode(masked)))
    if (size := max(size for _, size in payloads)) > limits.FRAME_BYTES_MAX:
        return encode_message(lab, _replace_oversized(content, size))
    message: dict[str, Any] = {"type": "lab.told", "lab": lab, **payloads[0][0]}
    if len(payloads) > 1:
        message["masked"] = payloads[1][0]
    for name in ("t", "seq", "base", "epoch", "socket"):
        if name in content:
            message[name] = content[name]
    return keys.group_channel(lab), _layer().serialize(message)


def _pack(kind: str, text: bytes) -> tuple[dict[str, Any], int]:
    """Return the field that carries a message, and its size."""
    if kind in LARGE and len(text) > limits.PICTURE_TEXT_BYTES_MAX:
        compressed = zlib.compress(text, 1)
        return {"bytes": compressed}, len(compressed)
    return {"text": text.decode()}, len(text)


def _apply(mask: Mask, content: dict[str, Any], text: bytes) -> dict[str, Any] | None:
    """Return a message's masked version, or None if it needs none. One that can't be masked is withheld."""
    try:
        masked = mask.mask_json(text, is_frame=content["t"] in FRAMES)
    except TooMuchWork:
        reason = {"key": "too-many-secrets", "params": {}}
        if content["t"] == "delta":
            return content | {"d": [], "messages": []}
        masked = {"t": "refused" if "id" in content else "trouble", "reason": reason}
    return masked and masked | {name: content[name] for name in ("id", "socket") if name in content}


def _replace_oversized(content: dict[str, Any], size: int) -> dict[str, Any]:
    """Return the replacement for a message that is too large to send.

    A delta becomes a gap, which makes the hub request a snapshot. A snapshot becomes an error for all viewers, and
    an answer becomes a refusal for its sender.
    """
    if content["t"] == "delta":
        return {name: content[name] for name in ("epoch", "base", "seq")} | {"t": "gap"}
    reason = {"key": "frame-too-large", "params": {"size": size, "limit": limits.FRAME_BYTES_MAX}}
    if content["t"] == "snapshot":
        return {"t": "trouble", "reason": reason}
    recipient: dict[str, Any] = {
        name: content[name] for name in ("id", "socket") if name in content
    }
    return {"t": "refused", **recipient, "reason": reason}


def encode_trouble(lab: str, key: str) -> EncodedMessage:
    """Encode the message that says why a lab is stopped. An empty key means that it's running again."""
    reason = {"key": key, "params": {}} if key else None
    return encode_message(lab, {"t": "trouble", "reason": reason})


def encode_moved(lab: str, to: str) -> EncodedMessage:
    """Encode the message that a lab's links now open another lab."""
    return encode_message(lab, {"t": "moved", "to": to})


def publish(out: list[EncodedMessage], reached: dict[str, int] | None = None) -> None:
    """Publish messages in one round trip. `reached` has the latest time that each lab's viewers have seen."""
    if not out:
        return
    pipe = keys.connection().pipeline(transaction=False)
    for lab, at in (reached or {}).items():
        pipe.set(keys.lab_time(lab), at, ex=limits.FORGET_S)
    for channel, content in out:
        pipe.publish(channel, content)
    pipe.execute()
