"""What instructors read about the causes that any task can have. Causes with the same title count as one."""

from collections.abc import Iterable

from django.utils.translation import gettext, gettext_noop

from clusterlab.content.tasks.damage.findings import SENTENCES
from clusterlab.content.tasks.schema import Task
from clusterlab.content.texts import Text

_GROUPS = {
    "wrong-namespace": gettext_noop("An object was created in the wrong namespace."),
    "unmeasured": gettext_noop("The check couldn’t test anything in this lab."),
    "no-such-object": gettext_noop("A required object is missing, or has another name."),
    "stuck-rollout stays-healthy/rollout stays-healthy/paused chaos-stuck-rollout chaos-paused-rollout problem-rollout": gettext_noop(
        "A rollout never finishes."
    ),
    "stays-healthy/gone chaos-missing-app problem-no-replicas": gettext_noop(
        "An app was removed or scaled to zero."
    ),
    "stays-healthy/too-few chaos-fewer-pods": gettext_noop(
        "An app has fewer pods than it asks for."
    ),
    "stays-healthy/unscheduled problem-schedule": gettext_noop("No node can take a pod."),
    "stays-healthy/node-down problem-node problem-nodes problem-endpoints-node": gettext_noop(
        "A node that the app needs is down or unhealthy."
    ),
    "stays-healthy/not-started stays-healthy/container problem-start problem-user problem-init": gettext_noop(
        "A container doesn’t start."
    ),
    "stays-healthy/unready stays-healthy/interrupted chaos-no-pods chaos-never-ready problem-endpoints-unready": gettext_noop(
        "An app’s pods don’t become ready, or don’t stay ready."
    ),
    "stays-healthy/restarts chaos-restarts-alone problem-exit": gettext_noop(
        "A container keeps exiting."
    ),
    "stays-healthy/memory chaos-tiny-memory problem-oom": gettext_noop(
        "A container runs out of memory."
    ),
    "stays-healthy/probe problem-kill": gettext_noop(
        "A failing probe keeps restarting a container."
    ),
    "stays-healthy/silent stays-healthy/deaf stays-healthy/route-down stays-healthy/route-failing chaos-fails-alone chaos-already-failing": gettext_noop(
        "Requests fail even while the cluster is healthy."
    ),
    " ".join(f"{key} stays-healthy/{key}" for key in SENTENCES): gettext_noop(
        "The change damaged something else in the cluster."
    ),
    "no-worse/worse": gettext_noop("The change made the result worse."),
    "chaos-bare-pod": gettext_noop("The app is a bare pod, so nothing replaces it."),
    "chaos-only-pod chaos-drain-only-pod chaos-rollout-only-pod": gettext_noop(
        "An app has only one replica."
    ),
    "chaos-one-node": gettext_noop("All of an app’s replicas are on one node."),
    "chaos-one-zone-app": gettext_noop("All of an app’s replicas are in one zone."),
    "chaos-no-budget chaos-loose-budget chaos-overloaded-drain chaos-drain-daemon-set": gettext_noop(
        "No PodDisruptionBudget keeps enough pods running during a drain."
    ),
    "chaos-strict-budget chaos-waiting-budget chaos-two-budgets": gettext_noop(
        "A PodDisruptionBudget blocks the drain."
    ),
    "chaos-recreate chaos-max-unavailable chaos-overloaded-rollout": gettext_noop(
        "The update strategy stops too many pods at a time."
    ),
    "chaos-stopping chaos-lacks-pre-stop": gettext_noop(
        "No preStop sleep keeps old pods serving until traffic has moved."
    ),
    "chaos-starting chaos-lacks-probe": gettext_noop(
        "No readiness probe keeps requests away from pods that are starting."
    ),
    "chaos-overloaded": gettext_noop("The pods that survive a failure can’t handle the traffic."),
    "chaos-already-overloaded": gettext_noop("The pods can’t handle the normal traffic."),
    "chaos-no-autoscaler": gettext_noop("No autoscaler adds pods when the traffic grows."),
    "chaos-max-replicas": gettext_noop("The autoscaler’s maximum is too low."),
    "chaos-slow-autoscaler": gettext_noop("The autoscaler adds pods too late."),
    "chaos-no-room": gettext_noop("The nodes have no room for the autoscaler’s new pods."),
    "chaos-dependency chaos-needs-proxy chaos-needs-controller chaos-assumed-dependency problem-unready-dependency problem-caller": gettext_noop(
        "An app’s calls to another app fail."
    ),
    "chaos-data problem-data": gettext_noop("The data isn’t on a volume that follows the pod."),
    "chaos-quorum": gettext_noop("An app loses its quorum."),
    "problem-selector": gettext_noop("The Service’s selector doesn’t match the pods."),
    "problem-port": gettext_noop("The Service’s targetPort doesn’t match the container’s port."),
    "problem-port-other-app": gettext_noop("The Service’s selector also matches another app."),
    "problem-port-loopback": gettext_noop("The app only listens on localhost."),
    "problem-port-none": gettext_noop("The app doesn’t listen on any port."),
    "problem-backend": gettext_noop("A route leads to a Service or port that it can’t use."),
    "problem-path": gettext_noop("An Ingress rule doesn’t get the requests for its path."),
    "problem-class problem-gateway": gettext_noop("No controller serves the Ingress or route."),
    "problem-policy": gettext_noop("A NetworkPolicy selects or allows the wrong traffic."),
    "problem-missing": gettext_noop("A pod refers to an object or key that doesn’t exist."),
    "problem-claim problem-disk": gettext_noop("A pod can’t get its volume."),
    "problem-quota problem-limit": gettext_noop("A quota or LimitRange rejects the workload."),
    "problem-image": gettext_noop("The image can’t be pulled."),
    "problem-readiness": gettext_noop("The readiness probe fails."),
}
TITLES = {code: title for codes, title in _GROUPS.items() for code in codes.split()}
"""One of the engine's keys also covers its longer forms: problem-image covers problem-image-tag."""


def find_title(task: Task, code: str, language: str) -> Text | None:
    """Return a sentence that describes a cause in every variant, if there is one. `language` must be active."""
    if own := task.texts[language].mistakes.get(code):
        return own
    if task.cause and "/" in (found := code.partition("/")[2]):
        # An alert files a wrong diagnosis under the objects that it blames.
        names = name_diagnosis(each.partition(":")[0] for each in found.split())
        title = gettext("Wrong or incomplete diagnosis: %(diagnosis)s") % {"diagnosis": names}
        return [["code" if n % 2 else "text", e] for n, e in enumerate(title.split("`")) if e]
    shared = shared_title(code)
    return [["text", gettext(shared)]] if shared else None


def name_diagnosis(objects: Iterable[str]) -> str:
    """Return the objects that an alert's answer blames, in words. Backticks mark code."""
    return ", ".join(f"{each.partition('/')[0]} `{each.rpartition('/')[2]}`" for each in objects)


def shared_title(code: str) -> str:
    """Return the untranslated title of a cause that any task can have, or ""."""
    while code and code not in TITLES and "/" not in code:
        code = code.rpartition("-")[0]
    return str(TITLES.get(code, ""))
