"""`docker build`.

Runs one instruction at a time and prints what BuildKit prints with --progress=plain. Stages run one after another.
"""

from functools import partial

from msgspec.structs import replace

from simulation.containers import registry
from simulation.containers.builder import stage as stages
from simulation.containers.builder.copy import CopySource, without_ignored
from simulation.containers.builder.instructions import Build, RunError, apply_instruction
from simulation.containers.builder.linking import find_libc_mismatch
from simulation.containers.builder.plan import SCRATCH, STEPS, BuildPlan, StagePlan, plan_build
from simulation.containers.builder.stage import Stage
from simulation.containers.docker_invocation import Step
from simulation.containers.dockerfile import DockerfileError, Instruction
from simulation.containers.executables import is_script
from simulation.containers.registry import familiar_name
from simulation.docker.commands.pull_push import (
    LOOKUP_TIME,
    note_pull,
    pull_error_message,
    transfer_time,
)
from simulation.docker.invocation import PROGRESS, Task
from simulation.docker.lookup import require_reference
from simulation.docker.parser import DockerError, not_simulated_error
from simulation.kernel.messages import phrase, record
from simulation.kernel.units import MILLISECOND, SECOND, Duration
from simulation.machines import disk
from simulation.machines.engine_state import Image, ImageOperation, LayerProgress, digest
from simulation.machines.links import INTERNET
from simulation.shell.streams import STDERR

EXPORT_TIME: Duration = 100 * MILLISECOND
DOCKERFILE = "Dockerfile"
CONTEXT_LINES = 2
"""The number of Dockerfile lines to show before and after a failed instruction."""
CONTEXT_STEP, EXPORT_STEP = -1, -2
"""Build steps that aren't instructions."""


def start_build(task: Task) -> Duration:
    """Parse the Dockerfile and start to look up its images."""
    names = [familiar_name(require_reference(each)) for each in task.call.flag_values("tag")]
    _print(task, '#0 building with "default" instance using docker driver', "")
    plan = _plan(task)
    size = len(task.invocation.dockerfile.encode())
    _print(task, "#1 [internal] load build definition from Dockerfile")
    _print(task, f"#1 transferring dockerfile: {size}B done", "#1 DONE 0.0s", "")
    until = task.infra.now + LOOKUP_TIME
    for name in plan.images[:1]:
        _print(task, f"#2 [internal] load metadata for {require_reference(name).name}")
    task.record_progress(
        "build", ImageOperation(names[-1] if names else "", task.infra.now, until=until)
    )
    task.queue_next(Step("build/base"))
    return LOOKUP_TIME


def pull_base_layers(task: Task) -> Duration:
    """Check that the Dockerfile's images exist, and start the first stage."""
    plan = _plan(task)
    for number, name in enumerate(plan.images, 2):
        if number > 2:
            _print(task, f"#{number} [internal] load metadata for {require_reference(name).name}")
        _find_image(task, name)
        _print(task, f"#{number} DONE {LOOKUP_TIME / SECOND:.1f}s", "")
    number = 2 + len(plan.images)
    size = len(_context(task).get(".dockerignore", "")) + 2
    _print(task, f"#{number} [internal] load .dockerignore")
    _print(task, f"#{number} transferring context: {size}B done", f"#{number} DONE 0.0s", "")
    return run_instruction(task)


def run_instruction(task: Task) -> Duration:
    """Run the next instruction that the build needs, or take its result from the cache."""
    plan, invocation = _plan(task), task.invocation
    position = next((each for each in plan.positions if each >= invocation.instructions_done), None)
    if position is None:
        task.queue_next(Step("build/export"))
        return EXPORT_TIME
    invocation.instructions_done = position
    instruction, stage = plan.instructions[position], plan.stages[plan.stage_at(position)]
    if instruction.name == "FROM":
        return _start_stage(task, plan, stage)
    task.queue_next(Step("build/next"))
    assert invocation.stage is not None, "an instruction before the first FROM"
    number, title = _title(plan, position)
    cache = {} if task.call.bool_flag("no-cache") else task.engine.cache
    build = Build(task.infra, task.machine.name, plan, cache, partial(_origin, task, stage))
    try:
        result = apply_instruction(build, invocation.stage, instruction)
    except DockerfileError as error:
        _print(task, title, f"#{number} ERROR: {error}")
        raise _fail(task, str(error)) from None
    except RunError as error:
        raise _command_failed(task, instruction, number, title, error) from None
    invocation.instructions_done = position + 1
    invocation.stage = result.stage
    if instruction.name not in STEPS:
        return 0
    _print(task, title)
    for note in result.notes:
        task.print(note, PROGRESS)
    step = result.stage.steps[-1]
    if result.is_cached:
        _print(task, f"#{number} CACHED", "")
    else:
        disk.cache_build_step(task.engine, result.stage.key, step)
        task.queue_next(Step("build/done", (str(number), str(result.duration), *result.output)))
    assert step.layer is not None, "a build step without a layer"
    progress = LayerProgress(
        step.layer, "cached" if result.is_cached else "moving", instruction.line
    )
    _show_layers(task, progress, duration=result.duration)
    return result.duration


def _start_stage(task: Task, plan: BuildPlan, stage: StagePlan) -> Duration:
    """Run a FROM instruction, which pulls the layers of its image that are missing."""
    invocation = task.invocation
    if invocation.stage is not None:
        previous = max(
            position for position in plan.positions if position < invocation.instructions_done
        )
        invocation.stages[plan.stage_at(previous)] = invocation.stage
    if isinstance(stage.base, int) or stage.base == SCRATCH:
        invocation.stage = replace(_stage_of(task, stage.base), has_own_command=False)
        _print_context(task, plan)
        invocation.instructions_done += 1
        task.queue_next(Step("build/next"))
        return 0
    image = _find_image(task, stage.base)
    line = plan.instructions[invocation.instructions_done].line
    layers = [
        LayerProgress(each.layer, "exists" if each.state == "exists" else "moving", line)
        for each in disk.plan_pull(task.engine, image)
    ]
    duration = sum(transfer_time(layer.layer) for layer in layers if layer.state == "moving")
    invocation.stage = _stage_of(task, stage.base)
    _show_layers(task, *layers, duration=duration)
    for step in image.steps:
        if step.layer is not None:
            disk.cache_build_step(task.engine, digest("base", step.layer.id), step)
    task.queue_next(Step("build/stands", (str(duration),)))
    return duration


def finish_base_image(task: Task, duration: str) -> Duration:
    """Report that a stage's base image is ready."""
    plan, position = _plan(task), task.invocation.instructions_done
    reference = require_reference(str(plan.stages[plan.stage_at(position)].base))
    is_pinned = reference.name in task.engine.tags or reference.digest
    pulled = None if is_pinned else registry.resolve_image(task.infra, reference)
    name = f"{reference.name}@sha256:{pulled.digest}" if pulled else reference.name
    number, title = _title(plan, position, f"FROM {name}")
    _finish_layers(task)
    _print(
        task,
        title,
        f"#{number} DONE {int(duration) / SECOND:.1f}s" if int(duration) else f"#{number} CACHED",
        "",
    )
    if reference.name not in task.engine.tags:
        note_pull(task, reference)
    _print_context(task, plan)
    task.invocation.instructions_done += 1
    task.queue_next(Step("build/next"))
    return 0


def finish_instruction(task: Task, number: str, duration: str, *output: str) -> Duration:
    """Report that an instruction has finished and its layer exists."""
    seconds = int(duration) / SECOND
    _finish_layers(task)
    _print(
        task,
        *(f"#{number} {seconds:.3f} {line}" for line in output),
        f"#{number} DONE {seconds:.1f}s",
        "",
    )
    return 0


def export_image(task: Task) -> Duration:
    """Store the finished image under its tags."""
    assert task.invocation.stage is not None, "a build without a stage"
    image = stages.finish_image(task.invocation.stage)
    names = [require_reference(each).name for each in task.call.flag_values("tag")]
    for name in names or [""]:
        disk.store_image(task.engine, name, image)
    number = _step_numbers(_plan(task))[EXPORT_STEP]
    lines = (
        "exporting to image",
        "exporting layers done",
        f"writing image sha256:{image.id} done",
        *(f"naming to {name} done" for name in names),
        "DONE 0.1s",
    )
    _print(task, *(f"#{number} {line}" for line in lines))
    earlier_stages = task.invocation.stages.values()
    if note := find_libc_mismatch(task.invocation.stage, earlier_stages, task.infra.images):
        task.print(record(note), STDERR)
    if task.call.bool_flag("quiet"):
        task.print(f"sha256:{image.id}")
    _show_layers(task, is_done=True)
    task.invocation.stage, task.invocation.stages = None, {}
    if task.call.bool_flag("push"):
        task.queue_next(*(Step("push", (name,)) for name in names))
    return 0


# --- inputs


def _context(task: Task) -> dict[str, str]:
    """Return the files of the build context, by their paths in it."""
    path = task.call.args[0]
    if "://" in path or path == "-":
        raise not_simulated_error(phrase("remote-build"), "docker build .")
    directory, files = task.home_relative(path), task.infra.outside.files
    prefix = f"{directory}/" if directory else ""
    context_files = {
        name.removeprefix(prefix): text
        for name, text in files.items()
        if name.startswith(prefix) and not name.removeprefix(prefix).startswith("/")
    }
    if not context_files and path != ".":
        raise DockerError(f'ERROR: unable to prepare context: path "{path}" not found')
    return context_files


def _plan(task: Task) -> BuildPlan:
    """Return the build's plan. The Dockerfile is only read once."""
    try:
        if not task.invocation.dockerfile:
            task.invocation.dockerfile = _read_dockerfile(task)
        return plan_build(
            task.invocation.dockerfile,
            tuple(task.call.flag_values("build-arg")),
            task.call.flag("target"),
        )
    except DockerfileError as error:
        raise DockerError(f"ERROR: failed to build: failed to solve: {error}") from None


def _read_dockerfile(task: Task) -> str:
    name, context = task.call.flag("file"), _context(task)
    text = (
        task.infra.outside.files.get(task.home_relative(name)) if name else context.get(DOCKERFILE)
    )
    if text is None:
        raise DockerfileError(
            f"failed to read dockerfile: open {name or DOCKERFILE}: no such file or directory"
        )
    return text


def _find_image(task: Task, name: str) -> Image:
    """Return an image from the engine, or else from a registry. Raise DockerError if neither has it."""
    reference = require_reference(name)
    if reference.name in task.engine.tags:
        return task.engine.images[task.engine.tags[reference.name]]
    is_online = task.infra.links.can_connect(task.machine.name, INTERNET)
    image = registry.resolve_image(task.infra, reference) if is_online else None
    if image is None:
        error = pull_error_message(task, reference)
        raise _fail(
            task, f"{name}: failed to resolve source metadata for {reference.name}: {error}"
        )
    return image


def _stage_of(task: Task, source: int | str) -> Stage:
    """Return a finished stage, or an image as a stage."""
    if isinstance(source, int):
        return task.invocation.stages[source]
    if source == SCRATCH:
        return stages.EMPTY
    name = familiar_name(require_reference(source))
    return stages.start_stage(_find_image(task, source), name, task.infra.images)


def _origin(task: Task, stage: StagePlan, name: str) -> CopySource:
    if not name:
        files = without_ignored(_context(task))
        directory = task.home_relative(task.call.args[0])
        executables = set(task.infra.outside.executables or ())
        scripts = (path for path, text in files.items() if is_script(path, text))
        not_executable = (
            path for path in scripts if f"{directory}{path}".lstrip("/") not in executables
        )
        return CopySource(files, not_executable=tuple(not_executable))
    source = _stage_of(task, stage.sources[name])
    return CopySource(
        source.files, stages.profile_of(source, task.infra.images), source.not_executable
    )


# --- progress


def _print(task: Task, *lines: str) -> None:
    if not task.call.bool_flag("quiet"):
        task.print("\n".join(lines) + ("\n" if lines[-1] == "" else ""), PROGRESS)


def _step_numbers(plan: BuildPlan) -> dict[int, int]:
    """Return the number of each build step, by its position in the Dockerfile."""
    steps = [
        each for stage in plan.stages for each in plan.steps_of(stage) if each in plan.positions
    ]
    if any(plan.instructions[each].name in ("ADD", "COPY") for each in steps):
        # The context is loaded after the first FROM, if that is a numbered step.
        steps.insert(1 if plan.positions[0] in steps else 0, CONTEXT_STEP)
    return {step: number for number, step in enumerate((*steps, EXPORT_STEP), 3 + len(plan.images))}


def _title(plan: BuildPlan, position: int, text: str = "") -> tuple[int, str]:
    """Return the number of an instruction's build step, and the step's first line."""
    index = plan.stage_at(position)
    stage, steps = plan.stages[index], plan.steps_of(plan.stages[index])
    if position not in steps:
        return 0, ""
    name = stage.name
    if not name and len(plan.stages) > 1:
        name = f"stage-{index}"
    label = f"{name} {steps.index(position) + 1}/{len(steps)}".strip()
    number = _step_numbers(plan)[position]
    return number, f"#{number} [{label}] {text or plan.instructions[position].text}"


def _print_context(task: Task, plan: BuildPlan) -> None:
    """Print the step that loads the build context, which follows the first FROM."""
    number = _step_numbers(plan).get(CONTEXT_STEP)
    if number is not None and task.invocation.instructions_done == plan.positions[0]:
        size = sum(len(text.encode()) for text in without_ignored(_context(task)).values())
        _print(task, f"#{number} [internal] load build context")
        _print(task, f"#{number} transferring context: {size}B done", f"#{number} DONE 0.0s", "")


def _operation(task: Task) -> ImageOperation:
    assert task.invocation.image_operation is not None, "a build that hasn't started"
    return task.invocation.image_operation


def _show_layers(task: Task, *added: LayerProgress, duration: Duration = 0, **flags: bool) -> None:
    """Update the build's progress for the lab's viewers."""
    operation = _operation(task)
    task.record_progress(
        "build",
        replace(
            operation, layers=(*operation.layers, *added), until=task.infra.now + duration, **flags
        ),
    )


def _finish_layers(task: Task) -> None:
    operation = _operation(task)
    layers = (
        replace(layer, state="done") if layer.state == "moving" else layer
        for layer in operation.layers
    )
    task.record_progress("build", replace(operation, layers=tuple(layers)))


def _fail(task: Task, text: str) -> DockerError:
    _show_layers(task, is_done=True, has_failed=True)
    task.invocation.stage, task.invocation.stages = None, {}
    return DockerError(f"ERROR: failed to build: failed to solve: {text}")


def _command_failed(
    task: Task, instruction: Instruction, number: int, title: str, error: RunError
) -> DockerError:
    reason = f'process "/bin/sh -c {instruction.rest}" did not complete successfully: exit code: {error.exit_code}'
    output = [f"0.512 {line}" for line in error.output]
    _print(task, title, *(f"#{number} {line}" for line in output), f"#{number} ERROR: {reason}")
    lines = ["------", f" > {title.partition(' ')[2]}:", *output, "------"]
    lines += [f"{task.call.flag('file', DOCKERFILE)}:{instruction.line}", "-" * 20]
    for line, text in enumerate(task.invocation.dockerfile.splitlines(), 1):
        if instruction.line - CONTEXT_LINES <= line <= instruction.last_line + CONTEXT_LINES:
            mark = ">>>" if instruction.line <= line <= instruction.last_line else "   "
            lines.append(f"{line:>4} | {mark} {text}")
    # Even a quiet build shows why it failed.
    task.print("\n".join((*lines, "-" * 20)), PROGRESS)
    return _fail(task, reason)
