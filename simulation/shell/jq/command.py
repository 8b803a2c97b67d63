"""The `jq` and `yq` commands: options, input and output formatting."""

import json
import re
from collections.abc import Callable
from typing import Any

from simulation.formats.limits import RENDER_CHARACTERS_MAX
from simulation.formats.yaml_emitter import to_yaml
from simulation.formats.yaml_loader import LoadError, load_values
from simulation.kernel.budget import charge_text
from simulation.kernel.messages import message, not_simulated
from simulation.shell.errors import CommandError
from simulation.shell.jq.functions import FUNCTIONS
from simulation.shell.jq.interpreter import Env, Interpreter, is_truthy
from simulation.shell.jq.parser import parse_json_stream, parse_program

LONG_OPTIONS = {
    "--arg": "arg", "--argjson": "argjson", "--ascii-output": "a", "--color-output": "C", "--compact-output": "c",
    "--exit-status": "e", "--indent": "indent", "--join-output": "j", "--monochrome-output": "M", "--null-input": "n",
    "--raw-input": "R", "--raw-output": "r", "--slurp": "s", "--sort-keys": "S", "--tab": "tab",
    "--output-format": "o", "--prettyPrint": "P", "--no-colors": "M", "--input-format": "p",
}  # fmt: skip
USAGE = "Usage:\tjq [OPTIONS] FILTER [FILES...]"


def jq(words: list[str], text: str) -> tuple[str, int]:
    """Run jq; raise CommandError with jq's error text."""
    options, env, rest = _parse_options("jq", words, "aCcejMnRrsS", "")
    if not rest:
        raise CommandError(USAGE, 2)
    if "R" in options:
        inputs: list[Any] = [text] if "s" in options else text.splitlines()
    else:
        inputs = parse_json_stream(text) if "n" not in options else []
    return _run(rest[0], options, env, inputs, _render_json)


def yq(words: list[str], text: str) -> tuple[str, int]:
    """Run yq, which reads and prints YAML."""
    words = [word for word in words if word not in ("e", "eval", "ea", "eval-all")]
    options, env, rest = _parse_options("yq", words, "ceijMnPrs", "op")
    if "i" in options:
        raise CommandError(not_simulated("yq -i", "yq … FILE > OTHER"), 1)
    try:
        inputs = load_values(text) if "n" not in options else []
    except LoadError as error:
        raise CommandError(f"Error: bad file '-': yaml: {error.problem.text}", 1) from None
    is_json = options.get("o") in ("json", "j") or "j" in options
    options.setdefault("r", "yes")
    return _run(
        rest[0] if rest else ".", options, env, inputs, _render_json if is_json else _render_yaml
    )


def _parse_options(
    name: str, words: list[str], flags: str, value_options: str
) -> tuple[dict[str, str], Env, list[str]]:
    options: dict[str, str] = {}
    env: Env = {"$ENV": {}, "$__prog_args": []}
    rest: list[str] = []
    words = list(words)
    while words:
        word = words.pop(0)
        if not word.startswith("-") or word == "-":
            rest.append(word)
            continue
        long, _, value = word.partition("=")
        letters = [LONG_OPTIONS.get(long, "")] if word.startswith("--") else list(word[1:])
        for letter in letters:
            if letter in ("arg", "argjson") and len(words) > 1:
                key, argument = words.pop(0), words.pop(0)
                env[f"${key}"] = parse_json_stream(argument)[0] if letter == "argjson" else argument
            elif letter == "indent" or (letter and letter in value_options):
                options[letter] = value or (words.pop(0) if words else "")
            elif letter == "tab" or (letter and letter in flags):
                options[letter] = "yes"
            else:
                raise CommandError(f"{name}: Unknown arguments\n{USAGE}", 2)
    env["$named"] = {}
    return options, env, rest


def _run(
    text: str, options: dict[str, str], env: Env, inputs: list[Any], render: Any
) -> tuple[str, int]:
    """Run a program on each input. Return the output and the exit code, which with `-e` depends on the last value."""
    program, interpreter = parse_program(text), Interpreter(FUNCTIONS)
    if "n" in options:
        inputs = [None]
    elif "s" in options:
        inputs = [inputs]
    outputs: list[str] = []
    size, last = 0, None
    try:
        for value in inputs:
            for last in interpreter.values(program, value, env):
                rendered = render(last, options)
                size += len(rendered)
                if size > RENDER_CHARACTERS_MAX * 2:
                    raise CommandError(message("output-too-large", program="jq"), 5)
                outputs.append(rendered)
    except RecursionError:
        raise CommandError(message("nested-too-deeply", program="jq"), 5) from None
    except ArithmeticError, AttributeError, LookupError, TypeError, ValueError:
        # A function received a value of the wrong type.
        raise CommandError(message("jq-wrong-type"), 5) from None
    status = 0 if "e" not in options or is_truthy(last) else 1
    return "".join(outputs), status


def _render_json(value: Any, options: dict[str, str]) -> str:
    end = "" if "j" in options else "\n"
    if isinstance(value, str) and {"r", "j"} & set(options):
        charge_text(value)
        return value + end
    width = options["indent"] if re.fullmatch(r"[0-7]", options.get("indent", "")) else "2"
    if "c" in options:
        indent = ""
    elif "tab" in options:
        indent = "\t"
    else:
        indent = " " * int(width)
    encode = json.JSONEncoder(ensure_ascii="a" in options).encode
    return _indented(value, indent, "\n" if indent else "", "S" in options, encode) + end


def _indented(
    value: Any, indent: str, margin: str, is_sorted: bool, encode: Callable[[Any], str]
) -> str:
    """Return JSON text. json.dumps can't be charged as it goes, and leaves cycles when it indents."""
    inner_margin = margin + indent
    if not isinstance(value, dict | list) or not value:
        text = encode(value)
    elif isinstance(value, list):
        items = [_indented(each, indent, inner_margin, is_sorted, encode) for each in value]
        text = f"[{inner_margin}{f',{inner_margin}'.join(items)}{margin}]"
    else:
        colon = ": " if indent else ":"
        items = [
            encode(key) + colon + _indented(value[key], indent, inner_margin, is_sorted, encode)
            for key in (sorted(value) if is_sorted else value)
        ]
        text = f"{{{inner_margin}{f',{inner_margin}'.join(items)}{margin}}}"
    charge_text(text, 3 + len(margin) // 8)
    return text


def _render_yaml(value: Any, options: dict[str, str]) -> str:
    if isinstance(value, dict | list):
        return to_yaml(value)
    return f"{value if isinstance(value, str) else json.dumps(value)}\n"
