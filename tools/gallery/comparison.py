"""Draws the gallery of two revisions, and writes one page of the stills that differ, side by side."""

import io
import shutil
from functools import reduce
from html import escape
from pathlib import Path

from PIL import Image, ImageChops
from playwright.sync_api import sync_playwright

from tools.gallery.stills import View, open_camera
from tools.machine import find_chromium, headless_shell
from tools.revisions import RevisionError, prepare_checkouts
from tools.vendor import ROOT

FOLDER = ROOT / ".run" / "gallery-changes"
NOISE = 4
"""Antialiasing can move a color channel by this much between two drawings of the same screen."""
FLAGS = ["--disable-gpu", "--font-render-hinting=none", "--disable-partial-raster"]
STYLE = """
body { font: 1rem system-ui; margin: 1rem 2rem }
section { display: grid; grid-template-columns: 1fr 1fr; gap: 0 1rem }
h2 { grid-column: 1 / -1; font-size: 1rem }
a { position: relative; place-self: start; border: 1px solid gray }
img { display: block; max-width: 100%; height: auto }
svg { position: absolute; inset: 0; fill: none; stroke: magenta; stroke-width: 2 }
a:hover svg { display: none }
"""

Box = tuple[int, int, int, int]


def find_change(before: bytes, after: bytes) -> Box | None:
    """Return the box around the pixels that differ between two stills of the same size."""
    if before == after:
        return None
    old, new = (Image.open(io.BytesIO(each)).convert("RGB") for each in (before, after))
    distance = reduce(ImageChops.lighter, ImageChops.difference(old, new).split())
    return distance.point(lambda value: value > NOISE).getbbox()


class Report:
    """The page of differences. It's saved after each subject, so it can be read while the rest is drawn."""

    def __init__(self, folder: Path, revision: str) -> None:
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        self.page, self.revision = folder / "index.html", revision
        self.sections: list[str] = []
        self.compared = 0

    @property
    def summary(self) -> str:
        """How many stills differ so far."""
        return f"{len(self.sections)} of {self.compared} stills differ from {self.revision}"

    def add(self, subject: str, before: dict[str, bytes], after: dict[str, bytes]) -> None:
        """Add the positions that changed, or that only one revision has."""
        for position in after | before:
            self.compared += 1
            old, new, box = before.get(position), after.get(position), None
            if old and new and not (box := find_change(old, new)):
                continue
            title = escape(f"{subject}: {position}")
            stills = self._save_still("before", old, box) + self._save_still("after", new, box)
            self.sections.append(f"<section><h2>{title}</h2>{stills}</section>")
        head = (
            f'<!doctype html><html lang="en"><meta charset="utf-8"><title>{self.summary}</title>'
            f"<style>{STYLE}</style><h1>{self.summary}</h1>"
            "<p>The working tree is on the right. A frame marks what changed.</p>"
        )
        self.page.write_text("\n".join([head, *self.sections]), encoding="utf-8")

    def _save_still(self, side: str, still: bytes | None, box: Box | None) -> str:
        if still is None:
            return "<p>This revision has no such screen.</p>"
        name = f"{len(self.sections)}-{side}.png"
        self.page.with_name(name).write_bytes(still)
        width, height = Image.open(io.BytesIO(still)).size
        frame = '<path d="M{0} {1}H{2}V{3}H{0}Z"/>'.format(*box) if box else ""
        return (
            f'<a href="{name}"><img src="{name}" alt="{side}" width="{width}" height="{height}" '
            f'loading="lazy"><svg viewBox="0 0 {width} {height}">{frame}</svg></a>'
        )


def compare_with(revision: str, view: View, only: list[str]) -> None:
    """Compare the working tree with a revision. An empty `only` draws every subject."""
    binary = headless_shell() or find_chromium()
    if binary is None:
        raise RevisionError("Chromium isn't installed. Run `make test` to install it.")
    old, new = prepare_checkouts(revision)
    with (
        sync_playwright() as playwright,
        playwright.chromium.launch(executable_path=binary, args=FLAGS) as browser,
        open_camera(browser, old, view) as before,
        open_camera(browser, new, view) as after,
    ):
        subjects = dict.fromkeys(after.subjects + before.subjects)
        if unknown := [each for each in only if each not in subjects]:
            raise RevisionError(f"Can't find {unknown[0]!r}. Choose from: {', '.join(subjects)}")
        report = Report(FOLDER, old.name)
        for subject in only or subjects:
            print(f"Drawing {subject}...", flush=True)
            report.add(subject, before.take_stills(subject), after.take_stills(subject))
    print(f"{report.summary}: {report.page.as_uri()}")
