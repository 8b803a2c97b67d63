"""YAML for scenarios and course content, which is several times faster than `yaml.safe_load`.

libyaml only does the parsing. Its composer would crash on deep nesting and has vaguer errors, so PyYAML still
does those parts. A learner's manifests go through `yaml_loader`, which has limits and follows Go's rules.
"""

from collections.abc import Callable
from contextlib import suppress
from typing import Any

import yaml


def compose(text: str) -> yaml.Node | None:
    """Parse a single YAML document into a node tree."""
    return _read(text, yaml.SafeLoader.get_single_node)


def load(text: str) -> Any:
    """Parse a single YAML document into a Python value."""
    return _read(text, yaml.SafeLoader.get_single_data)


def load_all(text: str) -> list[Any]:
    """Return the value of each document."""
    return _read(text, _read_documents)


def _read_documents(loader: yaml.SafeLoader) -> list[Any]:
    return [loader.get_data() for _ in iter(loader.check_data, False)]


def _read[Result](text: str, read: Callable[[yaml.SafeLoader], Result]) -> Result:
    if yaml.__with_libyaml__:
        with suppress(yaml.YAMLError, UnicodeError):
            loader, parser = yaml.SafeLoader(""), yaml.CSafeLoader(text)
            for name in ("check_event", "get_event", "peek_event"):
                setattr(loader, name, getattr(parser, name))
            return read(loader)
    return read(yaml.SafeLoader(text))
