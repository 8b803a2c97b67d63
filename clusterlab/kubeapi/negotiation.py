"""Content negotiation."""

import re


def accepted_kind(accept: str) -> str:
    """Return the kind that an Accept header asks for with `as=`, or "" for the plain response."""
    found = re.search(r"as=(\w+)", accept)
    return found[1] if found else ""
