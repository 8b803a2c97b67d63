"""EndpointSlice and Endpoints validation."""

import re
from ipaddress import ip_address, ip_network
from typing import Any

from simulation.kube.objects.wording import (
    ADDRESS_TEXT,
    Found,
    bad,
    dns_label,
    duplicate,
    is_address,
    label_key,
    label_value,
    one_of,
    port,
    required,
    subdomain,
)

Json = dict[str, Any]

ADDRESS_TYPES = ("FQDN", "IPv4", "IPv6")
PROTOCOLS = ("SCTP", "TCP", "UDP")
MULTICAST = {4: ip_network("224.0.0.0/24"), 6: ip_network("ff02::/16")}
LEADING_ZEROS = re.compile(r"\b0+(?=[0-9])")


def endpoint_slice(content: Json) -> Found:
    """Return what is wrong with an EndpointSlice (pkg/apis/discovery/validation)."""
    sort = content.get("addressType")
    found = one_of("addressType", sort, ADDRESS_TYPES) if sort else [required("addressType")]
    names: set[str] = set()
    for number, each in enumerate(content.get("ports") or ()):
        where, name = f"ports[{number}]", each.get("name") or ""
        if name:
            found += dns_label(f"{where}.name", name)
        if name in names:
            found.append(duplicate(f"{where}.name", name))
        names.add(name)
        found += one_of(f"{where}.protocol", each.get("protocol") or "TCP", PROTOCOLS)
        if each.get("appProtocol"):
            found += label_key(f"{where}.appProtocol", each["appProtocol"])
    for number, each in enumerate(content.get("endpoints") or ()):
        found += _endpoint(f"endpoints[{number}]", each, str(sort))
    return found


def _endpoint(where: str, given: Json, sort: str) -> Found:
    found: Found = []
    if not given.get("addresses"):
        found.append(required(f"{where}.addresses", "must contain at least 1 address"))
    for place, address in enumerate(given.get("addresses") or ()):
        found += _of_type(f"{where}.addresses", place, address, sort)
    if given.get("nodeName"):
        found += subdomain(f"{where}.nodeName", given["nodeName"])
    if given.get("hostname"):
        found += dns_label(f"{where}.hostname", given["hostname"])
    zones: set[str] = set()
    for place, each in enumerate((given.get("hints") or {}).get("forZones") or ()):
        path, zone = f"{where}.hints.forZones[{place}].name", each.get("name") or ""
        found += [duplicate(path, zone)] if zone in zones else label_value(path, zone)
        zones.add(zone)
    return found


def _of_type(where: str, place: int, address: str, sort: str) -> Found:
    path = f"{where}[{place}]"
    if sort not in ("IPv4", "IPv6"):
        return subdomain(path, address) if sort == "FQDN" else []
    # Addresses with leading zeros are taken as they always were.
    plain = LEADING_ZEROS.sub("", address)
    if not is_address(plain):
        return [bad(path, address, ADDRESS_TEXT)]
    is_other = (":" in address) != (sort == "IPv6")
    wrong = [bad(where, address, f"must be an {sort} address")] if is_other else []
    return wrong + _not_special(path, plain)


def endpoints(content: Json) -> Found:
    """Return what is wrong with Endpoints (ValidateEndpoints)."""
    found: Found = []
    for number, subset in enumerate(content.get("subsets") or ()):
        where = f"subsets[{number}]"
        if not subset.get("addresses") and not subset.get("notReadyAddresses"):
            found.append(required(where, "must specify `addresses` or `notReadyAddresses`"))
        for field in ("addresses", "notReadyAddresses"):
            for place, each in enumerate(subset.get(field) or ()):
                path, address = f"{where}.{field}[{place}].ip", str(each.get("ip") or "")
                found += outward_address(path, address)
                if not is_address(address):
                    # Upstream looks twice, and says it twice.
                    found.append(bad(path, address, "must be a valid IP address"))
        ports = subset.get("ports") or ()
        for place, each in enumerate(ports):
            found += _endpoint_port(f"{where}.ports[{place}]", each, len(ports) > 1)
    return found


def _endpoint_port(where: str, given: Json, is_named: bool) -> Found:
    name, found = given.get("name"), []
    if name:
        found += dns_label(f"{where}.name", name)
    elif is_named:
        found.append(required(f"{where}.name"))
    found += port(f"{where}.port", given.get("port") or 0)
    protocol = given.get("protocol") or "TCP"
    return found + one_of(f"{where}.protocol", protocol, ("SCTP", "TCP", "UDP"))


def outward_address(path: str, text: str) -> Found:
    """Validate an IP address that other hosts must be able to reach."""
    return _not_special(path, text) if is_address(text) else [bad(path, text, ADDRESS_TEXT)]


def _not_special(path: str, text: str) -> Found:
    """Return why an address leads nowhere outside of a machine (ValidateEndpointIP)."""
    try:
        address = ip_address(text)
    except ValueError:
        return []
    reasons = (
        (address.is_unspecified, f"may not be unspecified ({text})"),
        (
            address in MULTICAST[address.version],
            "may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)",
        ),
        (address.is_loopback, "may not be in the loopback range (127.0.0.0/8, ::1/128)"),
        (
            address.is_link_local,
            "may not be in the link-local range (169.254.0.0/16, fe80::/10)",
        ),
    )
    return [bad(path, text, reason) for is_so, reason in reasons if is_so]
