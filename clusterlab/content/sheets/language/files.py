"""The `file` keyword, and the lookup of the files that a command refers to."""

import fnmatch
import re
from collections.abc import Mapping, Sequence
from itertools import pairwise

from django.utils.translation import gettext

from clusterlab.content.sheets import limits
from clusterlab.content.sheets.language.draft import Draft
from clusterlab.content.sheets.language.lines import Line
from clusterlab.content.sheets.language.mistakes import mistake
from simulation.kubectl.paths import FILE_FLAGS, home_relative
from simulation.shell.command_line import MANIFEST_SUFFIXES

NAME = r"""("[^"]+"|'[^']+'|[^\s"'<]+)"""
"""A file's name. It needs quotes if it has spaces."""
DEFINITION = re.compile(rf"""{NAME}\s*<<\s*(['"]?)\w[\w.-]*\2""")
WORD = re.compile(r"""[^\s'"=,<>|;&()@]+""")
QUOTED = re.compile(r""""([^"\n]+)"|'([^'\n]+)'""")


def plain_name(written: str) -> str:
    """Return the name that the lab stores a file under."""
    return home_relative(written[1:-1] if written[0] in "\"'" else written)


def defined_name(line: Line) -> str:
    """Return the name that a `file` statement defines, or "" if it's malformed."""
    found = DEFINITION.fullmatch(line.rest)
    return plain_name(found[1]) if found else ""


def define_file(draft: Draft, line: Line) -> None:
    """Handle `file NAME <<END`."""
    name = defined_name(line)
    if not name:
        raise mistake(
            line.number,
            gettext('Write "file NAME <<END", then the content, then a line with only "END".'),
        )
    draft.file_count += 1
    if draft.file_count > limits.FILES_MAX:
        text = gettext("Too many files. Use at most {limit}.")
        raise mistake(line.number, text.format(limit=limits.FILES_MAX))
    draft.files[name], draft.has_new_files = line.body, True


def names_in(command: str) -> set[str]:
    """Return each part of a command that could be a file's name, as the lab would store it."""
    quoted = ("".join(found) for found in QUOTED.findall(command))
    words = {*WORD.findall(command), *(part for text in quoted for part in text.split("="))}
    return {home_relative(word) if "/" in word else word for word in words}


def build_context(command: str, files: Mapping[str, str]) -> dict[str, str]:
    """Return the files that `docker build .` may read, which are all but the manifests."""
    if not {"docker", "build", "."} <= set(command.split()):
        return {}
    return {name: text for name, text in files.items() if not name.endswith(MANIFEST_SUFFIXES)}


def files_for(commands: Sequence[str], files: Mapping[str, str]) -> dict[str, str]:
    """Return the files that commands refer to by name, by directory or with a wildcard."""
    if not files:
        return {}
    names = names_in("\n".join(commands))
    words = [word for each in commands for word in WORD.findall(each.partition("\n")[0])]
    for path in {home_relative(word) for flag, word in pairwise(words) if flag in FILE_FLAGS}:
        pattern = "*" if path == "." else path if "*" in path else f"{path}/*"
        names.update(fnmatch.filter(files, pattern))
    return {name: files[name] for name in sorted(names & files.keys())}
