"""TLS certificates and keys, covering what clients and ingress-nginx check.

Reads the names, the issuer and the expiry, and checks that the key matches. Signatures aren't verified.
"""

import base64
import binascii
import re
from functools import lru_cache

import msgspec

from simulation.formats import keys, x509
from simulation.kernel.messages import Text
from simulation.kernel.records import Record
from simulation.kube.limits import CERTIFICATE_CHARACTERS_MAX

PEM = re.compile(r"-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \1-----", re.DOTALL)
TRUSTED_ISSUER = "CN=ClusterLab CA"
"""The only certificate authority that the lab's browser and curl know."""


class KeyPairError(Exception):
    """A certificate or key is invalid, or the two don't match. The message matches Go's."""


class Certificate(Record):
    """The certificate that a server presents to a client."""

    subject: str
    issuer: str
    names: tuple[str, ...] = ()
    """The host names that it's valid for."""
    not_before: str = msgspec.field(name="begins", default="")
    expires: str = ""
    """In RFC 3339 format, so comparing the strings compares the times."""
    secret: str = ""
    """The source Secret, as "namespace/name". Empty for the default certificate and for certificates served by apps."""
    fallback_reason: Text = msgspec.field(name="why", default="")
    """Why the controller fell back to its default certificate."""

    @property
    def is_self_signed(self) -> bool:
        """Return whether the subject is also the issuer."""
        return self.subject == self.issuer


_ACME = "O=Acme Co; CN=Kubernetes Ingress Controller Fake Certificate"
FAKE_CERTIFICATE = Certificate(_ACME, _ACME, ("ingress.local",))
"""ingress-nginx's default certificate (GetFakeSSLCert in internal/net/ssl/ssl.go)."""


def matches_hostname(certificate: Certificate, host: str) -> bool:
    """Return whether a certificate is valid for a host. A wildcard matches one label."""
    label, _, domain = host.lower().partition(".")
    return any(name in (host.lower(), f"*.{domain}") and label for name in certificate.names)


def is_trusted(certificate: Certificate, host: str) -> bool:
    """Return whether the lab's certificate authority issued a certificate for a host."""
    return certificate.issuer == TRUSTED_ISSUER and matches_hostname(certificate, host)


@lru_cache(maxsize=256)
def load_key_pair(certificate: str, key: str, secret: str = "") -> Certificate:
    """Parse a certificate and check its key, or raise KeyPairError (crypto/tls, X509KeyPair)."""
    try:
        parsed = x509.parse_certificate(
            _decode_pem_block(certificate, "certificate", "CERTIFICATE")
        )
    except ValueError:
        raise KeyPairError("x509: malformed certificate") from None
    try:
        public_key = keys.public_key_of(_decode_pem_block(key, "key", "PRIVATE KEY"))
    except ValueError:
        raise KeyPairError("tls: failed to parse private key") from None
    if (public_key.modulus, public_key.point) != (parsed.public.modulus, parsed.public.point):
        raise KeyPairError("tls: private key does not match public key")
    return _describe(parsed, secret)


@lru_cache(maxsize=256)
def read_certificate(text: str) -> Certificate | None:
    """Parse the certificate that an app presents. Return None if there is none that the lab can read."""
    try:
        return _describe(
            x509.parse_certificate(_decode_pem_block(text, "certificate", "CERTIFICATE"))
        )
    except KeyPairError, ValueError:
        return None


def _describe(parsed: x509.Certificate, secret: str = "") -> Certificate:
    values = (
        extension.values
        for extension in parsed.extensions
        if extension.id == x509.SUBJECT_ALT_NAME_OID
    )
    hosts = [each.removeprefix("DNS:") for each in next(values, ()) if each.startswith("DNS:")]
    # Without subject alternative names, the common name is used, as in ingress-nginx's verifyHostname.
    names = tuple(host.lower() for host in hosts or parsed.names("CN")[:1] if host)
    subject, issuer = _format_name(parsed.subject), _format_name(parsed.issuer)
    return Certificate(subject, issuer, names, parsed.not_before, parsed.not_after, secret)


def _decode_pem_block(text: str, label: str, block_type: str) -> bytes:
    """Decode the first PEM block of a type, or raise KeyPairError. `label` names the input in errors."""
    blocks = PEM.findall(text[:CERTIFICATE_CHARACTERS_MAX])
    if not blocks:
        raise KeyPairError(f"tls: failed to find any PEM data in {label} input")
    for name, body in blocks:
        if name.endswith(block_type):
            try:
                return base64.b64decode("".join(body.split()), validate=True)
            except binascii.Error:
                raise KeyPairError(f"tls: failed to find any PEM data in {label} input") from None
    names = " ".join(name for name, _ in blocks)
    if label == "certificate" and names.endswith("PRIVATE KEY"):
        raise KeyPairError(
            "tls: failed to find certificate PEM data in certificate input, but did find a private "
            "key; PEM inputs may have been switched"
        )
    if label == "key" and names.startswith("CERTIFICATE"):
        raise KeyPairError(
            "tls: found a certificate rather than a key in the PEM for the private key"
        )
    expected = '"CERTIFICATE" PEM block in certificate input'
    if label == "key":
        expected = 'PEM block with type ending in "PRIVATE KEY" in key input'
    raise KeyPairError(
        f"tls: failed to find {expected} after skipping PEM blocks of the following types: [{names}]"
    )


def _format_name(name: x509.Name) -> str:
    """Return a name as curl prints it: O=Acme Co; CN=example.com."""
    return "; ".join(f"{attribute}={text}" for attribute, text in name)
