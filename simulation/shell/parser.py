"""Shell parser for the subset of bash that the terminal supports.

Handles redirections, here-documents, &&, ||, ;, pipes, loops, conditionals and functions. Words are expanded
later, when their command runs (`expansion`). A script that ends in the middle of a construct raises
`IncompleteInput`, because another line may follow.
"""

import re
from collections.abc import Callable
from functools import lru_cache

import msgspec

from simulation.shell.ast import (
    CaseClause,
    Command,
    FunctionDefinition,
    Group,
    IfClause,
    Loop,
    Pipeline,
    Redirect,
    Script,
    SimpleCommand,
    Statement,
    Word,
    WordPart,
)
from simulation.shell.errors import CommandError, not_simulated_error
from simulation.shell.lexer import OPERATORS, IncompleteInput, nesting_error
from simulation.shell.limits import LINE_CHARACTERS_MAX, SHELL_DEPTH_MAX
from simulation.shell.words import WordParser, literal_text

NAME = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")
ASSIGNMENT = re.compile(r"([A-Za-z_][A-Za-z0-9_]*)(\+?=)")
REDIRECT_OPERATORS = ("<", ">", ">>", "<<", "<<-", "<<<", ">&", "&>", "&>>")
FILE_DESCRIPTOR = re.compile(r"([0-9])(?=[<>])")


def parse_script(text: str) -> Script:
    """Parse a script; raise IncompleteInput or CommandError.

    A blocked line is rerun at each poll, so results are cached. The tree of a long script can take
    megabytes, so only a few of those are kept.
    """
    return _parse_short(text) if len(text) <= LINE_CHARACTERS_MAX else _parse_long(text)


def _parse(text: str) -> Script:
    parser = Parser(text)
    script = parser.script(())
    if parser.peek():
        raise parser.syntax_error()
    return script


_parse_short = lru_cache(maxsize=64)(_parse)
_parse_long = lru_cache(maxsize=2)(_parse)


def find_incomplete(text: str) -> IncompleteInput | None:
    """Return the error for a script that needs more input, or None if it is complete or invalid."""
    try:
        parse_script(text)
    except IncompleteInput as error:
        return error.with_traceback(None)
    except CommandError:
        pass
    return None


class Parser(WordParser):
    """A recursive descent parser for commands."""

    def script(self, until: tuple[str, ...]) -> Script:
        """Parse statements up to one of the `until` tokens, or to the end of the input."""
        statements: list[Statement] = []
        self.skip_newlines()
        while (token := self.peek()) and token not in until:
            chain = [("", self.pipeline())]
            while (operator := self.peek()) in ("&&", "||"):
                self.accept(operator)
                self.skip_newlines()
                chain.append((operator, self.pipeline()))
            is_background = self.accept("&")
            statements.append(Statement(tuple(chain), is_background))
            if (
                not is_background
                and not self.accept(";")
                and self.peek() != "\n"
                and self.peek() not in ("", *until)
            ):
                raise self.syntax_error()
            self.skip_newlines()
        if until and not self.peek():
            raise IncompleteInput
        return tuple(statements)

    def pipeline(self) -> Pipeline:
        """Parse a pipeline."""
        negated = self.accept("!")
        commands = [self.command()]
        while (token := self.peek()) in ("|", "|&"):
            self.accept(token)
            self.skip_newlines()
            if token == "|&" and isinstance(commands[-1], SimpleCommand | Group):
                stderr_to_stdout = Redirect(">&", (WordPart("text", "1"),), "stderr")
                commands[-1] = _with_redirects(commands[-1], (stderr_to_stdout,))
            commands.append(self.command())
        return Pipeline(tuple(commands), negated)

    def command(self) -> Command:
        """Parse one command, enforcing the nesting limit."""
        self.depth += 1
        if self.depth > SHELL_DEPTH_MAX:
            raise nesting_error()
        node = self._command()
        self.depth -= 1
        return node

    def _command(self) -> Command:
        token = self.peek()
        if not token:
            raise IncompleteInput
        if token in COMPOUND:
            self.accept(token)
            compound = COMPOUND[token](self)
            trailing_redirects = self.redirects()
            if not trailing_redirects:
                return compound
            return _with_redirects(
                compound if isinstance(compound, Group) else Group(_as_script(compound)),
                trailing_redirects,
            )
        if token not in ("word", "in") and token not in REDIRECT_OPERATORS:
            raise self.syntax_error()
        return self.simple()

    def simple(self) -> Command:
        """Parse a simple command or a function definition."""
        words: list[Word] = []
        assignments: list[tuple[str, Word]] = []
        redirects: list[Redirect] = []
        tail_start = self.pos
        while True:
            redirects += self.redirects()
            token = self.peek()
            if token == "(" and len(words) == 1 and self.text.startswith("()", self.pos):
                self.pos += 2
                return self.function(literal_text(words[0]))
            if token == "<(":
                is_separate_word = not words or self.text[self.pos - 1] in " \t\n"
                prefix_parts = () if is_separate_word else words.pop()
                words.append((*prefix_parts, self.substitution()))
                continue
            if token in ("", *OPERATORS):
                break
            start = self.pos
            match = ASSIGNMENT.match(self.text, self.pos) if not words else None
            if match is not None:
                self.pos = match.end()
                if self.text.startswith("(", self.pos):
                    if match[2] == "+=":
                        raise not_simulated_error(f"{match[1]}+=(…)")
                    assignments += self.array_assignment(match[1])
                    continue
                value = self.word()
                if match[2] == "+=":
                    value = (WordPart("name", match[1], True), *value)
                assignments.append((match[1], value))
                continue
            words.append(self.word())
            if len(words) == 1:
                tail_start = self.pos
            if self.pos == start:
                raise self.syntax_error()
        tail = self.text[tail_start : self.pos].strip()
        return SimpleCommand(tuple(words), tuple(assignments), tuple(redirects), tail)

    def substitution(self) -> WordPart:
        """Parse a process substitution, <(…)."""
        subparser = Parser(self.text, self.pos + len("<("), self.depth)
        script = subparser.script((")",))
        self.pos = subparser.pos + 1
        return WordPart("file", script=script)

    def redirects(self) -> tuple[Redirect, ...]:
        """Parse any redirections at the current position."""
        parsed_redirects: list[Redirect] = []
        while True:
            self.skip_blanks()
            stream = FILE_DESCRIPTOR.match(self.text, self.pos)
            if stream is not None and (self.pos == 0 or self.text[self.pos - 1] in " \t\n"):
                self.pos += 1
            else:
                stream = None
            token = self.peek()
            if token not in REDIRECT_OPERATORS:
                if stream is not None:
                    self.pos -= 1
                return tuple(parsed_redirects)
            self.accept(token)
            parsed_redirects += self.redirect(token, stream[1] if stream is not None else "")

    def redirect(self, operator: str, stream: str) -> list[Redirect]:
        """Parse one redirection, after its operator."""
        if operator == "<" and self.text.startswith(">", self.pos):
            # <> opens a file without emptying it.
            operator = ">>"
            stream = stream or "0"
            self.pos += 1
        self.skip_blanks()
        name = {"": "stdout", "1": "stdout", "2": "stderr"}.get(stream, stream)
        if self.text.startswith(">(", self.pos):
            raise not_simulated_error(">(…)")
        if self.peek() == "<(":
            return [Redirect(operator, (self.substitution(),), name)]
        if operator in ("<<", "<<-"):
            return [self.heredoc(operator)]
        if self.peek() in ("", *OPERATORS):
            raise self.syntax_error()
        target = self.word()
        if operator == "<<<":
            return [Redirect("<<", (*target, WordPart("text", "\n", True)))]
        if operator in ("&>", "&>>"):
            stderr_to_stdout = Redirect(">&", (WordPart("text", "1"),), "stderr")
            return [Redirect(operator[1:], target), stderr_to_stdout]
        return [Redirect(operator, target, name)]

    def heredoc(self, operator: str) -> Redirect:
        """Parse a here-document's delimiter, and its body, which starts on the next line."""
        start = self.pos
        delimiter = literal_text(self.word())
        quoted = self.text[start] in "'\"\\"
        end = self.text.find("\n", self.pos)
        if end < 0:
            raise IncompleteInput(delimiter=delimiter)
        # Read the body now. The lexer skips it when it reaches the end of this line.
        body, body_end = self.heredoc_body(
            end + 1 + self.heredocs_length(end + 1), delimiter, operator == "<<-"
        )
        self.heredocs.append((delimiter, operator == "<<-"))
        if body_end < 0:
            raise IncompleteInput(delimiter=delimiter)
        parts = (
            (WordPart("text", body, True),)
            if quoted
            else Parser(body, 0, self.depth + 1).quoted("")
        )
        return Redirect("<<", parts)

    def function(self, name: str) -> FunctionDefinition:
        """Parse a function's body and keep it as source text."""
        self.skip_newlines()
        self.skip_blanks()
        start = self.pos
        self.command()
        return FunctionDefinition(name, self.text[start : self.pos])


def _as_script(command: Command) -> Script:
    return (Statement((("", Pipeline((command,))),)),)


def _with_redirects(
    command: SimpleCommand | Group, extra_redirects: tuple[Redirect, ...]
) -> SimpleCommand | Group:
    redirects = (*command.redirects, *extra_redirects)
    if isinstance(command, Group):
        return Group(command.body, redirects, command.is_subshell)
    return SimpleCommand(command.words, command.assignments, redirects, command.tail)


def _for(parser: Parser) -> Command:
    parser.skip_blanks()
    name = NAME.match(parser.text, parser.pos)
    if name is None and parser.text.startswith("((", parser.pos):
        return _arithmetic_for(parser)
    if name is None:
        raise IncompleteInput if not parser.peek() else parser.syntax_error()
    parser.pos = name.end()
    words: list[Word] = []
    parser.skip_newlines()
    if parser.accept("in"):
        while parser.peek() not in ("", *OPERATORS):
            words.append(parser.word())
    parser.accept(";")
    return Loop(_loop_body(parser), name[0], tuple(words))


def _arithmetic_for(parser: Parser) -> Command:
    """Parse for ((INIT; CONDITION; STEP)). Each part is optional."""
    parts = [part.strip() for part in (parser.arithmetic() or "").split(";")]
    if len(parts) != 3:
        raise parser.syntax_error()
    begin, condition, step = (_as_script(_let(parser, part)) if part else () for part in parts)
    parser.accept(";")
    parser.skip_newlines()
    return Loop(
        _loop_body(parser), condition=condition or parse_script(":"), initializer=begin, step=step
    )


def _let(parser: Parser, text: str) -> SimpleCommand:
    """Return the command `let EXPRESSION`."""
    return SimpleCommand(
        (
            (WordPart("text", "let"),),
            parser.arithmetic_parts(text) or (WordPart("text", text, True),),
        )
    )


def _loop_body(parser: Parser) -> Script:
    parser.expect("do")
    body = parser.script(("done",))
    parser.expect("done")
    return body


def _while(until: bool) -> Read:
    def read(parser: Parser) -> Command:
        condition = parser.script(("do",))
        return Loop(_loop_body(parser), condition=condition, until=until)

    return read


def _if(parser: Parser) -> Command:
    branches = []
    else_body = None
    while True:
        condition = parser.script(("then",))
        parser.expect("then")
        branches.append((condition, parser.script(("elif", "else", "fi"))))
        if parser.accept("elif"):
            continue
        if parser.accept("else"):
            else_body = parser.script(("fi",))
        parser.expect("fi")
        return IfClause(tuple(branches), else_body)


def _case(parser: Parser) -> Command:
    parser.skip_blanks()
    word = parser.word()
    parser.expect("in")
    arms = []
    parser.skip_newlines()
    while not parser.accept("esac"):
        parser.accept("(")
        patterns = [parser.word()]
        while parser.accept("|"):
            parser.skip_blanks()
            patterns.append(parser.word())
        parser.expect(")")
        arms.append((tuple(patterns), parser.script((";;", "esac"))))
        parser.accept(";;")
        parser.skip_newlines()
        if not parser.peek():
            raise IncompleteInput
    return CaseClause(word, tuple(arms))


def _subshell_or_arithmetic(parser: Parser) -> Command:
    """Parse ( … ), or ((EXPRESSION)), which is equivalent to `let EXPRESSION`."""
    parser.pos -= 1
    text = parser.arithmetic() if parser.text.startswith("((", parser.pos) else None
    if text is not None:
        return _let(parser, text)
    parser.pos += 1
    return _group(")")(parser)


def _conditional_command(parser: Parser) -> Command:
    """Parse [[ … ]], where operators such as && and < are ordinary words."""
    words: list[Word] = [(WordPart("text", "[["),)]
    while literal_text(words[-1]) != "]]":
        parser.skip_newlines()
        token = parser.peek()
        if not token:
            raise IncompleteInput
        if literal_text(words[-1]) == "=~":
            words.append(_quote_word(parser.pattern()))
        elif token in OPERATORS:
            parser.accept(token)
            words.append((WordPart("text", token, True),))
        else:
            words.append(_quote_word(parser.word()))
    return SimpleCommand(tuple(words))


def _quote_word(word: Word) -> Word:
    """Mark a word as quoted, which turns off field splitting and pathname expansion."""
    return tuple(
        part if part.text.startswith("~") else msgspec.structs.replace(part, quoted=True)
        for part in word
    )


def _group(end: str) -> Read:
    def read(parser: Parser) -> Command:
        body = parser.script((end,))
        parser.expect(end)
        return Group(body, is_subshell=end == ")")

    return read


def _function(parser: Parser) -> Command:
    parser.skip_blanks()
    name = literal_text(parser.word())
    if parser.text.startswith("()", parser.pos):
        parser.pos += 2
    return parser.function(name)


Read = Callable[[Parser], Command]
COMPOUND: dict[str, Read] = {
    "for": _for,
    "while": _while(False),
    "until": _while(True),
    "if": _if,
    "case": _case,
    "{": _group("}"),
    "(": _subshell_or_arithmetic,
    "[[": _conditional_command,
    "function": _function,
}
"""The parser for each token that starts a compound command."""
