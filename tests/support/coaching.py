"""Types commands into a real lab, and asks the lesson page's coach about the results."""

import json
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import msgspec
import pytest

from clusterlab.labs.translations import catalog_key
from simulation.kernel.units import SECOND
from simulation.lab import commands, queries
from simulation.lab.catalogs import REASONS
from simulation.lab.conditions.observer import Observer
from simulation.lab.lab import Lab, RefusedCommand
from simulation.projection.frame import FrameFolder
from simulation.scenarios.story_format import format_reason
from tools.vendor import find_node

FOLDER = Path(__file__).parents[1] / "js"
Call = Callable[..., Any]


@contextmanager
def start_coach() -> Iterator[Call]:
    """Yield a function that calls one of the functions in coach-bridge.mjs by name."""
    folder = find_node()
    if folder is None:
        pytest.skip("no Node on this machine")
    argv = [folder / "node", "--import", FOLDER / "typescript.mjs", FOLDER / "coach-bridge.mjs"]
    with subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as node:
        keys = b"".join(catalog_key(key).to_bytes(4) for key in REASONS)
        node.stdin.write(msgspec.json.encode({"keys": keys, "texts": [*REASONS.values()]}) + b"\n")

        def call(*arguments: Any) -> Any:
            node.stdin.write(msgspec.json.encode(arguments) + b"\n")
            node.stdin.flush()
            return json.loads(node.stdout.readline())

        yield call


def type_line(
    lab: Lab, line: str, files: dict[str, str] | None = None, watch: Observer | None = None
) -> dict[str, Any]:
    """Run a line as the page's terminal does, and return its result."""
    answer = queries.answer(lab, {"ask": "line", "line": line})
    output = {stream: answer.get(stream) or "" for stream in ("stdout", "stderr")}
    has_failed = bool(output["stderr"])
    name = f"typed-{lab.now}"
    for order in answer.get("orders") or []:
        if isinstance(result := lab.submit(commands.parse(order), name, "test"), RefusedCommand):
            has_failed, output["stderr"] = True, f"{format_reason(result.reason)}\n"
    if answer.get("waits") or answer.get("records"):
        order = {"do": "kubectl", "argv": answer["argv"], "files": files or {}}
        lab.submit(commands.parse(order), name, "test")
        for _ in range(60):
            lab.advance(lab.now + SECOND, watch=watch)
            if (session := lab.world.sessions.output_since(name, 0))["done"]:
                break
        has_failed = bool(session["exit_code"])
        output = dict.fromkeys(output, "")
        for each in session["lines"]:
            output["stderr" if each["stream"] == "stderr" else "stdout"] += each["text"] + "\n"
    return {"line": line, "hasFailed": has_failed, **output}


def read_tables(lab: Lab) -> dict[str, dict[str, Any]]:
    """Return the tables that a lesson's page has."""
    folder = FrameFolder(lab)
    folder.subscribe(["problems"])
    tables: dict[str, dict[str, Any]] = {"problem": {}}
    for table, key, _, row in folder.delta()[0]:
        tables.setdefault(table, {})[key] = row
    return tables
