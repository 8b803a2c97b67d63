"""The forms on a replay's page."""

from typing import Any, NamedTuple

import msgspec
from django import forms
from django.http import QueryDict
from django.utils.translation import get_language, gettext

from clusterlab.content.sheets.cues import localize
from clusterlab.replays import limits, packer
from clusterlab.replays.models import StoredReplay
from simulation.replay.edits import Edits, apply_edits


class PublishForm(forms.Form):
    """A replay's settings."""

    title = forms.CharField(max_length=limits.REPLAY_TITLE_CHARACTERS_MAX)
    allows_copies = forms.BooleanField(required=False)
    is_in_course = forms.BooleanField(required=False)


class ChapterRow(NamedTuple):
    """A chapter's line in the form."""

    command: str
    is_kept: forms.BoundField
    caption: forms.BoundField


class ChaptersForm(forms.Form):
    """Drops a replay's chapters and rewords their captions. The original is kept, so a chapter can come back."""

    def __init__(self, replay: StoredReplay, data: QueryDict) -> None:
        super().__init__(data if "edits_chapters" in data else None)
        self._original = bytes(replay.original or replay.content)
        self._recording = packer.unpack(self._original)
        self._edits = msgspec.convert(replay.edits or {}, Edits, str_keys=True)
        self.rows: list[ChapterRow] = []
        for number, chapter in enumerate(self._recording.chapters):
            keep, caption = f"keep-{number}", f"caption-{number}"
            is_kept = number not in self._edits.dropped
            self.fields[keep] = forms.BooleanField(required=False, initial=is_kept)
            self.fields[caption] = forms.CharField(
                required=False,
                max_length=limits.REPLAY_CAPTION_CHARACTERS_MAX,
                initial=localize(self._edits.captions.get(number, {}), get_language()),
            )
            command = "; ".join(line.partition("\n")[0] for _, line in chapter.commands)
            self.rows.append(ChapterRow(command, self[keep], self[caption]))

    def clean(self) -> None:
        """A replay needs something to show."""
        if not any(each.is_kept.data for each in self.rows):
            raise forms.ValidationError(gettext("Keep at least one chapter."))

    def changes(self) -> dict[str, Any]:
        """Return the fields of the stored replay that change."""
        if not self.is_bound:
            return {}
        edits = Edits()
        for number, row in enumerate(self.rows):
            if not row.is_kept.data:
                edits.dropped.add(number)
            if text := self.cleaned_data[row.caption.name]:
                edits.captions[number] = {get_language(): text}
        if edits == self._edits:
            return {}
        return {
            "original": self._original,
            "edits": msgspec.to_builtins(edits, str_keys=True),
            "content": msgspec.msgpack.encode(packer.compress(apply_edits(self._recording, edits))),
        }
