"""Writes a task folder from an author's lab and outline. This plays the recorded commands, so a worker does it."""

import re
import shlex
from collections.abc import Iterable
from typing import Any

import yaml
from django.utils.translation import get_language, gettext

from clusterlab.authoring import recording, still_working
from clusterlab.authoring.outline import Outline, write_checks, write_text
from clusterlab.content.files import TASK_FILE
from clusterlab.content.problems import Problem, warning
from clusterlab.content.tasks.sandbox import open_sandbox
from clusterlab.content.tasks.schema import BUILD, REPAIR, STILL_WORKS
from clusterlab.practice.snapshots import Cutoff
from clusterlab.runtime.models import Lab
from clusterlab.runtime.storage import archive
from clusterlab.runtime.storage.lab_cache import new_lab
from simulation.chaos.failures import load_command
from simulation.scenarios.runner import Runner, Snapshot
from simulation.scenarios.script import ScriptError, is_wait, parse_script

CLUSTER_FILE = "cluster.yaml"
TERMINAL_SETTING = re.compile(r"(cd|alias|export|(kubectl|k) config) [^;&|\n]*")
"""Students get a fresh terminal, so the solution has to repeat these lines of the setup."""
ANY_FILE = re.compile(r"-[fk] \.|build .*\.|\*\.")
"""A command that reads files without naming them."""


class _Dumper(yaml.SafeDumper):
    def represent_scalar(self, tag: str, value: Any, style: str | None = None) -> yaml.ScalarNode:
        return super().represent_scalar(tag, value, "|" if "\n" in value else style)


def generate_files(
    outline: Outline, start: Cutoff, end: Cutoff
) -> tuple[dict[str, str], list[Problem]]:
    """Return a task's files, and a warning for everything that was left out."""
    lab, checks, warnings = Lab.objects.get(id=end.lab), write_checks(outline), list[Problem]()
    if lab.journal.filter(command__do="api").exists():
        warnings.append(
            warning(0, gettext("Changes from outside the lab, such as with Helm, aren’t recorded."))
        )
    steps = recording.read_steps(lab.id, start.seq, end.seq)
    solution = [each for each in steps if each.seq > start.seq and each.seq not in outline.skipped]
    sandbox = open_sandbox(Snapshot.take(new_lab(archive.genesis_of(lab)).universe), {})
    setup = _keep_working(sandbox, recording.write_script(steps, 0, start), warnings)
    sandbox.settle()
    at_start = still_working.find_working(sandbox)
    removals, rewrites = _withhold_files(sandbox, outline, solution)
    setup += _keep_working(sandbox, removals, warnings)
    routes = sandbox.lab.world.traffic.state.routes
    traffic = [
        load_command(name, each.rps, each.allows_404) for name, each in routes.items() if each.rps
    ]
    lines = [
        *filter(TERMINAL_SETTING.fullmatch, setup),
        *rewrites,
        *recording.write_script(solution, start.seq, end),
    ]
    # A student may submit right after the last command, so the solution has to pass from there.
    if lines and is_wait(lines[-1]):
        lines.pop()
    lines = _keep_working(sandbox, lines, warnings)
    sandbox.settle()
    if requirement := still_working.write_requirement(at_start, sandbox):
        checks[STILL_WORKS] = requirement
    definition: dict[str, Any] = {
        "topic": outline.topic,
        "level": outline.level,
        "kind": REPAIR if setup else BUILD,
        "minutes": outline.minutes,
        "listed": False,
        "lab": {"scenario": lab.scenario, "adds": f"./{CLUSTER_FILE}"},
        "setup": setup,
        "checks": {name: each.fields for name, each in checks.items()},
        "solution": lines,
    }
    if apps := sorted({app for each in checks.values() for app in each.survivors}):
        # A student could otherwise survive by turning the traffic down.
        definition["chaos"] = {"apps": apps, "before": traffic}
    files = {
        TASK_FILE: yaml.dump(
            definition, Dumper=_Dumper, sort_keys=False, allow_unicode=True, width=1000
        ),
        f"{get_language()}.md": write_text(outline, checks),
        CLUSTER_FILE: "settings: {load_balancers: true}\n",
    }
    return files, warnings


def _withhold_files(
    sandbox: Runner, outline: Outline, solution: list[recording.Step]
) -> tuple[list[str], list[str]]:
    """Return lines that delete the files that students don't get, and lines that write those that the solution uses."""
    typed = "\n".join(each.line for each in solution)
    removals, rewrites = [], []
    for name, text in sorted(sandbox.lab.world.outside.files.items()):
        if name not in outline.shared_files and not name.endswith("/"):
            removals += recording.save_lines(name, None)
            if ANY_FILE.search(typed) or any(e in typed for e in name.strip("/").split("/")):
                rewrites += recording.save_lines(name, text)
    return removals, rewrites


def _keep_working(sandbox: Runner, lines: Iterable[str], warnings: list[Problem]) -> list[str]:
    """Play lines, and return them without the typos. Every command in a task's setup has to succeed."""
    kept, world = [], sandbox.lab.world
    for line in map(_as_one_statement, lines):
        before = world.store.version, dict(world.outside.files)
        try:
            ((code, _),) = sandbox.run([line])
        except ScriptError:
            code = 1
        if not code:
            kept.append(line)
        elif before != (world.store.version, world.outside.files):
            kept.append(f"{_evaluate(line)} || true")
        else:
            message = gettext("This command failed, so it was left out: {line}")
            warnings.append(warning(0, message.format(line=line.partition("\n")[0])))
    return kept


def _as_one_statement(line: str) -> str:
    """The terminal accepts more than a script does, such as aliases and loops that span lines."""
    try:
        return line if len(parse_script(line).statements) == 1 else _evaluate(line)
    except ScriptError:
        return _evaluate(line)


def _evaluate(line: str) -> str:
    if "\n" not in line:
        return f"eval {shlex.quote(line)}"
    # The script parser would take `<<` for the start of a here-document.
    escapes = str.maketrans({"\\": "\\\\", "'": "\\'", "\n": "\\n", "<": "\\x3c"})
    return f"eval $'{line.translate(escapes)}'"
