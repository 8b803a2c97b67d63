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

SIGNS = "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
ROUNDS = 1_000
ORDER = ((0, 6, 12), (1, 7, 13), (2, 8, 14), (3, 9, 15), (4, 10, 5))
"""Which bytes of the hash are written together (Apache's apr_md5.c)."""
APACHE = "$apr1$"
UNCHECKED = ("$2a$", "$2b$", "$2y$", "$5$", "$6$")
"""Hashes that a real nginx knows and a lab does not."""


def is_authenticated(users: Mapping[str, str], header: str) -> bool:
    """Return whether the Authorization header has a valid user name and password."""
    sort, _, encoded = header.partition(" ")
    if sort.lower() != "basic":
        return False
    try:
        name, _, password = base64.b64decode(encoded).decode(errors="replace").partition(":")
    except (binascii.Error, ValueError):
        return False
    hashed = users.get(name)
    return hashed is not None and _is_right(password.encode()[:PASSWORD_BYTES_MAX], hashed)


def httpbin_auth_status(path: str, header: str) -> int:
    """Return httpbin's status for /basic-auth/NAME/PASSWORD, or 0 for any other path.

    The documentation's `auth-url` example calls httpbin, and so do most examples based on it.
    """
    _, sort, *user = path.split("/")
    if sort != "basic-auth" or len(user) != 2:
        return 0
    wanted = base64.b64encode(":".join(user).encode()).decode()
    return 200 if header == f"Basic {wanted}" else 401


def _is_right(password: bytes, hashed: str) -> bool:
    if hashed.startswith(APACHE):
        salt = hashed.removeprefix(APACHE).partition("$")[0]
        return compare_digest(apache_hash(password, salt.encode()), hashed.encode())
    if hashed.startswith("{SHA}"):
        found = "{SHA}" + base64.b64encode(sha1(password, usedforsecurity=False).digest()).decode()
        return compare_digest(found.encode(), hashed.encode())
    if hashed.startswith("{PLAIN}"):
        return compare_digest(password, hashed.removeprefix("{PLAIN}").encode())
    return False


def apache_hash(password: bytes, salt: bytes) -> bytes:
    """Return `$apr1$SALT$HASH` of a password: MD5 a thousand times over."""

    def digest(content: bytes) -> bytes:
        return md5(content, usedforsecurity=False).digest()

    salt = salt[:8]
    inner = digest(password + salt + password)
    content = password + APACHE.encode() + salt
    content += (inner * (len(password) // 16 + 1))[: len(password)]
    length = len(password)
    while length:
        content += b"\0" if length & 1 else password[:1]
        length >>= 1
    found = digest(content)
    for number in range(ROUNDS):
        odd = number % 2
        each = password if odd else found
        each += salt if number % 3 else b""
        each += password if number % 7 else b""
        found = digest(each + (found if odd else password))
    text = "".join(_signs(found[a] << 16 | found[b] << 8 | found[c], 4) for a, b, c in ORDER)
    return f"{APACHE}{salt.decode(errors='replace')}${text}{_signs(found[11], 2)}".encode()


def _signs(number: int, count: int) -> str:
    return "".join(SIGNS[number >> 6 * place & 63] for place in range(count))
