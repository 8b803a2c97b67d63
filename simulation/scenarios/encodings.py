"""Turns a file's bytes into text, for rosters, scripts, content and uploads alike."""

import codecs
import re
import sys
from io import TextIOWrapper

from charset_normalizer import CharsetMatch, from_bytes

from simulation.scenarios.limits import ENCODING_CHAOS_MAX

ENCODINGS = ["utf_8", "utf_16", "cp1252", "euc_kr", "cp949", "utf_16_le", "utf_16_be"]
"""What editors and spreadsheets save. The earlier one wins a tie, as between it’s and it뭩. With "ascii" in
the list, the library would stop at CP949 without rating Windows-1252."""
CHUNK_BYTES = 512
"""Every chunk of this size is rated, because a single name can be all that isn't ASCII."""
KOREAN = re.compile("[가-힣](?![A-Za-z])|[·×\u2010-\u318f\uff00-\uffef]")
"""A syllable that ends a word, or a symbol. In EUC-KR, the everyday part of CP949, these outrank the library's
rating, which prefers URLÀ» to URL을."""


class UnsupportedEncoding(ValueError):
    """A file's encoding is unknown. `line` is the first one that isn't UTF-8 text."""

    def __init__(self, line: int, file: str = "") -> None:
        super().__init__(
            "the file's encoding is not UTF-8, and can't be identified. Save it as UTF-8 and try again."
        )
        self.line, self.file = line, file


def escape_unencodable_output() -> None:
    """Print escape codes for characters that the terminal can't encode, instead of raising an error."""
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):
            stream.reconfigure(errors="backslashreplace")


def decode_text(content: bytes) -> str:
    """Return a file's text, without a byte order mark. Raise UnsupportedEncoding if its encoding is unknown."""
    matches = from_bytes(
        content,
        cp_isolation=ENCODINGS,
        chunk_size=CHUNK_BYTES,
        steps=len(content) // CHUNK_BYTES + 1,
        # UTF-8 has to stay in the running however odd its text is.
        threshold=float("inf"),
        # Neither the language of a manifest's keys nor a charset= in its values says how it was saved.
        language_threshold=1.0,
        preemptive_behaviour=False,
    )
    best = min(filter(_is_plausible, matches), key=_rank, default=None)
    if best is None:
        readable = re.split("[\0\ufffd]", content.decode(errors="replace"), maxsplit=1)[0]
        raise UnsupportedEncoding(readable.count("\n") + 1)
    return str(best)


def _is_certain(match: CharsetMatch) -> bool:
    return match.bom or (match.encoding == "utf_8" and 0 not in match.raw)


def _is_plausible(match: CharsetMatch) -> bool:
    if match.raw.startswith((codecs.BOM_UTF8, codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return match.bom
    # Almost any bytes are Chinese characters in UTF-16.
    if match.encoding.startswith("utf_16") and "Basic Latin" not in match.alphabets:
        return False
    return _is_certain(match) or match.chaos <= ENCODING_CHAOS_MAX


def _rank(match: CharsetMatch) -> tuple[bool, bool, float, int]:
    is_korean = "euc_kr" in match.could_be_from_charset and KOREAN.search(str(match))
    order = min(map(ENCODINGS.index, match.could_be_from_charset))
    return not _is_certain(match), not is_korean, match.chaos, order
