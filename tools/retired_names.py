"""Finds the names that the glossary has retired, in everything that learners and instructors read."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

GLOSSARY = "docs/glossary.md"
# The catalogs hold every string of the interface, in both languages. Archived lessons are ZIP files, so none match.
TEXTS = (
    "locale/**/*.po",
    "README*.md",
    "docs/*.md",
    "templates/**/*.md",
    "clusterlab/content/**/*.md",
    "clusterlab/editor/*.txt",
    *(
        f"{folder}/**/*.{suffix}"
        for folder in ("alerts", "classes", "examples", "lessons", "tasks", "week")
        for suffix in ("md", "txt")
    ),
)
# Commands, keys and addresses keep their documented names.
CODE_OR_LINK = re.compile(r"`[^`]*`|\]\([^)]*\)")
HANGUL = "[가-힣]"


@dataclass(frozen=True)
class RetiredName:
    """A synonym that's no longer used, and today's name in the same language."""

    synonym: str
    name: str

    @property
    def pattern(self) -> str:
        """Match the synonym, unless it follows today's name in parentheses."""
        # A Korean noun runs into its particle, so only its start is a word boundary.
        ending = r"s?\b" if self.name.isascii() else ""
        # Only Korean text has to use a Korean name.
        start = "" if self.name.isascii() else f"^(?=.*{HANGUL}).*"
        name = re.escape(self.name)
        return rf"{start}(?<!{name}\()(?<!{name} \()\b{re.escape(self.synonym)}{ending}"


def read_retired_names(glossary: str) -> list[RetiredName]:
    """Return the synonyms in the last column of the glossary's table."""
    rows = [line.split("|")[1:-1] for line in glossary.splitlines() if line.startswith("|")]
    return [
        RetiredName(synonym, re.split(r"[,(]", english if is_english else korean)[0].strip())
        for english, korean, _meaning, retired in rows[2:]
        for synonym in map(str.strip, retired.split(","))
        if synonym
        for is_english in [synonym.isascii() and synonym != english.strip()]
    ]


def find_retired_names(root: Path) -> Iterator[str]:
    """Yield a message, with its file and line, for each use of a retired name."""
    names = read_retired_names((root / GLOSSARY).read_text(encoding="utf-8"))
    for path in sorted({path for texts in TEXTS for path in root.glob(texts)} - {root / GLOSSARY}):
        text = path.read_text(encoding="utf-8").lower()
        candidates = [each for each in names if each.synonym.lower() in text]
        for number, line in enumerate(text.split("\n"), 1):
            for each in candidates:
                if re.search(each.pattern, CODE_OR_LINK.sub("``", line), re.IGNORECASE):
                    yield (
                        f'{path.relative_to(root)}:{number}: write "{each.name}", '
                        f'not "{each.synonym}" (see {GLOSSARY})'
                    )
