"""The words of the page in the reader's language: one dictionary for the browser, one for its tooltips.

The strings of the JavaScript and the templates of reasons are marked in one catalogue; what has no
translation is shown in English, and `tools/words.py` fails when that happens.
"""

import json
from functools import cache
from itertools import chain
from pathlib import Path
from typing import Any

from django.utils.html import json_script
from django.utils.safestring import SafeString
from django.utils.translation import get_language, gettext

from clusterlab.labs.glossary import TERMS
from clusterlab.labs.spellings import SPELLINGS
from simulation.lab.catalogs import REASONS

PAGE_WORDS: dict[str, list[str]] = json.loads(
    Path(__file__).with_name("page_words.json").read_text("utf-8")
)
"""The strings of the browser's modules by the scripts that show them; `python -m tools.words` writes them."""


def words(*scripts: str) -> dict[str, str]:
    """Return English text or reason key to the text in the active language, as far as scripts show it.

    An English text that says the same in that language is left out: the page shows its keys then.
    """
    lists = (
        texts for where, texts in PAGE_WORDS.items() if not set(scripts).isdisjoint(where.split())
    )
    found = {text: said for text in sorted(chain(*lists)) if (said := gettext(text)) != text}
    found.update({key: gettext(template) for key, template in REASONS.items()})
    return found


def words_script(*scripts: str) -> SafeString:
    """Return the element that brings its scripts' words to a page."""
    return _script(get_language(), scripts)


@cache
def _script(language: str, scripts: tuple[str, ...]) -> SafeString:
    return json_script(words(*scripts), "words", encoder=AsWritten)


def terms() -> dict[str, tuple[str, str, str]]:
    """Return each term of the screen to its title, its two sentences, and how sentences spell it."""
    language = get_language()
    return {
        term: (gettext(title), gettext(text), SPELLINGS.get(term, {}).get(language, ""))
        for term, (title, text) in TERMS.items()
    }


class AsWritten(json.JSONEncoder):
    """JSON that keeps Korean characters as they are: escaped, each takes six bytes."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**{**options, "ensure_ascii": False})
