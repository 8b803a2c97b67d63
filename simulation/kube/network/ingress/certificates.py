"""TLS certificates and keys, covering what clients and ingress-nginx check.

Parses X.509 DER by hand to get the names, the issuer, the expiry and whether a key matches. Signatures
aren't verified. A full library would cost 20 MB of memory and a third of a second in every process that
runs labs.
"""

import base64
import binascii
import re
from functools import lru_cache

from simulation.formats.der import INTEGER, SEQUENCE, UTC_TIME, decode_values
from simulation.kernel.messages import Text
from simulation.kernel.records import Record
from simulation.kube.limits import CERTIFICATE_CHARACTERS_MAX

PEM = re.compile(r"-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \1-----", re.DOTALL)
ATTRIBUTES = {
    bytes((85, 4, 3)): "CN",
    bytes((85, 4, 6)): "C",
    bytes((85, 4, 7)): "L",
    bytes((85, 4, 8)): "ST",
    bytes((85, 4, 10)): "O",
    bytes((85, 4, 11)): "OU",
}
"""Parts of a name by their object identifiers, 2.5.4.3 and so on."""
ALTERNATIVE_NAMES = bytes((85, 29, 17))
VERSION, EXTENSIONS, DNS_NAME, PUBLIC_KEY = 0xA0, 0xA3, 0x82, 0xA1


class KeyPairError(Exception):
    """A certificate or key is invalid, or the two don't match. The message matches Go's."""


class Certificate(Record):
    """The certificate that a server presents to a client."""

    subject: str
    issuer: str
    names: tuple[str, ...] = ()
    """Hosts that it is for."""
    begins: str = ""
    expires: str = ""
    """As RFC 3339 has it, so that texts compare as times do."""
    secret: str = ""
    """The Secret that holds it, "namespace/name"; empty for the controller's own."""
    why: Text = ""
    """Why the controller shows its own instead of another one."""

    @property
    def is_self_signed(self) -> bool:
        """Tell whether it was signed with its own key."""
        return self.subject == self.issuer


_ACME = "O=Acme Co; CN=Kubernetes Ingress Controller Fake Certificate"
FAKE_CERTIFICATE = Certificate(_ACME, _ACME, ("ingress.local",))
"""What ingress-nginx shows where it has nothing better (internal/net/ssl/ssl.go, GetFakeSSLCert)."""


def matches_hostname(certificate: Certificate, host: str) -> bool:
    """Return whether a certificate is valid for a host. A wildcard matches one label."""
    label, _, domain = host.lower().partition(".")
    return any(name in (host.lower(), f"*.{domain}") and label for name in certificate.names)


@lru_cache(maxsize=256)
def load_key_pair(certificate: str, key: str, secret: str = "") -> Certificate:
    """Parse a certificate and check its key, or raise KeyPairError (crypto/tls, X509KeyPair)."""
    shown, public = _certificate(_block(certificate, "certificate", "CERTIFICATE"), secret)
    private = _key(_block(key, "key", "PRIVATE KEY"))
    if private is not None and private != public:
        raise KeyPairError("tls: private key does not match public key")
    return shown


def _block(text: str, sort: str, wanted: str) -> bytes:
    """Return the first part of a PEM file that is of a kind."""
    blocks = PEM.findall(text[:CERTIFICATE_CHARACTERS_MAX])
    if not blocks:
        raise KeyPairError(f"tls: failed to find any PEM data in {sort} input")
    for name, body in blocks:
        if name.endswith(wanted):
            try:
                return base64.b64decode("".join(body.split()), validate=True)
            except binascii.Error:
                raise KeyPairError(f"tls: failed to find any PEM data in {sort} input") from None
    names = " ".join(name for name, _ in blocks)
    if sort == "certificate" and names.endswith("PRIVATE KEY"):
        raise KeyPairError(
            "tls: failed to find certificate PEM data in certificate input, but did find a private "
            "key; PEM inputs may have been switched"
        )
    if sort == "key" and names.startswith("CERTIFICATE"):
        raise KeyPairError(
            "tls: found a certificate rather than a key in the PEM for the private key"
        )
    ending = '"CERTIFICATE" PEM block in certificate input'
    if sort == "key":
        ending = 'PEM block with type ending in "PRIVATE KEY" in key input'
    raise KeyPairError(
        f"tls: failed to find {ending} after skipping PEM blocks of the following types: [{names}]"
    )


Part = tuple[int, bytes]
"""(tag, content) of a value in DER."""


def _parts(content: bytes) -> list[Part]:
    """Return the values that follow one another; raise IndexError if they are cut off."""
    return [(each.tag, each.content) for each in decode_values(content)]


def _certificate(der: bytes, secret: str) -> tuple[Certificate, bytes]:
    """Return a certificate and its public key."""
    try:
        parts = _parts(_parts(_parts(der)[0][1])[0][1])
        if parts[0][0] == VERSION:
            parts = parts[1:]
        _, _, issuer, validity, subject, key = (content for _, content in parts[:6])
        names = _names([part for part in parts if part[0] == EXTENSIONS])
        begins, expires = map(_time, _parts(validity))
        named = _name(subject)
        common = re.search(r"(?:^|; )CN=([^;]+)", named)
        # A certificate without alternative names is for its common name: verifyHostname.
        names = names or ((common[1].lower(),) if common else ())
        shown = Certificate(named, _name(issuer), names, begins, expires, secret)
        return shown, _public(_parts(key)[1][1][1:])
    except (IndexError, ValueError):
        raise KeyPairError("x509: malformed certificate") from None


def _public(bits: bytes) -> bytes:
    """Return what a private key has in common with its public one: RSA's modulus, or a curve's point."""
    return _parts(_parts(bits)[0][1])[0][1] if bits[:1] == bytes((SEQUENCE,)) else bits


def _name(content: bytes) -> str:
    """Return a name as curl prints it: O=Acme Co; CN=example.com."""
    found = []
    for _, group in _parts(content):
        for _, pair in _parts(group):
            (_, sort), (_, value) = _parts(pair)[:2]
            found.append(f"{ATTRIBUTES.get(sort, 'other')}={value.decode(errors='replace')}")
    return "; ".join(found)


def _time(part: Part) -> str:
    """Return a time as RFC 3339 has it."""
    tag, content = part
    digits = content.decode("ascii").rstrip("Z")
    if tag == UTC_TIME:
        digits = ("19" if digits[:2] >= "50" else "20") + digits
    year, rest = digits[:4], [digits[at : at + 2] for at in range(4, 14, 2)]
    return f"{year}-{rest[0]}-{rest[1]}T{rest[2]}:{rest[3]}:{rest[4]}Z"


def _names(extensions: list[Part]) -> tuple[str, ...]:
    """Return the hosts that a certificate names as alternatives."""
    for _, content in extensions:
        for _, extension in _parts(_parts(content)[0][1]):
            parts = _parts(extension)
            if parts[0][1] == ALTERNATIVE_NAMES:
                named = _parts(_parts(parts[-1][1])[0][1])
                return tuple(
                    value.decode("ascii", "replace").lower()
                    for tag, value in named
                    if tag == DNS_NAME
                )
    return ()


def _key(der: bytes) -> bytes | None:
    """Return the public part of a private key, None if it holds none."""
    try:
        parts = _parts(_parts(der)[0][1])
        if len(parts) >= 3 and parts[1][0] == SEQUENCE:
            # PKCS #8 wraps what the older forms hold.
            inner = _parts(parts[2][1])
            if inner[0][0] != SEQUENCE:
                return None
            parts = _parts(inner[0][1])
        if parts[1][0] == INTEGER:
            return parts[1][1]
        points = [content for tag, content in parts if tag == PUBLIC_KEY]
        return _parts(points[0])[0][1][1:] if points else None
    except IndexError:
        raise KeyPairError("tls: failed to parse private key") from None
