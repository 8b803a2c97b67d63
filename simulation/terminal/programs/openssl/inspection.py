"""Prints the fields of CSRs and certificates, and implements `openssl verify`."""

from collections.abc import Callable, Mapping
from hashlib import sha1, sha256

from simulation.formats import keys, x509
from simulation.formats.x509 import Certificate
from simulation.kube.world import World
from simulation.shell.output import Output
from simulation.terminal.programs.openssl import text_format
from simulation.terminal.programs.openssl.arguments import (
    OpensslArgs,
    load_certificate,
    read_pem_block,
    write_output,
)


def show_request(asked: OpensslArgs) -> Output:
    """Print the selected fields of a CSR."""
    flags = asked.flags
    content = read_pem_block(
        asked, flags.get("in", ""), "certificate request", "CERTIFICATE REQUEST"
    )
    paper, said = x509.parse_csr(content), ""
    if "verify" in flags:
        is_right = paper.is_signed_by(paper.public.modulus)
        said = f"Certificate request self-signature verify {'OK' if is_right else 'failure'}\n"
    text = text_format.format_request(paper) if "text" in flags else ""
    text += f"subject={text_format.format_name(paper.subject)}\n" if "subject" in flags else ""
    text += "" if "noout" in flags else keys.encode_pem("CERTIFICATE REQUEST", content)
    return write_output(asked, text, said)


def show_certificate(world: World, asked: OpensslArgs) -> Output:
    """Print the selected fields of a certificate."""
    flags = asked.flags
    content = read_pem_block(asked, flags.get("in", ""), "certificate", "CERTIFICATE")
    paper = x509.parse_certificate(content)
    text = "".join(TELLS[flag](paper, content, flags) for flag in flags if flag in TELLS)
    status = 0
    if "checkend" in flags:
        due = world.calendar.rfc3339(world.now + int(flags["checkend"]) * 1_000)
        status = int(due >= paper.ends)
        text += f"Certificate will {'' if status else 'not '}expire\n"
    if "noout" not in flags:
        text += keys.encode_pem("CERTIFICATE", content)
    return Output(text, "", status) if "out" not in flags else write_output(asked, text)


def _fingerprint(paper: Certificate, content: bytes, flags: Mapping[str, str]) -> str:
    sort, digest = ("sha256", sha256) if "sha256" in flags else ("SHA1", sha1)
    return f"{sort} Fingerprint={text_format.format_hex(digest(content).digest()).upper()}\n"


def _named_extensions(paper: Certificate, content: bytes, flags: Mapping[str, str]) -> str:
    ids = {"subjectAltName": x509.OTHER_NAMES, "keyUsage": x509.USAGE, "extendedKeyUsage": x509.PURPOSES,
           "basicConstraints": x509.CONSTRAINTS}  # fmt: skip
    wanted = [ids.get(each) for each in flags["ext"].split(",")]
    found = tuple(each for each in paper.extensions if each.id in wanted)
    return text_format.format_extensions(found, 0) or "No extensions matching the criteria found\n"


TELLS: dict[str, Callable[[Certificate, bytes, Mapping[str, str]], str]] = {
    "dates": lambda paper, content, flags: (
        f"notBefore={text_format.format_date(paper.begins)}\nnotAfter={text_format.format_date(paper.ends)}\n"
    ),
    "enddate": lambda paper, content, flags: f"notAfter={text_format.format_date(paper.ends)}\n",
    "ext": _named_extensions,
    "fingerprint": _fingerprint,
    "issuer": lambda paper, content, flags: f"issuer={text_format.format_name(paper.issuer)}\n",
    "modulus": lambda paper, content, flags: f"Modulus={paper.public.modulus:X}\n",
    "serial": lambda paper,
    content,
    flags: f"serial={text_format.format_hex(paper.serial.to_bytes((paper.serial.bit_length() + 7) // 8 or 1, 'big'), '').upper()}\n",
    "startdate": lambda paper,
    content,
    flags: f"notBefore={text_format.format_date(paper.begins)}\n",
    "subject": lambda paper, content, flags: f"subject={text_format.format_name(paper.subject)}\n",
    "text": lambda paper, content, flags: text_format.format_certificate(paper),
}
"""What can be asked of a certificate."""


def verify(world: World, asked: OpensslArgs, number: int) -> Output:
    """Check that a certificate was signed by a trusted certificate."""
    text, errors = "", ""
    trusted = load_certificate(asked, asked.flags["CAfile"]) if "CAfile" in asked.flags else None
    for name in asked.words:
        paper = load_certificate(asked, name)
        if trusted is not None and paper.is_signed_by(trusted.public.modulus):
            text += f"{name}: OK\n"
            continue
        is_own = paper.issuer == paper.subject
        why = "18 at 0 depth lookup: self-signed certificate" if is_own else "20 at 0 depth lookup: unable to get local issuer certificate"  # fmt: skip
        errors += f"{text_format.format_name(paper.subject)}\nerror {why}\nerror {name}: verification failed\n"
    return Output(text, errors, 2 if errors else 0)
