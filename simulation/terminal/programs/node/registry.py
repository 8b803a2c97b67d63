"""Table of a node's administration tools, plus `df`."""

from collections.abc import Callable

from simulation.kernel.units import GIB, Bytes
from simulation.kube.kubelet.eviction import free_disk
from simulation.shell.output import Output
from simulation.terminal.programs.node.crictl import crictl
from simulation.terminal.programs.node.systemctl import ServiceHost, journalctl, service, systemctl


def _readable(size: Bytes) -> str:
    """Return a size as df -h has it, rounded up: 2.3G, 38G."""
    if not size:
        return "0"
    tenths = -(-size * 10 // GIB)
    return f"{tenths / 10:.1f}G" if tenths < 100 else f"{-(-size // GIB)}G"


def df(node: ServiceHost, words: list[str]) -> Output:
    """Answer df: how full the disk is."""
    size, free = node.machine.disk, free_disk(node.machine)
    is_readable = any(word.startswith("-") and "h" in word for word in words)
    amounts = [_readable(n) if is_readable else str(n // 1024) for n in (size, size - free, free)]
    rows = [
        [
            "Filesystem",
            "Size" if is_readable else "1K-blocks",
            "Used",
            "Avail",
            "Use%",
            "Mounted on",
        ],
        ["/dev/vda1", *amounts, f"{-(-(size - free) * 100 // size)}%", "/"],
    ]
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    return Output(
        "".join(
            " ".join(
                (
                    name.ljust(widths[0]),
                    *map(str.rjust, numbers, widths[1:5]),
                    place,
                )
            )
            + "\n"
            for name, *numbers, place in rows
        )
    )


NODE_PROGRAMS: dict[str, Callable[[ServiceHost, list[str]], Output]] = {
    "crictl": lambda node, words: crictl(node.world, node.machine, words),
    "df": df,
    "journalctl": journalctl,
    "service": service,
    "systemctl": systemctl,
}
