"""compose.yaml as Docker reads it: variables filled in, for tests on machines that have no Docker."""

import re
import shlex
from typing import Any

import yaml

from tests.support.server.running import ROOT

VARIABLE = re.compile(r"\$\{(\w+)(?::([-?+])([^}]*))?\}")


class Composed:
    """What the containers of the site get, given the variables of a `.env`."""

    def __init__(self, **given: str) -> None:
        self.given = given
        content = yaml.safe_load((ROOT / "compose.yaml").read_text())
        services: dict[str, dict[str, Any]] = content["services"]
        self.services = services
        ours = {name: each for name, each in services.items() if "build" in each}
        (environment,) = {tuple(each["environment"].items()) for each in ours.values()}
        self.environment = {name: self.filled(str(value)) for name, value in environment}
        self.commands = {
            name: shlex.split(self.filled(each["command"])) for name, each in ours.items()
        }

    def filled(self, text: str) -> str:
        """Return a text with its variables; two dollar signs are one that stays."""

        def value(found: re.Match[str]) -> str:
            name, kind, otherwise = found.groups()
            if kind == "+":
                return otherwise if self.given.get(name) else ""
            assert self.given.get(name) or kind == "-", f"{name} must be set"
            return self.given.get(name) or otherwise

        return VARIABLE.sub(value, text).replace("$$", "$")
