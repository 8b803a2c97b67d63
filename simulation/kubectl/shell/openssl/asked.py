"""A line of openssl, taken apart, with the files that it reads and writes."""

import base64
import re
from collections.abc import Mapping

from simulation.kernel.messages import phrase
from simulation.kernel.records import Record
from simulation.kubectl.grammar.errors import CommandError
from simulation.kubectl.grammar.parse import not_here
from simulation.kubectl.output.forms import Output
from simulation.machines import keys, x509
from simulation.machines.keys import Key
from simulation.machines.x509 import Paper

PEM = re.compile(r"-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\s]*)-----END \1-----")


class Asked(Record):
    """A line, taken apart."""

    verb: str
    flags: dict[str, str]
    """In their order: they are answered so."""
    words: tuple[str, ...]
    added: tuple[str, ...]
    """What -addext said."""
    files: Mapping[str, str]
    stdin: str


def text_of(asked: Asked, name: str, sort: str) -> str:
    """Return what a file holds; without a name what comes in."""
    text = asked.stdin if name == "" else asked.files.get(name.removeprefix("./"))
    if text is None:
        raise CommandError(
            f"Could not open file or uri for loading {sort} from {name}\n"
            f"error:80000002:system library:file_open:No such file or directory:calling stat({name})"
            + (f"\nUnable to load {sort}" if sort == "certificate" else ""),
            1,
        )
    return text


def bytes_of(asked: Asked, name: str, sort: str, ending: str) -> bytes:
    """Return what the first part of a kind holds in a file."""
    for called, body in PEM.findall(text_of(asked, name, sort)):
        if called.endswith(ending):
            return base64.b64decode("".join(body.split()))
    text = f"Could not read {sort} from {name or '<stdin>'}"
    raise CommandError(f"{text}\nUnable to load {sort}", 1)


def private_key(asked: Asked, name: str) -> Key:
    """Return the key that a file holds."""
    found = keys.private_of(bytes_of(asked, name, "private key", "PRIVATE KEY"))
    if found is None or found.modulus.bit_length() > max(keys.SIZES):
        # To sign with a longer one takes seconds.
        raise not_here(phrase("unsupported-key"), "openssl genrsa")
    return found


def certificate(asked: Asked, name: str) -> Paper:
    """Return the certificate that a file holds."""
    return x509.certificate_of(bytes_of(asked, name, "certificate", "CERTIFICATE"))


def done(asked: Asked, text: str, said: str = "", more: Mapping[str, str] = {}) -> Output:
    """Return a file's text where it was asked for: in a file, or printed."""
    name = asked.flags.get("out", "")
    written: dict[str, str | None] = {**({name: text} if name else {}), **more}
    return Output("" if name else text, said, written=written)
