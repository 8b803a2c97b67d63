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
    """Drops a replay's chapters and slides, and rewords its captions. The original is kept, so they can come back."""

    skipped_slides = forms.RegexField(
        r"\A[0-9. ]*\Z", required=False, max_length=limits.REPLAY_SKIPPED_CHARACTERS_MAX
    )

    def __init__(self, replay: StoredReplay, data: QueryDict) -> None:
        super().__init__(data if "edits_chapters" in data else None)
        self._original = bytes(replay.original or replay.content)
        self._edits = msgspec.convert(replay.edits or {}, Edits, str_keys=True)
        self.initial["skipped_slides"] = self._edits.skipped_slides
        self.rows: list[ChapterRow] = []
        for number, command in enumerate(packer.list_commands(self._original)):
            keep, caption = f"keep-{number}", f"caption-{number}"
            is_kept = number not in self._edits.dropped
            self.fields[keep] = forms.BooleanField(required=False, initial=is_kept)
            self.fields[caption] = forms.CharField(
                required=False,
                max_length=limits.REPLAY_CAPTION_CHARACTERS_MAX,
                initial=localize(self._edits.captions.get(number, {}), get_language()),
            )
            self.rows.append(ChapterRow(command, self[keep], self[caption]))

    def clean(self) -> None:
        """A replay needs something to show. The field for slides is hidden, so its error is the form's."""
        if self.has_error("skipped_slides"):
            self.add_error(
                None, gettext("The choice of slides is invalid. Reload the page, and choose again.")
            )
        if not any(each.is_kept.data for each in self.rows):
            raise forms.ValidationError(gettext("Keep at least one chapter."))

    def changes(self) -> dict[str, Any]:
        """Return the fields of the stored replay that change."""
        if not self.is_bound:
            return {}
        source = self.cleaned_data if "skipped_slides" in self.data else self.initial
        edits = Edits(skipped_slides=source["skipped_slides"])
        for number, row in enumerate(self.rows):
            if not row.is_kept.data:
                edits.dropped.add(number)
            if text := self.cleaned_data[row.caption.name]:
                edits.captions[number] = {get_language(): text}
        if edits == self._edits:
            return {}
        edited = apply_edits(packer.unpack(self._original), edits)
        return {
            "original": self._original,
            "edits": msgspec.to_builtins(edits, str_keys=True),
            "content": msgspec.msgpack.encode(packer.compress(edited)),
        }
