"""Logging setup that keeps secrets out of every log.

Secrets are removed from the record rather than in a formatter, because Django, Celery and Daphne each add handlers
of their own. A secret is recognized by its place in a URL or, since an error can quote one anywhere, by its shape.
"""

import logging
import logging.config
import os
import re
import sys
import threading
import traceback
from functools import cache
from types import TracebackType
from typing import Any

from django.conf import settings

REDACTED = "[redacted]"
LITERAL_CHARACTERS_MIN = 8
"""Removing a shorter password wherever it appears would garble ordinary words."""

AFTER_PREFIX = re.compile(
    r"""
    (   /(?:signin|enroll|join|teach/invite|teach/reset/[\w-]+)/+   # Links that give access
    |   /k/\w+\.                                                    # A kubeconfig's key over plain HTTP
    |   [?&][\w.-]+=                                                # Any query parameter
    |   \bBearer[ ]
    )   [^\s/&"'<>)]+
    """,
    re.VERBOSE | re.IGNORECASE,
)
URL_PASSWORD = re.compile(r"(://[^\s:/@]*:)[^\s/]+(?=@)")
LONG_WORD = re.compile(r"[A-Za-z0-9_-]{24,}")
"""The shortest random secret, a link's, has 24 characters. IDs of labs, classes and attempts are shorter."""
IDENTIFIER = re.compile(r"[a-z0-9_-]+|[A-Z0-9_]+|(?:[A-Z]{1,5}+[a-z]{3,}+|_)+")
LOWERCASE_TOKEN = re.compile(r"[a-z0-9]{32}")
"""Session keys, and the tokens in reset and setup links."""


def redact(text: str) -> str:
    """Return text without the secrets in it."""
    for secret in _configured_secrets():
        text = text.replace(secret, REDACTED)
    for pattern in (URL_PASSWORD, AFTER_PREFIX):
        text = pattern.sub(rf"\1{REDACTED}", text)
    return LONG_WORD.sub(_redact_if_random, text)


def _redact_if_random(word: re.Match[str]) -> str:
    is_name = IDENTIFIER.fullmatch(word[0]) and not LOWERCASE_TOKEN.search(word[0])
    return word[0] if is_name else REDACTED


@cache
def _configured_secrets() -> list[str]:
    values = (
        settings.SECRET_KEY,
        settings.MAIL_SERVER["password"],
        settings.METRICS_TOKEN,
        settings.DATABASES["default"].get("PASSWORD"),
        os.environ.get("PGPASSWORD"),
    )
    return [each for each in values if each and len(each) >= LITERAL_CHARACTERS_MIN]


class RedactedRecord(logging.LogRecord):
    """A log record without secrets in its message or its traceback."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if self.name in (
            "django.security.DisallowedHost",
            "django.security.TooManyFieldsSent",
            "django.security.TooManyFilesSent",
        ):
            # These are the sender's mistakes, and scanners send many unknown hostnames, so each gets one line.
            self.exc_info = None
        if self.exc_info:
            # A formatter uses this text instead of formatting the exception itself.
            self.exc_text = redact("".join(traceback.format_exception(*self.exc_info))).rstrip()

    def getMessage(self) -> str:
        """Return the message with its arguments filled in."""
        return redact(super().getMessage())


def configure(config: dict[str, Any]) -> None:
    """Set up logging. Django calls this in every process, as LOGGING_CONFIG."""
    logging.config.dictConfig(config)
    logging.setLogRecordFactory(RedactedRecord)
    if sys.excepthook is sys.__excepthook__:
        sys.excepthook = _print_uncaught
    if threading.excepthook is threading.__excepthook__:
        threading.excepthook = _print_uncaught_in_thread
    if access := sys.modules.get("daphne.access"):
        _redact_access_log(access.AccessLogGenerator)


def _print_uncaught(
    kind: type[BaseException], error: BaseException | None, frames: TracebackType | None
) -> None:
    sys.stderr.write(redact("".join(traceback.format_exception(kind, error, frames))))


def _print_uncaught_in_thread(args: threading.ExceptHookArgs) -> None:
    if args.exc_type is not SystemExit:
        sys.stderr.write(f"Exception in thread {threading.current_thread().name}:\n")
        _print_uncaught(args.exc_type, args.exc_value, args.exc_traceback)


@cache
def _redact_access_log(generator: Any) -> None:
    """Daphne's access log, which is off unless an operator turns it on, bypasses `logging`."""
    write_entry = generator.write_entry

    def write_redacted(self: object, *, request: str, **fields: object) -> None:
        write_entry(self, request=redact(request), **fields)

    generator.write_entry = write_redacted
