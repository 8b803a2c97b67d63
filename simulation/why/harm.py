"""The sentences about failed requests, and the last step of a story, which names the weakness."""

from simulation.kernel.reasons import Reason
from simulation.kernel.units import SECOND
from simulation.kube.network.traffic.failures import FELT
from simulation.projection.deltas import Tables
from simulation.projection.outages import PARTS
from simulation.why.steps import Cue, Line, Scene, say
from simulation.why.survey import Survey, short_name


def failing_services(tables: Tables) -> list[str]:
    """Return the Services whose requests fail. A route that reaches none has an empty name."""
    routes = tables.get("route", {}).values()
    return sorted({short_name(e["service"]) for e in routes if sum(e["failed"].values()) >= FELT})


def hurt_parts(scene: Scene) -> list[str]:
    """Return the parts of the picture that show failing requests."""
    names = failing_services(scene.tables)
    return ["users", *(f"service/{name}" for name in names)] if names else []


def describe_harm(scene: Scene) -> Reason | None:
    """Say whose requests are failing, if any are."""
    names = failing_services(scene.tables)
    if len(names) == 1 and names[0]:
        return say("service-failed", service=names[0])
    return say("requests-failed") if names else None


def ending(survey: Survey) -> Cue:
    """Return the cue for the end of an outage, or for the present."""
    is_over = survey.outage is not None and survey.outage.end is not None
    latest = next(filter(survey.is_about_app, reversed(survey.effects)), survey.action)
    entry = survey.first("users-recover") or latest
    return Cue("recovered" if is_over else "now", survey.end, entry, _tell_ending, survey.end)


def _tell_ending(scene: Scene) -> Line | None:
    survey, outage = scene.survey, scene.survey.outage
    light = [*scene.app_parts, "users", f"service/{short_name(survey.service)}"]
    command = scene.kubectl("get pods -o wide")
    if outage is None or outage.end is None:
        problems = [
            Reason(**row["reason"])
            for row in scene.tables.get("problem", {}).values()
            if row["level"] == "bad"
            and {row["app"], row["service"]} & {survey.app, survey.service} - {""}
        ]
        if outage and failing_services(scene.tables):
            cause = _weakness(survey) or next(iter(problems), None)
            if f"overloaded {survey.service}" in scene.tables.get("harm", {}):
                cause = say("overloaded", app=short_name(survey.service))
            return Line([say("still-failing"), cause], [*light, *hurt_parts(scene)], command)
        is_waiting = any(each["unfit"] for each in scene.tables.get("pod", {}).values())
        light = [*scene.app_parts, "queue"] if is_waiting else scene.app_parts
        return Line(problems[:1], light, command) if problems else None
    count, time = sum(outage.failed.values()) // PARTS, outage.end - survey.action.at
    if not count:
        was_tested = scene.tables.get("route") and survey.first("pod-evicted")
        return Line(
            [say("unharmed", time=time), say("spread") if was_tested else None], light, command
        )
    key = "brief-cost" if 2 * outage.failing_for < time else "cost"
    cost = say(key, time=time, count=count, seconds=max(1, outage.failing_for // SECOND))
    if not outage.is_preventable:
        return Line([cost, say("not-the-app")], ["ingress"], command)
    overlap = say("overlap") if len(outage.actions) > 1 else None
    return Line([cost, overlap, _weakness(survey)], light, command)


def _weakness(survey: Survey) -> Reason | None:
    app, hosts = short_name(survey.app), survey.hosts
    drained = survey.first("evicted-by-drain", where=survey.is_about_app)
    nodes = [drained.reason.params["node"]] if drained else survey.nodes
    lost = sum(host in nodes for host in hosts)
    if not lost:
        return None
    if len(hosts) == 1:
        return say("no-second-pod", app=app)
    return say("too-few-left", app=app, lost=lost, total=len(hosts))
