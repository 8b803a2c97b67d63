"""Lesson values in commands, such as a pod's name, filled in from the class's shared lab."""

from typing import Any

from clusterlab.content.texts import VALUE


def fill_values(line: str, values: dict[str, dict[str, Any]], step: str) -> str:
    """Replace `{step.name}` and the current step's `{name}`. Other braces, as in JSON, stay as they are."""

    def lookup(placeholder: str) -> object:
        source, _, name = placeholder.rpartition(".")
        return values.get(source or step, {}).get(name, f"{{{placeholder}}}")

    return VALUE.sub(lambda found: str(lookup(found[1])), line)
