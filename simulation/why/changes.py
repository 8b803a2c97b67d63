"""The story of a command or a change in traffic: what each controller made of it, and where that stopped."""

from collections.abc import Iterator
from textwrap import shorten

from simulation.kernel.units import SECOND
from simulation.kube.faults.outages import PROXY_LAG
from simulation.kube.network.traffic.failures import LOADS
from simulation.kube.store.ledger import Entry
from simulation.why.harm import describe_harm, ending, hurt_parts
from simulation.why.limits import QUOTED_COMMAND_MAX
from simulation.why.steps import Cue, Line, Scene, Teller, say
from simulation.why.subject import AUTOSCALES
from simulation.why.survey import Survey, short_name

ACTIONS = ("asked", "client-requested", *LOADS)
BRIEF_WAIT = 30 * SECOND
"""The default time that a pod gets to stop."""
BLOCKERS = ("pod-unschedulable", "image-pull-failed", "container-crashes")


def list_cues(survey: Survey) -> Iterator[Cue]:
    """Yield the action, the first effect of each stage, and the ending."""
    is_load = survey.action.reason.key in LOADS
    yield Cue("traffic" if is_load else "command", survey.action.at, survey.action, _tell_action)
    placed = {
        each.subject: each.at for each in survey.effects if each.reason.key == "pod-scheduled"
    }

    def matters(entry: Entry) -> bool:
        # In a full cluster's rollout, a new pod may only wait until an old one has stopped.
        is_brief = 0 <= placed.get(entry.subject, -1) - entry.at < BRIEF_WAIT
        is_passing = entry.reason.key == "pod-unschedulable" and is_brief
        return survey.is_about_app(entry) and not is_passing

    blocker = survey.first(*BLOCKERS, where=matters)

    def applies(entry: Entry) -> bool:
        key = entry.reason.key
        if key == "endpoints-lost" and entry.reason.params["ready"]:
            return False
        # The ending says that the app is back, and a blocker matters more than the pods that got past it.
        is_ending = survey.end - entry.at < PROXY_LAG
        if key == "endpoints-listed" and (is_ending or (blocker and blocker.id < entry.id)):
            return False
        return matters(entry)

    found = [(survey.first(*keys, where=applies), phase, tell) for keys, phase, tell in STAGES]
    cues = [Cue(phase, entry.at, entry, tell) for entry, phase, tell in found if entry]
    yield from sorted(cues, key=lambda cue: cue.entry.id)
    yield ending(survey)


def _tell_action(scene: Scene) -> Line:
    reason, light = (
        scene.entry.reason,
        [*scene.app_parts, f"service/{short_name(scene.survey.service)}"],
    )
    if reason.key in LOADS:
        sentences = [say("traffic", **reason.params), describe_harm(scene)]
        return Line(sentences, ["users", *light], scene.kubectl("top pods"))
    if reason.key == "asked":
        command = str(reason.params["command"]).replace("`", "'")
        reason = say("command", command=shorten(command, QUOTED_COMMAND_MAX, placeholder=" …"))
    return Line([reason], light, scene.kubectl("get events"))


def _tell_controller(scene: Scene) -> Line:
    key, params, app = scene.entry.reason.key, scene.entry.reason.params, scene.app
    command = f"describe deployment {app}"
    if key.startswith(AUTOSCALES):
        command = f"describe hpa {params['autoscaler']}"
        usage = say("usage", **params) if {"used", "goal", "metric"} <= params.keys() else None
        sentences = [say("autoscaled", app=app, old=params["old"], new=params["new"]), usage]
    elif key == "deployment-scaled":
        sentences = [say("scaled", app=app, old=params["from"], new=params["to"])]
    elif key == "evicted-by-drain":
        command = "get pods -o wide"
        sentences = [say("drained", app=app, node=params["node"]), say("drain-first")]
    else:
        sentences = [say("rollback" if key.startswith("rollout-returns") else "rollout", app=app)]
    return Line(sentences, scene.app_parts, scene.kubectl(command))


def _tell_endpoints(scene: Scene) -> Line:
    service, ready = (scene.entry.reason.params[each] for each in ("service", "ready"))
    command = scene.kubectl(f"get endpointslices -l kubernetes.io/service-name={service}")
    sentences = [say("listed" if ready else "no-endpoints", service=service), say("endpoints")]
    return Line(sentences, [f"service/{service}", f"pod/{scene.app}", *hurt_parts(scene)], command)


def _tell_pod(scene: Scene) -> Line:
    reason, pod = scene.entry.reason, short_name(scene.entry.subject)
    light = [f"pod/{pod}", f"deployment/{scene.app}"]
    if reason.key == "pod-unschedulable":
        sentences, light = [say("no-worker", app=scene.app), say("reserved")], [*light, "queue"]
    else:
        sentences = [say(reason.key, **reason.params | {"app": scene.app})]
    return Line(sentences, light, scene.kubectl(f"describe pod {pod}"))


STAGES: list[tuple[tuple[str, ...], str, Teller]] = [
    ((*AUTOSCALES, "deployment-scaled"), "scaling", _tell_controller),
    (("rollout-begins", "rollout-returns"), "rollout", _tell_controller),
    (("evicted-by-drain",), "evicting", _tell_controller),
    (("endpoints-lost",), "no-endpoints", _tell_endpoints),
    (("pod-scheduled",), "starting", _tell_pod),
    (BLOCKERS, "stuck", _tell_pod),
    (("endpoints-listed",), "serving", _tell_endpoints),
]
