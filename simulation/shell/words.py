"""Word parser: quotes, $NAME, ${NAME:-default}, $(…), $((…)), lists and patterns."""

import re

from simulation.kernel.budget import allow_slice
from simulation.shell.ast import Script, Word, WordPart
from simulation.shell.errors import CommandError, not_simulated_error
from simulation.shell.lexer import OPERATORS, IncompleteInput, Lexer, nesting_error
from simulation.shell.limits import SHELL_DEPTH_MAX

STANDS_FOR = re.compile(r"[A-Za-z_][A-Za-z0-9_]*|[0-9]|[?#@*!$-]")
ANSI = re.compile(r"((?:[^'\\]|\\.)*)'", re.S)
OPERATOR = re.compile(r":?[-+=?]|##?|%%?|//?|:|\^\^?|,,?")
WITHIN = re.compile(r"`|\$[(0-9#?@*]|\$\{\w*[^\w}]")
"""What a sum cannot make out by itself: outputs, arguments, lists."""
ESCAPES = {"n": "\n", "t": "\t", "r": "\r", "a": "\a", "b": "\b", "e": "\x1b"}


def unescape(text: str) -> str:
    r"""Replace backslash escapes such as \n, \t and \033 with their characters."""

    def character(found: re.Match[str]) -> str:
        return chr(int(found[1], 8)) if found[1] else ESCAPES.get(found[2], found[2])

    return re.sub(r"\\(?:(0[0-7]{0,2})|(.))", character, text, flags=re.S)


def literal_text(word: Word) -> str:
    """Return a word as it was typed, without its quotes."""
    return "".join(part.text for part in word)


class WordParser(Lexer):
    """Parses words. A word can contain commands, which a subclass parses."""

    def script(self, until: tuple[str, ...]) -> Script:
        """Read statements up to a word that ends them, or to the end."""
        raise NotImplementedError

    def word(self) -> Word:
        """Read a word up to a blank or an operator."""
        parts: list[WordPart] = []
        bare = ""
        while self.at < len(self.text):
            sign = self.text[self.at]
            if sign in " \t\r\n;&|<>()":
                break
            if sign not in "\\'\"$`":
                bare += sign
                self.at += 1
                continue
            if bare:
                parts, bare = [*parts, WordPart("text", bare)], ""
            parts += self.special(sign)
        return (*parts, WordPart("text", bare)) if bare else tuple(parts)

    def listed(self, name: str) -> list[tuple[str, Word]]:
        """Read NAME=(a b c) as a value for each place of the list."""
        self.at += 1
        found: list[tuple[str, Word]] = []
        while not self.take(")"):
            self.lines()
            if self.peek() in ("", *OPERATORS):
                raise IncompleteInput if not self.peek() else self.wrong()
            found.append((f"{name}[{len(found)}]", self.word()))
            self.lines()
        return [(name, found[0][1]), *found] if found else [(name, ())]

    def pattern(self) -> Word:
        """Read what follows =~: brackets and bars are signs of a pattern there."""
        end = re.compile(r"(?=\s|$)").search(self.text, self.at)
        assert end is not None, "every text has an end"
        text, begun = self.text[self.at : end.start()], self.at
        if "$" in text.rstrip("$)") or text[:1] in "'\"":
            return self.word()
        self.at = max(end.start(), begun + 1)
        return (WordPart("text", text, True),)

    def special(self, sign: str) -> list[WordPart]:
        """Read what begins with a quote, a backslash, $ or `."""
        self.at += 1
        if sign == "\\":
            letter = self.text[self.at : self.at + 1]
            self.at += 1
            if not letter:
                raise IncompleteInput
            return [WordPart("text", letter, True)] if letter != "\n" else []
        if sign == "'":
            end = self.text.find("'", self.at)
            if end < 0:
                raise IncompleteInput("'")
            text, self.at = self.text[self.at : end], end + 1
            return [WordPart("text", text, True)]
        if sign == '"':
            return list(self.quoted('"'))
        return [self.stood_for(sign, False)]

    def quoted(self, end: str) -> Word:
        """Read up to a double quote, or a whole here-document: $ and ` still mean something."""
        parts: list[WordPart] = []
        text = ""
        while self.at < len(self.text) and (not end or self.text[self.at] != end):
            sign = self.text[self.at]
            self.at += 1
            if sign == "\\" and self.text[self.at : self.at + 1] in ("$", "`", '"', "\\", "\n"):
                letter = self.text[self.at]
                text += (
                    "" if letter == "\n" else f"\\{letter}" if letter == '"' and not end else letter
                )
                self.at += 1
            elif sign in "$`":
                if text:
                    parts.append(WordPart("text", text, True))
                    text = ""
                parts.append(self.stood_for(sign, True))
            else:
                text += sign
        if end:
            if self.at >= len(self.text):
                raise IncompleteInput('"')
            self.at += 1
        return (*parts, WordPart("text", text, True))

    def stood_for(self, sign: str, quoted: bool) -> WordPart:
        """Read what follows $ or `."""
        allow_slice(5)
        if sign == "`":
            end = self.text.find("`", self.at)
            if end < 0:
                raise IncompleteInput("`")
            inner, self.at = self.text[self.at : end].replace("\\$", "$"), end + 1
            return WordPart(
                "output", "", quoted, script=type(self)(inner, 0, self.depth + 1).script(())
            )
        text = self.sum() if self.text.startswith("((", self.at) else None
        if text is not None:
            return WordPart("sum", text, quoted, operand=self.filled(text))
        if self.text.startswith("(", self.at):
            inside = type(self)(self.text, self.at + 1, self.depth + 1)
            script = inside.script((")",))
            self.at = inside.at + 1
            return WordPart("output", "", quoted, script=script)
        if self.text.startswith("{", self.at):
            return self.braced(quoted)
        if self.text.startswith("'", self.at) and not quoted:
            self.at += 1
            return self.ansi()
        found = STANDS_FOR.match(self.text, self.at)
        if found is None:
            return WordPart("text", "$", quoted)
        self.at = found.end()
        return WordPart("name", found[0], quoted)

    def sum(self) -> str | None:
        """Read what stands within (( and )), None if these are brackets within brackets."""
        begun, depth = self.at + 2, 0
        for at in range(begun, len(self.text)):
            if self.text[at] == ")" and not depth:
                if not self.text.startswith("))", at):
                    return None
                self.at = at + 2
                return self.text[begun:at]
            depth += (self.text[at] == "(") - (self.text[at] == ")")
        raise IncompleteInput(")")

    def filled(self, text: str) -> Word:
        """Return the parts of a sum that holds more than numbers and names, none if it does not."""
        return type(self)(text, 0, self.depth + 1).quoted("") if WITHIN.search(text) else ()

    def ansi(self) -> WordPart:
        """Read $'…', in which \\n is a new line."""
        found = ANSI.match(self.text, self.at)
        if found is None:
            raise IncompleteInput("'")
        self.at = found.end()
        return WordPart("text", unescape(found[1]), True)

    def braced(self, quoted: bool) -> WordPart:
        """Read ${NAME} and ${NAME:-else}."""
        self.at += 1
        if self.text.startswith("!", self.at) and not self.text.startswith("!}", self.at):
            raise not_simulated_error("${!NAME}")
        length = self.text.startswith("#", self.at) and not self.text.startswith("#}", self.at)
        self.at += length
        found = STANDS_FOR.match(self.text, self.at)
        if found is None:
            raise CommandError("bash: bad substitution", 1)
        self.at = found.end()
        if self.text.startswith("[", self.at):
            self.at += 1
            place = self.until("]")
            self._closed()
            return WordPart("name", found[0], quoted, "count" if length else "[", place)
        if length:
            self._closed()
            return WordPart("name", found[0], quoted, "length")
        operator = OPERATOR.match(self.text, self.at)
        if operator is None:
            self._closed()
            return WordPart("name", found[0], quoted)
        self.at = operator.end()
        return WordPart("name", found[0], quoted, operator[0], self.until("}"))

    def until(self, end: str) -> Word:
        """Read what stands before a closing bracket, and the bracket."""
        operand: list[WordPart] = []
        self.depth += 1
        if self.depth > SHELL_DEPTH_MAX:
            raise nesting_error()
        while not self.text.startswith(end, self.at):
            if self.at >= len(self.text):
                raise IncompleteInput(end)
            sign = self.text[self.at]
            if sign in "\\'\"$`":
                operand += self.special(sign)
            else:
                operand.append(WordPart("text", sign))
                self.at += 1
        self.at += 1
        self.depth -= 1
        return tuple(operand)

    def _closed(self) -> None:
        if not self.text.startswith("}", self.at):
            raise (
                IncompleteInput("}")
                if "}" not in self.text[self.at :]
                else CommandError("bash: bad substitution")
            )
        self.at += 1
