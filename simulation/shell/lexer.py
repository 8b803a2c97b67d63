"""Shell lexer: whitespace, operators, reserved words and here-documents."""

from simulation.kernel.budget import allow_slice
from simulation.kernel.messages import message
from simulation.shell.errors import CommandError
from simulation.shell.limits import SHELL_DEPTH_MAX

OPERATORS = ("&>>", "<<<", "<<-", "&&", "||", ";;", "|&", ">>", "<<", ">&", "&>", "<(", ";", "&", "|", ">", "<", "(", ")", "\n")  # fmt: skip
RESERVED = ("if", "then", "elif", "else", "fi", "for", "while", "until", "do", "done", "case", "esac", "in", "{", "}", "!", "[[", "function")  # fmt: skip


class IncompleteInput(CommandError):
    """The script ends in the middle of a construct, so more input may follow."""

    def __init__(self, what: str = "") -> None:
        text = f"unexpected EOF while looking for matching `{what}'" if what else ENDED
        super().__init__(f"bash: {text}", 2)
        self.quote = what


ENDED = "syntax error: unexpected end of file"


def nesting_error() -> CommandError:
    """Return the error for commands that are nested too deeply."""
    return CommandError(message("line-too-complex"), 2)


class Lexer:
    """A script and the current position in it."""

    def __init__(self, text: str, at: int = 0, depth: int = 0) -> None:
        if depth > SHELL_DEPTH_MAX:
            raise nesting_error()
        self.text, self.at, self.depth = text, at, depth
        self.documents: list[tuple[str, bool]] = []
        """Here-documents whose text begins in the next line: their end marks, and whether tabs go."""

    def blank(self) -> None:
        """Skip whitespace, comments and line continuations."""
        while self.at < len(self.text):
            if self.text.startswith("\\\n", self.at):
                self.at += 2
            elif self.text[self.at] in " \t\r":
                self.at += 1
            elif self.text[self.at] == "#" and (
                self.at == 0 or self.text[self.at - 1] in " \t\n;&|("
            ):
                end = self.text.find("\n", self.at)
                self.at = len(self.text) if end < 0 else end
            else:
                return

    def peek(self) -> str:
        """Return the operator, the reserved word or the first sign of a word that comes next."""
        allow_slice(5)
        self.blank()
        rest = self.text[self.at : self.at + 12]
        if not rest:
            return ""
        for each in OPERATORS:
            if rest.startswith(each):
                return each
        for each in RESERVED:
            if rest.startswith(each) and (rest[len(each) : len(each) + 1] or " ") in " \t\n;&|()":
                return each
        return "word"

    def take(self, wanted: str) -> bool:
        """Pass over an operator or a reserved word if it comes next."""
        if self.peek() != wanted:
            return False
        self.at += len(wanted)
        if wanted == "\n":
            self.at += self.documents_length(self.at)
            self.documents = []
        return True

    def need(self, *wanted: str) -> None:
        """Pass over what has to come next; raise Incomplete or CommandError."""
        self.lines()
        if not any(self.take(each) for each in wanted):
            raise IncompleteInput if not self.peek() else self.wrong()

    def lines(self) -> None:
        """Pass over ends of lines."""
        while self.take("\n"):
            pass

    def wrong(self) -> CommandError:
        """Return the error about what comes next."""
        found = self.peek()
        if found == "word":
            found = (self.text[self.at :].split() or [""])[0]
        shown = "newline" if found in ("", "\n") else found
        return CommandError(f"bash: syntax error near unexpected token `{shown}'", 2)

    def documents_length(self, start: int) -> int:
        """Return how long the here-documents are that begin there."""
        at = start
        for mark, tabs in self.documents:
            _, at = self.document_text(at, mark, tabs)
        return at - start

    def document_text(self, start: int, mark: str, tabs: bool) -> tuple[str, int]:
        """Return the text of a here-document and where the line behind it begins; -1 without an end."""
        at = start
        lines: list[str] = []
        while at < len(self.text):
            end = self.text.find("\n", at)
            end = len(self.text) if end < 0 else end
            line = self.text[at:end]
            line = line.lstrip("\t") if tabs else line
            if line.rstrip("\r") == mark:
                return "".join(f"{each}\n" for each in lines), min(end + 1, len(self.text))
            lines.append(line)
            at = end + 1
        return "", -1
