"""Option parsing for `set` and `sh`. The enabled options are stored as a string of letters."""

from simulation.shell.errors import CommandError, not_simulated_error

FROM_ARGUMENT, FROM_STDIN, FROM_FILE = "argument", "stdin", "file"
ERREXIT, NOUNSET, XTRACE, PIPEFAIL = "e", "u", "x", "P"
OPTIONS = {"errexit": ERREXIT, "nounset": NOUNSET, "xtrace": XTRACE, "pipefail": PIPEFAIL}


def read_options(options: str, words: list[str]) -> tuple[str, str, list[str]]:
    """Apply flags such as -e and +o pipefail. Return the options, every letter that was given, and the operands."""
    given = ""
    while words and words[0][:1] in ("-", "+") and words[0] != "--":
        flag, *words = words
        letters = "" if flag.startswith("--") else flag[1:]
        if "o" in letters and words:
            letters, words = letters + OPTIONS.get(words[0], ""), words[1:]
        given += letters if flag.startswith("-") else ""
        named_options = set(letters) & set(OPTIONS.values())
        if flag.startswith("-"):
            options = "".join(sorted(set(options) | named_options))
        else:
            options = "".join(sorted(set(options) - named_options))
    return options, given, words


def read_invocation(name: str, words: list[str]) -> tuple[str, str, list[str]]:
    """Return a new shell's options, where its commands come from, and its operands."""
    options, given, rest = read_options("", words)
    rest = rest[1:] if rest[:1] == ["--"] else rest
    if "n" in given:
        raise not_simulated_error(f"{name} -n")
    if "c" in given and not rest:
        raise CommandError(f"{name}: -c requires an argument", 2)
    if "c" in given:
        return options, FROM_ARGUMENT, rest
    if "s" in given or not rest:
        return options, FROM_STDIN, rest
    return (
        (options, FROM_STDIN, rest[1:]) if rest[0] == "/dev/stdin" else (options, FROM_FILE, rest)
    )
