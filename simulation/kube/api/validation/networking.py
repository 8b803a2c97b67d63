"""Validation of Services, Ingresses and NetworkPolicies."""

import re
from ipaddress import IPv4Network, IPv6Network, ip_network
from typing import Any

from simulation.kernel.records import Json
from simulation.kube.api.validation.common import (
    check_items,
    check_nonempty,
    check_optional,
    repeats,
    require,
    validate_path_segment,
    validate_prefixed_path,
)
from simulation.kube.api.validation.endpoints import validate_non_special_ip
from simulation.kube.api.validation.waivers import waivable
from simulation.kube.limits import AFFINITY_SECONDS_MAX
from simulation.kube.objects.field_errors import (
    ErrorList,
    GoStruct,
    duplicate,
    forbidden,
    invalid_value,
    is_ip_address,
    required,
    validate_dns_1035_label,
    validate_dns_label,
    validate_dns_subdomain,
    validate_enum,
    validate_ip_address,
    validate_label_key,
    validate_label_selector,
    validate_labels,
    validate_port_name,
    validate_port_number,
    validate_port_number_or_name,
)
from simulation.kube.objects.service import NODE_PORT_SERVICE_TYPES

Network = IPv4Network | IPv6Network

CIDR_TEXT = "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"

NODE_PORT_MIN, NODE_PORT_MAX = 30_000, 32_767
TYPES = ("ClusterIP", "ExternalName", "LoadBalancer", "NodePort")
DISTRIBUTIONS = ("PreferClose", "PreferSameZone", "PreferSameNode")
DIRECTIONS = ("Ingress", "Egress")
FAMILIES = ("IPv4", "IPv6")
FAMILY_POLICIES = ("PreferDualStack", "RequireDualStack", "SingleStack")
NODE_PORT_TEXT = (
    "provided port is not in the valid range. The range of valid ports is "
    f"{NODE_PORT_MIN}-{NODE_PORT_MAX}"
)


def validate_service(content: Json) -> ErrorList:
    """Return what is wrong with a Service."""
    spec = content.get("spec") or {}
    sort = spec.get("type") or "ClusterIP"
    headless = spec.get("clusterIP") == "None"
    found: ErrorList = []
    ports = spec.get("ports") or ()
    if sort != "ExternalName" and (wrong := _cluster_ip(spec)):
        # Addresses are allocated first, so their errors come alone.
        return wrong
    unavailable = _node_ports(ports) if sort in NODE_PORT_SERVICE_TYPES else []
    if unavailable:
        # Ports of the nodes are allocated before anything else is looked at.
        return unavailable
    if not ports and sort != "ExternalName" and not headless:
        found.append(required("spec.ports"))
    if sort == "ExternalName":
        target = spec.get("externalName")
        where = "spec.externalName"
        found += validate_dns_subdomain(where, target.rstrip(".")) if target else [required(where)]
        if spec.get("clusterIP") and not headless:
            text = "may not be set for ExternalName services"
            found.insert(0, forbidden("spec.clusterIPs", text))
    if sort in NODE_PORT_SERVICE_TYPES and headless:
        text = f"may not be set to 'None' for {sort} services"
        found.append(invalid_value("spec.clusterIPs[0]", "None", text))
    found += _service_ports(ports)
    found += validate_labels("spec.selector", spec.get("selector") or {})
    affinity = spec.get("sessionAffinity") or "None"
    found += validate_enum("spec.sessionAffinity", affinity, ("ClientIP", "None"))
    if affinity == "ClientIP" and spec.get("sessionAffinityConfig"):
        client = {"timeoutSeconds": 1, **(spec["sessionAffinityConfig"].get("clientIP") or {})}
        found += validate_session_affinity(affinity, {"clientIP": client})
    for number, each in enumerate(spec.get("externalIPs") or ()):
        found += validate_non_special_ip(f"spec.externalIPs[{number}]", str(each))
    for number, each in enumerate(spec.get("ipFamilies") or ()):
        found += validate_enum(f"spec.ipFamilies[{number}]", each, FAMILIES)
    if spec.get("ipFamilyPolicy") is not None:
        found += validate_enum("spec.ipFamilyPolicy", spec["ipFamilyPolicy"], FAMILY_POLICIES)
    found += validate_enum("spec.type", sort, TYPES)
    found += _doubled(ports)
    text = "may not be used when `type` is 'ClusterIP'"
    found += [
        forbidden(f"spec.ports[{number}].nodePort", text)
        for number, each in enumerate(ports)
        if each.get("nodePort") and sort == "ClusterIP"
    ]
    found += waivable(_families(spec, sort))
    return found + _balancer(spec, sort) + _traffic_policies(spec, sort)


def _families(spec: Json, type: str) -> ErrorList:
    if type != "ExternalName":
        return [
            duplicate(f"spec.ipFamilies[{index}]", each)
            for index, each in repeats(spec.get("ipFamilies", ()))
        ]
    given = {**spec, "clusterIPs": spec.get("clusterIPs") or spec.get("clusterIP") == "None"}
    fields = [field for field in ("clusterIPs", "ipFamilies", "ipFamilyPolicy") if given.get(field)]
    return [
        forbidden(f"spec.{field}", "may not be set for ExternalName services") for field in fields
    ]


def _cluster_ip(spec: Json) -> ErrorList:
    if errors := waivable(_cluster_ips(spec)):
        return errors
    return _address_or_none("spec.clusterIPs[0]", spec.get("clusterIP") or "None")


def _address_or_none(path: str, address: str) -> ErrorList:
    return [] if address == "None" else validate_ip_address(path, address)


def _cluster_ips(spec: Json) -> ErrorList:
    addresses, errors = (
        spec.get("clusterIPs"),
        check_items("spec", spec, "clusterIPs", _address_or_none),
    )
    if not addresses:
        return []
    if not spec.get("clusterIP"):
        text = "must be empty when `clusterIP` is not specified"
    elif addresses[0] != spec["clusterIP"]:
        text = "first value must match `clusterIP`"
    elif any(repeats(":" in each for each in addresses)):
        text = "may specify no more than one IP for each IP family"
    else:
        return errors
    return [invalid_value("spec.clusterIPs", addresses, text), *errors]


def validate_cidr(path: str, text: str) -> ErrorList:
    """Validate an address range such as 10.0.0.0/24."""
    return [invalid_value(path, text, CIDR_TEXT)] if _network(text) is None else []


def _balancer(spec: Json, sort: str) -> ErrorList:
    """Return what is wrong with the fields that only a load balancer has."""
    found: ErrorList = []
    only = "may only be used when `type` is 'LoadBalancer'"
    ranges, named = spec.get("loadBalancerSourceRanges") or (), spec.get("loadBalancerClass")
    # Upstream writes it with a capital letter.
    path = "spec.LoadBalancerSourceRanges"
    if ranges and sort != "LoadBalancer":
        found.append(forbidden(path, only))
    wrong = [(number, each) for number, each in enumerate(ranges) if _network(each.strip()) is None]
    found += [invalid_value(f"{path}[{number}]", each, CIDR_TEXT) for number, each in wrong]
    if spec.get("allocateLoadBalancerNodePorts") is not None and sort != "LoadBalancer":
        found.append(forbidden("spec.allocateLoadBalancerNodePorts", only))
    if named is not None:
        path = "spec.loadBalancerClass"
        found += (
            validate_label_key(path, named) if sort == "LoadBalancer" else [forbidden(path, only)]
        )
    return found


def _traffic_policies(spec: Json, sort: str) -> ErrorList:
    found: ErrorList = []
    outer, inner = spec.get("externalTrafficPolicy"), spec.get("internalTrafficPolicy")
    is_open = sort in NODE_PORT_SERVICE_TYPES or (sort == "ClusterIP" and spec.get("externalIPs"))
    if outer and is_open:
        found += validate_enum("spec.externalTrafficPolicy", outer, ("Cluster", "Local"))
    elif outer:
        text = "may only be set for externally-accessible services"
        found.append(invalid_value("spec.externalTrafficPolicy", outer, text))
    if spec.get("healthCheckNodePort") and (sort, outer) != ("LoadBalancer", "Local"):
        text = (
            "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"
        )
        found.append(invalid_value("spec.healthCheckNodePort", spec["healthCheckNodePort"], text))
    elif port := spec.get("healthCheckNodePort"):
        found += waivable(validate_port_number("spec.healthCheckNodePort", port))
    if inner is not None:
        found += validate_enum("spec.internalTrafficPolicy", inner, ("Cluster", "Local"))
    if spec.get("trafficDistribution") is not None:
        found += validate_enum(
            "spec.trafficDistribution", spec["trafficDistribution"], DISTRIBUTIONS
        )
    return found


def validate_session_affinity(affinity: str, config: Json | None) -> ErrorList:
    """Return what is wrong with a Service's session affinity once defaults are filled in."""
    where = "spec.sessionAffinityConfig"
    if affinity != "ClientIP":
        text = "must not be set when session affinity is None"
        return [forbidden(where, text)] if config else []
    if not config:
        return [required(where)]
    seconds = (config.get("clientIP") or {}).get("timeoutSeconds")
    if seconds is None:
        return [required(f"{where}.clientIP.timeoutSeconds")]
    if not 0 < seconds <= AFFINITY_SECONDS_MAX:
        text = f"must be greater than 0 and less than {AFFINITY_SECONDS_MAX}"
        return [invalid_value(f"{where}.clientIP.timeoutSeconds", seconds, text)]
    return []


def _service_ports(ports: Any) -> ErrorList:
    found: ErrorList = []
    names: set[str] = set()
    for number, each in enumerate(ports):
        where = f"spec.ports[{number}]"
        name = each.get("name")
        if not name and len(ports) > 1:
            found.append(required(f"{where}.name"))
        elif name:
            found += validate_dns_label(f"{where}.name", name)
            if name in names:
                found.append(duplicate(f"{where}.name", name))
            names.add(name)
        found += validate_port_number(f"{where}.port", each.get("port") or 0)
        protocol = each.get("protocol") or "TCP"
        found += validate_enum(f"{where}.protocol", protocol, ("SCTP", "TCP", "UDP"))
        # What is not said is the port itself, and wrong with it.
        target = each.get("targetPort") or each.get("port") or 0
        found += validate_port_number_or_name(f"{where}.targetPort", target)
        found += waivable(check_optional(where, each, "appProtocol", validate_label_key))
    return found


def _doubled(ports: Any) -> ErrorList:
    """Return which ports are there twice: first those of nodes, then those of the Service."""
    found: ErrorList = []
    for field in ("nodePort", "port"):
        taken: set[tuple[str, Any]] = set()
        for number, each in enumerate(ports):
            where, protocol, value = (
                f"spec.ports[{number}]",
                each.get("protocol") or "TCP",
                each.get(field) or 0,
            )
            if (protocol, value) in taken and field == "port":
                found.append(duplicate(where, _shown_port(protocol, value)))
            elif value and (protocol, value) in taken:
                found.append(duplicate(f"{where}.nodePort", value))
            taken.add((protocol, value))
    return found


def _shown_port(protocol: str, number: int) -> GoStruct:
    """Return a port as Go prints what has no names in JSON."""
    named = GoStruct(Name="", Protocol=protocol, AppProtocol=None, Port=number)
    return GoStruct(**named, TargetPort=0, NodePort=0)


def _node_ports(ports: Any) -> ErrorList:
    """Return the first port of the nodes that cannot be had."""
    taken: set[tuple[str, int]] = set()
    for place, each in enumerate(ports):
        path, number = f"spec.ports[{place}].nodePort", each.get("nodePort")
        held = (each.get("protocol") or "TCP", number)
        if number and not NODE_PORT_MIN <= number <= NODE_PORT_MAX:
            return [invalid_value(path, number, NODE_PORT_TEXT)]
        if number and held in taken:
            return [invalid_value(path, number, "provided port is already allocated")]
        taken.add(held)
    return []


def validate_ingress(content: Json) -> ErrorList:
    """Return what is wrong with an Ingress."""
    spec = content.get("spec") or {}
    found: ErrorList = []
    if not spec.get("rules") and not spec.get("defaultBackend"):
        text = "either `defaultBackend` or `rules` must be specified"
        found.append(invalid_value("spec", None, text))
    if spec.get("ingressClassName") is not None:
        found += validate_dns_subdomain("spec.ingressClassName", spec["ingressClassName"])
    if spec.get("defaultBackend") is not None:
        found += _backend("spec.defaultBackend", spec["defaultBackend"])
    for number, rule in enumerate(spec.get("rules") or ()):
        host = rule.get("host") or ""
        if is_ip_address(host):
            text = "must be a DNS name, not an IP address"
            found.append(invalid_value(f"spec.rules[{number}].host", host, text))
        found += _host(f"spec.rules[{number}].host", host)
        http = rule.get("http")
        if http is not None and not http.get("paths"):
            found.append(required(f"spec.rules[{number}].http.paths"))
        for place, path in enumerate((http or {}).get("paths") or ()):
            found += _path(f"spec.rules[{number}].http.paths[{place}]", path)
    for number, each in enumerate(spec.get("tls") or ()):
        found += _tls(f"spec.tls[{number}]", each)
    return found


def validate_ingress_class(content: Json) -> ErrorList:
    """Return what is wrong with an IngressClass."""
    spec = content.get("spec") or {}
    name, given = spec.get("controller"), spec.get("parameters")
    found = [] if name else [required("spec.controller")]
    if name:
        wrong = validate_prefixed_path("spec.controller", name)
        found += waivable(wrong) if all(name.partition("/")) else wrong
    if given is not None:
        for field in ("kind", "name"):
            if not given.get(field):
                found.append(required(f"spec.parameters.{field}"))
        if given.get("scope") == "Namespace" and not given.get("namespace"):
            text = "`parameters.scope` is set to 'Namespace'"
            found.append(required("spec.parameters.namespace", text))
        found += waivable(_reference("spec.parameters", given) + _scope("spec.parameters", given))
    return found


def _reference(path: str, reference: Json) -> ErrorList:
    errors = check_optional(path, reference, "apiGroup", validate_dns_subdomain)
    for field in ("kind", "name"):
        errors += check_nonempty(path, reference, field, validate_path_segment)
    return errors


def _scope(path: str, parameters: Json) -> ErrorList:
    scope = parameters.get("scope", "Cluster")
    if scope == "Cluster" and "namespace" in parameters:
        return [forbidden(f"{path}.namespace", "`parameters.scope` is set to 'Cluster'")]
    errors = validate_enum(f"{path}.scope", scope, ("Cluster", "Namespace"))
    return errors or check_nonempty(path, parameters, "namespace", validate_dns_label)


def validate_service_cidr(content: Json) -> ErrorList:
    """Return what is wrong with a ServiceCIDR (ValidateServiceCIDR)."""
    ranges = content.get("spec", {}).get("cidrs", ())
    found = [] if ranges else waivable([required("spec.cidrs", "at least one CIDR required")])
    if any(repeats(":" in each for each in ranges if _network(each))):
        text = "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64"
        found += waivable([invalid_value("spec.cidrs", ranges, text)])
    for number, text in enumerate((content.get("spec") or {}).get("cidrs") or ()):
        path, network = f"spec.cidrs[{number}]", _network(text)
        if network is None:
            found.append(invalid_value(path, text, CIDR_TEXT))
        elif str(network) != text:
            found.append(
                invalid_value(path, text, "must not have bits set beyond the prefix length")
            )
    return found


def _tls(path: str, given: Json) -> ErrorList:
    found: ErrorList = []
    for number, host in enumerate(given.get("hosts") or ()):
        where = f"{path}.hosts[{number}]"
        found += _host(where, host) if "*" in host else validate_dns_subdomain(where, host)
    if given.get("secretName"):
        found += validate_dns_subdomain(f"{path}.secretName", given["secretName"])
    return found


def _host(path: str, host: str) -> ErrorList:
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


def _path(where: str, path: Json) -> ErrorList:
    found: ErrorList = []
    sort, text = path.get("pathType"), path.get("path") or ""
    if sort is None:
        return [required(f"{where}.pathType", "pathType must be specified")]
    if sort not in ("Exact", "ImplementationSpecific", "Prefix"):
        allowed = ("Exact", "ImplementationSpecific", "Prefix")
        found += validate_enum(f"{where}.pathType", sort, allowed)
    if (sort in ("Exact", "Prefix") or text) and not text.startswith("/"):
        found.append(invalid_value(f"{where}.path", text, "must be an absolute path"))
    if sort in ("Exact", "Prefix"):
        for piece in ("//", "/./", "/../", "%2f", "%2F"):
            if piece in text:
                found.append(invalid_value(f"{where}.path", text, f"must not contain '{piece}'"))
        found += waivable(
            [
                invalid_value(f"{where}.path", text, f"cannot end with '{end}'")
                for end in ("/..", "/.")
                if text.endswith(end)
            ]
        )
    return found + _backend(f"{where}.backend", path.get("backend") or {})


def _backend(path: str, backend: Json) -> ErrorList:
    named = backend.get("service")
    if named is None:
        if (resource := backend.get("resource")) is not None:
            where = f"{path}.resource"
            found = _reference(where, resource) + require(where, resource, "kind", "name")
            return waivable(found) if resource else found
        return [invalid_value(path, "", "resource or service backend is required")]
    both = [invalid_value(path, "", "cannot set both resource and service backends")]
    if "resource" in backend and waivable(both):
        return both
    where, name = f"{path}.service.name", named.get("name")
    found = validate_dns_1035_label(where, name) if name else [required(where)]
    given = named.get("port") or {}
    if not given.get("number") and not given.get("name"):
        found.append(required(f"{path}", "port name or number is required"))
    elif given.get("number") and given.get("name"):
        text = "cannot set both port name & port number"
        found.append(invalid_value(f"{path}", "", text))
    elif given.get("number"):
        found += validate_port_number(f"{path}.service.port.number", given["number"])
    else:
        found += validate_port_name(f"{path}.service.port.name", given["name"])
    return found


def validate_network_policy(content: Json) -> ErrorList:
    """Return what is wrong with a NetworkPolicy."""
    spec = content.get("spec") or {}
    found = validate_label_selector("spec.podSelector", spec.get("podSelector") or {})
    for way, peers in (("ingress", "from"), ("egress", "to")):
        for number, rule in enumerate(spec.get(way) or ()):
            where = f"spec.{way}[{number}]"
            for place, each in enumerate((rule or {}).get("ports") or ()):
                found += _policy_port(f"{where}.ports[{place}]", each)
            for place, peer in enumerate((rule or {}).get(peers) or ()):
                found += _peer(f"{where}.{peers}[{place}]", peer or {})
    types = spec.get("policyTypes") or ()
    if len(types) > len(DIRECTIONS):
        return [
            *found,
            invalid_value("spec.policyTypes", types, "may not specify more than two policyTypes"),
        ]
    for number, each in enumerate(types):
        found += validate_enum(f"spec.policyTypes[{number}]", each, DIRECTIONS)
    return found


def _policy_port(where: str, given: Json) -> ErrorList:
    first, last = given.get("port"), given.get("endPort")
    found: ErrorList = []
    if given.get("protocol") is not None:
        found += validate_enum(f"{where}.protocol", given["protocol"], ("TCP", "UDP", "SCTP"))
    if first is not None:
        found += validate_port_number_or_name(f"{where}.port", first)
    if last is None:
        return found
    if first is None:
        text = "may not be specified when `port` is not specified"
        return [*found, invalid_value(f"{where}.endPort", last, text)]
    if isinstance(first, str):
        text = "may not be specified when `port` is non-numeric"
        return [*found, invalid_value(f"{where}.endPort", last, text)]
    if last < first:
        # Upstream shows the other port.
        text = "must be greater than or equal to `port`"
        return [*found, invalid_value(f"{where}.endPort", first, text)]
    return found + waivable(validate_port_number(f"{where}.endPort", last))


def _peer(where: str, peer: Json) -> ErrorList:
    """Return what is wrong with one peer of a rule (ValidateNetworkPolicyPeer, ValidateIPBlock)."""
    chosen = [each for each in ("podSelector", "namespaceSelector") if peer.get(each) is not None]
    found = [
        wrong for each in chosen for wrong in validate_label_selector(f"{where}.{each}", peer[each])
    ]
    block = peer.get("ipBlock")
    if block is None:
        return found if chosen else [required(where, "must specify a peer")]
    if chosen:
        found.append(forbidden(where, "may not specify both ipBlock and another peer"))
    cidr = block.get("cidr")
    if not cidr:
        return [*found, required(f"{where}.ipBlock.cidr")]
    network = _network(cidr)
    if network is None:
        return [*found, invalid_value(f"{where}.ipBlock.cidr", cidr, CIDR_TEXT)]
    for number, text in enumerate(block.get("except") or ()):
        inner, place = _network(text), f"{where}.ipBlock.except[{number}]"
        if inner is None:
            found.append(invalid_value(place, text, CIDR_TEXT))
        elif inner == network or not _is_inside(inner, network):
            found.append(invalid_value(place, text, "must be a strict subset of `cidr`"))
    return found


def _network(text: Any) -> Network | None:
    try:
        return ip_network(str(text), strict=False) if "/" in str(text) else None
    except ValueError:
        return None


def _is_inside(inner: Network, outer: Network) -> bool:
    is_same_family = inner.version == outer.version
    return is_same_family and inner[0] in outer and inner[-1] in outer
