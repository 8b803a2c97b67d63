"""Container problems: image pulls, configuration errors, crash loops and endless init containers."""

import re
import shlex

from simulation.containers.images.profiles import parse_reference
from simulation.containers.runtime import SIGKILL_EXIT_CODE
from simulation.formats.quantities import format_binary_si
from simulation.kernel.reasons import Reason
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.kube.kubelet.hooks import POST_START, run_hook
from simulation.kube.kubelet.logs import generate_log_lines
from simulation.kube.kubelet.pod_state import CRASH_BACKOFF, ContainerRun, crash_delay
from simulation.kube.kubelet.security_context import verify_run_as_non_root
from simulation.kube.kubelet.status.pod_status import START_ERROR
from simulation.kube.objects.pod import Container, ContainerStateTerminated, ContainerStatus, Pod
from simulation.kube.rules.container_process import required_variables
from simulation.kube.rules.pod_resources import pod_level_resources
from simulation.kube.rules.pods import is_sidecar
from simulation.lab.command_lines import kubectl
from simulation.projection.problems.probes import explain_probe_kill, explain_readiness
from simulation.projection.problems.problem import (
    BAD,
    WARN,
    Problem,
    app_ref,
    problem_reason,
    ref_of,
    status_symptom,
    symptom,
)
from simulation.projection.problems.scan import Scan

PULL_ERRORS = {
    "Failed to apply default image tag": "image-invalid",
    "pull policy of Never": "image-never",
    "no such host": "image-registry",
    "i/o timeout": "image-offline",
    "no match for platform": "image-platform",
    "pull access denied": "image-repository",
}
"""Maps text in the runtime's error to a message key. Any other error means that the tag is unknown."""
MOUNT_ERROR = re.compile(r'to rootfs at "([^"]*)"')
UNPUSHED = ("image-not-pushed", "image-needs-registry")
"""Message keys for an image that was built but never pushed. Each has a problem message with the same key."""
ERROR_LINE = re.compile(r"\b(?:emerg|fatal|panic)\b|error\b|exception\b", re.IGNORECASE)
ERROR_LINES_SEARCHED = 20
REASONS_WITH_LOG_LINE = ("problem-exit-code", "problem-exit-command", "problem-exit-init")
OOM_KILLED = "OOMKilled"
INIT_WAIT_GRACE: Duration = 10 * SECOND
"""How long an init container may wait before it's reported, since its dependency may still be starting."""


def _problem(
    scan: Scan,
    pod: Pod,
    cause: str,
    symptom_text: Reason,
    reason: Reason,
    level: str = BAD,
    retry_at: Instant | None = None,
    command: str = "",
) -> Problem:
    """Build a container's problem. Its ID names the app and not the pod, so replicas with the same cause share it."""
    app = scan.app_of(pod)
    return Problem(
        f"{cause}/{app}",
        "workload",
        ref_of(pod),
        symptom_text,
        reason,
        level,
        app,
        retry_at=retry_at,
        fix=app_ref(app),
        command=command,
    )


def check_image(
    scan: Scan, pod: Pod, container: Container, status: ContainerStatus
) -> Problem | None:
    """Explain why a container's image can't be pulled."""
    waiting = status.state.waiting
    if waiting is None:
        return None
    key = next((key for text, key in PULL_ERRORS.items() if text in waiting.message), "image-tag")
    reference = parse_reference(container.image)
    guess = scan.world.images.existence_assumption(container.image)
    if guess is not None and guess.key in UNPUSHED and key in ("image-tag", "image-repository"):
        key = guess.key
    reason = problem_reason(
        key,
        image=container.image,
        registry=reference.registry if reference else "",
        tag=reference.tag or reference.digest if reference else "",
        node=pod.spec.node_name,
    )
    # The status alternates between these two on every retry.
    symptom_text = "ImagePullBackOff" if waiting.reason == "ErrImagePull" else waiting.reason
    return _problem(scan, pod, f"image/{container.name}", status_symptom(symptom_text), reason)


def check_user(
    scan: Scan, pod: Pod, container: Container, status: ContainerStatus
) -> Problem | None:
    """Report a container that breaks its own runAsNonRoot rule."""
    error = verify_run_as_non_root(pod, container, scan.world.images)
    if not error:
        return None
    key = "user-not-numeric" if "non-numeric" in error else "user-root"
    symptom_text = status_symptom("CreateContainerConfigError")
    reason = problem_reason(key, container=container.name)
    return _problem(scan, pod, f"user/{container.name}", symptom_text, reason)


def check_readiness(
    scan: Scan, pod: Pod, container: Container, status: ContainerStatus
) -> Problem | None:
    """Report a running container whose readiness probe fails and won't recover by itself."""
    reason = explain_readiness(scan, pod, container)
    if reason is None:
        return None
    return _problem(scan, pod, f"readiness/{container.name}", symptom("not-ready"), reason)


def check_wait_loop(
    scan: Scan, pod: Pod, container: Container, status: ContainerStatus
) -> Problem | None:
    """Report an init container that keeps waiting for something."""
    state = _state_of(scan, pod, container)
    jobs = state.script.jobs if state is not None and state.script else []
    # The condition is quoted as written, because expanded variables may hold a Secret's value.
    job = next((each for each in jobs if each.awaited), None)
    if job is None or not scan.has_passed(job.awaited_since + INIT_WAIT_GRACE):
        return None
    reason = problem_reason("init-waiting", container=container.name, command=job.awaited)
    symptom_text, command = symptom("initializing"), _logs_command(pod, container)
    return _problem(
        scan, pod, f"wait/{container.name}", symptom_text, reason, WARN, command=command
    )


def check_crash(
    scan: Scan, pod: Pod, container: Container, status: ContainerStatus
) -> Problem | None:
    """Explain why a container keeps restarting."""
    termination = status.state.terminated or status.last_state.terminated
    state = _state_of(scan, pod, container)
    if termination is None or state is None:
        return None
    retry_at = _restart_time(state)
    is_looping = retry_at is not None or state.crash_delay > CRASH_BACKOFF.initial
    cause, symptom_text = f"crash/{container.name}", status_symptom("CrashLoopBackOff")
    if _is_init_step(pod, container):
        symptom_text = status_symptom("Init:CrashLoopBackOff")
    if termination.reason == OOM_KILLED:
        reason = explain_exit(pod, container, termination)
        level = BAD if is_looping else WARN
        return _problem(scan, pod, cause, status_symptom(OOM_KILLED), reason, level, retry_at)
    kill_reason = explain_probe_kill(scan, pod, container, termination)
    if _does_hook_fail(scan, pod, state):
        kill_reason = problem_reason("exit-hook", container=container.name)
    if kill_reason is not None:
        return _problem(scan, pod, cause, symptom("restarting"), kill_reason, BAD, retry_at)
    # A fault or a reboot killed the container, so there's no reason to expect another crash.
    is_external = termination.exit_code == SIGKILL_EXIT_CODE or termination.reason == "Unknown"
    is_done = status.state.terminated is not None and state.stage == "exited" and not retry_at
    if not is_looping or is_done or (is_external and retry_at is None):
        return None
    has_logs = termination.reason != START_ERROR and not is_external
    command = _logs_command(pod, container, "--previous") if has_logs else ""
    reason = explain_exit(pod, container, termination)
    variables = required_variables(container, scan.world.images)
    if variables and has_logs and not container.rest.get("envFrom"):
        reason = problem_reason("exit-variable", container=container.name, variable=variables[0])
    elif (
        reason.key in REASONS_WITH_LOG_LINE
        and has_logs
        and (line := _find_log_line(scan, pod, container, termination))
    ):
        reason = problem_reason(
            f"{reason.key.removeprefix('problem-')}-log", **reason.params, line=line
        )
    return _problem(scan, pod, cause, symptom_text, reason, BAD, retry_at, command)


def _find_log_line(
    scan: Scan, pod: Pod, container: Container, termination: ContainerStateTerminated
) -> str:
    """Return the last error line in an exited container's log, or else its last line. Skip ClusterLab's own notes."""
    log = generate_log_lines(
        scan.world, pod, container.name, termination.started_at or 0, has_ended=True
    )
    texts = (each.text.strip() for each in reversed(log[-ERROR_LINES_SEARCHED:]))
    lines = [each for each in texts if each and "ClusterLab" not in each]
    line = next(filter(ERROR_LINE.search, lines), lines[0] if lines else "")
    # The built-in shop's last line only repeats the exit code.
    return "" if line.endswith(f" exited with code {termination.exit_code}") else line


def _does_hook_fail(scan: Scan, pod: Pod, state: ContainerRun) -> bool:
    kubelet, run = scan.world.kubelets.get(pod.spec.node_name), scan.world.kubelets.run_of(pod)
    if run is None:
        return False
    return run_hook(
        scan.world, kubelet, run, state, POST_START, allow_side_effects=False
    ).has_failed


def explain_exit(pod: Pod, container: Container, last: ContainerStateTerminated) -> Reason:
    """Return why a container exited."""
    name, code = container.name, last.exit_code
    argv = container.command + container.args
    if last.reason == OOM_KILLED:
        return _explain_oom(pod, container)
    if last.reason == START_ERROR:
        mount = MOUNT_ERROR.search(last.message)
        if mount is not None:
            return problem_reason("start-mount", container=name, path=mount[1])
        return problem_reason("start-command", container=name, command=shlex.join(argv[:1]))
    if _is_init_step(pod, container):
        return problem_reason("exit-init", container=name, code=code)
    if code == SIGKILL_EXIT_CODE:
        return problem_reason("exit-killed", container=name)
    if code == 0:
        return problem_reason("exit-zero", container=name)
    if argv:
        return problem_reason("exit-command", container=name, command=shlex.join(argv), code=code)
    return problem_reason("exit-code", container=name, code=code)


def _explain_oom(pod: Pod, container: Container) -> Reason:
    container_limit = container.resources.limits.memory
    _, pod_limits = pod_level_resources(pod)
    pod_limit = pod_limits.get("memory")
    limit = container_limit or pod_limit
    if not limit:
        return problem_reason("oom-node", container=container.name, node=pod.spec.node_name)
    key = "oom-limit" if container_limit else "oom-pod"
    return problem_reason(key, container=container.name, limit=format_binary_si(limit))


def _is_init_step(pod: Pod, container: Container) -> bool:
    return not is_sidecar(container) and any(each is container for each in pod.spec.init_containers)


def _state_of(scan: Scan, pod: Pod, container: Container) -> ContainerRun | None:
    run = scan.world.kubelets.run_of(pod)
    return run.container(container.name) if run is not None else None


def _restart_time(state: ContainerRun) -> Instant | None:
    """Return when a container's back-off ends, or None if it isn't backing off."""
    # The kubelet sets the message when it schedules the restart, a second before the stage changes.
    if (
        state.current_exit is None
        or state.stage not in ("exited", "crash-backoff")
        or not state.message
    ):
        return None
    return state.current_exit.finished + crash_delay(state, state.current_exit.finished)


def _logs_command(pod: Pod, container: Container, *flags: str) -> str:
    container_flag = ("-c", container.name) if len(pod.spec.all_containers) > 1 else ()
    return kubectl(pod.metadata.namespace, "logs", pod.metadata.name, *container_flag, *flags)
