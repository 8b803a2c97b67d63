"""Masks Secret values and lab keys in a replay.

A distinctive value is masked everywhere. Doing that to an ordinary word would garble the replay, and the gaps would
give the word away. So a word stays in kubectl commands that can't print a Secret. A common one, such as a number or
a name in the picture, is only masked where it's assigned or printed as a value.
"""

import re
from collections.abc import Collection
from typing import Any

import msgspec

from clusterlab.runtime.mirror.mirror_store import shorten
from clusterlab.runtime.mirror.secret_masking import MASK, mask_command, mask_manifest
from simulation.kernel.meter import Meter
from simulation.replay.format import Chapter
from simulation.replay.secret_log import Entry

LINK_KEY = re.compile(r"(?<=[?&]k=)[\w-]{20,}")
WORD = re.compile(r"[A-Za-z][a-z]{3,11}|[A-Z]{4,12}")
COMMON = re.compile(r".{1,3}|[\d.]{4,5}|true|false|secret|password")
NAME = re.compile(r"[\w.-]+")
PARAMS = re.compile(r'"params":\{[^}]*')
KUBECTL = re.compile(r"(kubectl|k) ")
MAY_PRINT_SECRET = re.compile(
    r"(?i:secret)|stringData|base64|\b(exec|logs|run|debug|attach|env)\b| -- |[;&$`<\n]"
)
PRINTS_VALUES = re.compile(r"base64|printenv|\becho\b[^|;]{0,200}\$")
"""The output of such a command has values at any position."""
LABEL = re.compile(r"""(?<![\w.-])([\w.-]++)["']?[ \t]*[:=][ \t]*["']?$""")
BEFORE_VALUE = re.compile(
    r"""(?:^|\b(?:echo|printf)(?: -\w+| \S*%s\S*)* |(?:^|[;&] *|export )\w+=| -p|://\w*:)["']?$"""
)
AFTER_VALUE = re.compile(r"""$|["'\\,}@]| *[|>;&)#]| -| \w+=""")
CONTEXT_LENGTH = 100


class Masker:
    """Masks the chapters of one replay."""

    def __init__(
        self, entries: set[Entry], keys: Collection[str], chapters: list[Chapter], meter: Meter
    ) -> None:
        values = {*keys, *(value for _, value in entries)} - {""}
        self._values = sorted(values, key=lambda each: (-len(each), each))
        self._entries, self._meter = entries, meter
        words = set(filter(WORD.fullmatch, values))
        self._common = set(filter(COMMON.fullmatch, values)) | (values & _list_names(chapters[0]))
        # The stage depends on a frame's names and statuses, and a word such as "postgres" may be one of them.
        for _, delta in (frame for each in chapters for frame in each.frames if words):
            text = PARAMS.sub("", bytes(delta).decode())
            self._common |= words.intersection(re.findall(r"\w+", text))
        self._ordinary = words | self._common

    def mask_chapter(self, chapter: Chapter) -> None:
        """Mask a chapter's commands, output, caption, frames and steps."""
        lines = [line for _, line in chapter.commands]
        chapter.commands = [
            (at, shorten(mask_command(self._mask_text(line, _is_public(line)))))
            for at, line in chapter.commands
        ]
        output = self._mask_text(
            "\n".join(line for _, line in chapter.output),
            is_public=bool(lines) and all(map(_is_public, lines)),
            has_values=any(map(PRINTS_VALUES.search, lines)),
        )
        times = (at for at, _ in chapter.output)
        chapter.output = [*zip(times, mask_manifest(output).split("\n"), strict=False)]
        chapter.caption = {key: self._mask_text(text) for key, text in chapter.caption.items()}
        chapter.frames = [(at, self._mask_frame(delta)) for at, delta in chapter.frames]
        for step in chapter.steps:
            step.sentences = self._mask_json(step.sentences, is_text=True)
            step.light, step.election, step.evidence = self._mask_json(
                [step.light, step.election, step.evidence]
            )

    def _find(self, text: str) -> list[str]:
        self._meter.spend(len(self._values) * (100 + len(text)) // 1_000)
        return [each for each in self._values if each in text]

    def _mask_text(self, text: str, is_public: bool = False, has_values: bool = False) -> str:
        found = self._find(text)
        text = _replace(LINK_KEY.sub(MASK, text), [e for e in found if e not in self._ordinary])
        words = [each for each in found if each in self._ordinary]
        if not words:
            return text
        rare = [each for each in words if each not in self._common]

        def mask(match: re.Match[str]) -> str:
            self._meter.spend(CONTEXT_LENGTH + len(rare))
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

    def _mask_frame(self, delta: msgspec.Raw) -> msgspec.Raw:
        if self._common.issuperset(self._find(bytes(delta).decode())):
            return delta
        return msgspec.Raw(msgspec.json.encode(self._mask_json(msgspec.json.decode(delta))))

    def _mask_json(self, item: Any, is_text: bool = False) -> Any:
        self._meter.spend(1)
        if isinstance(item, list):
            return [self._mask_json(each, is_text) for each in item]
        if isinstance(item, dict):
            # A sentence's parameters are only text, so a word can be masked there.
            return {
                self._mask_json(key): self._mask_json(each, is_text or key == "params")
                for key, each in item.items()
            }
        if not isinstance(item, str):
            return item
        kept = self._common if is_text else self._ordinary
        return _replace(item, [each for each in self._find(item) if each not in kept])


def _is_public(line: str) -> bool:
    return bool(KUBECTL.match(line)) and not MAY_PRINT_SECRET.search(line)


def _list_names(opening: Chapter) -> set[str]:
    """Return the names of the things in the first picture, such as worker-1 and shop.local."""
    rows = msgspec.json.decode(opening.frames[0][1])
    return {name for _, key, *_ in rows for name in NAME.findall(key)}


def _replace(text: str, values: list[str]) -> str:
    for value in values:
        text = text.replace(value, MASK)
    return text
