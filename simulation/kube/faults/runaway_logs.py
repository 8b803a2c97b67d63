"""Log files that `fill-disk` uses to fill a node's disk: archived journals and the syslog.

A machine only stores their total, as `filled`. They become ordinary files when someone writes to its disk.
"""

import re
from typing import TYPE_CHECKING

from simulation.kernel.units import HOUR, MIB, Bytes, Duration
from simulation.kube.kubelet.status.node_status import machine_id
from simulation.kube.kubelet.volumes.ephemeral_storage import node_disk_usage, used_disk
from simulation.machines.machine import Machine
from simulation.shell.coreutils.dd import Zeros, to_stored_form

if TYPE_CHECKING:
    from simulation.kube.faults.cluster import FaultsCluster

JOURNAL_ROOT, SYSLOG = "/var/log/journal", "/var/log/syslog"
ARCHIVE_COUNT = 7
"""By default, journald keeps seven rotated files."""
ARCHIVE_SPAN: Duration = 24 * HOUR
ARCHIVE_PATTERN = re.compile(rf"{JOURNAL_ROOT}/\w+/system@\w+-\w+-([0-9a-f]{{16}})\.journal")
"""The name ends with the time of the first entry, in microseconds."""
ENTRIES_PER_ARCHIVE = 4_812_907
RESERVED_SPACE: Bytes = 16 * MIB
"""Space reserved for directories and small files, so that the `du` total never exceeds the disk size."""


def journal_directory(machine: Machine) -> str:
    """Return where journald keeps a machine's journals."""
    return f"{JOURNAL_ROOT}/{machine_id(machine)}"


def list_logs(cluster: FaultsCluster, machine: Machine) -> dict[str, str]:
    """Return the log files by path. The journals and the syslog each take half of the space."""
    if not machine.filler_bytes:
        return {}
    written_bytes = node_disk_usage(cluster.kubelets.get(machine.name), machine)
    excess = max(0, used_disk(machine, written_bytes) + RESERVED_SPACE - machine.disk)
    total: Bytes = max(0, machine.filler_bytes - excess)
    size = total // 2 // ARCHIVE_COUNT // MIB * MIB
    files: dict[str, str] = {SYSLOG: Zeros(total - size * ARCHIVE_COUNT)}
    for number in range(ARCHIVE_COUNT):
        first_entry_time = (
            cluster.calendar.unix_of((number - ARCHIVE_COUNT) * ARCHIVE_SPAN) * 1_000_000
        )
        first_sequence_number = number * ENTRIES_PER_ARCHIVE + 1
        name = f"system@{machine_id(machine)[::-1]}-{first_sequence_number:016x}-{first_entry_time:016x}.journal"
        files[f"{journal_directory(machine)}/{name}"] = Zeros(size)
    return files


def store_logs(cluster: FaultsCluster, machine: Machine) -> None:
    """Turn the logs into ordinary files. Call this before changing any of a node's files."""
    if machine.filler_bytes:
        logs = list_logs(cluster, machine)
        machine.written |= {name: to_stored_form(text) for name, text in logs.items()}
        machine.filler_bytes = 0


def replace_logs(machine: Machine, size: Bytes) -> None:
    """Delete a machine's remaining logs, and replace them with logs that total `size` bytes."""
    for path in [path for path in machine.written if _is_log(path)]:
        del machine.written[path]
    machine.filler_bytes = size


def _is_log(path: str) -> bool:
    return path == SYSLOG or ARCHIVE_PATTERN.fullmatch(path) is not None
