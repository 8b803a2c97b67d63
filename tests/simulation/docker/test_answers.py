"""Lines to which the real client answered: docker 28.2.2, before an engine that had these containers and images."""

import re
from pathlib import Path

import pytest

from tests.support.engine.docker_user import Person

ANSWER = re.compile(
    r"^\$ (?P<line>.*)\n(?P<said>(?:(?!\$ ).*\n)*?)\[(?P<status>\d+)\]\n", re.MULTILINE
)
ANSWERS = list(ANSWER.finditer((Path(__file__).parent / "answers.txt").read_text(encoding="utf-8")))


@pytest.fixture(scope="module")
def person() -> Person:
    """A lab with two more images; no line of the file changes anything."""
    person = Person()
    person.types("docker pull nginx")
    person.types("docker pull busybox")
    return person


@pytest.mark.parametrize("answer", ANSWERS, ids=[each["line"] for each in ANSWERS])
def test_a_line_is_answered_as_the_real_client_answers_it(person: Person, answer: re.Match[str]):
    assert person.types(answer["line"]) == answer["said"]
    assert person.status == int(answer["status"])


def test_the_file_of_answers_is_read_whole():
    text = (Path(__file__).parent / "answers.txt").read_text(encoding="utf-8")
    assert len(ANSWERS) == text.count("\n$ ") + 1
