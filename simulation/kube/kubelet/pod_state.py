"""Pod and container state on a node, with a table of lifecycle stages.

A pod and each of its containers move through a few stages. This module defines how each stage appears in the
API and in the visualization. `kubelet/containers.py`, `kube/kubelet/image_pulls.py` and `kube/kubelet/termination.py` decide the
transitions. The State records hold everything that one machine's kubelet and container runtime remember.
"""

import msgspec
from msgspec import UNSET, UnsetType

from simulation.containers.scripts.state import ScriptRun
from simulation.kernel.records import Record, State
from simulation.kernel.units import MILLISECOND, SECOND, Bytes, Duration, Instant
from simulation.kube.kubelet.app_state import AppRun
from simulation.kube.kubelet.environment import expand_variables
from simulation.kube.kubelet.resize_state import Resize
from simulation.kube.limits import PULL_BACKOFF_MAX
from simulation.kube.objects.pod import Container, EnvVar, Pod, PodStatus, ResourceRequirements
from simulation.kube.rules import backoff
from simulation.kube.rules.pods import is_sidecar
from simulation.machines.engine_state import LogLine
from simulation.machines.limits import ENVIRONMENT_CHARACTERS_MAX

PULL_BACKOFF_FIRST: Duration = 10 * SECOND
STATUS_RETRY: Duration = 10 * SECOND
"""How often the status manager retries a failed update."""
MINIMUM_GRACE_PERIOD: Duration = 2 * SECOND
"""The minimum time between SIGTERM and SIGKILL, however short the grace period is."""

SANDBOX_TIME = (150 * MILLISECOND, 450 * MILLISECOND)
"""The time to set up a pod's network and cgroups."""
START_TIME = (350 * MILLISECOND, 750 * MILLISECOND)
"""The time to create and start a container. The docs put the mean at 0.57 s."""
PLEG_RELIST_TIME = (50 * MILLISECOND, SECOND)
"""The delay until the kubelet notices an exit. It relists its containers once a second."""
LOOKUP_TIME = (300 * MILLISECOND, 900 * MILLISECOND)
"""The time to fetch an image manifest from a registry."""
CLEANUP_TIME = (200 * MILLISECOND, 800 * MILLISECOND)
"""The delay from the last container's exit until the kubelet deletes the pod from the API."""


class Stage(Record):
    """How a container stage appears in the API and in the visualization."""

    waiting_reason: str = ""
    """The API's waiting reason if the container couldn't start, otherwise empty."""
    label: str = "none"
    """The label in the visualization."""


CONTAINER_STAGES: dict[str, Stage] = {
    "waiting": Stage("", "starting"),
    "pulling": Stage("", "pulling"),
    "pull-failed": Stage("ErrImagePull", "none"),
    "pull-backoff": Stage("ImagePullBackOff", "none"),
    "never-pull": Stage("ErrImageNeverPull", "none"),
    "invalid-name": Stage("InvalidImageName", "none"),
    "config-error": Stage("CreateContainerConfigError", "none"),
    "starting": Stage("", "starting"),
    "running": Stage("", "running"),
    "stopping": Stage("", "stopping"),
    "exited": Stage("", "stopped"),
    "crash-backoff": Stage("CrashLoopBackOff", "stopped"),
}

LABEL_PRIORITY = ("running", "stopping", "pulling", "starting", "stopped", "none")
"""A pod's label is the first of these that any of its containers has."""


class ContainerExit(Record):
    """The details of a container's exit."""

    exit_code: int
    reason: str
    started: Instant
    finished: Instant
    container_id: str
    message: str = ""
    """The termination message, if any."""


class ProgramResult(Record):
    """A program's output and exit code, when they are known as soon as its container starts."""

    text: str
    exit_code: int
    duration: Duration = msgspec.field(name="took")
    line_delays: tuple[Duration, ...] = msgspec.field(name="after", default=())
    """When each line is printed. If empty, all lines are printed at the start."""
    is_script: bool = False
    is_still_running: bool = msgspec.field(name="goes_on", default=False)
    """Legacy field: whether the script was still running. See `script_events.adopt_old_scripts`."""
    saved: dict[str, str] | UnsetType = UNSET
    """Legacy field, only set in labs saved by older releases."""
    start_error: str | UnsetType = msgspec.field(name="trouble", default=UNSET)
    """Why the runtime couldn't start the process."""


class WaitLoopState(State):
    """Legacy state of a script's wait loop, only found in labs saved by older releases."""

    since: Instant
    every: Duration = 0
    tries: int = 0
    missed: str = ""
    says: tuple[str, ...] = ()
    found: str = ""
    until: Instant = -1
    left: str = ""


class Listener(Record):
    """The servers that a container's script has started."""

    since: Instant
    ports: tuple[int, ...] | None
    stops_after: Duration | None
    memory: Bytes = 0


class ProbeSchedule(Record):
    """When the kubelet probes a running container."""

    first: Instant
    """The instant from which initial delays and periods are counted."""
    starts_at: Instant = msgspec.field(name="begins")
    has_started: bool = False
    """Whether the startup probe is skipped, because it passed before `starts_at`."""


class ProbeStreak(Record):
    """Consecutive results of one probe that have the same outcome."""

    kind: str
    outcome: str
    first: Instant
    count: int


class ContainerHistory(Record):
    """The part of a container's recent past that can't be computed. See `kubelet/history.py`."""

    schedule: ProbeSchedule | None = None
    """None while the container isn't being probed."""
    streaks: tuple[ProbeStreak, ...] = ()
    """Probe results from before the current schedule."""
    memory: tuple[tuple[Instant, Bytes], ...] = ()
    exits: tuple[ContainerExit, ...] = ()
    """The exits before `ContainerRun.previous_exit`."""
    killed: tuple[Instant, str] | None = None
    """The start time of the latest instance that failed a probe and was killed, and the probe's kind."""


class RepeatedLog(Record):
    """Lines that a container prints periodically. See `kubelet/repeated_logs.py`."""

    topic: str
    lines: tuple[str, ...]
    dated: Instant
    """The instant that the stored lines show."""
    first: Instant
    every: Duration
    until: Instant


class ContainerRun(State):
    """One container of a pod on this machine."""

    name: str
    stage: str = "waiting"
    attempt: int = 0
    """Increases with every transition. A timer that carries an older value is stale."""
    restarts: int = 0
    creations: int = 0
    started: Instant = 0
    ready: bool = False
    is_starting: bool = False
    """Whether the startup probe has yet to succeed."""
    waiting_reason: str = msgspec.field(name="failing", default="")
    """The waiting reason of the latest failed start. It stays set until the container starts."""
    message: str = ""
    """The message that goes with `waiting_reason`."""
    current_exit: ContainerExit | None = msgspec.field(name="ended", default=None)
    """How the current instance exited."""
    previous_exit: ContainerExit | None = msgspec.field(name="last", default=None)
    """How the previous instance exited."""
    crash_delay: Duration = 0
    crash_delay_set: Instant = 0
    pull_failures: int = 0
    ended_at: Instant = -1
    """When the process exited, if the kubelet hasn't noticed yet. Otherwise -1."""
    ended_code: int = 0
    is_out_of_memory: bool = False
    """Whether the OOM killer ended the process."""
    blocked_since: Instant = msgspec.field(name="held_since", default=-1)
    """When a missing ConfigMap or Secret blocked the container from starting."""
    is_redefined: bool = False
    """Whether it is being stopped because its image changed. It then restarts immediately."""
    image: str = ""
    """The container's image, fixed when the pull starts. The pod spec may name a different one by now."""
    digest: str | UnsetType = UNSET
    """The digest (`sha256:…`) that it's pinned to, if a learner pushed its image."""
    result: ProgramResult | None = msgspec.field(name="answer", default=None)
    script: ScriptRun | UnsetType = UNSET
    """Unset if the container runs its image's default program."""
    listener: Listener | UnsetType = UNSET
    probe_due: Instant | UnsetType = UNSET
    """Set if an exec probe uses the network: when it runs next, or -1 until the network changes."""
    resolved_env: dict[str, str] = msgspec.field(name="given", default_factory=dict)
    """The environment variables that were resolved from ConfigMaps and Secrets at startup."""
    written: dict[str, str | None] = {}
    """The writable layer: files written outside of volumes. None marks a deleted file."""
    wait: WaitLoopState | UnsetType | None = UNSET
    is_server: bool | UnsetType = UNSET
    """`wait` and `is_server` are set only in labs from older releases. See `programs/old_scripts.py`."""
    history: ContainerHistory | UnsetType = UNSET
    app: AppRun | UnsetType = UNSET
    """Set only if the app's behavior differs from the image's profile."""
    log: list[LogLine] | UnsetType = UNSET
    """The latest lines that can't be computed when the log is read. See `kubelet/log_buffer.py`."""
    previous_log: list[LogLine] | UnsetType = UNSET
    log_topics: dict[str, list[int]] | UnsetType = UNSET
    """For a cluster component: checksums of the logged lines that still apply, by topic."""
    repeats: list[RepeatedLog] | UnsetType = UNSET
    previous_repeats: list[RepeatedLog] | UnsetType = UNSET

    @property
    def was_created(self) -> bool:
        """Whether the runtime has created at least one instance of the container."""
        return self.creations > 0

    @property
    def has_unnoticed_exit(self) -> bool:
        """Whether the process has exited and the kubelet hasn't noticed yet."""
        return self.ended_at >= 0


def find_exit(container: ContainerRun, started: Instant) -> ContainerExit | None:
    """Return how the container instance that started at an instant ended, if it has."""
    return next(
        (
            container_exit
            for container_exit in (container.current_exit, container.previous_exit)
            if container_exit and container_exit.started == started
        ),
        None,
    )


class PodFailure(Record):
    """The status reason and message for a pod that the kubelet itself failed."""

    reason: str
    message: str
    is_disruption: bool = True
    """Whether the node caused the failure, in which case the pod gets the DisruptionTarget condition."""


class StaleVolumeData(State):
    """The old data that a pod's ConfigMap or Secret volume holds until it is refreshed."""

    kind: str
    name: str
    data: dict[str, str] = msgspec.field(name="texts")
    until: Instant | None
    """When the volume is refreshed. None if the object was deleted, which leaves the files in place."""
    data_index: int | UnsetType = msgspec.field(name="number", default=UNSET)
    """In a checkpoint: the index of this data in `KubeletsState.volume_data`."""


class PodRun(State):
    """One pod on this machine."""

    pod: Pod
    """The latest version of the pod that the kubelet has seen."""
    stage: str = "admitted"
    """In order: "admitted", "sandbox" (setting up the network), "started", "stopping" (SIGTERM was sent),
    "stopped" and "removing" (deleting the pod from the API).
    """
    attempt: int = 0
    sandboxes: int = 0
    ip: str = ""
    admitted: Instant = 0
    containers: dict[str, ContainerRun] = {}
    init_containers: dict[str, ContainerRun] = {}
    ephemeral_containers: dict[str, ContainerRun] = {}
    is_static: bool = False
    interrupted: bool = False
    """Whether the machine lost power and the kubelet hasn't resumed the pod yet."""
    needs_resync: bool = msgspec.field(name="neglected", default=False)
    """Whether the pod needs a sync because the kubelet or the container runtime was down."""
    gone: bool = False
    """Whether the pod is gone from the API. The kubelet then stops it without reporting a status."""
    posted: PodStatus | None = None
    posted_version: int = 0
    status_seq: int = msgspec.field(default=0, name="asked")
    """Increases with every status update. A response that carries an older value is stale."""
    in_flight: bool = False
    causes: tuple[int, ...] = ()
    blocked_since: Instant = msgspec.field(name="held_since", default=-1)
    """When a missing ConfigMap or Secret first blocked the pod's volumes from being set up."""
    failure: PodFailure | None = msgspec.field(name="verdict", default=None)
    """Why the kubelet failed or rejected the pod."""
    grace: Duration = -1
    """The grace period if the kubelet itself decided to stop the pod, otherwise -1."""
    written: dict[str, str] = {}
    """The files in the pod's emptyDir volumes, keyed by /VOLUME/PATH."""
    resize: Resize | UnsetType = UNSET
    """Set only while the containers' resources differ from the pod spec."""
    stale_volume_data: list[StaleVolumeData] | UnsetType = msgspec.field(
        name="shown", default=UNSET
    )
    """Old versions of mounted ConfigMaps and Secrets, oldest first. Unset until one of them changes."""
    is_stored: bool = False
    """In a checkpoint: `pod` equals the stored object, so only its name is saved here."""
    is_posted: bool = False
    """In a checkpoint: `posted` is the status of `pod`, and is left out."""

    @property
    def key(self) -> str:
        """Return namespace/name."""
        return f"{self.pod.metadata.namespace}/{self.pod.metadata.name}"

    @property
    def uid(self) -> str:
        return self.pod.metadata.uid

    def all_containers(self) -> list[ContainerRun]:
        """Return all containers: init, app and ephemeral, in that order."""
        return [*self.init_and_app_containers(), *self.ephemeral_containers.values()]

    def init_and_app_containers(self) -> list[ContainerRun]:
        """Return the init and app containers."""
        return [*self.init_containers.values(), *self.containers.values()]

    def container(self, name: str) -> ContainerRun | None:
        """Return a container by name."""
        return (
            self.containers.get(name)
            or self.init_containers.get(name)
            or self.ephemeral_containers.get(name)
        )

    def update_pod(self, pod: Pod) -> None:
        """Store a newer version of the pod, and track any ephemeral containers that were added."""
        self.pod = pod
        for container in pod.spec.ephemeral:
            self.ephemeral_containers.setdefault(container.name, ContainerRun(container.name))


class KubeletState(State):
    """The state of one kubelet and its container runtime."""

    node: str
    pods: dict[str, PodRun] = {}
    """Pods by UID, in the order they arrived."""
    pulling: str = ""
    """The ticket of the pull in progress (see `image_pulls.py`). Images are pulled one at a time."""
    pull_queue: list[str] = []
    status_update_at: Instant = msgspec.field(default=-1, name="look_at")
    """When the latest scheduled node status update is due."""
    connected: bool = False
    listed: bool = False
    """Whether the kubelet has listed its pods since it started."""
    pressures: dict[str, Instant] = {}
    """The node's pressure conditions, each with the last time that its threshold was met."""
    eviction_check_at: Instant = msgspec.field(default=-1, name="pressure_look")
    """When the next eviction check is due, or -1 if none is scheduled."""
    is_shutting_down: bool = False
    reboots: bool = False
    """Whether its latest graceful shutdown ends in a reboot."""
    unschedulable: bool = False
    """Whether the Node was cordoned at the last status update. A change is recorded as an Event."""
    registered: bool = False
    """Whether the Node has existed since the kubelet started. A kubelet registers only once."""
    manifests: dict[str, Pod | None] | UnsetType = UNSET
    """Static pod manifests that were changed, by pod key. None marks a removed manifest."""
    config: str | UnsetType | None = UNSET
    """The content of the configuration file if it was changed, or None if it was deleted."""
    start_error: str | UnsetType = UNSET
    """The error that the kubelet exits with, while systemd keeps restarting it."""


def record_start_failure(container: ContainerRun, stage: str, message: str) -> None:
    """Record why a container can't start. Its status shows the reason until it runs.

    The reason stays unchanged while the kubelet retries. See pkg/kubelet/reason_cache.go.
    """
    container.stage, container.message = stage, message
    container.waiting_reason = CONTAINER_STAGES[stage].waiting_reason


def clear_start_failure(container: ContainerRun) -> None:
    """Clear the recorded failure when the container starts or the kubelet exits."""
    container.waiting_reason = container.message = ""


def spec_of(run: PodRun, name: str) -> Container:
    """Return a container's spec by name."""
    spec = run.pod.spec
    # Fast path: most pods have only app containers.
    for container in spec.containers:
        if container.name == name:
            return container
    for container in spec.all_containers:
        if container.name == name:
            return container
    raise AssertionError(f"{run.key} has no container {name}")


def effective_spec(run: PodRun, container: ContainerRun) -> Container:
    """Return the spec that a container is running with. Pod updates affect only its next instance."""
    spec = apply_runtime_state(spec_of(run, container.name), container)
    if run.resize is UNSET or container.name not in run.resize.allocated:
        return spec
    return msgspec.structs.replace(spec, resources=run.resize.allocated[container.name])


def image_of(run: PodRun, container: ContainerRun) -> str:
    """Return a container's image, pinned to a digest if it has one."""
    return _pinned(container.image or spec_of(run, container.name).image, container)


def _pinned(image: str, container: ContainerRun) -> str:
    return image if container.digest is UNSET or "@" in image else f"{image}@{container.digest}"


def actual_resources(run: PodRun, name: str) -> ResourceRequirements:
    """Return the CPU and memory that a container currently has."""
    if run.resize is UNSET or name not in run.resize.actual:
        return spec_of(run, name).resources
    return run.resize.actual[name]


def apply_runtime_state(spec: Container, container: ContainerRun) -> Container:
    """Return a container's spec, updated with what is known about its running instance."""
    if container.resolved_env:
        unresolved_env = tuple(
            variable for variable in spec.env if variable.name not in container.resolved_env
        )
        resolved_env = tuple(EnvVar(name, text) for name, text in container.resolved_env.items())
        spec = msgspec.structs.replace(spec, env=(*unresolved_env, *resolved_env))
    spec = _expand_command(spec)
    image = _pinned(container.image or spec.image, container)
    if image == spec.image:
        return spec
    return msgspec.structs.replace(spec, image=image)


def _expand_command(container: Container) -> Container:
    """Return a container spec with the $(NAME) references in its command and arguments expanded."""
    words = container.command + container.args
    if not any("$(" in word or "$$" in word for word in words):
        return container
    variables = {variable.name: variable.value for variable in container.env if not variable.rest}
    budget = ENVIRONMENT_CHARACTERS_MAX // sum("$" in word for word in words)
    command, arguments = (
        tuple(expand_variables(word, variables, budget) for word in part)
        for part in (container.command, container.args)
    )
    return msgspec.structs.replace(container, command=command, args=arguments)


def should_restart(policy: str, exit_code: int) -> bool:
    """Return whether a restart policy restarts a container that exited with this code."""
    return policy in ("", "Always") or (policy == "OnFailure" and exit_code != 0)


def is_pod_finished(run: PodRun) -> bool:
    """Return whether a pod has no work left, in which case its sidecars are stopped too."""
    policy = run.pod.spec.restart_policy
    init_runs = [
        run.init_containers[container.name]
        for container in run.pod.spec.init_containers
        if not is_sidecar(container)
    ]
    init_exits = [
        container.current_exit
        for container in init_runs
        if container.stage == "exited" and container.current_exit is not None
    ]
    if policy == "Never" and any(container_exit.exit_code for container_exit in init_exits):
        return True
    return all(
        container.stage == "exited"
        and container.current_exit is not None
        and not should_restart(policy, container.current_exit.exit_code)
        for container in run.containers.values()
    )


def phase_of(run: PodRun) -> str:
    """Return the pod's phase by the kubelet's rules: a crash-looping pod is Running."""
    if run.failure is not None and run.stage in ("stopped", "removing"):
        return "Failed"
    policy = run.pod.spec.restart_policy
    for spec in run.pod.spec.init_containers:
        container = run.init_containers[spec.name]
        if is_sidecar(spec):
            if not container.was_created:
                return "Pending"
        elif container.current_exit is None or container.stage != "exited":
            return "Pending"
        elif container.current_exit.exit_code != 0:
            return "Failed" if policy == "Never" else "Pending"
    apps = list(run.containers.values())
    if not all(container.was_created for container in apps):
        return "Failed" if run.stage in ("stopped", "removing") else "Pending"
    sidecars = [
        run.init_containers[container.name]
        for container in run.pod.spec.init_containers
        if is_sidecar(container)
    ]
    if any(container.stage in ("running", "stopping") for container in (*apps, *sidecars)):
        return "Running"
    codes = [
        container.current_exit.exit_code if container.current_exit else 0 for container in apps
    ]
    if run.stage not in ("stopping", "stopped", "removing") and any(
        should_restart(policy, code) for code in codes
    ):
        return "Running"
    return "Failed" if any(codes) else "Succeeded"


CRASH_BACKOFF = backoff.crash_loop_backoff()


def _backoff_entry(container: ContainerRun) -> backoff.BackoffEntry:
    return backoff.BackoffEntry(container.crash_delay, container.crash_delay_set)


def crash_delay(container: ContainerRun, finished: Instant) -> Duration:
    """Return the back-off between a container's exit and its restart. The first restart has none."""
    return backoff.delay_after(CRASH_BACKOFF, _backoff_entry(container), finished)


def increase_crash_backoff(container: ContainerRun, finished: Instant, now: Instant) -> None:
    """Count a restart and double the next delay, up to five minutes."""
    failures = backoff.record_failure(CRASH_BACKOFF, _backoff_entry(container), finished, now)
    container.crash_delay, container.crash_delay_set = failures.wait, failures.updated_at


def pull_delay(failures: int) -> Duration:
    """Return the back-off before an image pull is retried."""
    return min(PULL_BACKOFF_FIRST << min(failures - 1, 10), PULL_BACKOFF_MAX)


def owner_of(run: PodRun) -> str:
    """Return the name of a pod's controller, or the pod's name if it has none. This groups similar failures."""
    meta = run.pod.metadata
    return next((owner.name for owner in meta.owner_references if owner.controller), meta.name)


def actual_state_label(run: PodRun) -> str:
    """Return the visualization's label for a pod's actual state on its machine."""
    if run.stage in ("admitted", "sandbox"):
        return "starting"
    if run.stage in ("stopped", "removing"):
        return "stopped"
    labels = [
        CONTAINER_STAGES[container.stage].label for container in run.init_and_app_containers()
    ]
    return next((label for label in LABEL_PRIORITY if label in labels), "none")
