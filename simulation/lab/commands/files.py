"""The command that saves a file from the page's editor. It takes no lab time, so it works in a paused lab."""

from zlib import crc32

from simulation.kernel.budget import BudgetExceeded, charge_text, use_budget
from simulation.kernel.reasons import Refused
from simulation.kubectl.paths import absolute_path, home_relative
from simulation.lab.commands.base import CommandRecord
from simulation.lab.limits import FILE_NAME_CHARACTERS_MAX, FILES_BYTES_MAX
from simulation.shell.errors import CommandError
from simulation.shell.host import DIRECTORY
from simulation.terminal.hosts.workstation import Workstation, apply_file_changes
from simulation.terminal.limits import HOME_BYTES_MAX, HOME_FILES_MAX
from simulation.terminal.terminal import run_program
from simulation.terminal.world import TerminalWorld


def file_version(text: str | None) -> str:
    """Return a short fingerprint of a file's text, or "" for a file that doesn't exist."""
    return "" if text is None else f"{len(text)}-{crc32(text.encode()):08x}"


class SaveFile(CommandRecord, frozen=True, tag="save-file"):
    """Write a file on the workstation, unless it has changed since the sender last read it."""

    name: str
    """An absolute path, or a path relative to the home directory."""
    text: str | None
    """None deletes the file."""
    base: str = ""
    """The version that the text replaces."""

    def run(self, world: TerminalWorld, id: str, actor: str) -> None:
        """Write the file, and create any missing directories."""
        if len(self.name) > FILE_NAME_CHARACTERS_MAX:
            raise Refused("file-name-too-long", limit=FILE_NAME_CHARACTERS_MAX)
        if len((self.text or "").encode()) > FILES_BYTES_MAX:
            raise Refused("files-too-large", limit_bytes=FILES_BYTES_MAX)
        path = absolute_path(self.name)
        current = world.outside.files.get(home_relative(path))
        if current not in (None, self.text) and file_version(current) != self.base:
            raise Refused("file-changed", path=self.name)
        try:
            with use_budget():
                charge_text(self.text or "")
                if not is_valid_file_path(world, self.name):
                    raise Refused("file-path-invalid", path=self.name)
                world.outside.files = apply_file_changes(world.outside.files, {path: self.text})
        except CommandError, BudgetExceeded:
            raise Refused("home-full", limit=HOME_FILES_MAX, limit_bytes=HOME_BYTES_MAX) from None


def is_valid_file_path(world: TerminalWorld, name: str) -> bool:
    """Return False if a path is a directory, or if one of its directories is a file."""
    path = absolute_path(name) or "/"
    if any(path.startswith(f"{absolute_path(other)}/") for other in world.outside.files):
        return False
    return Workstation(world, run_program).file_type(path) != DIRECTORY
