"""HTTP basic authentication, as nginx's `auth_basic` checks it against an htpasswd file.

Supports `$apr1$`, htpasswd's default, and `{SHA}` (-s). bcrypt (-B) takes a tenth of a second by design,
which is too slow for a lab, so those logins always fail.
"""

import base64
import binascii
from collections.abc import Mapping
from hashlib import md5, sha1
from hmac import compare_digest

from simulation.kube.limits import PASSWORD_BYTES_MAX

CRYPT_ALPHABET = "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
ROUNDS = 1_000
DIGEST_BYTE_ORDER = ((0, 6, 12), (1, 7, 13), (2, 8, 14), (3, 9, 15), (4, 10, 5))
"""The order in which digest bytes are grouped for encoding (Apache's apr_md5.c)."""
APR1_PREFIX = "$apr1$"
UNSUPPORTED_HASH_PREFIXES = ("$2a$", "$2b$", "$2y$", "$5$", "$6$")
"""Prefixes of the hash formats that nginx supports but the lab doesn't."""


def is_authenticated(users: Mapping[str, str], header: str) -> bool:
    """Return whether the Authorization header has a valid user name and password."""
    scheme, _, credentials = header.partition(" ")
    if scheme.lower() != "basic":
        return False
    try:
        name, _, password = base64.b64decode(credentials).decode(errors="replace").partition(":")
    except binascii.Error, ValueError:
        return False
    password_hash = users.get(name)
    return password_hash is not None and _verify_password(
        password.encode()[:PASSWORD_BYTES_MAX], password_hash
    )


def httpbin_auth_status(path: str, header: str) -> int:
    """Return httpbin's status for /basic-auth/NAME/PASSWORD, or 0 for any other path.

    The documentation's `auth-url` example calls httpbin, and so do most examples based on it.
    """
    _, endpoint, *credentials = path.split("/")
    if endpoint != "basic-auth" or len(credentials) != 2:
        return 0
    expected_token = base64.b64encode(":".join(credentials).encode()).decode()
    return 200 if header == f"Basic {expected_token}" else 401


def _verify_password(password: bytes, password_hash: str) -> bool:
    if password_hash.startswith(APR1_PREFIX):
        salt = password_hash.removeprefix(APR1_PREFIX).partition("$")[0]
        return compare_digest(apache_hash(password, salt.encode()), password_hash.encode())
    if password_hash.startswith("{SHA}"):
        actual_hash = (
            "{SHA}" + base64.b64encode(sha1(password, usedforsecurity=False).digest()).decode()
        )
        return compare_digest(actual_hash.encode(), password_hash.encode())
    if password_hash.startswith("{PLAIN}"):
        return compare_digest(password, password_hash.removeprefix("{PLAIN}").encode())
    return False


def apache_hash(password: bytes, salt: bytes) -> bytes:
    """Return a password's Apache MD5 hash, in the format `$apr1$SALT$HASH`."""

    def digest(content: bytes) -> bytes:
        return md5(content, usedforsecurity=False).digest()

    salt = salt[:8]
    alternate_digest = digest(password + salt + password)
    content = password + APR1_PREFIX.encode() + salt
    content += (alternate_digest * (len(password) // 16 + 1))[: len(password)]
    length = len(password)
    while length:
        content += b"\0" if length & 1 else password[:1]
        length >>= 1
    checksum = digest(content)
    for round_number in range(ROUNDS):
        is_odd = round_number % 2
        block = password if is_odd else checksum
        block += salt if round_number % 3 else b""
        block += password if round_number % 7 else b""
        checksum = digest(block + (checksum if is_odd else password))
    text = "".join(
        _encode_base64(checksum[a] << 16 | checksum[b] << 8 | checksum[c], 4)
        for a, b, c in DIGEST_BYTE_ORDER
    )
    return f"{APR1_PREFIX}{salt.decode(errors='replace')}${text}{_encode_base64(checksum[11], 2)}".encode()


def _encode_base64(number: int, count: int) -> str:
    return "".join(CRYPT_ALPHABET[number >> 6 * position & 63] for position in range(count))
