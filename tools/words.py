"""Translation checker and compiler for all user-facing strings.

`python -m tools.words` compiles the catalogs. `--check` fails if a string has no Korean translation, if a
translation is unused, if a text uses a name that the glossary has retired, or if a Korean page of the manual is
out of date.
"""

import re
import sys
from pathlib import Path

from babel.messages import pofile

from clusterlab.content.glossary import TERMS
from simulation.chaos.sentences import SENTENCES
from simulation.lab.catalogs import CATALOG, REASONS
from simulation.why import sentences as why
from tools import vendor
from tools.catalogs import LOCALE_DIR, compile_catalogs
from tools.korean_manual import find_outdated_pages
from tools.retired_names import find_retired_names
from tools.script_strings import unquote

ROOT = Path(__file__).resolve().parents[1]
IN_TEMPLATE = re.compile(r"""{%\s*trans(?:late)?\s+("[^"]*"|'[^']*')""")
IN_BLOCK = re.compile(
    r"{%\s*blocktrans(?:late)?\b[^%]*%}(.*?){%\s*endblocktrans(?:late)?\s*%}", re.S
)
IN_PYTHON = re.compile(r"""\bn?gettext(?:_noop|_lazy)?\(\s*("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')""")
VARIABLE = re.compile(r"{{\s*(\w+)\s*}}")


def of_templates() -> list[str]:
    """Return the strings of the templates."""
    found: set[str] = set()
    templates = ROOT / "templates"
    for path in sorted([*templates.rglob("*.html"), *templates.rglob("*.txt")]):
        text = path.read_text(encoding="utf-8")
        found.update(unquote(match) for match in IN_TEMPLATE.findall(text))
        singulars = (match.partition("{% plural %}")[0] for match in IN_BLOCK.findall(text))
        found.update(VARIABLE.sub(r"%(\1)s", each) for each in singulars)
    return sorted(found)


def of_python() -> list[str]:
    """Return the strings that the server writes itself, into files that it hands out."""
    found: set[str] = set()
    for path in sorted((ROOT / "clusterlab").rglob("*.py")):
        found.update(map(unquote, IN_PYTHON.findall(path.read_text(encoding="utf-8"))))
    return sorted(found)


def load_korean_translations() -> dict[str, str]:
    """Return the Korean translations from all catalogs, by English text."""
    texts: dict[str, str] = {}
    for path in sorted(LOCALE_DIR.glob("ko/LC_MESSAGES/*.po")):
        with path.open("rb") as stream:
            for message in pofile.read_po(stream):
                english, korean = message.id, message.string
                if message.pluralizable and korean:
                    english, korean = english[0], korean[0]
                if english and korean:
                    texts[str(english)] = str(korean)
    return texts


def problems() -> list[str]:
    """Return what is missing or left over."""
    wanted = {
        *vendor.strings(),
        *of_templates(),
        *of_python(),
        *REASONS.values(),
        *SENTENCES.values(),
        *why.SENTENCES.values(),
        *why.PHASES.values(),
        *CATALOG.values(),
        *(text for both in TERMS.values() for text in both),
    }
    known = load_korean_translations()
    found = [f"no Korean for: {text}" for text in sorted(wanted - known.keys())]
    found += [f"used nowhere: {text}" for text in sorted(known.keys() - wanted)]
    return found


def main() -> int:
    """Write or check."""
    if "--check" in sys.argv:
        found = [*problems(), *find_retired_names(ROOT), *find_outdated_pages(ROOT)]
        print("\n".join(found) or "every word has both languages")
        return 1 if found else 0
    compile_catalogs()
    return 0


if __name__ == "__main__":
    sys.exit(main())
