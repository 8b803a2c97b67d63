"""Errors that end a command with a message and an exit code."""

from simulation.kernel.messages import Text, not_simulated


class CommandError(Exception):
    """A command failed with this message and exit code."""

    def __init__(self, text: str, exit_code: int = 1) -> None:
        super().__init__(text)
        self.text, self.exit_code = text, exit_code


class UsageError(CommandError):
    """The command line is invalid, regardless of the cluster's state."""


class NotSimulatedError(CommandError):
    """The command is real, but the lab doesn't simulate it."""


def not_simulated_error(command: Text, instead: Text = "") -> CommandError:
    """Return the error for a real command that ClusterLab doesn't simulate."""
    return NotSimulatedError(not_simulated(command, instead))
