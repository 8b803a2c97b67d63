"""Image builder with a layer cache.

A step comes from the cache if its inputs are unchanged: the earlier steps, its own text and, for COPY, the
content of the files. Changing one line therefore rebuilds its layer and all later ones. Nothing is executed:
the size and duration of a RUN step are modeled for common package installers.
"""

import re
from typing import Any

import msgspec

from simulation.containers import dockerfile
from simulation.containers.dockerfile import DockerfileError, Instruction
from simulation.containers.images.availability import MISSING_WORDS
from simulation.containers.registry import KB, MB, format_exec_form
from simulation.kernel.budget import allow_slice
from simulation.kernel.dice import Dice
from simulation.kernel.messages import message
from simulation.kernel.records import Record
from simulation.kernel.units import MILLISECOND, SECOND, Bytes, Duration, Instant
from simulation.machines.engine_state import HistoryEntry, Image, ImageConfig, Layer, digest
from simulation.machines.limits import ENVIRONMENT_CHARACTERS_MAX

COPY_TIME: Duration = 60 * MILLISECOND
RUN_TIME: Duration = 300 * MILLISECOND
SIZES: dict[str, Bytes] = {
    "bash": 2_150 * KB, "build-essential": 340 * MB, "curl": 14 * MB, "django": 49 * MB,
    "express": 4 * MB, "fastapi": 22 * MB, "flask": 11_400 * KB, "git": 95 * MB, "gunicorn": 1_200 * KB,
    "nginx": 11 * MB, "numpy": 71 * MB, "pandas": 165 * MB, "python3": 48 * MB, "redis": 5 * MB,
    "requests": 6 * MB, "vim": 40 * MB,
}  # fmt: skip
"""What well-known packages add with all that they need."""
INSTALLERS = re.compile(
    r"\b(pip3?|npm|apt-get|apt|apk|yarn)\s+(?:-\S+\s+)*(install|add|ci)\b([^&|;]*)"
)
PER_MB: Duration = 90 * MILLISECOND
"""Fetching, unpacking and compiling a package."""
INSTALL_TIME: Duration = 1_800 * MILLISECOND
VERSION = re.compile(r"[=<>~!@\[;].*")


class Stage(Record):
    """A partially built image: the result of the instructions so far."""

    steps: tuple[HistoryEntry, ...]
    config: ImageConfig
    files: dict[str, str]
    packages: tuple[str, ...]
    key: str
    """All that the next step's cache depends on."""


class InstructionResult(Record):
    """The result of one instruction."""

    stage: Stage
    step: HistoryEntry
    lasts: Duration
    cached: bool = False
    printed: tuple[str, ...] = ()


class RunError(Exception):
    """A RUN command failed. Carries its output and exit code."""

    def __init__(self, printed: str, exit_code: int) -> None:
        super().__init__(printed)
        self.printed, self.exit_code = printed, exit_code


def start_stage(image: Image, name: str) -> Stage:
    """Return the initial build stage for a base image."""
    steps = tuple(
        msgspec.structs.replace(step, layer=msgspec.structs.replace(step.layer, base=name))
        if step.layer is not None
        else step
        for step in image.steps
    )
    return Stage(steps, image.config, dict(image.files), image.packages, digest("from", image.id))


def apply_instruction(
    stage: Stage,
    instruction: Instruction,
    folder: dict[str, str],
    cache: dict[str, HistoryEntry],
    now: Instant,
    dice: Dice,
    where: str,
) -> InstructionResult:
    """Apply an instruction to a stage. Raise DockerfileError or RunError.

    where: the server that runs the build. The result of a RUN is never byte-for-byte reproducible.
    """
    known = dict(each.partition("=")[::2] for each in stage.config.env)
    rest = (
        dockerfile.expand_variables(instruction.rest, known)
        if instruction.name != "RUN"
        else instruction.rest
    )
    allow_slice(len(rest))
    if len(rest) + sum(map(len, stage.config.env)) > ENVIRONMENT_CHARACTERS_MAX:
        raise DockerfileError(message("value-too-large", program=f"Dockerfile:{instruction.line}"))
    if instruction.name not in ("COPY", "ADD", "RUN", "WORKDIR"):
        return _set(stage, instruction, rest, now)
    files = _copied(stage, rest, folder) if instruction.name in ("COPY", "ADD") else {}
    depends = sorted(files.items()) or [("", f"{stage.config.env} {stage.config.workdir}")]
    key = digest(stage.key, instruction.name, rest, repr(depends))
    installed = _installed(instruction.rest, folder, stage) if instruction.name == "RUN" else ()
    step = cache.get(key)
    is_cached = step is not None
    if step is None:
        step = _made(instruction, rest, files, installed, now, dice, digest(key, where, now))
    config = stage.config
    if instruction.name == "WORKDIR":
        config = msgspec.structs.replace(config, workdir=_joined(config.workdir, rest))
    after = Stage(
        (*stage.steps, step),
        config,
        {**stage.files, **files},
        tuple(sorted({*stage.packages, *installed})),
        key,
    )
    lasts = 0 if is_cached else _lasts(instruction, step)
    return InstructionResult(
        after, step, lasts, is_cached, _printed(installed) if not is_cached else ()
    )


def finish_image(stage: Stage, now: Instant) -> Image:
    """Return the image that a build produced. The same steps produce the same image."""
    identity = digest(
        "built", *(f"{each.made_by}/{each.layer.id if each.layer else ''}" for each in stage.steps)
    )
    created = max((step.at for step in stage.steps), default=now)
    return Image(identity, stage.steps, stage.config, created, stage.files, stage.packages)


def _joined(workdir: str, path: str) -> str:
    if path.startswith("/"):
        return path.rstrip("/") or "/"
    return f"{workdir.rstrip('/')}/{path.removeprefix('./').rstrip('/')}".removesuffix("/.") or "/"


def _set(stage: Stage, instruction: Instruction, rest: str, now: Instant) -> InstructionResult:
    """An instruction that changes settings only."""
    name, config = instruction.name, stage.config
    made_by = instruction.text
    change: dict[str, Any] = {}
    if name in ("CMD", "ENTRYPOINT"):
        words = dockerfile.parse_command(instruction.rest)
        made_by = f"{name} {format_exec_form(words)}"
        # An own ENTRYPOINT forgets the CMD of the image below.
        change = {"program": "", "cmd": (), name.lower(): words}
    elif name in ("ENV", "ARG"):
        new = dockerfile.parse_key_values(rest)
        kept = [each for each in config.env if each.partition("=")[0] not in new]
        change = {"env": (*kept, *(f"{key}={value}" for key, value in new.items()))}
    elif name == "EXPOSE":
        ports = [
            int(word.partition("/")[0]) for word in rest.split() if word.partition("/")[0].isdigit()
        ]
        if not ports:
            raise DockerfileError(
                f"dockerfile parse error on line {instruction.line}: invalid containerPort: {rest}"
            )
        made_by = f"EXPOSE map[{' '.join(f'{port}/tcp:{{}}' for port in ports)}]"
        change = {"ports": tuple(sorted({*config.ports, *ports}))}
    elif name == "USER":
        change = {"user": rest}
    elif name == "LABEL":
        change = {"labels": {**config.labels, **dockerfile.parse_key_values(rest)}}
    step = HistoryEntry(made_by, now)
    after = msgspec.structs.replace(
        stage,
        steps=(*stage.steps, step),
        config=msgspec.structs.replace(config, **change),
        key=digest(stage.key, name, rest) if name in ("ENV", "ARG", "USER", "SHELL") else stage.key,
    )
    return InstructionResult(after, step, 0, True)


def _copied(stage: Stage, rest: str, folder: dict[str, str]) -> dict[str, str]:
    """Return the files that COPY brings, by their place in the image."""
    words = [word for word in rest.split() if not word.startswith("--")]
    if len(words) < 2:
        raise DockerfileError(
            "COPY requires at least two arguments, but only one was provided. Destination could not be determined"
        )
    *sources, target = words
    place = _joined(stage.config.workdir, target)
    found: dict[str, str] = {}
    for source in sources:
        path = source.removeprefix("./").rstrip("/")
        is_all = path in (".", "", "*")
        names = [
            n for n in folder if is_all or n == path or n.startswith(f"{path}/") or _fits(path, n)
        ]
        if not names:
            raise DockerfileError(
                f'failed to compute cache key: failed to calculate checksum of ref: "/{path}": not found'
            )
        for name in names:
            inner = (
                name
                if is_all
                else name[len(path) + 1 :]
                if name.startswith(f"{path}/")
                else name.rpartition("/")[2]
            )
            into_folder = is_all or len(names) > 1 or target.endswith(("/", ".")) or name != path
            known = (
                any(each.startswith(f"{place}/") for each in stage.files)
                or place == stage.config.workdir
            )
            found[f"{place.rstrip('/')}/{inner}" if into_folder or known else place] = folder[name]
    return found


def _fits(pattern: str, name: str) -> bool:
    if "*" not in pattern:
        return False
    before, _, after = pattern.partition("*")
    return name.startswith(before) and name.endswith(after) and "/" not in name


def _installed(text: str, folder: dict[str, str], stage: Stage) -> tuple[str, ...]:
    """Return the packages that a RUN installs; raise Failed if one does not exist."""
    found: list[str] = []
    for tool, _, rest in INSTALLERS.findall(text):
        words = rest.split()
        for word, after in zip(words, [*words[1:], ""], strict=True):
            if word == "-r":
                path = _joined(stage.config.workdir, after)
                listing = stage.files.get(path)
                if listing is None:
                    said = f"ERROR: Could not open requirements file: [Errno 2] No such file or directory: '{after}'"
                    raise RunError(said, 1)
                found += [
                    line.strip()
                    for line in listing.splitlines()
                    if line.strip() and line.strip()[0] not in "#-"
                ]
        found += [
            word
            for n, word in enumerate(words)
            if not word.startswith(("-", ".", "/")) and words[n - 1 : n] != ["-r"]
        ]
        missing = next(
            (each for each in found if any(word in each.lower() for word in MISSING_WORDS)), ""
        )
        if missing:
            raise _not_available(tool, VERSION.sub("", missing))
    return tuple(VERSION.sub("", each).lower() for each in found)


def _not_available(tool: str, name: str) -> RunError:
    if tool.startswith("pip"):
        return RunError(
            f"ERROR: Could not find a version that satisfies the requirement {name} (from versions: none)\n"
            f"ERROR: No matching distribution found for {name}",
            1,
        )
    if tool == "apk":
        return RunError(
            f"ERROR: unable to select packages:\n  {name} (no such package):\n    required by: world[{name}]",
            1,
        )
    if tool.startswith("apt"):
        return RunError(f"E: Unable to locate package {name}", 100)
    return RunError(f"npm error 404 Not Found - GET https://registry.npmjs.org/{name}", 1)


def _made(
    instruction: Instruction,
    rest: str,
    files: dict[str, str],
    installed: tuple[str, ...],
    now: Instant,
    dice: Dice,
    identity: str,
) -> HistoryEntry:
    """Return a step that was not in the cache."""
    if instruction.name in ("COPY", "ADD"):
        size = sum(len(text.encode()) for text in files.values())
        names = ", ".join(path.rpartition("/")[2] for path in list(files)[:2])
        layer = Layer(digest("files", repr(sorted(files.items()))), size, names)
        return HistoryEntry(f"{instruction.name} {rest} # buildkit", now, layer)
    if instruction.name == "WORKDIR":
        return HistoryEntry(f"WORKDIR {rest}", now, Layer(digest("workdir", identity), 0, rest))
    size = sum(_size(name, dice) for name in installed)
    label = ", ".join(installed[:2]) or rest.split()[0]
    return HistoryEntry(
        f"RUN /bin/sh -c {rest} # buildkit", now, Layer(digest("run", identity), size, label)
    )


def _size(name: str, dice: Dice) -> Bytes:
    known = SIZES.get(name)
    return known if known is not None else dice.between(400, 9_000, "package size", name) * KB


def _lasts(instruction: Instruction, step: HistoryEntry) -> Duration:
    size = step.layer.size if step.layer else 0
    if instruction.name != "RUN":
        return COPY_TIME
    slept = re.search(r"\bsleep\s+(\d{1,4})\b", instruction.rest)
    waits = int(slept[1]) * SECOND if slept else 0
    return waits + (INSTALL_TIME + size * PER_MB // MB if size else RUN_TIME)


def _printed(installed: tuple[str, ...]) -> tuple[str, ...]:
    return (f"Successfully installed {' '.join(installed)}",) if installed else ()
