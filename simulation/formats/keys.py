"""Deterministic RSA keys.

Searching for large primes takes seconds, so they are precomputed. Each prime is the first one after a number
derived from hashes, and this module stores the offset. Two primes make a key, which gives a few hundred keys
of each size. Anyone can derive them, so they provide no security.
"""

import base64
import textwrap
from functools import lru_cache
from hashlib import sha256
from itertools import combinations

from simulation.formats import der
from simulation.formats.limits import MODULUS_BITS_MAX
from simulation.kernel.records import Record

EXPONENT = 65_537
DISTANCES = {
    512: (50, 406, 56, 260, 388, 118, 240, 93, 412, 58, 499, 76, 44, 157, 57, 30),
    1024: (
        *(11, 1565, 57, 35, 29, 377, 178, 1074, 1348, 826, 410, 54, 325, 1437, 317, 421, 92, 1149, 21),
        *(167, 182, 180, 1365, 119, 26, 202, 113, 161, 112, 1389, 116, 78),
    ),
    1536: (86, 1078, 311, 223, 2, 546, 11, 285, 292, 361, 284, 377, 551, 85, 14, 639),
    2048: (2234, 103, 935, 81, 165, 279, 92, 42, 1588, 1764, 1120, 1261, 163, 650, 237, 1092),
}  # fmt: skip
"""Bits of a prime to how many odd numbers lie before each."""
KEY_SIZES = tuple(2 * bits for bits in DISTANCES)
RSA, SHA256_WITH_RSA = "1.2.840.113549.1.1.1", "1.2.840.113549.1.1.11"
DIGEST = bytes.fromhex("3031300d060960864801650304020105000420")
"""What stands before a SHA-256 that is signed (RFC 8017, 9.2)."""


class PrivateKey(Record):
    """A private key: two primes."""

    p: int
    q: int

    @property
    def modulus(self) -> int:
        """Return what everybody may know of it."""
        return self.p * self.q

    @property
    def exponent(self) -> int:
        """Return its private exponent."""
        return pow(EXPONENT, -1, (self.p - 1) * (self.q - 1))


def derive_key(size: int, number: int) -> PrivateKey:
    """Return the key with a given size and number."""
    pairs = list(combinations(range(len(DISTANCES[size // 2])), 2))
    return PrivateKey(*(_prime(size // 2, each) for each in pairs[number % len(pairs)]))


@lru_cache(maxsize=128)
def _prime(bits: int, number: int) -> int:
    size = bits // 8
    hashes = (
        sha256(f"prime {bits} {number} {part}".encode()).digest() for part in range(size // 32)
    )
    begins = int.from_bytes(b"".join(hashes), "big") | 3 << bits - 2 | 1
    return begins + 2 * DISTANCES[bits][number]


def sign(content: bytes, key: PrivateKey) -> bytes:
    """Return a signature: RSA with SHA-256, each prime for itself, which is four times as quick."""
    size = (key.modulus.bit_length() + 7) // 8
    digest = DIGEST + sha256(content).digest()
    padded = b"\x00\x01" + b"\xff" * (size - len(digest) - 3) + b"\x00" + digest
    number, exponent = int.from_bytes(padded, "big"), key.exponent
    one = pow(number, exponent % (key.p - 1), key.p)
    other = pow(number, exponent % (key.q - 1), key.q)
    signed = other + key.q * ((one - other) * pow(key.q, -1, key.p) % key.p)
    return signed.to_bytes(size, "big")


def is_valid_signature(content: bytes, signature: bytes, modulus: int) -> bool:
    """Return whether a signature was made with the key for a modulus. An oversized modulus isn't checked."""
    if modulus.bit_length() > MODULUS_BITS_MAX:
        return False
    opened = pow(int.from_bytes(signature, "big"), EXPONENT, modulus)
    return (opened & (1 << 256) - 1) == int.from_bytes(sha256(content).digest(), "big")


def encode_public_key(key: PrivateKey) -> bytes:
    """Encode the public key as it appears in certificates."""
    numbers = der.encode_value(
        der.SEQUENCE, der.encode_integer(key.modulus), der.encode_integer(EXPONENT)
    )
    return der.encode_value(der.SEQUENCE, _algorithm(RSA), der.encode_bit_string(numbers))


def _algorithm(name: str) -> bytes:
    return der.encode_value(der.SEQUENCE, der.encode_oid(name), der.encode_value(der.NULL))


def append_signature(content: bytes, key: PrivateKey) -> bytes:
    """Return content with its signature appended."""
    return der.encode_value(
        der.SEQUENCE,
        content,
        _algorithm(SHA256_WITH_RSA),
        der.encode_bit_string(sign(content, key)),
    )


def encode_private_key(key: PrivateKey) -> str:
    """Return a private key in its file format (PKCS #8)."""
    exponent = key.exponent
    numbers = (0, key.modulus, EXPONENT, exponent, key.p, key.q)
    rest = (exponent % (key.p - 1), exponent % (key.q - 1), pow(key.q, -1, key.p))
    inner = der.encode_value(der.SEQUENCE, *map(der.encode_integer, (*numbers, *rest)))
    whole = der.encode_value(
        der.SEQUENCE, der.encode_integer(0), _algorithm(RSA), der.encode_value(der.OCTETS, inner)
    )
    return encode_pem("PRIVATE KEY", whole)


def decode_private_key(content: bytes) -> PrivateKey | None:
    """Decode an RSA private key, or return None if the bytes don't contain one."""
    try:
        parts = der.decode_values(der.decode_values(content)[0].content)
        if parts[1].tag == der.SEQUENCE:
            parts = der.decode_values(der.decode_values(parts[2].content)[0].content)
        return PrivateKey(*(int.from_bytes(each.content, "big") for each in parts[4:6]))
    except (IndexError, TypeError):
        return None


def encode_pem(name: str, content: bytes) -> str:
    """Encode bytes as a PEM block: -----BEGIN …-----."""
    body = "\n".join(textwrap.wrap(base64.b64encode(content).decode(), 64))
    return f"-----BEGIN {name}-----\n{body}\n-----END {name}-----\n"
