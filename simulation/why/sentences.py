"""The English templates of Why? and the rematch. Backticks mark code."""

from collections.abc import Callable

from simulation.chaos.wording import Wording
from simulation.kernel.reasons import Reason
from simulation.kernel.units import MINUTE, SECOND

SENTENCES = {
    # Lost workers
    "why-machine-off": "{node} lost power.",
    "why-zone-off": "Zone {zone} lost power.",
    "why-network-cut": "{node} lost its network.",
    "why-process-killed": "The {process} stopped on {node}.",
    "why-only-pod": "The only {app} pod was there.",
    "why-ingress": "It also ran an ingress controller, one of the cluster’s entrances.",
    "why-listed-ready": "Kubernetes still listed {node} as Ready.",
    "why-zone-listed-ready": "Kubernetes still listed the zone’s workers as Ready.",
    "why-grace": "It only reacts once the last heartbeat is {time} old.",
    "why-no-controller": "No controller was able to react.",
    "why-not-ready": "Kubernetes marked {node} NotReady.",
    "why-waited": "Kubernetes marked {node} NotReady, and gave it {time} to come back.",
    "why-zone-waited": "Kubernetes marked the zone’s workers NotReady, and gave them at least {time} to come back.",
    "why-unlisted": "Its pods still ran, but Services stopped sending them requests.",
    "why-might-return": "It might only be rebooting, so its pods weren’t replaced yet.",
    "why-too-many": "So many nodes were down that it paused evictions.",
    "why-tolerated": "Its pods tolerate that without a time limit.",
    "why-evicted": "The wait ended, and Kubernetes evicted pods from {node}.",
    "why-replaced": "The wait ended, so Kubernetes started a new {app} pod on {node}.",
    "why-no-owner": "No Deployment owns the {app} pod, so nothing replaced it.",
    "why-held": "A StatefulSet only replaces {app} once its node confirms that the old pod has stopped.",
    "why-one-by-one": "It evicts one worker’s pods at a time.",
    "why-repaired": "Then {name} was repaired, and began to come back.",
    # The harm
    "why-service-failed": "Requests to {service} failed.",
    "why-requests-failed": "Customers got errors.",
    "why-still-failing": "Requests are still failing.",
    "why-overloaded": "{app} gets more requests than its pods can handle.",
    "why-unharmed": "The apps were back to normal after {time}, and no request failed.",
    "why-spread": "Pods on the other workers served every customer.",
    "why-cost": "After {time} and {count} failed requests, the apps were back.",
    "why-brief-cost": "Recovery took {time}, but requests only failed for {seconds} s: {count} in all.",
    "why-not-the-app": "They never reached an app, so more pods wouldn’t have helped.",
    "why-overlap": "That includes other failures that came close to it.",
    "why-no-second-pod": "The weak spot: {app} had no second pod to take over.",
    "why-too-few-left": "The weak spot: {app} lost {lost} of its {total} pods together.",
    # The control plane
    "why-voters": "That left {up} of {total} control plane nodes in touch, and a majority is {needed}.",
    "why-can-save": "With a majority, etcd can save changes.",
    "why-cannot-save": "So etcd couldn’t save any change.",
    "why-office-lost": "The {office} couldn’t renew its lease, so it stopped working.",
    "why-office-taken": "A lease ran out, so the standby {office} on {node} took over.",
    "why-pods-stay": "Running pods don’t need the control plane.",
    "why-nothing-heals": "But until a majority is back, nothing is scaled or replaced.",
    "why-restored": "Then enough nodes were back for a majority.",
    "why-no-leader": "The others stopped hearing from their etcd leader.",
    "why-timeout": "The election timer ran out on {node}.",
    "why-random-timers": "Each node waits a random time, so they rarely tie.",
    "why-asked-for-votes": "{node} voted for itself, and asked the others for their votes.",
    "why-voted": "{voters} voted for {node}.",
    "why-one-vote": "Each node votes once per election, so there can’t be two winners.",
    "why-won": "{node} became the leader with {up} of {total} votes.",
    # Commands and traffic
    "why-command": "It started with `{command}`.",
    "why-traffic": "Traffic to {route} went from {old} to {rps} requests per second.",
    "why-autoscaled": "The autoscaler changed the number of {app} pods from {old} to {new}.",
    "why-usage": "It measured {metric} at {used}, and aims for {goal}.",
    "why-scaled": "The Deployment changed the number of {app} pods from {old} to {new}.",
    "why-rollout": "The Deployment began to replace the {app} pods.",
    "why-rollback": "The Deployment began to take {app} back to an earlier revision.",
    "why-drained": "The drain evicted a {app} pod from {node}.",
    "why-drain-first": "A replacement only starts after that.",
    "why-no-endpoints": "The {service} Service had no endpoints left.",
    "why-listed": "A pod was ready, so the {service} Service added it.",
    "why-endpoints": "A Service only sends requests to ready pods that match its selector.",
    "why-pod-scheduled": "The scheduler put a new {app} pod on {node}.",
    "why-no-worker": "The scheduler found no worker for a new {app} pod.",
    "why-reserved": "A pod stays Pending until some worker meets all its needs.",
    "why-image-pull-failed": "The kubelet couldn’t download `{image}`, so the {app} pod couldn’t start.",
    "why-container-crashes": "A container in the {app} pod crashed.",
    # The rematch
    "why-goal-node": "Keep {app} working when its worker fails.",
    "why-goal-zone": "Keep {app} working when its zone loses power.",
    "why-goal-drain": "Keep {app} working while its worker is drained.",
    "why-goal-traffic": "Keep {app} working when its traffic jumps.",
    "why-scale-to": "Scale {app} to {count} pods.",
    "why-make-room": "Power on or free up another worker, and add a {app} pod.",
    "why-never-back": "It didn’t recover within ten minutes.",
    "why-not-alone": "That failure only hurt because something else was wrong too. Try breaking one thing at a time.",
    "why-no-rematch": "That failure can’t be repeated anymore. Break something, and try again.",
    "why-down-before": "{app} isn’t serving its customers even before the failure. Fix that first.",
    "why-no-loss": "You prevented it: no request failed.",
    "why-survived": "You kept {app} working.",
    "why-better": "Better, but {app} still lost requests.",
    "why-same": "No better: {app} still lost requests.",
    "why-worse": "That was worse, especially for {app}.",
    "why-stuck": "Blocking the drain doesn’t count.",
    "why-sooner": "It was back {time} sooner.",
    "why-kept-up": "This time, {app} kept up with its traffic.",
    "why-took-over": "The other {app} pod took over.",
    "why-others-took-over": "The other {app} pods took over.",
    "why-drain-waited": "A {app} pod kept serving until a new one was ready.",
    "why-cluster-loss": "The cluster itself lost {count} requests, which no app setting prevents.",
    "why-costs-pod": "Your fix costs one more pod and {cores} CPU.",
    "why-costs-pods": "Your fix costs {count} more pods and {cores} CPU.",
    "why-costs": "Your fix changes the pods by {pods}, and the CPU by {cores}.",
    "why-costs-nothing": "Your fix needs no extra pods on a normal day.",
    "why-minutes": "{minutes} min",
}
PHASES = {
    "fault": "Failure",
    "unnoticed": "Unnoticed",
    "waiting": "Waiting",
    "replacing": "Replacing",
    "returning": "Returning",
    "recovered": "Recovered",
    "now": "Now",
    "timeout": "Timeout",
    "request": "Candidate",
    "votes": "Votes",
    "majority": "Majority",
    "no-quorum": "No quorum",
    "stopped": "Stopped",
    "takeover": "Takeover",
    "command": "Command",
    "traffic": "Traffic",
    "scaling": "Scaling",
    "rollout": "Rollout",
    "evicting": "Eviction",
    "no-endpoints": "No endpoints",
    "starting": "Starting",
    "stuck": "Stuck",
    "serving": "Serving",
}


def put_into_words(reason: Reason, translate: Callable[[str], str] = str) -> str:
    """Return one of these sentences, or one of the chaos test's or the lab's."""
    wording, params = Wording(translate), dict(reason.params)
    if reason.key not in SENTENCES:
        return wording.sentence(reason).removesuffix(".") + "."
    if "count" in params:
        params["count"] = f"{params['count']:,}"
    if "time" in params:
        # The caption and the clock round down too.
        time = int(params["time"]) // SECOND * SECOND
        whole = translate(SENTENCES["why-minutes"]).format(minutes=time // MINUTE)
        text = wording.duration(time) if time % MINUTE or not time else whole
        params["time"] = text.replace(" ", "\N{NO-BREAK SPACE}")
    return translate(SENTENCES[reason.key]).format_map(params)
