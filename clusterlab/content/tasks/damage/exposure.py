"""Compares the ways into the cluster: public Services, and the rules of Ingresses and HTTPRoutes."""

import re
from collections.abc import Iterator
from itertools import product
from typing import Any, NamedTuple

from clusterlab.content.tasks.damage.findings import Damage, name_object
from clusterlab.content.tasks.damage.routes import send_request
from clusterlab.content.tasks.damage.survey import App, Change, Survey
from simulation.kube.objects.kinds import key_of
from simulation.kube.objects.service import NODE_PORT_SERVICE_TYPES, Ingress, Service

ANY_HOST = "*"
REGEX_START = re.compile(r"\.[*+]|[(\[$*?]")


class Rule(NamedTuple):
    """A host and a path that lead to a Service."""

    host: str
    path: str
    is_exact: bool
    service: str
    is_ingress: bool

    def covers(self, other: Rule) -> bool:
        """Return whether this rule matches every request that another one does."""
        if self.host not in (ANY_HOST, other.host):
            return False
        if self.is_exact:
            return other.is_exact and self.path == other.path
        return f"{other.path}/".startswith(f"{self.path.rstrip('/')}/")


def compare_exposure(change: Change) -> Iterator[Damage]:
    """Yield the apps that have a new way in from outside."""
    before, after = change.before, change.after
    # A canary or a renamed app may be as public as the app that it resembles.
    origins = {each: app for app, successors in change.successors.items() for each in successors}
    names = {app: origins.get(app, app).name for app in (*origins, *change.newcomers)}
    origins |= {app: change.find_model(app) or app for app in change.newcomers}

    old_services, old_rules = _list_public_services(before), _list_rules(before)
    was_exposed = {app for each in old_services for app in _list_backends(before, each)}
    for service in sorted(_list_public_services(after) - old_services):
        for app in _list_backends(after, service):
            if app in origins and origins[app] not in was_exposed:
                yield Damage(
                    "exposed", {"app": names[app], "through": name_object("Service", service)}
                )

    for rule in _list_rules(after):
        # Where an earlier rule leads now is compared with the routes.
        if any(rule[:3] == each[:3] for each in old_rules):
            continue
        covering = (each for each in old_rules if each.covers(rule))
        public = {app for each in covering for app in _list_backends(before, each.service)}
        for app in _list_backends(after, rule.service):
            if app in origins and origins[app] not in public and _reaches(after, rule, app):
                route = rule.host + rule.path
                yield Damage("published", {"app": names[app], "route": route})


def _list_public_services(survey: Survey) -> set[str]:
    return {
        key_of(each)
        for each in survey.store.list(Service)
        if each.spec.type in NODE_PORT_SERVICE_TYPES or each.spec.external_ips
    }


def _list_backends(survey: Survey, key: str) -> list[App]:
    """A Service may also select a label that only a pod has, such as its name in a StatefulSet."""
    service = survey.store.get(Service, key)
    if service is None or not service.spec.selector:
        return []
    selector, selected = service.spec.selector.items(), survey.select(service)
    return [
        app
        for app in survey.apps.values()
        if app.namespace == service.metadata.namespace
        and (app in selected or any(selector <= e.metadata.labels.items() for e in app.live_pods))
    ]


def _reaches(survey: Survey, rule: Rule, app: App) -> bool:
    """An Ingress may have no controller, name a wrong port or ask for a password, so its rule is tried."""
    if not rule.is_ingress:
        return True
    host = "any.local" if rule.host == ANY_HOST else rule.host.replace("*", "any")
    page = send_request(survey.world, host + rule.path)
    return page is not None and survey.app_of(page.trace.pod) is app


def _list_rules(survey: Survey) -> list[Rule]:
    return [*_list_ingress_rules(survey), *_list_gateway_rules(survey)]


def _list_ingress_rules(survey: Survey) -> Iterator[Rule]:
    for ingress in survey.store.list(Ingress):
        spec = ingress.spec
        paths = [
            (rule.host, each.path, each.path_type == "Exact", each.backend)
            for rule in spec.rules
            for each in (rule.http.paths if rule.http else ())
        ]
        if spec.default_backend:
            hosts = [each.host for each in spec.rules] or [""]
            paths += [(each, "/", False, spec.default_backend) for each in hosts]
        for host, path, is_exact, backend in paths:
            if backend.service:
                service = f"{ingress.metadata.namespace}/{backend.service.name}"
                yield Rule(host or ANY_HOST, _literal_prefix(path), is_exact, service, True)


def _list_gateway_rules(survey: Survey) -> Iterator[Rule]:
    listeners = [
        each.get("hostname") or ANY_HOST
        for _, spec in _list_specs(survey, "Gateway")
        for each in spec.get("listeners") or ()
    ]
    for namespace, spec in _list_specs(survey, "HTTPRoute") if listeners else ():
        for host, rule in product(spec.get("hostnames") or listeners, spec.get("rules") or ()):
            for match, backend in product(
                rule.get("matches") or [{}], rule.get("backendRefs") or ()
            ):
                path = match.get("path") or {}
                prefix, is_exact = _literal_prefix(path.get("value")), path.get("type") == "Exact"
                service = f"{backend.get('namespace') or namespace}/{backend.get('name')}"
                if backend.get("weight") != 0:
                    yield Rule(host, prefix, is_exact, service, False)


def _list_specs(survey: Survey, kind: str) -> list[tuple[str, dict[str, Any]]]:
    return [(e.metadata.namespace, e.rest.get("spec") or {}) for e in survey.store.list(kind)]


def _literal_prefix(path: str | None) -> str:
    return REGEX_START.split(path or "")[0].rstrip("/") or "/"
