"""Finds or installs the programs of a Kubernetes control plane."""

import shutil

from tools.machine import CLIENTS_FOLDER, install_from_conda

NAMES = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl")
PACKAGES = ("kubernetes-server=1.34.3", "kubernetes-client=1.34.3", "etcd")
FOLDER = CLIENTS_FOLDER.with_name("kubernetes")


def find_programs() -> dict[str, str] | None:
    """Return each program's path. They all come from PATH or all from FOLDER, so that versions don't mix."""
    for place in (None, FOLDER / "bin"):
        found = {name: path for name in NAMES if (path := shutil.which(name, path=place))}
        if len(found) == len(NAMES):
            return found
    return None


def require_programs() -> dict[str, str]:
    """Return each program's path, after installing them from conda-forge if necessary."""
    if find_programs() is None:
        print("Installing Kubernetes and etcd from conda-forge...", flush=True)
        install_from_conda(FOLDER, *PACKAGES)
    if found := find_programs():
        return found
    raise SystemExit(
        "Couldn't install Kubernetes, which requires micromamba. "
        f"You can also put these programs on your PATH: {', '.join(NAMES)}."
    )
