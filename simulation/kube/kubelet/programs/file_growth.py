"""File growth: simulates a container script that fills files over time, as `dd` does."""

from simulation.containers import disk_writes
from simulation.kube.kubelet.cluster import KubeletCluster
from simulation.kube.kubelet.container_timers import set_container_timer
from simulation.kube.kubelet.pod_state import ContainerRun, KubeletState, PodRun, spec_of
from simulation.kube.kubelet.volumes import filesystem
from simulation.shell.coreutils.dd import Zeros, size_of


def grow_files(
    cluster: KubeletCluster, kubelet: KubeletState, run: PodRun, each: ContainerRun
) -> None:
    """Write what a container's script has produced so far, and set a timer for its next write."""
    container = spec_of(run, each.name)
    known = disk_writes.read(container.command + container.args)
    if not known or each.stage != "running":
        return
    folder = str(container.rest.get("workingDir") or "").rstrip("/")
    there = filesystem.list_mounts(cluster, kubelet, run, each)
    written: dict[str, str | None] = {}
    for name, size in disk_writes.sizes(known, each.started, cluster.now).items():
        path = name if name.startswith("/") else f"{folder}/{name}"
        before = size_of(filesystem.read_written_file(there, each, path) or "")
        room = filesystem.free_space_at(cluster, kubelet, run, there, path) + before
        if min(size, room) != before and not filesystem.check_write(
            cluster, kubelet, run, each, path, ""
        ):
            written[path] = Zeros(min(size, room))
    if written:
        filesystem.write_files(cluster, kubelet, run, each, written)
    age = cluster.now - each.started
    coming = [after for one in known if (after := one.next_after(age)) is not None]
    if coming:
        set_container_timer(cluster, kubelet, run, each, "kubelet/fills", min(coming) - age)
