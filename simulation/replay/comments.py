"""Parses the `# title:`, `# show:`, `# zoom:` and `# choose:` directives in a script's comments."""

import re
from collections.abc import Collection, Iterator
from difflib import get_close_matches

from simulation.replay.format import Localized
from simulation.scenarios.script import Script

COMMENT = re.compile(r"#\s*(\w+)(?:\.([\w-]+))?\s*:(.*)")
NAMES = ("title", "show", "zoom", "choose")


def read_comment(script: Script, name: str, place: int = 0) -> Localized:
    """Return the text of a directive such as `# show.ko: …` by language. `place` is the next statement's index."""
    texts: Localized = {}
    for statement_index, comment in script.comments:
        if statement_index != place or not (match := COMMENT.fullmatch(comment)):
            continue
        directive, language, text = match.groups()
        if directive.lower() == name and text.strip():
            language = (language or "en").lower()
            texts[language] = f"{texts.get(language, '')} {text.strip()}".lstrip()
    return texts


def find_near_misses(
    script: Script, text: str, languages: Collection[str]
) -> Iterator[tuple[int, str]]:
    """Yield a line number and a warning for each directive that looks misspelled or misplaced."""
    lines = enumerate(text.splitlines(), 1)
    for index, comment in script.comments:
        number = next(number for number, line in lines if line == comment)
        if not (match := COMMENT.fullmatch(comment)):
            continue
        name, language = match[1].lower(), (match[2] or "en").lower()
        if name not in NAMES:
            for suggestion in get_close_matches(name, NAMES, 1, cutoff=0.75):
                yield number, f'"# {match[1]}:" is ignored. Did you mean "# {suggestion}:"?'
        elif language not in languages:
            yield number, f'"{language}" isn\'t a language. Use {" or ".join(languages)}'
        elif name == "title" and index:
            yield number, '"# title:" is ignored here. Move it above the first command'
