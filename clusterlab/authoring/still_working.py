"""The required check that every task from a lab gets: whatever worked at the start still works."""

import json
from typing import NamedTuple

from django.utils.translation import gettext

from clusterlab.authoring import limits
from clusterlab.content.tasks.check_options import list_routes, list_services, short_name
from clusterlab.content.tasks.picked_checks import (
    ANSWERS,
    InvalidPick,
    Pick,
    WrittenCheck,
    write_check,
)
from simulation.chaos.apps import tested_workloads, wanted_pods
from simulation.kube.objects.autoscaling import HorizontalPodAutoscaler
from simulation.lab.conditions.expressions import ExpressionError
from simulation.scenarios.runner import Runner

NAME = "still-works"


class Part(NamedTuple):
    """Something that works in a lab."""

    name: str
    condition: str
    pods: int = 0
    """How many ready pods an app needs, if that's more than one."""


def find_working(sandbox: Runner) -> list[Part]:
    """Return the apps that are ready, the routes that answer, and the Services that have endpoints."""
    world, parts = sandbox.lab.world, []
    scaled = {
        (each.metadata.namespace, each.spec.scale_target_ref.name)
        for each in world.store.list(HorizontalPodAutoscaler)
    }
    for app in tested_workloads(world):
        key = app.namespace, app.obj.metadata.name
        ready = f'pods("{short_name(*key)}").filter(p, p.ready && p.running).size()'
        # The cluster decides how many pods these have.
        if wanted_pods(app) > 1 and key not in scaled and app.kind != "DaemonSet":
            parts.append(Part(short_name(*key), f"{ready} >= {wanted_pods(app)}", wanted_pods(app)))
        parts.append(Part(short_name(*key), f"{ready} > 0"))
    for url in list_routes(world):
        try:
            parts.append(Part(url, write_check(Pick(ANSWERS, url=url)).fields["expect"]))
        except InvalidPick:
            continue
    for name in dict.fromkeys(each.partition(":")[0] for each in list_services(world)):
        parts.append(Part(f"svc/{name}", f'service("{name}").endpoints > 0'))
    return [each for each in parts if _holds(sandbox, each.condition)]


def write_requirement(at_start: list[Part], solved: Runner) -> WrittenCheck | None:
    """Return a check of the parts that the solution leaves working, or None if there are none."""
    kept: dict[str, Part] = {}
    for part in at_start:
        if len(kept) < limits.STILL_WORKING_MAX and _holds(solved, part.condition):
            kept.setdefault(part.name, part)
    parts = list(kept.values())
    # In a large lab, one expression can't afford to cover everything.
    while parts and not _holds(solved, " && ".join(each.condition for each in parts)):
        parts.pop()
    if not parts:
        return None
    broken = ", ".join(f'{each.condition} ? "" : {json.dumps(each.name)}' for each in parts)
    names = [
        gettext("`{app}` ({count} pods)").format(app=each.name, count=each.pods)
        if each.pods
        else f"`{each.name}`"
        for each in parts
    ]
    fields = {
        "expect": " && ".join(each.condition for each in parts),
        "within": "5m",
        "values": {"broken": f"[{broken}]"},
    }
    expected = gettext("What worked at the start still works: {names}.")
    return WrittenCheck(
        fields, expected.format(names=", ".join(names)), gettext("No longer working: {broken}.")
    )


def _holds(sandbox: Runner, condition: str) -> bool:
    try:
        return sandbox.value(condition) is True
    except ExpressionError:
        return False
