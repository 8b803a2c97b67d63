"""Memory estimates: what a lab needs, and what this machine or container can give to labs.

Labs are counted by their estimated size, because Python rarely returns a closed lab's memory to the system.
"""

import os
import socket
from collections.abc import Iterator
from functools import lru_cache
from pathlib import Path
from typing import NamedTuple

from clusterlab.runtime import limits
from simulation.formats import scenario_yaml

LIMIT_FILES = {"": "memory.max", "memory": "memory.limit_in_bytes"}
"""The file that has a cgroup's limit, by controller. Version 2 has no controller names."""


class Pool(NamedTuple):
    """Memory that several hosts may share."""

    name: str
    budget: int
    """Bytes for labs."""


def size_of_state(state_bytes: int) -> int:
    """Return the memory of a lab whose uncompressed checkpoint has this size."""
    return limits.LAB_BASE_BYTES + int(state_bytes * limits.LAB_BYTES_PER_STATE_BYTE)


@lru_cache(maxsize=64)
def size_of_scenario(content: str) -> int:
    """Return the memory of a lab that hasn't been created yet."""
    groups = scenario_yaml.load(content).get("workers", ())
    workers = sum(int(each.get("count", 1)) for each in groups)
    return limits.LAB_BASE_BYTES + workers * limits.LAB_BYTES_PER_WORKER


def find_pool(root: Path = Path("/")) -> Pool:
    """Return the tightest limit on this process. Containers without a limit share their machine's memory."""
    boot_id = root / "proc/sys/kernel/random/boot_id"
    machine = boot_id.read_text().strip() if boot_id.exists() else socket.gethostname()
    installed = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
    limit, name = min([(installed, machine), *_read_cgroup_limits(root)])
    spare = (limit - limits.PROCESSES_BYTES) * limits.LABS_SHARE
    return Pool(name, int(max(spare, limit * limits.LABS_SHARE_MIN)))


def _read_cgroup_limits(root: Path) -> Iterator[tuple[int, str]]:
    """Yield the limit and a name for each of this process's cgroups, and for their ancestors."""
    listed = root / "proc/self/cgroup"
    for line in listed.read_text().splitlines() if listed.exists() else ():
        _, controller, path = line.split(":", 2)
        if controller not in LIMIT_FILES:
            continue
        group = Path(path.lstrip("/"))
        for each in (group, *group.parents):
            file = root / "sys/fs/cgroup" / controller / each / LIMIT_FILES[controller]
            if os.access(file, os.R_OK) and (text := file.read_text().strip()).isdigit():
                # Every container sees its own cgroup as the root.
                yield int(text), f"{socket.gethostname()}:{each}"
