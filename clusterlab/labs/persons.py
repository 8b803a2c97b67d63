"""A visitor's identity: a cookie, and a code that takes it to another device."""

import re
import secrets

from django.conf import settings
from django.http import HttpRequest, HttpResponse

from clusterlab.labs import hangul, limits
from clusterlab.labs.models import OwnedLab, Person, digest
from clusterlab.runtime import keys
from clusterlab.runtime.models import Link

COOKIE = "person"
TOKEN = re.compile(r"[A-Za-z0-9_-]{32}")
"""The format that Person.new generates."""
AGE_S = 365 * 24 * 3_600
ALPHABET = "23456789ABCDEFGHJKMNPQRSTUVWXYZ"
"""Without 0, O, 1, I and L, which are read as each other."""
CODE_LENGTH = 8
TYPED = dict(
    zip(
        "ㅁㅠㅊㅇㄷㄹㅎㅗㅑㅓㅏㅣㅡㅜㅐㅔㅂㄱㄴㅅㅕㅍㅈㅌㅛㅋ",
        "ABCDEFGHIJKLMNOPQRSTUVWXYZ",
        strict=True,
    )
)
"""What a Korean keyboard types in place of Latin letters."""
DOUBLED = {"ㅃ": "Q", "ㅉ": "W", "ㄸ": "E", "ㄲ": "R", "ㅆ": "T", "ㅒ": "O", "ㅖ": "P"}


def person_of(request: HttpRequest) -> Person | None:
    """Return the person behind a request; None if nothing is stored of them."""
    return Person.of(request.COOKIES.get(COOKIE, ""))


def met(request: HttpRequest) -> tuple[Person, str]:
    """Return the person behind a request, created if need be, and their token."""
    token = request.COOKIES.get(COOKIE, "")
    if not TOKEN.fullmatch(token):
        return Person.new()
    # Cookies ignore the port, so an unknown token may belong to another site on this machine.
    # Replacing it would lose the learner's progress there.
    return Person.objects.get_or_create(token=digest(token))[0], token


def remember(response: HttpResponse, token: str) -> HttpResponse:
    """Store the person's token in the browser."""
    response.set_cookie(
        COOKIE, token, AGE_S, httponly=True, samesite="Lax", secure=settings.BEHIND_TLS
    )
    return response


def own(person: Person, link: Link) -> None:
    """Remember whose lab this is."""
    OwnedLab.objects.create(person=person, link=link)


# --- to another device


def written(text: str) -> str:
    """Return a code as it was meant: small letters, spaces and a Korean keyboard change nothing."""
    keys_of = {**TYPED, **DOUBLED}
    return "".join(
        keys_of.get(each, each.upper())
        for each in hangul.letters(text)
        if not each.isspace() and each != "-"
    )


def code_for(token: str) -> str:
    """Return a code that brings a person to another device, once, within a quarter of an hour."""
    code = "".join(secrets.choice(ALPHABET) for _ in range(CODE_LENGTH))
    keys.connection().set(keys.transfer(code), token, ex=limits.CODE_LASTS_S)
    return code


def token_for(code: str) -> str:
    """Return the token that a code stands for, empty if there is none; the code is used up."""
    meant = written(code)
    if len(meant) != CODE_LENGTH:
        return ""
    found = keys.connection().getdel(keys.transfer(meant))
    return found.decode() if found else ""
