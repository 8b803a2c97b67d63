"""X.509 certificates and PKCS #10 certificate signing requests: creation, parsing and signing."""

from collections.abc import Iterable
from hashlib import sha1
from ipaddress import ip_address

from simulation.formats import der, keys
from simulation.formats.keys import PrivateKey
from simulation.kernel.records import Record

ATTRIBUTES = {
    "C": "2.5.4.6",
    "ST": "2.5.4.8",
    "L": "2.5.4.7",
    "O": "2.5.4.10",
    "OU": "2.5.4.11",
    "CN": "2.5.4.3",
    "emailAddress": "1.2.840.113549.1.9.1",
}
"""Parts of a name."""
SHORT = {number: name for name, number in ATTRIBUTES.items()}
SUBJECT_KEY, AUTHORITY_KEY, CONSTRAINTS = "2.5.29.14", "2.5.29.35", "2.5.29.19"
USAGE, PURPOSES, OTHER_NAMES = "2.5.29.15", "2.5.29.37", "2.5.29.17"
REQUESTED = "1.2.840.113549.1.9.14"
DNS, ADDRESS = 0x82, 0x87
USAGES = ("digitalSignature", "nonRepudiation", "keyEncipherment", "dataEncipherment", "keyAgreement", "keyCertSign", "cRLSign")  # fmt: skip
"""In the order of their bits."""
PURPOSE_NUMBERS = {"serverAuth": "1.3.6.1.5.5.7.3.1", "clientAuth": "1.3.6.1.5.5.7.3.2"}

Name = tuple[tuple[str, str], ...]
"""(attribute, text), in their order."""


class Extension(Record):
    """A certificate extension."""

    id: str
    content: bytes
    is_critical: bool = False

    @property
    def written(self) -> bytes:
        """Return its bytes."""
        critical = der.encode_value(1, b"\xff") if self.is_critical else b""
        held = der.encode_value(der.OCTETS, self.content)
        return der.encode_value(der.SEQUENCE, der.encode_oid(self.id), critical, held)


class Certificate(Record):
    """A certificate or a certificate signing request."""

    subject: Name
    public: bytes
    signed: bytes
    """What is signed."""
    signature: bytes
    extensions: tuple[Extension, ...] = ()
    version: int = 1
    serial: int = 0
    issuer: Name = ()
    begins: str = ""
    ends: str = ""
    """As YYYYMMDDHHMMSSZ."""

    @property
    def modulus(self) -> int:
        """Return the modulus of its RSA key, 0 if it has another key."""
        algorithm, held = der.decode_values(der.decode_values(self.public)[0].content)
        if der.decode_oid(der.decode_values(algorithm.content)[0].content) != keys.RSA:
            return 0
        numbers = der.decode_values(der.decode_values(held.content[1:])[0].content)
        return int.from_bytes(numbers[0].content, "big")

    def names(self, field: str) -> tuple[str, ...]:
        """Return the parts of the subject of one kind."""
        return tuple(text for name, text in self.subject if name == field)

    def is_signed_by(self, modulus: int) -> bool:
        """Tell whether the key of a modulus has signed it."""
        return modulus > 0 and keys.is_valid_signature(self.signed, self.signature, modulus)


# --- reading


def parse_certificate(content: bytes) -> Certificate:
    """Parse a certificate. Raise IndexError or ValueError if it is malformed."""
    body, _, signature = der.decode_values(der.decode_values(content)[0].content)
    parts = der.decode_values(body.content)
    version = 1
    if parts[0].tag == 0xA0:
        version = parts.pop(0).content[-1] + 1
    serial, _, issuer, validity, subject, public = parts[:6]
    begins, ends = (_time(each) for each in der.decode_values(validity.content))
    more = [
        each for part in parts[6:] if part.tag == 0xA3 for each in der.decode_values(part.content)
    ]
    return Certificate(
        _name(subject.content),
        public.whole,
        body.whole,
        signature.content[1:],
        _extensions(more),
        version,
        int.from_bytes(serial.content, "big"),
        _name(issuer.content),
        begins,
        ends,
    )


def parse_csr(content: bytes) -> Certificate:
    """Parse a certificate signing request. Raise IndexError or ValueError if it is malformed."""
    body, _, signature = der.decode_values(der.decode_values(content)[0].content)
    _, subject, public, *rest = der.decode_values(body.content)
    asked = [
        each
        for part in rest
        for attribute in der.decode_values(part.content)
        if der.decode_oid(der.decode_values(attribute.content)[0].content) == REQUESTED
        for each in der.decode_values(der.decode_values(attribute.content)[1].content)
    ]
    return Certificate(
        _name(subject.content),
        public.whole,
        body.whole,
        signature.content[1:],
        _extensions(asked),
    )


def _name(content: bytes) -> Name:
    found = []
    for group in der.decode_values(content):
        for pair in der.decode_values(group.content):
            sort, text = der.decode_values(pair.content)[:2]
            number = der.decode_oid(sort.content)
            found.append((SHORT.get(number, number), text.content.decode(errors="replace")))
    return tuple(found)


def _time(part: der.Value) -> str:
    digits = part.content.decode("ascii")
    if part.tag != der.UTC_TIME:
        return digits
    return ("19" if digits[:2] >= "50" else "20") + digits


def _extensions(lists: Iterable[der.Value]) -> tuple[Extension, ...]:
    found = []
    for listed in lists:
        for each in der.decode_values(listed.content):
            sort, *flags, held = der.decode_values(each.content)
            found.append(Extension(der.decode_oid(sort.content), held.content, bool(flags)))
    return tuple(found)


# --- writing


def _written_name(name: Name) -> bytes:
    tags = {"C": der.PRINTABLE, "emailAddress": der.IA5}
    return der.encode_value(
        der.SEQUENCE,
        *(
            der.encode_value(
                der.SET,
                der.encode_value(
                    der.SEQUENCE,
                    der.encode_oid(ATTRIBUTES.get(sort, sort)),
                    der.encode_value(tags.get(sort, der.TEXT), text.encode()),
                ),
            )
            for sort, text in name
        ),
    )


def _written_time(text: str) -> bytes:
    # X.509 has short years until 2049.
    is_short = text < "2050"
    return der.encode_value(der.UTC_TIME if is_short else der.TIME, text[2 * is_short :].encode())


def create_csr(subject: Name, key: PrivateKey, extensions: tuple[Extension, ...] = ()) -> bytes:
    """Create a certificate signing request."""
    asked = der.encode_value(der.SEQUENCE, *(each.written for each in extensions))
    attribute = der.encode_value(
        der.SEQUENCE, der.encode_oid(REQUESTED), der.encode_value(der.SET, asked)
    )
    body = der.encode_value(
        der.SEQUENCE,
        der.encode_integer(0),
        _written_name(subject),
        keys.encode_public_key(key),
        der.encode_value(0xA0, attribute if extensions else b""),
    )
    return keys.append_signature(body, key)


def create_certificate(
    subject: Name,
    public: bytes,
    issuer: Name,
    key: PrivateKey,
    serial: int,
    begins: str,
    ends: str,
    extensions: tuple[Extension, ...] = (),
) -> bytes:
    """Create a certificate for a public key, signed with the issuer's `key`."""
    algorithm = der.encode_value(
        der.SEQUENCE, der.encode_oid(keys.SHA256_WITH_RSA), der.encode_value(der.NULL)
    )
    listed = der.encode_value(der.SEQUENCE, *(each.written for each in extensions))
    body = der.encode_value(
        der.SEQUENCE,
        der.encode_value(0xA0, der.encode_integer(2)) if extensions else b"",
        der.encode_integer(serial),
        algorithm,
        _written_name(issuer),
        der.encode_value(der.SEQUENCE, _written_time(begins), _written_time(ends)),
        _written_name(subject),
        public,
        der.encode_value(0xA3, listed) if extensions else b"",
    )
    return keys.append_signature(body, key)


def key_id(public: bytes) -> bytes:
    """Return what a public key is known by: the SHA-1 of its bits."""
    return sha1(der.decode_values(der.decode_values(public)[0].content)[1].content[1:]).digest()


def subject_key_identifier(public: bytes) -> Extension:
    """Return the extension that identifies a certificate's key."""
    return Extension(SUBJECT_KEY, der.encode_value(der.OCTETS, key_id(public)))


def authority_key_identifier(public: bytes) -> Extension:
    """Return the extension that identifies the signing key."""
    return Extension(
        AUTHORITY_KEY, der.encode_value(der.SEQUENCE, der.encode_value(0x80, key_id(public)))
    )


def basic_constraints(is_authority: bool, is_critical: bool = True) -> Extension:
    """Return the extension that says whether a certificate is a CA."""
    held = der.encode_value(der.SEQUENCE, der.encode_value(1, b"\xff") if is_authority else b"")
    return Extension(CONSTRAINTS, held, is_critical)


def key_usage(names: Iterable[str], is_critical: bool = False) -> Extension:
    """Return the keyUsage extension. Raise ValueError for an unknown usage."""
    number = sum(0x80 >> USAGES.index(each) for each in names)
    unused = (number & -number).bit_length() - 1 if number else 0
    return Extension(USAGE, der.encode_bit_string(bytes((number,)), unused), is_critical)


def extended_key_usage(names: Iterable[str]) -> Extension:
    """Return the extendedKeyUsage extension. Raise KeyError for an unknown usage."""
    numbers = (der.encode_oid(PURPOSE_NUMBERS[each]) for each in names)
    return Extension(PURPOSES, der.encode_value(der.SEQUENCE, *numbers))


def subject_alt_names(names: Iterable[tuple[str, str]]) -> Extension:
    """Return the subjectAltName extension for hosts and IP addresses. Raise ValueError for other types."""
    written = []
    for sort, text in names:
        if sort not in ("DNS", "IP"):
            raise ValueError(sort)
        is_host = sort == "DNS"
        held = text.encode() if is_host else ip_address(text).packed
        written.append(der.encode_value(DNS if is_host else ADDRESS, held))
    return Extension(OTHER_NAMES, der.encode_value(der.SEQUENCE, *written))
