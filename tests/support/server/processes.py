"""Process table, read with only those options of `ps` that both Linux and macOS have."""

import subprocess


def ps_field(pid: int, field: str) -> str:
    """Return one of a process's fields, or an empty string if the process is gone."""
    argv = ["ps", "-ww", "-o", f"{field}=", "-p", str(pid)]
    return subprocess.run(argv, capture_output=True, text=True).stdout.strip()


def children_of(pid: int) -> list[int]:
    table = subprocess.check_output(["ps", "-A", "-o", "pid=", "-o", "ppid="], text=True)
    rows = (map(int, line.split()) for line in table.splitlines())
    return [child for child, parent in rows if parent == pid]


def descendants_of(pid: int) -> list[int]:
    return [each for child in children_of(pid) for each in (child, *descendants_of(child))]


def is_alive(pid: int) -> bool:
    return ps_field(pid, "state")[:1] not in ("", "Z")
