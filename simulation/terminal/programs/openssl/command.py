"""The `openssl` command: parses the arguments and dispatches to a subcommand.

The files that it writes are valid. Behavior was compared with OpenSSL 3.0.
"""

from collections.abc import Callable, Mapping

from simulation.kernel.budget import charge
from simulation.kernel.messages import message, phrase
from simulation.kube.world import World
from simulation.shell.errors import CommandError, not_simulated_error
from simulation.shell.output import Output
from simulation.terminal.programs.openssl.arguments import OpensslArgs
from simulation.terminal.programs.openssl.inspection import verify
from simulation.terminal.programs.openssl.private_keys import genrsa, rsa
from simulation.terminal.programs.openssl.rand_dgst import digest, rand
from simulation.terminal.programs.openssl.signing import run_req, run_x509

VALUE_OPTIONS = {
    "genrsa": ("out",),
    "rand": ("out",),
    "req": (
        *("addext", "config", "days", "extensions", "in", "key", "keyout", "newkey", "out"),
        *("reqexts", "subj"),
    ),
    "rsa": ("in", "out"),
    "verify": ("CAfile",),
    "version": (),
    "x509": (
        *("CA", "CAkey", "CAserial", "checkend", "days", "ext", "extensions", "extfile", "in"),
        *("out", "set_serial", "signkey"),
    ),
    **dict.fromkeys(("md5", "sha256"), ("out",)),
}
"""The options that take a value, by subcommand."""
SWITCHES = {
    "genrsa": (),
    "rand": ("base64", "hex"),
    "req": (
        *("batch", "new", "nodes", "noenc", "noout", "sha256", "subject", "text", "utf8"),
        *("verify", "x509"),
    ),
    "rsa": ("check", "modulus", "noout", "pubout"),
    "verify": (),
    "version": ("v",),
    "x509": (
        *("CAcreateserial", "dates", "enddate", "fingerprint", "issuer", "modulus", "noout", "req"),
        *("serial", "sha1", "sha256", "startdate", "subject", "text"),
    ),
    "md5": ("r",),
    "sha256": ("r",),
}

WORK = {"genrsa": 5_000, "req": 70_000, "rsa": 5_000, "verify": 5_000, "x509": 70_000}
"""The work charged for each subcommand, excluding file reads. Signing is the most expensive operation."""

UNSUPPORTED_COMMANDS = (
    "base64",
    "ca",
    "dgst",
    "ec",
    "ecparam",
    "enc",
    "genpkey",
    "pkcs12",
    "pkcs8",
    "pkey",
    "s_client",
)
"""Real subcommands that aren't simulated."""


def openssl(
    world: World, words: tuple[str, ...], files: Mapping[str, str], stdin: str, number: int
) -> Output:
    """Run openssl.

    files: content by name; number: how many commands came before it in the line.
    """
    verb = words[1] if len(words) > 1 else ""
    if verb not in VALUE_OPTIONS:
        return _reject_subcommand(verb)
    flags: dict[str, str] = {}
    operands, extensions, rest = [], [], list(words[2:])
    while rest:
        word = rest.pop(0)
        flag = word.removeprefix("-").removeprefix("-")
        if word[:1] != "-" or len(word) == 1:
            operands.append(word)
        elif flag in VALUE_OPTIONS[verb]:
            if not rest:
                text = f"{verb}: Option -{flag} needs a value\n{verb}: Use -help for summary.\n"
                return Output("", text, 1)
            flags[flag] = rest.pop(0)
            if flag == "addext":
                extensions.append(flags[flag])
        elif flag in SWITCHES[verb]:
            flags[flag] = ""
        else:
            raise not_simulated_error(
                f"openssl {verb} {word}", phrase("without", command=f"openssl {verb}", option=word)
            )
    charge(WORK.get(verb, 500) + len(stdin) // 4)
    args = OpensslArgs(verb, flags, tuple(operands), tuple(extensions), files, stdin)
    try:
        return VERBS[verb](world, args, number)
    except CommandError:
        raise
    except IndexError, KeyError, OverflowError, ValueError:
        # A field's value is out of range, or the input isn't valid DER.
        return Output("", message("openssl-invalid-value", command=verb) + "\n", 1)


def _reject_subcommand(verb: str) -> Output:
    """Return openssl's error for an unknown subcommand. Raise an error for a real one that isn't simulated."""
    if verb in UNSUPPORTED_COMMANDS:
        raise not_simulated_error(f"openssl {verb}", f"openssl {', '.join(VALUE_OPTIONS)}")
    return Output("", f"Invalid command '{verb}'; type \"help\" for a list.\n", 1)


VERBS: dict[str, Callable[[World, OpensslArgs, int], Output]] = {
    "genrsa": genrsa,
    "md5": digest,
    "rand": rand,
    "req": run_req,
    "rsa": rsa,
    "sha256": digest,
    "verify": verify,
    "version": lambda world, args, number: Output("OpenSSL 3.0.19 27 Jan 2026\n"),
    "x509": run_x509,
}
