"""`layers [PART…]`: how an image gets from the server that builds it to the server that runs it.

The parts are `code`, `dockerfile`, `image`, `registry` and `server`. The default is all of them but `code`.
`page` previews the HTML in the code's first triple-quoted string. With `later`, the Dockerfile's lines are hidden
until a build starts, so that they can't give away an answer. `writable` also draws empty writable layers.
In a lab with a cluster, the learner's computer builds the image, and there is no `server`.
"""

from collections.abc import Iterator, Sequence

from clusterlab.content.figures.figure import Figure
from simulation.projection.deltas import Tables

PARTS = ("code", "dockerfile", "image", "registry", "server")


def _shows(tables: Tables, words: Sequence[str]) -> Iterator[str]:
    servers = tables.get("server", {})
    parts = set(words or PARTS[1:])
    if not servers:
        yield from parts - {"server", "later", "writable"} if tables.get("workstation") else ()
        return
    builder = next((name for name, row in servers.items() if row["context"]), min(servers))
    target = min((name for name in servers if name != builder), default=builder)
    yield from parts - {"server", "later", "writable"}
    if parts - {"registry", "server", "writable"}:
        yield builder
    if "server" in parts:
        yield target
        containers = tables.get("container", {}).values()
        yield from (f"pod/{row['name']}" for row in containers if row["server"] == target)


FIGURE = Figure(_shows, options=(*PARTS, "page", "later", "writable"), topics=("workstation",))
