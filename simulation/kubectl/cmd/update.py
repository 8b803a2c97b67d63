"""Verbs that update one aspect of an object: scale, label, annotate, taint, cordon and set image."""

import re
from typing import TYPE_CHECKING, Any

import msgspec

from simulation.kube.api.registry.scale import replicas_patch, scale_of
from simulation.kube.limits import INT32_MAX
from simulation.kube.objects.field_errors import (
    format_value,
    validate_label_key,
    validate_label_value,
)
from simulation.kube.objects.kinds import KINDS, AnyObject, kind_of
from simulation.kube.objects.node import Node, Taint
from simulation.kube.objects.pod import Pod, PodSpec, PodTemplateSpec
from simulation.kube.store.writes import Patch
from simulation.kubectl.cli.parser import Call
from simulation.kubectl.cli.resources import RESOURCES, Target, resolve_resource
from simulation.kubectl.client import fetch_targets
from simulation.kubectl.cmd.create.errors import status_message
from simulation.kubectl.cmd.util.manifests import RejectedError, resolve_objects, resolve_targets
from simulation.kubectl.cmd.util.writes import (
    CHANGE_CAUSE,
    compute_patch,
    plan_patch,
    try_plan_patch,
)
from simulation.kubectl.errors import NO_RESOURCES, required_flags_error, usage_error
from simulation.kubectl.printers.output import ResourceInfos
from simulation.kubectl.session import Session
from simulation.shell.errors import CommandError
from simulation.shell.integers import parse_int

if TYPE_CHECKING:
    from simulation.kube.world import World

replace = msgspec.structs.replace
NAMES_REQUIRED_ERROR = (
    "error: one or more resources must be specified as <resource> <name> or <resource>/<name>"
)


def scale(world: "World", session: Session, call: Call) -> None:
    """Plan a new number of replicas."""
    text = call.flag("replicas")
    if not text:
        raise required_flags_error("replicas")
    replicas = parse_int(text, "--replicas")
    if not 0 <= replicas <= INT32_MAX:
        raise CommandError(
            "error: The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0"
        )
    for _, obj in _to_scale(world, session, call):
        scale = scale_of(obj)
        if scale is None:
            session.complain(
                world.now,
                "Error from server (NotFound): the server could not find the requested resource",
            )
            continue
        wanted = call.flag("current-replicas")
        if wanted and parse_int(wanted, "--current-replicas") not in (-1, scale.wanted):
            session.complain(
                world.now, f"error: Expected replicas to be {wanted}, was {scale.wanted}"
            )
            continue
        try_plan_patch(world, session, call, obj, replicas_patch(replicas), "scaled")


def _to_scale(world: "World", session: Session, call: Call) -> ResourceInfos:
    """Return what a call names; raise CommandError if nothing of it is there."""
    wanted = resolve_targets(session, call)
    if not wanted:
        raise CommandError(NO_RESOURCES)
    found, problems = fetch_targets(world, call, wanted)
    if not found:
        why = [each.partition("): ")[2] or each for each in problems]
        listed = f" [{', '.join(why)}]" if len(why) > 1 else "".join(f" {each}" for each in why)
        raise CommandError(f"error: no objects passed to scale{listed}")
    for problem in problems:
        session.complain(world.now, problem)
    return found


# --- labels and annotations


def _split_changes(call: Call, what: str) -> tuple[Call, dict[str, str], list[str]]:
    """Return the call without its KEY=VALUE arguments, what to set and what to remove."""
    words, new, removed = [], {}, []
    for word in call.args:
        if "=" in word and not word.startswith("="):
            key, _, value = word.partition("=")
            if what == "label" and "=" in value:
                raise CommandError(f"error: invalid label spec: {word}")
            new[key] = value
        elif word.endswith("-") and len(word) > 1:
            removed.append(word[:-1])
        else:
            words.append(word)
    if not new and not removed and not call.on("list"):
        raise CommandError(f"error: at least one {what} update is required")
    both = sorted(set(new) & set(removed))
    if both and what == "label":
        raise CommandError("error: can not both modify and remove a label in the same command")
    if both:
        raise CommandError(
            f"error: can not both modify and remove the following {what}(s) in the same command: {', '.join(both)}"
        )
    return replace(call, args=tuple(words)), new, removed


def label(world: "World", session: Session, call: Call) -> None:
    """Plan new labels."""
    _mark(world, session, call, "labels", "label", "labeled")


def annotate(world: "World", session: Session, call: Call) -> None:
    """Plan new annotations."""
    _mark(world, session, call, "annotations", "annotation", "annotated")


def _check_values(labels: dict[str, str]) -> None:
    """Raise CommandError about the first value that no label can have."""
    for key, value in labels.items():
        for _, text in validate_label_value("", value):
            why = text.partition(f"{format_value(value)}: ")[2]
            raise CommandError(f'error: invalid label value: "{key}={value}": {why}')


def _clash(what: str, clash: list[str], old: dict[str, str]) -> str:
    had = [f"'{key}' already has a value ({old[key]})" for key in sorted(clash)]
    if what == "label":
        return f"error: {had[0]}, and --overwrite is false"
    declared = "--overwrite is false but found the following declared annotation(s)"
    return f"error: {declared}: {'; '.join(had)}"


def _mark(world: "World", session: Session, call: Call, field: str, what: str, word: str) -> None:
    if not call.args and not call.has_files:
        raise CommandError(NAMES_REQUIRED_ERROR)
    call, new, removed = _split_changes(call, what)
    may_overwrite = call.on("overwrite")
    if field == "labels":
        _check_values(new)
    for resource, obj in resolve_objects(world, session, call):
        old = getattr(obj.metadata, field)
        if call.on("list") and not new and not removed:
            for key, value in sorted(old.items()):
                session.say(world.now, f"{key}={value}")
            continue
        # The change-cause annotation can always be overwritten (annotate.go: validateNoAnnotationOverwrites).
        clash = [key for key in new if old.get(key, new[key]) != new[key] and key != CHANGE_CAUSE]
        if clash and not may_overwrite:
            session.complain(world.now, _clash(what, clash, old))
            continue
        for key in [key for key in removed if key not in old and field == "labels"]:
            session.say(world.now, f'{what} "{key}" not found.')
        merged = {key: value for key, value in {**old, **new}.items() if key not in removed}
        name = f"{resource.typed}/{obj.metadata.name}"
        if merged == old:
            # kubectl says "not labeled", yet "annotated" whether anything changed or not.
            session.say(world.now, f"{name} {'not ' if field == 'labels' else ''}{word}")
            continue
        changes = {**new, **{key: None for key in removed if key in old}}
        said = word
        if field == "labels" and removed:
            said = "modified" if new else "unlabeled"
        patch = Patch("merge", {"metadata": {field: changes}})
        try_plan_patch(world, session, call, obj, patch, said)


# --- nodes


def resolve_nodes(world: "World", session: Session, call: Call) -> list[Node]:
    """Return the nodes that a command names or selects."""
    names = [word.removeprefix("nodes/").removeprefix("node/") for word in call.args]
    if not names and not call.given("selector"):
        raise CommandError(
            f"error: USAGE: {call.verb} NODE [flags]\nSee 'kubectl {call.verb} -h' for help and examples"
        )
    node = RESOURCES["Node"]
    wanted = [Target(node, name) for name in names] or [Target(node)]
    found, problems = fetch_targets(world, call, wanted)
    # As in kubectl, only taint continues after a bad node name.
    for problem in problems if call.verb == "taint" else problems[:1]:
        session.complain(world.now, problem)
    return [each for _, each in found if isinstance(each, Node)]


def cordon(world: "World", session: Session, call: Call) -> None:
    """Plan to keep new pods away from nodes, or to let them come again."""
    for node in resolve_nodes(world, session, call):
        if session.failed:
            # As kubectl does: where one name is wrong, nothing happens to the others.
            return
        set_schedulable(world, session, call, node, call.verb == "uncordon")


def set_schedulable(
    world: "World", session: Session, call: Call, node: Node, schedulable: bool
) -> None:
    """Plan a node's mark, unless it has it already."""
    word = "uncordoned" if schedulable else "cordoned"
    if node.spec.unschedulable != schedulable:
        session.say(world.now, f"node/{node.metadata.name} already {word}")
        return
    patch = Patch("strategic", {"spec": {"unschedulable": None if schedulable else True}})
    try_plan_patch(world, session, call, node, patch, word)


EFFECTS = ("NoSchedule", "PreferNoSchedule", "NoExecute")
TAINT = re.compile(r"^(?P<key>[^=:]+?)(=(?P<value>[^:]*))?(:(?P<effect>[A-Za-z]+))?(?P<minus>-)?$")


def taint(world: "World", session: Session, call: Call) -> None:
    """Plan new taints of nodes."""
    if not call.args:
        raise CommandError("error: one or more resources must be specified as <resource> <name>")
    kind = call.args[0].partition("/")[0]
    if kind not in ("node", "nodes", "no") and call.args[0].isalpha():
        raise CommandError(
            f"error: invalid resource type {resolve_resource(kind).plural}, only node types are supported"
        )
    words = [w for w in call.args if w not in ("node", "nodes", "no")]
    names = [w for w in words if not (":" in w or "=" in w or w.endswith("-"))]
    changes = [_taint(w) for w in words if w not in names]
    if not changes:
        raise CommandError("error: at least one taint update is required")
    if not names and not call.on("all") and not call.given("selector"):
        raise CommandError(
            "error: at least one resource name must be specified since 'all' parameter is not set"
        )
    if call.on("all") and call.given("selector"):
        raise CommandError("error: setting 'all' parameter with a non empty selector is prohibited")
    narrowed = replace(call, args=tuple(names))
    nodes = (
        [each for each in world.store.list(Node) if isinstance(each, Node)]
        if call.on("all") and not names
        else resolve_nodes(world, session, narrowed)
    )
    problems: list[str] = []
    for node in nodes:
        try:
            _taint_node(world, session, call, node, changes)
        except CommandError as problem:
            # The other nodes get theirs.
            problems.append(problem.text)
    for text in problems:
        session.complain(world.now, text)


def _taint(word: str) -> tuple[Taint, bool]:
    found = TAINT.match(word)
    if found is None:
        raise CommandError(f"error: invalid taint spec: {word}")
    effect, remove = found["effect"] or "", found["minus"] is not None
    if effect and effect not in EFFECTS:
        raise usage_error(f"invalid taint effect: {effect}, unsupported taint effect", "taint")
    if not effect and not remove:
        problems = "; ".join(
            text.partition(f"{format_value(word)}: ")[2] for _, text in validate_label_key("", word)
        )
        raise usage_error(f"invalid taint spec: {word}, {problems}", "taint")
    return Taint(found["key"], effect, found["value"] or ""), remove


def _taint_node(
    world: "World", session: Session, call: Call, node: Node, changes: list[tuple[Taint, bool]]
) -> None:
    taints = list(node.spec.taints)
    name = node.metadata.name
    only_removed = all(remove for _, remove in changes)
    may_overwrite = call.on("overwrite")
    for each, remove in changes:
        same = [old for old in taints if old.key == each.key and each.effect in ("", old.effect)]
        if remove and not same:
            raise CommandError(
                f'error: taint "{each.key}{":" if each.effect else ""}{each.effect}" not found'
            )
        if same and not remove and not may_overwrite:
            if same[0].value == each.value:
                continue
            raise CommandError(
                f"error: node {name} already has {each.key} taint(s) with same effect(s) and "
                "--overwrite is false"
            )
        taints = [old for old in taints if old not in same]
        if not remove:
            # Only the node controller notes when; kubectl leaves timeAdded out.
            taints.append(each)
    if tuple(taints) == node.spec.taints:
        raise CommandError(
            f"error: node {name} already has {changes[0][0].key} taint(s) with same effect(s) and "
            "--overwrite is false"
        )
    new = replace(node, spec=replace(node.spec, taints=tuple(taints)))
    patch = compute_patch(world, node, new)
    word = "untainted" if only_removed else "tainted"
    plan_patch(world, session, call, node, patch, word)


# --- images and rollouts


def set_image(world: "World", session: Session, call: Call) -> None:
    """Plan new images of containers."""
    if not call.args and not call.has_files:
        raise CommandError(NO_RESOURCES)
    images = dict(
        word.split("=", 1) for word in call.args if "=" in word and not word.startswith("=")
    )
    narrowed = replace(call, args=tuple(word for word in call.args if "=" not in word))
    found = resolve_objects(world, session, narrowed)
    if not images and not session.failed:
        raise CommandError("error: at least one image update is required")
    for resource, obj in found if images else ():
        if not isinstance(obj, Pod) and not KINDS[resource.kind].templated:
            session.complain(
                world.now, f"error: {resource.full} {obj.metadata.name} is not supported"
            )
            continue
        whole: Any = obj
        template = obj.spec if isinstance(obj, Pod) else whole.spec.template.spec
        names = [each.name for each in (*template.containers, *template.init_containers)]
        missing = [name for name in images if name != "*" and name not in names]
        if missing:
            # Those that are there get their images all the same.
            session.complain(world.now, f'error: unable to find container named "{missing[0]}"')
        new = replace(
            template,
            containers=tuple(_with_image(each, images) for each in template.containers),
            init_containers=tuple(_with_image(each, images) for each in template.init_containers),
        )
        if new == template:
            continue
        changed = _with_pod_spec(obj, new)
        update_template(world, session, call, obj, changed, "image")


def update_template(
    world: "World",
    session: Session,
    call: Call,
    obj: AnyObject,
    wanted: AnyObject | dict[str, Any],
    what: str,
) -> None:
    """Plan another pod template, or another pod, as all verbs of `kubectl set` do."""
    patch = compute_patch(world, obj, wanted)
    # As kubectl does: what is so already is passed over without a word.
    if not patch.body:
        return
    context = f"failed to patch {what} update to pod template{'' if what == 'resources' else ':'}"
    if what == "serviceaccount":
        context = "failed to patch ServiceAccountName"
    word = UPDATED.get(what, f"{what} updated")
    try:
        plan_patch(world, session, call, obj, patch, word)
    except RejectedError as rejected:
        answer = status_message(RESOURCES[kind_of(obj)], rejected.text)
        session.complain(world.now, f"error: {context} {answer}")


UPDATED = {"resources": "resource requirements updated"}


def _with_image(container: Any, images: dict[str, str]) -> Any:
    image = images.get(container.name, images.get("*", container.image))
    return replace(container, image=image)


def _with_pod_spec(obj: Any, spec: PodSpec) -> AnyObject:
    """Return the object with another pod specification."""
    if isinstance(obj, Pod):
        return replace(obj, spec=spec)
    return with_template(obj, replace(obj.spec.template, spec=spec))


def with_template(obj: Any, template: PodTemplateSpec) -> AnyObject:
    """Return an object with another pod template."""
    changed: AnyObject = replace(obj, spec=replace(obj.spec, template=template))
    return changed
