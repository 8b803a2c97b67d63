"""Decides whether a typed line needs the shell interpreter.

A single command followed by filters runs directly from its words. That is what most people type, and it is the
form kept in lab journals. Every other line becomes `bash -c LINE`.
"""

import re

from simulation.shell.ast import Redirect, SimpleCommand
from simulation.shell.builtins.registry import BUILTINS
from simulation.shell.lexer import RESERVED
from simulation.shell.limits import LINE_CHARACTERS_MAX
from simulation.shell.parser import parse_script

BASH_C = ("bash", "-c")
LEADING = re.compile(r"\s*(?:[A-Za-z_][A-Za-z0-9_]*\+?=|~)")
BRACES = re.compile(r"(?<![$\w.])[\w./-]*+\{(?=[^{}\s'\"]*+\})[^}]*?(?:,|\.\.)")
HOME = re.compile(r"(?<=\s)~(?=[/\s]|$)")
PATTERN = re.compile(r"(?<=\s)[\w./-]*+\*[\w./-]*+(?=\s|$)")
STANDS_FOR = re.compile(r"\$(?:[({?$!@#]|[A-Za-z_])|`")
MANIFEST_SUFFIXES = (".yaml", ".yml", ".json")
OWN = ("alias", "cd", "declare", "export", "let", "local", "printenv", "printf", "seq", "set", "source", "test", "type",
       "unalias", "unset", "[", "[[", ".", "eval", "exit", "env", "true", "false", "read", "command", "complete")  # fmt: skip
"""Commands of a shell's own that change it, or are known to it alone."""


def needs_shell(line: str) -> bool:
    """Return whether a line needs the interpreter: it has operators, variables or several commands."""
    stripped = line.strip()
    first = re.split(r"[\s;]", stripped, maxsplit=1)[0]
    if (
        "\n" in stripped
        or len(line) > LINE_CHARACTERS_MAX
        or LEADING.match(line)
        or first in RESERVED
        or first in OWN
        or first in BASH_C[:1]
        or first.startswith("./")
    ):
        return True
    bare, plain = _unquoted(stripped)
    # A quote is left as "_", so this is $'…', whose signs only a shell reads.
    if STANDS_FOR.search(bare) or "$_" in plain:
        return True
    plain = plain.rstrip().removesuffix("&")
    return bool(
        re.search(r"[;<>()&]|\|\||(?<=\s)[{}](?=\s)", plain)
        or BRACES.search(plain)
        or PATTERN.search(plain)
        or HOME.search(plain)
    )


def may_be_incomplete(line: str) -> bool:
    """Return whether a line might need more input. Only then is it worth parsing."""
    signs = line.rstrip(" ")[-1:]
    return (
        signs in ("\\", "|", "&")
        or "<<" in line
        or needs_shell(line)
        or any(line.count(each) % 2 for each in "'\"")
    )


def _unquoted(line: str) -> tuple[str, str]:
    """Return the line without its single-quoted text, and the line without any quoted text.

    A quoted operator stays: a word that looks like one is only safe in a shell.
    """
    bare = plain = quote = ""
    place = begun = 0
    while place < len(line):
        sign = line[place]
        if sign == "#" and not quote and (place == 0 or line[place - 1].isspace()):
            break
        if sign == "\\" and quote != "'":
            # Only a shell takes the backslash before these away.
            bare += "`" if quote and line[place + 1 : place + 2] in ("$", "`") else ""
            place += 2
            plain += "" if quote else "_"
            continue
        if sign in "'\"" and quote in ("", sign):
            if quote and re.fullmatch(r"[|;&<>]+", line[begun:place]):
                plain += ";"
            quote, begun = ("" if quote else sign), place + 1
            plain += "_"
        else:
            bare += sign if quote != "'" else ""
            plain += sign if not quote else ""
        place += 1
    return bare, plain


def with_status(line: str, status: int) -> str:
    """Prefix a line so that $? holds the previous line's exit status, since each line gets a new shell."""
    return f"(exit {status}); {line}" if status and "$?" in line else line


def without_status(line: str) -> str:
    """Undo `with_status`, returning the line as it was typed."""
    return re.sub(r"^\(exit [0-9]+\); (?=.*\$\?)", "", line, flags=re.DOTALL)


def redirected_manifest(line: str) -> str:
    """Return the manifest that the line's last command writes with >, for the editor to open, or ""."""
    statements = parse_script(line)
    last = statements[-1].chain[-1][1].commands[-1] if statements else None
    redirects: tuple[Redirect, ...] = last.redirects if isinstance(last, SimpleCommand) else ()
    for each in redirects:
        name = "".join(part.text for part in each.target)
        if each.sign == ">" and each.stream == "stdout" and name.endswith(MANIFEST_SUFFIXES):
            return name
    return ""


assert set(OWN) <= set(BUILTINS), "a command of the shell's own is not known to it"
