"""A host that has grown too heavy makes room for a new one.

Labs that leave a host are freed, so its memory stays as it is. This is for leaks that are not
known: only the end of the process frees their memory for certain. The host hands
its labs over, some at each look, while it serves the others; then its worker ends, and what supervises
it starts it again. One host does so at a time, for the others take its labs.
"""

import os
from pathlib import Path

from clusterlab import clock
from clusterlab.runtime import keys, limits


def memory(pid: int | str = "self") -> int:
    """Return how many bytes of memory a process holds; 0 where the system does not say so."""
    found = Path(f"/proc/{pid}/statm")
    return int(found.read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE") if found.exists() else 0


def is_too_heavy(begun_at: float) -> bool:
    """Tell whether a host that began at an instant of the monotonic clock should be replaced."""
    is_old = clock.monotonic() - begun_at > limits.HOST_LIVES_S
    return is_old and memory() > limits.HOST_BYTES_MAX


def may_go(host: str) -> bool:
    """Take the turn to go, or keep it; False if it is another host's."""
    client = keys.connection()
    client.set(keys.GOING, host, nx=True, ex=limits.GOING_S)
    if client.get(keys.GOING) != host.encode():
        return False
    client.expire(keys.GOING, limits.GOING_S)
    return True
