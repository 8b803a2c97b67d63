"""`openssl req` and `openssl x509`: create, sign or print CSRs and certificates."""

from collections.abc import Mapping

from simulation.formats import keys, x509
from simulation.kernel.units import HOUR, Instant
from simulation.kube.world import World
from simulation.shell.output import Output
from simulation.terminal.limits import DAYS_MAX
from simulation.terminal.programs.openssl import text_format
from simulation.terminal.programs.openssl.arguments import (
    OpensslArgs,
    load_certificate,
    load_private_key,
    read_pem_block,
    write_output,
)
from simulation.terminal.programs.openssl.config import parse_config, parse_extensions, subject_of
from simulation.terminal.programs.openssl.inspection import show_certificate, show_request
from simulation.terminal.programs.openssl.private_keys import DEFAULT_KEY_BITS, new_key
from simulation.terminal.programs.openssl.rand_dgst import random_bytes

DAY = 24 * HOUR
PROGRESS = "....+..+.........+.....+++++*..+...+....+.....+............+++++*\n"
"""While it looks for primes it prints a dot for each number."""


def run_req(world: World, asked: OpensslArgs, number: int) -> Output:
    """Create a CSR, create a self-signed certificate with -x509, or print a CSR."""
    flags, said, more = asked.flags, "", dict[str, str]()
    is_new = "new" in flags or "newkey" in flags or "x509" in flags
    if not is_new:
        return show_request(asked)
    config = parse_config(asked.files.get(flags["config"], "")) if "config" in flags else {}
    subject = subject_of(flags, config)
    if "newkey" in flags or "key" not in flags:
        size = flags.get("newkey", "").removeprefix("rsa:") or str(DEFAULT_KEY_BITS)
        key = new_key(world, asked, size, number)
        more[flags.get("keyout", "privkey.pem")] = keys.encode_private_key(key)
        said = PROGRESS * 2 + "-----\n"
    else:
        key = load_private_key(asked, flags["key"])
    given = dict(each.split("=", 1) for each in asked.added)
    wanted = "extensions" if "x509" in flags else "reqexts"
    usual = config.get("req", {}).get("x509_extensions" if "x509" in flags else "req_extensions")
    section = flags.get(wanted) or usual or ""
    added = parse_extensions({**config.get(section, {}), **given}, config)
    if "x509" not in flags:
        return write_output(asked, x509.create_csr(subject, key, added), said, more)
    public = key.public
    if not any(each.id == x509.CONSTRAINTS for each in added):
        added = (x509.basic_constraints(True), *added)
    added = x509.key_identifiers(public, public) + added
    serial = int.from_bytes(random_bytes(world, 20, number), "big") >> 1
    validity = _validity(world, flags)
    made = x509.create_certificate(
        subject, public, subject, key, serial, world.calendar, validity, added
    )
    return write_output(asked, made, said, more)


def run_x509(world: World, asked: OpensslArgs, number: int) -> Output:
    """Sign a CSR or print a certificate."""
    return _signed(world, asked, number) if "req" in asked.flags else show_certificate(world, asked)


def _signed(world: World, asked: OpensslArgs, number: int) -> Output:
    flags, more = asked.flags, dict[str, str]()
    content = read_pem_block(
        asked, flags.get("in", ""), "certificate request", "CERTIFICATE REQUEST"
    )
    wanted = x509.parse_csr(content)
    if not wanted.is_signed_by(wanted.public.modulus):
        return Output("", "Certificate request self-signature did not match the contents\n", 1)
    said = f"Certificate request self-signature ok\nsubject={text_format.format_name(wanted.subject)}\n"
    if "CA" in flags:
        authority, key = load_certificate(asked, flags["CA"]), load_private_key(asked, flags.get("CAkey") or flags["CA"])  # fmt: skip
        if authority.public.modulus != key.modulus:
            text = "CA certificate and CA private key do not match\n"
            return Output("", said + text, 1)
        issuer, public = authority.subject, authority.public
    else:
        key = load_private_key(asked, flags["signkey"])
        issuer, public = wanted.subject, key.public
    config = parse_config(asked.files.get(flags["extfile"], "")) if "extfile" in flags else {}
    added = parse_extensions(config.get(flags.get("extensions", ""), {}), config)
    if added:
        added += x509.key_identifiers(wanted.public, public)
    serial = int.from_bytes(random_bytes(world, 20, number), "big") >> 1
    if "CAcreateserial" in flags:
        more[f"{flags.get('CA', '').rpartition('.')[0] or 'ca'}.srl"] = f"{serial:040X}\n"
    validity = _validity(world, flags)
    made = x509.create_certificate(
        wanted.subject, wanted.public, issuer, key, serial, world.calendar, validity, added
    )
    return write_output(asked, made, said, more)


def _validity(world: World, flags: Mapping[str, str]) -> tuple[Instant, Instant]:
    return world.now, world.now + min(int(flags.get("days", "30")), DAYS_MAX) * DAY
