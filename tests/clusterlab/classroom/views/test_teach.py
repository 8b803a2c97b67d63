"""The instructor's home page."""

import re
from html import unescape

import pytest
from django.utils.html import strip_tags

from clusterlab.content.lessons.registry import course_lessons
from tests.support.server.courses import new_course, staff_client

pytestmark = pytest.mark.django_db
CLOSED = re.compile(r'<details class="fold"[^>]*>(<summary>.*?</summary>).*?</details>', re.S)


def test_it_opens_with_under_300_words() -> None:
    page = staff_client(new_course()).get("/teach").text.partition("<body")[2]
    page = re.sub(r"(?s)<(script|svg)\b.*?</\1>", "", CLOSED.sub(r"\1", page))
    words = unescape(strip_tags(page.replace("<", " <"))).split()
    assert {"Cloud", "Demo", "lesson"} <= set(words) and len(words) < 300


def test_lessons_are_grouped_by_part_and_only_the_basics_have_numbers() -> None:
    page = staff_client(new_course()).get("/teach").text
    assert re.findall(r'value="lesson:([^"]+)" data-teach', page) == list(course_lessons())
    assert re.findall(r'class="num">(\d+)', page) == [str(n) for n in range(1, 13)]
    assert page.count("<summary>Running real applications: ") == 5
