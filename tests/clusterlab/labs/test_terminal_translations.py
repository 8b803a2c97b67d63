"""The page can fetch a translation for each of the terminal's messages."""

import re

from django.test import Client

from simulation.kernel.message_catalog import LINES, PARTS
from simulation.lab.catalogs import CATALOG

PLACEHOLDER = re.compile(r"\{\w+\}")


def test_every_message_has_korean_with_the_same_placeholders() -> None:
    korean = Client().get("/terminal/ko.json").json()["messages"]

    assert korean.keys() == CATALOG.keys()
    assert korean["help-start"] == "먼저 해 볼 만한 세 가지:"
    for key, english in CATALOG.items():
        assert set(PLACEHOLDER.findall(korean[key])) == set(PLACEHOLDER.findall(english)), key


def test_translations_are_also_listed_by_their_english_text() -> None:
    korean = Client().get("/terminal/ko.json").json()

    assert korean["lines"] == {text: korean["messages"][key] for key, text in LINES.items()}
    assert korean["parts"] == {text: korean["messages"][key] for key, text in PARTS.items()}


def test_english_is_the_catalog_itself() -> None:
    assert Client().get("/terminal/en.json").json()["messages"] == CATALOG


def test_an_unsupported_language_is_not_found() -> None:
    assert Client().get("/terminal/fr.json").status_code == 404
