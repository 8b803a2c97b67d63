"""Errors that Go reports for a template. The lab's own limits raise TemplateError instead."""

from simulation.formats.gotemplate.values import to_unicode


class CallError(Exception):
    """Raised by a function or method. The template reports it as "error calling NAME: …"."""


class ParseError(Exception):
    """A template's syntax is invalid. The exception's text is Go's message."""

    def __init__(self, name: str, line: int, reason: str) -> None:
        super().__init__(f"template: {name}:{line}: {reason}")
        self.name, self.line, self.reason = name, line, reason


class ExecError(Exception):
    """A template failed while it ran. The exception's text is Go's message.

    If a function runs another template that fails, the outer message includes the inner one.
    """

    output = ""
    """What the template printed before it failed."""

    def __init__(self, text: str) -> None:
        super().__init__(to_unicode(text))
