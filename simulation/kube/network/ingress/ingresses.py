"""Translates Ingresses into locations, canaries and certificates.

Follows createServers, getBackendServers and mergeAlternativeBackends in
internal/ingress/controller/controller.go. Ingresses are processed oldest first, so the older one wins a
conflict.
"""

from msgspec.structs import replace

from simulation.kernel.messages import phrase
from simulation.kernel.units import SECOND
from simulation.kube.network.ingress.annotations.options import (
    Options,
    decode_secret_value,
    parse_aliases,
    parse_canary,
    parse_options,
)
from simulation.kube.network.ingress.annotations.response_headers import AnnotationResolver
from simulation.kube.network.ingress.certificates import (
    FAKE_CERTIFICATE,
    Certificate,
    KeyPairError,
    load_key_pair,
    matches_hostname,
)
from simulation.kube.network.ingress.routing import PREFIX, RouteRule
from simulation.kube.objects.config import ConfigMap, Secret
from simulation.kube.objects.service import Ingress, IngressBackend, IngressClass
from simulation.kube.rules.ingress_class import is_served
from simulation.kube.store.view import View

SETTINGS = "ingress-nginx/ingress-nginx-controller"
"""The ConfigMap that the controller reads."""
IMPLEMENTATION = "ImplementationSpecific"


def list_served_ingresses(view: View) -> list[Ingress]:
    """Return the Ingresses of ingress-nginx's classes, oldest first.

    API timestamps have one-second resolution. Ties are sorted by name in descending order (sortIngressSlice in
    store/store.go).
    """
    classes = view.list(IngressClass)
    found = [each for each in view.list(Ingress) if is_served(classes, each)]
    found.sort(key=ingress_key, reverse=True)
    found.sort(key=lambda each: (each.metadata.creation_timestamp or 0) // SECOND)
    return found


def ingress_key(ingress: Ingress) -> str:
    """Return "namespace/name"."""
    return f"{ingress.metadata.namespace}/{ingress.metadata.name}"


def build_ingress_rules(view: View, ingresses: list[Ingress]) -> tuple[RouteRule, ...]:
    """Return every location, along with the canary that shares its requests."""
    rules: list[RouteRule] = []
    canaries: list[RouteRule] = []
    sources = _sources(view)
    for ingress in ingresses:
        found = _locations(ingress, sources)
        (canaries if any(each.canary for each in found) else rules).extend(found)
    for canary in canaries:
        _merge(rules, canary)
    return (*rules, *_defaults(ingresses, sources))


def _defaults(ingresses: list[Ingress], sources: AnnotationResolver) -> list[RouteRule]:
    """Return where paths lead that no rule of a host has: the first Ingress with that host decides.

    Hosts that no Ingress has are left to one with a default backend and no rules (createServers).
    """
    found: dict[str, RouteRule] = {}
    for ingress in ingresses:
        backend, name = ingress.spec.default_backend, ingress_key(ingress)
        if parse_canary(ingress, "") is not None:
            continue
        is_service = backend is not None and backend.service is not None
        to = backend_of(ingress.metadata.namespace, backend) if backend and is_service else ""
        options = UNTOUCHED if ingress.spec.rules else _of_all(parse_options(ingress, sources))
        for host in [rule.host for rule in ingress.spec.rules] or [""]:
            if host not in found and (host or to):
                found[host] = RouteRule(host, "/", PREFIX, to, True, options, None, name)
    return list(found.values())


UNTOUCHED = Options(ssl_redirect=False)
"""Annotations are about the paths of an Ingress, not about what is left over."""


def _of_all(options: Options) -> Options:
    """Return what holds for an Ingress without rules: it neither redirects nor rewrites."""
    return replace(
        options, ssl_redirect=False, redirect_to="", app_root="", rewrite_target="", use_regex=False
    )


def _sources(view: View) -> AnnotationResolver:
    own = view.get(ConfigMap, SETTINGS)
    return AnnotationResolver(
        lambda key: view.get(Secret, key),
        lambda key: view.get(ConfigMap, key),
        own.data if own else {},
    )


def _locations(ingress: Ingress, sources: AnnotationResolver) -> list[RouteRule]:
    spec, name = ingress.spec, ingress_key(ingress)
    options = parse_options(ingress, sources)
    found = []

    for rule in spec.rules:
        hosts = (rule.host, *(parse_aliases(ingress) if rule.host else ()))
        for path in rule.http.paths if rule.http else ():
            if path.backend.service is None:
                continue
            backend = backend_of(ingress.metadata.namespace, path.backend)
            canary, sort = parse_canary(ingress, backend), path.path_type or IMPLEMENTATION
            found += [
                RouteRule(host, path.path or "/", sort, backend, False, options, canary, name)
                for host in hosts
            ]
    return found


def backend_of(namespace: str, backend: IngressBackend) -> str:
    """Return "namespace/service:port"."""
    assert backend.service is not None, f"a backend in {namespace} names no Service"
    port = backend.service.port
    return f"{namespace}/{backend.service.name}:{port.number or port.name}"


def _merge(rules: list[RouteRule], canary: RouteRule) -> None:
    """Let a canary share the requests of the same host and path; one at most, and never of itself."""
    for number, rule in enumerate(rules):
        is_same = (rule.host, rule.path, rule.path_type) == (
            canary.host,
            canary.path,
            canary.path_type,
        )
        if is_same and rule.canary is None and rule.backend != canary.backend:
            rules[number] = replace(rule, canary=canary.canary)


def build_ingress_certificates(view: View, ingresses: list[Ingress]) -> dict[str, Certificate]:
    """Return the certificate for each host named by an Ingress that has a TLS section."""
    found: dict[str, Certificate] = {}
    for ingress in ingresses:
        if not ingress.spec.tls:
            continue
        for rule in ingress.spec.rules:
            if rule.host and rule.host not in found:
                found[rule.host] = _certificate(view, ingress, rule.host)
    return found


def _certificate(view: View, ingress: Ingress, host: str) -> Certificate:
    """Return the certificate of a host, or the controller's own and why it is shown.

    Without an entry for the host any certificate of the Ingress that names it will do
    (extractTLSSecretName).
    """
    namespace = ingress.metadata.namespace
    named = [each.secret_name for each in ingress.spec.tls if host in each.hosts]
    if named and named[0]:
        return load_certificate(view, f"{namespace}/{named[0]}", host)
    for each in ingress.spec.tls if not named else ():
        found = load_certificate(view, f"{namespace}/{each.secret_name}", host)
        if found.secret:
            return found
    return replace(
        FAKE_CERTIFICATE, why=phrase("tls-no-secret-name", ingress=ingress_key(ingress), host=host)
    )


def load_certificate(view: View, key: str, host: str) -> Certificate:
    """Return a Secret's certificate for a host, or the controller's default certificate and the reason for using
    it.
    """
    secret = view.get(Secret, key)
    if secret is None:
        return replace(FAKE_CERTIFICATE, why=phrase("tls-no-secret", secret=key))
    files = [decode_secret_value(secret.data.get(name, "")) for name in ("tls.crt", "tls.key")]
    if not all(files):
        return replace(FAKE_CERTIFICATE, why=phrase("tls-incomplete-secret", secret=key))
    try:
        certificate = load_key_pair(*files, key)
    except KeyPairError as problem:
        return replace(FAKE_CERTIFICATE, why=f"Secret {key}: {problem}")
    if not matches_hostname(certificate, host):
        return replace(FAKE_CERTIFICATE, why=phrase("tls-wrong-host", secret=key, host=host))
    return certificate
