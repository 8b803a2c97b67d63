"""A throwaway Kubernetes control plane that listens only on 127.0.0.1."""

import json
import secrets
import socket
import ssl
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from http.client import HTTPException, HTTPResponse, HTTPSConnection
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import local
from typing import Any

from clusterlab.runtime.site.forking import die_with_parent
from tests.real.programs import require_programs

Json = dict[str, Any]
HOST = "127.0.0.1"
PATIENCE_S = 600
KEEP_ALIVE_S = 60


@dataclass
class Plane:
    """The administrator's connection to the API server."""

    folder: Path
    programs: dict[str, str]
    port: int
    token: str
    processes: dict[str, subprocess.Popen[bytes]] = field(default_factory=dict)
    _thread: local = field(default_factory=local)

    @property
    def url(self) -> str:
        return f"https://{HOST}:{self.port}"

    def open(self, method: str, path: str, body: Json | None = None) -> HTTPResponse:
        """Send a request. If it's refused, raise an OSError whose arguments are the status and the body."""
        # Handshakes are slow, so a thread reuses its connection unless it has been idle or failed.
        connection, used = vars(self._thread).pop("last", (None, 0))
        if time.time() - used > KEEP_ALIVE_S:
            trust = ssl.create_default_context(cafile=self.folder / "tls.crt")
            connection = HTTPSConnection(HOST, self.port, context=trust, timeout=PATIENCE_S)
        kind = "strategic-merge-patch+json" if method == "PATCH" else "json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": f"application/{kind}"}
        connection.request(method, path, None if body is None else json.dumps(body), headers)
        response = connection.getresponse()
        self._thread.last = connection, time.time()
        if response.status >= 400:
            raise OSError(response.status, response.read().decode())
        return response

    def send(self, method: str, path: str, body: Json | None = None) -> str:
        """Send a request as `open` does, and return the response's body."""
        with self.open(method, path, body) as response:
            return response.read().decode()

    def version(self) -> str:
        """Return the API server's version, such as v1.34.3."""
        return str(json.loads(self.send("GET", "/version"))["gitVersion"])

    def wait_for(self, path: str, is_ready: Callable[[str], bool] = bool) -> None:
        """Wait until a path exists and its content passes a check."""
        deadline = time.monotonic() + PATIENCE_S
        while time.monotonic() < deadline:
            self.check_processes()
            with suppress(OSError, HTTPException):
                if is_ready(self.send("GET", path)):
                    return
            time.sleep(0.25)
        raise TimeoutError(f"{path} wasn't ready after {PATIENCE_S} seconds.")

    def check_processes(self) -> None:
        """Raise an error with the end of its log if a component has exited."""
        for name, process in self.processes.items():
            if process.poll() is not None:
                log = (self.folder / f"{name}.log").read_text()
                raise RuntimeError(f"{name} exited with code {process.returncode}:\n{log[-2000:]}")

    def create_namespace(self, name: str) -> None:
        """Create a namespace that's ready for pods."""
        self.send("POST", "/api/v1/namespaces", {"metadata": {"name": name}})
        self.prepare_namespace(name)

    def prepare_namespace(self, name: str) -> None:
        """Wait for a namespace's default objects. Without controllers, create its ServiceAccount."""
        path = f"/api/v1/namespaces/{name}"
        if "kube-controller-manager" in self.processes:
            self.wait_for(f"{path}/serviceaccounts/default")
            self.wait_for(f"{path}/configmaps/kube-root-ca.crt")
        else:
            self.wait_for(path)
            self.send("POST", f"{path}/serviceaccounts", {"metadata": {"name": "default"}})

    def kubeconfig(self, namespace: str) -> Path:
        """Write a kubeconfig that knows only this control plane, and return its path."""
        cluster = {"server": self.url, "certificate-authority": str(self.folder / "tls.crt")}
        context = {"cluster": "real", "user": "learner", "namespace": namespace}
        config = {
            "current-context": "real",
            "clusters": [{"name": "real", "cluster": cluster}],
            "contexts": [{"name": "real", "context": context}],
            "users": [{"name": "learner", "user": {"token": self.token}}],
        }
        path = self.folder / f"{namespace}.kubeconfig"
        path.write_text(json.dumps(config))
        return path


@contextmanager
def control_plane(*, api_only: bool = False) -> Iterator[Plane]:
    """Run the components with their default timers. `api_only` starts just etcd and the API server."""
    programs = require_programs()
    with TemporaryDirectory() as folder, ExitStack() as stack:
        port, *others = _free_ports(3)
        etcd, peer = (f"http://{HOST}:{each}" for each in others)
        plane = Plane(Path(folder).resolve(), programs, port, secrets.token_hex())

        def start(command: str) -> None:
            name, *flags = command.split()
            log = stack.enter_context((plane.folder / f"{name}.log").open("w"))
            # The user's environment could point a component at another cluster.
            process = subprocess.Popen(
                [programs[name], *flags],
                cwd=folder,
                env={"HOME": folder},
                stdout=log,
                stderr=log,
                preexec_fn=die_with_parent,
            )
            plane.processes[name] = stack.enter_context(process)
            stack.callback(process.kill)

        _write_credentials(plane)
        start(f"""etcd --listen-client-urls={etcd} --advertise-client-urls={etcd}
            --listen-peer-urls={peer} --initial-advertise-peer-urls={peer}
            --initial-cluster=default={peer}""")
        start(f"""kube-apiserver --etcd-servers={etcd} --bind-address={HOST} --secure-port={port}
            --advertise-address={HOST} --endpoint-reconciler-type=none --allow-privileged
            --tls-cert-file=tls.crt --tls-private-key-file=tls.key --token-auth-file=tokens.csv
            --feature-gates=SizeBasedListCostEstimate=false
            --authorization-mode=Node,RBAC --service-cluster-ip-range=10.96.0.0/12
            --service-account-key-file=tls.key --service-account-signing-key-file=tls.key
            --service-account-issuer=https://kubernetes.default.svc.cluster.local""")
        plane.wait_for("/readyz")
        if not api_only:
            # On a busy machine, a leader would miss a renewal and exit.
            config = plane.kubeconfig("kube-system").name
            common = f"--kubeconfig={config} --secure-port=0 --leader-elect=false"
            start(f"kube-scheduler {common}")
            start(f"""kube-controller-manager {common} --root-ca-file=tls.crt
                --service-account-private-key-file=tls.key --flex-volume-plugin-dir=flex""")
        plane.prepare_namespace("default")
        yield plane


def _free_ports(count: int) -> list[int]:
    with ExitStack() as stack:
        servers = [stack.enter_context(socket.create_server((HOST, 0))) for _ in range(count)]
        return [server.getsockname()[1] for server in servers]


def _write_credentials(plane: Plane) -> None:
    (plane.folder / "tokens.csv").write_text(f"{plane.token},kubernetes-admin,1,system:masters\n")
    command = f"""openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=throwaway
        -addext subjectAltName=IP:{HOST} -keyout tls.key -out tls.crt"""
    subprocess.run(command.split(), cwd=plane.folder, capture_output=True, check=True)
