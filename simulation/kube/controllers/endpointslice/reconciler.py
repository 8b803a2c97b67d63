"""EndpointSlice reconciler: packs a Service's endpoints into slices.

An endpoint stays in its slice, so a change to one pod updates one slice no matter how many pods there are.
A new endpoint goes into a slice with room, preferably one that is already being updated. Follows
reconcileByPortMapping in staging/src/k8s.io/endpointslice/reconciler.go.
"""

from collections.abc import Collection, Mapping, Sequence

from simulation.kernel.records import Record
from simulation.kube.objects.service import Endpoint, EndpointPort, EndpointSlice

ENDPOINTS_PER_SLICE = 100

Ports = tuple[EndpointPort, ...]


class DesiredEndpoint(Record):
    """A pod's endpoint, and the ports that its slice must have."""

    ports: Ports
    endpoint: Endpoint


class Filled(Record):
    """A slice as it shall be; None is a new one."""

    slice: EndpointSlice | None
    ports: Ports
    endpoints: tuple[Endpoint, ...]


class SliceChanges(Record):
    """The changes to make to a Service's slices."""

    filled: list[Filled]
    emptied: list[EndpointSlice]
    """Slices that nothing is left for."""
    pods: list[str]
    """Whose endpoints are not yet listed as they are."""


def endpoint_pod_name(endpoint: Endpoint) -> str:
    """Return the name of an endpoint's pod, which is in the Service's namespace."""
    return endpoint.target_ref.name if endpoint.target_ref is not None else ""


def pack_endpoints(
    endpoints: list[Endpoint], size: int = ENDPOINTS_PER_SLICE
) -> list[list[Endpoint]]:
    """Split endpoints into slices of at most `size`. There is always at least one slice."""
    starts = range(0, max(len(endpoints), 1), size)
    return [endpoints[start : start + size] for start in starts]


def reconcile_slices(
    slices: Sequence[EndpointSlice],
    wanted: Mapping[str, DesiredEndpoint | None],
    touched: Collection[str] | None = None,
    size: int = ENDPOINTS_PER_SLICE,
) -> SliceChanges:
    """Return the changes that bring the slices up to date with the pods.

    wanted: the pods that are looked at; None is one that shall not be listed.
    touched: names of the slices that may name one of them, None if any may.

    1. Existing endpoints are updated in place, unless their ports have changed.
    2. New endpoints fill slices that have the same ports.
    3. The rest go into new slices. A slice that would be deleted is reused instead.
    4. A Service without endpoints keeps one slice, without ports.
    """
    homeless = {key: each for key, each in sorted(wanted.items()) if each is not None}
    pods: dict[str, None] = {}
    content: dict[str, list[Endpoint]] = {}
    """What the slices shall name that change."""
    for each in slices:
        if touched is None or each.metadata.name in touched:
            stays = _staying(each, wanted, homeless, pods)
            if len(stays) < len(each.endpoints) or tuple(stays) != each.endpoints:
                content[each.metadata.name] = stays
    pods.update(dict.fromkeys(homeless))
    groups: dict[Ports, list[Endpoint]] = {}
    for new in homeless.values():
        groups.setdefault(new.ports, []).append(new.endpoint)
    _fill_up(slices, content, groups, size)
    free = [each for each in slices if not content.get(each.metadata.name, each.endpoints)]
    is_empty = len(free) == len(slices) and not any(groups.values())
    filled: list[Filled] = []
    for ports, chunk in [
        (ports, e) for ports, rest in groups.items() if rest for e in pack_endpoints(rest, size)
    ]:
        filled.append(Filled(free.pop(0) if free else None, ports, tuple(chunk)))
    if is_empty:
        bare = next((each for each in free if not each.ports), free[0] if free else None)
        free = [each for each in free if each is not bare]
        filled.append(Filled(bare, (), ()))
    for each in slices:
        if content.get(each.metadata.name):
            endpoints = tuple(sorted(content[each.metadata.name], key=endpoint_pod_name))
            filled.append(Filled(each, each.ports, endpoints))
    changed = [each for each in filled if each.slice is None or _differs(each, each.slice)]
    return SliceChanges(sorted(changed, key=_first), free, list(pods))


def _fill_up(
    slices: Sequence[EndpointSlice],
    content: dict[str, list[Endpoint]],
    groups: dict[Ports, list[Endpoint]],
    size: int,
) -> None:
    """Let newcomers into slices with room: those that change anyway first, then the fullest."""

    def order(slice: EndpointSlice) -> tuple[bool, int, str]:
        name = slice.metadata.name
        return name not in content, -len(content.get(name, slice.endpoints)), name

    for each in sorted(slices, key=order) if groups else ():
        coming, name = groups.get(each.ports), each.metadata.name
        room = size - len(content.get(name, each.endpoints))
        if coming and room > 0:
            content[name] = [*content.get(name, each.endpoints), *coming[:room]]
            del coming[:room]


def _differs(filled: Filled, slice: EndpointSlice) -> bool:
    return (filled.ports, filled.endpoints) != (slice.ports, slice.endpoints)


def _staying(
    slice: EndpointSlice,
    wanted: Mapping[str, DesiredEndpoint | None],
    homeless: dict[str, DesiredEndpoint],
    pods: dict[str, None],
) -> list[Endpoint]:
    """Return the endpoints that stay in a slice, and record the pods whose entries change."""
    found: list[Endpoint | None] = list(slice.endpoints)
    names = [each.target_ref.name if each.target_ref else "" for each in slice.endpoints]
    for place in [place for place, name in enumerate(names) if name in wanted]:
        key, endpoint = names[place], found[place]
        new = homeless.get(key)
        found[place] = None
        if new is not None and new.ports == slice.ports:
            del homeless[key]
            found[place] = new.endpoint
            if new.endpoint == endpoint:
                continue
        pods[key] = None
    return [each for each in found if each is not None]


def _first(filled: Filled) -> str:
    return endpoint_pod_name(filled.endpoints[0]) if filled.endpoints else ""
