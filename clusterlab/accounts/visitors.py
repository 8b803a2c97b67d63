"""Visitor identity: a cookie, and a transfer code that copies it to another device."""

import re
import secrets

from django.conf import settings
from django.dispatch import Signal
from django.http import HttpRequest, HttpResponse

from clusterlab.accounts import hangul, limits
from clusterlab.accounts.models import OwnedLab, Person, hash_token
from clusterlab.runtime import keys
from clusterlab.runtime.models import Link

COOKIE = "person"
SESSION_PREFIX = "shared."
"""Marks a token whose cookie ends with the browser session, whichever view sets it again."""
TOKEN = re.compile(rf"(?:{re.escape(SESSION_PREFIX)})?[A-Za-z0-9_-]{{32}}")
"""The format that Person.new generates."""
COOKIE_MAX_AGE_S = 365 * 24 * 3_600
CODE_ALPHABET = "23456789ABCDEFGHJKMNPQRSTUVWXYZ"
"""Excludes 0, O, 1, I and L, which are easy to confuse."""
CODE_LENGTH = 8
HANGUL_TO_LATIN = dict(
    zip(
        "ㅁㅠㅊㅇㄷㄹㅎㅗㅑㅓㅏㅣㅡㅜㅐㅔㅂㄱㄴㅅㅕㅍㅈㅌㅛㅋ",
        "ABCDEFGHIJKLMNOPQRSTUVWXYZ",
        strict=True,
    )
)
"""The Latin letter on each key of a Korean keyboard."""
DOUBLED = {"ㅃ": "Q", "ㅉ": "W", "ㄸ": "E", "ㄲ": "R", "ㅆ": "T", "ㅒ": "O", "ㅖ": "P"}

signing_out = Signal()
"""Sent with `token` when a browser gives up its cookie."""
token_copied = Signal()
"""Sent with `person`, `token` and `copy` when a new token should open everything that an existing one does."""


def get_person(request: HttpRequest) -> Person | None:
    """Return the person who made a request, or None if they're unknown."""
    token = request.COOKIES.get(COOKIE, "")
    # Several parts of a page ask. Other requests may change who the token belongs to.
    known: dict[str, Person | None] = vars(request).setdefault("_people", {})
    if request.method != "GET" or known.get(token) is None:
        known[token] = Person.of(token)
    return known[token]


def get_or_create_person(request: HttpRequest) -> tuple[Person, str]:
    """Return the person who made a request and their token, creating the person if necessary."""
    token = request.COOKIES.get(COOKIE, "")
    if not TOKEN.fullmatch(token):
        return Person.new()
    # Cookies ignore the port, so an unknown token may belong to another site on this machine.
    # Replacing it would lose the learner's progress there.
    return Person.of(token) or Person.objects.get_or_create(token=hash_token(token))[0], token


def set_person_cookie(response: HttpResponse, token: str) -> HttpResponse:
    """Store the person's token in the browser."""
    max_age = None if token.startswith(SESSION_PREFIX) else COOKIE_MAX_AGE_S
    response.set_cookie(
        COOKIE, token, max_age, httponly=True, samesite="Lax", secure=settings.BEHIND_TLS
    )
    return response


def ends_with_browser(request: HttpRequest) -> bool:
    """Return whether the visitor signed in without asking to stay signed in."""
    return bool(request.COOKIES.get(COOKIE, "").startswith(SESSION_PREFIX))


def for_another_browser(token: str, stays: bool) -> str:
    """Return a token with the same access. A student's ends with the browser, unless it `stays`.

    A guest's always lasts, because nothing else leads back to their progress.
    """
    person = Person.of(token)
    if person is None:
        return token
    stays = stays or not person.enrollments.exists()
    if stays != token.startswith(SESSION_PREFIX):
        return token
    copy = person.add_browser("" if stays else SESSION_PREFIX)
    token_copied.send(Person, person=person, token=token, copy=copy)
    return copy


def record_owner(person: Person, link: Link) -> None:
    """Record that a person owns a lab."""
    OwnedLab.objects.create(person=person, link=link)


# --- to another device


def normalize_code(text: str) -> str:
    """Normalize a typed code, so that case, spaces, hyphens and a Korean keyboard layout don't matter."""
    keys_of = {**HANGUL_TO_LATIN, **DOUBLED}
    return "".join(
        keys_of.get(each, each.upper())
        for each in hangul.decompose(text)
        if not each.isspace() and each != "-"
    )


def create_transfer_code(token: str) -> str:
    """Return a single-use code that transfers a person to another device. It expires after 15 minutes."""
    code = "".join(secrets.choice(CODE_ALPHABET) for _ in range(CODE_LENGTH))
    keys.connection().set(keys.transfer_code(code), token, ex=limits.CODE_LASTS_S)
    return code


def redeem_transfer_code(code: str) -> str:
    """Consume a transfer code and return its token, or "" if the code is unknown."""
    meant = normalize_code(code)
    if len(meant) != CODE_LENGTH:
        return ""
    found = keys.connection().getdel(keys.transfer_code(meant))
    return found.decode() if found else ""
