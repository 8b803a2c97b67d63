"""Help pages: kubectl's overview and each command's page.

Help doesn't depend on the cluster, so it is the same in every lab. The overview follows
k8s.io/kubectl/pkg/util/templates, plus one line that lists the commands that aren't simulated.
"""

from simulation.kernel.messages import message, not_simulated
from simulation.kubectl.cli.flag_help import format_flag_help
from simulation.kubectl.cli.help_text import COMMAND_GROUPS, EXAMPLES, SUBTYPE_HELP, SUMMARIES
from simulation.kubectl.cli.usage_lines import usage_arguments
from simulation.kubectl.cli.verbs import UNSUPPORTED_COMMANDS, VERBS

DOCUMENTATION_URL = "https://kubernetes.io/docs/reference/kubectl/generated/"
UNSUPPORTED_TOP_LEVEL_COMMANDS = sorted(each for each in UNSUPPORTED_COMMANDS if " " not in each)
"""Real kubectl commands that aren't simulated at all."""
OPTIONS_HINT = (
    'Use "kubectl options" for a list of global command-line options (applies to all commands).'
)
EXAMPLES_SHOWN = 2
"""The maximum number of examples on a page."""
NAME_MIN, NAME_GAP = 11, 3
"""The minimum width of the name column and the gap after it, as in cobra's templates."""


def kubectl_help() -> str:
    """Return what `kubectl` prints without arguments."""
    width = max(len(name) for _, names in COMMAND_GROUPS for name in names.split()) + NAME_GAP
    groups = [
        f"{title}:\n{_format_commands(names.split(), width)}" for title, names in COMMAND_GROUPS
    ]
    return "\n".join(
        [
            "kubectl controls the Kubernetes cluster manager.\n",
            " Find more information at: https://kubernetes.io/docs/reference/kubectl/\n",
            *groups,
            message("not-simulated-list", names=", ".join(UNSUPPORTED_TOP_LEVEL_COMMANDS)) + "\n",
            "Usage:\n  kubectl [flags] [options]\n",
            'Use "kubectl <command> --help" for more information about a given command.',
            f"{OPTIONS_HINT}\n",
        ]
    )


def command_help(verb: str, words: tuple[str, ...] = ()) -> str:
    """Return the output of `kubectl VERB --help`: summary, examples, options and usage.

    `words` are the arguments after the verb, because a subcommand such as `create secret tls` has its own page.
    """
    if verb not in VERBS:
        return kubectl_help()
    if words and f"{verb} {words[0]}" in SUBTYPE_HELP:
        return _subtype_help(f"{verb} {words[0]}")
    parts = [f"{SUMMARIES[verb]}.\n"]
    if verb in UNSUPPORTED_TOP_LEVEL_COMMANDS:
        parts.append(not_simulated(f"kubectl {verb}") + "\n")
    subcommands = [each for each in VERBS if each.startswith(f"{verb} ")]
    examples = EXAMPLES.get(verb) or [
        example for each in subcommands for example in EXAMPLES.get(each, ())
    ]
    if examples:
        formatted_examples = [
            f"  # {description}\n  kubectl {line}\n"
            for description, line in examples[:EXAMPLES_SHOWN]
        ]
        parts.append("Examples:\n" + "\n".join(formatted_examples))
    if subcommands:
        width = max(NAME_MIN, *(len(each.split()[1]) for each in subcommands)) + NAME_GAP
        parts.append(f"Available Commands:\n{_format_commands(subcommands, width)}")
    subtypes = [] if subcommands else [each for each in SUBTYPE_HELP if each.startswith(f"{verb} ")]
    if subtypes:
        rows = (f"  {each.split()[-1]:<18}{SUBTYPE_HELP[each][0]}\n" for each in subtypes)
        parts.append(f"Available Commands:\n{''.join(rows)}")
    elif VERBS[verb]:
        parts.append(_format_options(verb))
    parts.append(_format_usage(verb))
    if subcommands:
        parts.append(
            f'Use "kubectl {verb} <command> --help" for more information about a given command.'
        )
    return "\n".join(
        [*parts, OPTIONS_HINT, f"More: {DOCUMENTATION_URL}{_documentation_path(verb)}\n"]
    )


def _format_usage(verb: str) -> str:
    arguments = usage_arguments(verb)
    # One command already has [options] in the middle of its usage line.
    if "[options]" not in arguments:
        arguments += " [options]"
    return f"Usage:\n  kubectl {verb} {arguments}\n"


def _subtype_help(name: str) -> str:
    """Return the help page for one type of Secret or Service."""
    summary, arguments, flags = SUBTYPE_HELP[name]
    verb = name.rpartition(" ")[0]
    flag_specs = {word.partition("=")[0].partition(":")[0]: word for word in VERBS[verb].split()}
    options = "\n".join(format_flag_help(name, flag_specs[each]) for each in flags.split())
    example = f"Examples:\n  kubectl {name} {arguments}\n"
    return "\n".join(
        [f"{summary}.\n", example, f"Options:\n{options}", _format_usage(name), f"{OPTIONS_HINT}\n"]
    )


def _format_commands(verbs: list[str], width: int) -> str:
    return "".join(f"  {each.split()[-1]:<{width}}{SUMMARIES[each]}\n" for each in verbs)


def _format_options(verb: str) -> str:
    return "Options:\n" + "\n".join(
        format_flag_help(verb, word) for word in sorted(VERBS[verb].split()) if word != "record"
    )


def _documentation_path(verb: str) -> str:
    first, *rest = verb.split()
    return "".join([f"kubectl_{first}/", *(f"kubectl_{first}_{each}/" for each in rest)])
