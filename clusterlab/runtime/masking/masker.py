"""Masks known secret values and lab keys in text.

A distinctive value is masked everywhere. Doing that to an ordinary word would garble the picture, and the gaps would
give the word away. So a word stays in kubectl commands that can't print a Secret. A common one, such as a number or
a name in the picture, is only masked where it's assigned or printed as a value.
"""

import re
from collections.abc import Collection

from clusterlab.runtime.mirror.secret_masking import MASK
from simulation.kernel.meter import Meter
from simulation.replay.secret_log import Entry

LINK_KEY = re.compile(r"(?<=[?&]k=)[\w-]{20,}")
WORD = re.compile(r"[A-Za-z][a-z]{3,11}|[A-Z]{4,12}")
COMMON = re.compile(r".{1,3}|[\d.]{4,5}|true|false|secret|password")
NAME = re.compile(r"[\w.-]+")
LABEL = re.compile(r"""(?<![\w.-])([\w.-]++)["']?[ \t]*[:=][ \t]*["']?$""")
BEFORE_VALUE = re.compile(
    r"""(?:^|\b(?:echo|printf)(?: -\w+| \S*%s\S*)* |(?:^|[;&] *|export )\w+=| -p|://\w*:)["']?$"""
)
AFTER_VALUE = re.compile(r"""$|["'\\,}@]| *[|>;&)#]| -| \w+=""")
CONTEXT_LENGTH = 100


class Masker:
    """Masks a set of values. `names` are words that the picture needs."""

    def __init__(self, entries: set[Entry], names: Collection[str], meter: Meter) -> None:
        values = {value for _, value in entries} - {""}
        self.values = sorted(values, key=lambda each: (-len(each), each))
        self._entries, self.meter = entries, meter
        self.common = set(filter(COMMON.fullmatch, values)) | values.intersection(names)
        self._ordinary = set(filter(WORD.fullmatch, values)) | self.common

    def _find(self, text: str) -> list[str]:
        self.meter.spend(len(self.values) * (100 + len(text)) // 1_000)
        return [each for each in self.values if each in text]

    def mask_text(self, text: str, is_public: bool = False, has_values: bool = False) -> str:
        """Mask a text. One that `is_public` can't print a Secret, and one that `has_values` has them anywhere."""
        found = self._find(text)
        text = replace_values(
            LINK_KEY.sub(MASK, text), [e for e in found if e not in self._ordinary]
        )
        words = [each for each in found if each in self._ordinary]
        if not words:
            return text
        rare = [each for each in words if each not in self.common]

        def mask(match: re.Match[str]) -> str:
            self.meter.spend(CONTEXT_LENGTH + len(rare))
            is_rare = any(each in match[0] for each in rare)
            if has_values or (is_rare and not is_public):
                return MASK
            return MASK if self._is_value(match, is_public and not is_rare) else match[0]

        # Files without a final newline run together, and MySQL takes a password right after -p.
        run = rf"(?:(?<!\w)|(?<= -p))(?:{'|'.join(map(re.escape, words))}){{1,8}}+(?!\w)"
        return re.sub(run, mask, text, flags=re.ASCII)

    def _is_value(self, match: re.Match[str], variables_only: bool) -> bool:
        """Return whether a word is a variable's value, its own key's value, or alone on a line."""
        text, (start, end) = match.string, match.span()
        before = text[max(0, start - CONTEXT_LENGTH) : start].rpartition("\n")[2]
        after = text[end : end + CONTEXT_LENGTH].partition("\n")[0]
        key = label[1] if (label := LABEL.search(before)) else ""
        is_variable = key == "value" or (key.isupper() and key.isidentifier())
        if is_variable or (key and not variables_only and (key, match[0]) in self._entries):
            return not NAME.match(after)
        return not variables_only and bool(BEFORE_VALUE.search(before) and AFTER_VALUE.match(after))


def replace_values(text: str, values: list[str]) -> str:
    """Mask some values wherever they occur."""
    for value in values:
        text = text.replace(value, MASK)
    return text
