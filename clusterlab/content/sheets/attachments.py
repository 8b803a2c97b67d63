"""Copies manifests from an instructor's library into a cue sheet, so that a class doesn't depend on the library."""

import re
from collections.abc import Mapping
from pathlib import Path

from clusterlab.content.files import find_files
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.sheets.language.files import defined_name, names_in
from clusterlab.content.sheets.language.lines import exact_headers, read_lines
from clusterlab.content.sheets.language.screens import displayed_file
from clusterlab.content.sheets.writer import write_file

REDIRECT = re.compile(r"(?:(?<!>)>|\btee)\s*(?:\./)?([^\s>|;&]+)")
"""Finds the files that a command creates in the lab."""


def find_manifests(folder: Path) -> list[Path]:
    """Return the files that a sheet in a folder can use."""
    return [*find_files(folder, "*.yaml"), *find_files(folder, "*.yml")]


def used_manifests(text: str, manifests: Mapping[str, str]) -> dict[str, str]:
    """Return the manifests that a sheet names, unless it gets a file of that name from somewhere else first."""
    lesson = all_lessons().get(exact_headers(text).get("lesson", (0, ""))[1])
    defined = set(lesson.files if lesson else ())
    used: set[str] = set()
    for line in read_lines(text):
        if line.word == "file":
            defined.add(defined_name(line))
        elif line.word == "display":
            used |= {displayed_file(line)[0]} - defined
        elif line.is_command or line.word == "do":
            defined.update(REDIRECT.findall(line.command.partition("\n")[0]))
            used |= names_in(line.command) - defined
    return {name: manifests[name] for name in sorted(used) if name and name in manifests}


def attach(text: str, manifests: Mapping[str, str]) -> str:
    """Return a sheet that defines the manifests that it uses. They go below its headers, so line numbers change."""
    used = used_manifests(text, manifests)
    if not used:
        return text
    rows, start = text.splitlines(keepends=True), next(read_lines(text)).number - 1
    files = [f"{write_file(name, content)}\n" for name, content in used.items()]
    return "".join([*rows[:start], *files, *rows[start:]])
