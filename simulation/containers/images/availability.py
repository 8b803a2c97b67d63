"""Image availability: decides whether an image can be pulled, and builds the error if it can't.

The lab knows Docker Hub's official images, the tags of images that have an entry, and that reserved host names
don't resolve. Everything else is a guess, which comes with a note.
"""

import ipaddress
import re
from difflib import get_close_matches
from fnmatch import fnmatchcase

from simulation.containers.images.index import ImageIndex
from simulation.containers.images.names import canonical_name
from simulation.containers.images.profiles import Reference
from simulation.containers.images.schema import ImageEntry
from simulation.formats.addresses import is_global
from simulation.kernel.messages import Message, phrase
from simulation.kernel.records import Record

MISSING_WORDS = (
    "broken", "nope", "does-not-exist", "doesnotexist", "invalid", "missing", "typo", "no-such", "nosuch",
    "non-exist", "nonexist", "not-exist",
)  # fmt: skip
"""Exercises use these words to name an image that doesn't exist."""
MISSING_NAME = re.compile(f"(?:{'|'.join(MISSING_WORDS)})(?!3)")
"""TYPO3 is a real product."""

SHOP = "shop.local"
RESERVED_HOST = re.compile(
    r"(?:.*\.)?(?:example\.(?:com|net|org)|example|invalid|test|local|localhost)"
)
"""RFC 2606 and RFC 6762."""
PUBLIC_HOST = re.compile(
    r".+\.(?:[a-z]{2}|app|aws|biz|build|cloud|com|dev|edu|gov|info|land|net|online|org|page|pro|run|site"
    r"|software|systems|tech|tools|works|xyz|zone)"
)
"""Country codes and the top-level domains that registries use. Any other is private or a typo."""
TYPO_SIMILARITY = 0.85
WINDOWS = (
    "docker.io/microsoft/",
    "mcr.microsoft.com/windows/",
    "mcr.microsoft.com/dotnet/framework/",
)
"""Images that exist only for Windows. Every node in a lab runs Linux."""

OFFICIAL_PREFIX = "docker.io/library/"
_OFFICIAL = """
    adminer aerospike almalinux alpine amazoncorretto amazonlinux api-firewall arangodb archlinux
    backdrop bash bonita buildpack-deps busybox caddy cassandra centos chronograf cirros clearlinux
    clefos clickhouse clojure composer consul convertigo couchbase couchdb crate dart debian docker
    drupal eclipse-mosquitto eclipse-temurin eggdrop elasticsearch elixir emqx erlang fedora flink
    fluentd friendica gazebo gcc geonetwork ghost golang gradle groovy haproxy haskell haxe
    hello-world hitch httpd hylang ibm-semeru-runtimes ibmjava influxdb irssi jetty joomla
    jruby julia kapacitor kibana kong krakend lightstreamer liquibase logstash mageia mariadb matomo
    maven mediawiki memcached mongo mongo-express monica mysql nats nats-streaming neo4j neurodebian
    nextcloud nginx node notary odoo open-liberty openjdk oraclelinux orientdb percona perl photon
    php phpmyadmin plone postfixadmin postgres pypy python r-base rabbitmq rakudo-star redis redmine
    registry rethinkdb rocket.chat rockylinux ros ruby rust sapmachine satosa silverpeas sl solr
    sonarqube spark spiped storm swarm swift swipl teamspeak telegraf thrift tomcat tomee traefik
    ubuntu unit valkey varnish vault websphere-liberty wordpress xwiki yourls znc zookeeper
    celery django glassfish iojs java jenkins mono nuxeo opensuse owncloud piwik rails sentry
"""
OFFICIAL_NAMES = frozenset(_OFFICIAL.split())
"""Docker Hub's official images, including deprecated ones."""

STILL_PUBLISHED = ("docker.io/bitnami/minideb", "docker.io/bitnami/sealed-secrets")
"""The Bitnami projects that kept their versioned tags."""

NUMBER = r"(?:0|[1-9]\d{0,3})"
VERSION = re.compile(rf"(v?)({NUMBER}(?:\.{NUMBER}){{0,2}})")
PLAUSIBLE_STEPS = (2, 4, 6)
"""How far a major, minor or patch version can be beyond the newest known one and be assumed to exist."""
MAINTAINED_SERIES = 4
"""How many of the newest minor versions can still get patch releases."""
IMPOSSIBLE_STEP = 20
"""A version that is this far beyond every known one is a typo."""

NO_HOST, REFUSED, NO_REPOSITORY, NO_TAG, NO_PLATFORM = (
    "no host", "refused", "no repository", "no tag", "no platform",
)  # fmt: skip


class Availability(Record):
    """The result of pulling an image."""

    problem: str = ""
    """The reason that the pull fails, or empty if it succeeds."""
    guess: Message | None = None
    """A note for the user, if the result is a guess."""


def look_up(reference: Reference, index: ImageIndex) -> Availability:
    """Return whether a node can pull an image."""
    name = canonical_name(reference.repository)
    entry = index.find(name, reference.tag)
    host = look_up_host(reference.registry, index)
    if host.problem:
        return host
    if name.startswith(WINDOWS):
        return Availability(NO_PLATFORM)
    is_official = name.startswith(OFFICIAL_PREFIX)
    has_exact_entry = entry is not None and "*" not in entry.name
    if (
        is_official
        and not has_exact_entry
        and name.removeprefix(OFFICIAL_PREFIX) not in OFFICIAL_NAMES
    ):
        return Availability(NO_REPOSITORY)
    if entry is None and not _is_public(reference.registry):
        return Availability(NO_REPOSITORY)
    if not has_exact_entry and MISSING_NAME.search(reference.path):
        return Availability(NO_REPOSITORY, phrase("image-assumed-missing", image=name))
    # With a digest, a runtime ignores the tag.
    if entry is not None and (entry.tags or entry.versions) and not reference.digest:
        return _look_up_tag(entry, reference)
    if MISSING_NAME.search(reference.tag.lower()) and not reference.digest:
        return Availability(NO_TAG, phrase("image-assumed-missing", image=reference.name))
    return Availability("", phrase("image-assumed-present", image=reference.name))


def is_withdrawn(reference: Reference | None) -> bool:
    """Return whether an image is a versioned Bitnami one, which left Docker Hub in 2025."""
    if reference is None or reference.tag == "latest" or reference.digest:
        return False
    name = canonical_name(reference.repository)
    return name.startswith("docker.io/bitnami/") and not name.startswith(STILL_PUBLISHED)


def look_up_host(registry: str, index: ImageIndex) -> Availability:
    """Return whether a node can connect to a registry."""
    if _is_public(registry) or index.has_registry(registry):
        return Availability()
    host = registry.lower().partition(":")[0]
    if host == "localhost" or _ip_address(host) is not None:
        return Availability(REFUSED, phrase("registry-assumed-missing", registry=registry))
    if RESERVED_HOST.fullmatch(host) or get_close_matches(host, [SHOP], cutoff=TYPO_SIMILARITY):
        return Availability(NO_HOST)
    return Availability(NO_HOST, phrase("registry-assumed-missing", registry=registry))


def _is_public(registry: str) -> bool:
    host = registry.lower().partition(":")[0]
    address = _ip_address(host)
    if address is not None:
        return is_global(address)
    return bool(PUBLIC_HOST.fullmatch(host)) and not RESERVED_HOST.fullmatch(host)


def _ip_address(host: str) -> ipaddress.IPv4Address | None:
    try:
        return ipaddress.IPv4Address(host) if host[:1].isdigit() else None
    except ValueError:
        return None


def _look_up_tag(entry: ImageEntry, reference: Reference) -> Availability:
    """Look up a tag: a version or a word, followed by any number of suffixes."""
    tag = reference.tag
    if tag in entry.tags:
        return Availability()
    missing_result = Availability(NO_TAG, phrase("tag-assumed-missing", image=reference.name))
    if not entry.versions or MISSING_NAME.search(tag.lower()):
        missing_result = Availability(NO_TAG)
    first, *suffixes = tag.split("-")
    if first == "latest" or not all(_is_suffix(entry, suffix) for suffix in suffixes):
        return missing_result
    version = VERSION.fullmatch(first)
    if version is None or not entry.versions:
        # A suffix can stand alone, as in nginx:alpine.
        return Availability() if first in entry.tags or _is_suffix(entry, first) else missing_result
    numbers = [int(each) for each in version[2].split(".")]
    ranges = [
        [(int(part.partition("-")[0]), int(part.rpartition("-")[2])) for part in parts]
        for each in entry.versions
        if each.startswith("v") == bool(version[1]) and (parts := each.removeprefix("v").split("."))
    ]
    if any(_contains(bounds, numbers) for bounds in ranges):
        return Availability()
    if ranges and _is_plausibly_newer(ranges, numbers):
        return Availability("", phrase("tag-assumed-newer", image=reference.name))
    is_typo = any(
        number > max(bounds[index][1] for bounds in ranges if index < len(bounds)) + IMPOSSIBLE_STEP
        for index, number in enumerate(numbers[: max(map(len, ranges), default=0)])
    )
    return Availability(NO_TAG) if is_typo else missing_result


def _is_suffix(entry: ImageEntry, word: str) -> bool:
    return any(fnmatchcase(word, suffix) for suffix in entry.suffixes)


def _contains(bounds: list[tuple[int, int]], numbers: list[int]) -> bool:
    """Return whether a range of versions, such as 1.7-31.0-15, contains a version."""
    pairs = zip(bounds, numbers, strict=False)
    return len(numbers) <= len(bounds) and all(low <= each <= high for (low, high), each in pairs)


def _is_plausibly_newer(ranges: list[list[tuple[int, int]]], numbers: list[int]) -> bool:
    newest = max(ranges, key=lambda bounds: [high for _, high in bounds])
    limits = [(0, high + step) for (_, high), step in zip(newest, PLAUSIBLE_STEPS, strict=False)]
    major = newest[0][1]
    # A project that has kept its first major version for years, like nginx, won't soon have another.
    has_many_majors = major - min(bounds[0][0] for bounds in ranges) >= 4
    limits[0] = (major, limits[0][1] if has_many_majors else major)
    if len(newest) > 1 and len(numbers) > 1 and numbers[0] == major:
        limits[1] = (newest[1][1] - MAINTAINED_SERIES + 1 if numbers[2:] else 0, limits[1][1])
    return _contains(limits, numbers)


def pull_error(reference: Reference, found: Availability) -> str:
    """Return a container runtime's error for an image that can't be pulled, with a note if it's a guess."""
    name, host = reference.name, reference.registry
    request = (
        f'failed to do request: Head "https://{host}/v2/{reference.path}/manifests/'
        f'{reference.digest or reference.tag}": dial tcp'
    )
    detail = {
        NO_HOST: f"{request}: lookup {host.partition(':')[0]}: no such host",
        REFUSED: f"{request} {host}: connect: connection refused",
        NO_REPOSITORY: "pull access denied, repository does not exist or may require authorization: "
        "server message: insufficient_scope: authorization failed",
        NO_TAG: f"{name}: not found",
    }.get(found.problem)
    reason = (
        f'failed to resolve reference "{name}": {detail}'
        if detail
        else "no match for platform in manifest: not found"
    )
    code = "NotFound" if found.problem in (NO_TAG, NO_PLATFORM) else "Unknown"
    error = f'rpc error: code = {code} desc = failed to pull and unpack image "{name}": {reason}'
    return f"{error} ({found.guess})" if found.guess else error
