"""Commands that go through the API: terminal lines, and buttons that are shortcuts for them."""

from typing import Any

from msgspec import UNSET, UnsetType

from simulation.kernel.reasons import Refused
from simulation.kube.objects.kinds import KINDS
from simulation.lab.commands.base import CommandRecord
from simulation.lab.limits import COMMAND_CHARACTERS_MAX, FILES_BYTES_MAX
from simulation.shell.command_line import BASH_C
from simulation.terminal.limits import ARGV_WORDS_MAX, SCRIPT_CHARACTERS_MAX
from simulation.terminal.world import TerminalWorld


class Kubectl(CommandRecord, frozen=True, tag="kubectl"):
    """A kubectl command that changes something or takes lab time."""

    argv: tuple[str, ...]
    files: dict[str, str] = {}
    plain: bool | UnsetType = UNSET
    """Set while the lab's task is protected. It's journaled, so a replay refuses the same diagnoses."""

    def run(self, world: TerminalWorld, id: str, actor: str) -> None:
        """Start the session."""
        if len(self.argv) > ARGV_WORDS_MAX:
            raise Refused("command-too-long", limit=ARGV_WORDS_MAX)
        limit = SCRIPT_CHARACTERS_MAX if self.argv[:2] == BASH_C else COMMAND_CHARACTERS_MAX
        if sum(map(len, self.argv)) > limit:
            raise Refused("command-too-large", limit=limit)
        files_bytes = sum(
            len(name.encode()) + len(text.encode()) for name, text in self.files.items()
        )
        if files_bytes > FILES_BYTES_MAX:
            raise Refused("files-too-large", limit_bytes=FILES_BYTES_MAX)
        world.sessions.start(world, id, self.argv, self.files, is_protected=self.plain is True)


class Cancel(CommandRecord, frozen=True, tag="cancel"):
    """Press Ctrl-C in a session."""

    session: str

    def run(self, world: TerminalWorld, id: str, actor: str) -> None:
        """Interrupt the session."""
        world.sessions.cancel(world, self.session)


def from_button(content: dict[str, Any]) -> Kubectl:
    """Return the kubectl command behind a button. Raise Refused if the button's fields are invalid."""
    try:
        return _BUTTONS[content["do"]](content)
    except (KeyError, TypeError, ValueError, AttributeError) as problem:
        raise Refused("command-malformed", detail=f"{content.get('do')}: {problem}") from None


def _apply(content: dict[str, Any]) -> Kubectl:
    files = {str(name): str(text) for name, text in content["files"].items()}
    names = [word for name in sorted(files) for word in ("-f", name)]
    return Kubectl(("kubectl", "apply", *names), files)


def _delete(content: dict[str, Any]) -> Kubectl:
    if "files" in content:
        command = _apply(content)
        return Kubectl(("kubectl", "delete", *command.argv[2:], "--wait=false"), command.files)
    resource, words = _object_arguments(content["kind"], content["key"])
    return Kubectl(("kubectl", "delete", resource, *words, "--wait=false"))


def _delete_pod(content: dict[str, Any]) -> Kubectl:
    return _delete({"kind": "Pod", "key": content["pod"]})


def _scale(content: dict[str, Any]) -> Kubectl:
    replicas = content["replicas"]
    if not isinstance(replicas, int) or isinstance(replicas, bool):
        raise ValueError(f"replicas must be a whole number, not {replicas!r}")
    resource, words = _object_arguments(content["kind"], content["key"])
    return Kubectl(("kubectl", "scale", resource, *words, f"--replicas={replicas}"))


def _object_arguments(kind: str, key: str) -> tuple[str, tuple[str, ...]]:
    """Return kubectl's arguments for an object: a name such as "deployment/web", and any namespace flag."""
    namespace, _, name = str(key).rpartition("/")
    resource = f"{KINDS[kind].singular}/{name}"
    namespace_flag = ("-n", namespace) if namespace not in ("", "default") else ()
    return resource, namespace_flag


_BUTTONS = {"apply": _apply, "delete": _delete, "delete-pod": _delete_pod, "scale": _scale}
