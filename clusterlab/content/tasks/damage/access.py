"""Compares what each account may do."""

from collections.abc import Callable, Iterator
from itertools import filterfalse, islice

from clusterlab.content.tasks.damage.findings import Damage, name_object
from clusterlab.content.tasks.damage.survey import Change, Survey
from simulation.kube.api.rbac.authorizer import (
    BINDINGS,
    ROLES,
    SERVICE_ACCOUNT_PREFIX,
    rules_for,
)
from simulation.kube.api.rbac.users import service_account_user, user_named
from simulation.kube.objects.config import Namespace, ServiceAccount
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.rules.rbac import ANY, PolicyRule, break_down_rules, rule_allows
from simulation.kube.store.writes import Requester

EVERYWHERE = "--all-namespaces"


def compare_access(change: Change, is_exempt: Callable[[Damage], bool]) -> Iterator[Damage]:
    """Yield one permission for each account and namespace in which access that isn't exempt was granted or revoked."""
    before, after = change.before, change.after
    if _read_rbac(before) == _read_rbac(after):
        return
    old, new = _list_accounts(before), _list_accounts(after)
    removed = [user for name, user in old.items() if name not in new]
    added = [user for name, user in new.items() if name not in old]
    for namespace in ["", *(each.metadata.name for each in after.store.list(Namespace))]:
        for name, user in (old | new).items():
            stranger = Requester("", user.groups)
            # An account may have been renamed.
            had = _list_rules(before, [user, *(() if name in old else removed)], namespace)
            has = _list_rules(after, [user] if name in new else [stranger, *added], namespace)
            params = {"account": name, "place": namespace or EVERYWHERE}
            if is_exempt(Damage("revoked", params)):
                # Access that has to be taken away is no excuse for granting it again.
                had = _list_rules(before, [stranger], namespace)
            for key, extra in (
                ("revoked", _list_extra(had, has)),
                ("granted", _list_extra(has if name in new else [], had)),
            ):
                found = (Damage(key, params | {"access": each}) for each in extra)
                yield from islice(filterfalse(is_exempt, found), 1)


def _read_rbac(survey: Survey) -> list[object]:
    objects = (each for kind in (*ROLES, *BINDINGS) for each in survey.store.list(kind))
    return [*objects, *survey.store.keys("ServiceAccount")]


def _list_accounts(survey: Survey) -> dict[str, Requester]:
    """Return the ServiceAccounts, and the users and groups that a binding names."""
    accounts = [
        service_account_user(each.metadata.namespace, each.metadata.name)
        for each in survey.store.list(ServiceAccount)
        if each.metadata.namespace not in SYSTEM_NAMESPACES
    ]
    for binding in (each for kind in BINDINGS for each in survey.store.list(kind)):
        for subject in binding.rest.get("subjects") or ():
            name, kind = str(subject.get("name")), subject.get("kind")
            if kind != "ServiceAccount":
                accounts.append(user_named(name, (name,) if kind == "Group" else ()))
    return {_name_account(each.name): each for each in accounts}


def _name_account(user: str) -> str:
    key = user.removeprefix(SERVICE_ACCOUNT_PREFIX)
    return user if key == user else name_object("ServiceAccount", key.replace(":", "/"))


def _list_rules(survey: Survey, users: list[Requester], namespace: str) -> list[PolicyRule]:
    return [rule for each in users for rule in rules_for(survey.world, each, namespace)[0]]


def _list_extra(rules: list[PolicyRule], others: list[PolicyRule]) -> Iterator[str]:
    """Yield the permissions that some rules have and others don't, such as "get pods"."""
    for _, request in break_down_rules(each for each in rules if each not in others):
        if not any(rule_allows(each, request) for each in others):
            group = f".{request.group}" if request.resource == ANY and request.group else ""
            yield f"{request.verb} {request.resource or request.url}{group}"
