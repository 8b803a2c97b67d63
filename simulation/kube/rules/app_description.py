"""App descriptions: the annotations that confirm or correct the lab's guesses about an unknown image."""

import re
from collections.abc import Callable, Iterator, Mapping
from typing import Any, NamedTuple

from simulation.containers.images.catalog import ImageCatalog
from simulation.formats.durations import duration_error, duration_ms
from simulation.formats.quantities import int_value
from simulation.kernel.units import MIB, Bytes, Duration
from simulation.kube.objects.pod import Container, PodSpec
from simulation.kube.rules import limits
from simulation.kube.rules.app_addresses import Address, parse_addresses, parse_setting

PREFIX = "clusterlab/"
PORT, NEEDS, STARTUP_TIME = "port", "needs", "startup-time"
MEMORY, REQUESTS_PER_CORE = "memory", "requests-per-core"
NONE = "none"
VARIABLE = re.compile(r"[A-Z_][A-Za-z0-9_.-]*|[a-z]\w*_\w*")


class Description(NamedTuple):
    """What a workload's annotations say about its app. The lab guesses whatever is None."""

    ports: tuple[int, ...] | None = None
    needs: tuple[str, ...] | None = None
    """Addresses, and the names of variables that hold addresses."""
    startup_time: Duration | None = None
    memory: Bytes | None = None
    requests_per_core: int | None = None


NO_DESCRIPTION = Description()


def _items(text: str) -> list[str]:
    items = text.replace(",", " ").split()
    if not 0 < len(items) <= limits.DESCRIBED_ITEMS_MAX:
        raise ValueError(text)
    return [] if items == [NONE] else items


def _between(lowest: int, value: int, highest: int) -> int:
    if not lowest <= value <= highest:
        raise ValueError(value)
    return value


def _parse_needs(text: str) -> tuple[str, ...]:
    if not all(VARIABLE.fullmatch(each) or parse_addresses(each) for each in _items(text)):
        raise ValueError(text)
    return tuple(_items(text))


def _parse_time(text: str) -> Duration:
    if duration_error(text):
        raise ValueError(text)
    return _between(0, duration_ms(text), limits.DESCRIBED_STARTUP_MAX)


PARSERS: dict[str, Callable[[str], Any]] = {
    PORT: lambda text: tuple(_between(1, int(each), 2**16 - 1) for each in _items(text)),
    NEEDS: _parse_needs,
    STARTUP_TIME: _parse_time,
    MEMORY: lambda text: _between(MIB, int_value(text), 2**50),
    REQUESTS_PER_CORE: lambda text: _between(1, int(text), limits.DESCRIBED_RPS_MAX),
}
"""In the order of `Description`'s fields. Each one raises ValueError for an invalid value."""
EXAMPLES = dict(zip(PARSERS, ("8000", "DB_HOST, redis:6379", "20s", "256Mi", "500"), strict=True))


def read_annotations(annotations: Mapping[str, str]) -> dict[str, str]:
    """Return the annotations that describe an app, without their prefix."""
    return {name: annotations[PREFIX + name] for name in PARSERS if PREFIX + name in annotations}


def parse_field(name: str, text: str | None) -> Any:
    """Return an annotation's value, or None if it's missing or invalid."""
    if text is None or len(text) > limits.ADDRESS_CHARACTERS_MAX:
        return None
    try:
        return PARSERS[name](text.strip())
    except ValueError:
        return None


def parse_description(fields: Mapping[str, str]) -> Description:
    """Return the description in the result of `read_annotations`."""
    if not fields:
        return NO_DESCRIPTION
    return Description(*(parse_field(name, fields.get(name)) for name in PARSERS))


def resolve_needs(needs: tuple[str, ...], env: dict[str, str]) -> Iterator[Address]:
    """Yield the addresses that an app with this environment needs."""
    for each in needs:
        if not VARIABLE.fullmatch(each):
            yield from parse_addresses(each)
            continue
        text = env.get(each, "")
        for address in [*parse_setting(each, text, env)] or parse_addresses(text):
            yield address._replace(is_host=True, variable=each)


def is_unknown(container: Container, images: ImageCatalog) -> bool:
    """Return whether the lab has to guess what a container's image does."""
    profile = images.profile(container.image)
    return profile.is_assumed and not profile.server


def find_unknown_app(spec: PodSpec, images: ImageCatalog) -> Container | None:
    """Return the container that a description is about: an unknown one, and if possible one with ports."""
    unknown = (each for each in spec.containers if is_unknown(each, images))
    return min(unknown, key=lambda each: not each.ports, default=None)


def list_probed_ports(container: Container) -> list[int]:
    """Return the port numbers that a container's probes check."""
    probes = (container.readiness_probe, container.liveness_probe, container.startup_probe)
    ports = (
        each.http_get.port
        if each.http_get
        else (each.rest.get("tcpSocket") or each.rest.get("grpc") or {}).get("port")
        for each in probes
        if each
    )
    return [each for each in ports if isinstance(each, int)]
