"""`kubectl auth reconcile`: adds a file's rules and subjects to roles and bindings, keeping existing ones.

Follows pkg/registry/rbac/reconciliation and kubectl's auth/reconcile.go.
"""

from typing import Any

from simulation.kernel.records import Json
from simulation.kube.api.reads import lookup_by_key
from simulation.kube.api.serialization.codec import from_json, to_json
from simulation.kube.objects.config import Namespace
from simulation.kube.rules.rbac import break_down_rules, rule_allows
from simulation.kube.world import World
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cmd.util.manifests import Manifest, admit_manifest, load_manifests
from simulation.kubectl.cmd.util.writes import compute_patch, plan_patch, plan_write
from simulation.kubectl.session import Session
from simulation.shell.errors import CommandError
from simulation.shell.streams import STDERR

ROLES, BINDINGS = ("ClusterRole", "Role"), ("ClusterRoleBinding", "RoleBinding")
AUTOUPDATE = "rbac.authorization.kubernetes.io/autoupdate"
"""An annotation: who sets it to "false" wants no change."""
WORD = "reconciled"
RULE = ("verbs", "apiGroups", "resources", "resourceNames", "nonResourceURLs")
SUBJECT = ("kind", "apiGroup", "name", "namespace")


def reconcile(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan what the roles and bindings of the manifests lack; all else in them is passed over."""
    if call.args or not call.has_files:
        raise CommandError("error: must specify one of -f and -k")
    if call.dry_run == "server":
        raise CommandError("error: --dry-run=server for command reconcile is not supported yet")
    for given in load_manifests(session, call):
        if given.resource.kind in (*ROLES, *BINDINGS):
            _one(world, session, call, given)


def _one(world: World, session: Session, call: ParsedCommand, given: Manifest) -> None:
    resource = given.resource
    wanted = admit_manifest(world, resource, given.document, "")
    live = lookup_by_key(world, resource.kind, given.key)
    field = "rules" if resource.kind in ROLES else "subjects"
    expected = to_json(wanted, world.calendar)
    if live is None:
        _ensure_namespace(world, session, call, given.namespace)
        plan_write(world, session, call, "create", resource, wanted, WORD)
        _tell(world, session, "create", "", {f"missing {field} added": expected.get(field) or []})
        return
    before = to_json(live, world.calendar)
    if expected.get("roleRef") != before.get("roleRef"):
        # What a binding refers to can never be changed.
        if not call.dry_run:
            session.act("delete", live, "")
        plan_write(world, session, call, "create", resource, wanted, WORD)
        _tell(world, session, "recreate", "", {})
        return
    after, missing, extra = _merged(call, field, before, expected)
    is_kept = (before["metadata"].get("annotations") or {}).get(AUTOUPDATE) == "false"
    plan_patch(
        world,
        session,
        call,
        live,
        compute_patch(world, live, before if is_kept else after),
        WORD,
        WORD,
    )
    if after != before:
        caveat = f", but object opted out ({AUTOUPDATE}: false)" if is_kept else ""
        told = {f"missing {field} added": missing, f"extra {field} removed": extra}
        _tell(world, session, "update", caveat, told)


def _ensure_namespace(world: World, session: Session, call: ParsedCommand, name: str) -> None:
    """Plan a namespace that is missing."""
    made = {
        each.write.object.metadata.name
        for each in session.acts
        if isinstance(each.write.object, Namespace)
    }
    if (
        name
        and not call.dry_run
        and name not in made
        and lookup_by_key(world, "Namespace", name) is None
    ):
        content = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
        session.act("create", from_json(content, world.calendar), "")


def _merged(
    call: ParsedCommand, field: str, before: Json, expected: Json
) -> tuple[Json, list[Json], list[Json]]:
    """Return a role or a binding with what it lacks, that, and what it loses."""
    held, wanted = before.get(field) or [], expected.get(field) or []
    if field == "rules":
        missing, extra = _uncovered(held, wanted), _uncovered(wanted, held)
        removes = call.on("remove-extra-permissions")
    else:
        missing = [each for each in wanted if each not in held]
        extra = [each for each in held if each not in wanted]
        removes = call.on("remove-extra-subjects")
    extra = extra if removes else []
    after = {**before, "metadata": dict(before["metadata"])}
    for name in ("annotations", "labels"):
        both = {**(expected["metadata"].get(name) or {}), **(before["metadata"].get(name) or {})}
        if both:
            after["metadata"][name] = both
    if missing or extra:
        after[field] = wanted if removes else [*held, *missing]
    return after, missing, extra


def _uncovered(held: list[Json], wanted: list[Json]) -> list[Json]:
    """Return the rules that others do not cover, taken apart."""
    return [
        one
        for one, asked in break_down_rules(wanted)
        if not any(rule_allows(each, asked) for each in held)
    ]


def _tell(
    world: World, session: Session, what: str, caveat: str, changes: dict[str, list[Json]]
) -> None:
    lines = [f"\treconciliation required {what}{caveat}"]
    for title, each in changes.items():
        lines += [f"\t{title}:", *(f"\t\t{_shown(one)}" for one in each)] if each else []
    session.say(world.now, "\n".join(lines), STDERR)


def _shown(value: Json) -> str:
    """Return a rule or a subject as Go prints it."""
    fields = SUBJECT if "kind" in value else RULE
    shown = (
        f"{name[0].upper()}{name[1:]}".replace("Api", "API") + f":{_text(value.get(name), fields)}"
        for name in fields
    )
    return f"{{{' '.join(shown)}}}"


def _text(value: Any, fields: tuple[str, ...]) -> str:
    return f"[{' '.join(value or ())}]" if fields is RULE else str(value or "")
