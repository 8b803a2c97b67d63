"""Formats certificates and CSRs as `openssl x509 -text` and `openssl req -text` do."""

from collections.abc import Callable
from ipaddress import ip_address

from simulation.formats import der, keys, x509
from simulation.formats.x509 import Certificate, Extension, Name

MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
USAGES = (
    *("Digital Signature", "Non Repudiation", "Key Encipherment", "Data Encipherment"),
    *("Key Agreement", "Certificate Sign", "CRL Sign"),
)
PURPOSES = {
    "1.3.6.1.5.5.7.3.1": "TLS Web Server Authentication",
    "1.3.6.1.5.5.7.3.2": "TLS Web Client Authentication",
}
ALGORITHMS = {
    "1.2.840.113549.1.1.11": "sha256WithRSAEncryption",
    "1.2.840.113549.1.1.1": "rsaEncryption",
    "1.2.840.10045.2.1": "id-ecPublicKey",
    "1.3.101.112": "ED25519",
}


def format_name(given: Name) -> str:
    """Format a distinguished name: CN = shop.local, O = shop."""
    return ", ".join(f"{sort} = {text}" for sort, text in given)


def format_date(digits: str) -> str:
    """Format a time: Dec 24 03:27:43 2026 GMT."""
    year, month, day = digits[:4], MONTHS[int(digits[4:6]) - 1], int(digits[6:8])
    return f"{month} {day:>2} {digits[8:10]}:{digits[10:12]}:{digits[12:14]} {year} GMT"


def format_hex(content: bytes, between: str = ":") -> str:
    """Format bytes as pairs of hex digits."""
    return between.join(f"{byte:02x}" for byte in content)


def _lines(content: bytes, indent: int, width: int) -> str:
    rows = [format_hex(content[at : at + width]) for at in range(0, len(content), width)]
    return "".join(f"{' ' * indent}{row}\n" for row in ":\n".join(rows).split("\n"))


def format_certificate(paper: Certificate) -> str:
    """Format all fields of a certificate."""
    size = (paper.serial.bit_length() + 7) // 8
    serial = f" {paper.serial} ({paper.serial:#x})\n"
    if size > 8 or paper.serial >> 63:
        serial = f"\n            {format_hex(paper.serial.to_bytes(size, 'big'))}\n"
    text = (
        "Certificate:\n    Data:\n"
        f"        Version: {paper.version} ({paper.version - 1:#x})\n"
        f"        Serial Number:{serial}"
        f"        Signature Algorithm: {ALGORITHMS[keys.SHA256_WITH_RSA]}\n"
        f"        Issuer: {format_name(paper.issuer)}\n"
        "        Validity\n"
        f"            Not Before: {format_date(paper.begins)}\n"
        f"            Not After : {format_date(paper.ends)}\n"
        f"        Subject: {format_name(paper.subject)}\n" + _public(paper)
    )
    if paper.extensions:
        text += "        X509v3 extensions:\n" + format_extensions(paper.extensions, 12)
    return text + _signature(paper)


def format_request(paper: Certificate) -> str:
    """Format all fields of a CSR."""
    text = (
        "Certificate Request:\n    Data:\n        Version: 1 (0x0)\n"
        f"        Subject: {format_name(paper.subject)}\n{_public(paper)}        Attributes:\n"
    )
    if not paper.extensions:
        text += "            (none)\n"
    text += "            Requested Extensions:\n" + format_extensions(paper.extensions, 16)
    return text + _signature(paper)


def _public(paper: Certificate) -> str:
    algorithm, held = der.decode_values(der.decode_values(paper.public)[0].content)
    sort = der.decode_oid(der.decode_values(algorithm.content)[0].content)
    text = (
        "        Subject Public Key Info:\n"
        f"            Public Key Algorithm: {ALGORITHMS.get(sort, sort)}\n"
    )
    if not paper.modulus:
        return f"{text}                pub:\n{_lines(held.content[1:], 20, 15)}"
    size = paper.modulus.bit_length()
    modulus = paper.modulus.to_bytes(size // 8 + 1, "big")
    return (
        f"{text}                Public-Key: ({size} bit)\n                Modulus:\n"
        f"{_lines(modulus, 20, 15)}                Exponent: 65537 (0x10001)\n"
    )


def _signature(paper: Certificate) -> str:
    return (
        f"    Signature Algorithm: {ALGORITHMS[keys.SHA256_WITH_RSA]}\n    Signature Value:\n"
        f"{_lines(paper.signature, 8, 18)}"
    )


def format_extensions(given: tuple[Extension, ...], indent: int) -> str:
    """Format X.509 extensions, with each name and each value on a separate line."""
    text = ""
    for each in given:
        called, shown = EXTENSIONS.get(
            each.id, (each.id, lambda content: format_hex(content).upper())
        )
        critical = "critical" if each.is_critical else ""
        text += f"{' ' * indent}{called}: {critical}\n{' ' * (indent + 4)}{shown(each.content)}\n"
    return text


def _usage(content: bytes) -> str:
    held = der.decode_values(content)[0].content[1]
    return ", ".join(text for place, text in enumerate(USAGES) if held & 0x80 >> place)


def _purposes(content: bytes) -> str:
    numbers = (
        der.decode_oid(each.content)
        for each in der.decode_values(der.decode_values(content)[0].content)
    )
    return ", ".join(PURPOSES.get(each, each) for each in numbers)


def _other_names(content: bytes) -> str:
    found = []
    for each in der.decode_values(der.decode_values(content)[0].content):
        is_address = each.tag == x509.ADDRESS
        text = str(ip_address(each.content)) if is_address else each.content.decode()
        found.append(f"{'IP Address' if is_address else 'DNS'}:{text}")
    return ", ".join(found)


def _constraints(content: bytes) -> str:
    return f"CA:{'TRUE' if der.decode_values(content)[0].content else 'FALSE'}"


def _key(content: bytes) -> str:
    held = der.decode_values(content)[0]
    inner = der.decode_values(held.content)[0] if held.tag == der.SEQUENCE else held
    return format_hex(inner.content).upper()


EXTENSIONS: dict[str, tuple[str, Callable[[bytes], str]]] = {
    x509.SUBJECT_KEY: ("X509v3 Subject Key Identifier", _key),
    x509.AUTHORITY_KEY: ("X509v3 Authority Key Identifier", _key),
    x509.CONSTRAINTS: ("X509v3 Basic Constraints", _constraints),
    x509.USAGE: ("X509v3 Key Usage", _usage),
    x509.PURPOSES: ("X509v3 Extended Key Usage", _purposes),
    x509.OTHER_NAMES: ("X509v3 Subject Alternative Name", _other_names),
}
