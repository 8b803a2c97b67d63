"""Translation checker and compiler for all user-facing strings.

`python -m tools.words` collects the browser's strings and compiles the catalogs. `--check` fails if a string has
no Korean translation, a translation is unused, or the collected list is out of date.
"""

import json
import re
import sys
from pathlib import Path

from babel.messages import pofile

from clusterlab.labs.glossary import TERMS
from simulation.lab.catalogs import CATALOG, REASONS
from tools import vendor
from tools.catalogs import LOCALE_DIR, compile_catalogs

ROOT = Path(__file__).resolve().parents[1]
LIST = ROOT / "clusterlab" / "labs" / "page_words.json"
IN_SCRIPT = re.compile(r"""\bt\(\s*("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')""")
IN_TWO = re.compile(r"""\bmany\(\s*("(?:[^"\\]|\\.)*")\s*,\s*("(?:[^"\\]|\\.)*")""")
MARKED = re.compile(r"""\bsay\(\s*("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')""")
IN_TEMPLATE = re.compile(r"""{%\s*trans(?:late)?\s+("[^"]*"|'[^']*')""")
IN_BLOCK = re.compile(
    r"{%\s*blocktrans(?:late)?\b[^%]*%}(.*?){%\s*endblocktrans(?:late)?\s*%}", re.S
)
IN_PYTHON = re.compile(r"""\bgettext(?:_noop)?\(\s*("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')""")
VARIABLE = re.compile(r"{{\s*(\w+)\s*}}")
IMPORTED = re.compile(r"""\b(?:from|import)\s*\(?\s*["'](\.[^"']+)["']""")
DEFERRED_IMPORT = re.compile(r"""\b(?:deferred\(\(\) => |withWords\()import\("[^"]+"\)""")
DEFERRED = "deferred"
"""Listed in place of a script for the strings that `withWords` fetches."""


def _unquoted(text: str) -> str:
    body = text[1:-1]
    return re.sub(r"\\(.)", r"\1", body.replace("\\n", "\n"))


def _of_script(path: Path) -> set[str]:
    text = path.read_text(encoding="utf-8")
    found = {_unquoted(match) for each in (IN_SCRIPT, MARKED) for match in each.findall(text)}
    return found.union(*(map(_unquoted, pair) for pair in IN_TWO.findall(text)))


def _with_imports(path: Path, is_complete: bool) -> set[Path]:
    """Return a module and all that it loads. Unless `is_complete`, skip modules that fetch their own strings."""
    found, waiting = set(), [path]
    while waiting:
        module = waiting.pop().resolve()
        if module not in found:
            found.add(module)
            text = module.read_text(encoding="utf-8")
            names = IMPORTED.findall(text if is_complete else DEFERRED_IMPORT.sub("", text))
            waiting += [module.parent / name for name in names]
    return found


def _reachable_strings(script: Path, is_complete: bool) -> set[str]:
    return set[str]().union(*map(_of_script, _with_imports(script, is_complete)))


def of_scripts() -> dict[str, list[str]]:
    """Return the strings that the browser's modules show, each with the scripts that may show it."""
    found: dict[str, list[str]] = {}
    for path in vendor.modules():
        for text in _of_script(path):
            found.setdefault(text, [])
    deferred: set[str] = set()
    for script, path in vendor.entry_points().items():
        embedded = _reachable_strings(path, False)
        deferred |= _reachable_strings(path, True) - embedded
        for text in embedded:
            found[text].append(script)
    for text in deferred:
        found[text].append(DEFERRED)
    return dict(sorted(found.items()))


def of_templates() -> list[str]:
    """Return the strings of the templates."""
    found: set[str] = set()
    templates = ROOT / "templates"
    for path in sorted([*templates.rglob("*.html"), *templates.rglob("*.txt")]):
        text = path.read_text(encoding="utf-8")
        found.update(_unquoted(match) for match in IN_TEMPLATE.findall(text))
        found.update(VARIABLE.sub(r"%(\1)s", match) for match in IN_BLOCK.findall(text))
    return sorted(found)


def of_python() -> list[str]:
    """Return the strings that the server writes itself, into files that it hands out."""
    found: set[str] = set()
    for path in sorted((ROOT / "clusterlab").rglob("*.py")):
        found.update(map(_unquoted, IN_PYTHON.findall(path.read_text(encoding="utf-8"))))
    return sorted(found)


def load_korean_translations() -> dict[str, str]:
    """Return the Korean translations from all catalogs, by English text."""
    texts: dict[str, str] = {}
    for path in sorted(LOCALE_DIR.glob("ko/LC_MESSAGES/*.po")):
        with path.open("rb") as stream:
            for message in pofile.read_po(stream):
                if message.id and message.string:
                    texts[str(message.id)] = str(message.string)
    return texts


def listing(texts: dict[str, list[str]]) -> str:
    """Return the file of the browser's strings, a list for each set of scripts that shows them."""
    lists: dict[str, list[str]] = {}
    for text, where in texts.items():
        lists.setdefault(" ".join(where), []).append(text)
    return f"{json.dumps(dict(sorted(lists.items())), ensure_ascii=False, indent=1)}\n"


def problems() -> list[str]:
    """Return what is missing or left over."""
    scripts, templates = of_scripts(), of_templates()
    wanted = {
        *scripts,
        *templates,
        *of_python(),
        *REASONS.values(),
        *CATALOG.values(),
        *(text for both in TERMS.values() for text in both),
    }
    known = load_korean_translations()
    found = [f"no Korean for: {text}" for text in sorted(wanted - known.keys())]
    found += [f"used nowhere: {text}" for text in sorted(known.keys() - wanted)]
    found += [f"on no page: {text}" for text, pages in scripts.items() if not pages]
    if LIST.read_text(encoding="utf-8") != listing(scripts):
        found.append(f"{LIST.name} is not what the sources say: run python -m tools.words")
    return found


def main() -> int:
    """Write or check."""
    if "--check" in sys.argv:
        found = problems()
        print("\n".join(found) or "every word has both languages")
        return 1 if found else 0
    LIST.write_text(listing(of_scripts()), encoding="utf-8")
    compile_catalogs()
    return 0


if __name__ == "__main__":
    sys.exit(main())
