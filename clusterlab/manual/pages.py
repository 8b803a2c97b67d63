"""Turns the manual's Markdown files into HTML. A page has the same path below /manual/ as below docs/."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from itertools import pairwise, takewhile
from pathlib import Path
from posixpath import dirname, join, normpath, relpath
from urllib.parse import urlsplit

from django.conf import settings
from markdown_it import MarkdownIt
from markdown_it.token import Token

INDEX = "README.md"
TOP_LEVEL_PAGES = {
    "changelog.md": "CHANGELOG.md",
    "contributing.md": "CONTRIBUTING.md",
    "security.md": "SECURITY.md",
}
"""Pages whose files stay at the top of the repository, where GitHub looks for them."""
PICTURE_TYPES = {".webp": "image/webp", ".svg": "image/svg+xml"}
_markdown = MarkdownIt("commonmark", {"html": False}).enable("table")


@dataclass(frozen=True)
class Section:
    """A heading, and the text up to the next heading."""

    tag: str
    anchor: str
    title: str
    paragraphs: list[str]
    """Plain text. A table row or a code block counts as a paragraph."""
    links: list[str]
    """The addresses that it links to, without their anchors."""


@dataclass(frozen=True)
class Page:
    """A rendered page."""

    name: str
    title: str
    html: str
    sections: list[Section]

    @property
    def language(self) -> str:
        """The code of the language that the page is written in."""
        return "ko" if self.name.endswith(".ko.md") else "en"


@dataclass(frozen=True)
class Audience:
    """The pages that the index lists for one kind of reader."""

    title: str
    pages: list[Page]


@cache
def list_files() -> dict[str, Path]:
    """Return every page and picture by its path in the manual."""
    docs = Path(settings.BASE_DIR) / "docs"
    found = (each for each in docs.rglob("*") if each.suffix in (".md", *PICTURE_TYPES))
    top_level = {name: docs.parent / file for name, file in TOP_LEVEL_PAGES.items()}
    return {each.relative_to(docs).as_posix(): each for each in found} | top_level


def in_language(name: str, language: str) -> str:
    """Return the name of a page's version in a language, or of its English version if there is none."""
    english = name.replace(".ko.md", ".md")
    translated = english.replace(".md", f".{language}.md")
    return translated if translated in list_files() else english


@cache
def render_page(name: str) -> Page:
    """Return the page with a name from `list_files`."""
    tokens = _markdown.parse(list_files()[name].read_text("utf-8"))
    sections: list[Section] = []
    for index, token in enumerate(tokens):
        if token.type == "heading_open":
            title = _plain_text(tokens[index + 1])
            # The same anchors as on GitHub, so that a link works in both places.
            anchor = re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")
            token.attrSet("id", anchor)
            sections.append(Section(token.tag, anchor, title, [], []))
        elif token.type == "paragraph_open":
            sections[-1].paragraphs.append(_plain_text(tokens[index + 1]))
        elif token.type == "tr_open":
            row = takewhile(lambda each: each.type != "tr_close", tokens[index:])
            sections[-1].paragraphs.append(" · ".join(filter(None, map(_plain_text, row))))
        elif token.type in ("table_open", "fence"):
            # These can scroll sideways, which has to work with a keyboard too.
            token.attrSet("tabindex", "0")
            if token.content:
                sections[-1].paragraphs.append(token.content)
        elif token.children:
            token.children = list(_rewrite_links(token.children, name))
            links = (each.attrs["href"] for each in token.children if each.type == "link_open")
            sections[-1].links.extend(urlsplit(str(each)).path for each in links)
    if (english := in_language(name, "en")) != name:
        _add_anchors(tokens, render_page(english))
    html = _markdown.renderer.render(tokens, _markdown.options, {})
    return Page(name, sections[0].title, html, sections)


def find_audience(name: str, language: str) -> Audience | None:
    """Return the first of the index's groups, such as "For learners", that lists a page."""
    for section in render_page(in_language(INDEX, language)).sections:
        names = dict.fromkeys(in_language(each, language) for each in section.links)
        if section.tag == "h3" and name in names:
            return Audience(section.title, [render_page(each) for each in names])
    return None


def _add_anchors(tokens: list[Token], english: Page) -> None:
    """Make a link to an English section open the same section in Korean. Both pages have the same headings."""
    headings = [pair for pair in pairwise(tokens) if pair[0].type == "heading_open"]
    for (heading, text), section in zip(headings, english.sections, strict=False):
        if heading.attrs["id"] != section.anchor:
            anchor = Token("html_inline", "", 0, content=f'<span id="{section.anchor}"></span>')
            text.children = [anchor, *(text.children or ())]


def _plain_text(token: Token) -> str:
    return "".join(
        " " if each.type == "softbreak" else each.content for each in token.children or ()
    )


def _rewrite_links(tokens: list[Token], page: str) -> Iterator[Token]:
    """Point links at the manual's addresses. The site serves no source files, so a link to one becomes its path."""
    link, address, text = "", None, ""
    for token in tokens:
        if token.type == "link_open":
            link, text = str(token.attrs["href"]), ""
            address = _find_address(link, page)
            token.attrSet("href", address or "")
        text += token.content
        if address or token.tag != "a":
            yield token
        elif token.type == "link_close" and not (file := _find_file(link, page)).startswith(text):
            yield from _markdown.parseInline(f" (`{file}`)")[0].children or ()


def _find_file(link: str, page: str) -> str:
    """Return the path in the repository that a page's relative link leads to."""
    return normpath(join(dirname(TOP_LEVEL_PAGES.get(page, f"docs/{page}")), urlsplit(link).path))


def _find_address(link: str, page: str) -> str | None:
    """Return the address that a page's link has on the site, or None if the site doesn't serve its file."""
    url = urlsplit(link)
    if url.scheme or not url.path:
        return link
    file = _find_file(link, page)
    names = {path: name for name, path in TOP_LEVEL_PAGES.items()}
    if file not in names and not file.startswith("docs/"):
        return None
    name = names.get(file, file.removeprefix("docs/"))
    return url._replace(path=relpath(f"/{name}", f"/{dirname(page)}")).geturl()
