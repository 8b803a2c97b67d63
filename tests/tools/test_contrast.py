"""The design tokens meet WCAG AA's contrast in both themes."""

import re
from itertools import product

import pytest

from tools.vendor import ROOT

TEXT_RATIO_MIN = 4.5
BORDER_RATIO_MIN = 3
APPS = [f"app-{name}" for name in (*range(10), "system")]
TEXTS = ["text", "text2", "muted", "accent", "ok", "warn-text", "bad", "gone", "raft", *APPS]
PAGES = ["bg", "stage", "surface", "raised", "card", "code-bg"]
FILLS = ["soft", "plane", "office", "floor", "wall", "pavement", "warn-fill", "bad-fill"]
TINTS = [f"{name}-soft" for name in ("accent", "ok", "warn", "bad", "gone", "raft")]


def read_colors(theme: str) -> dict[str, bytes]:
    blocks = (ROOT / "static/css/tokens.css").read_text("utf-8").split("}")
    css = "".join(blocks[: 2 if theme == "light" else 1])
    found = re.findall(r"--([\w-]+): #(\w{6,8});", css)
    return {name: bytes.fromhex(digits) for name, digits in found}


def blend(tint: bytes, page: bytes) -> bytes:
    alpha = tint[3] / 255
    return bytes(round(alpha * tint[i] + (1 - alpha) * page[i]) for i in range(3))


def luminance(color: bytes) -> float:
    channels = (each / 255 for each in color)
    red, green, blue = (
        c / 12.92 if c <= 0.04045 else ((c + 0.055) / 1.055) ** 2.4 for c in channels
    )
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue


def contrast(one: bytes, other: bytes) -> float:
    darker, lighter = sorted([luminance(one), luminance(other)])
    return (lighter + 0.05) / (darker + 0.05)


@pytest.mark.parametrize("theme", ["light", "dark"])
def test_text_and_the_borders_of_controls_stand_out(theme: str) -> None:
    colors = read_colors(theme)
    tinted = {
        f"{tint} on {page}": blend(colors[tint], colors[page])
        for tint, page in product(TINTS, PAGES)
    }
    colors |= tinted
    pairs = [
        *product(TEXTS, [*PAGES, *FILLS, *tinted], [TEXT_RATIO_MIN]),
        *product(["on-app"], APPS, [TEXT_RATIO_MIN]),
        ("on-accent", "accent", TEXT_RATIO_MIN),
        *product(["line2", "frame"], PAGES, [BORDER_RATIO_MIN]),
    ]
    assert [(a, b) for a, b, least in pairs if contrast(colors[a], colors[b]) < least] == []
