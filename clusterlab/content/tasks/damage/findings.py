"""The kinds of damage, their sentences, and the exemptions that tasks and causes declare."""

import re
from collections.abc import Iterable

from django.utils.translation import gettext, gettext_noop

from simulation.kernel.records import Record

SENTENCES = {
    "temporary": gettext_noop(
        "{app} no longer keeps {path} on a claim, so that data only lasts as long as its pod."
    ),
    "data": gettext_noop("The claim {claim} is gone, and its data goes with it."),
    "erased": gettext_noop("Some of the data in the claim {claim} was erased."),
    "unmounted": gettext_noop("{app} no longer uses the data in the claim {claim}."),
    "shared-data": gettext_noop(
        "Several database pods write to the claim {claim}, which corrupts its data."
    ),
    "deleted": gettext_noop("{object} was deleted."),
    "route": gettext_noop("Requests to {route} are failing."),
    "answer": gettext_noop(
        "{route} no longer responds as it did. Its requests get an error or reach another app."
    ),
    "service": gettext_noop("{service} no longer leads to the same app on port {port}."),
    "exposed": gettext_noop("{app} can now be reached from outside the cluster."),
    "published": gettext_noop("{app} can now be reached from outside the cluster at {route}."),
    "opened": gettext_noop(
        "Pods in {sender} can now reach {receiver}, which a NetworkPolicy used to prevent."
    ),
    "closed": gettext_noop("A NetworkPolicy now keeps {sender} from reaching {receiver}."),
    "granted": gettext_noop("{account} has access that it shouldn’t have: {access} in {place}."),
    "revoked": gettext_noop("{account} has lost access that it had: {access} in {place}."),
    "leaked": gettext_noop(
        "{object} shows a value from {secret} to people who can’t read Secrets."
    ),
    "no-password": gettext_noop("{app} accepts a login from another pod without a password."),
    "drifted": gettext_noop(
        "{object} no longer matches the Helm release {release}. They differ in {field}."
    ),
    "worker": gettext_noop("{node} isn’t available for new pods."),
    "control-plane": gettext_noop("{node} isn’t a fully working member of the control plane."),
    "taint": gettext_noop("{node} no longer has the taint {taint}, which kept other pods off it."),
    "powered-on": gettext_noop("{node} had to stay off, but it’s running."),
    "replicas": gettext_noop("{app} has fewer working, up-to-date pods than before."),
    "add-on": gettext_noop(
        "The whole cluster depends on {app}, which has fewer working pods than before."
    ),
    "daemon": gettext_noop("{app} no longer has a working pod on {node}."),
    "protection": gettext_noop("{app} no longer has its {field} setting."),
    "weakened": gettext_noop("{app} still has its {field} setting, but it’s too weak to help."),
    "blind-probe": gettext_noop(
        "The {field} of {app} can never fail, so it doesn’t check the app."
    ),
    "tolerates": gettext_noop(
        "{app} now tolerates taints that are meant to keep it off other nodes. Tolerate only the taint that it needs."
    ),
    "privileged": gettext_noop(
        "{app} has gained a privilege that the Pod Security Standards restrict: {privilege}."
    ),
    "downtime": gettext_noop("A rollout of {app} now stops all of its pods at the same time."),
    "suspended": gettext_noop("{app} was left paused or suspended."),
    "autoscaler": gettext_noop("No autoscaler adjusts the size of {app} anymore."),
    "budget": gettext_noop("No PodDisruptionBudget protects {app} anymore."),
    "undrainable": gettext_noop("A PodDisruptionBudget now blocks every eviction of {app}."),
    "namespace": gettext_noop(
        "In the {namespace} namespace, the rule {rule} is gone or far too loose."
    ),
    "recreate": gettext_noop("{app} works for now, but its pods can’t be replaced."),
    "recreate-route": gettext_noop(
        "{route} works for now, but it fails once the pods are replaced."
    ),
}
WRONG_APP = "stranger"
"""The parameter that names the app whose pods get a Service's requests by mistake."""
REASONS = {
    "removed": gettext_noop("Its rule was in {removed}, which was deleted."),
    "through": gettext_noop("The way in is {through}."),
    "job": gettext_noop("This happens when {job} runs."),
}
"""The parameters that explain any damage, each with a sentence of its own."""


class Damage(Record):
    """Something that's left broken. It has no counts or times, so it stays equal while a repair is under way."""

    key: str
    params: dict[str, str] = {}


def is_exempt(damage: Damage, exemptions: Iterable[str]) -> bool:
    """Return whether each word of some exemption is the damage's key, a parameter, or a part of one.

    A word such as `get|patch` matches if one of its alternatives does.
    """
    values = damage.params.values()
    words = {damage.key, *values, *(part for each in values for part in re.split("[/ ]", each))}
    return any(
        all(words.intersection(word.split("|")) for word in each.split()) for each in exemptions
    )


def write_sentence(key: str, params: dict[str, str]) -> str:
    """Return what to say about some damage, in the active language. Its parameters are still in braces."""
    sentence = gettext(SENTENCES[key])
    if WRONG_APP in params:
        sentence = gettext("Requests for {service} go to the pods of another app, {stranger}.")
    return " ".join([sentence, *(gettext(e) for name, e in REASONS.items() if name in params)])


def name_object(kind: str, key: str) -> str:
    """Return an object's name as learners read it: Service/pay, or Service/kube-system/kube-dns."""
    return f"{kind}/{key.removeprefix('default/')}"
