"""Markdown parser for a lesson's text in one language. It produces plain data for the page to render.

Headings assign text to its place: `# title`, `## step`, `### phase`, `#### part`. A text is a list of pieces:
["text", …], ["code", …], ["strong", …], ["link", …, url] and ["value", name]. A value is a placeholder in
braces that is filled in from the learner's run. It's ["value", name, "code"] if the learner should type it.
HTML isn't allowed.
"""

import re
from collections.abc import Iterator

import msgspec
from markdown_it import MarkdownIt
from markdown_it.rules_inline import StateInline, emphasis
from markdown_it.token import Token

from clusterlab.content.problems import Problem

Piece = list[str]
Text = list[Piece]

LETTERED = re.compile(r"([a-d?](?:, ?[a-d?])*)\.\s+")
"""How an answer begins, or a line for several answers: `b, c, d. `"""
VALUE = re.compile(r"{([^{}]*)}")
_HANGUL = re.compile("[가-힣]")
_SPACE = r"(?:[^\S\n]|[\u200b\u2060\ufeff])"
_HEADING = re.compile(rf"^(?! {{4}}){_SPACE}*([#\uff03]{{1,6}}){_SPACE}+", re.MULTILINE)
_LIST_MARKER = re.compile(rf"^([-*+]|[0-9]\.){_SPACE}+", re.MULTILINE)
_LEADING_YEAR = re.compile(r"^([0-9]{4})\.(?= )", re.MULTILINE)


def _normalize(content: str) -> str:
    """Rewrite the lines that Markdown would read differently from how they look."""
    # Keyboards and word processors insert spaces that Markdown does not count as spaces.
    content = _HEADING.sub(lambda found: "#" * len(found[1]) + " ", content)
    content = _LIST_MARKER.sub(r"\1 ", content)
    # A Korean date such as "2026. 3. 2." is not a numbered list.
    return _LEADING_YEAR.sub(r"\1\\.", content)


def _korean_emphasis(state: StateInline, silent: bool) -> bool:
    """Parse emphasis, and let `**` open or close between punctuation and Hangul.

    CommonMark §6.2 requires a space there, but a particle follows its word directly: `**50%**가`.
    """
    start, first = state.pos, len(state.delimiters)
    if not emphasis.tokenize(state, silent):
        return False
    before, after = state.src[max(start - 1, 0) : start], state.src[state.pos : state.pos + 1]
    if state.src[start : state.pos] == "**":
        for delimiter in state.delimiters[first:]:
            delimiter.open |= bool(_HANGUL.match(before) and after.strip())
            delimiter.close |= bool(_HANGUL.match(after) and before.strip())
    return True


# HTML is parsed so that it can be rejected.
_MARKDOWN = MarkdownIt("commonmark", {"html": True})
_MARKDOWN.inline.ruler.at("emphasis", _korean_emphasis)


class Section(msgspec.Struct):
    """The content under one heading."""

    line: int
    text: list[Text] = []
    """Its paragraphs."""
    answers: dict[str, Text] = {}
    """Letter to its text, where the items of a list have letters."""
    items: list[Text] = []
    """Other items of a list."""
    parts: dict[str, Section] = {}
    """The headings below it, in their order."""


def to_plain_text(text: Text) -> str:
    """Return a text without formatting. A placeholder appears as its name in braces."""
    return "".join(f"{{{piece[1]}}}" if piece[0] == "value" else piece[1] for piece in text)


def walk_texts(section: Section) -> Iterator[Text]:
    """Yield every text in a section and its subsections."""
    yield from section.text
    yield from section.answers.values()
    yield from section.items
    for part in section.parts.values():
        yield from walk_texts(part)


class MarkdownParser:
    """Parses one Markdown file and collects its problems."""

    def __init__(self, file: str) -> None:
        self.file = file
        self.problems: list[Problem] = []

    def read(self, content: str) -> tuple[str, Section]:
        """Return the title and the root section."""
        root = Section(1)
        path = [root]
        title = ""
        item: Token | None = None
        opened: Token | None = None
        numbers = ""
        for token in _MARKDOWN.parse(_normalize(content)):
            if token.type in ("heading_open", "paragraph_open"):
                opened = token
            elif token.type in ("list_item_open", "list_item_close"):
                # "- 3. 2." parses as lists inside a list; keep those numbers as text.
                if item is not None and token.info and _line(item) == _line(token):
                    numbers += f"{token.info}{token.markup} "
                item = token if token.type == "list_item_open" else None
            elif token.type == "inline" and opened is not None:
                if opened.type == "paragraph_open":
                    self._text(path[-1], token, item, numbers)
                    numbers = ""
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

    def _text(self, section: Section, token: Token, item: Token | None, numbers: str) -> None:
        text = self._pieces(token)
        if numbers:
            text.insert(0, ["text", numbers])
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
            elif kind == "code_inline" and link and not VALUE.fullmatch(each.content):
                found.append(["link", each.content, link])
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
