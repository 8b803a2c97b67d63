"""X.509 certificates and PKCS #10 certificate signing requests, through `cryptography`.

The library parses lazily, so everything is copied into plain records right away. Every function
raises ValueError for bad input. Serial numbers and dates come from the caller, and PKCS #1 v1.5
signatures are deterministic, so the same arguments always give the same bytes.
"""

import re
from collections.abc import Iterable
from ipaddress import ip_address
from typing import TYPE_CHECKING

import msgspec

from simulation.formats import keys
from simulation.formats.keys import PrivateKey, PublicKey, library_errors
from simulation.kernel.calendar import Calendar
from simulation.kernel.records import Record
from simulation.kernel.units import Instant

if TYPE_CHECKING:
    from cryptography import x509

ATTRIBUTES = {
    "C": "2.5.4.6",
    "ST": "2.5.4.8",
    "L": "2.5.4.7",
    "O": "2.5.4.10",
    "OU": "2.5.4.11",
    "CN": "2.5.4.3",
    "emailAddress": "1.2.840.113549.1.9.1",
}
SHORT_NAMES = {oid: name for name, oid in ATTRIBUTES.items()}
SUBJECT_KEY_ID_OID, AUTHORITY_KEY_ID_OID, BASIC_CONSTRAINTS_OID = (
    "2.5.29.14",
    "2.5.29.35",
    "2.5.29.19",
)
KEY_USAGE_OID, EXTENDED_KEY_USAGE_OID, SUBJECT_ALT_NAME_OID = "2.5.29.15", "2.5.29.37", "2.5.29.17"
USAGES = {
    "digitalSignature": "digital_signature",
    "nonRepudiation": "content_commitment",
    "keyEncipherment": "key_encipherment",
    "dataEncipherment": "data_encipherment",
    "keyAgreement": "key_agreement",
    "keyCertSign": "key_cert_sign",
    "cRLSign": "crl_sign",
}
"""Key usages: OpenSSL's names and the library's."""
PURPOSE_OIDS = {"serverAuth": "1.3.6.1.5.5.7.3.1", "clientAuth": "1.3.6.1.5.5.7.3.2"}
EARLIEST = "1950-01-01T00:00:00Z"
"""The earliest date that a certificate can encode."""

LENIENCIES = (
    # A country or an email address that doesn't fit its string type is read as UTF-8.
    (rb"(\x06\x03\x55\x04\x06)\x13", b"\\1\x0c"),
    (rb"(\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x09\x01)\x16", b"\\1\x0c"),
    # An empty subjectAltName or extendedKeyUsage is read as an unknown extension.
    (rb"\x06\x03\x55\x1d([\x11\x25]\x04\x02\x30\x00)", b"\x06\x03\x55\x00\\1"),
)
"""Byte substitutions that let the library parse malformed certificates in stored labs.

Every substitution preserves the length of the DER.
"""

Name = tuple[tuple[str, str], ...]
"""A distinguished name: (attribute, value) pairs in order."""


class Extension(Record):
    """A certificate extension."""

    id: str
    content: bytes
    is_critical: bool
    values: tuple[str, ...]
    """The decoded values, such as "DNS:shop.local" or "keyCertSign"."""


class Certificate(Record):
    """A certificate or a certificate signing request."""

    subject: Name
    public: PublicKey
    signed: bytes
    """The bytes that the signature covers."""
    signature: bytes
    extensions: tuple[Extension, ...]
    version: int = 1
    serial: int = 0
    issuer: Name = ()
    not_before: str = msgspec.field(name="begins", default="")
    not_after: str = msgspec.field(name="ends", default="")
    """Both dates are in RFC 3339 format, so they compare as strings."""

    def names(self, attribute: str) -> tuple[str, ...]:
        """Return the subject's values for one attribute."""
        return tuple(text for name, text in self.subject if name == attribute)

    def is_signed_by(self, modulus: int) -> bool:
        """Return whether the RSA key with this modulus signed it."""
        return keys.is_valid_signature(self.signed, self.signature, modulus)


# --- parsing


@library_errors()
def parse_certificate(content: bytes) -> Certificate:
    """Parse a certificate in DER."""
    from cryptography import x509

    patched_der = _apply_leniencies(content)
    parsed = x509.load_der_x509_certificate(patched_der)
    signed_bytes = parsed.tbs_certificate_bytes
    return Certificate(
        _read_name(parsed.subject),
        keys.describe_public_key(parsed.public_key()),
        content[patched_der.index(signed_bytes) :][: len(signed_bytes)],
        parsed.signature,
        tuple(_extension(item.value, item.critical) for item in parsed.extensions),
        parsed.version.value + 1,
        abs(parsed.serial_number),
        _read_name(parsed.issuer),
        parsed.not_valid_before_utc.isoformat().replace("+00:00", "Z"),
        parsed.not_valid_after_utc.isoformat().replace("+00:00", "Z"),
    )


@library_errors()
def parse_csr(content: bytes) -> Certificate:
    """Parse a certificate signing request in DER."""
    from cryptography import x509

    patched_der = _apply_leniencies(content)
    parsed = x509.load_der_x509_csr(patched_der)
    signed_bytes = parsed.tbs_certrequest_bytes
    return Certificate(
        _read_name(parsed.subject),
        keys.describe_public_key(parsed.public_key()),
        content[patched_der.index(signed_bytes) :][: len(signed_bytes)],
        parsed.signature,
        tuple(_extension(item.value, item.critical) for item in parsed.extensions),
    )


def _apply_leniencies(content: bytes) -> bytes:
    keys.check_cost(content)
    for pattern, replacement in LENIENCIES:
        content = re.sub(pattern, replacement, content)
    return content


def _read_name(name: x509.Name) -> Name:
    pairs = ((item.oid.dotted_string, item.value) for item in name)
    return tuple(
        (SHORT_NAMES.get(oid, oid), value if isinstance(value, str) else value.hex())
        for oid, value in pairs
    )


def _extension(value: x509.ExtensionType, is_critical: bool = False) -> Extension:
    from cryptography import x509

    content = value.public_bytes()
    match value:
        case x509.SubjectAlternativeName():
            kinds: dict[type, str] = {x509.DNSName: "DNS", x509.IPAddress: "IP Address", x509.RFC822Name: "email", x509.UniformResourceIdentifier: "URI"}  # fmt: skip
            values = [f"{kinds[type(item)]}:{item.value}" for item in value if type(item) in kinds]
        case x509.KeyUsage():
            values = [name for name, attribute in USAGES.items() if getattr(value, attribute)]
        case x509.ExtendedKeyUsage():
            values = [item.dotted_string for item in value]
        case x509.BasicConstraints():
            values = [f"CA:{'TRUE' if value.ca else 'FALSE'}"]
        case x509.SubjectKeyIdentifier() | x509.AuthorityKeyIdentifier():
            values = [(value.key_identifier or b"").hex(":").upper()]
        case _:
            values = [content.hex(":").upper()]
    return Extension(value.oid.dotted_string, content, is_critical, tuple(values))


# --- signing


@library_errors()
def create_csr(subject: Name, key: PrivateKey, extensions: Iterable[Extension] = ()) -> str:
    """Return a certificate signing request in PEM."""
    from cryptography import x509
    from cryptography.hazmat.primitives import hashes, serialization

    builder = x509.CertificateSigningRequestBuilder(_name(subject), _extensions(extensions))
    request = builder.sign(key.to_library(), hashes.SHA256())
    return request.public_bytes(serialization.Encoding.PEM).decode()


@library_errors()
def create_certificate(
    subject: Name,
    public: PublicKey,
    issuer: Name,
    key: PrivateKey,
    serial: int,
    calendar: Calendar,
    validity: tuple[Instant, Instant],
    extensions: Iterable[Extension] = (),
) -> str:
    """Return a certificate for a public key in PEM, signed with the issuer's `key`."""
    from cryptography import x509
    from cryptography.hazmat.primitives import hashes, serialization

    not_before, not_after = (
        calendar.date_of(max(at, calendar.instant_of(EARLIEST))) for at in validity
    )
    # The builder's setters would refuse `-days -1`, which is how people make an expired certificate.
    builder = x509.CertificateBuilder(
        _name(issuer), _name(subject), public.to_library(), serial, not_before, not_after, _extensions(extensions)
    )  # fmt: skip
    certificate = builder.sign(key.to_library(), hashes.SHA256())
    return certificate.public_bytes(serialization.Encoding.PEM).decode()


def _name(name: Name) -> x509.Name:
    """Return a name without validating it, because any request that was accepted must be signable."""
    from cryptography import x509
    from cryptography.x509.name import _ASN1Type

    attributes = []
    for attribute, text in name:
        is_plain = text.isascii() and (attribute == "emailAddress" or (attribute == "C" and text.isalnum()))  # fmt: skip
        oid = x509.ObjectIdentifier(ATTRIBUTES.get(attribute, attribute))
        encoding = None if is_plain else _ASN1Type.UTF8String
        attributes.append(x509.NameAttribute(oid, text, encoding, _validate=False))
    return x509.Name(attributes)


def _extensions(extensions: Iterable[Extension]) -> list[x509.Extension[x509.ExtensionType]]:
    from cryptography import x509

    pairs = ((x509.ObjectIdentifier(item.id), item) for item in extensions)
    return [
        x509.Extension(oid, item.is_critical, x509.UnrecognizedExtension(oid, item.content))
        for oid, item in pairs
    ]


def key_identifiers(subject: PublicKey, issuer: PublicKey) -> tuple[Extension, Extension]:
    """Return the subjectKeyIdentifier and authorityKeyIdentifier extensions."""
    from cryptography import x509

    return (
        _extension(x509.SubjectKeyIdentifier.from_public_key(subject.to_library())),
        _extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(issuer.to_library())),
    )


def basic_constraints(is_authority: bool, is_critical: bool = True) -> Extension:
    """Return the extension that says whether a certificate is a CA."""
    from cryptography import x509

    return _extension(x509.BasicConstraints(is_authority, None), is_critical)


@library_errors()
def key_usage(names: Iterable[str], is_critical: bool = False) -> Extension:
    """Return the keyUsage extension."""
    from cryptography import x509

    flags = dict.fromkeys((*USAGES.values(), "encipher_only", "decipher_only"), False)
    return _extension(x509.KeyUsage(**flags | {USAGES[item]: True for item in names}), is_critical)


@library_errors()
def extended_key_usage(names: Iterable[str]) -> Extension:
    """Return the extendedKeyUsage extension."""
    from cryptography import x509

    oids = [x509.ObjectIdentifier(PURPOSE_OIDS[item]) for item in names]
    return _extension(x509.ExtendedKeyUsage(oids))


@library_errors()
def subject_alt_names(names: Iterable[tuple[str, str]]) -> Extension:
    """Return the subjectAltName extension for ("DNS", host) and ("IP", address) pairs."""
    from cryptography import x509

    # Unlike the library, OpenSSL accepts host names that aren't ASCII.
    kinds = {"DNS": x509.DNSName._init_without_validation, "IP": lambda text: x509.IPAddress(ip_address(text))}  # fmt: skip
    return _extension(x509.SubjectAlternativeName([kinds[kind](text) for kind, text in names]))
