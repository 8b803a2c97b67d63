"""The page of stills that differ between two revisions."""

import io
import re
from pathlib import Path

from PIL import Image

from tools.gallery.comparison import NOISE, Report, find_change


def draw(blue: int) -> bytes:
    """Return a black still with one blue pixel."""
    image, file = Image.new("RGB", (8, 8)), io.BytesIO()
    image.putpixel((2, 3), (0, 0, blue))
    image.save(file, "png")
    return file.getvalue()


def test_one_faint_pixel_is_a_change_but_antialiasing_is_not() -> None:
    assert find_change(draw(0), draw(NOISE + 1)) == (2, 3, 3, 4)
    assert find_change(draw(0), draw(NOISE)) is None


def test_the_page_has_only_the_changed_added_and_removed_stills(tmp_path: Path) -> None:
    (tmp_path / "earlier-run.png").touch()
    old, new = draw(0), draw(255)
    report = Report(tmp_path, "main")

    report.add(
        "pods",
        {"same": old, "changed": old, "removed": old},
        {"same": old, "changed": new, "added": new},
    )

    page = report.page.read_text()
    stills = [tmp_path / name for name in re.findall(r'src="(.+?)"', page)]
    assert "3 of 4 stills differ from main" in page
    assert re.findall(r"<h2>pods: (\w+)", page) == ["changed", "added", "removed"]
    assert [each.read_bytes() for each in stills] == [old, new, new, old]
    assert set(tmp_path.glob("*.png")) == set(stills)
