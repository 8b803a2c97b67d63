"""Downloads a replay's slides, and reads them back."""

import io
import posixpath
from typing import NamedTuple
from xml.etree import ElementTree
from zipfile import ZipFile

import pptx
from PIL import Image
from pptx.opc.constants import RELATIONSHIP_TYPE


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


def open_deck(content):
    """Return a deck, after checking it for the defects that are known to make PowerPoint ask for a repair."""
    package, deck = ZipFile(io.BytesIO(content)), pptx.Presentation(io.BytesIO(content))
    names = set(package.namelist())
    parts = {e: ElementTree.XML(package.read(e)) for e in names if e.endswith((".xml", ".rels"))}
    types = parts["[Content_Types].xml"]
    listed = {each.get("PartName")[1:] for each in types.findall("{*}Override")}
    assert listed <= names
    assert {e.rpartition(".")[2] for e in names - listed} <= {e.get("Extension") for e in types}
    for name, part in parts.items():
        for link in part.findall("{*}Relationship"):
            target = posixpath.normpath(posixpath.join(name, "../..", link.get("Target")))
            assert target in names, f"{name} refers to {target}"
        for background in part.findall(".//{*}bgPr"):
            assert background.find("{*}effectLst") is not None, f"{name} lists no effects"
    masters = deck.slide_master, deck.notes_master
    assert not list(deck.notes_master.placeholders)
    assert len({each.part.part_related_by(RELATIONSHIP_TYPE.THEME) for each in masters}) == 2
    return deck


def read_deck(content):
    """Return a deck's slides."""
    return [read_slide(each) for each in open_deck(content).slides]


def read_slide(slide):
    picture = slide.shapes[-1]
    return Slide(
        slide.shapes.title.text,
        picture.element.find(".//{*}cNvPr").get("descr"),
        slide.notes_slide.notes_text_frame.text.split("\n"),
        Image.open(io.BytesIO(picture.image.blob)).convert("RGB"),
    )


def is_drawn(slide):
    """Return whether a slide has more than a blank or unstyled page, which has only grays."""
    colors = slide.picture.getcolors(1 << 24)
    return sum(max(color) - min(color) > 60 for _, color in colors) > 50
