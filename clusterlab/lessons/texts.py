"""The words of a lesson in one language: Markdown, read into plain data that a page can draw.

Headings say what a text is for: `# title`, `## step`, `### phase`, `#### part`. A text is a list of
pieces: ["text", …], ["code", …], ["strong", …], ["link", …, address] and ["value", name] for what
stands in braces and is filled from the learner's own run; ["value", name, "code"] if that is something
to type. There is no HTML.
"""

import re
from collections.abc import Iterator

import msgspec
from markdown_it import MarkdownIt
from markdown_it.token import Token

from clusterlab.lessons.problems import Problem

Piece = list[str]
Text = list[Piece]

LETTERED = re.compile(r"([a-d?](?:, ?[a-d?])*)\. +")
"""How an answer begins, or a line for several answers: `b, c, d. `"""
VALUE = re.compile(r"{([^{}]*)}")
# HTML is read as such, so that it can be refused.
_MARKDOWN = MarkdownIt("commonmark", {"html": True})


class Section(msgspec.Struct):
    """What stands under one heading."""

    line: int
    text: list[Text] = []
    """Its paragraphs."""
    answers: dict[str, Text] = {}
    """Letter to its text, where the items of a list have letters."""
    items: list[Text] = []
    """Other items of a list."""
    parts: dict[str, "Section"] = {}
    """The headings below it, in their order."""


def plain(text: Text) -> str:
    """Return a text without its marks; a value stands there by its name."""
    return "".join(f"{{{piece[1]}}}" if piece[0] == "value" else piece[1] for piece in text)


def texts_of(section: Section) -> Iterator[Text]:
    """Return all texts of a section and of those below it."""
    yield from section.text
    yield from section.answers.values()
    yield from section.items
    for part in section.parts.values():
        yield from texts_of(part)


class Reader:
    """Reads one file; what is wrong with it is noted."""

    def __init__(self, file: str) -> None:
        self.file = file
        self.problems: list[Problem] = []

    def read(self, content: str) -> tuple[str, Section]:
        """Return the title and what stands below it."""
        root = Section(1)
        path = [root]
        title = ""
        item: Token | None = None
        opened: Token | None = None
        for token in _MARKDOWN.parse(content):
            if token.type in ("heading_open", "paragraph_open"):
                opened = token
            elif token.type in ("list_item_open", "list_item_close"):
                item = token if token.type == "list_item_open" else None
            elif token.type == "inline" and opened is not None:
                if opened.type == "paragraph_open":
                    self._text(path[-1], token, item)
                elif opened.tag == "h1" and not title:
                    title = token.content
                else:
                    path = self._heading(path, int(opened.tag[1]), token)
            elif token.type not in _SILENT:
                self._wrong(token, _unsupported(token.type))
        if not title:
            self.problems.append(
                Problem(
                    self.file, 1, 'The title is missing. Start with "#", a space and the title.'
                )
            )
        return title, root

    def _heading(self, path: list[Section], level: int, token: Token) -> list[Section]:
        """Open a section below the one that its level belongs to."""
        name = token.content
        if not 2 <= level <= len(path) + 1 or level > 4:
            text = (
                f'"{name}" has the wrong heading level. Use ## for a step, ### for a phase '
                "in a step, and #### for a part of a phase."
            )
            self._wrong(token, text)
            level = min(max(level, 2), len(path) + 1)
        above = path[level - 2]
        if name in above.parts:
            self._wrong(token, f'The heading "{name}" appears twice. Remove or rename one.')
        above.parts[name] = Section(_line(token))
        return [*path[: level - 1], above.parts[name]]

    def _text(self, section: Section, token: Token, item: Token | None) -> None:
        text = self._pieces(token)
        if item is None:
            section.text.append(text)
            return
        found = LETTERED.match(text[0][1]) if text and text[0][0] == "text" else None
        if found is None:
            section.items.append(text)
            return
        text[0][1] = text[0][1][found.end() :]
        for letter in re.split(r", ?", found[1]):
            if letter in section.answers:
                self._wrong(token, f"Answer {letter} appears twice. Remove or reletter one.")
            section.answers[letter] = [piece for piece in text if piece[1]]

    def _pieces(self, token: Token) -> Text:
        """Return the pieces of a paragraph; neighbours of one kind are one."""
        found: Text = []
        strong, link = False, ""
        for each in token.children or ():
            kind = each.type
            if kind in ("strong_open", "strong_close"):
                strong = kind == "strong_open"
            elif kind in ("link_open", "link_close"):
                link = str(each.attrs.get("href", ""))
            elif kind == "code_inline":
                value = VALUE.fullmatch(each.content)
                found.append(["value", value[1], "code"] if value else ["code", each.content])
            elif kind in ("text", "softbreak"):
                content = each.content if kind == "text" else " "
                for piece in _valued(content, strong, link):
                    _add(found, piece)
            else:
                self._wrong(token, _unsupported(kind))
        return found

    def _wrong(self, token: Token, text: str) -> None:
        self.problems.append(Problem(self.file, _line(token), text))


_SILENT = {
    "heading_close",
    "paragraph_close",
    "bullet_list_open",
    "bullet_list_close",
    "ordered_list_open",
    "ordered_list_close",
}
_UNSUPPORTED = {
    "em": "Italics are not supported. Use **bold** instead.",
    "image": "Images are not supported. Remove the image, or link to it.",
    "hardbreak": "Line breaks are not supported. Remove the trailing spaces or backslash.",
    "fence": "Code blocks are not supported. Put code in `backticks`.",
    "code": "An indented line is a code block, which is not supported. Remove the indentation.",
    "hr": "Horizontal rules are not supported. Remove this line.",
    "blockquote": 'Block quotes are not supported. Remove the ">".',
    "html": "HTML is not supported. To show it as code, put it in `backticks`.",
}


def _unsupported(kind: str) -> str:
    return _UNSUPPORTED.get(kind.partition("_")[0], f"Markdown {kind} is not supported. Remove it.")


def _line(token: Token) -> int:
    return token.map[0] + 1 if token.map else 1


def _valued(content: str, strong: bool, link: str) -> Iterator[Piece]:
    """Take a run of text apart at its braces."""
    for place, part in enumerate(VALUE.split(content)):
        if place % 2:
            yield ["value", part]
        elif link:
            yield ["link", part, link]
        elif part:
            yield ["strong" if strong else "text", part]


def _add(text: Text, piece: Piece) -> None:
    if text and text[-1][0] == piece[0] and piece[0] in ("text", "strong"):
        text[-1][1] += piece[1]
    else:
        text.append(piece)
