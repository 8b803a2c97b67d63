"""Join codes and generated nicknames."""

import secrets

from django.db.models import Q

from clusterlab import chance
from clusterlab.accounts.visitors import CODE_ALPHABET, normalize_code
from clusterlab.classroom.models import Classroom, Member

CODE_LENGTH = 6
COLOURS = {
    "blue": "파란",
    "gold": "금빛",
    "green": "초록",
    "grey": "회색",
    "red": "빨간",
    "white": "하얀",
}
ANIMALS = {
    "badger": "오소리",
    "crane": "두루미",
    "deer": "사슴",
    "finch": "방울새",
    "fox": "여우",
    "hare": "토끼",
    "heron": "왜가리",
    "lynx": "스라소니",
    "magpie": "까치",
    "newt": "도롱뇽",
    "otter": "수달",
    "seal": "물범",
    "squirrel": "다람쥐",
    "tern": "제비갈매기",
}


def new_code() -> str:
    """Return a code that no class has or had."""
    while True:
        code = "".join(secrets.choice(CODE_ALPHABET) for _ in range(CODE_LENGTH))
        if not Classroom.objects.filter(Q(code=code) | Q(ended_code=code)).exists():
            return code


def parse_code(typed: str) -> str:
    """Return the join code that was typed, or "" if it's malformed. Case and a Korean keyboard layout don't
    matter.
    """
    code = normalize_code(typed[:40])
    return code if len(code) == CODE_LENGTH and code.isascii() else ""


def find_open_class(typed: str) -> Classroom | None:
    """Return the open class that has this join code."""
    return Classroom.objects.filter(code=parse_code(typed) or None).first()


def has_ended(typed: str) -> bool:
    """Return whether this join code belonged to a class that has ended."""
    return Classroom.objects.filter(ended_code=parse_code(typed) or None).exists()


def new_nickname(room: Classroom, language: str) -> str:
    """Return a nickname that isn't taken in this class."""
    taken = set(Member.objects.filter(room=room, removed=False).values_list("name", flat=True))
    names = [
        f"{COLOURS[colour]} {ANIMALS[animal]}" if language == "ko" else f"{colour} {animal}"
        for colour in COLOURS
        for animal in ANIMALS
    ]
    free = [name for name in names if name not in taken]
    if free:
        return chance.source.choice(free)
    return f"{chance.source.choice(names)} {len(taken) + 1}"


def unique_name(room: Classroom, name: str, member: Member | None = None) -> str:
    """Shorten a roster name to fit, and number it if someone other than `member` has it in this class."""
    others = room.members.filter(removed=False).exclude(pk=member.pk if member else None)
    taken = set(others.values_list("name", flat=True))
    length = Member._meta.get_field("name").max_length
    suffixes = ("", *(f" ({number})" for number in range(2, len(taken) + 2)))
    names = (name[: length - len(suffix)].rstrip() + suffix for suffix in suffixes)
    return next(each for each in names if each not in taken)
