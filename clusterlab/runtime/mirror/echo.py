"""Echo of a scene's lines and their output into a class's mirror."""

from typing import Any

from clusterlab.runtime.mirror import mirror_store
from clusterlab.runtime.mirror.mirror_store import Mirror, TerminalCommand
from simulation.lab.lab import Lab
from simulation.scenarios.story_format import format_reason

NOT_RUN = "The lab couldn't run this command."


class Echo:
    """Collects the output of one scene during a host's turn, and publishes it afterward."""

    def __init__(self, room_id: str) -> None:
        self.room_id = room_id
        self._generation: str | None = None
        """The mirror's generation when the scene arrived. After a reset, the scene's output is stale."""
        self.unpublished: dict[str, TerminalCommand] = {}
        """The latest state of each line that changed since `publish`, by ID."""
        self._opens_terminal = False
        self._followed: dict[str, tuple[str, list[dict[str, Any]]]] = {}
        """The text and the commands of each line that is still running, by ID."""
        self._progress: dict[str, int] = {}
        """How many lines of output each running session has printed."""

    @property
    def is_idle(self) -> bool:
        """Return whether every line so far has finished and been published."""
        return not self._followed and not self.unpublished

    def finished(self, id: str, line: str, output: str, failed: bool) -> None:
        """Show a line that needs no commands, because it only reads or is invalid."""
        self.unpublished[id] = TerminalCommand(id, line, output, failed)
        self._opens_terminal = True

    def started(self, id: str, line: str, commands: list[dict[str, Any]]) -> None:
        """Show a line and follow its commands, which each have an `id`."""
        self.unpublished[id] = TerminalCommand(id, line, running=True)
        self._followed[id] = (line, commands)
        # The picture shows what a lab command such as power-off does.
        self._opens_terminal |= _is_session(commands)

    def follow(self, universe: Lab, pending: set[str]) -> None:
        """Collect new output. `pending` has the IDs of the commands that the lab hasn't applied yet."""
        for id, (line, commands) in list(self._followed.items()):
            if any(each["id"] in pending for each in commands):
                continue
            reasons = [reason for each in commands if (reason := universe.refusal_of(each["id"]))]
            if reasons:
                self.finished(id, line, format_reason(reasons[0]), True)
            elif not _is_session(commands):
                self.unpublished[id] = TerminalCommand(id, line)
            elif id not in universe.sessions.state.sessions:
                self.finished(id, line, NOT_RUN, True)
            elif self._follow_session(universe, id, line):
                continue
            del self._followed[id]
            self._progress.pop(id, None)

    def _follow_session(self, universe: Lab, id: str, line: str) -> bool:
        """Collect a session's output if it has changed, and return whether the session is still running."""
        news = universe.sessions.output_since(id, self._progress.get(id, 0))
        if news["lines"] or news["done"]:
            self._progress[id] = news["next"]
            texts = [each["text"] for each in universe.sessions.output_since(id, 0)["lines"]]
            failed = bool(news["exit_code"]) and texts[-1:] != ["^C"]
            command = TerminalCommand(id, line, "\n".join(texts), failed, not news["done"])
            self.unpublished[id] = command
            self._opens_terminal |= failed
        return not news["done"]

    def publish(self) -> None:
        """Write what has changed to the mirror. If Redis is unavailable, the next call tries again."""
        if self._generation is None:
            self._generation = mirror_store.load(self.room_id).generation
        if self.unpublished:
            mirror_store.change(self.room_id, self._write)
            self.unpublished, self._opens_terminal = {}, False

    def _write(self, mirror: Mirror) -> None:
        if mirror.generation != self._generation:
            return
        for command in self.unpublished.values():
            mirror.show_command(mirror_store.prepare_command(command))
        if self._opens_terminal:
            mirror.panel = "terminal"


def _is_session(commands: list[dict[str, Any]]) -> bool:
    return commands[0]["do"] == "kubectl"
