"""The variables that `docker run`, `create` and `exec` pass to a container (pkg/kvfile in Docker's CLI)."""

from simulation.docker.invocation import Task
from simulation.docker.parser import DockerError
from simulation.kernel.budget import charge, charge_text


def variables(task: Task) -> tuple[str, ...]:
    """Return NAME=value for each line of --env-file, and then for each --env. Raise DockerError."""
    listed = [line for name in task.call.flag_values("env-file") for line in _read(task, name)]
    return tuple(each for each in (*listed, *task.call.flag_values("env")) if "=" in each)


def _read(task: Task, name: str) -> list[str]:
    """Return a file's assignments. Unlike in a shell, quotes and trailing spaces are part of a value."""
    text = task.infra.outside.files.get(task.home_relative(name))
    if text is None:
        raise DockerError(f"open {name}: no such file or directory")
    charge_text(text)
    charge(text.count("\n"))
    stripped = (
        each.removesuffix("\r").lstrip() for each in text.removeprefix("\ufeff").split("\n")
    )
    lines = [line for line in stripped if line and not line.startswith("#")]
    for line in lines:
        variable = line.partition("=")[0]
        if not variable:
            raise DockerError(f"invalid env file ({name}): no variable name on line '{line}'")
        if " " in variable or "\t" in variable:
            problem = f"variable '{variable}' contains whitespaces"
            raise DockerError(f"invalid env file ({name}): {problem}")
    return lines
