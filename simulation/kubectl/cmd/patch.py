"""`kubectl patch`."""

from simulation.formats.json_stream import find_json_error
from simulation.formats.yaml_loader import LoadError, load_value
from simulation.kube.store.writes import Patch
from simulation.kube.world import World
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cmd.util.manifests import resolve_objects
from simulation.kubectl.cmd.util.subresource import parse_subresource
from simulation.kubectl.cmd.util.writes import try_plan_patch
from simulation.kubectl.errors import NO_RESOURCES
from simulation.kubectl.paths import home_relative
from simulation.kubectl.session import Session
from simulation.shell.errors import CommandError


def patch(world: World, session: Session, call: ParsedCommand) -> None:
    """Plan a patch of each object that a call names."""
    name = call.flag("patch-file")
    if name and home_relative(name) not in session.files:
        why = f"open {name}: no such file or directory"
        raise CommandError(f"error: unable to read patch file: {why}")
    text = call.flag("patch") or session.files.get(home_relative(name), "")
    if not text:
        raise CommandError(
            "error: must specify --patch or --patch-file containing the contents of the patch"
        )
    sort = call.flag("type", "strategic")
    if sort not in ("strategic", "merge", "json"):
        raise CommandError(f'error: --type must be one of [json merge strategic], not "{sort}"')
    wrong = _no_json(text, sort)
    if wrong:
        resolve_objects(world, session, call, NO_RESOURCES)
        raise CommandError(wrong)
    try:
        body = load_value("patch", text)
    except LoadError as unreadable:
        session.problems.append(unreadable.problem)
        raise CommandError(
            f'error: unable to parse "{text[:200]}": {unreadable.problem.text}'
        ) from None
    wanted = Patch(sort, body, subresource=parse_subresource(call), warn=True)
    for _, live in resolve_objects(world, session, call, NO_RESOURCES):
        same = "patched (no change)"
        try_plan_patch(world, session, call, live, wanted, "patched", unchanged=same)


def _no_json(text: str, sort: str) -> str:
    """Return what the API server says of a patch that begins as JSON does and is none: it is sent as it is."""
    wrong = find_json_error(text)
    if wrong is None:
        return ""
    why = wrong[0].replace("unexpected EOF", "unexpected end of JSON input")
    why = why.partition("invalid character")[1] + why.partition("invalid character")[2] or why
    doing = "" if sort == "strategic" else "error decoding patch: "
    return f"Error from server (BadRequest): {doing}{why}"
