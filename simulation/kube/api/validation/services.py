"""Validation of Services."""

from typing import Any

from simulation.kernel.records import Json
from simulation.kube.api.validation.common import (
    check_items,
    check_optional,
    find_duplicates,
)
from simulation.kube.api.validation.endpoints import validate_non_special_ip
from simulation.kube.api.validation.networking import CIDR_MESSAGE, parse_cidr
from simulation.kube.api.validation.waivers import waivable
from simulation.kube.limits import AFFINITY_SECONDS_MAX
from simulation.kube.objects.field_errors import (
    ErrorList,
    GoStruct,
    duplicate,
    forbidden,
    invalid_value,
    required,
    validate_dns_label,
    validate_dns_subdomain,
    validate_enum,
    validate_ip_address,
    validate_label_key,
    validate_labels,
    validate_port_number,
    validate_port_number_or_name,
)
from simulation.kube.objects.service import NODE_PORT_SERVICE_TYPES

NODE_PORT_MIN, NODE_PORT_MAX = 30_000, 32_767
SERVICE_TYPES = ("ClusterIP", "ExternalName", "LoadBalancer", "NodePort")
TRAFFIC_DISTRIBUTIONS = ("PreferClose", "PreferSameZone", "PreferSameNode")
IP_FAMILIES = ("IPv4", "IPv6")
IP_FAMILY_POLICIES = ("PreferDualStack", "RequireDualStack", "SingleStack")
NODE_PORT_RANGE_MESSAGE = (
    "provided port is not in the valid range. The range of valid ports is "
    f"{NODE_PORT_MIN}-{NODE_PORT_MAX}"
)


def validate_service(content: Json) -> ErrorList:
    """Validate a Service."""
    spec = content.get("spec") or {}
    service_type = spec.get("type") or "ClusterIP"
    headless = spec.get("clusterIP") == "None"
    errors: ErrorList = []
    ports = spec.get("ports") or ()
    if service_type != "ExternalName" and (ip_errors := _validate_cluster_ip(spec)):
        # Cluster IPs are allocated before validation, so their errors are reported alone.
        return ip_errors
    port_errors = _validate_node_ports(ports) if service_type in NODE_PORT_SERVICE_TYPES else []
    if port_errors:
        # Node ports are also allocated before validation.
        return port_errors
    if not ports and service_type != "ExternalName" and not headless:
        errors.append(required("spec.ports"))
    if service_type == "ExternalName":
        target = spec.get("externalName")
        where = "spec.externalName"
        errors += validate_dns_subdomain(where, target.rstrip(".")) if target else [required(where)]
        if spec.get("clusterIP") and not headless:
            text = "may not be set for ExternalName services"
            errors.insert(0, forbidden("spec.clusterIPs", text))
    if service_type in NODE_PORT_SERVICE_TYPES and headless:
        text = f"may not be set to 'None' for {service_type} services"
        errors.append(invalid_value("spec.clusterIPs[0]", "None", text))
    errors += _validate_service_ports(ports)
    errors += validate_labels("spec.selector", spec.get("selector") or {})
    affinity = spec.get("sessionAffinity") or "None"
    errors += validate_enum("spec.sessionAffinity", affinity, ("ClientIP", "None"))
    if affinity == "ClientIP" and spec.get("sessionAffinityConfig"):
        client = {"timeoutSeconds": 1, **(spec["sessionAffinityConfig"].get("clientIP") or {})}
        errors += validate_session_affinity(affinity, {"clientIP": client})
    for index, each in enumerate(spec.get("externalIPs") or ()):
        errors += validate_non_special_ip(f"spec.externalIPs[{index}]", str(each))
    for index, each in enumerate(spec.get("ipFamilies") or ()):
        errors += validate_enum(f"spec.ipFamilies[{index}]", each, IP_FAMILIES)
    if spec.get("ipFamilyPolicy") is not None:
        errors += validate_enum("spec.ipFamilyPolicy", spec["ipFamilyPolicy"], IP_FAMILY_POLICIES)
    errors += validate_enum("spec.type", service_type, SERVICE_TYPES)
    errors += _validate_unique_ports(ports)
    text = "may not be used when `type` is 'ClusterIP'"
    errors += [
        forbidden(f"spec.ports[{index}].nodePort", text)
        for index, each in enumerate(ports)
        if each.get("nodePort") and service_type == "ClusterIP"
    ]
    errors += waivable(_validate_ip_families(spec, service_type))
    return (
        errors
        + _validate_load_balancer(spec, service_type)
        + _validate_traffic_policies(spec, service_type)
    )


def _validate_ip_families(spec: Json, type: str) -> ErrorList:
    if type != "ExternalName":
        return [
            duplicate(f"spec.ipFamilies[{index}]", each)
            for index, each in find_duplicates(spec.get("ipFamilies", ()))
        ]
    fields_set = {**spec, "clusterIPs": spec.get("clusterIPs") or spec.get("clusterIP") == "None"}
    fields = [
        field for field in ("clusterIPs", "ipFamilies", "ipFamilyPolicy") if fields_set.get(field)
    ]
    return [
        forbidden(f"spec.{field}", "may not be set for ExternalName services") for field in fields
    ]


def _validate_cluster_ip(spec: Json) -> ErrorList:
    if errors := waivable(_validate_cluster_ips(spec)):
        return errors
    return _validate_address_or_none("spec.clusterIPs[0]", spec.get("clusterIP") or "None")


def _validate_address_or_none(path: str, address: str) -> ErrorList:
    return [] if address == "None" else validate_ip_address(path, address)


def _validate_cluster_ips(spec: Json) -> ErrorList:
    addresses = spec.get("clusterIPs")
    errors = check_items("spec", spec, "clusterIPs", _validate_address_or_none)
    if not addresses:
        return []
    if not spec.get("clusterIP"):
        text = "must be empty when `clusterIP` is not specified"
    elif addresses[0] != spec["clusterIP"]:
        text = "first value must match `clusterIP`"
    elif any(find_duplicates(":" in each for each in addresses)):
        text = "may specify no more than one IP for each IP family"
    else:
        return errors
    return [invalid_value("spec.clusterIPs", addresses, text), *errors]


def _validate_load_balancer(spec: Json, service_type: str) -> ErrorList:
    """Validate the fields that only apply to LoadBalancer Services."""
    errors: ErrorList = []
    wrong_type_message = "may only be used when `type` is 'LoadBalancer'"
    ranges = spec.get("loadBalancerSourceRanges") or ()
    balancer_class = spec.get("loadBalancerClass")
    # Upstream capitalizes this path.
    path = "spec.LoadBalancerSourceRanges"
    if ranges and service_type != "LoadBalancer":
        errors.append(forbidden(path, wrong_type_message))
    for index, each in enumerate(ranges):
        if parse_cidr(each.strip()) is None:
            errors.append(invalid_value(f"{path}[{index}]", each, CIDR_MESSAGE))
    if spec.get("allocateLoadBalancerNodePorts") is not None and service_type != "LoadBalancer":
        errors.append(forbidden("spec.allocateLoadBalancerNodePorts", wrong_type_message))
    if balancer_class is not None:
        path = "spec.loadBalancerClass"
        if service_type == "LoadBalancer":
            errors += validate_label_key(path, balancer_class)
        else:
            errors.append(forbidden(path, wrong_type_message))
    return errors


def _validate_traffic_policies(spec: Json, service_type: str) -> ErrorList:
    errors: ErrorList = []
    external, internal = spec.get("externalTrafficPolicy"), spec.get("internalTrafficPolicy")
    is_external = service_type in NODE_PORT_SERVICE_TYPES or (
        service_type == "ClusterIP" and spec.get("externalIPs")
    )
    if external and is_external:
        errors += validate_enum("spec.externalTrafficPolicy", external, ("Cluster", "Local"))
    elif external:
        text = "may only be set for externally-accessible services"
        errors.append(invalid_value("spec.externalTrafficPolicy", external, text))
    if spec.get("healthCheckNodePort") and (service_type, external) != ("LoadBalancer", "Local"):
        text = (
            "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"
        )
        errors.append(invalid_value("spec.healthCheckNodePort", spec["healthCheckNodePort"], text))
    elif port := spec.get("healthCheckNodePort"):
        errors += waivable(validate_port_number("spec.healthCheckNodePort", port))
    if internal is not None:
        errors += validate_enum("spec.internalTrafficPolicy", internal, ("Cluster", "Local"))
    if spec.get("trafficDistribution") is not None:
        errors += validate_enum(
            "spec.trafficDistribution", spec["trafficDistribution"], TRAFFIC_DISTRIBUTIONS
        )
    return errors


def validate_session_affinity(affinity: str, config: Json | None) -> ErrorList:
    """Validate a Service's session affinity once defaults are filled in."""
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


def _validate_service_ports(ports: Any) -> ErrorList:
    errors: ErrorList = []
    names: set[str] = set()
    for index, each in enumerate(ports):
        where = f"spec.ports[{index}]"
        name = each.get("name")
        if not name and len(ports) > 1:
            errors.append(required(f"{where}.name"))
        elif name:
            errors += validate_dns_label(f"{where}.name", name)
            if name in names:
                errors.append(duplicate(f"{where}.name", name))
            names.add(name)
        errors += validate_port_number(f"{where}.port", each.get("port") or 0)
        protocol = each.get("protocol") or "TCP"
        errors += validate_enum(f"{where}.protocol", protocol, ("SCTP", "TCP", "UDP"))
        # targetPort defaults to port, so an invalid port is reported for both.
        target = each.get("targetPort") or each.get("port") or 0
        errors += validate_port_number_or_name(f"{where}.targetPort", target)
        errors += waivable(check_optional(where, each, "appProtocol", validate_label_key))
    return errors


def _validate_unique_ports(ports: Any) -> ErrorList:
    """Return errors for duplicate node ports, then for duplicate Service ports."""
    errors: ErrorList = []
    for field in ("nodePort", "port"):
        used_ports: set[tuple[str, Any]] = set()
        for index, each in enumerate(ports):
            where = f"spec.ports[{index}]"
            protocol, value = each.get("protocol") or "TCP", each.get(field) or 0
            if (protocol, value) in used_ports and field == "port":
                errors.append(duplicate(where, _port_as_struct(protocol, value)))
            elif value and (protocol, value) in used_ports:
                errors.append(duplicate(f"{where}.nodePort", value))
            used_ports.add((protocol, value))
    return errors


def _port_as_struct(protocol: str, number: int) -> GoStruct:
    """Return a ServicePort as its internal Go struct."""
    port_fields = GoStruct(Name="", Protocol=protocol, AppProtocol=None, Port=number)
    return GoStruct(**port_fields, TargetPort=0, NodePort=0)


def _validate_node_ports(ports: Any) -> ErrorList:
    """Return an error for the first node port that is out of range or requested twice."""
    used_ports: set[tuple[str, int]] = set()
    for index, each in enumerate(ports):
        path, port = f"spec.ports[{index}].nodePort", each.get("nodePort")
        key = (each.get("protocol") or "TCP", port)
        if port and not NODE_PORT_MIN <= port <= NODE_PORT_MAX:
            return [invalid_value(path, port, NODE_PORT_RANGE_MESSAGE)]
        if port and key in used_ports:
            return [invalid_value(path, port, "provided port is already allocated")]
        used_ports.add(key)
    return []
