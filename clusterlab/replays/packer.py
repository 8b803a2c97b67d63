"""Packs a replay, its player and its fonts into one HTML page that makes no requests. It needs no site or database."""

import base64
import gzip
import hashlib
import re
from collections.abc import Collection
from functools import cache, partial
from html import escape
from typing import NamedTuple

import msgspec
from django.conf import settings
from django.template.loader import render_to_string
from django.utils.translation import gettext, override

from clusterlab.content.sheets.cues import localize
from clusterlab.labs.translations import build_catalog
from clusterlab.replays.limits import REPLAY_COMMANDS_MAX
from clusterlab.replays.masking import ChapterMasker
from clusterlab.runtime.masking.secret_values import find_entries
from simulation.replay import limits
from simulation.replay.format import Replay
from simulation.replay.recorder import ReplayRecorder, TooLong
from simulation.replay.stories import add_stories

BUILT = settings.BASE_DIR / "static" / "vendor"
FONT_FACE = re.compile(r'@font-face{font-family:([^;]+);[^}]*?url\("(.+?)"\)[^}]*?range:([^}]+)}')
CODE_POINTS = re.compile(r"U\+(\w+)(?:-(\w+))?", re.IGNORECASE)


class Content(msgspec.Struct):
    """A finished replay, as it's stored."""

    data: bytes
    """The Replay, as gzipped JSON."""
    characters: dict[str, str]
    """The characters that it shows in each language, which decide the font subsets."""
    commands: list[str] = []
    """Each chapter's commands on one line, so that listing them needs no frames. Some stored replays lack this."""


class Player(msgspec.Struct):
    """The player's bundle, which `python -m tools.vendor` writes."""

    script: str
    styles: str
    fonts: str
    notices: str
    strings: tuple[str, ...]


class Page(NamedTuple):
    """A page, and the content security policy that only lets its own script run."""

    html: str
    policy: str


def finish(
    recorder: ReplayRecorder,
    keys: Collection[str] = (),
    is_partial: bool = False,
    has_steps: bool = True,
) -> Content:
    """End a recording, add the steps of Why?, mask its Secrets and some lab keys, and compress it."""
    recorder.end_lab()
    chapters, meter = recorder.chapters, recorder.meter
    translators = {language: partial(_translate, language) for language, _ in settings.LANGUAGES}
    if has_steps:
        add_stories(chapters, recorder.actions, translators)
    lines = (line for each in chapters for _, line in each.commands)
    masker = ChapterMasker(find_entries(recorder.secrets, meter, lines), keys, chapters, meter)
    for chapter in chapters:
        masker.mask_chapter(chapter)
    return compress(Replay(chapters, is_partial))


def _translate(language: str, text: str) -> str:
    with override(language):
        return str(gettext(text))


def compress(replay: Replay) -> Content:
    """Return a replay as it's stored."""
    chapters, characters = replay.chapters, {}
    shared = set(msgspec.json.encode([(e.frames, e.commands, e.output) for e in chapters]).decode())
    for language, _ in settings.LANGUAGES:
        texts = [localize(text, language) for e in chapters for text in (e.caption, e.detail)]
        texts += ["".join(step.sentences[language]) for each in chapters for step in each.steps]
        characters[language] = "".join(sorted(shared.union(*texts)))
    data = gzip.compress(msgspec.json.encode(replay), compresslevel=6, mtime=0)
    return Content(data, characters, _join_commands(replay))


def list_commands(stored: bytes) -> list[str]:
    """Return a line for each chapter in a stored Content."""
    return msgspec.msgpack.decode(stored, type=Content).commands or _join_commands(unpack(stored))


def _join_commands(replay: Replay) -> list[str]:
    return ["; ".join(line.partition("\n")[0] for _, line in e.commands) for e in replay.chapters]


def unpack(stored: bytes) -> Replay:
    """Return the replay in a stored Content."""
    data = gzip.decompress(msgspec.msgpack.decode(stored, type=Content).data)
    return msgspec.json.decode(data, type=Replay)


def name_limit(problem: Exception) -> str:
    """Return the name of the limit behind TooLong or TooMuchWork."""
    return str(problem) if isinstance(problem, TooLong) else "work"


def describe_limit(name: str) -> str:
    """Return the message for a recording that reached a limit. Older recordings don't name theirs."""
    details = {
        "actions": gettext("It reaches the limit of {n} actions. Record a shorter demo.").format(
            n=limits.REPLAY_CHAPTERS_MAX
        ),
        "commands": gettext(
            "It reaches the limit of {n} commands, including autosaves and API requests. Record a shorter demo."
        ).format(n=REPLAY_COMMANDS_MAX),
        "hours": gettext(
            "It reaches the limit of {n} hours of lab time. Record a shorter demo."
        ).format(n=limits.REPLAY_HOURS_MAX),
        "bytes": gettext(
            "It reaches the limit of {n} MB. Record a shorter demo, or use a smaller cluster."
        ).format(n=limits.REPLAY_BYTES_MAX // 10**6),
        "work": gettext(
            "It reaches the limit of about {n} minutes of computing. Record a shorter demo, or use a smaller cluster."
        ).format(n=limits.REPLAY_WORK_MAX // 60_000_000),
    }
    return " ".join([gettext("This is too much for one replay."), details.get(name, "")]).strip()


def pack(content: Content, title: str, language: str, try_url: str = "") -> Page:
    """Return a replay's page. With a `try_url`, it offers Try it from here."""
    player = _load_player()
    catalog = build_catalog(language, player.strings)
    script = catalog.script.decode().replace("<", r"\x3c") + ";" + player.script
    digest = _base64(hashlib.sha256(script.encode()).digest())
    policy = (
        f"default-src 'none'; script-src 'sha256-{digest}'; style-src 'unsafe-inline'; "
        "font-src data:; img-src data:; base-uri 'none'; form-action 'none'"
    )
    shown = [content.characters[language], player.styles, *player.strings, *catalog.texts.values()]
    context = {
        "language": language,
        "title": title,
        "policy": policy,
        "styles": _embed_fonts(player.fonts, title + "".join(shown)) + player.styles,
        "script": script,
        "data": _base64(content.data),
        "notices": escape(player.notices, quote=False),
        "try_url": try_url,
    }
    with override(language):
        return Page(render_to_string("replays/player.html", context), policy)


@cache
def _load_player() -> Player:
    return msgspec.json.decode((BUILT / "replay.json").read_bytes(), type=Player)


def _embed_fonts(stylesheet: str, text: str) -> str:
    """Return the font subsets that a text needs. Where subsets overlap, the later one wins."""
    rules, used = [], {*map(ord, set(text))}
    missing: dict[str, set[int]] = {}
    for face in reversed([*FONT_FACE.finditer(stylesheet)]):
        family, file, ranges = face.groups()
        if found := missing.setdefault(family, set(used)) & _code_points(ranges):
            missing[family] -= found
            url = f"data:font/woff2;base64,{_base64((BUILT / file).read_bytes())}"
            rules.append(face[0].replace(file, url))
    return "".join(reversed(rules))


@cache
def _code_points(ranges: str) -> set[int]:
    pairs = CODE_POINTS.findall(ranges)
    return {each for low, high in pairs for each in range(int(low, 16), int(high or low, 16) + 1)}


def _base64(content: bytes) -> str:
    return base64.b64encode(content).decode()
