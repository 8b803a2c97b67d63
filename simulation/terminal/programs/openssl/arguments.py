"""A parsed openssl command line, with helpers for its input and output files."""

import base64
import re
from collections.abc import Mapping

from simulation.formats import keys, x509
from simulation.formats.keys import PrivateKey
from simulation.formats.x509 import Certificate
from simulation.kernel.budget import charge
from simulation.kernel.messages import phrase
from simulation.kernel.records import Record
from simulation.shell.errors import CommandError, not_simulated_error
from simulation.shell.output import Output

PEM = re.compile(r"-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\s]*)-----END \1-----")


class OpensslArgs(Record):
    """A parsed openssl command line."""

    verb: str
    flags: dict[str, str]
    """In their order: they are answered so."""
    words: tuple[str, ...]
    added: tuple[str, ...]
    """What -addext said."""
    files: Mapping[str, str]
    stdin: str


def read_input(asked: OpensslArgs, name: str, sort: str) -> str:
    """Return a file's content, or standard input if the name is empty."""
    text = asked.stdin if name == "" else asked.files.get(name.removeprefix("./"))
    if text is None:
        raise CommandError(
            f"Could not open file or uri for loading {sort} from {name}\n"
            f"error:80000002:system library:file_open:No such file or directory:calling stat({name})"
            + (f"\nUnable to load {sort}" if sort == "certificate" else ""),
            1,
        )
    return text


def read_pem_block(asked: OpensslArgs, name: str, sort: str, ending: str) -> bytes:
    """Return the decoded content of the first PEM block of a given type."""
    text = read_input(asked, name, sort)
    charge(len(text) * 2)
    for called, body in PEM.findall(text):
        if called.endswith(ending):
            return base64.b64decode("".join(body.split()))
    text = f"Could not read {sort} from {name or '<stdin>'}"
    raise CommandError(f"{text}\nUnable to load {sort}", 1)


def load_private_key(asked: OpensslArgs, name: str) -> PrivateKey:
    """Return the private key in a file."""
    found = keys.decode_private_key(read_pem_block(asked, name, "private key", "PRIVATE KEY"))
    if found is None:
        raise not_simulated_error(phrase("unsupported-key"), "openssl genrsa")
    return found


def load_certificate(asked: OpensslArgs, name: str) -> Certificate:
    """Return the certificate in a file."""
    return x509.parse_certificate(read_pem_block(asked, name, "certificate", "CERTIFICATE"))


def write_output(
    asked: OpensslArgs, text: str, said: str = "", more: Mapping[str, str] = {}
) -> Output:
    """Return output that writes the text to the -out file, or prints it if there is none."""
    name = asked.flags.get("out", "")
    written: dict[str, str | None] = {**({name: text} if name else {}), **more}
    return Output("" if name else text, said, written=written)
