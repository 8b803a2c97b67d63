"""The commands that read releases: `helm list`, `history`, `status` and `get`."""

from collections.abc import Callable

from simulation.formats.regex import InvalidPattern, Pattern, UnsupportedPattern
from simulation.helm.cli.tables import format_table
from simulation.helm.errors import HelmError
from simulation.helm.releases.client import NOT_FOUND, Client
from simulation.helm.releases.objects import build_objects, ref_of
from simulation.helm.releases.printing import (
    computed_values,
    format_fields,
    format_hooks,
    format_notes,
    format_records,
    format_status,
    format_time,
)
from simulation.helm.releases.readiness import field
from simulation.helm.releases.record import SERVER_SIDE, SUPERSEDED, Release
from simulation.helm.releases.revisions import check_name
from simulation.helm.releases.storage import decode_release, release_json, with_sorted_keys
from simulation.kernel.records import Json
from simulation.kube.api.rest.selectors import SelectorError, parse_label_selector
from simulation.kube.objects.config import Secret
from simulation.kube.objects.kinds import KINDS, AnyObject, kind_of
from simulation.kube.rules.pods import matches_selector
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.printers.tables import build_table, render_table
from simulation.kubectl.sightings import report_reads, report_rows
from simulation.shell.integers import parse_int

STATES = ("deployed", "failed", "pending", "superseded", "uninstalled", "uninstalling")
"""The flags of `helm list` that select a status."""
POD_OWNERS = ("DaemonSet", "Deployment", "Job", "ReplicaSet", "StatefulSet")


def _is_table(call: ParsedCommand) -> bool:
    return call.flag("output", "table") == "table"


def list_releases(client: Client, call: ParsedCommand) -> str:
    """List the latest revision of each release."""
    releases = _filter(call, _all_revisions(client, call))
    by_date = call.bool_flag("date")
    releases.sort(key=lambda each: each.info.last_deployed.rstrip("Z") if by_date else each.name)
    releases = releases[::-1] if call.bool_flag("reverse") else releases
    offset, most = parse_int(call.flag("offset", "0")), parse_int(call.flag("max", "256"))
    releases = releases[max(0, offset) :][: most if most > 0 else None]
    if call.bool_flag("short"):
        names = [each.name for each in releases]
        return (
            "".join(f"{each}\n" for each in names)
            if _is_table(call)
            else format_records(names, call.flag("output"))
        )
    entries = [
        {
            "name": each.name,
            "namespace": each.namespace,
            "revision": str(each.revision),
            "updated": format_time(
                client.world.calendar, each.info.last_deployed, "%Y-%m-%d %H:%M:%S%f +0000 UTC"
            ),
            "status": each.status,
            "chart": each.chart_label,
            "app_version": each.chart_field("appVersion"),
        }
        for each in releases
    ]
    if not _is_table(call):
        return format_records(entries, call.flag("output"))
    header = ("NAME", "NAMESPACE", "REVISION", "UPDATED", "STATUS", "CHART", "APP VERSION")
    rows = [tuple(each.values()) for each in entries]
    return format_table(rows if call.bool_flag("no-headers") else [header, *rows])


def _all_revisions(client: Client, call: ParsedCommand) -> list[Release]:
    namespace = "" if call.bool_flag("all-namespaces") else client.namespace
    secrets = client.list_objects("Secret", namespace, "list: failed to list: ")
    found = (decode_release(each) for each in secrets if isinstance(each, Secret))
    return sorted(filter(None, found), key=lambda each: each.revision)


def _filter(call: ParsedCommand, revisions: list[Release]) -> list[Release]:
    try:
        pattern, selector = (
            Pattern(call.flag("filter")),
            parse_label_selector(call.flag("selector")),
        )
    except InvalidPattern, UnsupportedPattern:
        raise HelmError(f"error parsing regexp: `{call.flag('filter')}`") from None
    except SelectorError as error:
        raise HelmError(error.refused.message) from None
    states = tuple(each for each in STATES if call.bool_flag(each))
    if states != (SUPERSEDED,):
        revisions = list({(each.namespace, each.name): each for each in revisions}.values())
    return [
        each
        for each in revisions
        if (not states or each.status.partition("-")[0] in states)
        and pattern.matches(each.name)
        and matches_selector(selector, each.labels)
    ]


def history(client: Client, call: ParsedCommand) -> str:
    """List a release's revisions."""
    check_name(call.args[0], "release")
    revisions, most = client.history(call.args[0]), parse_int(call.flag("max", "256"))
    if not revisions:
        raise HelmError(NOT_FOUND)
    calendar, is_table = client.world.calendar, _is_table(call)
    entries = [
        {
            "revision": each.revision,
            "updated": format_time(calendar, each.info.last_deployed)
            if is_table
            else each.info.last_deployed,
            "status": each.status,
            "chart": each.chart_label,
            "app_version": each.chart_field("appVersion"),
            "description": each.info.description,
        }
        for each in (revisions[-most:] if most > 0 else [])
    ]
    if not is_table:
        return format_records(entries, call.flag("output"))
    rows = [["REVISION", "UPDATED", "STATUS", "CHART", "APP VERSION", "DESCRIPTION"]]
    for entry in entries:
        *cells, description = map(str, entry.values())
        first, *rest = description.split("\n")
        rows += [[*cells, first], *([*[""] * len(cells), line] for line in rest)]
    return format_table(rows)


def _release(client: Client, call: ParsedCommand) -> Release:
    check_name(call.args[0], "releaseContent: Release")
    return client.release(call.args[0], parse_int(call.flag("revision", "0")))


def status(client: Client, call: ParsedCommand) -> str:
    """Print a release's status, with its live objects and their pods."""
    release = _release(client, call)
    groups = _live_objects(client, release)
    if not _is_table(call):
        report_reads(obj for each in groups.values() for obj in each)
        content = release_json(release)
        content.pop("chart", None)
        if groups:
            resources = {
                label: [client.to_json(obj, label.rpartition("/")[0]) for obj in objects]
                for label, objects in groups.items()
            }
            content["info"]["resources"] = with_sorted_keys(resources)
        return format_records(content, call.flag("output"))
    tables = ""
    for label, objects in groups.items():
        kind = KINDS[kind_of(objects[0])]
        lines = render_table(
            build_table(kind, objects, client.world.now, calendar=client.world.calendar)
        )
        report_rows(objects, lines)
        tables += "".join(f"{line}\n" for line in (f"==> {label}", *lines, ""))
    return format_status(release, client.world.calendar, tables) + format_notes(release)


def _live_objects(client: Client, release: Release) -> dict[str, list[AnyObject]]:
    groups: dict[str, list[AnyObject]] = {}
    for content in build_objects(release.manifest, release.namespace, ""):
        ref = ref_of(content)
        try:
            if (live := client.get(ref)) is None:
                continue
            groups.setdefault(f"{ref[0].rpartition('/')[2]}/{ref[1]}", []).append(live)
            labels = field(content, "spec.selector.matchLabels") if ref[1] in POD_OWNERS else None
            if not isinstance(labels, dict):
                continue
            for pod in client.list_objects("Pod", ref[2]):
                if all(pod.metadata.labels.get(key) == value for key, value in labels.items()):
                    groups.setdefault("v1/Pod(related)", []).append(pod)
        except HelmError:
            # Helm leaves out what the user may not read.
            continue
    return groups


def get_values(client: Client, call: ParsedCommand) -> str:
    """Print the values that a release was given, or all of its values."""
    release, is_all = _release(client, call), call.bool_flag("all")
    heading = f"{'COMPUTED' if is_all else 'USER-SUPPLIED'} VALUES:\n" if _is_table(call) else ""
    values = computed_values(release) if is_all else release.config or None
    return heading + format_records(with_sorted_keys(values), call.flag("output"))


def get_metadata(client: Client, call: ParsedCommand) -> str:
    """Print a release's chart, labels and status."""
    release = _release(client, call)
    annotations, dependencies = (
        release.chart_metadata.get(each) for each in ("annotations", "dependencies")
    )
    fields: Json = {
        "name": release.name,
        "chart": release.chart_field("name"),
        "version": release.chart_field("version"),
        "appVersion": release.chart_field("appVersion"),
        "annotations": with_sorted_keys(annotations) if isinstance(annotations, dict) else {},
        "labels": with_sorted_keys(release.labels),
        "dependencies": dependencies if isinstance(dependencies, list) else [],
        "namespace": release.namespace,
        "revision": release.revision,
        "status": release.status,
        "deployedAt": format_time(
            client.world.calendar, release.info.last_deployed, "%Y-%m-%dT%H:%M:%SZ"
        ),
        "applyMethod": release.apply_method,
    }
    if not _is_table(call):
        return format_records(
            {key: value for key, value in fields.items() if value not in ({}, [])},
            call.flag("output"),
        )
    for name in ("annotations", "labels"):
        fields[name] = ",".join(sorted(f"{key}={value}" for key, value in fields[name].items()))
    fields["dependencies"] = ",".join(
        sorted(str(field(each, "name", "")) for each in fields["dependencies"])
    )
    methods = {SERVER_SIDE: "server-side apply", "csa": "client-side apply"}
    fields["applyMethod"] = methods.get(release.apply_method, "client-side apply (defaulted)")
    labels = {
        "appVersion": "APP_VERSION",
        "deployedAt": "DEPLOYED_AT",
        "applyMethod": "APPLY_METHOD",
    }
    return format_fields(
        {labels.get(key, key.upper()): str(value) for key, value in fields.items()}
    )


def get_all(client: Client, call: ParsedCommand) -> str:
    """Print a release's status, values, hooks, manifest and notes."""
    release = _release(client, call)
    text = format_status(release, client.world.calendar, shows_chart=True, is_debug=True)
    return text + format_notes(release)


def get_notes(client: Client, call: ParsedCommand) -> str:
    """Print a release's notes."""
    notes = _release(client, call).info.notes
    return notes and f"NOTES:\n{notes}\n"


READERS: dict[str, Callable[[Client, ParsedCommand], str]] = {
    "get all": get_all,
    "get hooks": lambda client, call: format_hooks(_release(client, call)),
    "get manifest": lambda client, call: f"{_release(client, call).manifest}\n",
    "get metadata": get_metadata,
    "get notes": get_notes,
    "get values": get_values,
    "history": history,
    "list": list_releases,
    "status": status,
}


def read(client: Client, call: ParsedCommand) -> str:
    """Return a command's output. Raise HelmError, or Blocked while etcd has no quorum."""
    client.connect()
    return READERS[call.verb](client, call)
