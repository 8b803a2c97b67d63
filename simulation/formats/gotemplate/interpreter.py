"""Go template interpreter: runs text/template over an object's JSON, for kubectl's -o go-template.

Supports pipelines, variables, range, if, with, Go's built-in functions, and kubectl's exists and
base64decode. Every step is counted, because nested ranges multiply the work.
"""

import json
from typing import Any

from simulation.formats.gotemplate.functions import (
    FUNCTIONS,
    MISSING,
    ExecError,
    format_go_value,
    is_true,
)
from simulation.formats.gotemplate.parser import Node, Parser
from simulation.formats.limits import RENDER_CHARACTERS_MAX
from simulation.kernel.budget import charge, charge_each
from simulation.kernel.messages import message
from simulation.kubectl.errors import CommandError
from simulation.kubectl.limits import EXPLAINED_CHARACTERS_MAX, TEMPLATE_CHARACTERS_MAX


class _Leaving(Exception):
    """`break` and `continue`."""


def render_template(template: str, value: Any) -> str:
    """Render a template with a value. Raise CommandError with kubectl's message on failure."""
    if len(template) > TEMPLATE_CHARACTERS_MAX:
        raise CommandError(message("template-too-long"))
    writer = _Writer(value, template)
    try:
        writer.body(Parser(template).body(()), value, {"$": value})
    except ExecError as problem:
        raise CommandError("".join(writer.out) + _explained(template, value, problem)) from None
    except _Leaving:
        pass
    return "".join(writer.out)


def _explained(template: str, value: Any, problem: ExecError) -> str:
    """Return kubectl's words about a template that broke off, and what it prints to help."""
    line = template.count("\n", 0, problem.at) + 1
    column = problem.at - template.rfind("\n", 0, problem.at) - 1
    where = (
        f'template: output:{line}:{column}: executing "output" at <{problem.node}>: {problem.why}'
    )
    raw = json.dumps(value, separators=(",", ":"), sort_keys=True, ensure_ascii=False)
    return (
        f"Error executing template: {where}. Printing more information for debugging the template:\n"
        f"\ttemplate was:\n\t\t{template}\n\traw data was:\n\t\t{raw[:EXPLAINED_CHARACTERS_MAX]}\n"
        f"\tobject given to template engine was:\n\t\t{format_go_value(value)[:EXPLAINED_CHARACTERS_MAX]}\n\n"
        f"error: error executing template {json.dumps(template, ensure_ascii=False)}: {where}"
    )


class _Writer:
    """Writes what a template says about a value."""

    def __init__(self, root: Any, template: str) -> None:
        self.root, self.template, self.size = root, template, 0
        self.out: list[str] = []

    def say(self, text: str) -> None:
        """Print a text."""
        self.size += len(text)
        if self.size > RENDER_CHARACTERS_MAX:
            raise CommandError(message("output-too-large", program="error"))
        self.out.append(text)

    def body(self, node: Node, here: Any, names: dict[str, Any]) -> None:
        """Write texts and actions; variables set here are forgotten behind it."""
        names = dict(names)
        for each in node[1:]:
            charge(4)
            if each[0] == "text":
                self.say(each[1])
            elif each[0] == "print":
                value = self.pipeline(each[1], here, names)
                if not each[1][1]:
                    self.say(format_go_value(value))
            elif each[0] in ("break", "continue"):
                raise _Leaving(each[0])
            elif each[0] == "range":
                self.range(each, here, names)
            else:
                value = self.pipeline(each[1], here, names)
                inside = value if each[0] == "with" and is_true(value) else here
                self.body(each[2] if is_true(value) else each[3], inside, names)

    def range(self, node: Node, here: Any, names: dict[str, Any]) -> None:
        """Write the inner part once for each value."""
        _, given, commands = node[1]
        value = self.pipeline(("pipeline", (), commands), here, names)
        if isinstance(value, int) and not isinstance(value, bool):
            charge(max(0, value) * 4)
            value = list(range(value))
        if isinstance(value, dict):
            pairs: list[tuple[Any, Any]] = [(key, value[key]) for key in sorted(value)]
        elif isinstance(value, list):
            pairs = list(enumerate(value))
        elif value is None or value is MISSING:
            pairs = []
        else:
            _, source, place = commands[-1][0]
            raise ExecError(f"range can't iterate over {format_go_value(value)}", source, place)
        if not pairs:
            self.body(node[3], here, names)
        charge(len(pairs) // 4)
        for key, each in charge_each(pairs, 4):
            named = dict(zip(given, (each,) if len(given) == 1 else (key, each), strict=False))
            try:
                self.body(node[2], each, {**names, **named})
            except _Leaving as leaving:
                if str(leaving) == "break":
                    break

    def pipeline(self, node: Node, here: Any, names: dict[str, Any]) -> Any:
        """Work out a pipeline: each command gets the value of the one before it as its last argument."""
        given: tuple[Any, ...] = ()
        value: Any = None
        for command in node[2]:
            charge(4)
            (_, source, place), first, *rest = command
            try:
                if first[0] == "function":
                    values = [self.operand(each, here, names) for each in rest]
                    value = self.call(first[1], [*values, *given])
                elif rest or given:
                    name = first[2][-1] if first[0] == "field" and first[2] else "nil"
                    raise ExecError(f"{name} is not a method but has arguments")
                else:
                    value = self.operand(first, here, names)
            except ExecError as problem:
                raise (problem if problem.node else ExecError(problem.why, source, place)) from None
            given = (value,)
        for name in node[1]:
            names[name] = value
        return value

    def operand(self, node: Node, here: Any, names: dict[str, Any]) -> Any:
        """Return the value of an operand."""
        if node[0] == "value":
            return node[1]
        if node[0] == "function":
            return self.call(node[1], [])
        if node[0] == "below":
            return self.below(self.pipeline(node[1], here, names), node[2])
        if node[1] and node[1] not in names:
            why = f'template: output:1: undefined variable "{node[1]}"'
            raise CommandError(f"error: error parsing template {self.template}, {why}")
        try:
            return self.below(names[node[1]] if node[1] else here, node[2])
        except ExecError as problem:
            raise ExecError(problem.why, node[4], node[3]) from None

    def below(self, value: Any, path: tuple[str, ...]) -> Any:
        """Return what lies at a path of fields; below nothing there is nothing."""
        for name in path:
            if value is None or value is MISSING:
                return MISSING
            if not isinstance(value, dict):
                raise ExecError(f"can't evaluate field {name} in type interface {{}}")
            value = value.get(name, MISSING)
        return value

    def call(self, name: str, given: list[Any]) -> Any:
        """Call a function; raise Failed if it cannot take what it is given."""
        charge(3 + sum(len(each) for each in given if isinstance(each, str | list)) // 4)
        try:
            return FUNCTIONS[name](*given)
        except ExecError as problem:
            raise ExecError(f"error calling {name}: {problem.why}") from None
        except (AttributeError, TypeError, ValueError, IndexError, OverflowError):
            raise ExecError(f"wrong number or type of args for {name}") from None
