"""Explains a worker or zone failure: the fault, the detection and eviction delays, and the replacement pods."""

from collections.abc import Iterator

from simulation.kernel.reasons import Reason
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.kube.faults.declaration import BAD
from simulation.kube.faults.outages import PROXY_LAG
from simulation.kube.store.ledger import Entry
from simulation.lab.notable_events import severity_of
from simulation.why.blame import family_of, is_major
from simulation.why.harm import describe_failures, failure_highlights, list_errors
from simulation.why.sentences import SENTENCES
from simulation.why.steps import Cue, Scene, StepContent, sentence
from simulation.why.survey import Survey, short_name
from simulation.why.thread import Thread

ZONE_DETECTION_TIME = 30 * SECOND
NODES_COMMAND = "kubectl get nodes"


def list_cues(thread: Thread) -> Iterator[Cue]:
    """Yield the steps that have happened so far."""
    survey, repairs = thread.survey, _find_repairs(thread.survey, thread.action)
    fault = survey.last_command(thread.action)
    lost = survey.outage.nodes if survey.outage else thread.nodes
    fault_ends = {
        name: repairs[name].at if name in repairs else survey.end for name in thread.nodes
    }
    end = max(fault_ends.values(), default=survey.end)
    # These aren't always effects in the ledger, as when a controller only sees the loss after a takeover.
    reactions = [
        each
        for each in survey.ledger.since(fault.id)
        if each.reason.key in ("node-not-ready", "pod-evicted")
        and each.at <= fault_ends.get(node := str(each.reason.params["node"]), -1)
        and node in lost
    ]
    noticed = next((e for e in reactions if e.reason.key == "node-not-ready"), None)
    evicted = next(
        (e for e in reactions if e.subject in survey.apps and thread.is_about_app(e)), None
    )
    yield Cue("fault", fault.at, fault, _fault_step, fault.at)
    errors = list(list_errors(thread))
    yield from errors
    missed_heartbeat = thread.first_effect("lease-not-renewed") or fault

    def after_errors(at: Instant, slack: Duration) -> Instant:
        """Delay a waiting phase until after the errors that accompany it, so that they don't cut it short."""
        return max([at, *(each.since for each in errors if each.since < at + slack)])

    since = after_errors(fault.at, PROXY_LAG)
    if (last_moment := (noticed.at if noticed else end) - 1) > since:
        yield Cue(
            "unnoticed", since, missed_heartbeat, _undetected_step, (since + last_moment) // 2
        )
    if noticed:
        # A zone's workers are noticed over several seconds.
        at = noticed.at + ZONE_DETECTION_TIME if thread.nodes[1:] else None
        since = after_errors(noticed.at, ZONE_DETECTION_TIME if at else PROXY_LAG)
        yield Cue("waiting", since, noticed, _waiting_step, at)
    if evicted and not is_forced_eviction(survey, evicted):
        yield Cue("replacing", evicted.at, evicted, _replacement_step)
    for repair in {each.id: survey.last_command(each) for each in repairs.values()}.values():
        yield Cue("returning", repair.at, repair, _repair_step, repair.at)


def describe_fault(survey: Survey, entry: Entry) -> Reason:
    """Describe what was done to a machine, a zone or a link."""
    action = survey.origins[entry.id]
    key, params = entry.reason.key, entry.reason.params
    if len(survey.action_commands[action.id]) > 1:
        return sentence(f"{key}-several", nodes=", ".join(survey.nodes[action.id]))
    return sentence(key, **params) if f"why-{key}" in SENTENCES else entry.reason


def is_forced_eviction(survey: Survey, entry: Entry) -> bool:
    """Return whether an entry is an eviction triggered by a command, not by an expired toleration."""
    origin = survey.origins.get(entry.id)
    return entry.reason.key == "pod-evicted" and origin is not None and not family_of(origin)


def is_repaired(survey: Survey, fault: Entry, at: Instant) -> bool:
    """Return whether a fault had been undone on all of its nodes by an instant."""
    repairs = _find_repairs(survey, fault)
    return all(name in repairs and repairs[name].at <= at for name in survey.nodes[fault.id])


def _find_repairs(survey: Survey, action: Entry) -> dict[str, Entry]:
    """Return the action that undid a fault on each node."""
    struck, repairs = set(survey.nodes[action.id]), dict[str, Entry]()
    for each in survey.actions:
        is_repair = family_of(each) == family_of(action) and severity_of(each.reason.key) != BAD
        if is_repair and each.id > action.id:
            nodes = set(survey.nodes[each.id])
            # The repair of another cable only shares one end with the fault.
            if nodes <= struck or nodes >= struck:
                repairs = dict.fromkeys(sorted(nodes & struck), each) | repairs
    return repairs


def _fault_step(scene: Scene) -> StepContent:
    thread, details = scene.thread, list[Reason | None]()
    highlights = [*thread.nodes, *failure_highlights(scene)]
    start = scene.survey.outage.start if scene.survey.outage else scene.at
    affected_apps = [
        each.harm.app for each in thread.failures if each.harm.nodes and each.harm.service
    ]
    for app in dict.fromkeys(sorted(affected_apps, key=lambda each: each != thread.app)):
        hosts = scene.survey.hosts_before(app, thread.action.at)
        lost_hosts = [each for each in hosts if each in thread.nodes]
        pods = {"app": short_name(app), "nodes": ", ".join(sorted(set(lost_hosts)))}
        if lost_hosts and len(hosts) == 1 < len(scene.survey.hosts_before(app, start)):
            details.append(sentence("only-pod-left", **pods))
        elif lost_hosts and len(hosts) == 1 and app == thread.app and thread.proxied_gateway:
            details.append(sentence("only-proxy", gateway=thread.proxied_gateway))
        elif lost_hosts and len(hosts) == 1:
            callers = ", ".join(thread.dependents) if app == thread.app else ""
            key = "only-needed-pod" if callers else "only-pod"
            details.append(sentence(key, **pods, services=callers))
        elif lost_hosts:
            key = "pods-there" if len(lost_hosts) < len(hosts) else "all-pods-there"
            details.append(sentence(key, **pods, lost=len(lost_hosts), total=len(hosts)))
    ingress = [
        e for e in thread.failures if e.harm.cause == "ingress" and e.at <= scene.at < e.until
    ]
    if ingress and is_major(
        (e for e in thread.failures if e.harm.cause == "ingress"), thread.failures
    ):
        highlights, details = [*highlights, "ingress"], [sentence("ingress"), *details]
    # An app that lost its only pod has no other step that would name it.
    single_pod_details = [each for each in details if each and each.key.startswith("why-only")]
    sentences = [
        describe_fault(scene.survey, scene.entry),
        *single_pod_details,
        *details,
        describe_failures(scene),
    ]
    return StepContent(sentences, highlights, scene.kubectl("get pods -o wide"))


def _undetected_step(scene: Scene) -> StepContent | None:
    lost, nodes = scene.tables.get("lost", {}), scene.thread.nodes
    unnoticed = [name for name in nodes if lost.get(name, {}).get("phase") == "unnoticed"]
    # Without a quorum, the step about the quorum says why nothing happens.
    if not unnoticed or not scene.tables["quorum"]["etcd"]["has"]:
        return None
    headline = sentence("listed-ready", nodes=", ".join(unnoticed))
    detail = sentence("no-controller" if lost[unnoticed[0]]["stalled"] else "grace")
    return StepContent([headline, detail], [*nodes, f"deployment/{scene.app}"], NODES_COMMAND)


def _waiting_step(scene: Scene) -> StepContent | None:
    node = short_name(scene.entry.subject)
    rows = scene.tables.get("lost", {})
    if (lost := rows.get(node)) is None:
        return None
    noticed = [e for e in scene.thread.nodes if rows.get(e, {}).get("phase") == "waiting"]
    wait = lost["tolerations"].get(scene.app_key, lost["toleration"])
    if lost["stalled"] in ("no-controller", "too-many", "tolerated"):
        sentences = [sentence("not-ready", node=node), sentence(lost["stalled"])]
    elif wait and len(noticed) > 1:
        sentences = [sentence("several-waited", nodes=", ".join(noticed), time=wait)]
    elif wait:
        detail = sentence("unlisted" if lost["fault"] == "kubelet" else "might-return")
        sentences = [sentence("waited", node=node, time=wait), detail]
    else:
        sentences = [sentence("not-ready", node=node)]
    return StepContent(
        sentences,
        [*scene.thread.nodes, *failure_highlights(scene)],
        f"kubectl describe node {node}",
    )


def _replacement_step(scene: Scene) -> StepContent:
    survey, node = scene.survey, scene.entry.reason.params["node"]
    # The pods of a node are marked and replaced at about the same time.
    recent = [e for e in survey.ledger.entries.values() if 0 <= scene.at - e.at < 2 * SECOND]
    app_entries = {
        e.reason.key: e for e in recent[::-1] if survey.apps.get(e.subject) == scene.app_key
    }
    evicted = (each.subject for each in recent if each.reason.key == "pod-evicted")
    bare_pod = next((short_name(each) for each in evicted if "/Pod/" in survey.apps[each]), "")
    headline, highlights = sentence("evicted", node=node), scene.app_highlights
    details = [sentence("no-owner", app=bare_pod)] if bare_pod else []
    if scheduled := app_entries.get("pod-scheduled"):
        headline = sentence("replaced", app=scene.app, node=scheduled.reason.params["node"])
    elif "pod-unschedulable" in app_entries:
        details, highlights = [sentence("no-worker", app=scene.app)], [*highlights, "queue"]
    elif "/StatefulSet/" in scene.app_key:
        details = [sentence("held", app=scene.app)]
    if bare_pod:
        highlights = [*highlights, f"pod/{bare_pod}"]
    one_by_one = sentence("one-by-one") if len(scene.thread.nodes) > 1 else None
    return StepContent(
        [headline, *details, one_by_one], highlights, scene.kubectl("get pods -o wide")
    )


def _repair_step(scene: Scene) -> StepContent:
    nodes = scene.survey.nodes[scene.survey.origins[scene.entry.id].id]
    return StepContent([describe_fault(scene.survey, scene.entry)], nodes, NODES_COMMAND)
