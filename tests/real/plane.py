"""A real control plane on this machine's loopback, without any node.

Its programs are those of a Kubernetes release: kube-apiserver, kube-controller-manager, kube-scheduler
and kubectl, with an etcd. KUBERNETES_BIN names their folder; else they are looked for on the PATH.
"""

import os
import shutil
import subprocess
import time
from pathlib import Path

import yaml
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa

from clusterlab.runtime.site.supervisor import die_with_parent
from tests.support.server.running import free_port

PROGRAMS = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl")
TOKEN = "learner"
PATIENCE_S = 120
NEWER = {"KUBECTL_KYAML": "true"}
"""What later releases of kubectl do unasked."""


def programs() -> dict[str, str] | None:
    """Return where the programs are, None if one is missing."""
    places = os.environ.get("KUBERNETES_BIN") or os.environ["PATH"]
    found = {name: shutil.which(name, path=places) for name in PROGRAMS}
    return {name: path for name, path in found.items() if path} if all(found.values()) else None


class Answer:
    """What came of a line."""

    def __init__(self, stdout: str, stderr: str, status: int) -> None:
        self.stdout, self.stderr, self.status = stdout, stderr, status


class ControlPlane:
    """etcd, an API server, the controllers and the scheduler."""

    def __init__(self, folder: Path, found: dict[str, str]) -> None:
        self.folder, self.found = folder, found
        self.running: list[subprocess.Popen[bytes]] = []
        store, peer, self.port = free_port(), free_port(), free_port()
        self._write_keys()
        own = f"http://127.0.0.1:{peer}"
        self._start(
            "etcd", f"--data-dir={folder}/etcd", f"--listen-client-urls=http://127.0.0.1:{store}",
            f"--advertise-client-urls=http://127.0.0.1:{store}", f"--listen-peer-urls={own}",
            f"--initial-advertise-peer-urls={own}", f"--initial-cluster=default={own}",
        )  # fmt: skip
        self._start(
            "kube-apiserver", f"--etcd-servers=http://127.0.0.1:{store}", f"--cert-dir={folder}",
            "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", f"--secure-port={self.port}",
            f"--token-auth-file={folder}/tokens", "--authorization-mode=Node,RBAC",
            f"--service-account-key-file={folder}/accounts.key",
            f"--service-account-signing-key-file={folder}/accounts.key",
            "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
            "--service-cluster-ip-range=10.96.0.0/12", "--endpoint-reconciler-type=none",
            "--allow-privileged=true",
        )  # fmt: skip
        self._write_config("default")
        self._until_it_works("kubectl get --raw /readyz")
        config = f"--kubeconfig={folder}/default.conf"
        alone = ("--leader-elect=false", "--bind-address=127.0.0.1")
        self._start(
            "kube-controller-manager", config, *alone, f"--secure-port={free_port()}",
            f"--service-account-private-key-file={folder}/accounts.key",
        )  # fmt: skip
        self._start("kube-scheduler", config, *alone, f"--secure-port={free_port()}")

    def _write_keys(self) -> None:
        key = rsa.generate_private_key(public_exponent=65537, key_size=2048)
        kind = serialization.PrivateFormat.PKCS8
        text = key.private_bytes(serialization.Encoding.PEM, kind, serialization.NoEncryption())
        (self.folder / "accounts.key").write_bytes(text)
        (self.folder / "tokens").write_text(f'{TOKEN},learner,1,"system:masters"\n')

    def _write_config(self, namespace: str) -> Path:
        server = {"server": f"https://127.0.0.1:{self.port}", "insecure-skip-tls-verify": True}
        context = {"cluster": "real", "user": "learner", "namespace": namespace}
        path = self.folder / f"{namespace}.conf"
        config = {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": "real", "cluster": server}],
            "users": [{"name": "learner", "user": {"token": TOKEN}}],
            "contexts": [{"name": "real", "context": context}],
            "current-context": "real",
        }
        path.write_text(yaml.safe_dump(config))
        return path

    def _start(self, name: str, *flags: str) -> None:
        with (self.folder / f"{name}.log").open("wb") as log:
            argv = [self.found[name], *flags]
            self.running.append(
                subprocess.Popen(
                    argv, stdout=log, stderr=log, cwd=self.folder, preexec_fn=die_with_parent
                )
            )

    def _until_it_works(self, line: str) -> None:
        end = time.monotonic() + PATIENCE_S
        while self.typed(line, "default").status:
            assert time.monotonic() < end, f"still fails: {line}; logs are in {self.folder}"
            time.sleep(0.2)

    def make_namespace(self, name: str) -> None:
        """Make a namespace, and wait until pods could be made in it."""
        self.typed(f"kubectl create namespace {name}", "default")
        self._until_it_works(f"kubectl get serviceaccount default --namespace={name}")

    def typed(self, line: str, namespace: str) -> Answer:
        """Let a shell run a line in a folder that belongs to the namespace."""
        home = self.folder / f"home-{namespace}"
        home.mkdir(exist_ok=True)
        config = self.folder / f"{namespace}.conf"
        if not config.exists():
            self._write_config(namespace)
        path = f"{Path(self.found['kubectl']).parent}{os.pathsep}{os.environ['PATH']}"
        came = subprocess.run(
            ["bash", "-c", line],
            env={"PATH": path, "HOME": str(home), "KUBECONFIG": str(config), **NEWER},
            cwd=home,
            capture_output=True,
            text=True,
            stdin=subprocess.DEVNULL,
            timeout=PATIENCE_S,
        )
        return Answer(came.stdout, came.stderr, came.returncode)

    def end(self) -> None:
        """Stop all programs, the store last."""
        for each in reversed(self.running):
            each.terminate()
            each.wait()
