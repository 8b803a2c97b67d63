"""`kubectl set env`, `resources`, `serviceaccount`, `selector` and `subject`, and `kubectl diff`."""

import difflib
import re
from base64 import b64decode
from typing import TYPE_CHECKING, Any

import msgspec

from simulation.formats import quantities
from simulation.kube.api.reads import lookup_by_key
from simulation.kube.api.registry.create import dry_run_create
from simulation.kube.api.serialization.codec import to_json, to_yaml
from simulation.kube.api.serialization.conversion import convert_to_version
from simulation.kube.objects.config import ConfigMap, Secret
from simulation.kube.objects.kinds import AnyObject
from simulation.kube.store.writes import Patch, Refused
from simulation.kubectl.cli.parser import Call
from simulation.kubectl.cli.resources import Resource, resolve_resource
from simulation.kubectl.cmd.apply import compute_apply_patch, require_files
from simulation.kubectl.cmd.update import NAMES_REQUIRED_ERROR, update_template
from simulation.kubectl.cmd.util.manifests import (
    Manifest,
    RejectedError,
    admit_manifest,
    load_manifests,
    resolve_objects,
)
from simulation.kubectl.cmd.util.writes import dry_run_patch, try_plan_patch
from simulation.kubectl.errors import NO_RESOURCES, refusal_text
from simulation.kubectl.session import STDERR, Session
from simulation.shell.errors import CommandError

if TYPE_CHECKING:
    from simulation.kube.world import World

Content = dict[str, Any]
INVALID_ENV_CHARACTERS = re.compile(r"[^a-zA-Z0-9_]")
"""Characters that are allowed in keys but not in environment variable names."""
FAILED = 2
"""The status of `diff` when it could not compare."""


def set_env(world: "World", session: Session, call: Call) -> None:
    """Plan new environment variables of containers, or list them."""
    given = [each for each in (*call.args, *call.values("env")) if _is_variable(each)]
    names = tuple(each for each in call.args if not _is_variable(each))
    if not names and not call.has_files:
        raise CommandError(NAMES_REQUIRED_ERROR)
    taken = _taken_from(world, call) if call.given("from") else []
    for each in taken:
        (chosen,) = each["valueFrom"].values()
        name = each["name"].removeprefix(call.flag("prefix"))
        if chosen["key"] != name:
            session.say(world.now, f"Warning: key {chosen['key']} transferred to {name}", STDERR)
    listed: list[str] = []
    for resource, obj in resolve_objects(world, session, msgspec.structs.replace(call, args=names)):
        content = to_json(obj, world.calendar)
        for container in _containers(session, world, call, resource, obj, content):
            _set_variables(container, given)
            _refer(container, taken)
            if call.on("list"):
                listed += _listed(world, call, resource, obj, container)
        if (given or taken) and not call.on("list"):
            update_template(world, session, call, obj, content, "env")
    if listed:
        session.say(world.now, "\n".join(listed))


def _is_variable(word: str) -> bool:
    return "=" in word.lstrip("=") or (word.endswith("-") and len(word) > 1)


def _listed(
    world: "World", call: Call, resource: Resource, obj: AnyObject, container: Content
) -> list[str]:
    """Return the variables of a container as `--list` shows them; --resolve looks their values up."""
    found = [f"# {resource.kind} {obj.metadata.name}, container {container['name']}"]
    for each in container.get("env", ()):
        chosen = each.get("valueFrom") or {}
        source = next((one for one in SOURCES if f"{one}KeyRef" in chosen), "")
        asked = chosen.get(f"{source}KeyRef") or {}
        told = f"from {source.lower()} {asked.get('name')}, key {asked.get('key')}"
        name, value = each["name"], each.get("value", "")
        if call.on("resolve") and source:
            value, source = _value_of(world, obj, source, asked), ""
        found.append(f"# {name} {told}" if source else f"{name}={value}")
    return found


def _value_of(world: "World", obj: AnyObject, source: str, asked: Content) -> str:
    """Return the value of a ConfigMap or Secret key. Raise CommandError if it doesn't exist."""
    kind, name, key = KINDS_OF[source], asked.get("name"), str(asked.get("key"))
    held = lookup_by_key(world, kind, f"{obj.metadata.namespace}/{name}")
    if not isinstance(held, ConfigMap | Secret):
        raise CommandError(f'Error from server (NotFound): {kind.lower()}s "{name}" not found')
    if key not in held.data:
        raise CommandError(f"error: key {key} not found in {source.lower()} {name}")
    text = held.data[key]
    return b64decode(text).decode(errors="replace") if kind == "Secret" else text


SOURCES = ("configMap", "secret")
KINDS_OF = {"configMap": "ConfigMap", "secret": "Secret"}


def _taken_from(world: "World", call: Call) -> list[Content]:
    """Return a variable for each key of the ConfigMap or Secret that --from names."""
    word = call.flag("from")
    sort, slash, name = word.partition("/")
    resource = resolve_resource(sort) if slash else None
    if resource is None or resource.kind not in ("ConfigMap", "Secret"):
        raise CommandError(f'error: unsupported resource specified in --from: "{word}"')
    found = lookup_by_key(world, resource.kind, f"{call.namespace}/{name}")
    if not isinstance(found, ConfigMap | Secret):
        raise CommandError(f'Error from server (NotFound): {resource.full} "{name}" not found')
    field = f"{SOURCES[resource.kind == 'Secret']}KeyRef"
    wanted, prefix = call.every("keys"), call.flag("prefix")
    return [
        {
            "name": prefix + INVALID_ENV_CHARACTERS.sub("_", key).upper(),
            "valueFrom": {field: {"key": key, "name": name}},
        }
        for key in sorted(found.data)
        if not wanted or key in wanted
    ]


def _refer(container: Content, taken: list[Content]) -> None:
    """Add variables that come from elsewhere to a container."""
    if taken:
        names = {each["name"] for each in taken}
        kept = [each for each in container.get("env", ()) if each["name"] not in names]
        container["env"] = [*kept, *taken]


def _set_variables(container: Content, given: list[str]) -> None:
    variables = {each["name"]: each for each in container.get("env", ())}
    for word in given:
        if "=" not in word:
            variables.pop(word.removesuffix("-"), None)
            continue
        key, _, value = word.partition("=")
        variables[key] = {"name": key, "value": value}
    container.pop("env", None)
    if variables:
        container["env"] = list(variables.values())


def set_resources(world: "World", session: Session, call: Call) -> None:
    """Plan new requests and limits of containers."""
    if not call.args and not call.has_files:
        raise CommandError(NO_RESOURCES)
    if not call.given("limits") and not call.given("requests"):
        raise CommandError(
            "error: you must specify an update to requests or limits (in the form of --requests/--limits)"
        )
    wanted = {field: _amounts(call, field) for field in ("limits", "requests") if call.given(field)}
    for resource, obj in resolve_objects(world, session, call):
        content = to_json(obj, world.calendar)
        for container in _containers(session, world, call, resource, obj, content):
            held = container.setdefault("resources", {})
            for field, amounts in wanted.items():
                held[field] = {**held.get(field, {}), **amounts}
        update_template(world, session, call, obj, content, "resources")


def _amounts(call: Call, field: str) -> dict[str, str]:
    found = {}
    for each in call.every(field):
        key, equals, value = each.partition("=")
        if not equals or not key:
            raise CommandError(
                f"error: Invalid argument syntax {each}, expected <resource>=<value>"
            )
        try:
            quantities.parse_quantity(value)
        except ValueError as trouble:
            why = str(trouble).rpartition('": ')[2]
            raise CommandError(f"error: {why}") from None
        found[key] = value
    return found


def _containers(
    session: Session,
    world: "World",
    call: Call,
    resource: Resource,
    obj: AnyObject,
    content: Content,
) -> list[Content]:
    """Return the containers of a template that a line means; complain if there is none."""
    spec = content.get("spec", {})
    found = (spec.get("template", {}).get("spec") or spec).get("containers", [])
    name = call.flag("containers")
    meant: list[Content] = [each for each in found if name in ("", "*", each["name"])]
    if not meant:
        if not found:
            typed = f"{resource.typed}/{obj.metadata.name}"
            session.complain(world.now, f"error: {typed} has no pod template")
        elif call.verb == "set resources":
            session.complain(world.now, f"error: unable to find container named {name}")
        else:
            typed = f"{resource.kind}/{obj.metadata.name}"
            session.warn(world.now, f'{typed} does not have any containers matching "{name}"')
    return meant


def set_service_account(world: "World", session: Session, call: Call) -> None:
    """Plan another ServiceAccount for the pods of a workload."""
    if not call.args:
        raise CommandError("error: serviceaccount is required")
    *names, account = call.args
    if not names and not call.has_files:
        raise CommandError(NO_RESOURCES)
    for resource, obj in resolve_objects(
        world, session, msgspec.structs.replace(call, args=tuple(names))
    ):
        content = to_json(obj, world.calendar)
        spec = (content.get("spec", {}).get("template") or {}).get("spec")
        if resource.kind == "Pod":
            spec = content["spec"]
        if spec is None:
            session.complain(
                world.now, f"error: {resource.typed}/{obj.metadata.name} has no pod template"
            )
            continue
        spec |= {"serviceAccountName": account, "serviceAccount": account}
        update_template(world, session, call, obj, content, "serviceaccount")


def set_selector(world: "World", session: Session, call: Call) -> None:
    """Plan another selector for a Service."""
    *names, text = call.args or ("",)
    if "=" not in text:
        raise CommandError("error: one or more selectors must be specified as a key=value pair")
    pairs = dict(each.split("=", 1) for each in text.split(",") if "=" in each)
    for resource, obj in resolve_objects(
        world, session, msgspec.structs.replace(call, args=tuple(names))
    ):
        if resource.kind != "Service":
            session.complain(world.now, "error: setting a selector is only supported for Services")
            continue
        # A strategic merge would keep the keys that are not named.
        patch = Patch("json", [{"op": "add", "path": "/spec/selector", "value": pairs}])
        try_plan_patch(world, session, call, obj, patch, "selector updated")


def set_subject(world: "World", session: Session, call: Call) -> None:
    """Plan more subjects for a RoleBinding or a ClusterRoleBinding."""
    wanted: list[Content] = [
        {"apiGroup": "rbac.authorization.k8s.io", "kind": kind, "name": name}
        for kind, flag in (("User", "user"), ("Group", "group"))
        for name in call.every(flag)
    ]
    for each in call.every("serviceaccount"):
        namespace, colon, name = each.partition(":")
        if not colon or not name:
            raise CommandError("error: serviceaccount must be <namespace>:<name>")
        wanted.append({"kind": "ServiceAccount", "name": name, "namespace": namespace})
    if not wanted:
        raise CommandError(
            "error: you must specify at least one value of user, group or serviceaccount"
        )
    for resource, obj in resolve_objects(world, session, call):
        if not resource.kind.endswith("RoleBinding"):
            session.complain(
                world.now,
                "error: setting subjects is only supported for RoleBinding/ClusterRoleBinding",
            )
            continue
        held = to_json(obj, world.calendar).get("subjects") or []
        new = [*held, *(each for each in wanted if each not in held)]
        patch = Patch("merge", {"subjects": new})
        try_plan_patch(world, session, call, obj, patch, "subjects updated")


# --- diff


def diff(world: "World", session: Session, call: Call) -> None:
    """Show what `apply` of the same files would change; the status is 1 if it is anything."""
    try:
        require_files(call)
        compared = [
            (given, _before_and_after(world, given)) for given in load_manifests(session, call)
        ]
    except CommandError as problem:
        if isinstance(problem, RejectedError):
            session.problems += problem.problems
        raise CommandError(problem.text, FAILED) from None
    for given, (before, after) in compared:
        name = f"{given.resource.api_version.replace('/', '.')}.{given.resource.kind}.{given.namespace}.{given.name}"
        lines = difflib.unified_diff(
            before.splitlines(),
            after.splitlines(),
            f"/tmp/LIVE/{name}",
            f"/tmp/MERGED/{name}",
            lineterm="",
        )
        for number, line in enumerate(lines):
            if number == 0:
                session.say(world.now, f"diff -u -N /tmp/LIVE/{name} /tmp/MERGED/{name}")
                session.failed = True
            session.say(world.now, line)


def _before_and_after(world: "World", given: Manifest) -> tuple[str, str]:
    live, version = lookup_by_key(world, given.resource.kind, given.key), given.resource.api_version
    if live is None:
        # What a dry run of the creation on the server gives back.
        made = dry_run_create(world, admit_manifest(world, given.resource, given.document, ""))
        if isinstance(made, Refused):
            raise CommandError(refusal_text(made))
        return "", to_yaml(convert_to_version(to_json(made, world.calendar), version))
    before = to_json(live, world.calendar)
    patch = compute_apply_patch(world, given, live, is_noted=False)
    after = to_json(dry_run_patch(world, live, patch, document=given.document), world.calendar)
    texts = (to_yaml(convert_to_version(_shown(each), version)) for each in (before, after))
    return next(texts), next(texts)


def _shown(content: Content) -> Content:
    """Leave out what apply itself notes."""
    meta = dict(content.get("metadata", {}))
    annotations = {
        key: value
        for key, value in meta.get("annotations", {}).items()
        if not key.startswith("kubectl.kubernetes.io/last-applied")
    }
    meta.pop("annotations", None)
    if annotations:
        meta["annotations"] = annotations
    return {**content, "metadata": meta}
