"""The guide for teachers, followed to its end: what it says to type makes a lesson that is proved."""

import re
from io import StringIO
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command

from clusterlab.content.lessons import proof
from tests.support.server.running import ROOT

GUIDE = (ROOT / "docs" / "writing.md").read_text(encoding="utf-8")


@pytest.fixture
def one_seed(monkeypatch: pytest.MonkeyPatch) -> None:
    """Play each lesson once instead of twice."""
    monkeypatch.setattr(proof, "SEEDS", proof.SEEDS[:1])


def lesson(*arguments: object) -> str:
    """Type `clusterlab lesson …`, and return what it says."""
    output = StringIO()
    call_command("lesson", *map(str, arguments), stdout=output)
    return output.getvalue()


def replace_from(path: Path, beginning: str, new: str) -> None:
    text = path.read_text(encoding="utf-8")
    assert text.count(beginning) == 1
    path.write_text(text[: text.index(beginning)] + new, encoding="utf-8")


@pytest.mark.slow
def test_following_the_guide_produces_a_lesson_that_passes_its_proof(tmp_path: Path) -> None:
    folder = tmp_path / "our-shop"
    happens, text = re.findall(r"```(?:yaml|markdown)\n(.*?)```", GUIDE, re.DOTALL)

    assert "en.md, ko.md, lesson.yaml" in lesson("new", folder)
    replace_from(folder / "lesson.yaml", "  - id: delete", happens)
    replace_from(folder / "en.md", "## delete", text)
    (folder / "ko.md").unlink()

    result = lesson("prove", folder)
    assert "All checks passed." in result
    assert "answer b comes true" in result


@pytest.mark.slow
@pytest.mark.usefixtures("one_seed")
def test_the_starter_lesson_passes_its_proof_in_one_language_too(tmp_path: Path) -> None:
    folder = tmp_path / "우리-학교" / "our-shop"
    lesson("new", folder, "--language", "ko")

    assert sorted(path.name for path in folder.iterdir()) == ["ko.md", "lesson.yaml"]
    assert "All checks passed." in lesson("prove", folder.parent)


@pytest.mark.slow
@pytest.mark.usefixtures("one_seed")
def test_a_mistake_ends_the_proof_with_its_file_and_line(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    lesson("new", "our-shop")
    path = tmp_path / "our-shop" / "lesson.yaml"
    path.write_text(path.read_text().replace("right: b", "right: a"))

    output = StringIO()
    with pytest.raises(SystemExit) as ended:
        call_command("lesson", "prove", "our-shop", stdout=output)

    assert ended.value.code == 1
    assert (
        "\nour-shop/lesson.yaml:16: Only answer a should come true, but b did" in output.getvalue()
    )


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("Our Shop", "only lowercase letters"),
        ("a-node-dies", "The course already has"),
        ("full", "is not empty"),
    ],
)
def test_a_lesson_begins_where_it_can_be_and_overwrites_nothing(
    tmp_path: Path, name: str, expected: str
) -> None:
    (tmp_path / "full").mkdir()
    (tmp_path / "full" / "exam.txt").write_text("…")

    with pytest.raises(CommandError, match=expected):
        lesson("new", tmp_path / name)
