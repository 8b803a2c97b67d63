"""Reads the week's folder: what its days share, and each day's own folder."""

from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from clusterlab.content.files import has_file, read_from
from clusterlab.content.languages import LANGUAGES, read_texts
from clusterlab.content.lessons import lab_setup
from clusterlab.content.problems import InvalidContent, Problem
from clusterlab.content.tasks.shop_file import CHANGES_FILE, SHOP_FILE
from clusterlab.content.texts import Section, to_plain_text
from clusterlab.content.week.schema import Day, DayFile, DayText, Night, Shared
from clusterlab.content.yaml_reader import YamlReader
from simulation.chaos.report import KINDS
from simulation.lab.pieces.catalog import PIECES

DAY_FILE, NIGHT_FILE = "day.yaml", "night.yaml"
LINES = ("short", "subject", "owner", "goal", "piece", "thanks", "takeaway")


class Week(NamedTuple):
    """The loaded week."""

    shared: Shared
    scenario: str
    shop: str
    """Saturday's manifests."""
    texts: dict[str, Section]
    days: list[Day]

    def read_sentence(self, heading: str, language: str) -> str:
        """Return the paragraph under a heading of the shared text."""
        return to_plain_text(self.texts[language].parts[heading].text[0])


def load_week(folder: Path) -> Week:
    """Return the week in a folder, or raise InvalidContent."""
    reader, shared = _read_yaml(folder, "week.yaml", Shared)
    texts = read_texts(folder, LANGUAGES, {}, reader.problems)
    days = [each.parent for each in sorted(folder.glob(f"*/{DAY_FILE}"))]
    if reader.problems:
        raise InvalidContent(reader.problems)
    overlay = shared.lab.adds.removeprefix(lab_setup.LOCAL_FILE_PREFIX)
    return Week(
        shared,
        lab_setup.build_scenario({overlay: read_from(folder, overlay)}, shared.lab),
        read_from(folder, SHOP_FILE),
        {language: root for language, (_, root) in texts.items()},
        [_load_day(each, number) for number, each in enumerate(days, 1)],
    )


def _read_yaml(folder: Path, name: str, schema: type) -> tuple[YamlReader, Any]:
    reader = YamlReader(f"{folder.name}/{name}")
    found = reader.read(read_from(folder, name), schema)
    if reader.problems:
        raise InvalidContent(reader.problems)
    return reader, found


def _load_day(folder: Path, number: int) -> Day:
    reader, file = _read_yaml(folder, DAY_FILE, DayFile)
    reader.check_name(file.disaster.kind, KINDS, "disaster", "kind")
    _check_dials(reader, file.piece, file.stops)
    for place, move in enumerate(file.solution):
        _check_dials(reader, move.piece, [move.dial], "solution", place)
    night = _read_yaml(folder, NIGHT_FILE, Night)[1] if has_file(folder, NIGHT_FILE) else None
    texts = read_texts(folder, LANGUAGES, {}, reader.problems)
    for language, (_, root) in texts.items():
        problems = _list_missing_text(file, root, (*LINES, "night") if night else LINES)
        reader.problems += (Problem(f"{folder.name}/{language}.md", *each) for each in problems)
    if reader.problems:
        raise InvalidContent(reader.problems)
    changes = read_from(folder, CHANGES_FILE) if has_file(folder, CHANGES_FILE) else ""
    words = {language: _text(*each) for language, each in texts.items()}
    return Day(folder.name.partition("-")[2], number, file, changes, words, night)


def _check_dials(reader: YamlReader, piece: str, dials: list[str], *path: str | int) -> None:
    reader.check_name(piece, PIECES, *path, "piece")
    for dial in dials if piece in PIECES else ():
        reader.check_name(dial, map(str, PIECES[piece].stops), *path, "dial" if path else "stops")


def _list_missing_text(
    file: DayFile, root: Section, lines: tuple[str, ...]
) -> Iterator[tuple[int, str]]:
    parts = defaultdict(lambda: Section(1), root.parts)
    for name in lines:
        if len(parts[name].text) != 1:
            yield parts[name].line, f'Write one paragraph under "## {name}".'
    if not parts["hints"].items:
        yield parts["hints"].line, 'Write a list under "## hints".'
    if len(parts["beats"].items) != len(file.disaster.beats):
        yield parts["beats"].line, 'Write one list item for each beat under "## beats".'


def _text(title: str, root: Section) -> DayText:
    lines = {name: to_plain_text(root.parts[name].text[0]) for name in LINES}
    beats = [to_plain_text(each) for each in root.parts["beats"].items]
    night = to_plain_text(root.parts["night"].text[0]) if "night" in root.parts else ""
    return DayText(title, hints=root.parts["hints"], beats=beats, night=night, **lines)
