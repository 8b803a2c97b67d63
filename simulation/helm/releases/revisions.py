"""What install, upgrade and rollback share: names, rendering a new revision, and printing it."""

import re

import msgspec

from simulation.helm.charts.chart import Chart, chart_to_json
from simulation.helm.charts.context import Capabilities, RenderContext
from simulation.helm.charts.render import render_chart
from simulation.helm.errors import HelmError
from simulation.helm.releases.objects import build_objects, with_owner
from simulation.helm.releases.printing import DRY_RUN, format_release
from simulation.helm.releases.record import SERVER_SIDE, Hook, HookRun, Info, Release
from simulation.helm.releases.run import Outcome, Run, action
from simulation.helm.releases.steps import show
from simulation.kernel.messages import phrase
from simulation.kernel.records import Json
from simulation.kernel.units import SECOND
from simulation.kubectl.operation import Step
from simulation.shell.errors import not_simulated_error

NAME = r"^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
NAME_LENGTH = 53


def is_valid_name(name: str) -> bool:
    """Return whether a release can have a name."""
    return len(name) <= NAME_LENGTH and re.fullmatch(NAME, name) is not None


def check_name(name: str, context: str) -> None:
    """Raise HelmError for an invalid release name. Each command words the start differently."""
    if not is_valid_name(name):
        raise HelmError(f"{context} name is invalid: {name}")


def require_server_side(release: Release) -> None:
    """Refuse to change a revision that Helm would keep applying client-side, such as one from Helm 3."""
    if release.apply_method != SERVER_SIDE:
        raise not_simulated_error(phrase("helm-client-side", name=release.name))


def render_revision(
    run: Run, name: str, revision: int, chart: Chart, values: Json, info: Info
) -> Release:
    """Return a new revision. It's an install unless `info` says when the release was first deployed."""
    client, world, is_install = run.client, run.client.world, not info.first_deployed
    is_offline = run.dry_run == "client"
    context = RenderContext(
        name,
        client.namespace,
        revision,
        is_install,
        Capabilities() if is_offline and is_install else client.capabilities(),
        world.calendar.unix_of(0) * SECOND + world.now,
        world.dice.roll("helm", client.namespace, name, revision, world.now),
        None if is_offline else client.lookup,
    )
    rendered = render_chart(chart, values, context)
    hooks = (
        Hook(**msgspec.structs.asdict(each), last_run=HookRun(phase="")) for each in rendered.hooks
    )
    release = Release(
        name,
        info,
        chart_to_json(rendered.chart),
        values,
        rendered.manifest,
        tuple(hooks),
        revision,
        client.namespace,
        SERVER_SIDE,
    )
    first = info.first_deployed or run.timestamp
    return release.with_info(
        first_deployed=first, last_deployed=run.timestamp, notes=rendered.notes
    )


def objects_of(release: Release, which: str) -> list[Json]:
    """Return a revision's objects, marked as its own. `which` names the manifest in errors."""
    context = f"unable to build kubernetes objects from {which} manifest"
    objects = build_objects(release.manifest, release.namespace, context)
    return [with_owner(each, release.name, release.namespace) for each in objects]


def announce(run: Run, text: str) -> Step:
    """Return a step that prints a line, unless the output is JSON or YAML."""
    return show(text if run.call.flag("output", "table") == "table" else "")


def show_release(run: Run, release: Release) -> Step:
    """Return a step that prints a revision."""
    output, calendar = run.call.flag("output"), run.client.world.calendar
    hides_notes, is_debug = map(run.call.bool_flag, ("hide-notes", "debug"))
    return show(format_release(release, calendar, output, hides_notes, is_debug))


def show_dry_run(run: Run, release: Release) -> Step:
    """Return a step that prints a revision that isn't stored."""
    return show_release(run, release.with_info(description=DRY_RUN))


@action("report")
def report(run: Run, name: str, revision: int, info: Json) -> Outcome:
    """Print a revision as the command left it, even if it couldn't store `info`."""
    return [show_release(run, run.client.recall(name, revision).with_info(**info))]
