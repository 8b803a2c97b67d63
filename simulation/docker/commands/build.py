"""`docker build`.

Runs one instruction at a time and prints what BuildKit prints with --progress=plain.
"""

import shlex

import msgspec

from simulation.containers import build, dockerfile, registry
from simulation.containers.build import RunError, Stage
from simulation.containers.docker_invocation import Step
from simulation.containers.dockerfile import DockerfileError, Instruction
from simulation.containers.images.profiles import Reference
from simulation.containers.registry import familiar_name
from simulation.docker.commands.pull_push import LOOKUP_TIME, pull_error_message, transfer_time
from simulation.docker.invocation import PROGRESS, Task
from simulation.docker.lookup import require_reference
from simulation.docker.parser import DockerError, not_simulated_error
from simulation.kernel.messages import phrase
from simulation.kernel.units import MILLISECOND, SECOND, Duration
from simulation.machines import disk
from simulation.machines.engine_state import Image, ImageOperation, LayerProgress, digest
from simulation.machines.links import INTERNET

EXPORT_TIME: Duration = 100 * MILLISECOND
DOCKERFILE = "Dockerfile"
SHOWN = ("ADD", "COPY", "RUN", "WORKDIR")
"""Instructions that appear as separate build steps."""
AROUND = 2
"""Lines of the Dockerfile before and after one that failed."""


def start_build(task: Task) -> Duration:
    """Parse the Dockerfile and look up its base image."""
    _plain(task, '#0 building with "default" instance using docker driver', "")
    instructions, text = _read(task)
    _plain(
        task, "#1 [internal] load build definition from Dockerfile",
        f"#1 transferring dockerfile: {len(text.encode())}B done", "#1 DONE 0.0s", "",
    )  # fmt: skip
    name, _ = _base(instructions)
    wanted = require_reference(name)
    task.show(
        "build", ImageOperation(_name(task), task.room.now, until=task.room.now + LOOKUP_TIME)
    )
    task.then(Step("build/base"))
    _plain(task, f"#2 [internal] load metadata for {wanted.name}")
    return LOOKUP_TIME


def _plain(task: Task, *lines: str) -> None:
    if not task.call.on("quiet"):
        # An empty last line is one that is seen.
        task.say("\n".join(lines) + ("\n" if lines[-1] == "" else ""), PROGRESS)


def _folder(task: Task) -> dict[str, str]:
    """Return the files that a build is given, by their place in its context."""
    place = task.call.args[0].removeprefix("./").rstrip("/")
    files = task.room.outside.files
    if place in (".", ""):
        return files
    if "://" in place or place == "-":
        raise not_simulated_error(phrase("remote-build"), "docker build .")
    inner = {
        name[len(place) + 1 :]: text for name, text in files.items() if name.startswith(f"{place}/")
    }
    if not inner:
        raise DockerError(f'ERROR: unable to prepare context: path "{task.call.args[0]}" not found')
    return inner


def _read(task: Task) -> tuple[list[Instruction], str]:
    name = task.call.flag("file", DOCKERFILE).removeprefix("./")
    folder = _folder(task)
    text = folder.get(name, task.room.outside.files.get(name))
    if text is None:
        why = f"failed to read dockerfile: open {name}: no such file or directory"
        raise DockerError(f"ERROR: failed to build: failed to solve: {why}")
    try:
        return _given(task, dockerfile.parse_dockerfile(text)), text
    except DockerfileError as problem:
        raise DockerError(f"ERROR: failed to build: failed to solve: {problem}") from None


def _given(task: Task, instructions: list[Instruction]) -> list[Instruction]:
    """Return the instructions with the values that the line gives to ARG."""
    values = dict(each.partition("=")[::2] for each in task.call.every("build-arg"))

    def with_value(each: Instruction) -> Instruction:
        name = each.rest.partition("=")[0].strip()
        if each.name != "ARG" or name not in values:
            return each
        return msgspec.structs.replace(each, rest=f"{name}={shlex.quote(values[name])}")

    return [with_value(each) for each in instructions]


def _base(instructions: list[Instruction]) -> tuple[str, int]:
    """Return a Dockerfile's base image and the position of its FROM instruction."""
    known: dict[str, str] = {}
    places = [place for place, each in enumerate(instructions) if each.name == "FROM"]
    if len(places) > 1:
        raise not_simulated_error(phrase("multi-stage-build"), phrase("single-from"))
    for each in instructions[: places[0]]:
        known |= dockerfile.parse_key_values(each.rest)
    words = [word for word in instructions[places[0]].rest.split() if not word.startswith("--")]
    return dockerfile.expand_variables(words[0], known), places[0]


def _name(task: Task) -> str:
    return familiar_name(require_reference(task.call.flag("tag"))) if task.call.flag("tag") else ""


def _put(task: Task, *layers: LayerProgress, until: Duration = 0, **more: bool) -> None:
    """Show what has become of the layers so far."""
    work = _work(task)
    shown = (*work.layers, *layers)
    task.show(
        "build", msgspec.structs.replace(work, layers=shown, until=task.room.now + until, **more)
    )


def _work(task: Task) -> ImageOperation:
    assert task.invocation.work is not None, "a build that was not begun"
    return task.invocation.work


def _fail(task: Task, text: str) -> DockerError:
    _put(task, is_done=True, has_failed=True)
    return DockerError(f"ERROR: failed to build: failed to solve: {text}")


def pull_base_layers(task: Task) -> Duration:
    """Pull the missing layers of the base image."""
    instructions, _ = _read(task)
    name, _ = _base(instructions)
    wanted = require_reference(name)
    found = _found(task, name)
    if found is None:
        text = pull_error_message(task, wanted).partition(":")[0]
        why = f"{wanted.name}: failed to resolve source metadata for {wanted.name}: {text}"
        _plain(task, f"#2 ERROR: {text}")
        raise _fail(task, why)
    layers = disk.plan_pull(task.engine, found)
    lasts = sum(transfer_time(each.layer) for each in layers if each.state == "waiting")
    _plain(task, f"#2 DONE {LOOKUP_TIME / SECOND:.1f}s", "", "#3 [internal] load .dockerignore",
           "#3 transferring context: 2B done", "#3 DONE 0.0s", "")  # fmt: skip
    task.invocation.stage = (
        build.start_stage(found, familiar_name(wanted)) if name != "scratch" else _scratch()
    )
    line = instructions[_base(instructions)[1]].line
    state = "moving" if lasts else "exists"
    moved = [msgspec.structs.replace(each, line=line) for each in layers]
    _put(
        task,
        *(e if e.state == "exists" else msgspec.structs.replace(e, state=state) for e in moved),
        until=lasts,
    )
    for layer in found.layers:
        disk.cache_build_step(
            task.engine, digest("base", layer.id), next(s for s in found.steps if s.layer == layer)
        )
    task.invocation.place = _base(instructions)[1]
    task.then(Step("build/stands", (str(lasts),)))
    return lasts


def _found(task: Task, name: str) -> Image | None:
    """Return a build's base image, from the server or else from a registry."""
    wanted = require_reference(name)
    own = task.engine.tags.get(wanted.name)
    if own is not None:
        return task.engine.images[own]
    is_online = task.room.links.both_ways(task.machine.name, INTERNET)
    return registry.resolve_image(task.room, wanted) if is_online else None


def _scratch() -> Stage:
    from simulation.machines.engine_state import ImageConfig

    return Stage((), ImageConfig(), {}, (), digest("scratch"))


def _pinned(task: Task, wanted: Reference) -> str:
    """Return an image's name with the digest that a registry told, if one was asked."""
    pulled = None if wanted.name in task.engine.tags else registry.resolve_image(task.room, wanted)
    return f"{wanted.name}@sha256:{pulled.digest}" if pulled else wanted.name


def finish_base_image(task: Task, lasted: str) -> Duration:
    """Report that the base image is ready, and continue with the instructions."""
    instructions, _ = _read(task)
    name, _ = _base(instructions)
    steps = [each for each in instructions if each.name in SHOWN]
    found = require_reference(name)
    work = _work(task)
    layers = tuple(
        msgspec.structs.replace(each, state="done") if each.state == "moving" else each
        for each in work.layers
    )
    task.show("build", msgspec.structs.replace(work, layers=layers))
    ended = f"#4 DONE {int(lasted) / SECOND:.1f}s" if int(lasted) else "#4 CACHED"
    _plain(task, f"#4 [1/{len(steps) + 1}] FROM {_pinned(task, found)}", ended, "")
    if any(each.name in ("COPY", "ADD") for each in steps):
        size = sum(len(text.encode()) for text in _folder(task).values())
        _plain(
            task,
            "#5 [internal] load build context",
            f"#5 transferring context: {size}B done",
            "#5 DONE 0.0s",
            "",
        )
    task.invocation.place += 1
    task.then(Step("build/next"))
    return 0


def run_instruction(task: Task) -> Duration:
    """Run the next instruction, or take its result from the cache."""
    instructions, _ = _read(task)
    if task.invocation.place >= len(instructions):
        task.then(Step("build/export"))
        return EXPORT_TIME
    each = instructions[task.invocation.place]
    assert task.invocation.stage is not None, "a build without a beginning"
    number, head = _head(instructions, task.invocation.place)
    cache = {} if task.call.on("no-cache") else task.engine.cache
    try:
        added = build.apply_instruction(
            task.invocation.stage,
            each,
            _folder(task),
            cache,
            task.room.now,
            task.room.dice,
            task.machine.name,
        )
    except DockerfileError as problem:
        _plain(task, head, f"#{number} ERROR: {problem}")
        raise _fail(task, str(problem)) from None
    except RunError as problem:
        raise _command_failed(task, each, number, head, problem) from None
    task.invocation.place += 1
    task.invocation.stage = added.stage
    task.then(Step("build/next"))
    if each.name not in SHOWN:
        return 0
    if added.cached:
        _plain(task, head, f"#{number} CACHED", "")
    else:
        disk.cache_build_step(task.engine, added.stage.key, added.step)
        task.then(Step("build/done", (str(number), str(added.lasts), *added.printed)))
        _plain(task, head)
    if added.step.layer is not None:
        _put(
            task,
            LayerProgress(added.step.layer, "cached" if added.cached else "moving", each.line),
            until=added.lasts,
        )
    return added.lasts


def _head(instructions: list[Instruction], place: int) -> tuple[int, str]:
    """Return the number of a step in what is printed, and its first line."""
    shown = [n for n, each in enumerate(instructions) if each.name in SHOWN]
    if place not in shown:
        return 0, ""
    step = shown.index(place) + 2
    number = step + (4 if any(instructions[n].name in ("COPY", "ADD") for n in shown) else 3)
    return number, f"#{number} [{step}/{len(shown) + 1}] {instructions[place].text}"


def _command_failed(
    task: Task, each: Instruction, number: int, head: str, problem: RunError
) -> DockerError:
    _, text = _read(task)
    command = f"/bin/sh -c {each.rest}"
    why = f'process "{command}" did not complete successfully: exit code: {problem.exit_code}'
    printed = [f"#{number} 0.512 {line}" for line in problem.printed.splitlines()]
    _plain(
        task, head, *printed, f"#{number} ERROR: {why}", "------", f" > {head.partition(' ')[2]}:"
    )
    _plain(task, *(f"0.512 {line}" for line in problem.printed.splitlines()), "------")
    lines = text.splitlines()
    _plain(task, f"{task.call.flag('file', DOCKERFILE)}:{each.line}", "-" * 20)
    for n in range(max(1, each.line - AROUND), min(len(lines), each.last + AROUND) + 1):
        mark = ">>>" if each.line <= n <= each.last else "   "
        _plain(task, f"{n:>4} | {mark} {lines[n - 1]}")
    _plain(task, "-" * 20)
    return _fail(task, why)


def finish_instruction(task: Task, number: str, lasted: str, *printed: str) -> Duration:
    """Report that an instruction has finished and its layer exists."""
    work = _work(task)
    layers = disk.with_layer_state(work.layers, len(work.layers) - 1, "done")
    task.show("build", msgspec.structs.replace(work, layers=layers))
    seconds = int(lasted) / SECOND
    _plain(
        task,
        *(f"#{number} {seconds:.3f} {line}" for line in printed),
        f"#{number} DONE {seconds:.1f}s",
        "",
    )
    return 0


def export_image(task: Task) -> Duration:
    """Store the finished image on the server under its tag."""
    assert task.invocation.stage is not None, "a build without a beginning"
    made = build.finish_image(task.invocation.stage, task.room.now)
    instructions, _ = _read(task)
    number = max((_head(instructions, n)[0] for n in range(len(instructions))), default=0) + 1
    lines = [
        f"#{max(number, 5)} exporting to image",
        "exporting layers done",
        f"writing image sha256:{made.id} done",
    ]
    names = [require_reference(each).name for each in task.call.every("tag")]
    for name in names or [""]:
        disk.store_image(task.engine, name, made)
        lines += [f"naming to {name} done"] if name else []
    _plain(
        task,
        lines[0],
        *(f"#{max(number, 5)} {line}" for line in lines[1:]),
        f"#{max(number, 5)} DONE 0.1s",
    )
    if task.call.on("quiet"):
        task.say(f"sha256:{made.id}")
    _put(task, is_done=True)
    return 0
