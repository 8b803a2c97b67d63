"""Image references and profiles: an image's size and how its program behaves.

Nothing is downloaded. Well-known images have a profile. Any other available image (see
`containers/images/availability.py`) gets its size from a keyed roll, so the size is the same in every run. If a
container has a command (`sleep 5`, `exit 1`, `while true`), its behavior is inferred from that command.
"""

import re
import shlex
from functools import lru_cache

import msgspec

from simulation.containers import script_analysis, wait_loops
from simulation.containers.images import programs
from simulation.containers.script_analysis import File, PollingRequest, ScheduledLogLine
from simulation.containers.wait_loops import WaitLoop
from simulation.kernel.budget import allow_slice
from simulation.kernel.dice import Dice
from simulation.kernel.records import Record
from simulation.kernel.units import MIB, MILLISECOND, SECOND, Bytes, Duration, MilliCpu
from simulation.machines.limits import IMAGES_REMEMBERED_MAX

DEFAULT_REGISTRY = "docker.io"

REFERENCE = re.compile(
    r"(?:(?P<host>[a-zA-Z0-9.-]+(?::[0-9]+)?)/)?"
    r"(?P<path>[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*(?:/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*)"
    r"(?::(?P<tag>[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}))?"
    r"(?:@(?P<digest>sha256:[0-9a-f]{64}))?"
)
UPPER_CASE = re.compile(r"[A-Z]")

SMALLEST_UNKNOWN_IMAGE = 20 * MIB
LARGEST_UNKNOWN_IMAGE = 300 * MIB
SHELLS = ("sh", "bash", "/bin/sh", "/bin/bash")
LOOKING_UP = ("curl", "nslookup", "wget")
SPACE = re.compile(r"\s")
SHELL_METACHARACTERS = re.compile(r"[;&|<>$`\n]")
"""Characters that make a line more than a simple command."""
CURL_IMAGE = re.compile(r"(?:docker\.io/|quay\.io/)?(?:curlimages|curl)/curl(?:[:@]|$)")
"""Its own program takes what it is given as arguments of curl."""
QUICK_STOP: Duration = 600 * MILLISECOND
SLOW_STOP: Duration = 1_500 * MILLISECOND
EXIT_SOON: Duration = 200 * MILLISECOND
START_ERROR_EXIT_CODE = 128
"""What containerd notes as the exit code of a program that it could not start."""
START_ERROR_PREFIX = (
    "failed to create containerd task: failed to create shim task: OCI runtime create failed: runc "
    "create failed: unable to start container process: error during container init: "
)


class Reference(Record):
    """A parsed image reference."""

    registry: str
    path: str
    tag: str
    digest: str = ""

    @property
    def name(self) -> str:
        """Return the full name, as a container runtime prints it."""
        tail = f"@{self.digest}" if self.digest else f":{self.tag}"
        return f"{self.registry}/{self.path}{tail}"


class Profile(Record):
    """What an image holds."""

    size: Bytes
    ready_after: Duration = 500 * MILLISECOND
    """From the start of the process until it answers."""
    stops_after: Duration | None = QUICK_STOP
    """From SIGTERM to the end of the process; None ignores it and waits for SIGKILL."""
    exits_after: Duration | None = None
    exit_code: int = 0
    ports: tuple[int, ...] | None = None
    """Where it listens; None if that is not known."""
    idle_cpu: MilliCpu = 1
    memory: Bytes = 24 * MIB
    capacity_rps: int = 200
    """Requests a second that one core of it can answer."""
    log: str = ""
    """All that it prints, if that is known."""
    program: str = ""
    """Its name among the programs whose arguments are understood (see `programs`)."""
    is_tool: bool = False
    """Whether it does what it is told and ends."""


class Behavior(Record):
    """What the process of one container will do."""

    ready_after: Duration
    stops_after: Duration | None
    exits_after: Duration | None = None
    exit_code: int = 0
    ports: tuple[int, ...] | None = None
    """Where it listens; None if that is not known, and then it listens wherever asked."""
    files: tuple[File, ...] | None = None
    """What it makes; None if that is not known."""
    says: tuple[ScheduledLogLine, ...] = ()
    tells_all: bool = False
    """Whether that is all that it prints."""
    memory: Bytes = 0
    """What it takes if nothing limits it; 0 if no more than its image says."""
    cpu: MilliCpu = 0
    fails_after: Duration | None = None
    """From when on it answers HTTP with 500."""
    asks: PollingRequest | None = None
    """What it asks for again and again."""
    looks_up: tuple[str, ...] = ()
    """The words of a program that asks the network once, prints the answer and ends."""
    waits: WaitLoop | None = None
    """The loop in which a script waits before it does anything else."""
    is_shell: bool = False
    """Whether it is a shell that waits for lines to run."""
    trouble: str = ""
    """Why there is no such program."""


BUILT_IN = ("library/alpine", "library/busybox", "busybox")
"""Images with only small utilities, each of which is assumed to exit unless it is known to keep running."""
SHELL = Profile(2 * MIB, 0, None, EXIT_SOON, 0, ports=())
"""A base image. Its default command is a shell, which exits immediately without a terminal."""

NOTHING = Profile(0)
"""What is known of a text that is no image name."""

BASES = {
    "kalilinux/kali-rolling": 50, "library/almalinux": 67, "library/amazoncorretto": 180, "library/amazonlinux": 50,
    "library/archlinux": 150, "library/bash": 6, "library/buildpack-deps": 330, "library/centos": 75,
    "library/eclipse-temurin": 200, "library/fedora": 60, "library/gcc": 520, "library/golang": 300,
    "library/haskell": 500, "library/julia": 270, "library/openjdk": 190, "library/oraclelinux": 80,
    "library/php": 180, "library/rockylinux": 65, "library/ruby": 360, "library/rust": 560,
    "library/swift": 800, "nicolaka/netshoot": 200, "opensuse/leap": 45, "radial/busyboxplus": 5,
    "rockylinux/rockylinux": 65,
}  # fmt: skip
"""Images of Docker Hub whose own program is a shell, or an interpreter that waits for lines: without a terminal none
come, and that is the end. In MiB."""
TOOLS = {
    "docker.io/alpine/git": (20, 1), "docker.io/alpine/helm": (50, 0), "docker.io/alpine/k8s": (400, 0),
    "docker.io/amazon/aws-cli": (130, 252), "docker.io/bitnami/kubectl": (80, 0),
    "docker.io/curlimages/curl": (10, 2), "docker.io/flyway/flyway": (300, 0),
    "docker.io/hashicorp/terraform": (40, 127), "docker.io/liquibase/liquibase": (300, 0),
    "docker.io/migrate/migrate": (20, 0), "docker.io/minio/mc": (25, 0), "quay.io/curl/curl": (10, 2),
    "registry.k8s.io/kubectl": (50, 0),
}  # fmt: skip
"""Images of programs that do what they are told and end: their MiB, and the exit code if they are told nothing."""

PROFILES: dict[str, Profile] = {
    "docker.io/library/nginx": Profile(72 * MIB, 300, QUICK_STOP, ports=(80,)),
    "docker.io/nginxinc/nginx-unprivileged": Profile(72 * MIB, 300, QUICK_STOP, ports=(8080,)),
    "docker.io/library/httpd": Profile(58 * MIB, 400, QUICK_STOP, ports=(80,)),
    "docker.io/library/redis": Profile(50 * MIB, 300, QUICK_STOP, ports=(6379,)),
    "docker.io/library/postgres": Profile(160 * MIB, 3 * SECOND, SLOW_STOP, ports=(5432,)),
    "docker.io/library/mysql": Profile(240 * MIB, 8 * SECOND, SLOW_STOP, ports=(3306,)),
    "docker.io/library/mongo": Profile(260 * MIB, 3 * SECOND, SLOW_STOP, ports=(27017,)),
    "docker.io/library/memcached": Profile(34 * MIB, 200, QUICK_STOP, ports=(11211,)),
    "docker.io/library/rabbitmq": Profile(110 * MIB, 5 * SECOND, SLOW_STOP, ports=(5672,)),
    "docker.io/library/tomcat": Profile(180 * MIB, 4 * SECOND, SLOW_STOP, ports=(8080,)),
    "docker.io/library/wordpress": Profile(240 * MIB, 3 * SECOND, SLOW_STOP, ports=(80,)),
    "docker.io/library/busybox": SHELL,
    "registry.k8s.io/busybox": SHELL,
    "docker.io/library/alpine": Profile(4 * MIB, 0, None, EXIT_SOON, 0, ports=()),
    "docker.io/library/ubuntu": Profile(29 * MIB, 0, None, EXIT_SOON, 0, ports=()),
    "docker.io/library/debian": Profile(48 * MIB, 0, None, EXIT_SOON, 0, ports=()),
    "docker.io/library/python": Profile(360 * MIB, 0, None, EXIT_SOON, 0),
    "docker.io/library/node": Profile(390 * MIB, 0, None, EXIT_SOON, 0),
    "docker.io/library/perl": Profile(330 * MIB, 0, None, EXIT_SOON, 0),
    "docker.io/library/hello-world": Profile(
        MIB // 64, 0, None, EXIT_SOON, 0, log="Hello from Docker!"
    ),
    "docker.io/library/traefik": Profile(45 * MIB, 800, QUICK_STOP, ports=(80, 443)),
    "docker.io/hashicorp/http-echo": Profile(
        5 * MIB, 100, QUICK_STOP, ports=(5678,), program="http-echo"
    ),
    "docker.io/traefik/whoami": Profile(3 * MIB, 100, QUICK_STOP, ports=(80,), program="whoami"),
    "registry.k8s.io/pause": Profile(MIB // 3, 0, 100),
    "registry.k8s.io/etcd": Profile(60 * MIB, 800, QUICK_STOP),
    "registry.k8s.io/kube-apiserver": Profile(28 * MIB, 2 * SECOND, QUICK_STOP),
    "registry.k8s.io/kube-controller-manager": Profile(27 * MIB, 500, QUICK_STOP),
    "registry.k8s.io/kube-scheduler": Profile(21 * MIB, 500, QUICK_STOP),
    "registry.k8s.io/kube-proxy": Profile(30 * MIB, 500, QUICK_STOP),
    "registry.k8s.io/coredns/coredns": Profile(
        20 * MIB, 500, SLOW_STOP, ports=(53, 8080, 8181, 9153)
    ),
    "registry.k8s.io/metrics-server/metrics-server": Profile(22 * MIB, 2 * SECOND, QUICK_STOP),
    "registry.k8s.io/ingress-nginx/controller": Profile(
        115 * MIB, 1_500, SLOW_STOP, ports=(80, 443, 8443, 10254)
    ),
    "registry.k8s.io/e2e-test-images/agnhost": Profile(
        50 * MIB, 300, QUICK_STOP, program="agnhost"
    ),
    "docker.io/polinux/stress": Profile(4 * MIB, 0, QUICK_STOP, memory=MIB, program="stress"),
    "docker.io/vish/stress": Profile(2 * MIB, 0, QUICK_STOP, memory=MIB, program="stress by vishh"),
    "registry.k8s.io/hpa-example": Profile(
        170 * MIB, 500, QUICK_STOP, ports=(80,), capacity_rps=43
    ),
    "registry.k8s.io/echoserver": Profile(17 * MIB, 300, QUICK_STOP, ports=(8080,)),
    "us-docker.pkg.dev/google-samples/containers/gke/gb-frontend": Profile(
        150 * MIB, 700, QUICK_STOP, ports=(80,)
    ),
    "us-docker.pkg.dev/google-samples/containers/gke/gb-redis-follower": Profile(
        40 * MIB, 500, QUICK_STOP, ports=(6379,)
    ),
    "us-docker.pkg.dev/google-samples/containers/gke/hello-app": Profile(
        11 * MIB, 200, QUICK_STOP, ports=(8080,)
    ),
    "gcr.io/google-samples/gb-frontend": Profile(150 * MIB, 700, QUICK_STOP, ports=(80,)),
    "gcr.io/google_samples/gb-redis-follower": Profile(40 * MIB, 500, QUICK_STOP, ports=(6379,)),
    "gcr.io/google-samples/hello-app": Profile(11 * MIB, 200, QUICK_STOP, ports=(8080,)),
    "shop.local/web": Profile(48 * MIB, SECOND, SLOW_STOP, memory=64 * MIB),
    "shop.local/cart": Profile(64 * MIB, 2 * SECOND, SLOW_STOP, memory=96 * MIB),
    "shop.local/pay": Profile(90 * MIB, 20 * SECOND, SLOW_STOP, memory=128 * MIB),
    # Keeps all products in its memory, as a search does.
    "shop.local/catalog": Profile(48 * MIB, 300, QUICK_STOP, memory=256 * MIB),
    "shop.local/report": Profile(40 * MIB, SECOND, SLOW_STOP, memory=64 * MIB),
}


WITH_SERVER = {"apache": 80, "fpm": 9000, "zts-apache": 80}
"""Tags of php that bring a server, and where it listens."""


@lru_cache(maxsize=IMAGES_REMEMBERED_MAX)
def parse_reference(image: str) -> Reference | None:
    """Parse an image reference, or return None if it is invalid."""
    found = REFERENCE.fullmatch(image)
    if found is None:
        return None
    host, path = found["host"], found["path"]
    if host is not None and not _is_host(host):
        host, path = None, f"{host}/{path}"
    if host in (None, DEFAULT_REGISTRY) and "/" not in path:
        path = f"library/{path}"
    tag = found["tag"] or ("" if found["digest"] else "latest")
    return Reference(host or DEFAULT_REGISTRY, path, tag, found["digest"] or "")


def _is_host(word: str) -> bool:
    return word == "localhost" or "." in word or ":" in word or bool(UPPER_CASE.search(word))


def invalid_reference_message(image: str) -> str:
    """Return the kubelet's error for an image name that `parse_reference` rejects."""
    host, slash, path = image.partition("/")
    if not (slash and _is_host(host)):
        host, path = DEFAULT_REGISTRY, image
    if host == DEFAULT_REGISTRY and "/" not in path:
        path = f"library/{path}"
    repository = path.partition(":")[0]
    if UPPER_CASE.search(repository):
        return f"invalid reference format: repository name ({repository}) must be lowercase"
    return "invalid reference format"


def profile_of(image: str, dice: Dice) -> Profile:
    """Return what an image holds; an unknown one gets a size by a roll of its name."""
    reference = parse_reference(image)
    if reference is None:
        # The API takes any text for an image, but a container is never made of this one.
        return NOTHING
    known = PROFILES.get(f"{reference.registry}/{reference.path}") or _small(reference)
    port = next((WITH_SERVER[part] for part in WITH_SERVER if part in reference.tag), 0)
    if known is not None and port and reference.path == "library/php":
        return Profile(known.size, ports=(port,))
    if known is not None:
        return known
    size = dice.between(SMALLEST_UNKNOWN_IMAGE, LARGEST_UNKNOWN_IMAGE, "image size", reference.name)
    return Profile(size)


def _small(reference: Reference) -> Profile | None:
    """Return what an image holds that serves nothing: a base for others, or a tool."""
    size = BASES.get(reference.path) if reference.registry == DEFAULT_REGISTRY else None
    if size is not None:
        return Profile(size * MIB, 0, None, EXIT_SOON, 0, ports=())
    tool = TOOLS.get(f"{reference.registry}/{reference.path}")
    if tool is None:
        return None
    return Profile(tool[0] * MIB, 0, QUICK_STOP, EXIT_SOON, tool[1], ports=(), is_tool=True)


def behavior_of(
    image: str, command: tuple[str, ...], args: tuple[str, ...], dice: Dice
) -> Behavior:
    """Return what a container of this image does when given this command."""
    profile = profile_of(image, dice)
    words = command + args
    looks_up = _looked_up(image, command, args)
    if looks_up:
        return Behavior(0, QUICK_STOP, EXIT_SOON, 0, (), (), looks_up=looks_up)
    if words and SPACE.search(words[0]) and (command or profile.exits_after is not None):
        # The classic mistake: `command: ["sleep 3600"]`.
        return missing_executable_behavior(words[0])
    script = _script_of(words) if words else None
    if script is None and profile.program:
        return _by_arguments(profile, command[1:] + args)
    if script is None:
        # Arguments for the image's own program change nothing that is simulated, but that a tool has some.
        # What somebody starts in place of a shell is another program, and nobody knows which.
        built = _as_built(Profile(profile.size) if _is_other(image, words, profile) else profile)
        return msgspec.structs.replace(built, exit_code=0) if words else built
    return _of_script(script, profile)


def _is_other(image: str, words: tuple[str, ...], profile: Profile) -> bool:
    """Tell whether a command starts a program that came with something built upon a base image."""
    reference = parse_reference(image)
    is_closed = reference is not None and reference.path in BUILT_IN
    is_base = profile.exits_after is not None and not profile.is_tool and not is_closed
    return is_base and bool(words) and "-m" not in words and "-c" not in words


def missing_executable_behavior(name: str) -> Behavior:
    """Return the behavior of a container whose executable isn't in its image."""
    return Behavior(0, QUICK_STOP, EXIT_SOON, START_ERROR_EXIT_CODE, (), trouble=_no_program(name))


def _no_program(name: str) -> str:
    text = f'exec: "{name}": executable file not found in $PATH'
    if "/" in name:
        text = f'exec: "{name}": stat {name}: no such file or directory'
    return f"{START_ERROR_PREFIX}{text}: unknown"


def _looked_up(image: str, command: tuple[str, ...], args: tuple[str, ...]) -> tuple[str, ...]:
    """Return the words of a program that asks the network once, none if it is another one."""
    words = command + args
    if len(words) == 3 and words[0] in SHELLS and words[1] == "-c":
        try:
            words = () if SHELL_METACHARACTERS.search(words[2]) else tuple(shlex.split(words[2]))
        except ValueError:
            return ()
    elif words and not command and words[0] not in LOOKING_UP and CURL_IMAGE.match(image):
        words = ("curl", *words)
    return words if words and words[0].rpartition("/")[2] in LOOKING_UP else ()


def _as_built(profile: Profile) -> Behavior:
    return Behavior(
        profile.ready_after,
        profile.stops_after,
        profile.exits_after,
        profile.exit_code,
        profile.ports,
        says=(ScheduledLogLine(0, profile.log),) if profile.log else (),
        tells_all=bool(profile.log),
    )


def _by_arguments(profile: Profile, arguments: tuple[str, ...]) -> Behavior:
    doing = programs.PROGRAMS[profile.program](arguments)
    return msgspec.structs.replace(
        _as_built(profile),
        exits_after=doing.exits_after,
        ports=doing.ports,
        memory=doing.memory,
        cpu=doing.cpu,
        fails_after=doing.fails_after,
    )


def _script_of(words: tuple[str, ...]) -> str | None:
    """Return the shell text of a command, or None if it is a program of the image."""
    if words[0] in SHELLS:
        return words[-1] if len(words) > 1 else ""
    program = words[0].rsplit("/", 1)[-1]
    if (
        script_analysis.is_tail_follow(words)
        or script_analysis.served_by(words)
        or script_analysis.goes_on(words)
    ):
        return " ".join(words)
    if program in ("sleep", "false", "true", "exit", *script_analysis.ONCE):
        return " ".join((program, *words[1:]))
    return None


def _of_script(text: str, profile: Profile) -> Behavior:
    allow_slice(len(text) * 5)
    waits = wait_loops.read(text)
    if waits is not None:
        return Behavior(0, None, ports=(), waits=waits)
    script = script_analysis.read(text)
    # A loop or a sleep listens on nothing, what it hands over to is the image's own program.
    ports = profile.ports if script.hands_over else (*script.ports, *(profile.ports or ()))
    # A shell as process 1 has no handler for SIGTERM unless it sets one, so it waits for SIGKILL.
    return Behavior(
        0,
        script_analysis.ends_when_asked(text),
        None if script.is_endless else script.lasts + EXIT_SOON,
        0 if script.is_endless else script.exit_code,
        ports,
        script.files,
        script.says,
        script.tells_all,
        asks=script.asks,
    )
