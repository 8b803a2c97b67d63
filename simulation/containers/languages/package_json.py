"""package.json, and npm's errors about it."""

import msgspec

from simulation.formats.json_stream import is_too_deep
from simulation.kernel.budget import charge_text
from simulation.kernel.records import Record


class PackageJson(Record):
    """The parts of package.json that the lab uses."""

    name: str = ""
    version: str = ""
    main: str = ""
    scripts: dict[str, str] = {}
    dependencies: dict[str, str] = {}
    dev_dependencies: dict[str, str] = msgspec.field(default={}, name="devDependencies")


class ToolError(Exception):
    """A package manager failed with this output and exit code."""

    def __init__(self, text: str, exit_code: int = 1) -> None:
        super().__init__(text)
        self.text, self.exit_code = text, exit_code


def read_package_json(directory: str, text: str | None) -> PackageJson:
    """Parse a directory's package.json. Raise npm's error if it's missing or invalid."""
    path = f"{directory.rstrip('/')}/package.json"
    if text is None:
        raise ToolError(
            f"npm error code ENOENT\nnpm error syscall open\nnpm error path {path}\n"
            "npm error enoent Could not read package.json: Error: ENOENT: "
            f"no such file or directory, open '{path}'",
            254,
        )
    charge_text(text, 20)
    try:
        if is_too_deep(text):
            raise msgspec.DecodeError("JSON is nested too deeply")
        return msgspec.json.decode(text.encode(), type=PackageJson)
    except msgspec.DecodeError as error:
        raise ToolError(
            f"npm error code EJSONPARSE\nnpm error JSON.parse Invalid package.json: {error}"
        ) from None


def missing_script_error(name: str) -> ToolError:
    """Return npm's error for a script that package.json doesn't define."""
    return ToolError(f'npm error Missing script: "{name}"')
