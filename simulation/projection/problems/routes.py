"""Ingress and HTTPRoute problems: rules that nothing serves or matches, missing backends and missing certificates."""

from collections.abc import Iterator, Sequence
from itertools import islice

from simulation.kernel.reasons import Reason
from simulation.kernel.records import Record
from simulation.kube.network.ingress.gateways import list_attachments, list_gateway_rules
from simulation.kube.network.ingress.http_rules import MISSING_FILTER, WeightedBackend
from simulation.kube.network.ingress.ingresses import (
    build_ingress_rules,
    list_served_ingresses,
    load_certificate,
)
from simulation.kube.network.ingress.routing import PREFIX, RouteRule, uses_regex
from simulation.kube.objects.config import Secret, Unsimulated
from simulation.kube.objects.kinds import AnyObject, key_of
from simulation.kube.objects.service import Ingress, IngressClass, Service, ServicePort
from simulation.kube.rules import gateways, ingress_class
from simulation.kube.rules.envoy_routes import UNSUPPORTED
from simulation.kube.rules.unstructured import get_map, get_maps, get_string, get_strings
from simulation.kube.store.view import View
from simulation.lab.command_lines import kubectl
from simulation.lab.diagnosis.services import match_ports
from simulation.projection.limits import PROBLEM_CANDIDATES_MAX
from simulation.projection.problems.problem import (
    WARN,
    Problem,
    Ref,
    join_names,
    join_similar,
    problem_reason,
    ref_of,
    symptom,
)


class Routing(Record):
    """The result of resolving all Ingress and HTTPRoute rules to their Services."""

    ports: dict[str, list[ServicePort]]
    """The ports that rules route to, by Service key."""
    problems: list[Problem]
    behind_ingress: set[str]
    """The Services that are reached through the ingress controller, and not only through a Gateway's proxy."""


def check_routing(view: View) -> Routing:
    """Resolve every routing rule to its Service, and collect any problems."""
    routing, served = Routing({}, [], set()), list_served_ingresses(view)
    ingress_rules, routes = build_ingress_rules(view, served), list(list_gateway_rules(view))
    for rule in (*ingress_rules, *(rule for place, rule in routes if not place.listener)):
        _follow_rule(view, routing, rule)
    routing.behind_ingress.update(routing.ports)
    for rule in (rule for place, rule in routes if place.listener):
        _follow_rule(view, routing, rule)
    routing.problems.extend(_check_ingresses(view, {key_of(each) for each in served}))
    routing.problems.extend(_check_gateways(view))
    routing.problems.extend(islice(_check_paths(ingress_rules), PROBLEM_CANDIDATES_MAX))
    return routing


def _follow_rule(view: View, routing: Routing, rule: RouteRule) -> None:
    rule_label = rule.host + rule.path
    if rule.http:
        for each in rule.http.backends:
            _follow_reference(view, routing, ("HTTPRoute", rule.ingress), rule_label, each)
        return
    canary = [(rule.canary.ingress, rule.canary.backend)] if rule.canary else []
    for key, backend in [(rule.ingress, rule.backend), *canary]:
        if backend:
            _follow_backend(view, routing, ("Ingress", key), rule_label, backend)


def _check_ingresses(view: View, served: set[str]) -> Iterator[Problem]:
    for key, ingress in view.items(Ingress):
        if key not in served:
            yield _unserved(ingress, _explain_class(view, ingress))
            continue
        for tls in ingress.spec.tls:
            if tls.secret_name:
                secret = f"{ingress.metadata.namespace}/{tls.secret_name}"
                yield from _check_tls(view, ingress, secret, tls.hosts)


def _check_paths(rules: Sequence[RouteRule]) -> Iterator[Problem]:
    """Yield the Ingress rules that never get a request. The rules come oldest first, and the first one wins a tie."""
    regex_hosts = {each.host for each in rules if uses_regex(each)}
    winners: dict[tuple[str, str, str], RouteRule] = {}
    for rule in (each for each in rules if not each.is_default):
        path = rule.path.rstrip("/") if rule.path_type == PREFIX else rule.path
        winner = winners.setdefault((rule.host, path, rule.path_type), rule)
        rule_label = rule.host + rule.path
        if "*" in rule.path and rule.host not in regex_hosts:
            prefix = rule.path.partition("*")[0].rstrip("/.(") or "/"
            reason = problem_reason("path-wildcard", path=rule.path, prefix=prefix)
        elif winner.backend != rule.backend:
            key = "path-repeated" if winner.ingress == rule.ingress else "path-taken"
            name, winner_name = (each.ingress.partition("/")[2] for each in (rule, winner))
            backend = winner.backend.partition("/")[2]
            reason = problem_reason(
                key, rule=rule_label, ingress=name, winner=winner_name, backend=backend
            )
        else:
            continue
        ref, service = ("Ingress", rule.ingress), rule.backend.rpartition(":")[0]
        id, symptom_text = f"path/{rule.ingress}/{rule_label}", symptom("rule-unused")
        yield Problem(id, "source", ref, symptom_text, reason, WARN, service=service, fix=ref)


def _check_gateways(view: View) -> Iterator[Problem]:
    for route in view.list("HTTPRoute"):
        is_attached = isinstance(route, Unsimulated) and any(list_attachments(view, route))
        reason = None if is_attached else _explain_parent(view, route)
        if reason is not None:
            yield _unserved(route, reason)
    for gateway in view.list("Gateway"):
        # Only ingress-nginx falls back to a fake certificate.
        if isinstance(gateway, Unsimulated) and gateways.has_own_proxy(view, gateway):
            yield from islice(_check_listeners(gateway), 1)
            continue
        for listener in get_maps(get_map(gateway.rest, "spec"), "listeners"):
            host = get_string(listener, "hostname")
            for reference in get_maps(get_map(listener, "tls"), "certificateRefs")[:1]:
                secret = gateways.reference_key(gateway, reference)
                yield from _check_tls(view, gateway, secret, (host,) if host else ())


def _check_listeners(gateway: Unsimulated) -> Iterator[Problem]:
    """Yield the listeners that Envoy Gateway has left out of a Gateway's proxy."""
    for listener in get_maps(get_map(gateway.rest, "status"), "listeners"):
        for each in get_maps(listener, "conditions"):
            if (each.get("type"), each.get("status")) == ("Programmed", "False"):
                name, message = get_string(listener, "name"), get_string(each, "message")
                yield _unserved(
                    gateway, problem_reason("listener-invalid", name=name, message=message)
                )


def _follow_reference(
    view: View, routing: Routing, source: Ref, rule: str, backend: WeightedBackend
) -> None:
    if backend.error in (MISSING_FILTER, UNSUPPORTED):
        id, reason = f"backend/{source[0]}/{source[1]}", problem_reason("unresolved", rule=rule)
        problem = Problem(id, "source", source, symptom("unresolved"), reason, fix=source)
        routing.problems.append(problem)
        return
    if backend.error != gateways.NOT_PERMITTED:
        _follow_backend(view, routing, source, rule, backend.name)
        return
    key = backend.name.rpartition(":")[0]
    namespace, _, name = key.partition("/")
    reason = problem_reason("backend-grant", rule=rule, name=name, namespace=namespace)
    id, symptom_text = f"backend/{source[0]}/{source[1]}/{key}", symptom("no-grant")
    routing.problems.append(
        Problem(id, "source", source, symptom_text, reason, service=key, fix=source)
    )


def _follow_backend(view: View, routing: Routing, source: Ref, rule: str, backend: str) -> None:
    """Record the Service port that a rule leads to, or why there is none."""
    key, _, backend_port = backend.rpartition(":")
    namespace, _, name = key.partition("/")
    service = view.get(Service, key)
    if service is None:
        if len(routing.problems) >= PROBLEM_CANDIDATES_MAX:
            return
        services = (
            each.metadata for each in view.list(Service) if key_of(each) != "default/kubernetes"
        )
        names = join_similar(name, (each.name for each in services if each.namespace == namespace))
        reason_key = "backend-missing" if names else "backend-none"
        reason = problem_reason(reason_key, rule=rule, name=name, names=names, namespace=namespace)
        symptom_text = symptom("no-service")
    else:
        ports = match_ports(service, backend_port)
        if ports or service.spec.external_name:
            routed_ports = routing.ports.setdefault(key, [])
            routed_ports += [each for each in ports if each not in routed_ports]
            return
        labels = (
            each.port if backend_port.isdecimal() else each.name for each in service.spec.ports
        )
        service_ports = join_names(filter(None, labels)) or join_names(
            e.port for e in service.spec.ports
        )
        reason = problem_reason(
            "backend-port", rule=rule, port=backend_port, name=name, ports=service_ports or "-"
        )
        symptom_text = symptom("no-endpoints")
    id = f"backend/{source[0]}/{source[1]}/{key}"
    routing.problems.append(
        Problem(id, "source", source, symptom_text, reason, service=key, fix=source)
    )


def _first_backend(source: AnyObject) -> str:
    """Return the key of the first Service that an Ingress or a route names, if any."""
    if isinstance(source, Ingress):
        paths = [
            path.backend for rule in source.spec.rules if rule.http for path in rule.http.paths
        ]
        backends = [*paths, source.spec.default_backend]
        names = (each.service.name for each in backends if each and each.service)
        return next((f"{source.metadata.namespace}/{name}" for name in names), "")
    rules = get_maps(get_map(source.rest, "spec"), "rules")
    keys = (
        gateways.reference_key(source, each)
        for rule in rules
        for each in get_maps(rule, "backendRefs")
    )
    return next(keys, "")


def _unserved(source: AnyObject, reason: Reason) -> Problem:
    ref, service = ref_of(source), _first_backend(source)
    id, symptom_text = f"unserved/{ref[0]}/{ref[1]}", symptom("not-served")
    return Problem(id, "source", ref, symptom_text, reason, service=service, fix=ref)


def _explain_class(view: View, ingress: Ingress) -> Reason:
    classes = view.list(IngressClass)
    served_classes = [
        each.metadata.name for each in classes if each.spec.controller == ingress_class.CONTROLLER
    ]
    annotated_class = ingress.metadata.annotations.get(ingress_class.CLASS_ANNOTATION)
    name = ingress.spec.ingress_class_name or annotated_class
    if not served_classes:
        return problem_reason("class-none", controller=ingress_class.CONTROLLER)
    return problem_reason(
        "class-other" if name else "class-unset", name=name or "", names=join_names(served_classes)
    )


def _explain_parent(view: View, route: AnyObject) -> Reason | None:
    """Return why no Gateway accepts a route, going by its first parent."""
    spec = get_map(route.rest, "spec")
    references = get_maps(spec, "parentRefs")
    if not get_maps(spec, "rules"):
        return None
    if not references:
        return problem_reason("gateway-unset")
    key = gateways.reference_key(route, references[0])
    gateway = view.get("Gateway", key)
    if not isinstance(gateway, Unsimulated):
        return problem_reason("gateway-missing", gateway=key)
    if not gateways.has_controller(view, gateway):
        name = get_string(get_map(gateway.rest, "spec"), "gatewayClassName")
        served_classes = [
            each.metadata.name
            for each in view.list("GatewayClass")
            if gateways.is_accepted_by_envoy(each) or gateways.is_ingress_class(each)
        ]
        if not served_classes:
            return problem_reason("gateway-no-class", gateway=key, name=name)
        return problem_reason(
            "gateway-class", gateway=key, name=name, served=join_names(served_classes)
        )
    listeners = gateways.find_listeners(view, gateway, route.metadata.namespace, references[0])
    if not listeners:
        return problem_reason("gateway-listener", gateway=key, namespace=route.metadata.namespace)
    hosts = join_names(get_string(each, "hostname") for each in listeners)
    route_hosts = join_names(get_strings(spec, "hostnames"))
    return problem_reason("gateway-host", gateway=key, wanted=route_hosts, hosts=hosts)


def _check_tls(
    view: View, source: AnyObject, key: str, hosts: tuple[str, ...]
) -> Iterator[Problem]:
    namespace, _, name = key.partition("/")
    id, secret, service = f"tls/{key}", ("Secret", key), _first_backend(source)
    if view.get(Secret, key) is None:
        reason, symptom_text = problem_reason("tls-missing", name=name), symptom("missing")
        command, fix = kubectl(namespace, "get", "secrets"), ref_of(source)
        yield Problem(
            id, "use", secret, symptom_text, reason, service=service, fix=fix, command=command
        )
        return
    for host in hosts:
        if load_certificate(view, key, host).fallback_reason:
            reason = problem_reason("tls-invalid", name=name, host=host)
            symptom_text = symptom("certificate")
            yield Problem(
                id, "use", secret, symptom_text, reason, WARN, service=service, fix=secret
            )
