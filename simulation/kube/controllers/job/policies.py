"""Job podFailurePolicy and successPolicy.

Both policies are stored as written, in the `rest` of the Job's spec. Follows
pkg/controller/job/pod_failure_policy.go and success_policy.go.
"""

from simulation.kernel.records import Json, Record
from simulation.kube.controllers.job.indexes import parse_intervals
from simulation.kube.objects.pod import ContainerStatus, Pod
from simulation.kube.objects.workload import Job

COUNT, FAIL_INDEX, FAIL_JOB, IGNORE = "Count", "FailIndex", "FailJob", "Ignore"


class Judgement(Record):
    """What follows from the failure of a pod, and for FailJob why."""

    action: str = COUNT
    message: str = ""


def match_pod_failure_policy(job: Job, pod: Pod) -> Judgement:
    """Apply the first rule that matches a failed pod. If none matches, the failure counts."""
    policy = job.spec.rest.get("podFailurePolicy") or {}
    where = f"{pod.metadata.namespace}/{pod.metadata.name}"
    for number, rule in enumerate(policy.get("rules") or ()):
        action = str(rule.get("action") or COUNT)
        told = f"matching {action} rule at index {number}"
        if rule.get("onExitCodes"):
            ended = _exited(pod, rule["onExitCodes"])
            if ended is not None and ended.state.terminated is not None:
                code = ended.state.terminated.exit_code
                message = (
                    f"Container {ended.name} for pod {where} failed with exit code {code} {told}"
                )
                return Judgement(action, message)
        for wanted in rule.get("onPodConditions") or ():
            if _has_condition(pod, wanted):
                return Judgement(action, f"Pod {where} has condition {wanted.get('type')} {told}")
    return Judgement()


def _exited(pod: Pod, rule: Json) -> ContainerStatus | None:
    """Return the container whose exit code a rule means."""
    codes, name = rule.get("values") or (), rule.get("containerName")
    for each in (*pod.status.container_statuses, *pod.status.init_container_statuses):
        ended = each.state.terminated
        if ended is None or ended.exit_code == 0 or (name and name != each.name):
            continue
        if (ended.exit_code in codes) == (rule.get("operator") == "In"):
            return each
    return None


def _has_condition(pod: Pod, wanted: Json) -> bool:
    meant = wanted.get("type"), wanted.get("status") or "True"
    return any((each.type, each.status) == meant for each in pod.status.conditions)


def match_success_policy(job: Job, succeeded: set[int]) -> str:
    """Return which successPolicy rule is met, or an empty string if none is."""
    policy = job.spec.rest.get("successPolicy") or {}
    for number, rule in enumerate(policy.get("rules") or ()):
        count = rule.get("succeededCount")
        if rule.get("succeededIndexes") is None:
            is_met = count is not None and len(succeeded) >= count
        else:
            wanted = parse_intervals(str(rule["succeededIndexes"]))
            there = sum(any(a <= each <= b for a, b in wanted) for each in succeeded)
            all_of_them = sum(last - first + 1 for first, last in wanted)
            is_met = there >= (all_of_them if count is None else count)
        if is_met and succeeded:
            return f"Matched rules at index {number}"
    return ""
