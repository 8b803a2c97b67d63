"""`kubectl api-resources` and `api-versions`: the resources and API versions that the server supports."""

from typing import Any

from simulation.kernel.records import Record
from simulation.kube.objects.kind_info import KindInfo
from simulation.kube.world import World
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.cli.resources import RESOURCES
from simulation.kubectl.errors import usage_error
from simulation.kubectl.printers.output import format_value
from simulation.kubectl.printers.tables import render_table
from simulation.shell.errors import CommandError
from simulation.shell.output import Output

FORMS = "json,kyaml,name,wide,yaml"
HEAD = ["NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND"]
VERBS = ("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch")
FEWER = {
    "Binding": ("create",),
    "ComponentStatus": ("get", "list"),
    "Namespace": tuple(each for each in VERBS if each != "deletecollection"),
}
"""Kinds with which not all can be done."""
EXTENDING = ("admissionregistration.k8s.io", "apiextensions.k8s.io", "apiregistration.k8s.io")
"""Groups whose kinds are of the category api-extensions."""
ASKED = """
events/ev/events.k8s.io/true/Event
selfsubjectreviews//authentication.k8s.io/false/SelfSubjectReview
tokenreviews//authentication.k8s.io/false/TokenReview
localsubjectaccessreviews//authorization.k8s.io/true/LocalSubjectAccessReview
selfsubjectaccessreviews//authorization.k8s.io/false/SelfSubjectAccessReview
selfsubjectrulesreviews//authorization.k8s.io/false/SelfSubjectRulesReview
subjectaccessreviews//authorization.k8s.io/false/SubjectAccessReview
"""
"""What is listed besides the kinds that are kept: Events once more, and questions, which are only created."""
OTHER_VERSIONS = ("autoscaling/v1",)
"""Versions of groups that are listed with another one."""


class Row(Record):
    """What is told of a kind."""

    name: str
    short_names: tuple[str, ...]
    group: str
    version: str
    namespaced: bool
    kind: str
    singular: str
    verbs: tuple[str, ...]
    categories: tuple[str, ...]

    @property
    def api_version(self) -> str:
        """Return "v1" or "group/version"."""
        return f"{self.group}/{self.version}" if self.group else self.version


def _row(info: KindInfo) -> Row:
    categories = info.categories
    if info.group in EXTENDING and not info.kind.startswith("MutatingAdmission"):
        categories = ("api-extensions",)
    verbs = FEWER.get(info.kind, VERBS)
    return Row(
        *(info.plural, info.short_names, info.group, info.version, info.namespaced),
        *(info.kind, info.singular, verbs, categories),
    )


def _asked(line: str) -> Row:
    name, short, group, namespaced, kind = line.split("/")
    verbs = VERBS if kind == "Event" else ("create",)
    names = (short,) if short else ()
    return Row(name, names, group, "v1", namespaced == "true", kind, kind.lower(), verbs, ())


def _rows() -> list[Row]:
    """Return all kinds, those of the core group first."""
    rows = [*map(_row, RESOURCES.values()), *map(_asked, ASKED.split())]
    return sorted(rows, key=lambda each: (each.group != "", each.group, each.name))


def _is_wanted(each: Row, call: ParsedCommand) -> bool:
    return not (
        (call.given("namespaced") and call.on("namespaced") != each.namespaced)
        or (call.given("api-group") and call.flag("api-group") != each.group)
        or not set(call.every("verbs")) <= set(each.verbs)
        or not set(call.every("categories")) <= set(each.categories)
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
        listed.sort(key=lambda each: each.name if order == "name" else each.kind)
    if form == "name":
        names = (f"{each.name}.{each.group}".rstrip(".") for each in listed)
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


def _cells(each: Row, is_wide: bool) -> list[str]:
    short, namespaced = ",".join(each.short_names), str(each.namespaced).lower()
    cells = [each.name, short, each.api_version, namespaced, each.kind]
    return [*cells, ",".join(each.verbs), ",".join(each.categories)] if is_wide else cells


def _content(each: Row) -> dict[str, Any]:
    """Return a kind as the API's discovery tells of it."""
    content: dict[str, Any] = {"name": each.name, "singularName": each.singular}
    content |= {"namespaced": each.namespaced, "group": each.group, "version": each.version}
    content |= {"kind": each.kind, "verbs": list(each.verbs)}
    content |= {"shortNames": list(each.short_names), "categories": list(each.categories)}
    return {name: value for name, value in content.items() if value not in ("", [])}


def api_versions(world: World, call: ParsedCommand) -> Output:
    """Print the groups and versions."""
    if call.args:
        raise usage_error(f"unexpected arguments: [{' '.join(call.args)}]", call.verb)
    names = sorted({*OTHER_VERSIONS, *(each.api_version for each in _rows())})
    return Output("".join(f"{name}\n" for name in names))
