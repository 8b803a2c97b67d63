"""DNS tools in a container: `nslookup`, `dig`, `host` and `getent hosts`."""

import re
from collections.abc import Callable
from itertools import pairwise

import msgspec

from simulation.kernel.messages import phrase
from simulation.kernel.records import Record
from simulation.kernel.units import Duration
from simulation.kube.network.dns import resolver
from simulation.kube.network.dns.pod_config import NAMESERVER, NONE, get_pod_dns, lookup_host_alias
from simulation.kube.network.hops import Trace
from simulation.kube.network.proxy_cache import get_service_map
from simulation.kube.objects.pod import Pod
from simulation.shell.coreutils.date import date
from simulation.shell.errors import CommandError, not_simulated_error
from simulation.shell.output import Output
from simulation.terminal.programs.http_client import commit_request
from simulation.terminal.world import TerminalWorld

ADDRESS = re.compile(r"[0-9]{1,3}(\.[0-9]{1,3}){3}")
SORTS = ("A", "AAAA", "ANY", "CNAME", "MX", "NS", "PTR", "SOA", "SRV", "TXT")
"""Types of records that one can ask for; names of the cluster have A, CNAME, PTR and SRV."""
LIVES_S = 30
"""The TTL in CoreDNS's configuration."""
SILENCE = ";; connection timed out; no servers could be reached\n"
NOT_THERE = 2
"""What getent ends with when it finds nothing."""
FATAL = 10
"""What dig and nslookup end with when they cannot begin (fatal() of bind9's dighost.c)."""
REACHABLE = "kubernetes.default.svc.cluster.local."


class Reply(Record):
    """What a name server says of a name."""

    status: str
    name: str
    records: tuple[tuple[str, str, str], ...] = ()
    """(name, type, what it says)"""
    server: str = ""
    took_ms: Duration = 0


def _lookup(world: TerminalWorld, pod: Pod, name: str) -> resolver.Lookup:
    found = resolver.lookup(world, pod, name)
    commit_request(world, Trace(0, "", 0, (), logs=resolver.query_logs(world, pod, name, found)))
    return found


def reply(world: TerminalWorld, pod: Pod, name: str, sort: str) -> Reply:
    """Ask for the records of a name; one that ends with a dot is taken as it stands."""
    if sort not in ("PTR", "SRV"):
        found = _lookup(world, pod, name)
        chain = (found.name, *found.aliases)
        records = [(one, "CNAME", f"{other}.") for one, other in pairwise(chain)]
        if sort in ("A", "ANY"):
            records += [(chain[-1], "A", each) for each in found.addresses]
        name = found.name.rstrip(".")
        return Reply(found.status, name, tuple(records), found.asked, found.took_ms)
    heard = resolver.lookup(world, pod, REACHABLE)
    if heard.status != resolver.NOERROR:
        # Nobody answers, or somebody outside, who knows no records of the cluster.
        return Reply(heard.status, name.rstrip("."), (), heard.asked, heard.took_ms)
    full, texts = name.rstrip("."), list[str]()
    if sort == "SRV":
        full, targets = resolver.lookup_srv(world, pod, name)
        texts = [f"0 {each.weight} {each.port} {each.name}." for each in targets]
    else:
        known = resolver.reverse_lookup(world, pod, ".".join(reversed(full.split(".")[:4])))
        texts = [f"{known}."] if known else []
    status = resolver.NOERROR if texts else resolver.lookup(world, pod, name).status
    records = [(full, sort, text) for text in texts]
    return Reply(status, full, tuple(records), heard.asked, heard.took_ms)


def asking(world: TerminalWorld, pod: Pod, program: str, server: str) -> Pod:
    """Return a pod as it is while it asks the name server that a line names; none is its usual one."""
    if not server:
        return pod
    is_address = ADDRESS.fullmatch(server) is not None
    found = (server,) if is_address else resolver.lookup(world, pod, server).addresses
    if not found:
        raise CommandError(f"{program}: couldn't get address for '{server}': not found", FATAL)
    front = get_service_map(world, pod.spec.node_name).fronts.get(resolver.DNS_SERVICE)
    # Every pod of the cluster's DNS server gives the same answers.
    is_own = front is not None and found[0] in (front.cluster_ip, *front.ready)
    usual = get_pod_dns(pod)
    config = {
        "nameservers": [NAMESERVER if is_own else found[0]],
        "searches": list(usual.searches),
        "options": [{"name": name, "value": value} for name, value in usual.options.items()],
    }
    rest = {**pod.spec.rest, "dnsPolicy": NONE, "dnsConfig": config}
    return msgspec.structs.replace(pod, spec=msgspec.structs.replace(pod.spec, rest=rest))


def reversed_name(address: str) -> str:
    """Return the name under which an address is looked up."""
    return ".".join(reversed(address.split("."))) + ".in-addr.arpa"


# --- nslookup

OLD = ("busybox:1.28", "busybox:1.27")
"""Images whose nslookup has an older output format. Most tutorials use the first and show its output."""


def nslookup(world: TerminalWorld, pod: Pod, words: list[str]) -> Output:
    """Answer `nslookup [-type=SORT] NAME [SERVER]`."""
    names = [word for word in words[1:] if not word.startswith("-")]
    if not names:
        raise not_simulated_error(
            phrase("without", command="nslookup", option="NAME"), "nslookup NAME"
        )
    asked = re.search(r" -(?:type|query|q|querytype)=(\w+)", " ".join(words))
    sort = asked[1].upper() if asked else "A"
    name = names[0]
    pod = asking(world, pod, "nslookup", "".join(names[1:2]))
    if any(each.image.startswith(OLD) for each in pod.spec.containers):
        return _as_before(world, pod, name)
    if ADDRESS.fullmatch(name):
        name, sort = reversed_name(name) + ".", "PTR"
    found = reply(world, pod, name, sort)
    if found.status == resolver.TIMED_OUT:
        return Output(f"{SILENCE}\n", "", 1, took_ms=found.took_ms)
    head = f"Server:\t\t{found.server}\nAddress:\t{found.server}#{resolver.DNS_PORT}\n\n"
    if not found.records and sort == "PTR":
        return Output(f"** server can't find {found.name}: {resolver.NXDOMAIN}\n\n", "", 1)
    if not found.records and found.status == resolver.NOERROR:
        # The name is there, and has no record of that type.
        return Output(f"{head}*** Can't find {found.name}: No answer\n\n", "", 1)
    if not found.records:
        return Output(f"{head}** server can't find {found.name}: {found.status}\n\n", "", 1)
    text = "".join(WORDED[sort].format(name=name, text=text) for name, sort, text in found.records)
    return Output(f"{'' if sort == 'PTR' else head}{text}\n")


def _as_before(world: TerminalWorld, pod: Pod, name: str) -> Output:
    """Print what BusyBox 1.28 finds: each address, and the name that belongs to it."""
    found = _lookup(world, pod, REACHABLE if ADDRESS.fullmatch(name) else name)
    is_silent = found.status == resolver.TIMED_OUT
    addresses = (name,) if ADDRESS.fullmatch(name) and not is_silent else found.addresses

    def shown(address: str) -> str:
        return f"{address} {'' if is_silent else resolver.reverse_lookup(world, pod, address)}".rstrip()

    head = f"Server:    {found.asked}\nAddress 1: {shown(found.asked)}\n\n"
    if not addresses:
        text = f"{head}nslookup: can't resolve '{name}'\n"
        return Output(text, "", 1, took_ms=found.took_ms)
    listed = (f"Address {number}: {shown(each)}\n" for number, each in enumerate(addresses, 1))
    return Output(f"{head}Name:      {name}\n{''.join(listed)}")


WORDED = {
    "A": "Name:\t{name}\nAddress: {text}\n",
    "CNAME": "{name}\tcanonical name = {text}\n",
    "PTR": "{name}\tname = {text}\n",
    "SRV": "{name}\tservice = {text}\n",
}


# --- dig


def dig(world: TerminalWorld, pod: Pod, words: list[str]) -> Output:
    """Answer `dig [@SERVER] [TYPE] NAME [+short] [+search]`."""
    given = [word for word in words[1:] if not word.startswith(("+", "-", "@")) and word != "IN"]
    sorts = [word.upper() for word in given if word.upper() in SORTS]
    names = [word for word in given if word.upper() not in SORTS]
    name, sort = (names or ["."])[0], (sorts or ["A"])[0]
    if "-x" in words and ADDRESS.fullmatch(name):
        name, sort = reversed_name(name), "PTR"
    is_searched = "+search" in words
    pod = asking(world, pod, "dig", next((word[1:] for word in words if word.startswith("@")), ""))
    found = reply(world, pod, name if is_searched else f"{name.rstrip('.')}.", sort)
    if found.status == resolver.TIMED_OUT:
        return Output(f"\n; <<>> DiG 9.18 <<>> {' '.join(words[1:])}\n{SILENCE}", "", 9)
    if "+short" in words:
        return Output("".join(f"{text}\n" for _, _, text in found.records))
    answers = "".join(
        f"{name}.\t{LIVES_S}\tIN\t{sort}\t{text}\n" for name, sort, text in found.records
    )
    if {"+noall", "+answer"} <= set(words):
        return Output(answers)
    number = world.dice.below(65_536, "dig", pod.metadata.uid, name, world.now)
    counts = f"QUERY: 1, ANSWER: {len(found.records)}, AUTHORITY: 0, ADDITIONAL: 0"
    return Output(
        f"\n; <<>> DiG 9.18 <<>> {' '.join(words[1:])}\n;; global options: +cmd\n;; Got answer:\n"
        f";; ->>HEADER<<- opcode: QUERY, status: {found.status}, id: {number}\n"
        f";; flags: qr aa rd; {counts}\n\n;; QUESTION SECTION:\n;{found.name}.\t\tIN\t{sort}\n\n"
        + (f";; ANSWER SECTION:\n{answers}\n" if answers else "")
        + f";; Query time: {found.took_ms} msec\n"
        f";; SERVER: {found.server}#{resolver.DNS_PORT}({found.server}) (UDP)\n"
        f";; WHEN: {date(world.calendar, world.now, [])}\n",
        took_ms=found.took_ms,
    )


# --- host, getent


def host(world: TerminalWorld, pod: Pod, words: list[str]) -> Output:
    """Answer `host [-t TYPE] NAME`."""
    sort = words[words.index("-t") + 1].upper() if "-t" in words[:-1] else "A"
    names = [word for word in words[1:] if not word.startswith("-") and word.upper() != sort]
    if not names:
        raise not_simulated_error(phrase("without", command="host", option="NAME"), "host NAME")
    name = names[0]
    if ADDRESS.fullmatch(name):
        name, sort = f"{reversed_name(name)}.", "PTR"
    found = reply(world, pod, name, sort)
    if found.status == resolver.TIMED_OUT:
        return Output(SILENCE, "", 1, took_ms=found.took_ms)
    if found.status != resolver.NOERROR:
        return Output(f"Host {name.rstrip('.')} not found: 3({found.status})\n", "", 1)
    said = {
        "A": "has address",
        "CNAME": "is an alias for",
        "PTR": "domain name pointer",
        "SRV": "has SRV record",
    }
    text = "".join(f"{name} {said[sort]} {text}\n" for name, sort, text in found.records)
    return Output(text or f"{found.name} has no {sort} record\n")


def getent(world: TerminalWorld, pod: Pod, words: list[str]) -> Output:
    """Answer `getent hosts NAME`: what a program gets that asks the C library."""
    if len(words) != 3 or words[1] not in ("ahosts", "ahostsv4", "hosts"):
        raise not_simulated_error(" ".join(words), "getent hosts NAME")
    address = lookup_host_alias(pod, words[2])
    if address:
        return Output(f"{address:<15} {words[2]}\n")
    found = _lookup(world, pod, words[2])
    name = found.aliases[-1] if found.aliases else found.name
    text = "".join(f"{each:<15} {name}\n" for each in found.addresses)
    return Output(text, "", 0 if text else NOT_THERE, took_ms=found.took_ms)


PROGRAMS: dict[str, Callable[[TerminalWorld, Pod, list[str]], Output]] = {
    "dig": dig,
    "getent": getent,
    "host": host,
    "nslookup": nslookup,
}
