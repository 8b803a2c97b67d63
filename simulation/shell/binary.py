"""Binary data in strings.

Programs exchange only text here, so each byte that isn't valid text maps to a reserved character. That lets
gzip's output be saved in a file, sent through a pipe and decompressed again.
"""

import codecs
import re

FIRST = 0x10FF00
"""The sign for the byte 0; it and the 255 behind it mean nothing to anybody else."""
SIGNS = re.compile(f"([{chr(FIRST)}-{chr(FIRST + 255)}]+)")


def _sign(problem: UnicodeError) -> tuple[str, int]:
    assert isinstance(problem, UnicodeDecodeError), problem
    odd = problem.object[problem.start : problem.end]
    return "".join(chr(FIRST + each) for each in odd), problem.end


codecs.register_error("octets", _sign)


def bytes_to_text(data: bytes) -> str:
    """Encode bytes as a string."""
    return data.decode("utf-8", "octets")


def text_to_bytes(text: str) -> bytes:
    """Return the bytes that a string represents."""
    parts = SIGNS.split(text)
    return b"".join(
        bytes(ord(sign) - FIRST for sign in part) if place % 2 else part.encode()
        for place, part in enumerate(parts)
    )
