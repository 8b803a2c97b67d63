"""Downloads a replay's slides, and reads them back."""

import io
import posixpath
from typing import NamedTuple
from xml.etree import ElementTree
from zipfile import ZipFile

from PIL import Image


class Slide(NamedTuple):
    title: str
    alt_text: str
    notes: list[str]
    picture: Image.Image


def download_deck(page):
    """Press Download slides, and return the file's name and content."""
    with page.expect_download() as download:
        page.locator("#slides").click()
    return download.value.suggested_filename, download.value.path().read_bytes()


def read_deck(content):
    """Return a deck's slides. Every part has to be well formed and have a type, and every reference has to resolve."""
    package = ZipFile(io.BytesIO(content))
    names = {each for each in package.namelist() if not each.endswith("/")}
    parts = {e: ElementTree.XML(package.read(e)) for e in names if e.endswith((".xml", ".rels"))}
    types = parts["[Content_Types].xml"]
    listed = {each.get("PartName")[1:] for each in types.findall("{*}Override")}
    assert listed <= names
    assert {e.rpartition(".")[2] for e in names - listed} <= {e.get("Extension") for e in types}
    targets = {}
    for name in (each for each in names if each.endswith(".rels")):
        for link in parts[name]:
            target = posixpath.normpath(posixpath.join(name, "../..", link.get("Target")))
            assert target in names, f"{name} refers to {target}"
            targets[posixpath.basename(name), posixpath.basename(link.get("Type"))] = target

    def read_slide(name):
        slide = parts[f"ppt/slides/{name}"]
        return Slide(
            "".join(paragraphs(slide, "title")),
            slide.find(".//{*}pic//{*}cNvPr").get("descr"),
            paragraphs(parts[targets[f"{name}.rels", "notesSlide"]], "body"),
            Image.open(io.BytesIO(package.read(targets[f"{name}.rels", "image"]))).convert("RGB"),
        )

    count = len(parts["ppt/presentation.xml"].find("{*}sldIdLst"))
    return [read_slide(f"slide{number + 1}.xml") for number in range(count)]


def paragraphs(part, placeholder):
    """Return the lines in a part's placeholder."""
    (shape,) = part.findall(f".//{{*}}ph[@type='{placeholder}']/../../..")
    runs = (each.findall(".//{*}t") for each in shape.findall(".//{*}p"))
    return ["".join(run.text or "" for run in each) for each in runs]


def is_drawn(slide):
    """Return whether a slide has more than a blank or unstyled page, which has only grays."""
    colors = slide.picture.getcolors(1 << 24)
    return sum(max(color) - min(color) > 60 for _, color in colors) > 50
