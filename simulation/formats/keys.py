"""Deterministic RSA keys, and parsing of user-supplied keys.

Searching for large primes takes seconds, so they are precomputed. Each prime is the first one after a number
derived from hashes, and this module stores the offset. Two primes make a key, which gives a few hundred keys
of each size. Anyone can derive them, so they provide no security.

`cryptography` is imported on first use, because most labs never touch a key.
"""

import base64
import re
import warnings
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import cache
from hashlib import sha256
from itertools import combinations
from typing import TYPE_CHECKING, Any

from simulation.formats.limits import DER_BYTES_MAX, MODULUS_BITS_MAX, PRIME_BITS_MAX
from simulation.kernel.budget import charge
from simulation.kernel.records import Record

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

EXPONENT = 65_537
PRIME_OFFSETS = {
    512: (50, 406, 56, 260, 388, 118, 240, 93, 412, 58, 499, 76, 44, 157, 57, 30),
    1024: (
        *(11, 1565, 57, 35, 29, 377, 178, 1074, 1348, 826, 410, 54, 325, 1437, 317, 421, 92, 1149, 21),
        *(167, 182, 180, 1365, 119, 26, 202, 113, 161, 112, 1389, 116, 78),
    ),
    1536: (86, 1078, 311, 223, 2, 546, 11, 285, 292, 361, 284, 377, 551, 85, 14, 639),
    2048: (2234, 103, 935, 81, 165, 279, 92, 42, 1588, 1764, 1120, 1261, 163, 650, 237, 1092),
}  # fmt: skip
"""For each prime size in bits, how many odd numbers separate each prime from its starting point."""
KEY_SIZES = tuple(2 * bits for bits in PRIME_OFFSETS)
SLOW_ALGORITHMS = re.compile(
    rb"\x2a\x86\x48(?:\xce\x38\x04\x01|\xce\x3e\x02\x01|\x86\xf7\x0d\x01\x03\x01)"
)
"""The OIDs of DSA and Diffie-Hellman. Just loading a large key of either type takes seconds."""


@contextmanager
def library_errors() -> Iterator[None]:
    """Silence the library's warnings and turn its many kinds of errors into ValueError.

    Warning filters are global, so the block must not charge the budget, which can switch labs.
    """
    from cryptography import exceptions, x509

    with warnings.catch_warnings(action="ignore"):
        try:
            yield
        except (
            *(KeyError, TypeError, exceptions.InternalError, exceptions.UnsupportedAlgorithm),
            *(x509.DuplicateExtension, x509.InvalidVersion, x509.UnsupportedGeneralNameType),
        ) as error:
            raise ValueError(str(error)) from None


class PublicKey(Record):
    """A public key."""

    der: bytes
    """The DER-encoded SubjectPublicKeyInfo."""
    algorithm: str
    """OpenSSL's name for the key's algorithm."""
    modulus: int = 0
    """The RSA modulus, or zero for other key types."""
    point: bytes = b""
    """The encoded curve point, or empty for RSA keys."""

    def to_library(self) -> Any:
        from cryptography.hazmat.primitives.serialization import load_der_public_key

        return load_der_public_key(self.der)


class PrivateKey(Record):
    """An RSA private key: two primes."""

    p: int
    q: int

    @property
    def modulus(self) -> int:
        return self.p * self.q

    @property
    def public(self) -> PublicKey:
        return describe_public_key(self.to_library().public_key())

    @library_errors()
    def to_library(self) -> RSAPrivateKey:
        from cryptography.hazmat.primitives.asymmetric import rsa

        p, q = self.p, self.q
        d = pow(EXPONENT, -1, (p - 1) * (q - 1))
        public = rsa.RSAPublicNumbers(EXPONENT, self.modulus)
        numbers = rsa.RSAPrivateNumbers(p, q, d, d % (p - 1), d % (q - 1), pow(q, -1, p), public)
        # Validation takes over half a second in one native call. See `decode_private_key`.
        return numbers.private_key(unsafe_skip_rsa_key_validation=True)


def derive_key(size: int, number: int) -> PrivateKey:
    """Return the key with a given size and number."""
    pairs = list(combinations(_primes(size // 2), 2))
    return PrivateKey(*pairs[number % len(pairs)])


@cache
def _primes(bits: int) -> tuple[int, ...]:
    primes = []
    for number, distance in enumerate(PRIME_OFFSETS[bits]):
        hashes = (sha256(f"prime {bits} {number} {part}".encode()) for part in range(bits // 256))
        start = int.from_bytes(b"".join(each.digest() for each in hashes))
        # Set the top two bits, so that a product has the full key size, and make the number odd.
        start |= (0b11 << (bits - 2)) | 1
        primes.append(start + 2 * distance)
    return tuple(primes)


def is_valid_signature(content: bytes, signature: bytes, modulus: int) -> bool:
    """Return whether a SHA-256 signature was made with the RSA key for a modulus."""
    from cryptography.exceptions import InvalidSignature
    from cryptography.hazmat.primitives import hashes
    from cryptography.hazmat.primitives.asymmetric import padding, rsa

    if modulus.bit_length() > MODULUS_BITS_MAX:
        return False
    with suppress(InvalidSignature, ValueError), library_errors():
        key = rsa.RSAPublicNumbers(EXPONENT, modulus).public_key()
        key.verify(signature, content, padding.PKCS1v15(), hashes.SHA256())
        return True
    return False


def check_cost(content: bytes) -> None:
    """Raise ValueError if the library could take long to parse some DER."""
    if len(content) > DER_BYTES_MAX or SLOW_ALGORITHMS.search(content):
        raise ValueError("too large, or a DSA or Diffie-Hellman key")


def describe_public_key(key: Any) -> PublicKey:
    """Convert a `cryptography` public key to a PublicKey record."""
    from cryptography.hazmat.primitives.asymmetric import ec, rsa
    from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

    der = key.public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
    if isinstance(key, rsa.RSAPublicKey):
        return PublicKey(der, "rsaEncryption", key.public_numbers().n)
    if isinstance(key, ec.EllipticCurvePublicKey):
        point = key.public_bytes(Encoding.X962, PublicFormat.UncompressedPoint)
        return PublicKey(der, "id-ecPublicKey", point=point)
    algorithm = type(key).__name__.removesuffix("PublicKey").upper()
    return PublicKey(der, algorithm, point=key.public_bytes(Encoding.Raw, PublicFormat.Raw))


def _load_private_key(content: bytes) -> Any:
    from cryptography.hazmat.primitives.serialization import load_pem_private_key

    check_cost(content)
    # The DER loader would also try DSA's own format, which has no OID for `check_cost` to detect.
    for label in ("PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY"):
        with suppress(ValueError), library_errors():
            pem = encode_pem(label, content).encode()
            return load_pem_private_key(pem, None, unsafe_skip_rsa_key_validation=True)
    raise ValueError("not a private key")


@library_errors()
def public_key_of(content: bytes) -> PublicKey:
    """Return the public half of any private key in DER. Raise ValueError if it is malformed."""
    return describe_public_key(_load_private_key(content).public_key())


def decode_private_key(content: bytes) -> PrivateKey | None:
    """Decode an RSA private key in DER. Return None if it isn't one that we can sign with."""
    from cryptography.hazmat.primitives.asymmetric import rsa

    with suppress(ValueError):
        key = _load_private_key(content)
        if isinstance(key, rsa.RSAPrivateKey):
            numbers = key.private_numbers()
            # Signing is blinded with a random number, which only cancels out if both are prime.
            if _is_usable_prime(numbers.p) and _is_usable_prime(numbers.q):
                return PrivateKey(numbers.p, numbers.q)
    return None


def _is_usable_prime(number: int) -> bool:
    """Run Fermat's primality test, charging for each round. Precomputed primes skip the test."""
    bits = number.bit_length()
    if bits in PRIME_OFFSETS and number in _primes(bits):
        return True
    if not 2 < bits <= PRIME_BITS_MAX:
        return False
    for attempt in range(4):
        charge(bits**3 // 300_000)
        base = int.from_bytes(sha256(f"{attempt} {number}".encode()).digest())
        if pow(base, number - 1, number) != 1:
            return False
    return True


def encode_private_key(key: PrivateKey, is_traditional: bool = False) -> str:
    """Return a private key in PEM: PKCS #8, or the traditional PKCS #1."""
    from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

    layout = PrivateFormat.TraditionalOpenSSL if is_traditional else PrivateFormat.PKCS8
    return key.to_library().private_bytes(Encoding.PEM, layout, NoEncryption()).decode()


def encode_pem(name: str, content: bytes) -> str:
    """Encode bytes as a PEM block: -----BEGIN …-----."""
    body = "\n".join(re.findall(".{1,64}", base64.b64encode(content).decode()))
    return f"-----BEGIN {name}-----\n{body}\n-----END {name}-----\n"
