"""`make check` notices a Korean page that has fallen behind its English page."""

import pytest

from tools.korean_manual import REVIEWS, find_outdated_pages, record_reviews


@pytest.fixture
def root(tmp_path):
    for name, text in (
        (REVIEWS, "{}"),
        ("docs/lab.md", "# Lab\n\nPower off a node.\n\n## Rewind\n"),
        ("docs/lab.ko.md", "# 실험실\n\n노드를 꺼 보세요.\n\n## 되감기\n"),
        ("docs/kinds.md", "# Kinds\n"),
    ):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text, "utf-8")
    record_reviews(tmp_path, [tmp_path / "docs/lab.ko.md"])
    return tmp_path


def edit(page, old, new):
    page.write_text(page.read_text("utf-8").replace(old, new), "utf-8")


def test_a_changed_english_page_fails_until_its_korean_page_is_reviewed(root):
    edit(root / "docs/lab.md", "a node", "two nodes")

    (problem,) = find_outdated_pages(root)
    assert problem.startswith("docs/lab.ko.md: lab.md has changed.")

    record_reviews(root, [root / "docs/lab.ko.md"])
    assert list(find_outdated_pages(root)) == []


def test_rewrapping_and_a_better_korean_sentence_need_no_review(root):
    edit(root / "docs/lab.md", "off a", "off\r\na")
    edit(root / "docs/lab.ko.md", "꺼 보세요", "끄세요")

    assert list(find_outdated_pages(root)) == []


def test_a_review_does_not_excuse_a_missing_section(root):
    edit(root / "docs/lab.ko.md", "## 되감기\n", "")
    record_reviews(root, [root / "docs/lab.ko.md"])

    assert list(find_outdated_pages(root)) == [
        "docs/lab.ko.md: give it the same headings as lab.md, in the same order"
    ]
