"""Lesson Markdown is shown as written, or `lesson prove` reports it."""

import shutil
from pathlib import Path

import pytest

from clusterlab.content.lessons import lint, registry
from clusterlab.content.texts import MarkdownParser, Section, Text, to_plain_text
from clusterlab.lessons.management.commands.lesson import STARTER


def parse(markdown: str) -> Section:
    reader = MarkdownParser("ko.md")
    _, root = reader.read(f"# Title\n{markdown}\n")
    assert reader.problems == []
    return root


@pytest.mark.parametrize("space", ["\u00a0", "\u3000", "\u202f", "\u200b", " \ufeff"])
def test_any_space_can_follow_a_heading_or_list_marker(space: str) -> None:
    text = (STARTER / "en.md").read_text(encoding="utf-8")
    typed = text
    for marker in ("#", "\n-", "\n1."):
        typed = typed.replace(f"{marker} ", marker + space)

    assert MarkdownParser("en.md").read(typed) == MarkdownParser("en.md").read(text)


def test_a_heading_can_use_full_width_marks() -> None:
    assert list(parse("\uff03\uff03 step").parts) == ["step"]


def test_a_no_break_space_can_follow_an_answer_letter() -> None:
    assert parse("- a.\u00a0Five").answers == {"a": [["text", "Five"]]}


@pytest.mark.parametrize(
    ("markdown", "pieces"),
    [
        ("**파드(Pod)**는", [["strong", "파드(Pod)"], ["text", "는"]]),
        (
            "**50%**가 **끝**.",
            [["strong", "50%"], ["text", "가 "], ["strong", "끝"], ["text", "."]],
        ),
        ("즉**(주의)**예요", [["text", "즉"], ["strong", "(주의)"], ["text", "예요"]]),
        ("**`web`**은", [["code", "web"], ["text", "은"]]),
        ("`f()**가`", [["code", "f()**가"]]),
    ],
)
def test_bold_works_between_punctuation_and_hangul(markdown: str, pieces: Text) -> None:
    assert parse(markdown).text == [pieces]


def test_a_paragraph_or_item_keeps_its_leading_date() -> None:
    root = parse("2026. 3. 2. 개강\n\n- 3. 9. 휴강\n- 종강")

    assert [to_plain_text(text) for text in root.text] == ["2026. 3. 2. 개강"]
    assert [to_plain_text(text) for text in root.items] == ["3. 9. 휴강", "종강"]


def test_a_link_around_code_keeps_its_address() -> None:
    assert parse("[`kubectl`](https://example.com/)").text == [
        [["link", "kubectl", "https://example.com/"]]
    ]


@pytest.mark.parametrize(
    ("markdown", "message"),
    [("**Look ** here.", "would show **"), ("3. 2. is the date.", "cannot show this list item")],
)
def test_markup_that_cannot_be_shown_is_reported_but_the_lesson_still_loads(
    tmp_path: Path, markdown: str, message: str
) -> None:
    path = Path(shutil.copytree(STARTER, tmp_path / "our-shop")) / "en.md"
    path.with_name("ko.md").unlink()
    text = path.read_text(encoding="utf-8").replace("### say\n", f"### say\n{markdown}\n\n")
    path.write_text(text, encoding="utf-8")

    (problem,) = lint.lint_lesson(registry.load_folder(path.parent))

    assert (problem.file, problem.line) == ("our-shop/en.md", 7)
    assert message in problem.text
