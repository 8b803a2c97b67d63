"""Hangul decomposition. It recovers the keystrokes that a Korean keyboard composed into syllables."""

import unicodedata

FIRST = "ㄱㄲㄴㄷㄸㄹㅁㅂㅃㅅㅆㅇㅈㅉㅊㅋㅌㅍㅎ"
MIDDLE = "ㅏㅐㅑㅒㅓㅔㅕㅖㅗㅘㅙㅚㅛㅜㅝㅞㅟㅠㅡㅢㅣ"
LAST = ["", *"ㄱㄲㄳㄴㄵㄶㄷㄹㄺㄻㄼㄽㄾㄿㅀㅁㅂㅄㅅㅆㅇㅈㅊㅋㅌㅍㅎ"]
"""The letters of a syllable at their three places, in Unicode's order."""
JOINED = {
    "ㅘ": "ㅗㅏ", "ㅙ": "ㅗㅐ", "ㅚ": "ㅗㅣ", "ㅝ": "ㅜㅓ", "ㅞ": "ㅜㅔ", "ㅟ": "ㅜㅣ", "ㅢ": "ㅡㅣ",
    "ㄳ": "ㄱㅅ", "ㄵ": "ㄴㅈ", "ㄶ": "ㄴㅎ", "ㄺ": "ㄹㄱ", "ㄻ": "ㄹㅁ", "ㄼ": "ㄹㅂ", "ㄽ": "ㄹㅅ",
    "ㄾ": "ㄹㅌ", "ㄿ": "ㄹㅍ", "ㅀ": "ㄹㅎ", "ㅄ": "ㅂㅅ",
}  # fmt: skip
"""Letters that take two keys."""
SYLLABLES_BEGIN, SYLLABLES_END = ord("가"), ord("힣")


def decompose(text: str) -> str:
    """Return the text with one jamo for each key that was pressed."""
    # Some systems send syllables as parts that only look joined.
    whole = unicodedata.normalize("NFC", text)
    return "".join(JOINED.get(letter, letter) for each in whole for letter in _apart(each))


def _apart(character: str) -> str:
    if not SYLLABLES_BEGIN <= ord(character) <= SYLLABLES_END:
        return character
    rest, last = divmod(ord(character) - SYLLABLES_BEGIN, len(LAST))
    first, middle = divmod(rest, len(MIDDLE))
    return FIRST[first] + MIDDLE[middle] + LAST[last]
