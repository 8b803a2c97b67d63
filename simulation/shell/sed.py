"""`sed`: the commands s, d, p, q, i, a, c and =, addressed by line, pattern or range.

Like grep's, its patterns are matched in linear time (`simulation.formats.regex`).
"""

import re

from simulation.formats.limits import RENDER_CHARACTERS_MAX
from simulation.formats.regex import (
    CaptureOffsets,
    InvalidPattern,
    UnsupportedPattern,
    search_with_budget,
    to_extended,
)
from simulation.kernel.budget import charge, charge_each, charge_text
from simulation.kernel.messages import message, not_simulated, phrase
from simulation.kernel.records import Record
from simulation.shell.coreutils.textutils import getopt
from simulation.shell.errors import CommandError, not_simulated_error

INSTEAD = "s/OLD/NEW/, /PATTERN/d, -n /PATTERN/p"
BETWEEN = re.compile(r"[\s;]*")
OPTION_GROUP = re.compile(r"-(?=.)([nErsuz]*)(?:([ei])(.*))?", re.DOTALL)
NUMBER = re.compile(r"\s*([0-9]{1,9})")
NEGATION = re.compile(r"\s*(!?)\s*")
BEGINNING = re.compile(r"\^?\(?([\w :/=-]+)(?![\w :/=*?{-])")
"""Letters with which each match begins: most lines are passed over by looking for them."""
FLAGS = re.compile(r"[gipI0-9]*")


class Address(Record):
    """A line: by its number, the last one, or by a pattern."""

    number: int = 0
    pattern: str = ""
    is_last: bool = False


class Order(Record):
    """What is done to the lines that it means."""

    verb: str
    first: Address | None = None
    last: Address | None = None
    negated: bool = False
    pattern: str = ""
    text: str = ""
    """What comes in the place of a match, or the text that is added."""
    flags: str = ""


def split_options(words: list[str]) -> list[str]:
    """Return sed's arguments with one option in each: `-Ei.bak` becomes `-E -i.bak`, and `-nep` `-n -e p`."""
    found: list[str] = []
    for word in words:
        word = word.replace("--expression=", "-e", 1) if word.startswith("--expression=") else word
        group = None if found[-1:] == ["-e"] else OPTION_GROUP.fullmatch(word)
        if group is None:
            found.append("-e" if word == "--expression" else word)
            continue
        switches, last, value = group.groups("")
        found += [f"-{letter}" for letter in switches]
        found += filter(None, ["-e", value] if last == "e" else [last and f"-i{value}"])
    return found


def sed(words: list[str], text: str) -> tuple[str, int]:
    """Run sed; raise CommandError for unsupported features."""
    words = split_options(words)
    options, rest = getopt(
        "sed", words, "nErsuz", "ei", {"--quiet": "n", "--silent": "n", "--regexp-extended": "E", "--expression": "e"}
    )  # fmt: skip
    scripts = [options["e"]] if "e" in options else rest[:1]
    if "e" in options:
        # -e may be written several times.
        scripts = [words[at + 1] for at, word in enumerate(words[:-1]) if word == "-e"] or scripts
    if not scripts:
        raise CommandError(
            "Usage: sed [OPTION]... {script-only-if-no-other-script} [input-file]...", 1
        )
    editor = _Editor(_orders("\n".join(scripts), bool({"E", "r"} & set(options))), "n" in options)
    return editor.edited(text), 0


class _Reader:
    def __init__(self, text: str, is_extended: bool) -> None:
        self.text, self.at, self.is_extended = text, 0, is_extended

    def until(self, end: str) -> str:
        """Return what stands before an unescaped sign."""
        found = ""
        while self.at < len(self.text) and self.text[self.at] != end:
            if self.text[self.at] == "\\" and self.at + 1 < len(self.text):
                following = self.text[self.at + 1]
                found += following if following == end else f"\\{following}"
                self.at += 2
                continue
            found += self.text[self.at]
            self.at += 1
        if self.at >= len(self.text):
            raise CommandError(
                f"sed: -e expression #1, char {self.at}: unterminated `s' command", 1
            )
        self.at += 1
        return found

    def address(self) -> Address | None:
        """Read a line's number, $ or /pattern/."""
        found = NUMBER.match(self.text, self.at)
        if found is not None:
            self.at = found.end()
            return Address(int(found[1]))
        if self.text.startswith("$", self.at):
            self.at += 1
            return Address(is_last=True)
        if self.text.startswith("/", self.at):
            self.at += 1
            return Address(pattern=to_extended(self.until("/"), self.is_extended))
        return None


def _orders(script: str, is_extended: bool) -> list[Order]:
    charge(len(script) * 5)
    reader, found = _Reader(script, is_extended), []
    while reader.at < len(script):
        between = BETWEEN.match(script, reader.at)
        reader.at = between.end() if between is not None else reader.at
        if reader.at < len(script):
            found.append(_order(reader))
    return found


def _order(reader: _Reader) -> Order:
    first = reader.address()
    last = None
    if first is not None and reader.text.startswith(",", reader.at):
        reader.at += 1
        last = reader.address()
    blank = NEGATION.match(reader.text, reader.at)
    assert blank is not None
    reader.at = blank.end()
    verb = reader.text[reader.at : reader.at + 1]
    reader.at += 1
    where = {"first": first, "last": last, "negated": bool(blank[1])}
    if verb in "dpq=" and verb:
        return Order(verb, **where)  # type: ignore[arg-type]
    if verb and verb in "iac":
        end = reader.text.find("\n", reader.at)
        end = len(reader.text) if end < 0 else end
        text, reader.at = reader.text[reader.at : end].lstrip(" \\"), end
        return Order(verb, text=text, **where)  # type: ignore[arg-type]
    if verb != "s" or reader.at >= len(reader.text):
        raise not_simulated_error(f"sed {verb or reader.text!r}", INSTEAD)
    sign = reader.text[reader.at]
    reader.at += 1
    pattern = to_extended(reader.until(sign), reader.is_extended)
    new = reader.until(sign)
    flags = FLAGS.match(reader.text, reader.at)
    assert flags is not None
    reader.at = flags.end()
    return Order("s", pattern=pattern, text=new, flags=flags[0], **where)  # type: ignore[arg-type]


class _Editor:
    def __init__(self, orders: list[Order], is_quiet: bool) -> None:
        self.orders, self.is_quiet = orders, is_quiet
        self.inside = [False] * len(orders)
        self.out: list[str] = []
        self.printed = 0

    def edited(self, text: str) -> str:
        """Return a text with all orders carried out."""
        lines = text.splitlines()
        for number, line in enumerate(lines, 1):
            if not self.line(line, number, number == len(lines)):
                break
        return "".join(f"{line}\n" for line in self.out)

    def say(self, line: str) -> None:
        charge_text(line)
        self.printed += len(line)
        if self.printed > RENDER_CHARACTERS_MAX * 2:
            raise CommandError(message("output-too-large", program="sed"), 1)
        self.out.append(line)

    def line(self, line: str, number: int, is_last: bool) -> bool:
        """Do to one line what the orders say; tell whether there is more to do."""
        after: list[str] = []
        for place, order in enumerate(charge_each(self.orders, 2)):
            if self.means(place, order, line, number, is_last) == order.negated:
                continue
            if order.verb == "s":
                line, is_changed = self.replaced(order, line)
                if is_changed and "p" in order.flags:
                    self.say(line)
            elif order.verb in "dcq":
                if order.verb == "c" or (order.verb == "q" and not self.is_quiet):
                    self.say(order.text or line)
                return order.verb != "q"
            elif order.verb == "a":
                after.append(order.text)
            else:
                self.say({"i": order.text, "=": str(number)}.get(order.verb, line))
        for each in ([] if self.is_quiet else [line]) + after:
            self.say(each)
        return True

    def means(self, place: int, order: Order, line: str, number: int, is_last: bool) -> bool:
        """Tell whether an order is about a line."""
        if order.first is None:
            return True
        if order.last is None:
            return self.fits(order.first, line, number, is_last)
        if self.inside[place]:
            ended = self.fits(order.last, line, number, is_last) or 0 < order.last.number < number
            self.inside[place] = not ended
            return not 0 < order.last.number < number
        if self.fits(order.first, line, number, is_last):
            self.inside[place] = not 0 < order.last.number <= number
            return True
        return False

    def fits(self, address: Address, line: str, number: int, is_last: bool) -> bool:
        """Tell whether an address is that of a line."""
        if address.pattern:
            return self.found(address.pattern, line) is not None
        return is_last if address.is_last else number == address.number

    def found(
        self, pattern: str, text: str, flags: str = "", begin: int = 0
    ) -> CaptureOffsets | None:
        """Return where a pattern and its groups stand; raise CommandError if that takes too long."""
        charge(2 + (len(text) >> 9))
        needed = BEGINNING.match(pattern)
        is_plain = "|" not in pattern and "i" not in flags.lower()
        if needed is not None and is_plain and needed[1] not in text[begin:]:
            return None
        try:
            return search_with_budget(pattern, text, "i" in flags.lower(), begin)
        except InvalidPattern as problem:
            raise CommandError(f"sed: -e expression #1: {problem}", 1) from None
        except UnsupportedPattern:
            raise CommandError(
                not_simulated(phrase("this-pattern", program="sed"), phrase("simpler-pattern")), 1
            ) from None

    def replaced(self, order: Order, line: str) -> tuple[str, bool]:
        """Return a line with matches replaced, and whether there was one."""
        nth = int(re.sub(r"\D", "", order.flags)[:3] or 1)
        done, at, count = "", 0, 0
        while at <= len(line):
            marks = self.found(order.pattern, line, order.flags, at)
            if marks is None:
                break
            begin, end = marks[:2]
            count += 1
            is_meant = count == nth or ("g" in order.flags and count > nth)
            spans = zip(marks[::2], marks[1::2], strict=True)
            groups = tuple(line[a:b] if 0 <= a <= b else "" for a, b in spans)
            done += line[at:begin] + (_filled(order.text, groups) if is_meant else groups[0])
            at = end
            if begin == end:
                done, at = done + line[at : at + 1], at + 1
            if is_meant and "g" not in order.flags:
                break
        return done + line[at:], count >= nth


def _filled(text: str, groups: tuple[str, ...]) -> str:
    """Return what comes in the place of a match: & and \\1 filled in."""

    def given(found: re.Match[str]) -> str:
        sign = found[0][-1]
        charge_text(groups[0])
        if found[0] == "&":
            return groups[0]
        if sign.isdigit():
            return groups[int(sign)] if int(sign) < len(groups) else ""
        return {"n": "\n", "t": "\t"}.get(sign, sign)

    charge_text(text, 3)
    return re.sub(r"\\.|&", given, text)
