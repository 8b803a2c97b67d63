"""Volumes whose contents are unknown, because an init container that the lab couldn't simulate has prepared them."""

from collections.abc import Iterable

from msgspec import UNSET

from simulation.containers.images.catalog import ImageCatalog
from simulation.kernel.messages import phrase
from simulation.kube.kubelet.pod_state import ContainerRun, PodRun, spec_of

PREPARED_NOTE = phrase("file-assumed-prepared")
READ_ONLY_SOURCES = frozenset(("configMap", "downwardAPI", "projected", "secret"))


def prepared_paths(images: ImageCatalog, run: PodRun, each: ContainerRun) -> list[str]:
    """Return where a container mounts such volumes."""
    written = set[str]()
    for container in run.pod.spec.init_containers:
        init = run.container(container.name)
        if init is None or init is each:
            break
        is_unknown = images.profile(container.image).is_assumed
        if is_unknown if init.script is UNSET else init.script.has_gaps:
            mounts = container.rest.get("volumeMounts") or ()
            written |= {one.get("name") for one in mounts if not one.get("readOnly")}
    volumes = run.pod.spec.rest.get("volumes") or ()
    written -= {one["name"] for one in volumes if not READ_ONLY_SOURCES.isdisjoint(one)}
    mounts = spec_of(run, each.name).rest.get("volumeMounts") or ()
    return [str(one.get("mountPath")).rstrip("/") for one in mounts if one.get("name") in written]


def lacks_prepared_file(
    images: ImageCatalog, run: PodRun, each: ContainerRun, log: Iterable[str]
) -> bool:
    """Return whether an app's log complains about a missing file in such a volume."""
    paths = prepared_paths(images, run, each)
    return any(path in line for line in log if "No such file" in line for path in paths)
