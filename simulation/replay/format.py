"""The replay format, which static/js/pages/replay/format.ts reads.

Published replays are stored in this format and must work with later versions of the player. After an incompatible
change to these fields or to the frames' rows, increment VERSION and convert the older versions in format.ts.
"""

from typing import Any

import msgspec

from simulation.kernel.units import Instant
from simulation.scenarios.recording import Recording

VERSION = 1
Localized = dict[str, str]
"""Translations of a string, keyed by language code."""


class StoryStop(msgspec.Struct):
    """One step of a Why? explanation. The replay pauses here during a presentation."""

    frame: int
    sentences: dict[str, list[str]]
    """The step's sentences, by language."""
    level: str
    light: list[str]
    election: dict[str, Any] | None
    evidence: str
    """The command that would show this step on a real cluster."""


class Chapter(Recording):
    """An action and its effects. The first frame precedes the action and is a delta from the previous chapter."""

    caption: Localized = {}
    output: list[tuple[Instant, str]] = []
    shown_ms: list[int] = []
    """The maximum display time of each frame, excluding pauses that the player adds."""
    messages: dict[int, list[list[Any]]] = {}
    """Raft vote messages, keyed by the index of the frame that follows them."""
    choice: str = ""
    """If set, the chapter only plays for a viewer who chose to power off this node."""
    steps: list[StoryStop] = []
    starts_story: bool = False
    """Whether the first step shows this chapter's own action."""
    ends_at_step: bool = False
    """Whether the cluster diagram is unchanged after the last step."""
    is_dropped: bool = False
    """Whether the chapter is hidden. It keeps one frame, because the next chapter's deltas depend on it."""
    close_up: tuple[str, str] | None = None
    """The kind and the key of the thing whose close-up the chapter shows."""
    detail: Localized = {}
    """A second line under the caption, such as a question's answers."""
    notes: Localized = {}
    """What a presenter says. Only a bundled scene has notes or a detail, so neither is masked."""
    hides_claim: bool = False
    """Whether the close-up's sentence is left out, because it could give away an answer."""


class Replay(msgspec.Struct):
    """A whole replay. The first chapter shows the lab before any action."""

    chapters: list[Chapter]
    is_partial: bool = False
    """Whether some history was left out because it can't be replayed."""
    version: int = VERSION
