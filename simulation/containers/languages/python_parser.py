"""Python parser. It accepts the same programs whichever Python runs the lab."""

import ast
import re
import warnings
from functools import lru_cache

from simulation.containers.languages.limits import SOURCE_CHARACTERS_MAX, SOURCES_CACHED_MAX
from simulation.kernel.budget import allow_slice

GRAMMAR = (3, 11)
FIELD = r"\{(?>(?:(?!\1)[^{}\\\n])*)"
NEWER_F_STRING = re.compile(
    rf"""\b(?:[fF][rR]?|[rR][fF])(["'])(?>(?:(?!\1)[^{{\n]|{FIELD}\}})*){FIELD}(?:\1|[\\\n])"""
)
"""A field with its f-string's own quotes, a backslash or a newline. Parsers from 3.12 on accept it in any grammar."""
NEWER_SYNTAX = re.compile(
    r"\b[rR]?[fFtT][rR]?[\"']|^\s*(?:type \w|(?:def|class) \w+\[|except \w+,)"
)
"""Lines that may be valid in a later Python than the one that runs the lab."""


@lru_cache(maxsize=SOURCES_CACHED_MAX)
def parse(text: str) -> ast.Module | SyntaxError | None:
    """Return the tree, the error, or None if that's unknown. Never show the error's text, which is the host's."""
    if len(text) > SOURCE_CHARACTERS_MAX or NEWER_F_STRING.search(text):
        return None
    allow_slice(len(text))
    try:
        with warnings.catch_warnings(action="ignore"):
            return ast.parse(text, feature_version=GRAMMAR)
    except SyntaxError as error:
        may_be_newer_syntax = NEWER_SYNTAX.search(error.text or "") or "f-string" in error.msg
        return None if may_be_newer_syntax else error.with_traceback(None)
    except MemoryError, RecursionError, ValueError:
        return None
