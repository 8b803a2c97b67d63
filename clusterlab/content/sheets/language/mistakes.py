"""Advice and checks that several cue sheet keywords share. Messages are in the reader's language."""

import re
from collections.abc import Collection
from difflib import get_close_matches

from django.utils.translation import gettext

from clusterlab.content.problems import LISTED
from clusterlab.content.sheets.engine_errors import translate_error
from clusterlab.content.sheets.language.lines import Line
from simulation.lab.conditions.expressions import check_expression, compile_expression
from simulation.scenarios.script import ScriptError

STRAIGHT_QUOTED = re.compile(r""""[^"]*"|'[^']*'""")
FAILED_CALL = re.compile(r"Function '(\w+)' error")
MISSING_TOKEN = re.compile(r"missing ('.+?') at ")
CURLY_QUOTE = re.compile("[“”„‘’]")


def suggest(name: str, known: Collection[str], lists_all: bool = False) -> str:
    """Return a sentence that suggests the closest valid name, or lists the valid names."""
    close = get_close_matches(name.lower(), known, n=1)
    if close and not (lists_all and len(known) <= LISTED):
        return gettext('Did you mean "{name}"?').format(name=close[0])
    if len(known) > LISTED:
        return gettext("Check the spelling.")
    if not known:
        return gettext("There are none to choose from.")
    return gettext("Choose from: {names}.").format(names=", ".join(known))


def mistake(line: int, *sentences: str) -> ScriptError:
    """Return the error for a line."""
    return ScriptError(line, " ".join(sentences))


def curly_quote_advice(code: str) -> str:
    """Return advice if a command or a condition has curly quotes outside of a string. Otherwise, return ""."""
    if not CURLY_QUOTE.search(STRAIGHT_QUOTED.sub("", code)):
        return ""
    return gettext(
        "This line has curly quotes, which word processors insert. Replace them with straight quotes: \" or '."
    )


def describe_condition_error(problem: str) -> str:
    """Return what's wrong with a condition. The CEL library's own errors describe its internals, so they're replaced."""
    if problem.startswith(("unknown ", "the expression ")):
        return translate_error(problem)
    if found := FAILED_CALL.match(problem):
        return gettext("check the arguments of {name}()").format(name=found[1])
    if found := MISSING_TOKEN.match(problem):
        return gettext("it’s missing {token}").format(token=found[1])
    if problem.startswith("No such overload"):
        return gettext("it combines values of different types, such as a number and a text")
    return gettext("check its parentheses, quotes and operators")


def check_condition(line: Line, source: str) -> str:
    """Return a condition, or raise ScriptError if it doesn't compile."""
    try:
        compile_expression(source)
    except ValueError:
        problem = describe_condition_error(check_expression(source)[0].text)
        text = gettext("Invalid condition {source!r}: {problem}")
        advice = curly_quote_advice(source) or text.format(source=source, problem=problem)
        raise mistake(line.number, advice) from None
    return source


def check_length(line: Line, limit: int) -> str:
    """Return the text after a keyword, or raise ScriptError if it's too long."""
    if len(line.rest) > limit:
        text = gettext('The text after "{word}" is too long. Use at most {limit} characters.')
        raise mistake(line.number, text.format(word=line.word, limit=limit))
    return line.rest
