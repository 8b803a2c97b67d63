"""Components' stylesheets use the design tokens, and no stylesheet uses a feature that Safari 16.4 lacks."""

import re

import pytest

from tools.vendor import BUILT, ROOT

RULES = {
    "Use a --text token, or em in a picture": r"\bfont(?:-size)?: (?:\w+ )*[\d.]+(?:px|rem|pt)",
    "Use a --radius token": r"radius:[^;]* (?:[4-9]|[1-8]\d)px",
    "Use a color token": r": [^;{]*(?:#[\da-f]{3,8}\b|rgba?\()[^{]*;",
    "Break at 700, 1100 or 1600px": r"@media.*width[ :<>=]+(?!(?:70|110|160)[01]px)\d",
}


def find(files: str, pattern: str) -> list[str]:
    paths = (path for path in (ROOT / "static").rglob(files) if path.parent != BUILT)
    return [
        f"{path.relative_to(ROOT)}:{number}: {line.strip()}"
        for path in paths
        for number, line in enumerate(path.read_text("utf-8").splitlines(), 1)
        if re.search(pattern, line)
    ]


@pytest.mark.parametrize("advice", RULES)
def test_components_use_the_tokens(advice: str) -> None:
    assert not (found := find("*.module.css", RULES[advice])), "\n".join([advice, *found])


def test_underlines_are_styled_with_longhand_properties() -> None:
    assert find("*.css", r"text-decoration: [\w-]+ \w") == []


def test_safe_alignment_is_only_used_in_grids() -> None:
    sheets = (path for path in (ROOT / "static").rglob("*.css") if path.parent != BUILT)
    rules = [rule for path in sheets for rule in path.read_text("utf-8").split("}")]
    assert [rule for rule in rules if ": safe " in rule and "display: flex" in rule] == []
