"""IP addresses and URLs, with the same results whichever Python runs the lab."""

import re
from ipaddress import IPv4Address, IPv4Network, IPv6Address
from urllib.parse import SplitResult, urlsplit

PROTOCOL_ASSIGNMENTS = IPv4Network("192.0.0.0/24")
"""Python 3.11.10 and 3.12.4 changed which of these addresses are global."""
LEADING_CONTROLS = "".join(map(chr, range(0x21)))
BRACKETED_HOST = re.compile(r"(?:[^\[\]]*@)?\[([^\[\]]*)\](?::[^\[\]]*)?")


def is_global(address: IPv4Address) -> bool:
    """Return whether an address is on the internet."""
    return address.is_global and address not in PROTOCOL_ASSIGNMENTS


def split_url(text: str) -> SplitResult:
    """Split a URL, or raise ValueError. `urlsplit` only strips it and checks its brackets in newer Pythons."""
    parts = urlsplit(text.lstrip(LEADING_CONTROLS))
    if "[" in parts.netloc:
        match = BRACKETED_HOST.fullmatch(parts.netloc)
        IPv6Address(match[1] if match else "")
    return parts
