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
GROUP_REFERENCE = re.compile(r"\{(\d)\}")
MAX_NESTING = 3
"""The maximum nesting depth: a server block, a plugin, and the blocks inside a few plugins."""
MATCH_TYPES = ("exact", "prefix", "substring", "suffix", "regex")


class Plugin(Record):
    """A plugin directive, with the lines in its block."""

    words: tuple[str, ...]
    block_lines: tuple[tuple[str, ...], ...] = ()


class ServerBlock(Record):
    """The plugins that handle names in a set of zones."""

    zones: tuple[str, ...]
    plugins: tuple[Plugin, ...]

    def plugins_named(self, name: str) -> list[Plugin]:
        """Return all directives for the plugin with this name."""
        return [plugin for plugin in self.plugins if plugin.words[0] == name]


class Answer(Record):
    """How CoreDNS resolves a name."""

    name: str
    """The name after rewrites."""
    addresses: tuple[str, ...] = ()
    """The addresses from the hosts plugin."""
    is_unknown: bool = False
    """Whether the name doesn't resolve, such as when a hosts block without `fallthrough` doesn't list it."""
    in_cluster: bool = False
    """Whether the kubernetes plugin answers. If so, `name` is in cluster.local."""
    forward: tuple[str, ...] = ()
    """The upstream servers that the query is forwarded to if no other plugin answers."""


NestedLines = list[tuple[tuple[str, ...], "NestedLines"]]
"""Lines, each with the lines of the block that it opens."""


def parse_corefile(text: str) -> tuple[ServerBlock, ...]:
    """Return a Corefile's server blocks. Raise ValueError if CoreDNS couldn't parse it."""
    try:
        words = [tuple(shlex.split(line, comments=True)) for line in text.splitlines()]
    except ValueError:
        raise ValueError("unterminated quote or escape") from None
    return tuple(
        ServerBlock(
            tuple(map(_zone, zones)),
            tuple(Plugin(line, tuple(each for each, _ in inner)) for line, inner in plugins),
        )
        for zones, plugins in _parse_block(filter(None, words), 0)
    )


def _parse_block(lines: Iterator[tuple[str, ...]], depth: int) -> NestedLines:
    entries: NestedLines = []
    for words in lines:
        if words == ("}",) and depth:
            return entries
        if words[-1] == "{" and depth < MAX_NESTING:
            entries.append((words[:-1], _parse_block(lines, depth + 1)))
        elif depth and not {"{", "}"} & set(words):
            entries.append((words, []))
        else:
            raise ValueError(f"unexpected line: {' '.join(words)}")
    if depth or not entries:
        raise ValueError("unexpected end")
    return entries


def _zone(word: str) -> str:
    """Return a zone without its scheme, port and trailing dot. The root zone is the empty string."""
    return word.rstrip(",").rpartition("://")[2].partition(":")[0].strip(".").lower()


def _is_in_zone(name: str, zone: str) -> bool:
    return not zone or name == zone or name.endswith(f".{zone}")


def route_query(blocks: tuple[ServerBlock, ...], name: str) -> Answer:
    """Return how a name is resolved by the server block with the longest matching zone."""
    matching_blocks = [
        (len(zone), block) for block in blocks for zone in block.zones if _is_in_zone(name, zone)
    ]
    if not matching_blocks:
        return Answer(name, is_unknown=True)
    _, block = max(matching_blocks, key=lambda each: each[0])
    name = _apply_rewrites(block, name)
    for plugin in block.plugins_named("hosts"):
        addresses = tuple(line[0] for line in plugin.block_lines if name in line[1:])
        if addresses or not any(line[0] == "fallthrough" for line in plugin.block_lines):
            return Answer(name, addresses, is_unknown=not addresses)
    for plugin in block.plugins_named("kubernetes"):
        zones = map(_zone, plugin.words[1:] or (CLUSTER_DOMAIN,))
        zone = next((each for each in zones if _is_in_zone(name, each)), None)
        if zone is not None:
            cluster_name = f"{name.removesuffix(zone).rstrip('.')}.{CLUSTER_DOMAIN}"
            return Answer(cluster_name.lstrip("."), in_cluster=True)
    servers = [word for plugin in block.plugins_named("forward") for word in plugin.words[2:]]
    return Answer(name, forward=tuple(servers), is_unknown=not servers)


def _apply_rewrites(block: ServerBlock, name: str) -> str:
    """Apply the first matching rule of the rewrite plugin to a name."""
    for plugin in block.plugins_named("rewrite"):
        lines = [plugin.words[1:], *plugin.block_lines]
        for line in lines:
            words = [word for word in line if word not in ("stop", "continue")]
            if words[:1] != ["name"] or len(words) < 3:
                continue
            if words[1] in MATCH_TYPES and len(words) > 3:
                match_type = words[1]
                old, new = words[2:4]
            else:
                match_type = "exact"
                old, new = words[1:3]
            rewritten = _rewrite(name, match_type, old.lower(), new.lower())
            if rewritten != name:
                return rewritten
    return name


def _rewrite(name: str, match_type: str, old: str, new: str) -> str:
    if match_type == "regex":
        return _rewrite_regex(name, old, new)
    old, new = old.rstrip("."), new.rstrip(".")
    if match_type == "exact":
        return new if name == old else name
    if match_type == "prefix" and name.startswith(old):
        return new + name.removeprefix(old)
    if match_type == "suffix" and name.endswith(old):
        return name.removesuffix(old) + new
    return name.replace(old, new) if match_type == "substring" else name


def _rewrite_regex(name: str, old: str, new: str) -> str:
    """Rewrite a name with a regular expression, which is matched against the name with its trailing dot."""
    try:
        groups = search(old, f"{name}.").groups
    except InvalidPattern, UnsupportedPattern:
        return name
    if groups is None:
        return name
    rewritten = GROUP_REFERENCE.sub(
        lambda match: groups[int(match[1])] if int(match[1]) < len(groups) else "", new
    )
    return rewritten.rstrip(".")
