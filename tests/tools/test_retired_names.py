"""The check for names that the glossary has retired."""

from pathlib import Path

import pytest

from tools.retired_names import find_retired_names

GLOSSARY = """\
| English | Korean | Meaning | Retired |
| --- | --- | --- | --- |
| Customer | 손님 | Someone who visits the shop | shopper, 고객 |
| Course (a learner's) | 과정 | A series of lessons | 코스 |
| Gateway API | 게이트웨이 API | The successor to Ingress | Gateway API |
| Quorum | 정족수 | A majority | 쿼럼 |
| Zone | 영역 | A group of nodes | |
"""


def check(root: Path, path: str, text: str) -> list[str]:
    for name, content in (("docs/glossary.md", GLOSSARY), (path, text)):
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(content, encoding="utf-8")
    return list(find_retired_names(root))


@pytest.mark.parametrize(
    "path",
    [
        "locale/ko/LC_MESSAGES/home.po",
        "lessons/01-our-shop/challenge/ko.md",
        "lessons/01-our-shop/speaker-notes.txt",
        "tasks/ship-the-shop/ko.md",
        "week/1-saturday/ko.md",
        "alerts/cant-pay/ko.md",
        "classes/a-node-dies.txt",
        "docs/learning.ko.md",
    ],
)
def test_a_retired_name_is_reported_with_its_file_and_line(tmp_path: Path, path: str) -> None:
    assert check(tmp_path, path, "손님이 와요.\n고객이 와요.\n") == [
        f'{path}:2: write "손님", not "고객" (see docs/glossary.md)'
    ]


def test_an_english_name_can_be_retired_in_korean_text(tmp_path: Path) -> None:
    assert check(tmp_path, "README.ko.md", "Gateway API를 써요.") == [
        'README.ko.md:1: write "게이트웨이 API", not "Gateway API" (see docs/glossary.md)'
    ]


def test_an_english_name_is_found_in_any_case_and_number(tmp_path: Path) -> None:
    assert check(tmp_path, "README.md", "Shoppers fill their carts.") == [
        'README.md:1: write "Customer", not "shopper" (see docs/glossary.md)'
    ]


@pytest.mark.parametrize(
    "text",
    [
        "정족수(쿼럼)가 필요해요.",
        "Pass `--shopper`.",
        "See [customers](lab.md#shoppers).",
        "Use the Gateway API.",
        "게이트웨이 API(Gateway API)를 써요.",
        "디스코스",
        "shopperless",
    ],
)
def test_other_names_code_links_and_longer_words_are_allowed(tmp_path: Path, text: str) -> None:
    assert check(tmp_path, "docs/lab.md", text) == []
