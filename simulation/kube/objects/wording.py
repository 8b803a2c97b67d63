"""Field errors, and validators for names, labels, ports and addresses.

Messages and patterns follow k8s.io/apimachinery/pkg/util/validation and .../field/errors.go.
"""

import ipaddress
import json
import re
from collections.abc import Iterable
from typing import Any

from simulation.machines.quantities import parse_percent

Found = list[tuple[str, str]]
"""Path and text of each thing that is wrong."""

LABEL_MAX, SUBDOMAIN_MAX, PORT_MAX, PORT_NAME_MAX = 63, 253, 65_535, 15

LABEL = re.compile(r"(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?")
DNS_LABEL = re.compile(r"[a-z0-9]([-a-z0-9]*[a-z0-9])?")
DNS_1035 = re.compile(r"[a-z]([-a-z0-9]*[a-z0-9])?")
SUBDOMAIN = re.compile(r"[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*")
PERCENT = re.compile(r"[0-9]+%")
CONFIG_KEY = re.compile(r"[-._a-zA-Z0-9]+")

SUBDOMAIN_TEXT = (
    "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', "
    "and must start and end with an alphanumeric character (e.g. 'example.com', regex used for "
    "validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
)
DNS_LABEL_TEXT = (
    "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must "
    "start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for "
    "validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
)
DNS_1035_TEXT = (
    "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an "
    "alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', "
    "regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')"
)
LABEL_TEXT = (
    "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', "
    "and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or "
    "'12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
)
LABEL_KEY_TEXT = (
    "name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with "
    "an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for "
    "validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"
)
PERCENT_TEXT = (
    "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or "
    "'93%', regex used for validation is '[0-9]+%')"
)
CONFIG_KEY_TEXT = (
    "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  "
    "or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')"
)
UNDERSCORED = re.compile(r"_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?(\._?[a-z0-9]([-_a-z0-9]*[a-z0-9])?)*")
UNDERSCORED_TEXT = (
    "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or "
    "'.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for "
    "validation is '_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?(\\._?[a-z0-9]([-_a-z0-9]*[a-z0-9])?)*')"
)
HEADER_TEXT = (
    "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex "
    "used for validation is '[-A-Za-z0-9]+')"
)
ADDRESS_TEXT = "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"
EFFECTS = ("NoSchedule", "PreferNoSchedule", "NoExecute")
RESOURCE_TEXT = "must be a standard resource type or fully qualified"
NOT_NEGATIVE = "must be greater than or equal to 0"


class Structure(dict[str, Any]):
    """The fields of a Go struct. They print in declaration order, whereas map keys are sorted."""


def shown(value: Any) -> str:
    """Format a value for an error message: strings in quotes, structs as JSON."""
    if isinstance(value, dict):
        pairs = value.items() if isinstance(value, Structure) else sorted(value.items())
        return f"{{{','.join(f'{shown(key)}:{shown(each)}' for key, each in pairs)}}}"
    if isinstance(value, list | tuple):
        return f"[{','.join(map(shown, value))}]"
    return json.dumps(value, ensure_ascii=False)


def shown_selector(given: dict[str, Any]) -> Structure:
    """Return a label selector in the form that error messages print."""
    expressions = [
        Structure(
            key=each.get("key") or "",
            operator=each.get("operator") or "",
            **({"values": each["values"]} if each.get("values") else {}),
        )
        for each in given.get("matchExpressions") or ()
    ]
    found = Structure(matchLabels=given.get("matchLabels"), matchExpressions=expressions)
    return Structure({name: value for name, value in found.items() if value})


def bad(path: str, value: Any, text: str) -> tuple[str, str]:
    """Return "path: Invalid value: …"."""
    return path, f"{path}: Invalid value: {shown(value)}: {text}"


def required(path: str, text: str = "") -> tuple[str, str]:
    """Return "path: Required value"."""
    return path, f"{path}: Required value" + (f": {text}" if text else "")


def forbidden(path: str, text: str) -> tuple[str, str]:
    """Return "path: Forbidden: …"."""
    return path, f"{path}: Forbidden: {text}"


def duplicate(path: str, value: Any) -> tuple[str, str]:
    """Return "path: Duplicate value: …"."""
    return path, f"{path}: Duplicate value: {shown(value)}"


def not_found(path: str, value: Any) -> tuple[str, str]:
    """Return "path: Not found: …"."""
    return path, f"{path}: Not found: {shown(value)}"


def too_many(path: str, count: int, most: int) -> Found:
    """Return an error if a list has too many items."""
    text = f"{path}: Too many: {count}: must have at most {most} items"
    return [(path, text)] if count > most else []


def one_of(path: str, value: Any, allowed: Iterable[str]) -> Found:
    """Return an error if a value isn't one of the allowed values."""
    allowed = tuple(allowed)
    if value in allowed:
        return []
    listed = ", ".join(f'"{each}"' for each in allowed)
    return [(path, f"{path}: Unsupported value: {shown(value)}: supported values: {listed}")]


def not_negative(path: str, owner: dict[str, Any], *names: str) -> Found:
    """Return an error for each of the named fields that is negative."""
    return [
        bad(f"{path}.{name}", owner[name], NOT_NEGATIVE)
        for name in names
        if _is_number(owner.get(name)) and owner[name] < 0
    ]


def _is_number(value: Any) -> bool:
    return isinstance(value, int) and not isinstance(value, bool)


def port(path: str, value: Any) -> Found:
    """Return what is wrong with the number of a port."""
    if isinstance(value, int) and not 1 <= value <= PORT_MAX:
        return [bad(path, value, "must be between 1 and 65535, inclusive")]
    return []


def port_name(path: str, name: str) -> Found:
    """Return what is wrong with the name of a port."""
    found: Found = []
    if len(name) > PORT_NAME_MAX:
        found.append(bad(path, name, f"must be no more than {PORT_NAME_MAX} bytes"))
    if not re.fullmatch(r"[-a-z0-9]+", name):
        text = "must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)"
        found.append(bad(path, name, text))
    if not re.search(r"[a-z]", name):
        found.append(bad(path, name, "must contain at least one letter (a-z)"))
    if "--" in name:
        found.append(bad(path, name, "must not contain consecutive hyphens"))
    if name[:1] == "-" or name[-1:] == "-":
        found.append(bad(path, name, "must not begin or end with a hyphen"))
    return found


def port_or_name(path: str, value: Any) -> Found:
    """Validate a port that is given by number or by name."""
    return port_name(path, value) if isinstance(value, str) else port(path, value)


def _formed(path: str, name: str, most: int, form: re.Pattern[str], text: str) -> Found:
    """Return what is wrong with a name that has to have a form, and may be only so long."""
    found: Found = []
    if len(name) > most:
        found.append(bad(path, name, f"must be no more than {most} bytes"))
    if not form.fullmatch(name):
        found.append(bad(path, name, text))
    return found


def dns_label(path: str, name: str) -> Found:
    """Return what is wrong with a name that has to be a DNS label."""
    text = "must not contain dots" if SUBDOMAIN.fullmatch(name) else DNS_LABEL_TEXT
    return _formed(path, name, LABEL_MAX, DNS_LABEL, text)


def dns_1035(path: str, name: str) -> Found:
    """Return what is wrong with the name of a Service."""
    return _formed(path, name, LABEL_MAX, DNS_1035, DNS_1035_TEXT)


def subdomain(path: str, name: str) -> Found:
    """Return what is wrong with a name that has to be a DNS subdomain."""
    return _formed(path, name, SUBDOMAIN_MAX, SUBDOMAIN, SUBDOMAIN_TEXT)


def config_key(path: str, key: str) -> Found:
    """Return what is wrong with a key of a ConfigMap or a Secret."""
    found = _formed(path, key, SUBDOMAIN_MAX, CONFIG_KEY, CONFIG_KEY_TEXT)
    if key in (".", ".."):
        found.append(bad(path, key, f"must not be '{key}'"))
    elif key.startswith(".."):
        found.append(bad(path, key, "must not start with '..'"))
    return found


def http_header(path: str, name: str) -> Found:
    """Return what is wrong with the name of an HTTP header."""
    return [] if re.fullmatch(r"[-A-Za-z0-9]+", name) else [bad(path, name, HEADER_TEXT)]


def is_address(text: str) -> bool:
    """Return whether Go parses a string as an IP address. It rejects zones, as in fe80::1%eth0."""
    try:
        ipaddress.ip_address(text)
    except ValueError:
        return False
    return "%" not in text


def address(path: str, text: str) -> Found:
    """Return what is wrong with an IP address."""
    return [] if is_address(text) else [bad(path, text, ADDRESS_TEXT)]


def underscored(path: str, name: str) -> Found:
    """Return what is wrong with a DNS subdomain that may have underscores."""
    return _formed(path, name, SUBDOMAIN_MAX, UNDERSCORED, UNDERSCORED_TEXT)


def label_key(path: str, key: str) -> Found:
    """Return what is wrong with the key of a label or an annotation."""
    prefix, slash, name = key.rpartition("/")
    found: Found = []
    if "/" in prefix:
        text = (
            "a qualified name must consist of alphanumeric characters, '-', '_' or '.', and must "
            "start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or "
            "'123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]') "
            "with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')"
        )
        return [bad(path, key, text)]
    if slash and not prefix:
        found.append(bad(path, key, "prefix part must be non-empty"))
    elif slash and not SUBDOMAIN.fullmatch(prefix):
        found.append(bad(path, key, f"prefix part {SUBDOMAIN_TEXT}"))
    elif len(prefix) > SUBDOMAIN_MAX:
        found.append(bad(path, key, f"prefix part must be no more than {SUBDOMAIN_MAX} bytes"))
    if not name:
        found.append(bad(path, key, "name part must be non-empty"))
    elif len(name) > LABEL_MAX:
        found.append(bad(path, key, f"name part must be no more than {LABEL_MAX} bytes"))
    if not (name and LABEL.fullmatch(name)):
        found.append(bad(path, key, LABEL_KEY_TEXT))
    return found


def label_value(path: str, value: str) -> Found:
    """Return what is wrong with the value of a label."""
    found: Found = []
    if len(value) > LABEL_MAX:
        found.append(bad(path, value, f"must be no more than {LABEL_MAX} bytes"))
    if not LABEL.fullmatch(value):
        found.append(bad(path, value, LABEL_TEXT))
    return found


def labels(path: str, given: dict[str, Any]) -> Found:
    """Return what is wrong with labels."""
    found: Found = []
    for key, value in given.items():
        found += label_key(path, key)
        found += label_value(path, str(value if value is not None else ""))
    return found


def selector(path: str, given: dict[str, Any]) -> Found:
    """Return what is wrong with a label selector."""
    found = labels(f"{path}.matchLabels", given.get("matchLabels") or {})
    for number, each in enumerate(given.get("matchExpressions") or ()):
        where = f"{path}.matchExpressions[{number}]"
        operator, values = each.get("operator"), each.get("values")
        if operator in ("In", "NotIn"):
            if not values:
                text = "must be specified when `operator` is 'In' or 'NotIn'"
                found.append(required(f"{where}.values", text))
        elif operator in ("Exists", "DoesNotExist"):
            if values:
                text = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"
                found.append(forbidden(f"{where}.values", text))
        else:
            text = "not a valid selector operator"
            found.append(bad(f"{where}.operator", operator or "", text))
        found += label_key(f"{where}.key", str(each.get("key") or ""))
        for place, value in enumerate(values or ()):
            found += label_value(f"{where}.values[{place}]", str(value or ""))
    return found


def selects(given: dict[str, Any], of: dict[str, Any]) -> bool:
    """Return whether a label selector matches a set of labels."""
    for key, value in (given.get("matchLabels") or {}).items():
        if str(of.get(key)) != str(value) or key not in of:
            return False
    for each in given.get("matchExpressions") or ():
        key, values = each.get("key"), [str(one) for one in each.get("values") or ()]
        there = key in of
        right = {
            "In": there and str(of.get(key)) in values,
            "NotIn": not there or str(of.get(key)) not in values,
            "Exists": there,
            "DoesNotExist": not there,
        }
        if not right.get(each.get("operator"), True):
            return False
    return True


def toleration(path: str, each: dict[str, Any]) -> Found:
    """Return what is wrong with a toleration."""
    key, value = each.get("key") or "", each.get("value") or ""
    operator, effect = each.get("operator") or "Equal", each.get("effect") or ""
    found = label_key(f"{path}.key", key) if key else []
    if not key and operator != "Exists":
        text = 'operator must be Exists when `key` is empty, which means "match all values and all keys"'
        found.append(bad(f"{path}.operator", each.get("operator") or "", text))
    if each.get("tolerationSeconds") is not None and effect != "NoExecute":
        text = "effect must be 'NoExecute' when `tolerationSeconds` is set"
        found.append(bad(f"{path}.effect", effect, text))
    if operator == "Equal":
        found += label_value(f"{path}.operator", value)
    elif operator == "Exists" and value:
        text = "value must be empty when `operator` is 'Exists'"
        found.append(bad(f"{path}.operator", value, text))
    elif operator != "Exists":
        found += one_of(f"{path}.operator", operator, ("Equal", "Exists"))
    return found + (one_of(f"{path}.effect", effect, EFFECTS) if effect else [])


def amount_or_percent(path: str, value: Any) -> Found:
    """Validate an integer or a percentage such as 25%."""
    if isinstance(value, str) and not PERCENT.fullmatch(value):
        return [bad(path, value, PERCENT_TEXT)]
    if isinstance(value, int) and value < 0:
        return [bad(path, value, NOT_NEGATIVE)]
    return []


def at_most_all(path: str, value: Any) -> Found:
    """Return an error if a percentage exceeds 100%."""
    if isinstance(value, str) and PERCENT.fullmatch(value) and parse_percent(value) > 100:
        return [bad(path, value, "must not be greater than 100%")]
    return []
