"""The cache of parsed content never returns a result for other files or other code."""

import os
from pathlib import Path

import pytest

from clusterlab.content.lessons import loader, registry
from clusterlab.runtime.storage import build_cache


class Source:
    """A folder with one file, and a parser that counts its runs."""

    def __init__(self, folder: Path) -> None:
        folder.mkdir()
        self.file = folder / "en.md"
        self.file.write_text("one")
        self.runs = 0

    def parse(self) -> str:
        self.runs += 1
        return self.file.read_text()

    def load(self) -> str:
        return build_cache.load_or_build("entry", self.parse, self.file.parent)


@pytest.fixture(autouse=True)
def empty_cache(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(build_cache, "FOLDER", tmp_path / "cache")


@pytest.fixture
def source(tmp_path: Path) -> Source:
    return Source(tmp_path / "source")


def test_a_folder_is_parsed_again_only_when_its_content_changes(source: Source) -> None:
    assert (source.load(), source.load(), source.runs) == ("one", "one", 1)
    before = source.file.stat()

    source.file.write_text("two")
    os.utime(source.file, ns=(before.st_atime_ns, before.st_mtime_ns))

    assert source.load() == "two"
    assert len(list(build_cache.FOLDER.iterdir())) == 1


def test_other_code_does_not_use_the_entry(source: Source, monkeypatch: pytest.MonkeyPatch) -> None:
    source.load()
    monkeypatch.setattr(build_cache, "_CODE", b"another release")

    assert (source.load(), source.runs) == ("one", 2)


def test_a_damaged_entry_is_replaced(source: Source) -> None:
    source.load()
    entry = build_cache.FOLDER / "entry"
    entry.write_bytes(entry.read_bytes().replace(b"one", b"bad"))

    assert (source.load(), source.load(), source.runs) == ("one", "one", 2)


def test_a_file_that_is_edited_during_parsing_is_not_cached(source: Source) -> None:
    def edit_and_parse() -> str:
        source.file.write_text("two")
        return source.parse()

    build_cache.load_or_build("entry", edit_and_parse, source.file.parent)
    source.file.write_text("one")

    assert source.load() == "one"


def test_loading_works_where_nothing_can_be_cached(source: Source) -> None:
    build_cache.FOLDER.write_text("not a folder")

    assert (source.load(), source.load(), source.runs) == ("one", "one", 2)


def test_a_new_process_gets_the_same_lesson_without_parsing_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    folder = next(registry.course_folders())
    # An edition number that this process hasn't loaded gets past the cache in memory.
    parsed = registry._load(folder, 1_001)
    monkeypatch.delattr(loader, "load_lesson")

    cached = registry._load(folder, 1_002)

    assert (cached.structure, cached.words) == (parsed.structure, parsed.words)
