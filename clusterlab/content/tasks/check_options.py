"""Fills the list of checks with a lab's real objects, and suggests the checks that suit the lab."""

from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from django.utils.translation import gettext
from msgspec.structs import asdict, replace

from clusterlab.content import limits
from clusterlab.content.tasks.changed_fields import list_changed_fields, write_undo
from clusterlab.content.tasks.picked_checks import (
    ANSWERS,
    BLOCKED,
    ENV_PREFIX,
    FAILURES,
    READY,
    InvalidPick,
    Pick,
    service_url,
    write_check,
)
from clusterlab.content.tasks.sandbox import open_sandbox
from simulation.chaos.apps import is_batch, user_workloads, wanted_pods
from simulation.chaos.light_traffic import choose_light_traffic
from simulation.chaos.report import Rules
from simulation.kernel.meter import Meter, TooMuchWork
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.objects.service import Service
from simulation.kube.rules.names import SYSTEM_NAMESPACES
from simulation.kube.world import World
from simulation.lab.conditions.expressions import ExpressionError
from simulation.lab.workloads import Workload
from simulation.scenarios.runner import Runner, Snapshot
from simulation.scenarios.script import ScriptError


def list_options(start: Snapshot, solved: Snapshot | None = None) -> dict[str, Any]:
    """Return what the form offers. It suggests checks that fail at the start, and pass in `solved` if given."""
    before, after = _settled(start), _settled(solved) if solved else None
    world, most = (after or before).lab.world, limits.CHECK_OPTIONS_MAX
    apps = [_describe(world, each) for each in user_workloads(world) if not is_batch(each)][:most]
    services, routes = list_services(world), list_routes(world)

    def suits(pick: Pick) -> bool:
        return not _passes(before, pick) and (after is None or _passes(after, pick))

    def tighten(pick: Pick) -> Pick:
        if after is None or not pick.url.startswith("http"):
            return pick
        stricter = (replace(pick, served_by=app["name"]) for app in apps)
        return next((each for each in stricter if _passes(after, each)), pick)

    for app in apps:
        app["is_ready"] = _passes(before, Pick(READY, app=app["name"], count=app["count"]))
    start_apps = (
        _describe(before.lab.world, each)
        for each in user_workloads(before.lab.world)
        if not is_batch(each)
    )
    start_images = {app["name"]: app["image"] for app in start_apps}
    candidates = _candidates(apps, start_images, routes, services)
    found = (next(filter(suits, each), None) for each in candidates)
    fields = list_changed_fields(before, after) if after else []
    # A check of behavior accepts more solutions, so fields are the last resort.
    suggested = [tighten(each) for each in found if each] or [each[0] for each in fields]
    if after:
        variables = [pick for each in fields for pick in each if pick.field.startswith(ENV_PREFIX)]
        suggested += _find_unchecked(list(filter(suits, variables)), suggested, before, after)
    return {
        "apps": apps,
        "fields": [asdict(pick) for each in fields for pick in each],
        "files": sorted(each for each in before.lab.world.outside.files if not each.endswith("/")),
        "services": services,
        "routes": routes,
        "working_routes": [url for url in routes if _passes(before, Pick(ANSWERS, url=url))],
        "service_urls": _urls(services),
        "failures": {kind: gettext(label) for kind, label in FAILURES.items()},
        "suggested": [asdict(each) for each in suggested],
    }


def list_services(world: World) -> list[str]:
    """Return the ports of the user's Services, such as pay:80."""
    return [
        f"{short_name(each.metadata.namespace, each.metadata.name)}:{port.port}"
        for each in world.store.list(Service)
        if each.metadata.namespace not in SYSTEM_NAMESPACES and each.metadata.name != "kubernetes"
        for port in each.spec.ports
    ][: limits.CHECK_OPTIONS_MAX]


def list_routes(world: World) -> list[str]:
    """Return the URLs that customers can request."""
    names = sorted(
        {*world.traffic.state.routes, *choose_light_traffic(world, Rules(is_graded=True))}
    )
    return [each if "://" in each else f"http://{each}" for each in names][
        : limits.CHECK_OPTIONS_MAX
    ]


def _candidates(
    apps: list[dict[str, Any]], start_images: dict[str, str], routes: list[str], services: list[str]
) -> Iterator[list[Pick]]:
    """Yield groups of similar checks, of which at most one is suggested."""
    for app in apps:
        name, count, image = app["name"], app["count"], app["image"]
        # If the solution chose the image, a student mustn't pass with any image that starts.
        images = ("", image) if start_images.get(name) == image else (image, "")
        yield [Pick(READY, app=name, count=count, image=each) for each in images]
    urls = [Pick(ANSWERS, url=each) for each in routes]
    yield urls + [Pick(ANSWERS, app=a["name"], url=url) for url in _urls(services) for a in apps]
    for service in services:
        others = [app["name"] for app in apps if app["name"] != service.partition(":")[0]]
        yield [Pick(BLOCKED, app=name, service=service) for name in others]


def _find_unchecked(
    variables: list[Pick], checks: list[Pick], before: Runner, after: Runner
) -> list[Pick]:
    """Return the variables that the checks pass without. Naming any other could give away the fix."""
    unchecked = []
    with suppress(TooMuchWork, ScriptError), Meter(limits.VARIABLE_TRIALS_WORK_MAX).running():
        for variable in variables[: limits.PICKED_CHECKS_MAX]:
            copy = open_sandbox(Snapshot.take_uncompressed(after.lab), {})
            ((code, _),) = copy.run([write_undo(before, variable)])
            copy.settle()
            if not code and all(_passes(copy, each) for each in checks):
                unchecked.append(variable)
    return unchecked


def _urls(services: list[str]) -> list[str]:
    """A port other than 80 may belong to a database, which can only be tested by connecting."""
    others = [service_url(each) for each in services if not each.endswith(":80")]
    return [*map(service_url, services), *(each.replace("http", "tcp", 1) for each in others)]


def _settled(snapshot: Snapshot) -> Runner:
    sandbox = open_sandbox(snapshot, {})
    sandbox.settle()
    return sandbox


def _passes(sandbox: Runner, pick: Pick) -> bool:
    try:
        return sandbox.value(write_check(pick).fields["expect"]) is True
    except InvalidPick, ExpressionError:
        return False


def short_name(namespace: str, name: str) -> str:
    """Return an object's name as a picked check has it."""
    return f"{namespace}/{name}".removeprefix("default/")


def _describe(world: World, workload: Workload) -> dict[str, Any]:
    spec = to_json(workload.obj, world.calendar)["spec"]
    container = spec.get("template", {"spec": spec})["spec"]["containers"][0]
    mounts = container.get("volumeMounts") or ()
    return {
        "name": short_name(workload.namespace, workload.obj.metadata.name),
        "count": max(1, wanted_pods(workload)),
        "image": container["image"],
        "paths": [each["mountPath"] for each in mounts if not each.get("readOnly")],
    }
