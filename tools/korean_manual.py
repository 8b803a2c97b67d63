"""Keeps the manual's Korean pages in step with the English ones.

`make check` fails if an English page has changed since its Korean page was reviewed. After you've brought the
Korean page up to date, record that: `python -m tools.korean_manual docs/PAGE.ko.md`.
"""

import hashlib
import json
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path

from markdown_it import MarkdownIt

REVIEWS = "locale/ko/manual.json"
"""For each Korean page, a hash of the English text that it was reviewed against."""


def _english(page: Path) -> Path:
    return page.with_name(page.name.replace(".ko.md", ".md"))


def _hash(page: Path) -> str:
    # Rewrapping a paragraph, or a checkout's line endings, need no review.
    return hashlib.sha256(" ".join(page.read_text("utf-8").split()).encode()).hexdigest()[:16]


def _outline(page: Path) -> list[str]:
    tokens = MarkdownIt().parse(page.read_text("utf-8"))
    return [each.tag for each in tokens if each.type == "heading_open"]


def _read_reviews(root: Path) -> dict[str, str]:
    return dict(json.loads((root / REVIEWS).read_text("utf-8")))


def find_outdated_pages(root: Path) -> Iterator[str]:
    """Yield a message for each Korean page that needs a review."""
    reviews = _read_reviews(root)
    for page in sorted([*root.glob("*.ko.md"), *root.glob("docs/*.ko.md")]):
        name, english = page.relative_to(root).as_posix(), _english(page)
        if _outline(page) != _outline(english):
            yield f"{name}: give it the same headings as {english.name}, in the same order"
        elif reviews.get(name) != _hash(english):
            yield (
                f"{name}: {english.name} has changed. Update the Korean page, and then run "
                f".venv/bin/python -m tools.korean_manual {name}"
            )


def record_reviews(root: Path, pages: Iterable[Path]) -> None:
    """Record that some Korean pages say what their English pages say today."""
    reviews = {name: hash for name, hash in _read_reviews(root).items() if (root / name).exists()}
    reviews |= {each.relative_to(root).as_posix(): _hash(_english(each)) for each in pages}
    (root / REVIEWS).write_text(json.dumps(reviews, indent=2, sort_keys=True) + "\n", "utf-8")


if __name__ == "__main__":
    given = [Path(each).resolve() for each in sys.argv[1:]]
    if not given or not all(each.name.endswith(".ko.md") and each.exists() for each in given):
        sys.exit("Name the Korean pages that you've reviewed, such as docs/lab.ko.md.")
    record_reviews(Path(__file__).resolve().parents[1], given)
