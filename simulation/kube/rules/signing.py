"""Cluster certificate authority, which signs client certificates for the API server.

In a certificate request, CN is the user and each O is a group.
"""

import base64
import binascii
import re
from collections.abc import Iterable
from functools import lru_cache

from simulation.formats import keys, x509
from simulation.formats.x509 import Certificate, Name
from simulation.kernel.calendar import Calendar
from simulation.kernel.units import Instant
from simulation.kube.limits import CERTIFICATE_CHARACTERS_MAX

AUTHORITY: Name = (("CN", "kubernetes"),)
KEY_SIZE = 2048
REQUEST, CERTIFICATE = "CERTIFICATE REQUEST", "CERTIFICATE"
USAGES = {
    "digital signature": "digitalSignature",
    "key encipherment": "keyEncipherment",
    "data encipherment": "dataEncipherment",
    "key agreement": "keyAgreement",
}
PURPOSES = {"client auth": "clientAuth", "server auth": "serverAuth"}
"""What `spec.usages` says, in the words of certificates."""


def _bytes(text: str, wanted: str) -> bytes | None:
    """Return what the first part of a PEM text holds, None if it is of another kind."""
    if len(text) > CERTIFICATE_CHARACTERS_MAX:
        return None
    found = re.search(r"-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \1-----", text)
    if found is None or found[1] != wanted:
        return None
    try:
        return base64.b64decode("".join(found[2].split()), validate=True)
    except binascii.Error:
        return None


@lru_cache(maxsize=64)
def parse_csr(request: str) -> Certificate | None:
    """Parse a CertificateSigningRequest's `spec.request`. Return None if it isn't a valid request."""
    try:
        text = base64.b64decode("".join(request.split()), validate=True).decode("ascii")
        content = _bytes(text, REQUEST)
        return x509.parse_csr(content) if content is not None else None
    except ValueError:
        return None


def issue_certificate(
    paper: Certificate,
    usages: Iterable[str],
    calendar: Calendar,
    validity: tuple[Instant, Instant],
    serial: int,
) -> str:
    """Return a signed certificate for a request."""
    asked = tuple(usages)
    uses = [USAGES[each] for each in asked if each in USAGES]
    purposes = [PURPOSES[each] for each in asked if each in PURPOSES]
    key = keys.derive_key(KEY_SIZE, 0)
    extensions = (
        *([x509.key_usage(uses, True)] if uses else []),
        *([x509.extended_key_usage(purposes)] if purposes else []),
        x509.basic_constraints(False),
        x509.key_identifiers(paper.public, key.public)[1],
        *(each for each in paper.extensions if each.id == x509.OTHER_NAMES),
    )
    return x509.create_certificate(
        paper.subject, paper.public, AUTHORITY, key, serial, calendar, validity, extensions
    )


@lru_cache(maxsize=64)
def certificate_identity(certificate: str) -> tuple[str, tuple[str, ...]] | None:
    """Return a certificate's user and groups, or None if another authority signed it."""
    try:
        content = _bytes(certificate, CERTIFICATE)
        paper = x509.parse_certificate(content) if content is not None else None
    except ValueError:
        return None
    if paper is None or not paper.is_signed_by(keys.derive_key(KEY_SIZE, 0).modulus):
        return None
    return "".join(paper.names("CN")[:1]), paper.names("O")
