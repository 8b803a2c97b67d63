"""Parser for ingress-nginx annotation values.

An invalid value is ignored and the default applies. Follows internal/ingress/annotations/parser in
ingress-nginx.
"""

import re
from collections.abc import Mapping
from ipaddress import ip_address, ip_network

PREFIX = "nginx.ingress.kubernetes.io/"
TRUE, FALSE = ("1", "t", "T", "TRUE", "true", "True"), ("0", "f", "F", "FALSE", "false", "False")
"""What Go reads as a truth value (strconv.ParseBool)."""
INTEGER_PATTERN = re.compile(r"[0-9]{1,9}")
ERROR_STATUSES = range(400, 600)
"""Of HTTP, those that tell of failures."""


class Annotations:
    """The annotations that an Ingress has for ingress-nginx, by their short names."""

    def __init__(self, given: Mapping[str, str]) -> None:
        self.given = {
            name.removeprefix(PREFIX): value
            for name, value in given.items()
            if name.startswith(PREFIX) and value.strip()
        }

    def text(self, *names: str) -> str:
        """Return the first of several names that is given, or an empty text."""
        return next((self.given[name].strip() for name in names if name in self.given), "")

    def flag(self, name: str, default: bool = False) -> bool:
        """Return a truth value."""
        text = self.text(name)
        return text in TRUE if text in (*TRUE, *FALSE) else default

    def number(self, name: str, default: int = 0) -> int:
        """Return a whole number."""
        text = self.text(name)
        return int(text) if INTEGER_PATTERN.fullmatch(text) else default

    def listed(self, name: str, form: re.Pattern[str], default: str) -> str:
        """Return a list of names; the default if it has not the form of one."""
        text = self.text(name)
        return text if form.fullmatch(text) else default

    def networks(self, *names: str) -> tuple[str, ...]:
        """Return the networks of a list; one that is none makes the whole list void."""
        parts = tuple(part.strip() for part in self.text(*names).split(",") if part.strip())
        return parts if all(map(is_network, parts)) else ()


def is_network(text: str) -> bool:
    """Tell whether a text is an address or a network."""
    try:
        ip_network(text, strict=False)
    except ValueError:
        return False
    return True


def is_in_networks(address: str, networks: tuple[str, ...]) -> bool:
    """Return whether an IP address is in any of the networks."""
    try:
        place = ip_address(address)
    except ValueError:
        return False
    return any(place in ip_network(each, strict=False) for each in networks)
