"""Help pages: kubectl's overview and each command's page.

Help doesn't depend on the cluster, so it is the same in every lab. The overview follows
k8s.io/kubectl/pkg/util/templates, plus one line that lists the commands that aren't simulated.
"""

from simulation.kernel.messages import message, not_simulated
from simulation.kubectl.cli.flag_help import format_flag_help
from simulation.kubectl.cli.help_text import COMMAND_GROUPS, EXAMPLES, SUBTYPE_HELP, SUMMARIES
from simulation.kubectl.cli.usage_lines import usage_arguments
from simulation.kubectl.cli.verbs import UNSUPPORTED_COMMANDS, VERBS

DOCUMENTATION = "https://kubernetes.io/docs/reference/kubectl/generated/"
UNSUPPORTED_TOP_LEVEL_COMMANDS = sorted(each for each in UNSUPPORTED_COMMANDS if " " not in each)
"""Real kubectl commands that aren't simulated at all."""
OPTIONS = (
    'Use "kubectl options" for a list of global command-line options (applies to all commands).'
)
EXAMPLES_SHOWN = 2
"""Of a group's commands: enough to see how they are written."""
NAME_MIN, NAME_GAP = 11, 3
"""The room for a name, and what follows it, as cobra and kubectl's templates have them."""


def kubectl_help() -> str:
    """Return what `kubectl` prints without arguments."""
    width = max(len(name) for _, names in COMMAND_GROUPS for name in names.split()) + NAME_GAP
    groups = [f"{title}:\n{_listed(names.split(), width)}" for title, names in COMMAND_GROUPS]
    return "\n".join(
        [
            "kubectl controls the Kubernetes cluster manager.\n",
            " Find more information at: https://kubernetes.io/docs/reference/kubectl/\n",
            *groups,
            message("not-simulated-list", names=", ".join(UNSUPPORTED_TOP_LEVEL_COMMANDS)) + "\n",
            "Usage:\n  kubectl [flags] [options]\n",
            'Use "kubectl <command> --help" for more information about a given command.',
            f"{OPTIONS}\n",
        ]
    )


def command_help(verb: str, words: tuple[str, ...] = ()) -> str:
    """Return the output of `kubectl VERB --help`: summary, examples, options and usage.

    `words` are the arguments after the verb, because a subcommand such as `create secret tls` has its own page.
    """
    if verb not in VERBS:
        return kubectl_help()
    if words and f"{verb} {words[0]}" in SUBTYPE_HELP:
        return _page_of_sort(f"{verb} {words[0]}")
    parts = [f"{SUMMARIES[verb]}.\n"]
    if verb in UNSUPPORTED_TOP_LEVEL_COMMANDS:
        parts.append(not_simulated(f"kubectl {verb}") + "\n")
    inner = [each for each in VERBS if each.startswith(f"{verb} ")]
    examples = EXAMPLES.get(verb) or [tried for each in inner for tried in EXAMPLES.get(each, ())]
    if examples:
        shown = [f"  # {what}\n  kubectl {line}\n" for what, line in examples[:EXAMPLES_SHOWN]]
        parts.append("Examples:\n" + "\n".join(shown))
    if inner:
        width = max(NAME_MIN, *(len(each.split()[1]) for each in inner)) + NAME_GAP
        parts.append(f"Available Commands:\n{_listed(inner, width)}")
    sorts = [] if inner else [each for each in SUBTYPE_HELP if each.startswith(f"{verb} ")]
    if sorts:
        rows = (f"  {each.split()[-1]:<18}{SUBTYPE_HELP[each][0]}\n" for each in sorts)
        parts.append(f"Available Commands:\n{''.join(rows)}")
    elif VERBS[verb]:
        parts.append(_options(verb))
    parts.append(_usage(verb))
    if inner:
        parts.append(
            f'Use "kubectl {verb} <command> --help" for more information about a given command.'
        )
    return "\n".join([*parts, OPTIONS, f"More: {DOCUMENTATION}{_address(verb)}\n"])


def _usage(verb: str) -> str:
    before, after = usage_arguments(verb), "[options]"
    # One command has [options] in the middle of its usage line.
    return f"Usage:\n  kubectl {verb} {before}{'' if after in before else f' {after}'}\n"


def _page_of_sort(name: str) -> str:
    """Return the page of one sort of Secret or Service."""
    does, line, flags = SUBTYPE_HELP[name]
    verb = name.rpartition(" ")[0]
    known = {word.partition("=")[0].partition(":")[0]: word for word in VERBS[verb].split()}
    options = "\n".join(format_flag_help(name, known[each]) for each in flags.split())
    example = f"Examples:\n  kubectl {name} {line}\n"
    return "\n".join([f"{does}.\n", example, f"Options:\n{options}", _usage(name), f"{OPTIONS}\n"])


def _listed(verbs: list[str], width: int) -> str:
    return "".join(f"  {each.split()[-1]:<{width}}{SUMMARIES[each]}\n" for each in verbs)


def _options(verb: str) -> str:
    return "Options:\n" + "\n".join(
        format_flag_help(verb, word) for word in sorted(VERBS[verb].split())
    )


def _address(verb: str) -> str:
    first, *rest = verb.split()
    return "".join([f"kubectl_{first}/", *(f"kubectl_{first}_{each}/" for each in rest)])
