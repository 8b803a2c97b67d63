"""Limits for accounts. Use them as `limits.NAME`, so that tests can lower them."""

LOGINS_PER_HOUR = 60
"""Wrong passwords per address and hour, and separately, requests for a password reset. Enough for a school's
instructors, and far too few for guessing."""

CODES_PER_HOUR = 120
"""Wrong transfer codes per address and hour. Enough for a class that mistypes, and far too few to guess one of 31^8."""

CODE_LASTS_S = 900
"""How long a transfer code is valid. Long enough to fetch the other device."""

PERSONS_AT_ONCE_MAX = 500
"""Expired learners deleted per batch, so that cleanup doesn't block the database."""
