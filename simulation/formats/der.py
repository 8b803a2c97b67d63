"""ASN.1 DER encoding and decoding, for certificates and keys."""

from simulation.kernel.records import Record

INTEGER, BITS, OCTETS, NULL, OBJECT, TEXT = 2, 3, 4, 5, 6, 12
PRINTABLE, IA5, UTC_TIME, TIME = 19, 22, 23, 24
SEQUENCE, SET = 0x30, 0x31


class Value(Record):
    """A DER value: its tag, its content and its full encoding."""

    tag: int
    content: bytes
    whole: bytes


def decode_values(content: bytes) -> list[Value]:
    """Decode consecutive values. Raise IndexError if the input is truncated."""
    found, at = [], 0
    while at < len(content):
        begins, tag, size = at, content[at], content[at + 1]
        at += 2
        if size & 0x80:
            count = size & 0x7F
            size = int.from_bytes(content[at : at + count], "big")
            at += count
        if at + size > len(content):
            raise IndexError(at + size)
        found.append(Value(tag, content[at : at + size], content[begins : at + size]))
        at += size
    return found


def encode_value(tag: int, *inside: bytes) -> bytes:
    """Encode a value."""
    content = b"".join(inside)
    size = len(content)
    if size < 0x80:
        return bytes((tag, size)) + content
    length = size.to_bytes((size.bit_length() + 7) // 8, "big")
    return bytes((tag, 0x80 | len(length))) + length + content


def encode_integer(number: int) -> bytes:
    """Encode an integer, with a leading zero byte to keep it from being negative."""
    return encode_value(INTEGER, number.to_bytes(number.bit_length() // 8 + 1, "big"))


def encode_bit_string(content: bytes, unused: int = 0) -> bytes:
    """Encode a bit string."""
    return encode_value(BITS, bytes((unused,)), content)


def encode_oid(text: str) -> bytes:
    """Encode an object identifier, such as 2.5.4.3."""
    first, second, *rest = map(int, text.split("."))
    written = bytearray((first * 40 + second,))
    for number in rest:
        groups = [number & 0x7F]
        while number := number >> 7:
            groups.append(0x80 | (number & 0x7F))
        written += bytes(reversed(groups))
    return encode_value(OBJECT, bytes(written))


def decode_oid(content: bytes) -> str:
    """Decode an object identifier to its dotted form."""
    numbers, number = [*divmod(min(content[0], 119), 40)], 0
    for byte in content[1:]:
        number = number << 7 | byte & 0x7F
        if not byte & 0x80:
            numbers.append(number)
            number = 0
    return ".".join(map(str, numbers))
