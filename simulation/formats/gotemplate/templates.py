"""A set of named Go templates that can call each other."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from simulation.formats.errors import TemplateError
from simulation.formats.gotemplate.errors import ExecError
from simulation.formats.gotemplate.evaluator import Environment
from simulation.formats.gotemplate.interpreter import Interpreter, Output
from simulation.formats.gotemplate.parser import Parser
from simulation.formats.gotemplate.printing import quote
from simulation.formats.gotemplate.values import MISSING, Functions, to_unicode
from simulation.formats.limits import RENDER_CHARACTERS_MAX, TEMPLATE_CHARACTERS_MAX
from simulation.kernel.budget import charge
from simulation.kernel.messages import message

EXECUTION_FRAMES = 8
"""The Python frames between a template and one that it runs through a function."""


class TemplateSet:
    """Templates that share their definitions and functions.

    A function may call `parse` and `execute` while a template runs. Limits raise TemplateError, and
    a function that isn't simulated raises its subclass UnsupportedTemplate.
    """

    def __init__(
        self,
        functions: Functions,
        missing_key: str = "default",
        output_max: int = RENDER_CHARACTERS_MAX,
        name: str = "",
    ) -> None:
        """Create an empty set whose templates may call `functions` in addition to Go's.

        `missing_key` is Go's option: "default", "zero" or "error". `output_max` limits each execution.
        `name` appears in the error for a template that doesn't exist.
        """
        self.environment = Environment(functions, missing_key)
        self.output_max, self.name = output_max, name

    def __contains__(self, name: str) -> bool:
        return name in self.environment.trees

    def parse(self, name: str, text: str) -> None:
        """Add a template and those that it defines. Raise ParseError.

        They replace earlier templates with the same names, but an empty definition doesn't.
        """
        charge(10)
        for tree in Parser(name, text, self.environment.functions).parse().values():
            if tree.name == name or tree.name not in self or not tree.is_empty:
                self.environment.trees[tree.name] = tree

    def execute(self, name: str, data: Any) -> str:
        """Return a template's output. Raise ExecError."""
        charge(10)
        environment, output = self.environment, Output(self.output_max)
        tree, frames = environment.trees.get(name), environment.frames
        if tree is None:
            raise ExecError(
                f"template: no template {quote(name)} associated with template {quote(self.name)}"
            )
        try:
            environment.descend(EXECUTION_FRAMES)
            Interpreter(environment, tree, MISSING if data is None else data, output).run(tree.body)
        except ExecError as error:
            error.output = to_unicode("".join(output.parts))
            raise
        finally:
            environment.frames = frames
        return "".join(output.parts)

    @contextmanager
    def temporary_definitions(self) -> Iterator[None]:
        """Forget the templates that are parsed in this block when it ends."""
        trees = self.environment.trees
        charge(3 + (len(trees) >> 4))
        self.environment.trees = dict(trees)
        try:
            yield
        finally:
            self.environment.trees = trees


class Template:
    """A template from a command line. All of its renderings share one output limit."""

    def __init__(self, name: str, text: str, functions: Functions, missing_field: str = "") -> None:
        """Parse a template that may call `functions` in addition to Go's.

        `missing_field` is the error for a field that doesn't exist, with {} for its name. Without
        one, such a field prints as <no value>.
        """
        if len(text) > TEMPLATE_CHARACTERS_MAX:
            raise TemplateError(message("template-too-long"))
        self.name = name
        self.templates = TemplateSet(functions, "error" if missing_field else "default")
        self.templates.environment.missing_field = missing_field
        self.templates.parse(name, text)

    def render(self, value: Any) -> str:
        """Return the template's output for a value."""
        text = self.templates.execute(self.name, value)
        self.templates.output_max -= len(text)
        return to_unicode(text)
