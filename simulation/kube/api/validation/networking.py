"""Validation of the networking.k8s.io group: Ingresses, IngressClasses, ServiceCIDRs and NetworkPolicies."""

import re
from ipaddress import IPv4Network, IPv6Network, ip_network
from typing import Any

from simulation.kernel.records import Json
from simulation.kube.api.validation.common import (
    check_nonempty,
    check_optional,
    find_duplicates,
    require,
    validate_path_segment,
    validate_prefixed_path,
)
from simulation.kube.api.validation.waivers import waivable
from simulation.kube.objects.field_errors import (
    ErrorList,
    forbidden,
    invalid_value,
    is_ip_address,
    required,
    validate_dns_1035_label,
    validate_dns_label,
    validate_dns_subdomain,
    validate_enum,
    validate_label_selector,
    validate_port_name,
    validate_port_number,
    validate_port_number_or_name,
)

Network = IPv4Network | IPv6Network

CIDR_MESSAGE = "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"
POLICY_TYPES = ("Ingress", "Egress")


def validate_ingress(content: Json) -> ErrorList:
    """Validate an Ingress."""
    spec = content.get("spec") or {}
    errors: ErrorList = []
    if not spec.get("rules") and not spec.get("defaultBackend"):
        text = "either `defaultBackend` or `rules` must be specified"
        errors.append(invalid_value("spec", None, text))
    if spec.get("ingressClassName") is not None:
        errors += validate_dns_subdomain("spec.ingressClassName", spec["ingressClassName"])
    if spec.get("defaultBackend") is not None:
        errors += _validate_backend("spec.defaultBackend", spec["defaultBackend"])
    for index, rule in enumerate(spec.get("rules") or ()):
        host = rule.get("host") or ""
        if is_ip_address(host):
            text = "must be a DNS name, not an IP address"
            errors.append(invalid_value(f"spec.rules[{index}].host", host, text))
        errors += _validate_host(f"spec.rules[{index}].host", host)
        http = rule.get("http")
        if http is not None and not http.get("paths"):
            errors.append(required(f"spec.rules[{index}].http.paths"))
        for position, path in enumerate((http or {}).get("paths") or ()):
            errors += _validate_ingress_path(f"spec.rules[{index}].http.paths[{position}]", path)
    for index, each in enumerate(spec.get("tls") or ()):
        errors += _validate_tls(f"spec.tls[{index}]", each)
    return errors


def validate_ingress_class(content: Json) -> ErrorList:
    """Validate an IngressClass."""
    spec = content.get("spec") or {}
    name, parameters = spec.get("controller"), spec.get("parameters")
    errors = [] if name else [required("spec.controller")]
    if name:
        item_errors = validate_prefixed_path("spec.controller", name)
        has_domain_and_path = all(name.partition("/"))
        errors += waivable(item_errors) if has_domain_and_path else item_errors
    if parameters is not None:
        for field in ("kind", "name"):
            if not parameters.get(field):
                errors.append(required(f"spec.parameters.{field}"))
        if parameters.get("scope") == "Namespace" and not parameters.get("namespace"):
            text = "`parameters.scope` is set to 'Namespace'"
            errors.append(required("spec.parameters.namespace", text))
        errors += waivable(
            _validate_reference("spec.parameters", parameters)
            + _validate_scope("spec.parameters", parameters)
        )
    return errors


def _validate_reference(path: str, reference: Json) -> ErrorList:
    errors = check_optional(path, reference, "apiGroup", validate_dns_subdomain)
    for field in ("kind", "name"):
        errors += check_nonempty(path, reference, field, validate_path_segment)
    return errors


def _validate_scope(path: str, parameters: Json) -> ErrorList:
    scope = parameters.get("scope", "Cluster")
    if scope == "Cluster" and "namespace" in parameters:
        return [forbidden(f"{path}.namespace", "`parameters.scope` is set to 'Cluster'")]
    errors = validate_enum(f"{path}.scope", scope, ("Cluster", "Namespace"))
    return errors or check_nonempty(path, parameters, "namespace", validate_dns_label)


def validate_service_cidr(content: Json) -> ErrorList:
    """Validate a ServiceCIDR (ValidateServiceCIDR)."""
    ranges = content.get("spec", {}).get("cidrs", ())
    errors = [] if ranges else waivable([required("spec.cidrs", "at least one CIDR required")])
    if any(find_duplicates(":" in each for each in ranges if parse_cidr(each))):
        text = "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64"
        errors += waivable([invalid_value("spec.cidrs", ranges, text)])
    for index, text in enumerate((content.get("spec") or {}).get("cidrs") or ()):
        path, network = f"spec.cidrs[{index}]", parse_cidr(text)
        if network is None:
            errors.append(invalid_value(path, text, CIDR_MESSAGE))
        elif str(network) != text:
            errors.append(
                invalid_value(path, text, "must not have bits set beyond the prefix length")
            )
    return errors


def _validate_tls(path: str, tls: Json) -> ErrorList:
    errors: ErrorList = []
    for index, host in enumerate(tls.get("hosts") or ()):
        where = f"{path}.hosts[{index}]"
        errors += (
            _validate_host(where, host) if "*" in host else validate_dns_subdomain(where, host)
        )
    if tls.get("secretName"):
        errors += validate_dns_subdomain(f"{path}.secretName", tls["secretName"])
    return errors


def _validate_host(path: str, host: str) -> ErrorList:
    if not host:
        return []
    if "*" in host:
        if re.fullmatch(
            r"\*\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*", host
        ):
            return []
        text = (
            "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, "
            "which must consist of lower case alphanumeric characters, '-' or '.' and end with an "
            "alphanumeric character (e.g. '*.example.com', regex used for validation is "
            "'\\*\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
        )
        return [invalid_value(path, host, text)]
    return validate_dns_subdomain(path, host)


def _validate_ingress_path(where: str, path: Json) -> ErrorList:
    errors: ErrorList = []
    path_type, text = path.get("pathType"), path.get("path") or ""
    if path_type is None:
        return [required(f"{where}.pathType", "pathType must be specified")]
    if path_type not in ("Exact", "ImplementationSpecific", "Prefix"):
        allowed = ("Exact", "ImplementationSpecific", "Prefix")
        errors += validate_enum(f"{where}.pathType", path_type, allowed)
    if (path_type in ("Exact", "Prefix") or text) and not text.startswith("/"):
        errors.append(invalid_value(f"{where}.path", text, "must be an absolute path"))
    if path_type in ("Exact", "Prefix"):
        for piece in ("//", "/./", "/../", "%2f", "%2F"):
            if piece in text:
                errors.append(invalid_value(f"{where}.path", text, f"must not contain '{piece}'"))
        errors += waivable(
            [
                invalid_value(f"{where}.path", text, f"cannot end with '{end}'")
                for end in ("/..", "/.")
                if text.endswith(end)
            ]
        )
    return errors + _validate_backend(f"{where}.backend", path.get("backend") or {})


def _validate_backend(path: str, backend: Json) -> ErrorList:
    service = backend.get("service")
    if service is None:
        if (resource := backend.get("resource")) is not None:
            where = f"{path}.resource"
            errors = _validate_reference(where, resource) + require(where, resource, "kind", "name")
            return waivable(errors) if resource else errors
        return [invalid_value(path, "", "resource or service backend is required")]
    conflict_errors = [invalid_value(path, "", "cannot set both resource and service backends")]
    if "resource" in backend and waivable(conflict_errors):
        return conflict_errors
    where, name = f"{path}.service.name", service.get("name")
    errors = validate_dns_1035_label(where, name) if name else [required(where)]
    port = service.get("port") or {}
    if not port.get("number") and not port.get("name"):
        errors.append(required(path, "port name or number is required"))
    elif port.get("number") and port.get("name"):
        text = "cannot set both port name & port number"
        errors.append(invalid_value(path, "", text))
    elif port.get("number"):
        errors += validate_port_number(f"{path}.service.port.number", port["number"])
    else:
        errors += validate_port_name(f"{path}.service.port.name", port["name"])
    return errors


def validate_network_policy(content: Json) -> ErrorList:
    """Validate a NetworkPolicy."""
    spec = content.get("spec") or {}
    errors = validate_label_selector("spec.podSelector", spec.get("podSelector") or {})
    for direction, peers in (("ingress", "from"), ("egress", "to")):
        for index, rule in enumerate(spec.get(direction) or ()):
            where = f"spec.{direction}[{index}]"
            for position, each in enumerate((rule or {}).get("ports") or ()):
                errors += _validate_policy_port(f"{where}.ports[{position}]", each)
            for position, peer in enumerate((rule or {}).get(peers) or ()):
                errors += _validate_peer(f"{where}.{peers}[{position}]", peer or {})
    types = spec.get("policyTypes") or ()
    if len(types) > len(POLICY_TYPES):
        return [
            *errors,
            invalid_value("spec.policyTypes", types, "may not specify more than two policyTypes"),
        ]
    for index, each in enumerate(types):
        errors += validate_enum(f"spec.policyTypes[{index}]", each, POLICY_TYPES)
    return errors


def _validate_policy_port(where: str, port: Json) -> ErrorList:
    first, last = port.get("port"), port.get("endPort")
    errors: ErrorList = []
    if port.get("protocol") is not None:
        errors += validate_enum(f"{where}.protocol", port["protocol"], ("TCP", "UDP", "SCTP"))
    if first is not None:
        errors += validate_port_number_or_name(f"{where}.port", first)
    if last is None:
        return errors
    if first is None:
        text = "may not be specified when `port` is not specified"
        return [*errors, invalid_value(f"{where}.endPort", last, text)]
    if isinstance(first, str):
        text = "may not be specified when `port` is non-numeric"
        return [*errors, invalid_value(f"{where}.endPort", last, text)]
    if last < first:
        # Upstream reports the value of `port` here, not `endPort`.
        text = "must be greater than or equal to `port`"
        return [*errors, invalid_value(f"{where}.endPort", first, text)]
    return errors + waivable(validate_port_number(f"{where}.endPort", last))


def _validate_peer(where: str, peer: Json) -> ErrorList:
    """Validate one peer of a rule (ValidateNetworkPolicyPeer, ValidateIPBlock)."""
    selectors = [
        each for each in ("podSelector", "namespaceSelector") if peer.get(each) is not None
    ]
    errors = [
        error
        for each in selectors
        for error in validate_label_selector(f"{where}.{each}", peer[each])
    ]
    block = peer.get("ipBlock")
    if block is None:
        return errors if selectors else [required(where, "must specify a peer")]
    if selectors:
        errors.append(forbidden(where, "may not specify both ipBlock and another peer"))
    cidr = block.get("cidr")
    if not cidr:
        return [*errors, required(f"{where}.ipBlock.cidr")]
    network = parse_cidr(cidr)
    if network is None:
        return [*errors, invalid_value(f"{where}.ipBlock.cidr", cidr, CIDR_MESSAGE)]
    for index, text in enumerate(block.get("except") or ()):
        inner, except_path = parse_cidr(text), f"{where}.ipBlock.except[{index}]"
        if inner is None:
            errors.append(invalid_value(except_path, text, CIDR_MESSAGE))
        elif inner == network or not _is_subnet(inner, network):
            errors.append(invalid_value(except_path, text, "must be a strict subset of `cidr`"))
    return errors


def validate_cidr(path: str, text: str) -> ErrorList:
    """Validate an address range such as 10.0.0.0/24."""
    return [invalid_value(path, text, CIDR_MESSAGE)] if parse_cidr(text) is None else []


def parse_cidr(text: Any) -> Network | None:
    """Return an address range, or None if it's invalid."""
    try:
        return ip_network(str(text), strict=False) if "/" in str(text) else None
    except ValueError:
        return None


def _is_subnet(inner: Network, outer: Network) -> bool:
    is_same_family = inner.version == outer.version
    return is_same_family and inner[0] in outer and inner[-1] in outer
