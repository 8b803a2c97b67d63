"""SQL parser for the small subset that PostgreSQL and MySQL share here.

It can't tell a syntax error from valid SQL that it doesn't know, so it reports both as `Unsupported`.
"""

import re
from collections.abc import Callable, Iterator
from functools import lru_cache
from typing import Literal

from simulation.containers.apps.databases.wire import Value
from simulation.kernel.budget import charge
from simulation.kernel.records import Record

Key = Literal["", "primary", "unique"]

TOKEN = re.compile(
    r"""(?P<space>\s+|--[^\n]*|/\*.*?(?:\*/|\Z))|(?P<meta>\\[^\n;]*)|(?P<number>-?[0-9]+(?:\.[0-9]+)?)"""
    r"""|(?P<word>\w+)|(?P<string>'(?:[^']|'')*+')|(?P<quoted>"[^"]*"|`[^`]*`)"""
    r"""|(?P<unclosed>['"`].*)|(?P<symbol><>|[!<>]=|.)""",
    re.DOTALL,
)
TOKEN_WORK = 6
SUMMARY_CHARACTERS = 60
OPERATORS = ("=", "!=", "<>", "<", "<=", ">", ">=")
SERIALS = ("serial", "bigserial", "smallserial")
INTEGERS = ("int", "integer", "bigint", "smallint", "tinyint", *SERIALS)
DECIMALS = ("numeric", "decimal", "real", "float", "double")
BOOLEANS = ("bool", "boolean")
TEXTS = ("text", "varchar", "char", "character", "date", "datetime", "timestamp", "timestamptz")
TYPE_SUFFIXES = ("varying", "precision", "unsigned", "with", "without", "time", "zone")


class Unsupported(Exception):
    """ClusterLab doesn't simulate the statement."""


class Token(Record):
    """A token, whose kind is the name of a group in TOKEN."""

    kind: str
    text: str


class StatementSource(Record):
    """One statement of a script."""

    text: str
    line: int
    tokens: tuple[Token, ...]

    @property
    def summary(self) -> str:
        """Return the start of the statement, on one line."""
        return " ".join(self.text.split())[:SUMMARY_CHARACTERS] or ";"


class Term(Record, frozen=True, forbid_unknown_fields=True):
    """A literal, a column, `*`, `count(*)`, `now()` or DEFAULT."""

    kind: str
    value: Value = None
    alias: str = ""


class Column(Record, frozen=True, omit_defaults=True, forbid_unknown_fields=True):
    """A column's definition."""

    name: str
    type: str
    is_serial: bool = False
    is_required: bool = False
    key: Key = ""
    default: Term | None = None


class Condition(Record):
    """A comparison of a column with a literal."""

    column: str
    operator: str
    value: Value


class Statement(Record):
    """A parsed statement. `action` determines which fields are used."""

    action: str
    name: str = ""
    database: str = ""
    is_optional: bool = False
    """Whether it has IF EXISTS or IF NOT EXISTS."""
    definitions: tuple[Column, ...] = ()
    columns: tuple[str, ...] = ()
    rows: tuple[tuple[Term, ...], ...] = ()
    terms: tuple[Term, ...] = ()
    """The select list of a SELECT, or the RETURNING list of an INSERT."""
    where: tuple[Condition, ...] = ()
    order_by: str = ""
    is_descending: bool = False
    limit: int | None = None
    password: str = ""


def split_script(script: str) -> Iterator[StatementSource]:
    """Yield a script's statements. A psql command such as `\\dt` ends at the end of its line."""
    tokens: list[Token] = []
    start, line, counted_until = 0, 1, 0
    for match in TOKEN.finditer(f"{script}\n;"):
        charge(TOKEN_WORK)
        kind, text = match.lastgroup or "", match[0]
        if kind == "space" and match.end() <= len(script) + 1:
            continue
        if not tokens:
            start = match.start()
            line, counted_until = line + script.count("\n", counted_until, start), start
        if text != ";" and kind != "space":
            tokens.append(Token(kind, text))
        if tokens and (text == ";" or kind == "meta" or match.end() > len(script)):
            yield StatementSource(script[start : match.end()].rstrip("; \n"), line, tuple(tokens))
            tokens = []


# An app sends the same few statements with every request.
@lru_cache(maxsize=8)
def parse(source: StatementSource, is_mysql: bool) -> Statement:
    """Parse one statement. Raise Unsupported if it's outside the subset."""
    parser = _Parser(source.tokens, is_mysql)
    statement = parser.statement()
    if parser.peek().kind:
        raise Unsupported
    return statement


class _Parser:
    def __init__(self, tokens: tuple[Token, ...], is_mysql: bool) -> None:
        self.tokens, self.position, self.is_mysql = tokens, 0, is_mysql
        self.words = [token.text.lower() for token in tokens]

    def peek(self, ahead: int = 0) -> Token:
        index = self.position + ahead
        return self.tokens[index] if index < len(self.tokens) else Token("", "")

    def take(self) -> Token:
        self.position += 1
        return self.peek(-1)

    def accept(self, phrase: str) -> bool:
        words = phrase.split()
        if self.words[self.position : self.position + len(words)] != words:
            return False
        self.position += len(words)
        return True

    def expect(self, phrase: str) -> None:
        if not self.accept(phrase):
            raise Unsupported

    def separated_list[T](self, item: Callable[[], T], separator: str = ",") -> tuple[T, ...]:
        items = [item()]
        while self.accept(separator):
            items.append(item())
        return tuple(items)

    def parenthesized[T](self, item: Callable[[], T]) -> tuple[T, ...]:
        self.expect("(")
        items = self.separated_list(item)
        self.expect(")")
        return items

    def name(self) -> str:
        token = self.take()
        if token.kind == "word":
            return token.text if self.is_mysql else token.text.lower()
        identifier_quote = "`" if self.is_mysql else '"'
        if token.kind == "quoted" and token.text[0] == identifier_quote:
            return token.text[1:-1]
        raise Unsupported

    def table(self) -> tuple[str, str]:
        """Return a table's name, and its database if the statement names one."""
        first = self.name()
        if not self.accept("."):
            return first, ""
        if not self.is_mysql and first != "public":
            raise Unsupported
        return self.name(), first if self.is_mysql else ""

    def term(self) -> Term:
        token = self.peek()
        word = token.text.lower()
        if token.kind == "string" or (self.is_mysql and token.kind == "quoted" and word[0] == '"'):
            if self.is_mysql and "\\" in word:
                raise Unsupported
            return Term("text", self.take().text[1:-1].replace("''", "'"))
        if token.kind == "number":
            return Term("number", self.take().text)
        if self.accept("count ( * )"):
            return Term("count")
        if self.accept("now ( )") or self.accept("current_timestamp"):
            return Term("now")
        if word in ("true", "false"):
            self.take()
            return Term("text", str(int(word == "true")) if self.is_mysql else word[0])
        if word in ("*", "null", "default"):
            return Term(self.take().text.lower())
        return Term("column", self.name())

    def literal(self) -> Value:
        term = self.term()
        if term.kind not in ("text", "number"):
            raise Unsupported
        return term.value

    def selected(self) -> Term:
        term = self.term()
        return Term(term.kind, term.value, self.name()) if self.accept("as") else term

    def condition(self) -> Condition:
        column, operator = self.name(), self.take().text
        if operator not in OPERATORS:
            raise Unsupported
        return Condition(column, operator, self.literal())

    def where(self) -> tuple[Condition, ...]:
        return self.separated_list(self.condition, "and") if self.accept("where") else ()

    def statement(self) -> Statement:
        """Parse one SQL statement or psql command. Raise Unsupported for any kind that isn't listed here."""
        if self.peek().kind == "meta":
            return self.psql_command()
        for phrase, rule in (
            ("select", self.select),
            ("insert into", self.insert),
            ("create table", self.create_table),
            ("alter user", self.alter_user),
        ):
            if self.accept(phrase):
                return rule()
        if self.accept("delete from"):
            return Statement("delete", *self.table(), where=self.where())
        if self.accept("drop table"):
            is_optional = self.accept("if exists")
            return Statement("drop table", *self.table(), is_optional)
        for action, guard in (("create database", "if not exists"), ("drop database", "if exists")):
            if self.accept(action):
                # PostgreSQL has no CREATE DATABASE IF NOT EXISTS.
                is_optional = (self.is_mysql or guard == "if exists") and self.accept(guard)
                name = self.name()
                if action == "create database":
                    self.skip_storage_options()
                return Statement(action, name, is_optional=is_optional)
        for action in ("show databases", "show tables", "use"):
            if self.is_mysql and self.accept(action):
                return Statement(action, self.name() if action == "use" else "")
        raise Unsupported

    def skip_storage_options(self) -> None:
        """Skip MySQL's options such as ENGINE=InnoDB, which change nothing that is simulated."""
        while self.is_mysql and self.peek().kind:
            self.accept("default")
            if not any(map(self.accept, ("character set", "charset", "collate", "engine"))):
                raise Unsupported
            self.accept("=")
            self.name_or_string()

    def psql_command(self) -> Statement:
        if self.is_mysql:
            raise Unsupported
        match self.take().text.split():
            case ["\\l" | "\\list"]:
                return Statement("show databases")
            case ["\\dt"]:
                return Statement("show tables")
            case ["\\c" | "\\connect", name]:
                return Statement("use", name)
        raise Unsupported

    def select(self) -> Statement:
        terms = self.separated_list(self.selected)
        if not self.accept("from"):
            return Statement("select", terms=terms)
        name, database = self.table()
        where = self.where()
        order_by = self.name() if self.accept("order by") else ""
        is_descending = bool(order_by) and not self.accept("asc") and self.accept("desc")
        limit = self.take().text if self.accept("limit") else None
        if limit is not None and not re.fullmatch("[0-9]{1,9}", limit):
            raise Unsupported
        return Statement(
            "select", name, database, terms=terms, where=where, order_by=order_by,
            is_descending=is_descending, limit=None if limit is None else int(limit),
        )  # fmt: skip

    def insert(self) -> Statement:
        name, database = self.table()
        columns = self.parenthesized(self.name) if self.peek().text == "(" else ()
        self.expect("values")
        rows = self.separated_list(lambda: self.parenthesized(self.term))
        has_returning = not self.is_mysql and self.accept("returning")
        terms = self.separated_list(self.selected) if has_returning else ()
        return Statement("insert", name, database, columns=columns, rows=rows, terms=terms)

    def create_table(self) -> Statement:
        is_optional = self.accept("if not exists")
        name, database = self.table()
        items = self.parenthesized(self.definition)
        self.skip_storage_options()
        keys = [item for item in items if isinstance(item, str)]
        columns = tuple(
            Column(item.name, item.type, item.is_serial, True, "primary", item.default)
            if item.name in keys
            else item
            for item in items
            if isinstance(item, Column)
        )
        names = {column.name.lower() for column in columns}
        if len(names) < len(columns) or any(key.lower() not in names for key in keys):
            raise Unsupported
        return Statement("create table", name, database, is_optional, columns)

    def definition(self) -> Column | str:
        """Return a column, or the name of the column in a PRIMARY KEY clause."""
        if self.accept("primary key ("):
            name = self.name()
            self.expect(")")
            return name
        name, kind = self.name(), self.take().text.lower()
        if kind not in (*INTEGERS, *DECIMALS, *BOOLEANS, *TEXTS):
            raise Unsupported
        is_serial, is_required, default = kind in SERIALS, False, None
        key: Key = ""
        while self.peek().text not in (",", ")"):
            if self.peek().text == "(":
                self.parenthesized(self.literal)
            elif self.accept("primary key"):
                is_required, key = True, "primary"
            elif self.accept("unique"):
                key = key or "unique"
            elif self.accept("not null"):
                is_required = True
            elif self.is_mysql and self.accept("auto_increment"):
                is_serial = True
            elif self.accept("default"):
                default = self.term()
            elif self.take().text.lower() not in (*TYPE_SUFFIXES, "null"):
                raise Unsupported
        return Column(name, kind, is_serial, is_required, key, default)

    def alter_user(self) -> Statement:
        name = self.name_or_string()
        if self.is_mysql and self.accept("@"):
            self.name_or_string()
        if not self.is_mysql:
            self.accept("with")
        self.expect("identified by" if self.is_mysql else "password")
        return Statement("alter user", name, password=self.literal() or "")

    def name_or_string(self) -> str:
        return self.take().text[1:-1] if self.peek().kind == "string" else self.name()
