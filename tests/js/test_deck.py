"""The .pptx file that the share page builds, as another program reads it."""

import base64
import io
import json
import subprocess
from xml.etree import ElementTree
from zipfile import ZipFile

import pptx
import pytest
from PIL import Image

from tests.support.coaching import FOLDER
from tests.support.decks import open_deck, read_deck
from tools.vendor import ROOT, find_node

BUILD = """import { readFileSync } from "node:fs";
import { buildDeck } from "./static/js/replays/deck.ts";
const deck = await buildDeck(...JSON.parse(readFileSync(0, "utf8")));
process.stdout.write(Buffer.from(await deck.arrayBuffer()));"""
MARKUP = "</a:t> & \"<b>' $& 한글"
HEADINGS = [("Short", "Below it"), (MARKUP, ""), ("긴 제목 " * 40, "A long sentence. " * 20)]


def draw(red):
    file = io.BytesIO()
    Image.new("RGB", (1, 1), (red, 0, 0)).save(file, "png")
    return f"data:image/png;base64,{base64.b64encode(file.getvalue()).decode()}"


@pytest.fixture(scope="module")
def content():
    if (node := find_node()) is None:
        pytest.skip("Node isn't installed")
    colors = {"background": "#012", "title": "#fafbfc", "subtitle": "#ccc"}
    text = f"\x1b[31m{MARKUP}\x07\n\n\tindented"
    slides = [
        {"title": title, "subtitle": subtitle, "picture": draw(i), "altText": text, "notes": text}
        for i, (title, subtitle) in enumerate(HEADINGS)
    ]
    command = [node / "node", "--import", FOLDER / "typescript.mjs", "--input-type=module", "-e"]
    arguments = json.dumps([{"title": MARKUP, "colors": colors}, slides, "ko"]).encode()
    return subprocess.check_output([*command, BUILD], input=arguments, cwd=ROOT)


def test_each_slide_has_its_own_picture_and_its_text_stays_text(content):
    slides = read_deck(content)

    assert [each.title for each in slides] == [title for title, _ in HEADINGS]
    assert [each.picture.getpixel((0, 0))[0] for each in slides] == [0, 1, 2]
    assert slides[0].notes == slides[0].alt_text.split("\n") == [MARKUP, "", "\tindented"]
    assert open_deck(content).core_properties.title == MARKUP


def test_headings_are_above_the_picture_and_shrink_to_fit(content):
    deck = open_deck(content)
    short, untitled, long = (list(each.shapes) for each in deck.slides)
    title, subtitle, picture = short

    def sizes(shapes):
        return [each.text_frame.paragraphs[0].runs[0].font.size.pt for each in shapes[:-1]]

    assert title.top + title.height <= subtitle.top < subtitle.top + subtitle.height <= picture.top
    assert (picture.width, picture.top + picture.height) == (deck.slide_width, deck.slide_height)
    assert (sizes(short), sizes(untitled)) == ([28, 20], [28])
    assert all(10 < size < 20 for size in sizes(long))


def test_slides_have_the_pages_colors_and_notes_are_black_on_white(content):
    def read_colors(name):
        theme = ElementTree.XML(ZipFile(io.BytesIO(content)).read(f"ppt/theme/{name}.xml"))
        return [theme.find(f".//{{*}}{each}/*").get("val") for each in ("dk1", "lt1")]

    assert read_colors("theme1") == ["FAFBFC", "001122"]
    assert read_colors("theme2") == ["000000", "FFFFFF"]


def test_parts_have_the_types_and_relationships_of_a_deck_that_powerpoint_saved(content):
    def list_links(deck):
        links = deck.part.package.iter_rels()
        return {
            (each.reltype.rpartition("/")[2], each.reltype, each.target_part.content_type)
            for each in links
        }

    model = pptx.Presentation()
    slide = model.slides.add_slide(model.slide_layouts[0])
    slide.shapes.add_picture(io.BytesIO(base64.b64decode(draw(0).partition(",")[2])), 0, 0)
    slide.notes_slide.notes_text_frame.text = "Notes"

    differences = list_links(open_deck(content)) ^ list_links(model)
    assert sorted(each[0] for each in differences) == [
        "extended-properties",
        "printerSettings",
        "thumbnail",
    ]
