"""The required check that every task from a lab gets: whatever worked at the start still works."""

import json
import re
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

TAG_OR_DIGEST = re.compile(r"[:@][^/]*$")


class Part(NamedTuple):
    """Something that works in a lab."""

    name: str
    condition: str
    pods: int = 0
    """How many ready pods an app needs."""
    repositories: frozenset[str] = frozenset()
    """The images that an app's pods run, without their tags."""


def find_working(sandbox: Runner) -> list[Part]:
    """Return the apps that are ready, the routes that answer, and the Services that have endpoints."""
    world, parts = sandbox.lab.world, []
    scaled = {
        (each.metadata.namespace, each.spec.scale_target_ref.name)
        for each in world.store.list(HorizontalPodAutoscaler)
    }
    for app in tested_workloads(world):
        key = app.namespace, app.obj.metadata.name
        name = short_name(*key)
        repositories = _running_repositories(sandbox, name)
        # The cluster decides how many pods these have.
        if wanted_pods(app) > 1 and key not in scaled and app.kind != "DaemonSet":
            parts.append(_app_part(name, wanted_pods(app), repositories))
        parts.append(_app_part(name, 1, repositories))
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
        if part.pods:
            repositories = part.repositories | _running_repositories(solved, part.name)
            part = _app_part(part.name, part.pods, repositories)
        if len(kept) < limits.STILL_WORKING_MAX and _holds(solved, part.condition):
            kept.setdefault(part.name, part)
    parts = list(kept.values())
    # In a large lab, one expression can't afford to cover everything.
    while parts and not _holds(solved, " && ".join(each.condition for each in parts)):
        parts.pop()
    if not parts:
        return None
    broken = ", ".join(f'{each.condition} ? "" : {json.dumps(each.name)}' for each in parts)
    fields = {
        "expect": " && ".join(each.condition for each in parts),
        "within": "5m",
        "values": {"broken": f"[{broken}]"},
    }
    return WrittenCheck(
        fields,
        gettext(
            "Don’t break, scale down or replace anything that the task doesn’t ask you to change."
        ),
        gettext("Broken, scaled down or running a different app: {broken}."),
    )


def _app_part(name: str, pods: int, repositories: frozenset[str]) -> Part:
    """Any version of an app's image passes, but another app's image doesn't."""
    images = " || ".join(f"p.image.contains({json.dumps(each)})" for each in sorted(repositories))
    ready = f'pods("{name}").filter(p, p.ready && p.running && ({images or "false"}))'
    return Part(name, f"{ready}.size() >= {pods}", pods, repositories)


def _running_repositories(sandbox: Runner, app: str) -> frozenset[str]:
    try:
        images = sandbox.value(f'pods("{app}").filter(p, p.ready && p.running).map(p, p.image)')
    except ExpressionError:
        return frozenset()
    return frozenset(TAG_OR_DIGEST.sub("", each) for each in images)


def _holds(sandbox: Runner, condition: str) -> bool:
    try:
        return sandbox.value(condition) is True
    except ExpressionError:
        return False
