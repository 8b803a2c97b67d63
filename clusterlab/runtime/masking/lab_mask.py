"""Lab mask: hides a lab's Secrets in anything that is sent to someone who may only watch it."""

import base64
import re
from collections.abc import Collection
from typing import Any

import msgspec

from clusterlab.runtime import limits
from clusterlab.runtime.masking.masker import Masker
from clusterlab.runtime.mirror.secret_masking import MASK
from simulation.kernel.meter import Meter
from simulation.replay.secret_log import Entry, decode

VALUE_MAPS = ("data", "stringData", "literals")
VALUE_FIELDS = ("value", "stdout", "text")
"""Where even a short, common value is a value, and not the name of something."""
ENCODED_MASK = base64.b64encode(MASK.encode()).decode()
"""Clients decode a Secret's data, so it has to stay base64."""


class LabMask:
    """A lab's secret values. `names` are the ones that also name something in the picture.

    Masking raises TooMuchWork instead of taking too long.
    """

    def __init__(self, entries: Collection[Entry] = (), names: Collection[str] = ()) -> None:
        self.entries, self.names = list(entries), set(names)
        self._by_spelling: dict[bytes, set[Entry]] = {}
        for key, value in entries:
            for spelling in (value.encode(), msgspec.json.encode(value)[1:-1]):
                self._by_spelling.setdefault(spelling, set()).add((key, value))

    def mask_json(self, encoded: bytes, is_frame: bool = False) -> Any:
        """Return a JSON document with its values masked, or None if it has none."""
        masker = self._narrow(encoded)
        # Every frame has small numbers and names, and only an inspection shows them as a Secret's.
        if not masker.values or (is_frame and masker.common.issuperset(masker.values)):
            return None
        return _mask_item(masker, msgspec.json.decode(encoded), "", "")

    def mask_body(self, body: bytes) -> bytes:
        """Mask an HTTP body: a JSON document, one on each line, or text."""
        if not self._narrow(body).values:
            return body
        return b"\n".join(map(self._mask_line, body.split(b"\n")))

    def _mask_line(self, line: bytes) -> bytes:
        try:
            masked = self.mask_json(line)
        except msgspec.DecodeError, UnicodeDecodeError:
            return self._narrow(line).mask_text(line.decode(errors="replace")).encode()
        return line if masked is None else msgspec.json.encode(masked)

    def _narrow(self, content: bytes) -> Masker:
        """Return a masker for just the values that occur in some content."""
        meter = Meter(limits.MASK_WORK_MAX)
        meter.spend(len(self._by_spelling) * (100 + len(content)) // 1_000)
        found = (each for spelling, each in self._by_spelling.items() if spelling in content)
        return Masker(set[Entry]().union(*found), self.names, meter)


def _mask_item(masker: Masker, item: Any, field: str, parent: str) -> Any:
    masker.meter.spend(1)
    if isinstance(item, list):
        return [_mask_item(masker, each, field, parent) for each in item]
    if isinstance(item, dict):
        # A word stays in a key, because it may be a field of the message itself.
        return {
            key if re.fullmatch(r"[a-z_A-Z]+", key) else _mask_item(masker, key, "", ""): (
                each if key == "t" and not field else _mask_item(masker, each, key, field)
            )
            for key, each in item.items()
        }
    if not isinstance(item, str):
        return item
    if item in masker.common and parent not in VALUE_MAPS and field not in VALUE_FIELDS:
        return item
    masked = masker.mask_text(item)
    return ENCODED_MASK if parent == "data" and masked == MASK and decode(item) else masked
