"""Detects missing file operands, for which a filter would otherwise silently print nothing."""

from collections.abc import Collection

VALUED = {
    "awk": "Fvf",
    "base64": "w",
    "cut": "bcdf",
    "head": "cn",
    "jq": "fL",
    "nl": "bdfhilnsvw",
    "rev": "",
    "sed": "efl",
    "sort": "kotST",
    "tac": "s",
    "tail": "cns",
    "uniq": "fsw",
    "wc": "",
}
"""Filters that read files, and which of their short options take a value."""

WITH_PROGRAM = {"awk": "f", "jq": "f", "sed": "ef"}
"""Their first operand is a program, unless one of these options brings it."""

SAID = {
    "awk": 'awk: cannot open "{}" (No such file or directory)',
    "head": "head: cannot open '{}' for reading: No such file or directory",
    "jq": "jq: error: Could not open {}: No such file or directory",
    "rev": "rev: cannot open {}: No such file or directory",
    "sed": "sed: can't read {}: No such file or directory",
    "sort": "sort: cannot read: {}: No such file or directory",
    "tac": "tac: failed to open '{}' for reading: No such file or directory",
    "tail": "tail: cannot open '{}' for reading: No such file or directory",
}
"""In the words of coreutils 9 and its neighbours; all others say the same as `cat`."""


EXIT_2_FILTERS = ("awk", "jq", "sed", "sort")
"""Filters that exit with 2 for a missing file. The others exit with 1."""


def missing_file_error(words: list[str], files: Collection[str]) -> str:
    """Return a filter's error for a missing file, or "" if all files exist.

    Long options can take any number of values, so a command that has one isn't checked.
    """
    name, *rest = words
    if name not in VALUED or any(word.startswith("--") for word in rest):
        return ""
    operands, letters, is_value = [], "", False
    for word in rest:
        if is_value or word == "-" or not word.startswith("-"):
            operands += [] if is_value else [word]
            is_value = False
        else:
            letters += word[1:]
            is_value = word[-1] in VALUED[name] and not set(word[1:-1]) & set(VALUED[name])
    if name in WITH_PROGRAM and not set(letters) & set(WITH_PROGRAM[name]):
        operands = operands[1:]
    known = ("-", *files)
    lacking = [
        each for each in operands if each.removeprefix("./") not in known and "=" not in each
    ]
    if not lacking or (name == "uniq" and lacking[0] != operands[0]):
        # What uniq is told besides is the file that it writes.
        return ""
    return SAID.get(name, f"{name}: {{}}: No such file or directory").format(lacking[0])
