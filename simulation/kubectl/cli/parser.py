"""kubectl command-line parser: turns arguments into a ParsedCommand with a verb, arguments and flags.

Knows which flags each verb accepts, but not what they do. Error messages match kubectl's own parser (cobra
and pflag).
"""

from functools import cache, partial

from simulation.formats.durations import duration_error
from simulation.kernel.records import Record
from simulation.kubectl.cli.flags import (
    DURATION_FLAGS,
    INTEGER_FLAGS,
    NO_OPT_DEFAULTS,
    find_unsupported_flag,
)
from simulation.kubectl.cli.help_pages import command_help, kubectl_help
from simulation.kubectl.cli.verbs import ALIASES, GLOBAL_FLAGS, GROUPS, UNSUPPORTED_COMMANDS, VERBS
from simulation.kubectl.errors import flag_error, usage_error
from simulation.shell.errors import CommandError, not_simulated_error
from simulation.shell.integers import int_error

MAX_SUGGESTION_DISTANCE = 2
"""The maximum edit distance at which cobra suggests a command."""

FILE_FLAGS = ("custom", "filename", "from-env-file", "from-file", "kustomize")
"""Flags that name files. An empty value, such as an unset shell variable, is the same as
omitting the flag (pflag's readAsCSV)."""

BOOLEAN_VALUES = ("1", "0", "t", "f", "T", "F", "true", "false", "TRUE", "FALSE", "True", "False")


class ParsedCommand(Record):
    """A parsed kubectl command line."""

    verb: str
    args: tuple[str, ...] = ()
    flags: dict[str, tuple[str, ...]] = {}
    args_after_dash: tuple[str, ...] = ()
    """The arguments after a bare "--"."""
    context_namespace: str = "default"
    """The current context's namespace."""

    def flag(self, name: str, default: str = "") -> str:
        """Return the last value of a flag."""
        values = self.values(name)
        return values[-1] if values else default

    def values(self, name: str) -> tuple[str, ...]:
        """Return all values of a flag, without splitting them at commas (pflag's StringArray)."""
        return self.flags.get(name, ())

    def split_values(self, name: str) -> tuple[str, ...]:
        """Return all values of a flag, split at commas (pflag's StringSlice)."""
        return tuple(part for value in self.values(name) for part in value.split(",") if part)

    def has_flag(self, name: str) -> bool:
        """Return whether a flag is on the command line."""
        return name in self.flags

    @property
    def has_files(self) -> bool:
        """Whether -f or -k selects the command's objects."""
        return self.has_flag("filename") or self.has_flag("kustomize")

    def bool_flag(self, name: str, default: bool = False) -> bool:
        """Return the value of a boolean flag."""
        if not self.has_flag(name):
            return default
        return self.flag(name) in ("true", "1", "t", "T", "TRUE", "True")

    @property
    def namespace(self) -> str:
        """The namespace from --namespace, or else the context's."""
        return self.flag("namespace") or self.context_namespace

    @property
    def dry_run(self) -> str:
        """The dry-run strategy: "client", "server", or "" for a real run."""
        mode = self.flag("dry-run", "client" if self.bool_flag("local") else "none")
        if mode not in ("none", "client", "server", "unchanged"):
            raise CommandError(
                f'error: Invalid dry-run value ({mode}). Must be "none", "server", or "client".'
            )
        if mode == "none":
            return ""
        # pflag gives a bare --dry-run the value "unchanged".
        return "client" if mode == "unchanged" else mode

    @property
    def server(self) -> str:
        """The host in `--server`, or ""."""
        text = self.flag("server").removeprefix("https://").removeprefix("http://")
        return text.partition(":")[0]


def parse(argv: tuple[str, ...]) -> ParsedCommand:
    """Parse a command line such as ("kubectl", "get", "pods"). Raise CommandError if it's invalid."""
    words = list(argv[1:] if argv and argv[0] in ("kubectl", "k") else argv)
    flags: dict[str, tuple[str, ...]] = {}
    # Global flags can come before the verb: kubectl -n shop get pods.
    while words and words[0].startswith("-") and words[0] != "--":
        _parse_flag(words, _flag_set(GLOBAL_FLAGS), flags, "")
    if not words:
        if "help" in flags:
            return ParsedCommand("help")
        raise CommandError(kubectl_help().rstrip("\n"), 0)
    verb = _parse_verb(words)
    known_flags = _flag_set(f"{VERBS[verb]} {GLOBAL_FLAGS}")
    args: list[str] = []
    after: tuple[str, ...] = ()
    while words:
        if words[0] == "--":
            after = tuple(words[1:])
            break
        if words[0].startswith("-") and len(words[0]) > 1:
            _parse_flag(words, known_flags, flags, verb)
        else:
            args.append(words.pop(0))
    if "template" in flags and "=" not in flags.get("output", ("",))[-1]:
        # --template alone means a Go template.
        output_format = flags.get("output", ("",))[-1] or "go-template"
        flags["output"] = (f"{output_format}={flags['template'][-1]}",)
    flags = _resolve_repeats(flags, known_flags, verb)
    unsupported = find_unsupported_flag(verb, flags) if "help" not in flags else None
    if unsupported is not None:
        flag, alternative = unsupported
        raise not_simulated_error(f"kubectl {verb} {flag}", alternative)
    return ParsedCommand(verb, tuple(args), flags, after)


INVALID_TIMEOUT = (
    "error: Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a "
    "corresponding time unit (e.g. 1s | 2m | 3h)"
)
COMMANDS = sorted({each.split()[0] for each in (*VERBS, *UNSUPPORTED_COMMANDS)})

RUNNABLE_GROUPS = ("cluster-info",)
"""Command groups that also run on their own, and ignore unknown arguments."""
HELP_ONLY_GROUPS = ("certificate",)
"""Command groups that print their help and exit with code 0 on an unknown subcommand."""


HELP_ORDER = [
    "create",
    "expose",
    "run",
    "set",
    "explain",
    "get",
    "edit",
    "delete",
    "rollout",
    "scale",
    "autoscale",
    "certificate",
    "cluster-info",
    "top",
    "cordon",
    "uncordon",
    "drain",
    "taint",
    "describe",
    "logs",
    "attach",
    "exec",
    "port-forward",
    "proxy",
    "cp",
    "auth",
    "debug",
    "events",
    "diff",
    "apply",
    "patch",
    "replace",
    "wait",
    "kustomize",
    "label",
    "annotate",
    "completion",
    "config",
    "plugin",
    "version",
    "api-versions",
    "api-resources",
    "options",
]
"""The order of commands in kubectl's help, which is also the order of its suggestions."""


def _help_position(command: str) -> int:
    return HELP_ORDER.index(command) if command in HELP_ORDER else len(HELP_ORDER)


def _parse_verb(words: list[str]) -> str:
    verb = words.pop(0)
    if verb == "help":
        if not words:
            raise CommandError(kubectl_help().rstrip("\n"), 0)
        # `kubectl help get pods` is `kubectl get --help`.
        verb = _parse_verb(words)
        words[:] = ["--help"]
        return verb
    if verb in GROUPS and words and not words[0].startswith("-"):
        pair = ALIASES.get(f"{verb} {words[0]}", f"{verb} {words[0]}")
        if pair in VERBS:
            words.pop(0)
            return pair
        if pair in UNSUPPORTED_COMMANDS:
            raise not_simulated_error(f"kubectl {pair}", UNSUPPORTED_COMMANDS[pair])
        if verb in RUNNABLE_GROUPS:
            return verb
        if verb in HELP_ONLY_GROUPS:
            raise CommandError(command_help(verb).rstrip("\n"), 0)
        unexpected = " ".join(_positional_args(verb, words))
        text = (
            f"Unexpected args: [{unexpected}]"
            if verb == "create"
            else f'unknown command "{unexpected}"'
        )
        raise usage_error(text, verb)
    if verb in UNSUPPORTED_COMMANDS:
        raise not_simulated_error(f"kubectl {verb}", UNSUPPORTED_COMMANDS[verb])
    if verb not in VERBS:
        suggestions = sorted(
            filter(partial(should_suggest, typed=verb), COMMANDS), key=_help_position
        )
        hint = "\n\nDid you mean this?\n\t" + "\n\t".join(suggestions) if suggestions else ""
        raise CommandError(f'error: unknown command "{verb}" for "kubectl"{hint}')
    needs_subcommand = verb in GROUPS and verb not in ("cluster-info", "create")
    if needs_subcommand and "-h" not in words and "--help" not in words:
        exit_code = 0 if verb in HELP_ONLY_GROUPS else 1
        raise CommandError(command_help(verb).rstrip("\n"), exit_code)
    return verb


def _positional_args(verb: str, words: list[str]) -> list[str]:
    """Return the positional arguments after a command group. Raise CommandError for an unknown flag.

    cobra reads the flags first: `create pod web --image=nginx` fails for --image, not for "pod".
    """
    rest = list(words)
    known_flags = _flag_set(f"{VERBS.get(verb, '')} {GLOBAL_FLAGS}")
    positional = []
    while rest and rest[0] != "--":
        if rest[0].startswith("-") and len(rest[0]) > 1:
            _parse_flag(rest, known_flags, {}, verb)
        else:
            positional.append(rest.pop(0))
    return positional


def parse_subtype(call: ParsedCommand, subtypes: tuple[str, ...]) -> str:
    """Return the type of Secret or Service that the command creates. Raise CommandError if it names none."""
    subtype = call.args[0] if call.args else ""
    if subtype and subtype not in subtypes:
        global_flags = _flag_set(GLOBAL_FLAGS)
        unknown = [each for each in call.flags if f"--{each}" not in global_flags]
        if unknown:
            raise flag_error(f"unknown flag: --{unknown[0]}", call.verb)
        raise usage_error(f'unknown command "{" ".join(call.args)}"', call.verb)
    return subtype


def should_suggest(command: str, typed: str) -> bool:
    """Return whether cobra would suggest a command: it's a near match, or it starts with the typed word."""
    if len(typed) > len(command) + MAX_SUGGESTION_DISTANCE:
        return False
    return (
        command.startswith(typed.lower())
        or _levenshtein(command, typed.lower()) <= MAX_SUGGESTION_DISTANCE
    )


def _levenshtein(first: str, second: str) -> int:
    """Return the Levenshtein distance of two words."""
    row = list(range(len(second) + 1))
    for i, char in enumerate(first, 1):
        diagonal, row[0] = row[0], i
        for j, other_char in enumerate(second, 1):
            substitution = diagonal + (char != other_char)
            diagonal, row[j] = row[j], min(row[j] + 1, row[j - 1] + 1, substitution)
    return row[-1]


@cache
def _flag_set(specification: str) -> dict[str, tuple[str, str]]:
    """Parse a verb's entry in the flag table. Map each spelling of a flag to its long name and type."""
    flag_set: dict[str, tuple[str, str]] = {}
    for word in specification.split():
        name, equals, type_suffix = word.partition("=")
        long_name, _, shorthand = name.partition(":")
        flag_type = {"": "value", "*": "list", "?": "switch"}[type_suffix] if equals else "switch"
        # A verb's flags are listed first, so they take precedence over global flags with the same name.
        flag_set.setdefault(f"--{long_name}", (long_name, flag_type))
        if shorthand:
            flag_set.setdefault(f"-{shorthand}", (long_name, flag_type))
    return flag_set


FlagSet = dict[str, tuple[str, str]]
"""The long name and type for each spelling of a flag."""
Flags = dict[str, tuple[str, ...]]
"""The values of each flag, by long name."""


def _parse_flag(words: list[str], known_flags: FlagSet, flags: Flags, verb: str) -> None:
    """Consume one long flag, or one group of shorthand flags, from the start of `words`."""
    if words[0].startswith("--"):
        _parse_long_flag(words, known_flags, flags, verb)
    else:
        _parse_short_flags(words, known_flags, flags, verb)


def _parse_long_flag(words: list[str], known_flags: FlagSet, flags: Flags, verb: str) -> None:
    name, equals, value = words.pop(0).partition("=")
    # kubectl also takes underscores between a flag's words.
    if name.replace("_", "-") not in known_flags:
        raise flag_error(f"unknown flag: {name}", verb)
    long_name, flag_type = known_flags[name.replace("_", "-")]
    if not equals:
        if flag_type == "switch":
            value = "true"
        elif long_name in NO_OPT_DEFAULTS:
            value = NO_OPT_DEFAULTS[long_name]
        elif not words:
            raise flag_error(f"flag needs an argument: {name}", verb)
        else:
            value = words.pop(0)
    _add_value(flags, long_name, value)


def _parse_short_flags(words: list[str], known_flags: FlagSet, flags: Flags, verb: str) -> None:
    word = words.pop(0)
    letters = word[1:]
    while letters:
        letter, letters = letters[0], letters[1:]
        if f"-{letter}" not in known_flags:
            raise flag_error(f"unknown shorthand flag: '{letter}' in {word}", verb)
        long_name, flag_type = known_flags[f"-{letter}"]
        if flag_type == "switch":
            if letters.startswith("="):
                value, letters = letters[1:], ""
            else:
                value = "true"
        elif letters:
            value, letters = letters.removeprefix("="), ""
        elif words:
            value = words.pop(0)
        else:
            raise flag_error(f"flag needs an argument: '{letter}' in {word}", verb)
        _add_value(flags, long_name, value)


def _resolve_repeats(flags: Flags, known_flags: FlagSet, verb: str) -> Flags:
    """Validate every value. A flag that can be repeated keeps them all, and any other keeps its last."""
    for name, values in flags.items():
        for value in values:
            _validate_value(name, value, known_flags, verb)
    return {
        name: values if known_flags[f"--{name}"][1] == "list" else values[-1:]
        for name, values in flags.items()
    }


def _validate_value(
    name: str, value: str, known_flags: dict[str, tuple[str, str]], verb: str
) -> None:
    """Raise CommandError if the value of an integer, duration or boolean flag is malformed."""
    problem = ""
    if name == "request-timeout" and not value.isdigit() and duration_error(value):
        raise CommandError(INVALID_TIMEOUT)
    if name in INTEGER_FLAGS:
        problem = int_error(value)
    if name in DURATION_FLAGS:
        problem = duration_error(value)
    _, flag_type = known_flags[f"--{name}"]
    if flag_type == "switch" and value not in BOOLEAN_VALUES:
        problem = f'strconv.ParseBool: parsing "{value}": invalid syntax'
    if problem:
        shorthand = next(
            (
                word
                for word, (long_name, _) in known_flags.items()
                if long_name == name and word[1] != "-"
            ),
            "",
        )
        flag_name = f"{shorthand}, --{name}" if shorthand else f"--{name}"
        raise flag_error(f'invalid argument "{value}" for "{flag_name}" flag: {problem}', verb)


def _add_value(flags: dict[str, tuple[str, ...]], name: str, value: str) -> None:
    if value or name not in FILE_FLAGS:
        flags[name] = (*flags.get(name, ()), value)
