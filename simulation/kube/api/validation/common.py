"""Small checks that the validators of several kinds share."""

import re
from collections.abc import Callable, Hashable, Iterable, Iterator
from typing import Any

from simulation.kernel.records import Json
from simulation.kube.objects.field_errors import (
    ErrorList,
    invalid_value,
    required,
    validate_dns_label,
    validate_dns_subdomain,
    validate_enum,
)

Check = Callable[[str, Any], ErrorList]

URL_PATH = r"[A-Za-z0-9/\-._~%!$&'()*+,;=:]+"


def child_path(path: str, field: str) -> str:
    """Return the path of a field. The object itself has an empty path."""
    return f"{path}.{field}" if path else field


def items(path: str, owner: Json, field: str) -> Iterator[tuple[str, Any]]:
    """Yield the path and value of each item in a list field."""
    for index, item in enumerate(owner.get(field) or ()):
        yield f"{child_path(path, field)}[{index}]", item


def check_items(path: str, owner: Json, field: str, check: Check) -> ErrorList:
    """Check each item in a list field."""
    return [error for where, item in items(path, owner, field) for error in check(where, item)]


def check_optional(path: str, owner: Json, field: str, check: Check) -> ErrorList:
    """Check a field if it's present, even if it's empty."""
    return check(child_path(path, field), owner[field]) if field in owner else []


def check_nonempty(path: str, owner: Json, field: str, check: Check) -> ErrorList:
    """Check a field unless it's missing or empty."""
    return check(child_path(path, field), owner[field]) if owner.get(field) else []


def check_required(path: str, owner: Json, field: str, check: Check) -> ErrorList:
    """Check a field that must not be missing or empty."""
    return require(path, owner, field) or check(child_path(path, field), owner[field])


def require(path: str, owner: Json, *fields: str) -> ErrorList:
    """Return an error for each field that is missing or empty."""
    return [required(child_path(path, field)) for field in fields if not owner.get(field)]


def one_of(*allowed: str) -> Check:
    """Return a check for an enum."""
    return lambda path, value: validate_enum(path, value, allowed)


def find_duplicates[T: Hashable](values: Iterable[T]) -> Iterator[tuple[int, T]]:
    """Yield the index and value of each item that equals an earlier one."""
    seen: set[T] = set()
    for index, value in enumerate(values):
        if value in seen:
            yield index, value
        seen.add(value)


def validate_max_bytes(path: str, text: str, limit: int) -> ErrorList:
    """Return an error if a string is too long."""
    message = f"{path}: Too long: may not be more than {limit} bytes"
    return [(path, message)] if len(text.encode()) > limit else []


def validate_path_segment(path: str, name: str) -> ErrorList:
    """Validate a name that only has to work as one segment of a URL."""
    if name in (".", ".."):
        return [invalid_value(path, name, f"may not be '{name}'")]
    return [invalid_value(path, name, f"may not contain '{each}'") for each in "/%" if each in name]


def validate_no_backsteps(path: str, file: str) -> ErrorList:
    """Return an error if a file path refers to a parent folder."""
    return [invalid_value(path, file, "must not contain '..'")] if ".." in file.split("/") else []


def validate_descending_path(path: str, file: str) -> ErrorList:
    """Validate a file path that has to stay inside a folder."""
    errors = [invalid_value(path, file, "must be a relative path")] if file.startswith("/") else []
    return errors + validate_no_backsteps(path, file)


def validate_domain(path: str, name: str) -> ErrorList:
    """Validate a fully qualified domain name."""
    if errors := validate_dns_subdomain(path, name):
        return errors
    if "." not in name:
        text = "should be a domain with at least two segments separated by dots"
        return [invalid_value(path, name, text)]
    return [error for label in name.split(".") for error in validate_dns_label(path, label)]


def validate_prefixed_path(path: str, name: str) -> ErrorList:
    """Validate a name such as example.com/controller."""
    if not name:
        return [required(path)]
    domain, _, rest = name.partition("/")
    if not domain or not rest:
        return [invalid_value(path, name, 'must be a domain-prefixed path (such as "acme.io/foo")')]
    errors = validate_dns_subdomain(path, domain)
    if not re.fullmatch(URL_PATH, rest):
        text = f"Invalid path (regex used for validation is '{URL_PATH}')"
        errors.append(invalid_value(path, rest, text))
    return errors
