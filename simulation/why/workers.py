"""The story of a lost worker or zone: the fault, the two waits and the replacements."""

from collections.abc import Iterator

from simulation.kernel.reasons import Reason
from simulation.kernel.units import SECOND
from simulation.kube.faults.declaration import BAD
from simulation.kube.store.ledger import Entry
from simulation.lab.commands import STORIES
from simulation.lab.notable_events import severity_of
from simulation.terminal.effects import is_fault
from simulation.why.harm import describe_harm, ending, hurt_parts
from simulation.why.steps import Cue, Line, Scene, say
from simulation.why.survey import Survey, short_name

FAULTS = ("machine-off", "network-cut", "process-killed", "zone-off")
ZONE_NOTICED = 30 * SECOND
NODES = "kubectl get nodes"


def list_cues(survey: Survey) -> Iterator[Cue]:
    """Yield the steps that have happened so far."""
    action, repair = survey.action, _find_repair(survey)
    end = repair.at if repair else survey.end
    noticed = survey.first("node-not-ready", where=lambda e: e.at <= end and _is_worker(survey, e))
    evicted = survey.first("pod-evicted", where=lambda e: e.at <= end and survey.is_about_app(e))
    yield Cue("fault", action.at, action, _tell_fault, action.at)
    silent = survey.first("lease-not-renewed") or action
    if (last_moment := (noticed.at if noticed else end) - 1) > action.at:
        yield Cue("unnoticed", action.at, silent, _tell_unnoticed, (action.at + last_moment) // 2)
    if noticed:
        # A zone's workers are noticed over several seconds.
        at = min(noticed.at + ZONE_NOTICED, evicted.at - 1 if evicted else end)
        yield Cue("waiting", noticed.at, noticed, _tell_waiting, at if survey.nodes[1:] else None)
    if evicted:
        yield Cue("replacing", evicted.at, evicted, _tell_replacing)
    if repair:
        yield Cue("returning", repair.at, repair, _tell_repair)
    yield ending(survey)


def describe_fault(action: Entry) -> Reason:
    """Say what was done to a machine or a zone."""
    key = action.reason.key
    return say(key, **action.reason.params) if key in FAULTS else action.reason


def _is_worker(survey: Survey, entry: Entry) -> bool:
    return survey.outage is None or short_name(entry.subject) in survey.outage.nodes


def _find_repair(survey: Survey) -> Entry | None:
    later = (e for e in survey.ledger.since(survey.action.id) if e.subject == survey.action.subject)
    return next(
        (e for e in later if is_fault(e, STORIES) and severity_of(e.reason.key) != BAD), None
    )


def _tell_fault(scene: Scene) -> Line:
    survey, harms = scene.survey, scene.tables.get("harm", {})
    light, detail = [*survey.nodes, *hurt_parts(scene)], None
    if len(survey.hosts) == 1 and survey.hosts[0] in survey.nodes:
        detail = say("only-pod", app=scene.app, node=survey.hosts[0])
    elif set(harms.get("ingress", {}).get("nodes", ())) & set(survey.nodes):
        light, detail = [*light, "ingress"], say("ingress")
    return Line(
        [describe_fault(scene.entry), detail, describe_harm(scene)],
        light,
        scene.kubectl("get pods -o wide"),
    )


def _tell_unnoticed(scene: Scene) -> Line | None:
    lost, nodes = scene.tables.get("lost", {}), scene.survey.nodes
    unnoticed = [name for name in nodes if lost.get(name, {}).get("phase") == "unnoticed"]
    if not unnoticed:
        return None
    limit = scene.tables["settings"]["lab"]["grace_s"] * SECOND
    headline = say("listed-ready", node=nodes[0]) if len(nodes) == 1 else say("zone-listed-ready")
    detail = say("no-controller") if lost[unnoticed[0]]["stalled"] else say("grace", time=limit)
    return Line([headline, detail], [*nodes, f"deployment/{scene.app}"], NODES)


def _tell_waiting(scene: Scene) -> Line | None:
    node = short_name(scene.entry.subject)
    lost = scene.tables.get("lost", {}).get(node)
    if lost is None:
        return None
    wait = lost["tolerations"].get(scene.app_key, lost["toleration"])
    if lost["stalled"] in ("no-controller", "too-many", "tolerated"):
        sentences = [say("not-ready", node=node), say(lost["stalled"])]
    elif wait and len(scene.survey.nodes) > 1:
        sentences = [say("zone-waited", time=wait)]
    elif wait:
        detail = say("unlisted" if lost["fault"] == "kubelet" else "might-return")
        sentences = [say("waited", node=node, time=wait), detail]
    else:
        sentences = [say("not-ready", node=node)]
    return Line(
        sentences, [*scene.survey.nodes, *hurt_parts(scene)], f"kubectl describe node {node}"
    )


def _tell_replacing(scene: Scene) -> Line:
    survey = scene.survey

    def is_replacement(entry: Entry) -> bool:
        return entry.at <= scene.at and survey.apps.get(entry.subject) == scene.app_key

    bare = survey.first(
        "pod-evicted", where=lambda e: e.at <= scene.at and "/Pod/" in survey.apps[e.subject]
    )
    headline, light = say("evicted", node=scene.entry.reason.params["node"]), scene.app_parts
    details = [say("no-owner", app=short_name(bare.subject))] if bare else []
    if placed := survey.first("pod-scheduled", where=is_replacement):
        headline = say("replaced", app=scene.app, node=placed.reason.params["node"])
    elif survey.first("pod-unschedulable", where=is_replacement):
        details, light = [say("no-worker", app=scene.app)], [*light, "queue"]
    elif "/StatefulSet/" in scene.app_key:
        details = [say("held", app=scene.app)]
    if bare:
        light = [*light, f"pod/{short_name(bare.subject)}"]
    one_by_one = say("one-by-one") if len(survey.nodes) > 1 else None
    return Line([headline, *details, one_by_one], light, scene.kubectl("get pods -o wide"))


def _tell_repair(scene: Scene) -> Line:
    repaired = say("repaired", name=short_name(scene.entry.subject))
    return Line([repaired, describe_harm(scene)], scene.survey.nodes, NODES)
