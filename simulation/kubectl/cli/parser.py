"""kubectl command-line parser: turns arguments into a Call with a verb, arguments and flags.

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

SUGGESTED_UP_TO = 2
"""Edits between a typo and what cobra suggests for it."""

FILES = ("custom", "filename", "from-env-file", "from-file", "kustomize")
"""Flags that name files. An empty text, such as a variable that nobody set, names none: it is as if the
flag were not there (pflag's readAsCSV)."""

TRUTHS = ("1", "0", "t", "f", "T", "F", "true", "false", "TRUE", "FALSE", "True", "False")


class ParsedCommand(Record):
    """A parsed kubectl command line."""

    verb: str
    args: tuple[str, ...] = ()
    flags: dict[str, tuple[str, ...]] = {}
    after: tuple[str, ...] = ()
    """What followed a bare "--"."""
    usual_namespace: str = "default"
    """That of the context."""

    def flag(self, name: str, default: str = "") -> str:
        """Return the last value of a flag."""
        values = self.values(name)
        return values[-1] if values else default

    def values(self, name: str) -> tuple[str, ...]:
        """Return all values of a flag as they were typed."""
        return self.flags.get(name, ())

    def every(self, name: str) -> tuple[str, ...]:
        """Return all values of a flag that may be repeated or hold commas."""
        return tuple(part for value in self.values(name) for part in value.split(",") if part)

    def given(self, name: str) -> bool:
        """Tell whether a flag was written at all."""
        return name in self.flags

    @property
    def has_files(self) -> bool:
        """Whether manifests say what it is about."""
        return self.given("filename") or self.given("kustomize")

    def on(self, name: str, default: bool = False) -> bool:
        """Tell whether a switch is on."""
        if not self.given(name):
            return default
        return self.flag(name) in ("true", "1", "t", "T", "TRUE", "True")

    @property
    def namespace(self) -> str:
        """The namespace that was asked for, that of the context if none was."""
        return self.flag("namespace") or self.usual_namespace

    @property
    def dry_run(self) -> str:
        """Which side acts in a dry run, "client" or "server"; empty if it is none."""
        mode = self.flag("dry-run", "client" if self.on("local") else "none")
        if mode not in ("none", "client", "server", "unchanged"):
            raise CommandError(
                f'error: Invalid dry-run value ({mode}). Must be "none", "server", or "client".'
            )
        return {"none": "", "unchanged": "client"}.get(mode, mode)

    @property
    def server(self) -> str:
        """The control plane node that `--server` names, or an empty text."""
        text = self.flag("server").removeprefix("https://").removeprefix("http://")
        return text.partition(":")[0]


def parse(argv: tuple[str, ...]) -> ParsedCommand:
    """Return what a line such as ("kubectl", "get", "pods") means; raise CommandError if nothing."""
    words = list(argv[1:] if argv and argv[0] in ("kubectl", "k") else argv)
    flags: dict[str, tuple[str, ...]] = {}
    # Global flags may stand before the verb: kubectl -n shop get pods.
    while words and words[0].startswith("-") and words[0] != "--":
        _flag(words, _known(GLOBAL_FLAGS), flags, "")
    if not words:
        if "help" in flags:
            return ParsedCommand("help")
        raise CommandError(kubectl_help().rstrip("\n"), 0)
    verb = _verb(words)
    known = _known(f"{VERBS[verb]} {GLOBAL_FLAGS}")
    args: list[str] = []
    after: tuple[str, ...] = ()
    while words:
        if words[0] == "--":
            after = tuple(words[1:])
            break
        if words[0].startswith("-") and len(words[0]) > 1:
            _flag(words, known, flags, verb)
        else:
            args.append(words.pop(0))
    if "template" in flags and "=" not in flags.get("output", ("",))[-1]:
        # --template alone means a Go template.
        form = flags.get("output", ("",))[-1] or "go-template"
        flags["output"] = (f"{form}={flags['template'][-1]}",)
    for name, values in flags.items():
        _check(name, values[-1], known, verb)
    problem = find_unsupported_flag(verb, flags) if "help" not in flags else None
    if problem is not None:
        raise not_simulated_error(f"kubectl {verb} {problem[0]}", problem[1])
    return ParsedCommand(verb, tuple(args), flags, after)


NO_TIMEOUT = (
    "error: Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a "
    "corresponding time unit (e.g. 1s | 2m | 3h)"
)
COMMANDS = sorted({each.split()[0] for each in (*VERBS, *UNSUPPORTED_COMMANDS)})

TAKES_WORDS = ("cluster-info",)
"""Groups that also stand alone, and take no notice of words that they do not know."""
WITHOUT_WORDS = ("certificate",)
"""Groups that answer whatever they do not know with their help, and call it no error."""


ORDER = [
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
"""Commands as kubectl's help groups them, and as it suggests them."""


def _place(command: str) -> int:
    return ORDER.index(command) if command in ORDER else len(ORDER)


def _verb(words: list[str]) -> str:
    verb = words.pop(0)
    if verb == "help":
        if not words:
            raise CommandError(kubectl_help().rstrip("\n"), 0)
        # `kubectl help get pods` is `kubectl get --help`.
        verb = _verb(words)
        words[:] = ["--help"]
        return verb
    if verb in GROUPS and words and not words[0].startswith("-"):
        pair = ALIASES.get(f"{verb} {words[0]}", f"{verb} {words[0]}")
        if pair in VERBS:
            words.pop(0)
            return pair
        if pair in UNSUPPORTED_COMMANDS:
            raise not_simulated_error(f"kubectl {pair}", UNSUPPORTED_COMMANDS[pair])
        if verb in TAKES_WORDS:
            return verb
        if verb in WITHOUT_WORDS:
            raise CommandError(command_help(verb).rstrip("\n"), 0)
        said = " ".join(_without_flags(verb, words))
        text = f"Unexpected args: [{said}]" if verb == "create" else f'unknown command "{said}"'
        raise usage_error(text, verb)
    if verb in UNSUPPORTED_COMMANDS:
        raise not_simulated_error(f"kubectl {verb}", UNSUPPORTED_COMMANDS[verb])
    if verb not in VERBS:
        near = sorted(filter(partial(_is_near, typed=verb), COMMANDS), key=_place)
        hint = "\n\nDid you mean this?\n\t" + "\n\t".join(near) if near else ""
        raise CommandError(f'error: unknown command "{verb}" for "kubectl"{hint}')
    if (
        verb in GROUPS
        and verb not in ("cluster-info", "create")
        and not {"-h", "--help"} & set(words)
    ):
        raise CommandError(command_help(verb).rstrip("\n"), int(verb not in WITHOUT_WORDS))
    return verb


def _without_flags(verb: str, words: list[str]) -> list[str]:
    """Return what is no flag of words behind a group; raise CommandError about flags that it has not.

    cobra reads the flags first: `create pod web --image=nginx` fails for --image, not for "pod".
    """
    rest, known, plain = list(words), _known(f"{VERBS.get(verb, '')} {GLOBAL_FLAGS}"), []
    while rest and rest[0] != "--":
        if rest[0].startswith("-") and len(rest[0]) > 1:
            _flag(rest, known, {}, verb)
        else:
            plain.append(rest.pop(0))
    return plain


def parse_subtype(call: ParsedCommand, sorts: tuple[str, ...]) -> str:
    """Return the type of Secret or Service that the command creates. Raise CommandError if it names none."""
    sort = call.args[0] if call.args else ""
    if sort and sort not in sorts:
        common = _known(GLOBAL_FLAGS)
        strange = [each for each in call.flags if f"--{each}" not in common]
        if strange:
            raise flag_error(f"unknown flag: --{strange[0]}", call.verb)
        raise usage_error(f'unknown command "{" ".join(call.args)}"', call.verb)
    return sort


def _is_near(known: str, typed: str) -> bool:
    """Tell whether cobra would suggest a command: few edits away, or begun as it was typed."""
    if len(typed) > len(known) + SUGGESTED_UP_TO:
        return False
    return known.startswith(typed.lower()) or _edits(known, typed.lower()) <= SUGGESTED_UP_TO


def _edits(one: str, other: str) -> int:
    """Return the Levenshtein distance of two words."""
    row = list(range(len(other) + 1))
    for number, letter in enumerate(one, 1):
        before, row[0] = row[0], number
        for place, against in enumerate(other, 1):
            changed = before + (letter != against)
            before, row[place] = row[place], min(row[place] + 1, row[place - 1] + 1, changed)
    return row[-1]


@cache
def _known(specification: str) -> dict[str, tuple[str, str]]:
    """Return flag or its short form to (long name, sort)."""
    found: dict[str, tuple[str, str]] = {}
    for word in specification.split():
        name, equals, mark = word.partition("=")
        long, _, short = name.partition(":")
        sort = {"": "value", "*": "list", "?": "switch"}[mark] if equals else "switch"
        # The verb's own flags come first: -p of `logs` is not -p of anything global.
        found.setdefault(f"--{long}", (long, sort))
        if short:
            found.setdefault(f"-{short}", (long, sort))
    return found


Known = dict[str, tuple[str, str]]
"""Flag as it is typed to its long name and its sort."""
Flags = dict[str, tuple[str, ...]]
"""Long name to the values that a line gives."""


def _flag(words: list[str], known: Known, flags: Flags, verb: str) -> None:
    """Take one flag, or one bundle of short ones, off the words."""
    if words[0].startswith("--"):
        _long_flag(words, known, flags, verb)
    else:
        _short_flags(words, known, flags, verb)


def _long_flag(words: list[str], known: Known, flags: Flags, verb: str) -> None:
    name, equals, value = words.pop(0).partition("=")
    if name not in known:
        raise flag_error(f"unknown flag: {name}", verb)
    long, sort = known[name]
    if not equals:
        if sort == "switch":
            value = "true"
        elif long in NO_OPT_DEFAULTS:
            value = NO_OPT_DEFAULTS[long]
        elif not words:
            raise flag_error(f"flag needs an argument: {name}", verb)
        else:
            value = words.pop(0)
    _keep(flags, long, value)


def _short_flags(words: list[str], known: Known, flags: Flags, verb: str) -> None:
    word = words.pop(0)
    letters = word[1:]
    while letters:
        letter, letters = letters[0], letters[1:]
        if f"-{letter}" not in known:
            raise flag_error(f"unknown shorthand flag: '{letter}' in {word}", verb)
        long, sort = known[f"-{letter}"]
        if sort == "switch":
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
        _keep(flags, long, value)


def _check(name: str, value: str, known: dict[str, tuple[str, str]], verb: str) -> None:
    """Raise CommandError about a value that is no number, duration or truth value where one belongs."""
    problem = ""
    if name == "request-timeout" and not value.isdigit() and duration_error(value):
        raise CommandError(NO_TIMEOUT)
    if name in INTEGER_FLAGS:
        problem = int_error(value)
    if name in DURATION_FLAGS:
        problem = duration_error(value)
    if known[f"--{name}"][1] == "switch" and value not in TRUTHS:
        problem = f'strconv.ParseBool: parsing "{value}": invalid syntax'
    if problem:
        short = next(
            (word for word, (long, _) in known.items() if long == name and word[1] != "-"), ""
        )
        shown = f"{short}, --{name}" if short else f"--{name}"
        raise flag_error(f'invalid argument "{value}" for "{shown}" flag: {problem}', verb)


def _keep(flags: dict[str, tuple[str, ...]], name: str, value: str) -> None:
    if value or name not in FILES:
        flags[name] = (*flags.get(name, ()), value)
