"""Masks Secret values and lab keys in a replay."""

import re
from collections.abc import Collection
from typing import Any

import msgspec

from clusterlab.runtime.masking.masker import NAME, WORD, Masker, replace_values
from clusterlab.runtime.mirror.mirror_store import shorten
from clusterlab.runtime.mirror.secret_masking import mask_command, mask_manifest
from simulation.kernel.meter import Meter
from simulation.replay.format import Chapter
from simulation.replay.secret_log import Entry

PARAMS = re.compile(r'"params":\{[^}]*')
KUBECTL = re.compile(r"(kubectl|k) ")
MAY_PRINT_SECRET = re.compile(
    r"(?i:secret)|stringData|base64|\b(exec|logs|run|debug|attach|env)\b| -- |[;&$`<\n]"
)
PRINTS_VALUES = re.compile(r"base64|printenv|\becho\b[^|;]{0,200}\$")
"""The output of such a command has values at any position."""


class ChapterMasker(Masker):
    """Masks the chapters of one replay."""

    def __init__(
        self, entries: set[Entry], keys: Collection[str], chapters: list[Chapter], meter: Meter
    ) -> None:
        entries = entries | {("", key) for key in keys}
        names = _list_names(chapters[0])
        words = {value for _, value in entries if WORD.fullmatch(value)}
        # The stage depends on a frame's names and statuses, and a word such as "postgres" may be one of them.
        for _, delta in (frame for each in chapters for frame in each.frames if words):
            text = PARAMS.sub("", bytes(delta).decode())
            names |= words.intersection(re.findall(r"\w+", text))
        super().__init__(entries, names, meter)

    def mask_chapter(self, chapter: Chapter) -> None:
        """Mask a chapter's commands, output, caption, frames and steps."""
        lines = [line for _, line in chapter.commands]
        chapter.commands = [
            (at, shorten(mask_command(self.mask_text(line, _is_public(line)))))
            for at, line in chapter.commands
        ]
        output = self.mask_text(
            "\n".join(line for _, line in chapter.output),
            is_public=bool(lines) and all(map(_is_public, lines)),
            has_values=any(map(PRINTS_VALUES.search, lines)),
        )
        times = (at for at, _ in chapter.output)
        chapter.output = [*zip(times, mask_manifest(output).split("\n"), strict=False)]
        chapter.caption = {key: self.mask_text(text) for key, text in chapter.caption.items()}
        chapter.frames = [(at, self._mask_frame(delta)) for at, delta in chapter.frames]
        for step in chapter.steps:
            step.sentences = self._mask_json(step.sentences, is_text=True)
            step.light, step.election, step.evidence = self._mask_json(
                [step.light, step.election, step.evidence]
            )

    def _mask_frame(self, delta: msgspec.Raw) -> msgspec.Raw:
        if self.common.issuperset(self._find(bytes(delta).decode())):
            return delta
        return msgspec.Raw(msgspec.json.encode(self._mask_json(msgspec.json.decode(delta))))

    def _mask_json(self, item: Any, is_text: bool = False) -> Any:
        self.meter.spend(1)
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
        kept = self.common if is_text else self._ordinary
        return replace_values(item, [each for each in self._find(item) if each not in kept])


def _is_public(line: str) -> bool:
    return bool(KUBECTL.match(line)) and not MAY_PRINT_SECRET.search(line)


def _list_names(opening: Chapter) -> set[str]:
    """Return the names of the things in the first picture, such as worker-1 and shop.local."""
    rows = msgspec.json.decode(opening.frames[0][1])
    return {name for _, key, *_ in rows for name in NAME.findall(key)}
