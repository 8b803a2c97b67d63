"""`servers [OPTION…] [SERVER…]`: servers without Kubernetes, and their containers.

It's a preset of the stage, on which containers and virtual machines are as wide as their memory, with or without the
option `memory`. `users` adds the customers' traffic. Three options draw a separate diagram instead.
`libraries` compares the library versions that each app requires with the ones that it finds. `kernel` shows the
kernel that a server's containers share, and each virtual machine's own. `systems` shows the same for
operating systems, and gives each thing an area as large as its memory.
To highlight the containers that get traffic, use the name `serving`.
The name `system` highlights the kernel, or the memory that the operating system uses.

In a cluster, it draws the workers in the same style, with Kubernetes above them. Name workloads to show only their pods.
"""

from collections.abc import Iterator, Sequence

from clusterlab.content.figures.figure import Figure, app_names, machine_names
from simulation.projection.deltas import Tables


def _shows(tables: Tables, words: Sequence[str]) -> Iterator[str]:
    known = tables.get("server", {})
    servers = [word for word in words if word in known] or list(known)
    yield from servers
    if not known:
        workers, apps = machine_names(tables, "worker"), app_names(tables)
        yield from [word for word in words if word in workers] or workers
        yield from (f"pod/{app}" for app in [word for word in words if word in apps] or apps)
        yield from ("control-plane", "new-pods")
    for row in tables.get("container", {}).values():
        if row["server"] in servers:
            yield f"pod/{row['name']}"
    if "users" in words:
        yield from ("users", "serving")
    if {"memory", "kernel", "systems"} & set(words):
        yield "system"
    if "memory" in words or "systems" in words:
        yield from (name for name, row in tables.get("vm", {}).items() if row["host"] in servers)


FIGURE = Figure(_shows, takes_names=True)
