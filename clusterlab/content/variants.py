"""Variants of tasks and alerts: a seed picks the variables that fill in their placeholders."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from simulation.kernel.dice import Dice

PLACEHOLDER = re.compile(r"\{([a-z]+)\}")
"""A variable appears in braces, in commands, files and text."""
SEEDS = 10**9
NEW_SEEDS = range(2 * SEEDS, 3 * SEEDS)
"""The seeds of new attempts. Lower seeds are stored, and `Definition.cases_for` keeps what they pick."""


def pick_variables(
    cases: Sequence[dict[str, str]], choices: Mapping[str, list[str]], seed: int, key: str
) -> dict[str, str]:
    """Pick one case, and one value for each choice. A case's values can contain other variables."""
    dice = Dice(seed)
    picked = {name: dice.pick(values, key, name) for name, values in choices.items()}
    picked |= cases[pick_case(len(cases), seed, key)] if cases else {}
    return {name: fill(value, picked) for name, value in picked.items()}


def pick_case(count: int, seed: int, key: str) -> int:
    """Return the position of the case that a seed picks."""
    return Dice(seed).below(count, key) if count else 0


def fill(text: str, variables: Mapping[str, str]) -> str:
    """Replace the variables in a text. Other names in braces are left as they are."""
    return PLACEHOLDER.sub(lambda found: variables.get(found[1], found[0]), text)


def fill_all(value: Any, variables: Mapping[str, str]) -> Any:
    """Fill in every string. The YAML is already parsed, so a variable can contain quotes."""
    if isinstance(value, dict):
        return {key: fill_all(each, variables) for key, each in value.items()}
    if isinstance(value, list | tuple):
        return [fill_all(each, variables) for each in value]
    return fill(value, variables) if isinstance(value, str) else value
