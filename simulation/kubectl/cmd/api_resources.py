"""`kubectl api-resources` and `api-versions`: the resources and API versions that the server supports."""

from typing import Any

from msgspec.structs import replace

from simulation.kube.api.rest.discovery import api_resource, categories_of, served_kinds, verbs_of
from simulation.kube.api.rest.paths import served_versions
from simulation.kube.objects.kind_info import KindInfo
from simulation.kube.objects.kinds import KINDS
from simulation.kube.world import World
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.errors import usage_error
from simulation.kubectl.printers.output import format_value
from simulation.kubectl.printers.tables import render_table
from simulation.shell.errors import CommandError
from simulation.shell.output import Output

FORMS = "json,kyaml,name,wide,yaml"
HEAD = ["NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND"]
NEW_EVENTS = replace(KINDS["Event"], group="events.k8s.io")
"""Manifests may use this group, but the server has no paths for it."""


def _rows() -> list[KindInfo]:
    """Return all kinds, those of the core group first."""
    return sorted([*served_kinds(), NEW_EVENTS], key=lambda each: (each.group, each.plural))


def _is_wanted(each: KindInfo, call: ParsedCommand) -> bool:
    return not (
        (call.given("namespaced") and call.on("namespaced") != each.namespaced)
        or (call.given("api-group") and call.flag("api-group") != each.group)
        or not set(call.every("verbs")) <= set(verbs_of(each))
        or not set(call.every("categories")) <= set(categories_of(each))
    )


def api_resources(world: World, call: ParsedCommand) -> Output:
    """Print the kinds that the API server offers."""
    form, order = call.flag("output"), call.flag("sort-by")
    if call.args:
        raise usage_error(f"unexpected arguments: [{' '.join(call.args)}]", call.verb)
    if order not in ("", "name", "kind"):
        raise CommandError("error: --sort-by accepts only name or kind")
    if form and form not in FORMS.split(","):
        raise CommandError(
            f'error: unable to match a printer suitable for the output format "{form}", allowed '
            f"formats are: {FORMS}"
        )
    listed = [each for each in _rows() if _is_wanted(each, call)]
    if order:
        listed.sort(key=lambda each: each.plural if order == "name" else each.kind)
    if form == "name":
        names = (f"{each.plural}.{each.group}".rstrip(".") for each in listed)
        return Output("".join(f"{name}\n" for name in names))
    if form and form != "wide":
        content: dict[str, Any] = {
            "apiVersion": "v1",
            "groupVersion": "",
            "kind": "APIResourceList",
        }
        content |= {"resources": [_content(each) for each in listed]}
        return Output(format_value(world, form, content, is_declared=True))
    head = [*HEAD, "VERBS", "CATEGORIES"] if form else HEAD
    rows = [] if call.on("no-headers") else [head]
    rows += [_cells(each, bool(form)) for each in listed]
    return Output("".join(f"{line}\n" for line in render_table(rows)))


def _cells(each: KindInfo, is_wide: bool) -> list[str]:
    short, namespaced = ",".join(each.short_names), str(each.namespaced).lower()
    cells = [each.plural, short, each.api_version, namespaced, each.kind]
    return [*cells, ",".join(verbs_of(each)), ",".join(categories_of(each))] if is_wide else cells


def _content(each: KindInfo) -> dict[str, Any]:
    """Return a kind's discovery entry with its group and version, which kubectl adds after the scope."""
    entry = list(api_resource(each).items())
    entry[3:3] = [("group", each.group), ("version", each.version)]
    return {name: value for name, value in entry if value != ""}


def api_versions(world: World, call: ParsedCommand) -> Output:
    """Print the groups and versions."""
    if call.args:
        raise usage_error(f"unexpected arguments: [{' '.join(call.args)}]", call.verb)
    names = {
        f"{each.group}/{version}".lstrip("/")
        for each in _rows()
        for version in served_versions(each)
    }
    return Output("".join(f"{name}\n" for name in sorted(names)))
