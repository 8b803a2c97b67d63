"""The syntax tree of a Go template. A node prints as Go quotes it in an error."""

from dataclasses import dataclass
from typing import Any

from simulation.formats.gotemplate.printing import quote


@dataclass(slots=True)
class Constant:
    """A string, number, boolean or nil."""

    offset: int
    text: str
    value: Any

    def __str__(self) -> str:
        return self.text


@dataclass(slots=True)
class Function:
    """A function's name."""

    offset: int
    name: str

    def __str__(self) -> str:
        return self.name


@dataclass(slots=True)
class Variable:
    """A variable, or dot, and the fields that are read from it."""

    offset: int
    name: str
    fields: tuple[str, ...] = ()

    def __str__(self) -> str:
        return ".".join((self.name.strip("."), *self.fields)) or "."


@dataclass(slots=True)
class Chain:
    """Fields that are read from the result of a pipeline or function."""

    offset: int
    source: Pipeline | Function
    fields: tuple[str, ...]

    def __str__(self) -> str:
        return ".".join((_as_operand(self.source), *self.fields))


@dataclass(slots=True)
class Command:
    """One stage of a pipeline: an operand and its arguments."""

    offset: int
    first: Operand
    arguments: list[Operand]

    def __str__(self) -> str:
        return " ".join(map(_as_operand, (self.first, *self.arguments)))


@dataclass(slots=True)
class Pipeline:
    """Commands, and the variables that get their result. Without variables, a statement prints it."""

    offset: int
    names: list[str]
    is_assignment: bool
    commands: list[Command]

    def __str__(self) -> str:
        operator = " = " if self.is_assignment else " := "
        declaration = ", ".join(self.names) + operator if self.names else ""
        return declaration + " | ".join(map(str, self.commands))


@dataclass(slots=True)
class Block:
    """An if, with or range. Each `else if` or `else with` adds a branch."""

    keyword: str
    branches: list[tuple[Pipeline, Body]]
    otherwise: Body


@dataclass(slots=True)
class Invocation:
    """A `template` action."""

    offset: int
    name: str
    argument: Pipeline | None

    def __str__(self) -> str:
        argument = f" {self.argument}" if self.argument else ""
        return f"{{{{template {quote(self.name)}{argument}}}}}"


@dataclass(slots=True)
class Keyword:
    """A `break` or `continue`. While parsing, also the `else` or `end` that closes a body."""

    word: str

    def __str__(self) -> str:
        return f"{{{{{self.word}}}}}"


Operand = Constant | Function | Variable | Chain | Pipeline
Statement = str | Pipeline | Block | Invocation | Keyword
Body = list[Statement]


@dataclass(slots=True)
class Tree:
    """A named template, and the file that defines it."""

    name: str
    body: Body
    file_name: str
    file_text: str

    @property
    def is_empty(self) -> bool:
        return all(isinstance(each, str) and each.isspace() for each in self.body)


def _as_operand(node: Operand) -> str:
    return f"({node})" if isinstance(node, Pipeline) else str(node)
