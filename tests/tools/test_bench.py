"""The report of the measurements: what fails is said in its place, and the others are kept."""

import re
from collections.abc import Iterator
from datetime import date
from pathlib import Path
from types import SimpleNamespace

import pytest

from tools import bench


@pytest.fixture(autouse=True)
def one_redis(monkeypatch: pytest.MonkeyPatch) -> None:
    """The tests already have a server. A second one would take over its socket and break later tests."""
    monkeypatch.setattr(bench.bootstrap, "start_valkey", lambda: None)


@pytest.fixture
def today(monkeypatch: pytest.MonkeyPatch) -> date:
    """Pin the date, so that a test also passes across midnight."""
    day = date(2026, 3, 4)
    monkeypatch.setattr(bench, "datetime", SimpleNamespace(date=SimpleNamespace(today=lambda: day)))
    return day


def breaks_down() -> Iterator[bench.Row]:
    """Measure one thing, and fail at the next."""
    yield bench.make_row("first", 1.0, "s", 2.0)
    raise AssertionError("not all labs were born")


def test_a_measurement_that_fails_takes_no_other_row_along(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    measures = {"broken": breaks_down, "sound": lambda: [bench.make_row("last", 3.0, "s", 2.0)]}
    monkeypatch.setattr(bench, "BENCHES", measures)
    monkeypatch.setattr("sys.argv", ["bench"])

    status = bench.main()

    lines = [line.split() for line in capsys.readouterr().out.splitlines()]
    assert [(line[0], line[-1]) for line in lines[:3]] == [
        ("first", "ok"),
        ("broken", "born"),
        ("last", "over"),
    ]
    assert "FAILED" in lines[1]
    assert status == 1


@pytest.mark.parametrize(
    ("ceilings", "status"),
    [({}, 1), ({"slow row": 3.0}, 0), ({"slow row": 2.9}, 1), ({"fast row": 3.0}, 1)],
)
def test_a_row_over_budget_is_an_error_unless_it_is_a_known_miss_within_its_ceiling(
    monkeypatch: pytest.MonkeyPatch, ceilings: dict[str, float], status: int
) -> None:
    rows = [bench.make_row("slow row", 3.0, "s", 2.0), bench.make_row("fast row", 1.0, "s", 2.0)]
    monkeypatch.setattr(bench, "BENCHES", {"both": lambda: rows})
    monkeypatch.setattr(bench, "CEILINGS", ceilings)
    monkeypatch.setattr("sys.argv", ["bench"])

    assert bench.main() == status


def test_the_page_explains_exactly_the_rows_that_have_a_ceiling() -> None:
    page = bench.PAGE.read_text("utf-8")
    section = page.partition("## Known misses\n")[2].partition("\n## ")[0]

    assert set(re.findall(r"\*\*(.+?)\*\*", " ".join(section.split()))) == set(bench.CEILINGS)
    assert [name for name in bench.CEILINGS if f"\n| {name} | " not in page] == []


def test_figures_can_be_written_down_and_renewed_one_by_one(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, today: date
) -> None:
    measures = {
        "broken": breaks_down,
        "large": lambda: [bench.make_row("last", 1234.5, "ms", None)],
    }
    monkeypatch.setattr(bench, "BENCHES", measures)
    monkeypatch.setattr(bench, "PAGE", tmp_path / "figures.md")
    monkeypatch.setattr("sys.argv", ["bench", "--page"])

    bench.main()
    monkeypatch.setattr(
        bench, "BENCHES", {"again": lambda: [bench.make_row("first", 1.5, "s", 2.0)]}
    )
    bench.main()

    lines = (tmp_path / "figures.md").read_text().splitlines()
    assert lines[-3:] == [
        f"| first | 1.5 s | 2 | {today} |",
        f"| broken | failed |  | {today} |",
        f"| last | 1,234 ms |  | {today} |",
    ]

    monkeypatch.setattr(
        bench, "BENCHES", {"broken": lambda: [bench.make_row("second", 1.0, "s", 2.0)]}
    )
    bench.main()

    names = [line.split(" | ")[0] for line in (tmp_path / "figures.md").read_text().splitlines()]
    assert names[-3:] == ["| first", "| last", "| second"]


def test_a_row_is_updated_in_its_section_and_marked_if_over_budget(today: date) -> None:
    page = "## A\n\n| first | 1 s | 2 | 2026-01-01 |\n\n## B\n"

    updated = bench.update_page([bench.make_row("first", 3.0, "s", 2.0)], page)

    assert updated == f"## A\n\n| first | 3 s **over budget** | 2 | {today} |\n\n## B\n"
