"""EndpointSlice and Endpoints validation."""

import re
from ipaddress import ip_address, ip_network

from simulation.kernel.records import Json
from simulation.kube.api.validation.common import (
    check_items,
    check_nonempty,
    check_optional,
    repeats,
    validate_domain,
)
from simulation.kube.api.validation.waivers import waivable
from simulation.kube.objects.field_errors import (
    IP_ADDRESS_MESSAGE,
    ErrorList,
    duplicate,
    invalid_value,
    is_ip_address,
    required,
    validate_dns_label,
    validate_dns_subdomain,
    validate_enum,
    validate_label_key,
    validate_label_value,
    validate_port_number,
)

ADDRESS_TYPES = ("FQDN", "IPv4", "IPv6")
PROTOCOLS = ("SCTP", "TCP", "UDP")
MULTICAST = {4: ip_network("224.0.0.0/24"), 6: ip_network("ff02::/16")}
LEADING_ZEROS = re.compile(r"\b0+(?=[0-9])")


def validate_endpoint_slice(content: Json) -> ErrorList:
    """Return what is wrong with an EndpointSlice (pkg/apis/discovery/validation)."""
    sort = content.get("addressType")
    found = validate_enum("addressType", sort, ADDRESS_TYPES) if sort else [required("addressType")]
    names: set[str] = set()
    for number, each in enumerate(content.get("ports") or ()):
        where, name = f"ports[{number}]", each.get("name") or ""
        if name:
            found += validate_dns_label(f"{where}.name", name)
        if name in names:
            found.append(duplicate(f"{where}.name", name))
        names.add(name)
        found += validate_enum(f"{where}.protocol", each.get("protocol") or "TCP", PROTOCOLS)
        if each.get("appProtocol"):
            found += validate_label_key(f"{where}.appProtocol", each["appProtocol"])
        found += waivable(
            [
                required(f"{where}.{field}")
                for field in ("protocol", "appProtocol")
                if each.get(field) == ""
            ]
        )
    for number, each in enumerate(content.get("endpoints") or ()):
        found += _endpoint(f"endpoints[{number}]", each, str(sort))
    return found


def _endpoint(where: str, given: Json, sort: str) -> ErrorList:
    found: ErrorList = []
    if not given.get("addresses"):
        found.append(required(f"{where}.addresses", "must contain at least 1 address"))
    for place, address in enumerate(given.get("addresses") or ()):
        found += _of_type(f"{where}.addresses", place, address, sort)
    if given.get("nodeName"):
        found += validate_dns_subdomain(f"{where}.nodeName", given["nodeName"])
    if given.get("hostname"):
        found += validate_dns_label(f"{where}.hostname", given["hostname"])
    zones: set[str] = set()
    for place, each in enumerate((given.get("hints") or {}).get("forZones") or ()):
        path, zone = f"{where}.hints.forZones[{place}].name", each.get("name") or ""
        found += [duplicate(path, zone)] if zone in zones else validate_label_value(path, zone)
        zones.add(zone)
    for field, check in (("nodeName", validate_dns_subdomain), ("hostname", validate_dns_label)):
        found += waivable(check(f"{where}.{field}", "")) if given.get(field) == "" else []
    return found + waivable(check_optional(where, given, "hints", _node_hints))


def _node_hints(path: str, hints: Json) -> ErrorList:
    names = [each.get("name", "") for each in hints.get("forNodes", ())]
    errors = [duplicate(f"{path}.forNodes[{index}].name", name) for index, name in repeats(names)]
    for index, name in enumerate(names):
        errors += validate_dns_subdomain(f"{path}.forNodes[{index}].name", name)
    return errors


def _address_names(path: str, address: Json) -> ErrorList:
    errors = check_nonempty(path, address, "hostname", validate_dns_label)
    return errors + check_optional(path, address, "nodeName", validate_dns_subdomain)


def _of_type(where: str, place: int, address: str, sort: str) -> ErrorList:
    path = f"{where}[{place}]"
    if sort not in ("IPv4", "IPv6"):
        name = address.removesuffix(".")
        wrong = validate_dns_subdomain(path, name) or waivable(validate_domain(path, name))
        return wrong if sort == "FQDN" else []
    # Addresses with leading zeros are taken as they always were.
    plain = LEADING_ZEROS.sub("", address)
    if not is_ip_address(plain):
        return [invalid_value(path, address, IP_ADDRESS_MESSAGE)]
    is_other = (":" in address) != (sort == "IPv6")
    wrong = [invalid_value(where, address, f"must be an {sort} address")] if is_other else []
    return wrong + _not_special(path, plain)


def validate_endpoints(content: Json) -> ErrorList:
    """Return what is wrong with Endpoints (ValidateEndpoints)."""
    found: ErrorList = []
    for number, subset in enumerate(content.get("subsets") or ()):
        where = f"subsets[{number}]"
        if not subset.get("addresses") and not subset.get("notReadyAddresses"):
            found.append(required(where, "must specify `addresses` or `notReadyAddresses`"))
        for field in ("addresses", "notReadyAddresses"):
            found += waivable(check_items(where, subset, field, _address_names))
            for place, each in enumerate(subset.get(field) or ()):
                path, address = f"{where}.{field}[{place}].ip", str(each.get("ip") or "")
                found += validate_non_special_ip(path, address)
                if not is_ip_address(address):
                    # Upstream looks twice, and says it twice.
                    found.append(invalid_value(path, address, "must be a valid IP address"))
        ports = subset.get("ports") or ()
        for place, each in enumerate(ports):
            found += _endpoint_port(f"{where}.ports[{place}]", each, len(ports) > 1)
    return found


def _endpoint_port(where: str, given: Json, is_named: bool) -> ErrorList:
    name, found = given.get("name"), []
    if name:
        found += validate_dns_label(f"{where}.name", name)
    elif is_named:
        found.append(required(f"{where}.name"))
    found += validate_port_number(f"{where}.port", given.get("port") or 0)
    found += waivable(check_optional(where, given, "appProtocol", validate_label_key))
    protocol = given.get("protocol") or "TCP"
    return found + validate_enum(f"{where}.protocol", protocol, ("SCTP", "TCP", "UDP"))


def validate_non_special_ip(path: str, text: str) -> ErrorList:
    """Validate an IP address that other hosts must be able to reach."""
    return (
        _not_special(path, text)
        if is_ip_address(text)
        else [invalid_value(path, text, IP_ADDRESS_MESSAGE)]
    )


def _not_special(path: str, text: str) -> ErrorList:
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
    return [invalid_value(path, text, reason) for is_so, reason in reasons if is_so]
