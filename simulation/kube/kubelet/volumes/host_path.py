"""hostPath type checks: whether the directory or file that a volume requires exists on the node.

System directories are assumed to exist. Under user directories, only paths that were created in the lab
exist. Follows checkTypeInternal in pkg/volume/hostpath/host_path.go.
"""

from simulation.kube.kubelet.pod_state import KubeletState
from simulation.kube.objects.pod import Pod
from simulation.machines.machine import Machine
from simulation.shell.coreutils.ls import ROOT_DIRECTORIES

FOR_PEOPLE = ("home", "media", "mnt", "opt", "srv", "tmp")
"""Folders of every system in which nothing is to be expected."""
WANTED = {"Directory": "a directory", "File": "a file"}


def requires_host_paths(pod: Pod) -> bool:
    """Return whether a pod has a volume that requires a path to exist on its node."""
    volumes = pod.spec.rest.get("volumes") or ()
    return any((each.get("hostPath") or {}).get("type") in WANTED for each in volumes)


def check_host_paths(machine: Machine, kubelet: KubeletState, pod: Pod) -> str:
    """Return the error for a volume whose host path is missing, or an empty string if all exist."""
    for volume in pod.spec.rest.get("volumes") or ():
        source = volume.get("hostPath") or {}
        path = str(source.get("path") or "").rstrip("/")
        wanted = WANTED.get(str(source.get("type")))
        if wanted and not _is_there(machine, kubelet, path):
            return (
                f'MountVolume.SetUp failed for volume "{volume["name"]}" : '
                f"hostPath type check failed: {path} is not {wanted}"
            )
    return ""


def _is_there(machine: Machine, kubelet: KubeletState, path: str) -> bool:
    top, _, below = path.removeprefix("/").partition("/")
    if not top or (top in ROOT_DIRECTORIES and not (below and top in FOR_PEOPLE)):
        return True
    return any(f"{each}/".startswith(f"{path}/") for each in (*machine.written, *_made(kubelet)))


def _made(kubelet: KubeletState) -> list[str]:
    """Return the folders that were made for pods which did not ask for them to be there."""
    sources = (
        volume.get("hostPath") or {}
        for run in kubelet.pods.values()
        if run.stage not in ("admitted", "removing")
        for volume in run.pod.spec.rest.get("volumes") or ()
    )
    return [str(each.get("path")) for each in sources if each.get("type") not in WANTED and each]
