"""Errors that callers of the template engines turn into their own."""


class TemplateError(Exception):
    """A JSONPath or Go template can't be used. The exception's text is the whole message."""


class UnsupportedTemplate(TemplateError):
    """The template is valid, but uses a feature that isn't simulated."""
