"""CoreDNS Corefile parser and evaluator, covering the settings that exercises change.

Supports server blocks and the rewrite, hosts, kubernetes and forward plugins. Other plugins have no visible
effect on a response. Plugins run in the order of CoreDNS's plugin.cfg, not in the order they're written.
"""

import re
import shlex
from collections.abc import Iterator

from simulation.formats.regex import InvalidPattern, UnsupportedPattern, search
from simulation.kernel.records import Record
from simulation.kube.rules.hostnames import CLUSTER_DOMAIN

DEFAULT_COREFILE = """\
.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30 {
       disable success cluster.local
       disable denial cluster.local
    }
    loop
    reload
    loadbalance
}
"""
"""The Corefile that kubeadm writes."""
PLACE = re.compile(r"\{(\d)\}")
DEPTH = 3
"""Of braces: a server, a plugin, and what a few plugins have within."""
MATCHES = ("exact", "prefix", "substring", "suffix", "regex")


class Plugin(Record):
    """A line of a server block, and the lines that belong to it."""

    words: tuple[str, ...]
    inner: tuple[tuple[str, ...], ...] = ()


class ServerBlock(Record):
    """The plugins that handle names in a set of zones."""

    zones: tuple[str, ...]
    plugins: tuple[Plugin, ...]

    def all(self, name: str) -> list[Plugin]:
        """Return the lines of a plugin."""
        return [each for each in self.plugins if each.words[0] == name]


class Answer(Record):
    """How a name is found out."""

    name: str
    """What it is asked for as."""
    addresses: tuple[str, ...] = ()
    """Those that the Corefile itself has."""
    is_unknown: bool = False
    """A list of hosts without `fallthrough` has not this one."""
    in_cluster: bool = False
    """The plugin kubernetes answers; the name is then one of cluster.local."""
    forward: tuple[str, ...] = ()
    """Who is asked otherwise."""


Nested = list[tuple[tuple[str, ...], "Nested"]]
"""Lines, each with those in the braces behind it."""


def parse_corefile(text: str) -> tuple[ServerBlock, ...]:
    """Return a Corefile's server blocks. Raise ValueError if CoreDNS couldn't parse it."""
    words = (tuple(shlex.split(line, comments=True)) for line in text.splitlines())
    return tuple(
        ServerBlock(
            tuple(map(_zone, zones)),
            tuple(Plugin(line, tuple(each for each, _ in inner)) for line, inner in plugins),
        )
        for zones, plugins in _nested(filter(None, words), 0)
    )


def _nested(lines: Iterator[tuple[str, ...]], depth: int) -> Nested:
    found: Nested = []
    for words in lines:
        if words == ("}",) and depth:
            return found
        if words[-1] == "{" and depth < DEPTH:
            found.append((words[:-1], _nested(lines, depth + 1)))
        elif depth and not {"{", "}"} & set(words):
            found.append((words, []))
        else:
            raise ValueError(f"unexpected line: {' '.join(words)}")
    if depth or not found:
        raise ValueError("unexpected end")
    return found


def _zone(word: str) -> str:
    """Return a zone without its scheme, its port and its last dot; that of everything is empty."""
    return word.rstrip(",").rpartition("://")[2].partition(":")[0].strip(".").lower()


def _is_in(name: str, zone: str) -> bool:
    return not zone or name == zone or name.endswith(f".{zone}")


def route_query(blocks: tuple[ServerBlock, ...], name: str) -> Answer:
    """Return how a name is resolved by the server block with the longest matching zone."""
    meant = [(len(zone), block) for block in blocks for zone in block.zones if _is_in(name, zone)]
    if not meant:
        return Answer(name, is_unknown=True)
    block = max(meant, key=lambda each: each[0])[1]
    name = _renamed(block, name)
    for plugin in block.all("hosts"):
        found = tuple(line[0] for line in plugin.inner if name in line[1:])
        if found or not any(line[0] == "fallthrough" for line in plugin.inner):
            return Answer(name, found, is_unknown=not found)
    for plugin in block.all("kubernetes"):
        zone = next(
            (
                each
                for each in map(_zone, plugin.words[1:] or (CLUSTER_DOMAIN,))
                if _is_in(name, each)
            ),
            None,
        )
        if zone is not None:
            own = f"{name.removesuffix(zone).rstrip('.')}.{CLUSTER_DOMAIN}"
            return Answer(own.lstrip("."), in_cluster=True)
    servers = [word for plugin in block.all("forward") for word in plugin.words[2:]]
    return Answer(name, forward=tuple(servers), is_unknown=not servers)


def _renamed(block: ServerBlock, name: str) -> str:
    """Return a name as the first rule makes it that is about it: the plugin rewrite."""
    for plugin in block.all("rewrite"):
        lines = [plugin.words[1:], *plugin.inner]
        for line in lines:
            words = [word for word in line if word not in ("stop", "continue")]
            if words[:1] != ["name"] or len(words) < 3:
                continue
            sort = words[1] if words[1] in MATCHES else "exact"
            old, new = words[2:4] if words[1] in MATCHES else words[1:3]
            made = _rewritten(name, sort, old.lower(), new.lower())
            if made != name:
                return made
    return name


def _rewritten(name: str, sort: str, old: str, new: str) -> str:
    if sort == "regex":
        return _by_pattern(name, old, new)
    old, new = old.rstrip("."), new.rstrip(".")
    if sort == "exact":
        return new if name == old else name
    if sort == "prefix" and name.startswith(old):
        return new + name.removeprefix(old)
    if sort == "suffix" and name.endswith(old):
        return name.removesuffix(old) + new
    return name.replace(old, new) if sort == "substring" else name


def _by_pattern(name: str, old: str, new: str) -> str:
    """Return what the groups of an expression put into another name; it sees the name with its last dot."""
    try:
        groups = search(old, f"{name}.").groups
    except (InvalidPattern, UnsupportedPattern):
        return name
    if groups is None:
        return name
    made = PLACE.sub(lambda at: groups[int(at[1])] if int(at[1]) < len(groups) else "", new)
    return made.rstrip(".")
